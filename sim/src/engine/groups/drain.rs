//! Pauses, drains and resumes nodes (`wsfc:W-NODE-06`, `W-DRAIN-01` to `W-DRAIN-03`). A node that shuts down
//! is drained in the same way (`wsfc:W-NODE-07`).

use super::{attempts, failback, failover, moves, ownership, start_order};
use crate::decisions::{placement, status};
use crate::engine::context::{LayerNotification, StepContext};
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::{Assumption, assumed};
use crate::model::ids::*;
use crate::model::scenario::ResumeFailback;
use crate::model::states::{NodeState, NodeStatus};
use crate::model::verb::Verb;
use crate::world::reason::Reason;
use crate::world::{ClusterService, Drain, GroupWorld, Machine, MoveCause, ResourceState, UndrainableGroup};

fn record_refused_node_command(cx: &mut StepContext<'_>, verb: Verb, node: NodeId, reason: Reason) {
    cx.record(Some(node), RecordKind::Refused { verb, object: Object::Node(node) }, reason);
}

/// Returns the reason why a node cannot be paused, drained or resumed, if any.
fn node_command_refusal_reason(cx: &StepContext<'_>, node: NodeId) -> Option<Reason> {
    match cx.world.nodes[node].cluster {
        ClusterService::Member if cx.world.view.contains(node) => None,
        ClusterService::Stopping(_) => Some(Reason::AlreadyStopping),
        ClusterService::Stopped
            if cx.world.nodes[node].machine == Machine::On
                && status::has_manual_cluster_service(cx.estate, node) =>
        {
            Some(Reason::ClusterServiceManual)
        }
        _ => Some(Reason::NotAMember),
    }
}

/// Pauses a node. It keeps its vote and its groups, but accepts no other groups.
pub(crate) fn pause_node(cx: &mut StepContext<'_>, node: NodeId) {
    if let Some(reason) = node_command_refusal_reason(cx, node) {
        return record_refused_node_command(cx, Verb::Pause, node, reason);
    }
    if cx.world.nodes[node].paused {
        return record_refused_node_command(cx, Verb::Pause, node, Reason::AlreadyInThatState);
    }
    set_node_paused(cx, node, true, Reason::OperatorPauses);
}

fn set_node_paused(cx: &mut StepContext<'_>, node: NodeId, paused: bool, reason: Reason) {
    let from = cx.world.node_state(node);
    cx.world.nodes[node].paused = paused;
    let to = cx.world.node_state(node);
    if from != to {
        cx.record(Some(node), RecordKind::NodeStateChanged { node, from, to }, reason);
    }
}

/// Returns the reason why a drain does not begin, if any (MS-CMRP 3.1.4.2.125 and 3.1.4.2.126).
fn drain_refusal_reason(cx: &StepContext<'_>, node: NodeId, to: Option<NodeId>) -> Option<Reason> {
    let can_take_roles = |other: NodeId| other != node && cx.world.node_state(other) == NodeState::Up;
    if !cx.estate.cluster.windows.has_priorities() {
        Some(Reason::NotInThisRelease)
    } else if let Some(reason) = node_command_refusal_reason(cx, node) {
        Some(reason)
    } else if cx.world.drains.has(node) {
        Some(Reason::DrainInProgress)
    } else if !cx.estate.cluster.all_nodes().iter().any(can_take_roles) {
        Some(Reason::NoOtherNodeUp)
    } else {
        to.is_some_and(|target| !can_take_roles(target)).then_some(Reason::DrainTargetNotUp)
    }
}

/// Pauses a node and moves its groups away, high priorities first.
pub(crate) fn drain_node(cx: &mut StepContext<'_>, node: NodeId, to: Option<NodeId>, force: bool) {
    if let Some(reason) = drain_refusal_reason(cx, node, to) {
        return record_refused_node_command(cx, Verb::Drain, node, reason);
    }
    set_node_paused(cx, node, true, Reason::OperatorDrains);
    let stuck = if force { UndrainableGroup::Forced } else { UndrainableGroup::Stays };
    begin_drain(cx, node, to, stuck);
}

/// Moves every group off a stopping node, or takes it offline if it cannot move.
pub(crate) fn evacuate_stopping_node(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.estate.cluster.drain_on_shutdown {
        begin_drain(cx, node, None, UndrainableGroup::Stops);
    } else {
        cx.world.drains.take(node);
        for group in groups_owned_by(cx, node) {
            cx.world.groups[group].queued = false;
            attempts::attempt_group_offline(cx, group, Reason::NodeShutsDown);
        }
    }
    leave_cluster_if_drained(cx, node);
}

fn begin_drain(cx: &mut StepContext<'_>, node: NodeId, to: Option<NodeId>, stuck: UndrainableGroup) {
    let reason =
        if stuck == UndrainableGroup::Stops { Reason::NodeShutsDown } else { Reason::OperatorDrains };
    cx.set_node_status(node, NodeStatus::DrainInProgress, reason);
    cx.world.drains.set(node, Drain { to, stuck, failed: false, told: false, has_queue: true });
    for group in groups_owned_by(cx, node) {
        let state = &mut cx.world.groups[group];
        state.queued = state.moving.is_none();
    }
    advance_drain(cx, node);
}

fn groups_owned_by(cx: &mut StepContext<'_>, node: NodeId) -> Vec<GroupId> {
    ownership::sort_in_start_order(cx, cx.world.groups_of(NodeSet::of(node)))
}

/// Continues every node drain in progress. Returns whether a group moved.
pub(super) fn advance_all_drains(cx: &mut StepContext<'_>) -> bool {
    if cx.world.drains.is_empty() {
        return false;
    }
    let nodes: Vec<NodeId> = cx.world.drains.ids().collect();
    let mut advanced = false;
    for node in nodes {
        advanced |= advance_drain(cx, node);
        leave_cluster_if_drained(cx, node);
    }
    advanced
}

/// Moves each queued group off a draining node, unless it must wait for a higher priority. Returns whether
/// one moved.
fn advance_drain(cx: &mut StepContext<'_>, node: NodeId) -> bool {
    if !cx.world.is_alive(node) || !cx.world.view.contains(node) {
        abort_drain(cx, node);
        return false;
    }
    let has_queue = cx.world.drains.get(node).is_some_and(|drain| drain.has_queue);
    let (owned, mut advanced) = (if has_queue { groups_owned_by(cx, node) } else { Vec::new() }, false);
    for &group in &owned {
        let Some(drain) = cx.world.drains.get(node).copied() else { return advanced };
        if !cx.world.groups[group].queued || cx.world.groups[group].arriving {
            continue;
        }
        if start_order::waits_for_higher_priority(cx, group) {
            record_wait_for_higher_priority(cx, node, drain);
            continue;
        }
        cx.world.groups[group].queued = false;
        advanced = true;
        move_group_off_node(cx, group, drain);
    }
    if let Some(drain) = cx.world.drains.get_mut(node) {
        drain.has_queue = owned.iter().any(|group| cx.world.groups[*group].queued);
    }
    finish_drain_if_done(cx, node);
    advanced
}

/// Aborts the drain of a node that has left the cluster. Its groups fail over as usual.
pub(crate) fn abort_drain(cx: &mut StepContext<'_>, node: NodeId) {
    let in_progress = cx.world.nodes[node].status == NodeStatus::DrainInProgress;
    if cx.world.drains.take(node).is_some() || in_progress {
        let paused = cx.world.nodes[node].paused;
        let to = if paused { NodeStatus::DrainFailed } else { NodeStatus::Normal };
        cx.set_node_status(node, to, Reason::DrainBrokenOff);
    }
}

/// Records, once per drain, that groups of lower priority wait for those of higher priority
/// (`wsfc:W-START-01`).
fn record_wait_for_higher_priority(cx: &mut StepContext<'_>, node: NodeId, drain: Drain) {
    if !drain.told {
        cx.note_assumption(Assumption::PriorityRelease);
        cx.record(Some(node), RecordKind::LowerPrioritiesWait, Reason::WaitsForPriority);
        cx.world.drains.set(node, Drain { told: true, ..drain });
    }
}

fn move_group_off_node(cx: &mut StepContext<'_>, group: GroupId, drain: Drain) {
    let node = cx.world.groups[group].owner;
    let target = match drain.to {
        _ if ownership::is_move_locked_or_vetoed(cx, group) && drain.stuck == UndrainableGroup::Stays => None,
        Some(to) => can_node_take_group(cx, group, to).then_some(to),
        None => ownership::choose_next_owner(cx, group, MoveCause::Drain),
    };
    let reason = drain_reason(cx, node);
    match (target, drain.stuck) {
        (Some(to), _) => moves::begin_move(cx, group, to, MoveCause::Drain, reason),
        (None, UndrainableGroup::Stops) => attempts::attempt_group_offline(cx, group, reason),
        (None, UndrainableGroup::Stays) => on_move_failed(cx, group),
        (None, UndrainableGroup::Forced) => {
            on_move_failed(cx, group);
            let other_member = cx.world.view.iter().find(|other| *other != node);
            moves::begin_move(cx, group, other_member.unwrap_or(node), MoveCause::Drain, Reason::ForcedOff);
        }
    }
}

/// Returns whether a node other than the current owner could bring a group online now.
pub(super) fn can_node_take_group(cx: &StepContext<'_>, group: GroupId, to: NodeId) -> bool {
    to != cx.world.groups[group].owner
        && placement::eligible(cx.estate, cx.world, group).contains(to)
        && !placement::is_forbidden_by_anti_affinity(cx.estate, cx.world, group, to)
}

/// Marks a drain as failed, because a group cannot leave the node (`wsfc:W-DRAIN-02`).
pub(super) fn on_move_failed(cx: &mut StepContext<'_>, group: GroupId) {
    let node = cx.world.groups[group].owner;
    if let Some(drain) = cx.world.drains.get_mut(node)
        && drain.stuck != UndrainableGroup::Stops
    {
        drain.failed = true;
        let drain = *drain;
        let reason = move_failure_reason(cx, group, drain);
        cx.record(Some(node), RecordKind::DrainMoveFailed { group }, reason);
    }
}

/// Returns the reason why a drain cannot move a group.
fn move_failure_reason(cx: &StepContext<'_>, group: GroupId, drain: Drain) -> Reason {
    let refuses = drain.stuck == UndrainableGroup::Stays && ownership::is_move_locked_or_vetoed(cx, group);
    match drain.to {
        _ if refuses && ownership::has_move_veto(cx, group) => {
            Reason::Vetoed { targeted: drain.to.is_some() }
        }
        _ if refuses => Reason::HasLockedResource,
        Some(to) if placement::is_forbidden_by_anti_affinity(cx.estate, cx.world, group, to) => {
            Reason::AntiAffinity
        }
        Some(_) => Reason::TargetNotEligible,
        None => placement::reason_for_no_candidate(cx.estate, cx.world, group),
    }
}

/// Returns why groups are leaving a node: it shuts down, or an administrator drains it.
pub(super) fn drain_reason(cx: &StepContext<'_>, node: NodeId) -> Reason {
    match cx.world.nodes[node].cluster {
        ClusterService::Stopping(_) => Reason::NodeShutsDown,
        _ => Reason::OperatorDrains,
    }
}

/// Returns whether a node is being drained with `-ForceDrain`.
pub(super) fn is_drain_forced(cx: &StepContext<'_>, node: NodeId) -> bool {
    cx.world.drains.get(node).is_some_and(|drain| drain.stuck == UndrainableGroup::Forced)
}

/// Gives a stopped group to another member that cannot bring it online, as `-ForceDrain` does.
pub(super) fn move_group_leaving_it_offline(cx: &mut StepContext<'_>, group: GroupId, to: NodeId) {
    let from = cx.world.groups[group].owner;
    let mut others = cx.world.working_members();
    others.remove(from);
    let to = if others.contains(to) { Some(to) } else { others.iter().next() };
    let Some(to) = to else { return attempts::attempt_group_online(cx, group, Reason::TargetGone) };
    moves::assign_owner_without_starting(cx, group, to, MoveCause::Drain);
    cx.world.groups[group].drained_from = Some(from);
}

fn finish_drain_if_done(cx: &mut StepContext<'_>, node: NodeId) {
    let leaves = |group: &GroupWorld| group.owner == node && (group.queued || group.moving.is_some());
    let drain = cx.world.drains.get(node).copied();
    let Some(drain) = drain.filter(|drain| drain.stuck != UndrainableGroup::Stops) else { return };
    if !cx.world.groups.iter().any(leaves) {
        cx.world.drains.take(node);
        let to = if drain.failed { NodeStatus::DrainFailed } else { NodeStatus::DrainCompleted };
        cx.set_node_status(node, to, Reason::DrainEnds);
    }
}

/// Resumes a paused node, and fails the drained groups back if that is requested.
pub(crate) fn resume_node(cx: &mut StepContext<'_>, node: NodeId, asked: Option<ResumeFailback>) {
    if let Some(reason) = node_command_refusal_reason(cx, node) {
        return record_refused_node_command(cx, Verb::Resume, node, reason);
    }
    if !cx.world.nodes[node].paused {
        return record_refused_node_command(cx, Verb::Resume, node, Reason::NotPaused);
    }
    cx.world.drains.take(node);
    set_node_paused(cx, node, false, Reason::OperatorResumes);
    cx.set_node_status(node, NodeStatus::Normal, Reason::OperatorResumes);
    let drained = cx.world.groups.positions(|group| group.drained_from == Some(node));
    for &group in drained.iter().chain(&cx.world.groups_of(NodeSet::of(node))) {
        let state = &mut cx.world.groups[group];
        state.queued &= state.owner != node;
        state.drained_from = state.drained_from.filter(|from| *from != node);
    }
    failover::start_groups_awaiting_eligible_node(cx);
    ownership::start_resources_after_resume(cx, node);
    match asked.unwrap_or_else(|| default_failback_mode(cx)) {
        ResumeFailback::No => {}
        ResumeFailback::Immediate => failback::queue_failback_of_drained_groups(cx, node, &drained),
        ResumeFailback::Policy => failback::on_node_up(cx, node),
    }
}

fn default_failback_mode(cx: &mut StepContext<'_>) -> ResumeFailback {
    if cx.assumes(assumed::ResumeFailback::Policy) {
        return ResumeFailback::Policy;
    }
    if cx.assumes(assumed::ResumeFailback::No) { ResumeFailback::No } else { ResumeFailback::Immediate }
}

pub(crate) fn on_shutdown_timeout_expired(cx: &mut StepContext<'_>, node: NodeId) {
    finish_evacuation(cx, node);
}

/// Lets a stopping node leave the cluster once nothing on it is running, pending or still to be moved.
pub(crate) fn leave_cluster_if_drained(cx: &mut StepContext<'_>, node: NodeId) {
    if !matches!(cx.world.nodes[node].cluster, ClusterService::Stopping(_)) {
        return;
    }
    let is_active = |resource: &ResourceId| {
        let state = &cx.world.resources[*resource];
        state.state.is_pending() || state.state == ResourceState::Online || state.going_down
    };
    let is_busy =
        |group| cx.world.groups[group].queued || cx.estate.groups[group].resources.iter().any(is_active);
    if !cx.world.groups_of(NodeSet::of(node)).into_iter().any(is_busy) {
        finish_evacuation(cx, node);
    }
}

fn finish_evacuation(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.drains.take(node).is_some() {
        let status =
            if cx.world.nodes[node].paused { NodeStatus::DrainCompleted } else { NodeStatus::Normal };
        cx.world.nodes[node].status = status;
    }
    cx.notify_upper_layers(LayerNotification::StoppingNodeDrained(node));
}
