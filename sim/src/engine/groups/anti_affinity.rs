//! Keeps groups offline under enforced anti-affinity, and starts them when the conflict ends
//! (`wsfc:W-PLC-10`).

use super::{attempts, moves, ownership, start_order};
use crate::decisions::placement;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::ids::*;
use crate::world::reason::Reason;
use crate::world::{AntiAffinityBlock, GroupState, MoveCause};

/// Returns whether anti-affinity forbids an offline group to start on its owner. It is checked only at start,
/// so groups that already run together keep running.
pub(crate) fn anti_affinity_forbids_start(cx: &StepContext<'_>, group: GroupId) -> bool {
    let owner = cx.world.groups[group].owner;
    cx.world.group_state(cx.estate, group) == GroupState::Offline
        && placement::is_forbidden_by_anti_affinity(cx.estate, cx.world, group, owner)
}

/// Keeps a group offline on its current owner node because of anti-affinity.
pub(crate) fn keep_offline_on_owner(cx: &mut StepContext<'_>, group: GroupId) {
    mark_group_blocked(cx, group, AntiAffinityBlock::Everywhere);
}

/// Gives a group whose owner node is lost to a remaining node and keeps it offline, because every remaining
/// node has an anti-affinity conflict.
pub(super) fn keep_offline_on_remaining_node(cx: &mut StepContext<'_>, group: GroupId) {
    start_order::remove_from_start_queue(cx, group);
    let survivor = placement::eligible(cx.estate, cx.world, group).iter().next();
    if let Some(to) = survivor.filter(|to| *to != cx.world.groups[group].owner) {
        moves::assign_owner_without_starting(cx, group, to, MoveCause::NodeDown);
    }
    keep_offline_on_owner(cx, group);
}

/// Takes a group offline that must leave its owner node, because every other node has an anti-affinity
/// conflict.
pub(super) fn block_and_take_offline(cx: &mut StepContext<'_>, group: GroupId) {
    mark_group_blocked(cx, group, AntiAffinityBlock::Elsewhere);
    attempts::attempt_group_offline(cx, group, Reason::AntiAffinity);
}

fn mark_group_blocked(cx: &mut StepContext<'_>, group: GroupId, blocked: AntiAffinityBlock) {
    let owner = cx.world.groups[group].owner;
    cx.world.blocked.set(group, blocked);
    cx.record(Some(owner), RecordKind::OnlineBlocked { group }, Reason::AntiAffinity);
}

/// Starts the groups that anti-affinity kept offline, if a node without a conflict is now available. Returns
/// whether any was unblocked.
pub(super) fn retry_blocked_groups(cx: &mut StepContext<'_>) -> bool {
    if cx.world.blocked.is_empty() {
        return false;
    }
    let is_settled =
        |group: &GroupId| ownership::has_group_settled(cx, *group) && ownership::is_owner_running(cx, *group);
    let blocked = cx.world.blocked.ids().filter(is_settled).collect();
    let mut freed = false;
    for group in ownership::sort_in_start_order(cx, blocked) {
        freed |= try_unblock_group(cx, group);
    }
    freed
}

fn try_unblock_group(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    let can_start_on_owner = cx.world.blocked.get(group) == Some(&AntiAffinityBlock::Everywhere)
        && placement::eligible(cx.estate, cx.world, group).contains(cx.world.groups[group].owner)
        && !anti_affinity_forbids_start(cx, group);
    if can_start_on_owner {
        cx.world.blocked.take(group);
        attempts::attempt_group_online(cx, group, Reason::NodeIsFree);
        return true;
    }
    let elsewhere = ownership::choose_next_owner(cx, group, MoveCause::NodeDown);
    if let Some(to) = elsewhere {
        moves::transfer_ownership(cx, group, to, MoveCause::NodeDown, Reason::NodeIsFree);
    }
    elsewhere.is_some()
}
