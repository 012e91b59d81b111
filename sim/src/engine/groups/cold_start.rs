//! Decides which groups come online, and where, when the cluster has just formed (`wsfc:W-START-05` to
//! `W-START-07`).

use super::{anti_affinity, attempts, failover, moves, ownership, start_order};
use crate::decisions::placement::{self, ColdStartPlacement};
use crate::engine::context::StepContext;
use crate::model::group::{ColdStartSetting, Priority};
use crate::model::ids::*;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{MoveCause, StartStage};

/// Starts the core group of a newly formed cluster, and makes every other group that should start wait for
/// it.
pub(crate) fn begin_cold_start(cx: &mut StepContext<'_>) {
    let all = cx.world.groups.ids().collect();
    for group in ownership::sort_in_start_order(cx, all) {
        clear_pending_group_actions(cx, group);
        match reason_to_stay_offline(cx, group) {
            None if cx.estate.groups[group].core => start_core_group(cx, group),
            None => {
                start_order::enable_auto_start(cx, group);
                start_order::enter_start_stage(cx, group, StartStage::Core);
            }
            Some(reason) => {
                ensure_owner_is_member(cx, group);
                start_order::disable_auto_start(cx, group, reason);
            }
        }
    }
}

fn clear_pending_group_actions(cx: &mut StepContext<'_>, group: GroupId) {
    start_order::remove_from_start_queue(cx, group);
    cx.world.queue.cancel_all(|event| event == Event::HelpArrived(group));
    cx.world.blocked.take(group);
    cx.world.failbacks.take(group);
    let state = &mut cx.world.groups[group];
    state.moving = None;
    state.queued = false;
}

/// Returns the reason, if any, why a group stays offline when the cluster starts (`wsfc:W-START-03`,
/// `W-START-06`).
fn reason_to_stay_offline(cx: &StepContext<'_>, group: GroupId) -> Option<Reason> {
    let info = &cx.estate.groups[group];
    if info.core {
        None
    } else if info.priority == Priority::NoAutoStart {
        Some(Reason::AutoStartOff)
    } else if info.cold_start_setting == ColdStartSetting::DoNotStart {
        Some(Reason::ColdStartForbidden)
    } else if cx.estate.cluster.ignore_persistent_state_on_startup {
        Some(Reason::PersistentStateIgnored)
    } else if !cx.world.groups[group].persistent {
        Some(Reason::NotPersistent)
    } else {
        None
    }
}

fn start_core_group(cx: &mut StepContext<'_>, group: GroupId) {
    let owner = cx.world.groups[group].owner;
    let is_owner_eligible = placement::eligible(cx.estate, cx.world, group).contains(owner);
    match (is_owner_eligible, ownership::choose_next_owner(cx, group, MoveCause::NodeDown)) {
        (false, Some(to)) => {
            moves::transfer_ownership(cx, group, to, MoveCause::ColdStart, Reason::PlacedAtColdStart);
            start_order::remove_from_start_queue(cx, group);
        }
        (false, None) if !cx.world.view.contains(owner) => failover::assign_owner_but_stay_offline(cx, group),
        _ => attempts::attempt_group_online(cx, group, Reason::GroupComesOnline),
    }
}

/// Returns whether the core group has finished starting: it is online, has failed, or does not exist.
pub(super) fn has_core_group_settled(cx: &StepContext<'_>) -> bool {
    !cx.world.forming
}

/// Places a group on its DefaultOwner, else its first preferred owner, else any eligible node.
pub(super) fn place_group(cx: &mut StepContext<'_>, group: GroupId) {
    match placement::choose_at_cold_start(cx.estate, cx.world, group) {
        ColdStartPlacement::At(node) => place_group_on(cx, group, node),
        ColdStartPlacement::Anywhere => place_group_anywhere(cx, group),
        ColdStartPlacement::WaitFor(node) => {
            ensure_owner_is_member(cx, group);
            start_order::enter_start_stage(cx, group, StartStage::Owner(node));
        }
    }
}

/// Makes `to` the group's owner, and queues the group to start there.
pub(super) fn place_group_on(cx: &mut StepContext<'_>, group: GroupId, to: NodeId) {
    if cx.world.groups[group].owner == to {
        start_order::enter_start_stage(cx, group, StartStage::Sets);
    } else {
        moves::transfer_ownership(cx, group, to, MoveCause::ColdStart, Reason::PlacedAtColdStart);
    }
}

/// Places a group on the first node that may run it, in the order of preferred owners and then NodeIDs.
pub(super) fn place_group_anywhere(cx: &mut StepContext<'_>, group: GroupId) {
    if ownership::is_blocked_by_anti_affinity(cx, group, MoveCause::ColdStart) {
        return anti_affinity::keep_offline_on_remaining_node(cx, group);
    }
    match ownership::choose_next_owner(cx, group, MoveCause::ColdStart) {
        Some(to) => place_group_on(cx, group, to),
        None => failover::assign_owner_but_stay_offline(cx, group),
    }
}

/// Gives a group to a cluster member if its owner is not one, because even an offline group has an owner
/// (`wsfc:W-GRP-02`).
fn ensure_owner_is_member(cx: &mut StepContext<'_>, group: GroupId) {
    if cx.world.view.contains(cx.world.groups[group].owner) {
        return;
    }
    let eligible = placement::eligible(cx.estate, cx.world, group);
    let first = eligible.iter().next().or(cx.world.view.iter().next());
    if let Some(to) = first {
        moves::assign_owner_without_starting(cx, group, to, MoveCause::ColdStart);
    }
}
