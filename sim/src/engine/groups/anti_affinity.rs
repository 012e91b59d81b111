//! Keeps groups offline under enforced anti-affinity, and starts them when the conflict ends
//! (`wsfc:W-PLC-10`).

use super::{attempts, moves, ownership, start_order};
use crate::decisions::placement;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::ids::*;
use crate::world::reason::Reason;
use crate::world::{Blocked, GroupState, MoveCause};

/// Whether anti-affinity forbids an offline group to start on its owner. It is checked only at start, so
/// groups that already run together keep running.
pub(crate) fn forbids_online(cx: &StepContext<'_>, group: GroupId) -> bool {
    let owner = cx.world.groups[group].owner;
    cx.world.group_state(cx.estate, group) == GroupState::Offline
        && placement::forbidden(cx.estate, cx.world, group, owner)
}

/// Keeps a group offline on its current owner.
pub(crate) fn block_here(cx: &mut StepContext<'_>, group: GroupId) {
    block(cx, group, Blocked::Everywhere);
}

/// Gives a group whose owner is lost to a remaining node and keeps it offline, because every remaining node
/// has a conflict.
pub(super) fn block_on_remaining_node(cx: &mut StepContext<'_>, group: GroupId) {
    start_order::cancel_wait(cx, group);
    let survivor = placement::eligible(cx.estate, cx.world, group).iter().next();
    if let Some(to) = survivor.filter(|to| *to != cx.world.groups[group].owner) {
        moves::assign_without_starting(cx, group, to, MoveCause::NodeDown);
    }
    block_here(cx, group);
}

/// Takes a group offline that must leave its owner, because every other node has a conflict.
pub(super) fn block_elsewhere(cx: &mut StepContext<'_>, group: GroupId) {
    block(cx, group, Blocked::Elsewhere);
    attempts::go_offline(cx, group, Reason::AntiAffinity);
}

fn block(cx: &mut StepContext<'_>, group: GroupId, blocked: Blocked) {
    let owner = cx.world.groups[group].owner;
    cx.world.blocked.set(group, blocked);
    cx.record(Some(owner), RecordKind::OnlineBlocked { group }, Reason::AntiAffinity);
}

/// Starts the blocked groups for which a node without a conflict is now available. Returns whether any was
/// unblocked.
pub(super) fn retry(cx: &mut StepContext<'_>) -> bool {
    if cx.world.blocked.is_empty() {
        return false;
    }
    let rests = |group: &GroupId| ownership::has_settled(cx, *group) && ownership::owner_works(cx, *group);
    let blocked = cx.world.blocked.ids().filter(rests).collect();
    let mut freed = false;
    for group in ownership::in_start_order(cx, blocked) {
        freed |= unblock(cx, group);
    }
    freed
}

fn unblock(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    let here = cx.world.blocked.get(group) == Some(&Blocked::Everywhere)
        && placement::eligible(cx.estate, cx.world, group).contains(cx.world.groups[group].owner)
        && !forbids_online(cx, group);
    if here {
        cx.world.blocked.take(group);
        attempts::come_online(cx, group, Reason::NodeIsFree);
        return true;
    }
    let elsewhere = ownership::choose(cx, group, MoveCause::NodeDown);
    if let Some(to) = elsewhere {
        moves::take_over(cx, group, to, MoveCause::NodeDown, Reason::NodeIsFree);
    }
    elsewhere.is_some()
}
