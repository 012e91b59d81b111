//! The order in which groups come online after a cluster start or a node loss. Each group passes the stages
//! of [`StartStage`], waiting where it must (`wsfc:W-START-01` to `W-START-10`).

use super::{attempts, cold_start, group_sets, ownership};
use crate::decisions::placement;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{GroupState, StartStage, StartWait};

/// Queues a group to come online, beginning with the wait that `stage` names, such as for the core group.
pub(crate) fn enter_start_stage(cx: &mut StepContext<'_>, group: GroupId, stage: StartStage) {
    remove_from_start_queue(cx, group);
    cx.world.waiting.set(group, StartWait { stage, told: false, timer: None, over: false });
}

/// Removes a group from the start queue, and cancels its timeout.
pub(crate) fn remove_from_start_queue(cx: &mut StepContext<'_>, group: GroupId) {
    if let Some(timer) = cx.world.waiting.take(group).and_then(|wait| wait.timer) {
        cx.world.queue.cancel(timer);
    }
}

/// Keeps a group offline until an administrator brings it online.
pub(super) fn disable_auto_start(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    remove_from_start_queue(cx, group);
    for resource in &cx.estate.groups[group].resources {
        cx.world.resources[*resource].held = true;
    }
    let owner = cx.world.groups[group].owner;
    cx.record(Some(owner), RecordKind::GroupHeld { group }, reason);
}

/// Allows a group to start automatically again.
pub(crate) fn enable_auto_start(cx: &mut StepContext<'_>, group: GroupId) {
    for resource in &cx.estate.groups[group].resources {
        cx.world.resources[*resource].held = false;
    }
}

pub(crate) fn on_start_wait_expired(cx: &mut StepContext<'_>, group: GroupId) {
    if let Some(wait) = cx.world.waiting.get_mut(group) {
        wait.over = true;
        wait.timer = None;
    }
}

/// Advances every group that waits to start past the conditions that it now meets, such as the core group
/// being online. Returns whether one advanced.
pub(super) fn advance_waiting_groups(cx: &mut StepContext<'_>) -> bool {
    if cx.world.waiting.is_empty() {
        return false;
    }
    let ready = |group: &GroupId| {
        let state = &cx.world.groups[*group];
        !state.arriving && state.moving.is_none()
    };
    let waiting: Vec<GroupId> = cx.world.waiting.ids().filter(ready).collect();
    if cx.world.view.is_empty() {
        waiting.iter().for_each(|group| remove_from_start_queue(cx, *group));
        return false;
    }
    let mut advanced = false;
    for group in ownership::sort_in_start_order(cx, waiting) {
        advanced |= advance_waiting_group(cx, group);
    }
    advanced
}

fn advance_waiting_group(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    let mut advanced = false;
    while let Some(wait) = cx.world.waiting.get(group).copied()
        && !cx.world.groups[group].arriving
        && (wait.stage < StartStage::Sets || ownership::is_owner_running(cx, group))
    {
        if !wait.over && !is_start_stage_satisfied(cx, group, wait.stage) {
            if !wait.told {
                begin_waiting_at_start_stage(cx, group, wait.stage);
                advanced |= wait.stage == StartStage::Sets && group_sets::start_prerequisite_sets(cx, group);
            }
            return advanced;
        }
        advanced = true;
        complete_start_stage(cx, group, wait);
    }
    advanced
}

fn is_start_stage_satisfied(cx: &StepContext<'_>, group: GroupId, stage: StartStage) -> bool {
    match stage {
        StartStage::Core => cold_start::has_core_group_settled(cx),
        StartStage::Owner(node) => placement::eligible(cx.estate, cx.world, group).contains(node),
        StartStage::Sets => group_sets::are_prerequisite_sets_ready(cx, group),
        StartStage::Priority => !waits_for_higher_priority(cx, group),
        StartStage::Delay => cx.estate.groups[group].group_start_delay == Millis::ZERO,
    }
}

fn complete_start_stage(cx: &mut StepContext<'_>, group: GroupId, wait: StartWait) {
    match wait.stage {
        StartStage::Core => cold_start::place_group(cx, group),
        StartStage::Owner(_) if wait.over => cold_start::place_group_anywhere(cx, group),
        StartStage::Owner(node) => cold_start::place_group_on(cx, group, node),
        StartStage::Sets => enter_start_stage(cx, group, StartStage::Priority),
        StartStage::Priority => enter_start_stage(cx, group, StartStage::Delay),
        StartStage::Delay => {
            remove_from_start_queue(cx, group);
            attempts::attempt_group_online(cx, group, Reason::GroupComesOnline);
        }
    }
}

/// Records that a group must wait before it starts, for example for the core group or a higher priority, and
/// schedules the timeout of that wait.
fn begin_waiting_at_start_stage(cx: &mut StepContext<'_>, group: GroupId, stage: StartStage) {
    let owner = cx.world.groups[group].owner;
    let cluster = &cx.estate.cluster;
    let (reason, timeout) = match stage {
        StartStage::Core => (Reason::WaitsForCoreGroup, None),
        StartStage::Owner(_) => {
            let wait = cluster.group_wait_delay;
            (Reason::WaitsForOwner { wait }, Some(wait))
        }
        StartStage::Sets => {
            let wait = cluster.group_dependency_timeout;
            (Reason::WaitsForSets { wait }, Some(wait))
        }
        StartStage::Priority => {
            cx.note_assumption(Assumption::PriorityRelease);
            record_lower_priorities_wait(cx, owner);
            (Reason::WaitsForPriority, None)
        }
        StartStage::Delay => {
            let wait = cx.estate.groups[group].group_start_delay;
            (Reason::StartDelay { wait }, Some(wait))
        }
    };
    cx.record(Some(owner), RecordKind::StartWaits { group, stage }, reason);
    let timer = timeout.map(|timeout| cx.schedule_after(timeout, Event::GroupWaitOver(group)));
    cx.world.waiting.set(group, StartWait { stage, told: true, timer, over: false });
}

/// Records that groups of lower priority wait for those of higher priority, unless another waiting group has
/// already done so (`wsfc:W-START-01`).
fn record_lower_priorities_wait(cx: &mut StepContext<'_>, owner: NodeId) {
    let is_recorded = |wait: &StartWait| wait.stage == StartStage::Priority && wait.told;
    if cx.world.waiting.values().any(is_recorded) {
        return;
    }
    cx.record(Some(owner), RecordKind::LowerPrioritiesWait, Reason::WaitsForPriority);
}

/// Returns whether a group must wait because a group of higher priority is still starting or moving
/// (`wsfc:W-START-02`).
pub(super) fn waits_for_higher_priority(cx: &StepContext<'_>, group: GroupId) -> bool {
    let own = &cx.estate.groups[group];
    let above =
        cx.estate.by_priority.iter().take_while(|other| cx.estate.groups[**other].priority > own.priority);
    !own.core && above.copied().any(|other| is_group_pending(cx, other))
}

fn is_group_pending(cx: &StepContext<'_>, group: GroupId) -> bool {
    let state = &cx.world.groups[group];
    let waits_for_priority =
        cx.world.waiting.get(group).is_some_and(|wait| wait.stage == StartStage::Priority);
    state.moving.is_some()
        || state.arriving
        || state.queued
        || waits_for_priority
        || cx.world.group_state(cx.estate, group) == GroupState::Pending
}
