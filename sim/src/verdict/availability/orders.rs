//! Explains failed commands for an availability group with replicas: those of SQL Server, and moves with the
//! cluster's tools.

use super::obstacles::{self, FailoverInitiator, IneligibleReplica};
use crate::decisions::availability::AvailabilityGroupView;
use crate::history::record::{Record, RecordKind};
use crate::model::availability_group::FailoverKind;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::object::Object;
use crate::model::time::SimTime;
use crate::model::verb::{Action, Verb};
use crate::verdict::completed_run::CompletedRun;
use crate::verdict::failures::CommandFailure;
use crate::world::reason::Reason;
use crate::world::{ResourceState, World};

/// The reason why a command for an availability group fails, and what works instead.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReplicaCommandFailure {
    /// The cluster resource of the availability group.
    pub availability_group: ResourceId,
    /// The reason that SQL Server gives; `None` if the command went to the cluster, or was accepted.
    pub sql_server_reason: Option<Reason>,
    /// The node that the failed command names, if any.
    pub target_node: Option<NodeId>,
    /// The replicas that the command could have failed over to, each with the reason why it could not at that
    /// time.
    pub ineligible_replicas: Vec<IneligibleReplica>,
    /// The node of the primary replica; `None` unless the availability group stays online from the command
    /// on.
    pub online_primary_node: Option<NodeId>,
    /// The node to which a planned failover would work after the command, if any.
    pub working_failover_target: Option<NodeId>,
    /// The failover cluster instance with which alone the group can go where the command sends it.
    pub carrying_instance: Option<ResourceId>,
}

/// Explains a failed command by the state of the replicas; `None` if they are not the cause. `recorded` is
/// the reason in the trace, and `states` are the states before the steps of the run.
pub(in crate::verdict) fn explain_failed_command(
    run: &CompletedRun<'_>,
    states: &[World],
    (failure, at): (CommandFailure, SimTime),
    recorded: Option<Reason>,
) -> Option<ReplicaCommandFailure> {
    let estate = run.estate();
    let role = role_of_failed_command(estate, failure)?;
    let group = estate.availability_group_in_role(role)?;
    let command_target = |action: &Action| match *action {
        Action::Failover { availability_group, to, allow_data_loss }
            if availability_group == group.resource =>
        {
            Some((if allow_data_loss { FailoverInitiator::Forced } else { FailoverInitiator::SqlServer }, to))
        }
        Action::ModifyReplica { availability_group, node, .. }
        | Action::ResumeReplica { availability_group, node }
            if availability_group == group.resource =>
        {
            Some((FailoverInitiator::SqlServer, Some(node)))
        }
        Action::Move { group, to } if group == role => Some((FailoverInitiator::Cluster, to)),
        Action::Drain { to, .. } if matches!(failure, CommandFailure::DrainFailed(_)) => {
            Some((FailoverInitiator::Cluster, to))
        }
        _ => None,
    };
    let is_refused = matches!(failure, CommandFailure::Refused(..));
    let is_matching_command = |action: &Action| match failure {
        CommandFailure::Refused(verb, _) => action.verb() == verb,
        _ => matches!(action.verb(), Verb::Failover | Verb::Move | Verb::Drain),
    };
    let earlier = run.steps().iter().rev().filter(|step| step.at == at || step.at < at && !is_refused);
    let (step, (initiator, target)) = earlier
        .filter(|step| is_matching_command(&step.action))
        .find_map(|step| Some((step, command_target(&step.action)?)))?;
    let is_before = |state: &&World| state.queue.next_due().is_some_and(|due| due <= step.at);
    let at_command = AvailabilityGroupView {
        estate,
        world: states.iter().rev().find(is_before).unwrap_or(run.initial_world()),
        group,
    };
    let carrying_instance = at_command.clustered_primary().filter(|_| {
        let mut others = estate.replica_nodes(at_command.primary());
        others.remove(at_command.owner_node());
        initiator == FailoverInitiator::Cluster
            && target.map_or(!others.is_empty(), |node| others.contains(node))
    });
    let unfit = match target {
        _ if carrying_instance.is_some() => Vec::new(),
        _ if matches!(step.action.verb(), Verb::Set | Verb::Resume) => Vec::new(),
        Some(node) => at_command
            .replica_on_node(node)
            .and_then(|one| obstacles::find_obstacle(at_command, one, initiator))
            .into_iter()
            .collect(),
        None => obstacles::obstacles_of_all_secondaries(at_command, initiator).unwrap_or_default(),
    };
    let reason = recorded.filter(|_| is_refused && initiator != FailoverInitiator::Cluster);
    let lacks_replica = target.is_some_and(|node| at_command.replica_on_node(node).is_none());
    let is_last = run.steps().last().is_some_and(|last| last.at == step.at);
    let now =
        if is_last { AvailabilityGroupView { estate, world: run.final_world(), group } } else { at_command };
    let alternative = now.secondaries().filter(|one| {
        now.check_manual_failover(*one, false).is_ok()
            && obstacles::find_obstacle(now, *one, FailoverInitiator::SqlServer).is_none()
    });
    let is_interrupted = run
        .outages()
        .iter()
        .any(|one| one.resource == group.resource && one.to.is_none_or(|end| end > step.at));
    let is_explained = reason.is_some() || !unfit.is_empty() || lacks_replica || carrying_instance.is_some();
    is_explained.then(|| ReplicaCommandFailure {
        carrying_instance,
        availability_group: group.resource,
        sql_server_reason: reason,
        target_node: target,
        ineligible_replicas: unfit,
        online_primary_node: (now.has_active_primary() && !is_interrupted).then(|| now.owner_node()),
        working_failover_target: alternative
            .min_by_key(|one| Some(*one) != now.default_failover_target())
            .map(|one| now.replica_node(one)),
    })
}

/// Returns the role that a failed command concerns; `None` if replicas cannot explain such a failure.
fn role_of_failed_command(estate: &Estate, failure: CommandFailure) -> Option<GroupId> {
    match failure {
        CommandFailure::Refused(_, Object::Resource(resource)) => Some(estate.resources[resource].group),
        CommandFailure::Refused(Verb::Move, Object::Group(role))
        | CommandFailure::DrainFailed(role)
        | CommandFailure::NotOnlineOnTarget(role, _)
        | CommandFailure::RoleLeavesTarget(role, _) => Some(role),
        _ => None,
    }
}

/// Checks whether a failover that SQL Server accepted at `at` reached its target. Only for the last step of a
/// run must the group also stay there.
pub(in crate::verdict) fn check_failover_target(
    run: &CompletedRun<'_>,
    (resource, to): (ResourceId, Option<NodeId>),
    at: SimTime,
    is_last: bool,
) -> Option<CommandFailure> {
    let (estate, world) = (run.estate(), run.final_world());
    let (role, group) = (estate.resources[resource].group, estate.availability_group(resource)?);
    let since = || run.trace().iter().filter(move |record| record.at >= at);
    let moved_to = |record: &Record| match record.what {
        RecordKind::GroupMoved { group, to, .. } if group == role => Some(to),
        _ => None,
    };
    let target = to.or_else(|| since().find_map(moved_to)).unwrap_or(world.groups[role].owner);
    let replica = estate.replica_able_to_run_on(group, target)?;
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
        return Some(CommandFailure::NotOnlineOnTarget(role, target));
    }
    (is_last && state.failover_request.is_none() && state.primary != replica)
        .then_some(CommandFailure::RoleLeavesTarget(role, target))
}
