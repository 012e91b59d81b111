//! The table of the edits that may cure a symptom. A candidate may hold more edits than it needs.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::availability_group::{AvailabilityGroup, ReplicaInstance};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawEffect, FlawKind};
use callboard_sim::model::group::Priority;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::resource::{ResourceKind, RestartAction};
use callboard_sim::model::service::StartType;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::availability::GroupOutageCause;
use callboard_sim::verdict::diagnosis::{Consequence, Damage, UnfitTarget, lost_nodes};
use callboard_sim::verdict::recovery::fixes::TargetFix;
use callboard_sim::verdict::{HarmedObject, OfflineCause};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::RuleEffect;

use super::edit::{Edit, are_near};
use super::problem::are_alike;
use super::symptom::victim_of_finding;
use super::{Exam, Symptom};
use crate::analysis::findings::{flaws_of_finding, role_of_finding};
use crate::analysis::shared_objects::Gaps;

/// The most nodes that are tried as the new owner of a role.
const MAX_TARGETS: usize = 3;

/// Lists the candidates for a symptom, the most modest first.
pub(super) fn candidates(exam: &Exam, symptom: &Symptom) -> Vec<Vec<Edit>> {
    let estate = &exam.estate;
    let mut all = match symptom {
        Symptom::Harm(fault, consequence) => for_harm(estate, std::slice::from_ref(fault), consequence),
        Symptom::BrokenPromise(breach) => {
            breach.consequences.iter().flat_map(|one| for_harm(estate, &breach.faults, one)).collect()
        }
        // The modes of a pair of replicas are of use only together.
        Symptom::Setting(_) => {
            let alike = exam
                .symptoms
                .iter()
                .filter(|one| matches!(one, Symptom::Setting(_)) && are_alike(estate, one, symptom));
            vec![corrections(estate, alike)]
        }
        Symptom::Finding(_)
        | Symptom::UnfitTarget(_)
        | Symptom::Incomplete(_)
        | Symptom::Defect(_)
        | Symptom::Unsupported(..) => vec![corrections(estate, [symptom])],
    };
    // The fix of another finding would only hide a fact that has a correction of its own.
    let may_follow_from_others =
        symptom.causes(estate).iter().all(|cause| matches!(cause.kind, CauseKind::Rule(_)));
    match symptom.victim(estate).filter(|_| may_follow_from_others) {
        Some(HarmedObject::Cluster) if symptom.finding().is_some() => all.extend(for_quorum(estate)),
        Some(victim) => all.push(suggestions_about(exam, victim)),
        None => {}
    }
    all.retain(|edits| !edits.is_empty());
    all.dedup();
    all
}

/// Returns the edits that correct the facts of some symptoms, and nothing else.
pub(super) fn corrections<'a>(estate: &Estate, symptoms: impl IntoIterator<Item = &'a Symptom>) -> Vec<Edit> {
    let mut all = Vec::new();
    for symptom in symptoms {
        let edits = match symptom {
            Symptom::Finding(finding) => for_finding(estate, finding),
            Symptom::UnfitTarget(target) => for_unfit_target(estate, target),
            Symptom::Incomplete(incomplete) => for_gaps(estate, incomplete.replica),
            Symptom::Setting(setting) => setting.edits(estate),
            Symptom::Harm(..) | Symptom::BrokenPromise(_) | Symptom::Defect(_) | Symptom::Unsupported(..) => {
                Vec::new()
            }
        };
        for edit in edits {
            if !all.contains(&edit) {
                all.push(edit);
            }
        }
    }
    all.sort_by_key(|edit| matches!(edit, Edit::ResetOwners(_)));
    all
}

fn for_finding(estate: &Estate, finding: &Finding) -> Vec<Edit> {
    let Some(role) = role_of_finding(estate, finding).filter(|_| finding.suggestion.is_empty()) else {
        return Vec::from_iter(suggestion(finding));
    };
    if finding.effect() == RuleEffect::FailoverThreshold {
        return vec![raise_threshold(estate, role, 0)];
    }
    let replicas = estate.availability_group_in_role(role).into_iter().flat_map(|group| &group.replicas);
    let locked = replicas.filter(|id| {
        finding
            .stated_causes
            .contains(&CauseId::new(CauseKind::NoPermissions).on(&estate.replicas[**id].server_name))
    });
    let flaws = flaws_of_finding(estate, finding)
        .into_values()
        .filter_map(|(resource, flaw)| for_flaw(resource, flaw));
    let places = estate.groups[role]
        .resources
        .iter()
        .flat_map(|one| estate.cluster.nodes.ids().map(|node| (*one, node)));
    // A service that its owner node lacks too is more likely misnamed.
    let services = places
        .filter(|(resource, node)| {
            estate.service_of(*resource, estate.groups[role].owner_node).is_some()
                && Objection::NoService(*resource)
                    .causes(estate, role, *node)
                    .iter()
                    .any(|cause| finding.stated_causes.contains(cause))
        })
        .filter_map(|(resource, node)| for_service(estate, resource, node));
    flaws.chain(services).chain(locked.map(|id| Edit::GrantPermissions(*id))).collect()
}

fn suggestion(finding: &Finding) -> Option<Edit> {
    (!finding.suggestion.is_empty()).then(|| Edit::Suggestion(Box::new(finding.clone())))
}

/// Returns the automatic fixes of all errors and warnings about an object.
fn suggestions_about(exam: &Exam, victim: HarmedObject) -> Vec<Edit> {
    let is_about = |finding: &&Finding| {
        finding.severity > Severity::Info && victim_of_finding(&exam.estate, finding) == Some(victim)
    };
    exam.findings.iter().filter(is_about).filter_map(suggestion).collect()
}

fn for_harm(estate: &Estate, faults: &[Action], consequence: &Consequence) -> Vec<Vec<Edit>> {
    match (consequence.victim, &consequence.damage) {
        (HarmedObject::Cluster, _) => for_quorum(estate),
        (HarmedObject::Role(role), Damage::NotWorking(gaps)) => {
            let replicas =
                estate.availability_group_in_role(role).into_iter().flat_map(|group| &group.replicas);
            let has_gap =
                |id: &&ReplicaId| gaps.iter().any(|gap| gap.replica == estate.replicas[**id].server_name);
            vec![replicas.filter(has_gap).flat_map(|id| for_gaps(estate, *id)).collect()]
        }
        (HarmedObject::Role(role), Damage::Outage(cause)) => {
            let lost =
                faults.iter().fold(NodeSet::EMPTY, |lost, fault| lost.union(lost_nodes(estate, fault)));
            let owner = estate.groups[role].owner_node;
            let others = estate.cluster.all_nodes().difference(lost).difference(NodeSet::of(owner));
            let policy = for_policy(estate, role, cause.as_ref());
            let mut targets: Vec<(NodeId, Vec<Edit>)> =
                others.iter().filter_map(|node| Some((node, for_target(estate, role, node)?))).collect();
            targets.retain(|(_, edits)| !edits.is_empty());
            targets.sort_by_key(|(node, edits)| (!are_near(estate, owner, *node), edits.len()));
            let targets =
                targets.into_iter().take(MAX_TARGETS).map(|(_, edits)| [edits, policy.clone()].concat());
            [policy.clone()].into_iter().chain(targets).collect()
        }
        // These follow from facts, which have corrections of their own.
        (
            _,
            Damage::Outage(_)
            | Damage::NotWorking(_)
            | Damage::WrongConfiguration(..)
            | Damage::BrokenChain(_)
            | Damage::Refusal
            | Damage::DataLoss,
        ) => Vec::new(),
    }
}

fn for_gaps(estate: &Estate, replica: ReplicaId) -> Vec<Edit> {
    let Gaps { harmless, shared } = Gaps::of(estate, replica);
    let edits = [(harmless, Edit::Supply(replica)), (shared, Edit::Replace(replica))];
    edits.into_iter().filter(|(gaps, _)| !gaps.is_empty()).map(|(_, edit)| edit).collect()
}

fn for_unfit_target(estate: &Estate, target: &UnfitTarget) -> Vec<Edit> {
    let Some(objection) = &target.objection else {
        return for_target(estate, target.role, target.node).unwrap_or_default();
    };
    Vec::from_iter(for_objection(estate, objection, target.node))
}

/// Returns the edit for the fix that a recovery would make too, or else the installation of a missing service.
fn for_objection(estate: &Estate, objection: &Objection, node: NodeId) -> Option<Edit> {
    let Some(fix) = TargetFix::of(estate, objection, node) else {
        let Objection::NoService(resource) = objection else { return None };
        return for_service(estate, *resource, node);
    };
    match fix {
        TargetFix::GrantPermissions(replica, _) => Some(Edit::GrantPermissions(replica)),
        TargetFix::AllowOwner(resource, node) => {
            (!estate.resources[resource].is_availability_group()).then_some(Edit::AllowOwner(resource, node))
        }
        TargetFix::EnableService(service) => {
            Some(Edit::StartType(node, estate.services[service].name.clone(), "Manual"))
        }
        TargetFix::RemoveFlaw(resource, flaw) => for_flaw(resource, &flaw),
    }
}

/// Returns the changes of quorum that need no decision, and then all.
fn for_quorum(estate: &Estate) -> Vec<Vec<Edit>> {
    let cluster = &estate.cluster;
    let mut all: Vec<Edit> =
        cluster.all_nodes().difference(cluster.weighted_nodes()).iter().map(Edit::Vote).collect();
    all.extend(cluster.disk_only.then_some(Edit::NodeAndDiskMajority));
    all.extend((!cluster.dynamic_quorum).then_some(Edit::DynamicQuorum));
    let modest: Vec<Edit> = all.iter().filter(|edit| !edit.is_decision(estate)).cloned().collect();
    // Releases before 2012 have no dynamic quorum.
    let without_dynamic = modest.iter().filter(|edit| **edit != Edit::DynamicQuorum).cloned().collect();
    vec![without_dynamic, modest, all]
}

/// Returns the edits of the policies that keep a role offline on any node.
fn for_policy(estate: &Estate, role: GroupId, cause: Option<&OfflineCause>) -> Vec<Edit> {
    let group = &estate.groups[role];
    let raise = |limit| raise_threshold(estate, role, limit);
    let mut edits = Vec::from_iter(match cause {
        Some(OfflineCause::FailoverThresholdReached { limit, .. }) => Some(raise(*limit)),
        Some(OfflineCause::BlockedByAntiAffinity) => Some(Edit::RelaxAntiAffinity),
        Some(OfflineCause::ResourcesFailed { failure, .. })
            if estate.resources[failure.resource].restart_action != RestartAction::RestartNotify =>
        {
            Some(Edit::RestartAndFailOver(failure.resource))
        }
        Some(OfflineCause::AvailabilityGroupDown(outage)) => match outage.cause {
            GroupOutageCause::FailoverThresholdReached { limit, .. } => Some(raise(limit)),
            GroupOutageCause::TooFewSynchronizedSecondaries { required, .. } => {
                Some(Edit::RequiredSecondaries(outage.availability_group, required.saturating_sub(1)))
            }
            GroupOutageCause::NoQuorum
            | GroupOutageCause::ForcedQuorum
            | GroupOutageCause::NoFailoverTarget(_) => None,
        },
        None
        | Some(
            OfflineCause::NoQuorum
            | OfflineCause::NoPossibleOwner(_)
            | OfflineCause::CandidateNodesPaused(_)
            | OfflineCause::ResourceHung(_)
            | OfflineCause::NoAddressInSubnet(_)
            | OfflineCause::ResourcesFailed { .. }
            | OfflineCause::StoppedByPropertyChange(..)
            | OfflineCause::DerivedFromFinalState(_)
            | OfflineCause::OutOfReach(_)
            | OfflineCause::KeepsFailing { .. },
        ) => None,
    });
    // These two hide behind any other cause.
    if group.failover_threshold == Some(0) && !edits.contains(&raise(0)) {
        edits.push(raise(0));
    }
    edits.extend((group.priority == Priority::NoAutoStart).then_some(Edit::AutoStart(role)));
    edits
}

fn raise_threshold(estate: &Estate, role: GroupId, limit: u32) -> Edit {
    Edit::FailoverThreshold(role, (limit + 1).max(estate.cluster.all_nodes().len() - 1))
}

/// A simulation cannot show what the fix of a mere warning gains. An Agent that does not run is a problem.
fn for_flaw(resource: ResourceId, flaw: &Flaw) -> Option<Edit> {
    if flaw.kind == FlawKind::ServiceDisabled {
        return Some(Edit::StartType(flaw.node, flaw.subject.clone(), "Manual"));
    }
    let is_of_agent = matches!(flaw.kind, FlawKind::AgentStopped | FlawKind::AgentDisabled);
    (is_of_agent || flaw.kind.info().effect != FlawEffect::Warning)
        .then(|| Edit::FixFlaw(resource, flaw.clone()))
}

fn for_service(estate: &Estate, resource: ResourceId, node: NodeId) -> Option<Edit> {
    let ResourceKind::GenericService { service_name, installed, .. } = &estate.resources[resource].kind
    else {
        return None;
    };
    match installed[node].map(|service| estate.services[service].start_type) {
        None => Some(Edit::Install(node, service_name.clone())),
        Some(StartType::Disabled) => Some(Edit::StartType(node, service_name.clone(), "Manual")),
        Some(_) => None,
    }
}

/// Returns the edits that let a role run on a node; `None` if that needs a new replica.
fn for_target(estate: &Estate, role: GroupId, node: NodeId) -> Option<Vec<Edit>> {
    let mut edits = match estate.availability_group_in_role(role) {
        Some(group) => for_replica(estate, group, node)?,
        None => Vec::new(),
    };
    for id in estate.groups[role].resources.iter().copied() {
        let resource = &estate.resources[id];
        if estate.bars_role(id, node) {
            // SQL Server overwrites the owners of an availability group, whose replicas are not known here.
            if resource.is_availability_group() {
                return None;
            }
            edits.push(Edit::AllowOwner(id, node));
        }
        edits.extend(for_service(estate, id, node));
    }
    Some(edits)
}

fn for_replica(estate: &Estate, group: &AvailabilityGroup, node: NodeId) -> Option<Vec<Edit>> {
    let (partner, mut edits) = (estate.replica_able_to_run_on(group, node)?, Vec::new());
    // A failover cluster instance fails over by itself, and its replica can't be AUTOMATIC (`ag:AG-92`).
    let [ReplicaInstance::StandAlone(_), ReplicaInstance::StandAlone(instance)] =
        [group.initial_primary, partner].map(|id| estate.replicas[id].instance)
    else {
        return None;
    };
    for id in [group.initial_primary, partner] {
        let replica = &estate.replicas[id];
        edits.extend((!replica.modes.is_synchronous()).then_some(Edit::Synchronous(id)));
        edits.extend((!replica.modes.is_automatic()).then_some(Edit::Automatic(id)));
        let lacks_permissions =
            replica.missing_permissions.as_ref().is_some_and(|missing| !missing.is_empty());
        edits.extend(lacks_permissions.then_some(Edit::GrantPermissions(id)));
    }
    edits.extend(for_gaps(estate, partner));
    let instance = &estate.services[instance];
    if instance.start_type != StartType::Automatic {
        edits.push(Edit::StartType(node, instance.name.clone(), "Automatic"));
    }
    if group.initial_possible_owners.is_some_and(|owners| !owners.contains(node)) {
        edits.push(Edit::ResetOwners(group.resource));
    }
    Some(edits)
}
