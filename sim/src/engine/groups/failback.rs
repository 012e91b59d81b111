//! Failback: groups return to a more preferred owner that is up again, within their window in local time
//! (`wsfc:W-FB-01` to `W-FB-08`).

use super::{drain, moves, ownership};
use crate::decisions::availability::owners;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::assumed;
use crate::model::group::FailbackWindow;
use crate::model::ids::*;
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{DAY, Failback, MoveCause};

const HOUR: Millis = Millis::hours(1);

/// Returns the failback window of a group, if AutoFailbackType allows failback.
fn failback_window(cx: &StepContext<'_>, group: GroupId) -> Option<FailbackWindow> {
    cx.estate.groups[group].failback
}

/// Returns the preferred owners of a group that rank above its current owner, best first. Without a list
/// there are none, and failback does nothing (`wsfc:W-FB-01`).
fn more_preferred_owners<'a>(cx: &StepContext<'a>, group: GroupId) -> &'a [NodeId] {
    // Once SQL Server has set the preferred owners, the primary is first, so nothing fails back (`ag:AG-15`).
    if !owners::keeps_configured_preferred_owners(cx.estate, cx.world, group) {
        return &[];
    }
    let preferred = &cx.estate.groups[group].preferred_owners;
    let owner = cx.world.groups[group].owner;
    let rank = preferred.iter().position(|node| *node == owner).unwrap_or(preferred.len());
    &preferred[..rank]
}

/// Fails back the groups that prefer a node which has just come up, now or when their window opens.
pub(super) fn on_node_up(cx: &mut StepContext<'_>, node: NodeId) {
    for group in cx.world.groups.ids() {
        if failback_window(cx, group).is_some() && more_preferred_owners(cx, group).contains(&node) {
            queue_failback_if_window_open(cx, group);
        }
    }
}

/// Queues a group's failback if its window is open, and schedules the window's next opening.
fn queue_failback_if_window_open(cx: &mut StepContext<'_>, group: GroupId) {
    let Some(window) = failback_window(cx, group) else { return };
    if is_failback_window_open(cx, window) {
        cx.world.failbacks.set(group, Failback::Policy);
    }
    schedule_failback_window_opening(cx, group);
}

/// Schedules the next opening of a group's failback window, if the group is not on its most preferred owner.
pub(super) fn schedule_failback_window_opening(cx: &mut StepContext<'_>, group: GroupId) {
    cx.world.queue.cancel_all(|event| event == Event::FailbackWindowOpened(group));
    let Some(FailbackWindow::Hours { start, .. }) = failback_window(cx, group) else { return };
    if !more_preferred_owners(cx, group).is_empty() && does_failback_window_ever_open(cx, group) {
        let start = HOUR.times(u64::from(start)).0;
        let now = cx.world.time_of_day().0;
        let wait = if start > now { start - now } else { start + DAY.0 - now };
        cx.schedule_after(Millis(wait), Event::FailbackWindowOpened(group));
    }
}

/// Returns whether a failback window ever opens. With start = end it is empty, unless the end hour is
/// inclusive (`wsfc:W-FB-05`).
fn does_failback_window_ever_open(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    match failback_window(cx, group) {
        Some(FailbackWindow::Hours { start, end }) => {
            start != end || cx.assumes(assumed::FailbackEndInclusive::True)
        }
        Some(FailbackWindow::Always) | None => false,
    }
}

/// Returns whether a failback window is open now (`wsfc:W-FB-03` to `W-FB-06`).
fn is_failback_window_open(cx: &mut StepContext<'_>, window: FailbackWindow) -> bool {
    let FailbackWindow::Hours { start, end } = window else { return true };
    let hour = cx.world.time_of_day().0 / HOUR.0;
    let (start, end) = (u64::from(start), u64::from(end));
    let is_within = |end: u64| (hour + 24 - start) % 24 < (end + 24 - start) % 24;
    let last_hour = hour == end;
    if last_hour && !is_within(end) && cx.assumes(assumed::FailbackEndInclusive::True) {
        return true;
    }
    is_within(end)
}

/// Handles the opening of a failback window: the group returns to a more preferred owner that is up.
pub(crate) fn on_failback_window_opened(cx: &mut StepContext<'_>, group: GroupId) {
    queue_failback_if_window_open(cx, group);
}

/// Schedules the first opening of each group's failback window.
pub(crate) fn on_scenario_started(cx: &mut StepContext<'_>) {
    for (group, _) in cx.estate.groups.pairs().filter(|(_, group)| group.failback.is_some()) {
        schedule_failback_window_opening(cx, group);
    }
}

/// Sets the cluster's local time of day, and re-evaluates the failback windows.
pub(crate) fn set_local_time_of_day(cx: &mut StepContext<'_>, time_of_day: Millis) {
    cx.world.clock = Millis((time_of_day.0 + DAY.0 - cx.world.now.0 % DAY.0) % DAY.0);
    cx.record(None, RecordKind::ClockSet { time_of_day }, Reason::Script);
    for group in cx.world.groups.ids() {
        match failback_window(cx, group) {
            Some(FailbackWindow::Hours { .. }) => queue_failback_if_window_open(cx, group),
            Some(FailbackWindow::Always) | None => {}
        }
    }
}

/// Queues the immediate return of the groups that were drained from a node (`wsfc:W-DRAIN-03`).
pub(super) fn queue_failback_of_drained_groups(cx: &mut StepContext<'_>, node: NodeId, drained: &[GroupId]) {
    for group in drained {
        if cx.world.groups[*group].owner != node {
            cx.world.failbacks.set(*group, Failback::To(node));
        }
    }
}

/// Starts the queued failbacks of groups that are not moving, starting or stopping. Returns whether one
/// started.
pub(super) fn begin_queued_failbacks(cx: &mut StepContext<'_>) -> bool {
    if cx.world.failbacks.is_empty() {
        return false;
    }
    let due = cx.world.failbacks.ids().collect();
    let mut began = false;
    for group in ownership::sort_in_start_order(cx, due) {
        if ownership::has_group_settled(cx, group) && ownership::is_owner_running(cx, group) {
            began |= begin_failback(cx, group);
        }
    }
    began
}

fn begin_failback(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    let target = match cx.world.failbacks.take(group) {
        Some(Failback::To(node)) => Some(node).filter(|node| drain::can_node_take_group(cx, group, *node)),
        Some(Failback::Policy) => {
            failback_window(cx, group).and_then(|window| failback_target(cx, group, window))
        }
        None => None,
    };
    if let Some(to) = target {
        moves::begin_move(cx, group, to, MoveCause::Failback, Reason::FailsBack);
    }
    target.is_some()
}

/// Returns the highest-ranked preferred owner that can take a group back, if the failback window is open.
fn failback_target(cx: &mut StepContext<'_>, group: GroupId, window: FailbackWindow) -> Option<NodeId> {
    let best = more_preferred_owners(cx, group)
        .iter()
        .copied()
        .find(|node| drain::can_node_take_group(cx, group, *node));
    best.filter(|_| is_failback_window_open(cx, window))
}
