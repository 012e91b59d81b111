//! The table of the edits that may cure a symptom. A candidate may hold more edits than it needs.

use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::impact::Gap;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::availability_group::{AvailabilityGroup, ReplicaInstance};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawEffect, FlawKind};
use callboard_sim::model::group::Priority;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::resource::{ResourceKind, RestartAction};
use callboard_sim::model::server_object::Cost;
use callboard_sim::model::service::StartType;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::availability::GroupOutageCause;
use callboard_sim::verdict::diagnosis::{Consequence, Damage, Obstacle, UnfitTarget, lost_nodes};
use callboard_sim::verdict::{HarmedObject, OfflineCause};
use callboard_validator::finding::{Finding, Severity};

use super::edit::{Edit, are_near};
use super::symptom::victim_of_finding;
use super::{Exam, Symptom};
use crate::analysis::findings::role_of_finding;

/// The most nodes that are tried as the new owner of a role.
const MAX_TARGETS: usize = 3;

/// Lists the candidates for a symptom, the most modest first.
pub(super) fn candidates(exam: &Exam, symptom: &Symptom) -> Vec<Vec<Edit>> {
    let mut all = match symptom {
        Symptom::Finding(finding) => {
            let role = role_of_finding(&exam.estate, finding);
            let policy = role.map(|role| for_policy(&exam.estate, role, None));
            let flaws = role.map(|role| for_flaws(&exam.estate, role));
            vec![Vec::from_iter(suggestion(finding)), policy.unwrap_or_default(), flaws.unwrap_or_default()]
        }
        Symptom::UnfitTarget(target) => vec![for_unfit_target(&exam.estate, target)],
        Symptom::Incomplete(incomplete) => vec![vec![Edit::Supply(incomplete.replica)]],
        Symptom::Defect(_) | Symptom::Unsupported(..) => Vec::new(),
        Symptom::Harm(fault, consequence) => for_harm(&exam.estate, std::slice::from_ref(fault), consequence),
        Symptom::BrokenPromise(breach) => {
            breach.consequences.iter().flat_map(|one| for_harm(&exam.estate, &breach.faults, one)).collect()
        }
    };
    match symptom.victim(&exam.estate) {
        Some(HarmedObject::Cluster) if symptom.finding().is_some() => {
            all.extend(for_quorum(&exam.estate));
        }
        Some(victim) => all.push(suggestions_about(exam, victim)),
        None => {}
    }
    all.retain(|edits| !edits.is_empty());
    all.dedup();
    all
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
            vec![replicas.filter(has_gap).copied().map(Edit::Supply).collect()]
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
        _ => Vec::new(),
    }
}

fn for_unfit_target(estate: &Estate, target: &UnfitTarget) -> Vec<Edit> {
    match &target.obstacle {
        Obstacle::Replica(replica, Unfitness::NoPermissions) => vec![Edit::GrantPermissions(*replica)],
        Obstacle::Replica(_, Unfitness::NotPossibleOwner(_)) => {
            let members = estate.groups[target.role].resources.iter().copied();
            let barred = members.filter(|id| {
                let resource = &estate.resources[*id];
                !resource.possible_owners.contains(target.node)
                    && !resource.is_availability_group()
                    && !estate.is_alternative(*id)
            });
            barred.map(|id| Edit::AllowOwner(id, target.node)).collect()
        }
        Obstacle::Objection(Objection::Flaw(..)) => for_flaws(estate, target.role),
        Obstacle::InstanceDisabled(service) => vec![Edit::StartType(target.node, service.clone(), "Manual")],
        Obstacle::ResourceFails(_) => for_target(estate, target.role, target.node).unwrap_or_default(),
        Obstacle::Replica(_, Unfitness::NoListenerAddress)
        | Obstacle::WrongConfiguration(_)
        | Obstacle::Objection(_) => Vec::new(),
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
    let raise =
        |limit: u32| Edit::FailoverThreshold(role, (limit + 1).max(estate.cluster.all_nodes().len() - 1));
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
            _ => None,
        },
        _ => None,
    });
    // These two hide behind any other cause.
    if group.failover_threshold == Some(0) && !edits.contains(&raise(0)) {
        edits.push(raise(0));
    }
    edits.extend((group.priority == Priority::NoAutoStart).then_some(Edit::AutoStart(role)));
    edits
}

/// Returns the fixes of the flaws that can keep a role from starting, on any node.
fn for_flaws(estate: &Estate, role: GroupId) -> Vec<Edit> {
    let fix = |(resource, flaw): (ResourceId, &Flaw)| match flaw.kind {
        FlawKind::ServiceDisabled => Some(Edit::StartType(flaw.node, flaw.subject.clone(), "Manual")),
        FlawKind::NodeNotRead
        | FlawKind::NeedUnknown
        | FlawKind::NewerVersion
        | FlawKind::ConnectMissing
        | FlawKind::PartnerLacksConnect => None,
        kind => (kind.info().effect != FlawEffect::Warning).then(|| Edit::FixFlaw(resource, flaw.clone())),
    };
    estate.flaws_of(role).filter_map(fix).collect()
}

/// Returns the edits that let a role run on a node; `None` if that needs a new replica.
fn for_target(estate: &Estate, role: GroupId, node: NodeId) -> Option<Vec<Edit>> {
    let mut edits = match estate.availability_group_in_role(role) {
        Some(group) => for_replica(estate, group, node)?,
        None => Vec::new(),
    };
    edits.extend(for_flaws(estate, role));
    for id in estate.groups[role].resources.iter().copied() {
        let resource = &estate.resources[id];
        if !resource.possible_owners.contains(node) {
            // SQL Server overwrites the owners of an availability group, whose replicas are not known here.
            if resource.is_availability_group() {
                return None;
            }
            edits.push(Edit::AllowOwner(id, node));
        }
        if let ResourceKind::GenericService { service_name, installed, .. } = &resource.kind {
            edits.extend(match installed[node].map(|service| estate.services[service].start_type) {
                None => Some(Edit::Install(node, service_name.clone())),
                Some(StartType::Disabled) => Some(Edit::StartType(node, service_name.clone(), "Manual")),
                Some(_) => None,
            });
        }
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
    if !Gap::find(estate, partner, Cost::NotWorking).is_empty() {
        edits.push(Edit::Supply(partner));
    }
    let instance = &estate.services[instance];
    if instance.start_type != StartType::Automatic {
        edits.push(Edit::StartType(node, instance.name.clone(), "Automatic"));
    }
    if group.initial_possible_owners.is_some_and(|owners| !owners.contains(node)) {
        edits.push(Edit::ResetOwners(group.resource));
    }
    Some(edits)
}
