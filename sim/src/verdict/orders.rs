//! Finds the commands that the cluster refuses, or accepts without achieving them.

use super::availability::{ReplicaRefusal, cause_of_order, missed_target};
use super::causes::{ResourceFailure, last_failure, paused};
use super::effects::CompletedRun;
use crate::decisions::placement::{self, possible_owners};
use crate::decisions::why::{self, StateReason};
use crate::history::record::{Record, RecordKind};
use crate::impact;
use crate::model::expectation::Subject;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::object::Object;
use crate::model::scenario::ScriptStep;
use crate::model::time::SimTime;
use crate::model::verb::{Action, Verb};
use crate::world::reason::Reason;
use crate::world::{MoveCause, World};

/// A command that does not have the requested effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailedOrder {
    /// The way in which it fails.
    pub failure: OrderFailure,
    /// The reason, where the run shows one.
    pub cause: Option<OrderCause>,
}

impl FailedOrder {
    /// The number of the error with which SQL Server refuses it.
    pub fn sql_error(&self) -> Option<u16> {
        match &self.cause {
            Some(OrderCause::Replicas(refusal)) => refusal.reason?.sql_error(),
            _ => None,
        }
    }
}

/// The way in which a command fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OrderFailure {
    /// The command is refused.
    Refused(Verb, Object),
    /// A drain leaves this role behind.
    DrainFailed(GroupId),
    /// The role moves to this node, and does not come online there.
    NotOnlineOn(GroupId, NodeId),
    /// The role moves to this node, and ends on another.
    DoesNotStay(GroupId, NodeId),
    /// The role is not online at the end.
    RoleNotOnline(GroupId),
    /// The resource is not online at the end.
    ResourceNotOnline(ResourceId),
    /// The node is not a member of the cluster at the end.
    DoesNotJoin(NodeId),
}

/// The reason why a command fails.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OrderCause {
    /// The reason that the engine recorded.
    Recorded(Reason),
    /// The node is not a possible owner of these resources.
    NotAPossibleOwner(NodeId, Vec<ResourceId>),
    /// The nodes that could take the role are paused.
    CandidatesPaused(NodeSet),
    /// Enforced anti-affinity rules out every other node.
    AntiAffinity,
    /// A resource fails.
    Failure(ResourceFailure),
    /// The replicas of an availability group explain it.
    Replicas(ReplicaRefusal),
    /// Any other reason, as the final state shows it.
    State(StateReason),
}

/// Finds the failed commands of a run. `states` are the states before the steps.
pub(super) fn failed(run: &CompletedRun<'_>, states: &[World]) -> Vec<FailedOrder> {
    let mut all = Vec::new();
    for order in run.trace().iter().filter_map(|record| recorded_failure(run, states, record)) {
        if !all.contains(&order) {
            all.push(order);
        }
    }
    if all.is_empty() && !run.is_unfinished() {
        all.extend(run.steps().iter().filter_map(|step| without_effect(run, states, step)));
        all.dedup();
    }
    all
}

fn recorded_failure(run: &CompletedRun<'_>, states: &[World], record: &Record) -> Option<FailedOrder> {
    let (failure, cause) = match record.what {
        RecordKind::Refused { verb, object } => {
            let asked = run.steps().iter().filter(|step| step.at == record.at);
            let cause = asked
                .filter(|step| step.action.target().0 == object)
                .find_map(|step| not_a_possible_owner(run, &step.action));
            (OrderFailure::Refused(verb, object), cause)
        }
        RecordKind::DrainMoveFailed { group } => (OrderFailure::DrainFailed(group), no_candidate(run, group)),
        RecordKind::MoveNotCompleted { group, to } => (OrderFailure::NotOnlineOn(group, to), None),
        _ => return None,
    };
    let of_replicas =
        cause_of_order(run, states, (failure, record.at), Some(record.reason)).map(OrderCause::Replicas);
    Some(FailedOrder { failure, cause: of_replicas.or(cause).or(Some(OrderCause::Recorded(record.reason))) })
}

fn not_a_possible_owner(run: &CompletedRun<'_>, action: &Action) -> Option<OrderCause> {
    let (estate, &Action::Move { group, to: Some(to) }) = (run.estate(), action) else { return None };
    let members = estate.groups[group].resources.iter().copied();
    let barred: Vec<ResourceId> = members
        .filter(|one| !estate.is_alternative(*one) && !estate.resources[*one].possible_owners.contains(to))
        .collect();
    (!barred.is_empty()).then_some(OrderCause::NotAPossibleOwner(to, barred))
}

/// The reason why no node takes a role from a drained one, unless the role itself refuses to move.
fn no_candidate(run: &CompletedRun<'_>, role: GroupId) -> Option<OrderCause> {
    let (estate, before) = (run.estate(), run.before());
    let mut others = possible_owners(estate, role).intersection(before.working_members());
    others.remove(before.groups[role].owner);
    if !others.is_empty() && paused(before, others) == others {
        return Some(OrderCause::CandidatesPaused(others));
    }
    placement::choose(estate, before, role, MoveCause::Drain).blocked.then_some(OrderCause::AntiAffinity)
}

/// Checks whether an accepted command has failed to take effect by the time the next step begins.
fn without_effect(run: &CompletedRun<'_>, states: &[World], step: &ScriptStep) -> Option<FailedOrder> {
    let (estate, world) = (run.estate(), run.last());
    let next = run.steps().iter().map(|later| later.at).find(|at| *at > step.at);
    let is_down = |one: &ResourceId| !world.serving(estate, *one);
    let (failure, subject) = match step.action {
        Action::Move { group, to } => (
            OrderFailure::DoesNotStay(group, abandoned_destination(run, group, to, step.at, next)?),
            Subject::Group(group),
        ),
        Action::Failover { availability_group, to, .. } => (
            missed_target(run, (availability_group, to), step.at, next.is_none())?,
            Subject::Group(estate.resources[availability_group].group),
        ),
        // A later step may undo any other command on purpose.
        _ if next.is_some() => return None,
        Action::OnlineResource(one) if is_down(&one) => {
            (OrderFailure::ResourceNotOnline(one), Subject::Resource(one))
        }
        Action::OnlineGroup(group) if impact::services(estate, group).iter().any(is_down) => {
            (OrderFailure::RoleNotOnline(group), Subject::Group(group))
        }
        Action::NodeStart { node, .. } | Action::NodeReboot(node) if !world.is_alive(node) => {
            (OrderFailure::DoesNotJoin(node), Subject::Node(node))
        }
        _ => return None,
    };
    let failed = match subject {
        Subject::Group(role) => last_failure(run, role, next).map(OrderCause::Failure),
        _ => None,
    };
    let of_replicas = cause_of_order(run, states, (failure, step.at), None).map(OrderCause::Replicas);
    let cause = of_replicas
        .or(failed)
        .or_else(|| why::of(estate, world, subject).into_iter().next().map(OrderCause::State));
    Some(FailedOrder { failure, cause })
}

/// The destination of a move, if the role does not stay there. Without a stated destination, any other node will do.
fn abandoned_destination(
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
        None => run.last().groups[role].owner,
        Some(_) => moves.last()?.1,
    };
    match to {
        Some(to) => (owner != to).then_some(to),
        None => moves.first().filter(|(origin, _)| owner == *origin).map(|(_, destination)| *destination),
    }
}
