//! Explains failed commands for an availability group with replicas: those of SQL Server, and moves with the
//! cluster's tools.

use super::obstacles::{self, FailoverInitiator, UnfitReplica};
use crate::decisions::availability::GroupView;
use crate::history::record::{Record, RecordKind};
use crate::model::availability_group::FailoverKind;
use crate::model::ids::{NodeId, ResourceId};
use crate::model::object::Object;
use crate::model::time::SimTime;
use crate::model::verb::{Action, Verb};
use crate::verdict::effects::CompletedRun;
use crate::verdict::orders::OrderFailure;
use crate::world::reason::Reason;
use crate::world::{ResourceState, World};

/// The reason why a command for an availability group fails, and what works instead.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReplicaRefusal {
    /// The resource of the group.
    pub availability_group: ResourceId,
    /// The reason that SQL Server gives; `None` if the command went to the cluster, or was accepted.
    pub reason: Option<Reason>,
    /// The node that the command names.
    pub target: Option<NodeId>,
    /// The replicas that could have been the target, with their obstacles at that time.
    pub unfit: Vec<UnfitReplica>,
    /// The node of the primary, if the group stays online from the command on.
    pub primary: Option<NodeId>,
    /// The node to which a planned failover would work after the command.
    pub alternative: Option<NodeId>,
}

/// The cause of a failed command, if the replicas explain it. `recorded` is the reason in the trace, and
/// `states` are the states before the steps of the run.
pub(in crate::verdict) fn cause_of_order(
    run: &CompletedRun<'_>,
    states: &[World],
    (failure, at): (OrderFailure, SimTime),
    recorded: Option<Reason>,
) -> Option<ReplicaRefusal> {
    let estate = run.estate();
    let role = match failure {
        OrderFailure::Refused(_, Object::Resource(one)) => estate.resources[one].group,
        OrderFailure::Refused(Verb::Move, Object::Group(role))
        | OrderFailure::DrainFailed(role)
        | OrderFailure::NotOnlineOn(role, _)
        | OrderFailure::DoesNotStay(role, _) => role,
        _ => return None,
    };
    let group = estate.availability_group_in(role)?;
    let order = |action: &Action| match *action {
        Action::Failover { availability_group, to, .. } if availability_group == group.resource => {
            Some((FailoverInitiator::SqlServer, to))
        }
        Action::ModifyReplica { availability_group, node, .. }
        | Action::ResumeReplica { availability_group, node }
            if availability_group == group.resource =>
        {
            Some((FailoverInitiator::SqlServer, Some(node)))
        }
        Action::Move { group, to } if group == role => Some((FailoverInitiator::Cluster, to)),
        Action::Drain { to, .. } if matches!(failure, OrderFailure::DrainFailed(_)) => {
            Some((FailoverInitiator::Cluster, to))
        }
        _ => None,
    };
    let is_refused = matches!(failure, OrderFailure::Refused(..));
    let is_meant = |action: &Action| match failure {
        OrderFailure::Refused(verb, _) => action.verb() == verb,
        _ => matches!(action.verb(), Verb::Failover | Verb::Move | Verb::Drain),
    };
    let earlier = run.steps().iter().rev().filter(|step| step.at == at || step.at < at && !is_refused);
    let (step, (initiator, target)) =
        earlier.filter(|step| is_meant(&step.action)).find_map(|step| Some((step, order(&step.action)?)))?;
    let is_before = |state: &&World| state.queue.next_due().is_some_and(|due| due <= step.at);
    let then =
        GroupView { estate, world: states.iter().rev().find(is_before).unwrap_or(run.before()), group };
    let unfit = match target {
        _ if matches!(step.action.verb(), Verb::Set | Verb::Resume) => Vec::new(),
        Some(node) => {
            then.replica_at(node).and_then(|one| obstacles::of(then, one, initiator)).into_iter().collect()
        }
        None => obstacles::of_all_secondaries(then, initiator).unwrap_or_default(),
    };
    let reason = recorded.filter(|_| is_refused && initiator == FailoverInitiator::SqlServer);
    let lacks_replica = target.is_some_and(|node| then.replica_at(node).is_none());
    let is_last = run.steps().last().is_some_and(|last| last.at == step.at);
    let now = if is_last { GroupView { estate, world: run.last(), group } } else { then };
    let alternative = now.secondaries().filter(|one| {
        now.may_fail_over(*one, false).is_ok()
            && obstacles::of(now, *one, FailoverInitiator::SqlServer).is_none()
    });
    let is_interrupted = run
        .outages()
        .iter()
        .any(|one| one.resource == group.resource && one.to.is_none_or(|end| end > step.at));
    (reason.is_some() || !unfit.is_empty() || lacks_replica).then(|| ReplicaRefusal {
        availability_group: group.resource,
        reason,
        target,
        unfit,
        primary: (now.has_active_primary() && !is_interrupted).then(|| now.owner()),
        alternative: alternative
            .min_by_key(|one| Some(*one) != now.planned_target())
            .map(|one| now.node_of(one)),
    })
}

/// Checks whether a failover that SQL Server accepted at `at` reached its target. Only for the last step of a
/// run must the group also stay there.
pub(in crate::verdict) fn missed_target(
    run: &CompletedRun<'_>,
    (resource, to): (ResourceId, Option<NodeId>),
    at: SimTime,
    is_last: bool,
) -> Option<OrderFailure> {
    let (estate, world) = (run.estate(), run.last());
    let (role, group) = (estate.resources[resource].group, estate.availability_group(resource)?);
    let since = || run.trace().iter().filter(move |record| record.at >= at);
    let moved_to = |record: &Record| match record.what {
        RecordKind::GroupMoved { group, to, .. } if group == role => Some(to),
        _ => None,
    };
    let target = to.or_else(|| since().find_map(moved_to)).unwrap_or(world.groups[role].owner);
    let replica = estate.replica_on(group, target)?;
    let reaches_target = |record: &Record| match record.what {
        RecordKind::PrimaryChanged { to, kind, .. } => to == replica && kind != FailoverKind::Automatic,
        // The old primary continues without a change of roles.
        RecordKind::ResourceStateChanged { resource: one, to: ResourceState::Online, .. } => {
            one == resource && record.node == Some(target)
        }
        _ => false,
    };
    let state = world.availability_group(resource);
    if !since().any(reaches_target) {
        return Some(OrderFailure::NotOnlineOn(role, target));
    }
    (is_last && state.request.is_none() && state.primary != replica)
        .then_some(OrderFailure::DoesNotStay(role, target))
}
