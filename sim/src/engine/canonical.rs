//! Normalizes a simulation state, so that states with the same future compare equal.
//!
//! Times are made relative to a fixed reference, expired history is dropped, and scheduled events are
//! renumbered.

use crate::containers::sparse::SparseIdMap;
use crate::decisions::polls;
use crate::decisions::quorum;
use crate::engine::membership::quarantine::QUARANTINE_WINDOW;
use crate::model::estate::Estate;
use crate::model::group::FailbackWindow;
use crate::model::ids::*;
use crate::model::states::ResourceState;
use crate::model::time::{Millis, SimTime};
use crate::world::event::Event;
use crate::world::failovers::Failovers;
use crate::world::queue::{Queue, Timer};
use crate::world::restarts::Restarts;
use crate::world::{DAY, NodeWorld, ResourceWorld, World};

/// The fixed value to which normalizing a simulation state sets its current time: a midnight late enough that
/// all relevant history fits before it.
pub const NOW: SimTime = SimTime(DAY.0 << 14);

/// Returns a normalized copy of a simulation state, so that states with the same future compare equal.
pub fn canonical(estate: &Estate, world: &World) -> World {
    let now = world.now;
    let mut normalized = world.clone();
    let poll_period = |resource| polls::health_check_cycle_length(estate, resource);
    let resources =
        world.resources.ids().map(|resource| normalized_resource(estate, world, resource, poll_period));
    normalized.resources = resources.collect();
    normalize_failovers_and_restarts(estate, now, &mut normalized.failovers, &mut normalized.restarts);
    for (node, state) in world.nodes.pairs().filter(|(_, node)| has_past_membership_losses(node)) {
        normalized.nodes[node] = normalized_node(state, now);
    }
    normalized.witness_lost_at = normalized_witness_loss_time(estate, world);
    normalized.running.iter_mut().flatten().for_each(|run| run.since = rebase_time(now, run.since));
    normalized.clock = if depends_on_time_of_day(estate) { world.time_of_day() } else { Millis::ZERO };
    normalized.loops.forget_streaks();
    normalized.now = NOW;
    normalized.queue = normalized_event_queue(world, &mut normalized);
    normalized
}

/// Shifts the time `at` by the offset that maps `now` to the fixed reference time [`NOW`].
pub(crate) fn rebase_time(now: SimTime, at: SimTime) -> SimTime {
    NOW + at.since(now) - now.since(at)
}

/// Drops the past failovers and restarts that no longer count toward a threshold, and makes the times of the
/// others relative to the fixed [`NOW`].
pub(crate) fn normalize_failovers_and_restarts(
    estate: &Estate,
    now: SimTime,
    failovers: &mut SparseIdMap<GroupId, Failovers>,
    restarts: &mut SparseIdMap<ResourceId, Restarts>,
) {
    let rebase_time = |at| rebase_time(now, at);
    normalize_failure_histories(failovers, |group, failovers| {
        failovers.drop_expired_and_map_times(now, estate.groups[group].failover_period, rebase_time);
    });
    normalize_failure_histories(restarts, |resource, restarts| {
        restarts.drop_expired_and_map_times(now, estate.resources[resource].restart_period, rebase_time);
    });
}

/// Returns whether a node has membership losses or a quarantine on record.
pub(crate) fn has_past_membership_losses(node: &NodeWorld) -> bool {
    !node.losses.is_empty() || node.quarantined_until.is_some()
}

/// Returns a copy of a node without expired membership losses, with its times relative to the fixed
/// [`NOW`].
pub(crate) fn normalized_node(node: &NodeWorld, now: SimTime) -> NodeWorld {
    let mut state = node.clone();
    state.losses.retain(|at| now.since(*at) < QUARANTINE_WINDOW);
    state.losses.iter_mut().for_each(|at| *at = rebase_time(now, *at));
    state.quarantined_until = state.quarantined_until.map(|until| rebase_time(now, until));
    state
}

/// Returns the normalized time of the witness loss. Only its offset within the retry interval matters.
pub(crate) fn normalized_witness_loss_time(estate: &Estate, world: &World) -> Option<SimTime> {
    let interval = quorum::witness_retry_interval(estate).unwrap_or_default();
    world.witness_lost_at.map(|at| NOW - Millis(world.since(at).0 % interval.0.max(1)))
}

/// Applies `normalize` to each failover or restart history, and removes those that become empty.
fn normalize_failure_histories<I: Id, T: Default + PartialEq>(
    histories: &mut SparseIdMap<I, T>,
    normalize: impl Fn(I, &mut T),
) {
    for id in histories.ids().collect::<Vec<_>>() {
        let history = histories.get_mut(id).expect("it is one of those that have one");
        normalize(id, history);
        if *history == T::default() {
            histories.take(id);
        }
    }
}

/// Returns whether any behavior depends on the time of day, as failback windows do.
pub fn depends_on_time_of_day(estate: &Estate) -> bool {
    estate.groups.iter().any(|group| matches!(group.failback, Some(FailbackWindow::Hours { .. })))
}

/// Returns the normalized state of a resource: times relative to [`NOW`], without history that no
/// longer matters.
pub(crate) fn normalized_resource(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    poll_period: impl Fn(ResourceId) -> Option<Millis>,
) -> ResourceWorld {
    let rebase_time = |at| rebase_time(world.now, at);
    let (info, before) = (&estate.resources[resource], &world.resources[resource]);
    let mut state = *before;
    state.faults.dll_hangs = before.faults.dll_hangs.map(rebase_time);
    let is_on_schedule =
        before.state == ResourceState::Online && are_health_checks_on_schedule(estate, world, resource);
    state.since = match before.state {
        ResourceState::Online if is_on_schedule => {
            NOW - reduce_modulo_poll_period(world.since(before.since), poll_period(resource))
        }
        ResourceState::Online | ResourceState::OnlinePending | ResourceState::OfflinePending => {
            rebase_time(before.since)
        }
        ResourceState::Offline | ResourceState::Failed => NOW,
    };
    let since = state.since;
    match before.state == ResourceState::Online && info.sql_health().is_some() {
        false => state.diagnostics = before.diagnostics.without_results(),
        true if is_on_schedule => state.diagnostics.map_times(|_| since),
        true => state.diagnostics.map_times(rebase_time),
    }
    state
}

/// Returns whether a resource's health checks run on schedule, so that only the current position in their
/// cycle matters.
pub(crate) fn are_health_checks_on_schedule(estate: &Estate, world: &World, resource: ResourceId) -> bool {
    let state = &world.resources[resource];
    let results = estate.resources[resource].sql_health();
    let answers = results.is_none_or(|health| {
        state.diagnostics.are_results_current(state.since, health.repeat_interval(), world.now)
    });
    state.faults.dll_hangs.is_none() && answers
}

/// Reduces a resource's time online modulo its health check period. A nonzero multiple of the period becomes
/// one period, not zero.
fn reduce_modulo_poll_period(age: Millis, poll_period: Option<Millis>) -> Millis {
    match poll_period {
        Some(poll_period) if age > poll_period => Millis((age.0 - 1) % poll_period.0 + 1),
        _ => age,
    }
}

/// Rebuilds the event queue with relative times and fresh sequence numbers, and updates the timers stored in
/// the `normalized` state.
fn normalized_event_queue(world: &World, normalized: &mut World) -> Queue {
    let mut queue = Queue::default();
    invalidate_timers(normalized);
    for (due, event) in world.queue.find(|_| true) {
        let timer = queue.schedule(rebase_time(world.now, due), event);
        if let Some(owned) = timer_field_for_event(normalized, event) {
            *owned = Some(timer);
        }
    }
    queue
}

/// Replaces every timer in a simulation state by one that has already fired, so that canceling it does
/// nothing.
pub(crate) fn invalidate_timers(world: &mut World) {
    let fired = Queue::default().schedule(NOW, Event::ScenarioStarted);
    let forget = |timer: &mut Option<Timer>| *timer = timer.map(|_| fired);
    for resource in world
        .resources
        .ids()
        .filter(|resource| world.resources[*resource].timer.is_some())
        .collect::<Vec<_>>()
    {
        forget(&mut world.resources[resource].timer);
    }
    for set in world.group_sets.ids() {
        forget(&mut world.group_sets[set].timer);
    }
    world.waiting.values_mut().for_each(|wait| forget(&mut wait.timer));
}

/// Returns the field of the simulation state that stores an event's timer, if there is one and it is set.
pub(crate) fn timer_field_for_event(world: &mut World, event: Event) -> Option<&mut Option<Timer>> {
    let kept = match (event, event.timed_resource()) {
        (_, Some(resource)) => &mut world.resources[resource].timer,
        (Event::GroupWaitOver(group), _) => &mut world.waiting.get_mut(group)?.timer,
        (Event::GroupSetReady(set), _) => &mut world.group_sets[set].timer,
        _ => return None,
    };
    kept.is_some().then_some(kept)
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn an_age_keeps_its_phase_and_only_zero_becomes_zero() {
        let reduce_to_period =
            |age, poll_period| reduce_modulo_poll_period(Millis(age), Some(Millis(poll_period))).0;
        assert_eq!(
            [
                reduce_to_period(0, 5),
                reduce_to_period(4, 5),
                reduce_to_period(5, 5),
                reduce_to_period(6, 5),
                reduce_to_period(10, 5)
            ],
            [0, 4, 5, 1, 5]
        );
    }
}
