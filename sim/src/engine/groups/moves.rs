//! Moves a group: its resources go offline, the owner changes, and they come online again (`wsfc:W-FO-02`,
//! `W-MOVE-01`).

use super::{attempts, drain, failback, ownership, start_order};
use crate::decisions::placement;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::assumed;
use crate::model::ids::*;
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, GroupMoveInProgress, MoveCause, ResourceState, StartStage};

/// Starts to move a group by taking its resources offline, dependents first. The node `to` takes over
/// afterwards.
pub(crate) fn begin_move(
    cx: &mut StepContext<'_>,
    group: GroupId,
    to: NodeId,
    cause: MoveCause,
    reason: Reason,
) {
    let owner = cx.world.groups[group].owner;
    cx.world.groups[group].moving = Some(GroupMoveInProgress { to, cause });
    cx.world.groups[group].queued = false;
    cx.world.failbacks.take(group);
    cx.record(Some(owner), RecordKind::MoveStarted { group, to, cause }, reason);
    attempts::attempt_group_offline(cx, group, Reason::OfflineWithGroup);
}

/// Continues after the last stopping resource of a group is offline, by completing its move if it has one.
pub(crate) fn on_group_down(cx: &mut StepContext<'_>, group: GroupId) {
    let owner = cx.world.groups[group].owner;
    match cx.world.groups[group].moving.take() {
        Some(moving) => complete_move(cx, group, moving),
        None if cx.world.nodes[owner].cluster == ClusterService::Member => {
            crate::engine::resources::online::start_group_resources(cx, group, Reason::ProvidersOnline);
        }
        None => {}
    }
    drain::leave_cluster_if_drained(cx, owner);
}

fn complete_move(cx: &mut StepContext<'_>, group: GroupId, moving: GroupMoveInProgress) {
    let from = cx.world.groups[group].owner;
    let eligible = placement::eligible(cx.estate, cx.world, group);
    let reason = match moving.cause {
        MoveCause::Operator => Reason::OperatorMove,
        MoveCause::Drain => drain::drain_reason(cx, from),
        MoveCause::ResourceFailure => Reason::ResourceGaveUp,
        MoveCause::NodeDown => Reason::OwnerLeft,
        MoveCause::Failback => Reason::FailsBack,
        MoveCause::ColdStart => Reason::PlacedAtColdStart,
        MoveCause::WitnessFailure => Reason::WitnessMoved,
    };
    cx.record_group_if_settled(group);
    if eligible.contains(moving.to) {
        return transfer_ownership(cx, group, moving.to, moving.cause, reason);
    }
    let has_explicit_target = matches!(moving.cause, MoveCause::Operator | MoveCause::Failback);
    let may_return = eligible.contains(from);
    let elsewhere = if has_explicit_target && may_return {
        None
    } else {
        ownership::choose_next_owner(cx, group, moving.cause)
    };
    match elsewhere {
        Some(to) => transfer_ownership(cx, group, to, moving.cause, reason),
        None if drain::is_drain_forced(cx, from) => {
            drain::move_group_leaving_it_offline(cx, group, moving.to);
        }
        None => roll_back_move(cx, group, moving.to),
    }
}

/// Brings a group online again on its source node, because no node can take it (`wsfc:W-MOVE-03`).
fn roll_back_move(cx: &mut StepContext<'_>, group: GroupId, to: NodeId) {
    let owner = cx.world.groups[group].owner;
    cx.record(Some(owner), RecordKind::MoveNotCompleted { group, to }, Reason::TargetGone);
    drain::on_move_failed(cx, group);
    for resource in &cx.estate.groups[group].resources {
        cx.world.resources[*resource].parked = false;
    }
    attempts::attempt_group_online(cx, group, Reason::TargetGone);
}

/// Gives a group a new owner, resets its restart counts, and schedules it to come online there.
pub(super) fn transfer_ownership(
    cx: &mut StepContext<'_>,
    group: GroupId,
    to: NodeId,
    cause: MoveCause,
    reason: Reason,
) {
    let from = cx.world.groups[group].owner;
    let now = cx.world.now;
    set_owner(cx, group, to);
    cx.world.failovers.entry(group).record(now, cause, cx.estate.groups[group].failover_period);
    for resource in &cx.estate.groups[group].resources {
        clear_failure_state_after_move(cx, *resource);
    }
    cx.record(Some(to), RecordKind::GroupMoved { group, from, to, cause }, reason);
    update_after_owner_change(cx, group, from, cause);
    cx.world.groups[group].arriving = true;
    cx.schedule_after(Millis::ZERO, Event::GroupArrived(group));
}

fn clear_failure_state_after_move(cx: &mut StepContext<'_>, resource: ResourceId) {
    if cx.world.restarts.has(resource) && cx.assumes(assumed::ResetRestartCountOnMove::True) {
        cx.world.restarts.take(resource);
    }
    let state = &cx.world.resources[resource];
    let failed = state.state == ResourceState::Failed;
    if state.parked || state.retried {
        let state = &mut cx.world.resources[resource];
        (state.parked, state.retried) = (false, false);
        state.is_looping = false;
    }
    if failed {
        cx.set_resource_state(resource, ResourceState::Offline, Reason::OfflineWithGroup);
    }
}

/// After a group's owner has changed, updates its DefaultOwner, the node that it was drained from, and its
/// place in the queue of starting groups.
fn update_after_owner_change(cx: &mut StepContext<'_>, group: GroupId, from: NodeId, cause: MoveCause) {
    cx.world.blocked.take(group);
    let state = &mut cx.world.groups[group];
    state.queued = false;
    match cause {
        MoveCause::Operator => {
            state.default_owner = Some(state.owner);
            state.drained_from = None;
            if cx.world.waiting.get(group).is_some_and(|wait| wait.stage < StartStage::Sets) {
                start_order::enter_start_stage(cx, group, StartStage::Sets);
            }
        }
        MoveCause::Drain if cx.world.nodes[from].paused => state.drained_from = Some(from),
        MoveCause::NodeDown | MoveCause::ColdStart => {
            start_order::enter_start_stage(cx, group, StartStage::Sets);
        }
        MoveCause::Drain | MoveCause::Failback | MoveCause::ResourceFailure | MoveCause::WitnessFailure => {}
    }
    failback::schedule_failback_window_opening(cx, group);
}

fn set_owner(cx: &mut StepContext<'_>, group: GroupId, to: NodeId) {
    cx.world.groups[group].owner = to;
    // A drain of that node must look at its groups again.
    if let Some(drain) = cx.world.drains.get_mut(to) {
        drain.has_queue = true;
    }
}

/// Gives a group a new owner without bringing it online (`wsfc:W-PLC-07`).
pub(super) fn assign_owner_without_starting(
    cx: &mut StepContext<'_>,
    group: GroupId,
    to: NodeId,
    cause: MoveCause,
) {
    let from = cx.world.groups[group].owner;
    set_owner(cx, group, to);
    cx.world.groups[group].queued = false;
    cx.record(Some(to), RecordKind::GroupMoved { group, from, to, cause }, Reason::OwnedOffline);
}

pub(crate) fn on_group_reached_new_owner(cx: &mut StepContext<'_>, group: GroupId) {
    cx.world.groups[group].arriving = false;
    if !cx.world.waiting.has(group) {
        attempts::attempt_group_online(cx, group, Reason::GroupComesOnline);
    }
}
