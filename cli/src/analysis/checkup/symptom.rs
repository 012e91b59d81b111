//! The signs of a problem.

use callboard_sim::impact::Gap;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::{
    Breach, Consequence, Damage, Defect, IncompleteReplica, UnfitTarget,
};
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::Implication;

use crate::analysis::findings::role_of_finding;

/// One sign of a problem.
#[derive(Clone)]
pub(crate) enum Symptom {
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
}

impl Symptom {
    pub(super) fn is_same(&self, other: &Symptom) -> bool {
        match (self, other) {
            (Symptom::Defect(a), Symptom::Defect(b)) => a == b,
            (Symptom::Harm(a, of_a), Symptom::Harm(b, of_b)) => a == b && of_a.victim == of_b.victim,
            (Symptom::BrokenPromise(a), Symptom::BrokenPromise(b)) => a.promise == b.promise,
            (Symptom::UnfitTarget(a), Symptom::UnfitTarget(b)) => a.role == b.role && a.node == b.node,
            (Symptom::Finding(a), Symptom::Finding(b)) => a.is_same(b),
            (Symptom::Unsupported(a, of_a), Symptom::Unsupported(b, of_b)) => a == b && of_a == of_b,
            (Symptom::Incomplete(a), Symptom::Incomplete(b)) => a.replica == b.replica,
            _ => false,
        }
    }

    pub(crate) fn finding(&self) -> Option<&Finding> {
        if let Symptom::Finding(finding) = self { Some(finding) } else { None }
    }

    /// Returns what a replica lacks, if that is the symptom. All gaps are on one replica.
    pub(crate) fn gaps(&self) -> &[Gap] {
        match self {
            Symptom::Harm(_, Consequence { damage: Damage::NotWorking(gaps), .. })
            | Symptom::Incomplete(IncompleteReplica { gaps, .. }) => gaps,
            _ => &[],
        }
    }

    /// Returns whether it can be the reason why a role stays offline after the failure of one of its parts.
    pub(crate) fn shows_harm(&self) -> bool {
        !matches!(self, Symptom::UnfitTarget(_) | Symptom::Unsupported(..) | Symptom::Incomplete(_))
    }

    /// Returns the object that suffers, if that is known.
    pub(crate) fn victim(&self, estate: &Estate) -> Option<HarmedObject> {
        match self {
            Symptom::Defect(defect) => victim_of_defect(estate, defect),
            Symptom::Harm(_, consequence) => Some(consequence.victim),
            Symptom::BrokenPromise(breach) => breach.consequences.first().map(|one| one.victim),
            Symptom::UnfitTarget(target) => Some(HarmedObject::Role(target.role)),
            Symptom::Finding(finding) => victim_of_finding(estate, finding),
            Symptom::Unsupported(..) => None,
            Symptom::Incomplete(replica) => Some(HarmedObject::Role(replica.role)),
        }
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
            Symptom::Unsupported(..) => 6,
        }
    }
}

fn victim_of_defect(estate: &Estate, defect: &Defect) -> Option<HarmedObject> {
    let resource = match defect {
        Defect::NoQuorum | Defect::ForcedQuorum | Defect::WitnessOffline(_) => {
            return Some(HarmedObject::Cluster);
        }
        Defect::Offline(role, _) => return Some(HarmedObject::Role(*role)),
        Defect::WrongConfiguration(service, _) => *service,
        _ => estate.replicas[defect.replica()?].availability_group,
    };
    Some(HarmedObject::Role(estate.resources[resource].group))
}

pub(super) fn victim_of_finding(estate: &Estate, finding: &Finding) -> Option<HarmedObject> {
    if finding.implies(Implication::QuorumLoss) {
        return Some(HarmedObject::Cluster);
    }
    let ssis = estate.intended.first().filter(|_| finding.implies(Implication::ConcernsSsis));
    let role = role_of_finding(estate, finding);
    role.or(ssis.map(|ssis| estate.resources[ssis.resource].group)).map(HarmedObject::Role)
}

pub(super) fn is_about_gap(finding: &Finding, gap: &Gap) -> bool {
    finding.name_of(Subject::ServerObject) == Some(&gap.name)
        && finding.implies(Implication::NeededObjectDiffers)
}
