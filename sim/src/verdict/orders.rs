//! Finds the commands that the cluster refuses, or accepts without achieving them.

use super::availability::{ReplicaCommandFailure, check_failover_target, explain_failed_command};
use super::causes::paused_nodes;
use super::completed_run::CompletedRun;
use super::failures::{CommandFailure, ResourceFailure, last_resource_failure, resource_failures};
use crate::decisions::placement::{self, possible_owners};
use crate::decisions::why::{self, StateReason};
use crate::history::record::{Record, RecordKind};
use crate::impact;
use crate::model::expectation::Subject;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::scenario::ScriptStep;
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::world::ResourceState;
use crate::world::reason::Reason;
use crate::world::{MoveCause, World};

/// An operator's command that does not have the requested effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailedCommand {
    /// The way in which the command fails.
    pub failure: CommandFailure,
    /// The reason why the command fails; `None` if the run shows none.
    pub cause: Option<CommandFailureCause>,
}

impl FailedCommand {
    /// Returns the number of the error with which SQL Server refuses the command, if it does.
    pub fn sql_error(&self) -> Option<u16> {
        match &self.cause {
            Some(CommandFailureCause::ReplicaState(refusal)) => refusal.sql_server_reason?.sql_error(),
            _ => None,
        }
    }
}

/// The reason why a command fails.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CommandFailureCause {
    /// The command fails for the reason that the simulation recorded in its trace.
    RecordedInTrace(Reason),
    /// The target node is not a possible owner of these resources.
    NotAPossibleOwner(NodeId, Vec<ResourceId>),
    /// The nodes that could take the role are paused.
    CandidateNodesPaused(NodeSet),
    /// Enforced anti-affinity rules out every other node.
    BlockedByAntiAffinity,
    /// A resource of the role fails, so that the command does not take effect.
    ResourceFailed(ResourceFailure),
    /// The state of an availability group's replicas makes the command fail.
    ReplicaState(ReplicaCommandFailure),
    /// The command fails for a reason that no other variant covers, derived from the cluster's final state.
    DerivedFromFinalState(StateReason),
}

/// Finds the failed commands of a run. `states` are the states before the steps.
pub(super) fn find_failed_commands(run: &CompletedRun<'_>, states: &[World]) -> Vec<FailedCommand> {
    let mut all = Vec::new();
    for command in run.trace().iter().filter_map(|record| failed_command_from_record(run, states, record)) {
        if !all.contains(&command) {
            all.push(command);
        }
    }
    if all.is_empty() && !run.is_unfinished() {
        all.extend(run.steps().iter().filter_map(|step| check_command_effect(run, states, step)));
        all.dedup();
    }
    all
}

fn failed_command_from_record(
    run: &CompletedRun<'_>,
    states: &[World],
    record: &Record,
) -> Option<FailedCommand> {
    let (failure, cause) = match record.what {
        RecordKind::Refused { verb, object } => {
            let asked = run.steps().iter().filter(|step| step.at == record.at);
            let cause = asked
                .filter(|step| step.action.target().0 == object)
                .find_map(|step| not_possible_owner_cause(run, &step.action));
            (CommandFailure::Refused(verb, object), cause)
        }
        RecordKind::DrainMoveFailed { group } => {
            (CommandFailure::DrainFailed(group), no_drain_target_cause(run, group))
        }
        RecordKind::MoveNotCompleted { group, to } => (CommandFailure::NotOnlineOnTarget(group, to), None),
        _ => return None,
    };
    let of_replicas = explain_failed_command(run, states, (failure, record.at), Some(record.reason))
        .map(CommandFailureCause::ReplicaState);
    Some(FailedCommand {
        failure,
        cause: of_replicas.or(cause).or(Some(CommandFailureCause::RecordedInTrace(record.reason))),
    })
}

fn not_possible_owner_cause(run: &CompletedRun<'_>, action: &Action) -> Option<CommandFailureCause> {
    let (estate, &Action::Move { group, to: Some(to) }) = (run.estate(), action) else { return None };
    let members = estate.groups[group].resources.iter().copied();
    let barred: Vec<ResourceId> = members.filter(|one| estate.bars_role(*one, to)).collect();
    (!barred.is_empty()).then_some(CommandFailureCause::NotAPossibleOwner(to, barred))
}

/// Returns why no node takes a role from a drained one; `None` if the role itself refuses to move.
fn no_drain_target_cause(run: &CompletedRun<'_>, role: GroupId) -> Option<CommandFailureCause> {
    let (estate, before) = (run.estate(), run.initial_world());
    let mut others = possible_owners(estate, role).intersection(before.working_members());
    others.remove(before.groups[role].owner);
    if !others.is_empty() && paused_nodes(before, others) == others {
        return Some(CommandFailureCause::CandidateNodesPaused(others));
    }
    placement::choose(estate, before, role, MoveCause::Drain)
        .blocked
        .then_some(CommandFailureCause::BlockedByAntiAffinity)
}

/// Checks whether an accepted command has failed to take effect by the time the next step begins.
fn check_command_effect(
    run: &CompletedRun<'_>,
    states: &[World],
    step: &ScriptStep,
) -> Option<FailedCommand> {
    let (estate, world) = (run.estate(), run.final_world());
    let next = run.steps().iter().map(|later| later.at).find(|at| *at > step.at);
    let is_down = |one: &ResourceId| !world.serving(estate, *one);
    let (failure, subject) = match step.action {
        Action::Move { group, to } => {
            let failure = match missed_move_destination(run, group, to, step.at, next) {
                Some(node) => CommandFailure::RoleLeavesTarget(group, node),
                None if next.is_none() && stays_failed(run, group) => {
                    CommandFailure::NotOnlineOnTarget(group, world.groups[group].owner)
                }
                None => return None,
            };
            (failure, Subject::Group(group))
        }
        Action::Failover { availability_group, to, .. } => (
            check_failover_target(run, (availability_group, to), step.at, next.is_none())?,
            Subject::Group(estate.resources[availability_group].group),
        ),
        // A later step may undo any other command on purpose.
        _ if next.is_some() => return None,
        Action::OnlineResource(one) if is_down(&one) => {
            (CommandFailure::ResourceNotOnline(one), Subject::Resource(one))
        }
        Action::OnlineGroup(group) if impact::services(estate, group).iter().any(is_down) => {
            (CommandFailure::RoleNotOnline(group), Subject::Group(group))
        }
        Action::NodeStart { node, .. } | Action::NodeReboot(node) if !world.is_alive(node) => {
            (CommandFailure::NodeDoesNotJoin(node), Subject::Node(node))
        }
        _ => return None,
    };
    let failed = match subject {
        Subject::Group(role) => {
            let on_target = match failure {
                CommandFailure::RoleLeavesTarget(_, node) => {
                    resource_failures(run, role, next).find(|one| one.node == node)
                }
                _ => None,
            };
            on_target
                .or_else(|| last_resource_failure(run, role, next))
                .map(CommandFailureCause::ResourceFailed)
        }
        _ => None,
    };
    let of_replicas =
        explain_failed_command(run, states, (failure, step.at), None).map(CommandFailureCause::ReplicaState);
    let cause = of_replicas.or(failed).or_else(|| {
        why::reasons_for_state(estate, world, subject)
            .into_iter()
            .next()
            .map(CommandFailureCause::DerivedFromFinalState)
    });
    Some(FailedCommand { failure, cause })
}

/// Returns whether a service that was down before a move fails on the new owner node too. It has no outage in the
/// run, although people move a role in the hope that it starts.
fn stays_failed(run: &CompletedRun<'_>, role: GroupId) -> bool {
    let estate = run.estate();
    impact::services(estate, role).into_iter().any(|one| {
        !run.initial_world().serving(estate, one)
            && run.final_world().resources[one].state == ResourceState::Failed
    })
}

/// Returns the node that a role was to move to, if the role does not end up there. If the command named no
/// node, ending on any node but the original one counts as success.
fn missed_move_destination(
    run: &CompletedRun<'_>,
    role: GroupId,
    to: Option<NodeId>,
    start: SimTime,
    end: Option<SimTime>,
) -> Option<NodeId> {
    let meanwhile =
        run.trace().iter().filter(|record| record.at >= start && end.is_none_or(|end| record.at < end));
    let moves: Vec<(NodeId, NodeId)> = meanwhile
        .filter_map(|record| match record.what {
            RecordKind::GroupMoved { group, from, to, .. } if group == role => Some((from, to)),
            _ => None,
        })
        .collect();
    let owner = match end {
        None => run.final_world().groups[role].owner,
        Some(_) => moves.last()?.1,
    };
    match to {
        Some(to) => (owner != to).then_some(to),
        None => moves.first().filter(|(origin, _)| owner == *origin).map(|(_, destination)| *destination),
    }
}
