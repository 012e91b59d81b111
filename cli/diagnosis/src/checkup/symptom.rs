//! The signs of a problem.

use callboard_sim::decisions::served::UnservedStore;
use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_sim::model::verb::Action;
use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::{
    Breach, Consequence, Defect, IncompleteReplica, UnfitTarget, intended_partner,
};
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::Implication;

use super::WrongSetting;
use super::effects::{awaited_role, reports_effect};
use crate::findings::role_of_finding;

/// One sign of a problem. It states wrong facts, which are its `causes`, or else is only an effect of some.
#[derive(Clone)]
pub enum Symptom {
    /// Something is broken before any further failure.
    Defect(Defect),
    /// The harm of a fault that the cluster is built to survive.
    Harm(Action, Consequence),
    BrokenPromise(Breach),
    UnfitTarget(UnfitTarget),
    /// An error, or a warning that a failover will fail.
    Finding(Finding),
    /// Microsoft does not support this release of SQL Server on this one of Windows.
    Unsupported(WindowsVersion, SqlVersion),
    Incomplete(IncompleteReplica),
    Setting(WrongSetting),
}

impl Symptom {
    pub(super) fn is_same(&self, other: &Symptom) -> bool {
        match (self, other) {
            (Symptom::Defect(a), Symptom::Defect(b)) => a == b,
            (Symptom::Harm(a, of_a), Symptom::Harm(b, of_b)) => a == b && of_a.victim == of_b.victim,
            (Symptom::BrokenPromise(a), Symptom::BrokenPromise(b)) => a.promise == b.promise,
            (Symptom::UnfitTarget(a), Symptom::UnfitTarget(b)) => {
                a.role == b.role && a.node == b.node && a.objection == b.objection
            }
            (Symptom::Setting(a), Symptom::Setting(b)) => a == b,
            (Symptom::Finding(a), Symptom::Finding(b)) => a.is_same(b),
            (Symptom::Unsupported(a, of_a), Symptom::Unsupported(b, of_b)) => a == b && of_a == of_b,
            (Symptom::Incomplete(a), Symptom::Incomplete(b)) => a.replica == b.replica,
            _ => false,
        }
    }

    /// Returns the wrong facts of the configuration that it states. `causes::states` has those of a defect.
    pub(crate) fn causes(&self, estate: &Estate) -> Vec<CauseId> {
        match self {
            Symptom::Defect(_) | Symptom::BrokenPromise(_) => Vec::new(),
            Symptom::Harm(..) | Symptom::Incomplete(_) => self.gaps().iter().map(CauseId::from_gap).collect(),
            // A service that no node has is a wrong name, which a rule reports once.
            Symptom::UnfitTarget(UnfitTarget { objection: Some(Objection::NoService(service)), .. })
                if estate.cluster.nodes.ids().all(|node| estate.service_of(*service, node).is_none()) =>
            {
                Vec::new()
            }
            Symptom::UnfitTarget(target) => {
                target.objection.iter().flat_map(|one| one.causes(estate, target.role, target.node)).collect()
            }
            Symptom::Finding(finding) if reports_effect(finding) => Vec::new(),
            Symptom::Finding(finding) => finding.causes().into_owned(),
            Symptom::Setting(setting) => setting.causes(estate),
            Symptom::Unsupported(windows, sql) => {
                vec![CauseId::new(CauseKind::Unsupported).of(windows.name()).about(&sql.to_string())]
            }
        }
    }

    pub fn is_effect(&self, estate: &Estate) -> bool {
        self.gaps().is_empty() && self.causes(estate).is_empty()
    }

    /// Returns whether it can change the course of a simulated failure.
    pub(crate) fn affects_runs(&self, estate: &Estate) -> bool {
        match self {
            Symptom::Finding(finding) => finding.flaw.is_none_or(|kind| kind.stops_start()),
            Symptom::Harm(..) | Symptom::BrokenPromise(_) => self.is_effect(estate),
            Symptom::Defect(_) | Symptom::UnfitTarget(_) | Symptom::Setting(_) => true,
            Symptom::Incomplete(_) | Symptom::Unsupported(..) => false,
        }
    }

    /// Returns the nodes to which it is confined; empty if it can concern any.
    pub(super) fn nodes(&self, estate: &Estate) -> NodeSet {
        match self {
            Symptom::UnfitTarget(UnfitTarget { node, .. })
            | Symptom::Setting(WrongSetting::NotPossibleOwner(_, node)) => NodeSet::of(*node),
            Symptom::Incomplete(incomplete) => estate.replica_nodes(incomplete.replica),
            Symptom::Setting(WrongSetting::ManualFailover(id) | WrongSetting::Asynchronous(id)) => {
                let group = estate.availability_group(estate.replicas[*id].availability_group);
                group
                    .and_then(|group| intended_partner(estate, group))
                    .map_or(NodeSet::EMPTY, |partner| estate.replica_nodes(partner))
            }
            Symptom::Defect(_)
            | Symptom::Harm(..)
            | Symptom::BrokenPromise(_)
            | Symptom::Finding(_)
            | Symptom::Setting(_)
            | Symptom::Unsupported(..) => NodeSet::EMPTY,
        }
    }

    /// Returns its entry in the list of what is broken now, if it has one.
    pub fn defect(&self, estate: &Estate) -> Option<Defect> {
        match self {
            Symptom::Defect(defect) => Some(defect.clone()),
            Symptom::Incomplete(one) => Defect::of_gaps(estate, one.replica, &one.gaps),
            Symptom::Harm(..)
            | Symptom::BrokenPromise(_)
            | Symptom::UnfitTarget(_)
            | Symptom::Finding(_)
            | Symptom::Unsupported(..)
            | Symptom::Setting(_) => None,
        }
    }

    /// Returns whether one of its gaps is a defect by itself.
    pub(super) fn locks_out(&self, estate: &Estate, gap: &Gap) -> bool {
        let Symptom::Incomplete(one) = self else { return false };
        Defect::of_gaps(estate, one.replica, std::slice::from_ref(gap)).is_some()
    }

    /// Returns the store that SSIS does not serve now or after a failover, if that is the symptom.
    pub fn unserved(&self) -> Option<UnservedStore> {
        if let Symptom::Harm(_, Consequence { unserved: Some(store), .. })
        | Symptom::Defect(Defect::PackagesUnserved(store))
        | Symptom::UnfitTarget(UnfitTarget {
            objection: Some(Objection::PackagesUnserved(store)), ..
        }) = self
        {
            Some(*store)
        } else {
            None
        }
    }

    pub fn finding(&self) -> Option<&Finding> {
        if let Symptom::Finding(finding) = self { Some(finding) } else { None }
    }

    /// Returns what a replica lacks, if that is the symptom. All gaps are on one replica.
    pub fn gaps(&self) -> &[Gap] {
        match self {
            Symptom::Harm(_, Consequence { gaps, .. })
            | Symptom::Incomplete(IncompleteReplica { gaps, .. }) => gaps,
            _ => &[],
        }
    }

    /// Returns whether it can be the reason why a role stays offline after the failure of one of its parts.
    pub fn shows_harm(&self) -> bool {
        !matches!(self, Symptom::UnfitTarget(_) | Symptom::Unsupported(..) | Symptom::Incomplete(_))
    }

    /// Returns the object that suffers, if that is known.
    pub fn victim(&self, estate: &Estate) -> Option<HarmedObject> {
        match self {
            Symptom::Defect(defect) => victim_of_defect(estate, defect),
            Symptom::Harm(_, consequence) => Some(consequence.victim),
            Symptom::BrokenPromise(breach) => breach.consequences.first().map(|one| one.victim),
            Symptom::UnfitTarget(target) => Some(HarmedObject::Role(target.role)),
            Symptom::Finding(finding) => victim_of_finding(estate, finding),
            Symptom::Unsupported(..) => None,
            Symptom::Setting(setting) => Some(setting.victim(estate)),
            Symptom::Incomplete(replica) => Some(HarmedObject::Role(replica.role)),
        }
    }

    /// Returns whether it is the outage of a group that waits for its clustered instance.
    pub fn awaits_instance(&self, estate: &Estate) -> bool {
        matches!(self, Symptom::Harm(_, harm) if awaited_role(estate, harm).is_some())
    }

    /// Returns the role that suffers, or whose data does.
    pub fn role(&self, estate: &Estate) -> Option<GroupId> {
        let (HarmedObject::Role(role) | HarmedObject::CommittedData(role)) = self.victim(estate)? else {
            return None;
        };
        Some(role)
    }

    /// Orders symptoms by how much they matter, and by how well they show a reader what is at stake.
    pub(super) fn rank(&self) -> u8 {
        match self {
            Symptom::Defect(_) => 0,
            Symptom::Harm(..) => 1,
            Symptom::BrokenPromise(_) => 2,
            Symptom::Finding(finding) if finding.severity == Severity::Error => 3,
            Symptom::UnfitTarget(_) | Symptom::Incomplete(_) => 4,
            Symptom::Finding(_) => 5,
            Symptom::Setting(_) => 6,
            Symptom::Unsupported(..) => 7,
        }
    }
}

fn victim_of_defect(estate: &Estate, defect: &Defect) -> Option<HarmedObject> {
    if matches!(defect, Defect::NoQuorum | Defect::ForcedQuorum | Defect::WitnessOffline(_)) {
        Some(HarmedObject::Cluster)
    } else {
        defect.role(estate).map(HarmedObject::Role)
    }
}

pub(super) fn victim_of_finding(estate: &Estate, finding: &Finding) -> Option<HarmedObject> {
    if finding.implies(Implication::QuorumLoss) {
        return Some(HarmedObject::Cluster);
    }
    let ssis = estate.intended.first().filter(|_| finding.implies(Implication::ConcernsSsis));
    let role = role_of_finding(estate, finding);
    // A finding about a service on a node concerns the role that runs it.
    let runs_service = |one: &&Resource| matches!(&one.kind, ResourceKind::GenericService { service_name, .. } if finding.stated_causes.contains(&CauseId::no_service(&finding.object, service_name)));
    let role = role.or_else(|| {
        finding
            .name_of(Subject::Node)
            .and_then(|_| estate.resources.iter().find(runs_service))
            .map(|one| one.group)
    });
    role.or(ssis.map(|ssis| estate.resources[ssis.resource].group)).map(HarmedObject::Role)
}

pub(super) fn is_about_gap(finding: &Finding, gap: &Gap) -> bool {
    finding.name_of(Subject::ServerObject) == Some(&gap.name)
        && finding.causes().contains(&CauseId::from_gap(gap))
}
