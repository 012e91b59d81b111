//! Computes when a resource's health checks run and what they detect (`wsfc:W-HP-01`, `W-HP-04`).
//!
//! LooksAlive, IsAlive, `sp_server_diagnostics` results and disk reservation renewals are all timed from when
//! the resource came online. A check that detects nothing is not queued as an event: [`next_finding`]
//! computes the first one that will, assuming nothing changes. [`Polls::Every`] simulates every check
//! instead, and must give the same result.

use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::MaintenanceMode;
use crate::model::time::{Millis, SimTime};
use crate::world::diagnostics::ServerResult;
pub use crate::world::diagnostics::{PollResults, Polls};
use crate::world::reason::Reason;
use crate::world::{ResourceState, World};

/// Whether a resource gets health checks: it is Online on a running member, and not in maintenance mode 2 or
/// 3.
fn is_polled(estate: &Estate, world: &World, resource: ResourceId) -> bool {
    let state = &world.resources[resource];
    state.state == ResourceState::Online
        && state.maintenance <= MaintenanceMode::HealthIgnored
        && world.is_alive(world.owner_of(estate, resource))
}

/// The first time after `after` in the series `phase + n * interval`.
fn next_tick_after(phase: SimTime, interval: Millis, after: SimTime) -> SimTime {
    phase + interval.times(after.since(phase).0 / interval.0 + 1)
}

fn is_poll_time(phase: SimTime, interval: Millis, at: SimTime) -> bool {
    at > phase && at.since(phase).0.is_multiple_of(interval.0)
}

/// The health check intervals of a resource: LooksAlive, unless its type detects failures by itself, and
/// IsAlive.
fn intervals(estate: &Estate, resource: ResourceId) -> impl Iterator<Item = Millis> {
    let info = &estate.resources[resource];
    info.looks_alive_poll_interval.into_iter().chain([info.is_alive_poll_interval])
}

/// The period after which all health checks of a resource repeat (their least common multiple); `None` on
/// overflow.
pub(crate) fn poll_period(estate: &Estate, resource: ResourceId) -> Option<Millis> {
    let results = estate.resources[resource].sql_health().map(|health| health.repeat_interval());
    let mut beats =
        intervals(estate, resource).chain(reservation_renewal_interval(estate, resource)).chain(results);
    beats.try_fold(1, |all, beat| least_common_multiple(all, beat.0.max(1))).map(Millis)
}

fn least_common_multiple(a: u64, b: u64) -> Option<u64> {
    let (mut one, mut other) = (a, b);
    while other != 0 {
        (one, other) = (other, one % other);
    }
    (a / one).checked_mul(b)
}

fn next_poll(estate: &Estate, world: &World, resource: ResourceId, after: SimTime) -> SimTime {
    let phase = world.resources[resource].since;
    let polls =
        intervals(estate, resource).map(|interval| next_tick_after(phase, interval, after.max(phase)));
    polls.min().expect("IsAlive is always polled")
}

fn reservation_renewal_interval(estate: &Estate, resource: ResourceId) -> Option<Millis> {
    estate.resources[resource].is_disk().then_some(estate.cluster.disk_arb_interval)
}

/// The start time of a health check that has still not returned at `at` (`wsfc:W-HP-06`).
pub fn stuck_since(estate: &Estate, world: &World, resource: ResourceId, at: SimTime) -> Option<SimTime> {
    if let Polls::Every(seen) = &world.polls {
        return seen[resource].stuck_since;
    }
    if !is_polled(estate, world, resource) {
        return None;
    }
    let since = world.resources[resource].faults.dll_hangs?;
    Some(next_poll(estate, world, resource, since)).filter(|call| *call <= at)
}

/// The last result of `sp_server_diagnostics` up to `at`.
fn last_result(estate: &Estate, world: &World, resource: ResourceId, at: SimTime) -> ServerResult {
    let Some(health) = estate.resources[resource].sql_health() else { return ServerResult::default() };
    match &world.polls {
        Polls::Every(seen) => seen[resource].result,
        Polls::Skipped => {
            let state = &world.resources[resource];
            state.diagnostics.last(state.since, health.repeat_interval(), at)
        }
    }
}

/// The failure that the health checks at time `at` detect, assuming nothing changes until then.
pub fn found_at(estate: &Estate, world: &World, resource: ResourceId, at: SimTime) -> Option<Reason> {
    if !is_polled(estate, world, resource) {
        return None;
    }
    let info = &estate.resources[resource];
    let phase = world.resources[resource].since;
    let ignored = world.resources[resource].maintenance == MaintenanceMode::HealthIgnored;
    let renews = |interval: &Millis| is_poll_time(phase, *interval, at);
    if !ignored
        && let Some(interval) = reservation_renewal_interval(estate, resource).filter(renews)
        && world.lacks_path(estate, resource)
    {
        return Some(Reason::ReservationLost { interval });
    }
    if let Some(call) = stuck_since(estate, world, resource, at) {
        let deadlocked = at.since(call) == info.deadlock_timeout;
        return deadlocked.then_some(Reason::Deadlock { limit: info.deadlock_timeout });
    }
    let looks = info.looks_alive_poll_interval.filter(|interval| is_poll_time(phase, *interval, at));
    let is = Some(info.is_alive_poll_interval).filter(|interval| is_poll_time(phase, *interval, at));
    let cheap = || {
        looks.or(is).and_then(|interval| failure_seen_by_looks_alive(estate, world, resource, at, interval))
    };
    let thorough = || is.and_then(|interval| failure_seen_by_is_alive(world, resource, interval));
    if ignored { None } else { cheap().or_else(thorough) }
}

/// A failure that LooksAlive detects and an immediate IsAlive confirms (`wsfc:W-HP-01`, `W-SQL-02`).
fn failure_seen_by_looks_alive(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    at: SimTime,
    interval: Millis,
) -> Option<Reason> {
    let info = &estate.resources[resource];
    if world.lacks_interface(estate, resource) {
        return Some(Reason::InterfaceFailed);
    }
    let Some(health) = info.sql_health() else {
        return world.resources[resource].broken.then_some(Reason::HealthCheck { interval });
    };
    let level = health.failure_condition_level;
    let result = last_result(estate, world, resource, at);
    if level >= 1 && world.resources[resource].broken {
        Some(Reason::HealthCheck { interval })
    } else if level >= 2 && at.since(result.at) > health.health_check_timeout {
        Some(Reason::Unresponsive { limit: health.health_check_timeout })
    } else {
        let error = result.components.error_at(level);
        error.map(|(component, from)| Reason::ComponentError { component, level: from })
    }
}

fn failure_seen_by_is_alive(world: &World, resource: ResourceId, interval: Millis) -> Option<Reason> {
    world.resources[resource].faults.corrupt.then_some(Reason::FileSystemCheck { interval })
}

/// The time of the next health check that detects a failure, assuming nothing changes.
pub fn next_finding(estate: &Estate, world: &World, resource: ResourceId) -> Option<SimTime> {
    if nothing_is_wrong(estate, world, resource) || !is_polled(estate, world, resource) {
        return None;
    }
    let mut moments = possible_detection_times(estate, world, resource);
    moments.sort();
    moments.into_iter().find(|at| found_at(estate, world, resource, *at).is_some())
}

fn nothing_is_wrong(estate: &Estate, world: &World, resource: ResourceId) -> bool {
    let state = &world.resources[resource];
    let is_server_well = || {
        estate.resources[resource].sql_health().is_none_or(|health| {
            let last = last_result(estate, world, resource, world.now);
            let is_late = world.since(last.at) > health.repeat_interval();
            !is_late && [last.components, health.components] == [Default::default(); 2]
        })
    };
    !state.broken
        && !state.diagnostics.hung
        && !world.lacks_interface(estate, resource)
        && state.faults.are_harmless(world.owner_of(estate, resource))
        && is_server_well()
}

/// The times at which a failure may be detected: the first check of each kind after each time at which its
/// result can change.
fn possible_detection_times(estate: &Estate, world: &World, resource: ResourceId) -> Vec<SimTime> {
    let (now, phase) = (world.now, world.resources[resource].since);
    let info = &estate.resources[resource];
    let mut changes = vec![now];
    if let Some(health) = info.sql_health() {
        let silence = last_result(estate, world, resource, now).at + health.health_check_timeout;
        // A health check at the same time as a result already sees that result.
        let result = next_tick_after(phase, health.repeat_interval(), now) - Millis(1);
        changes.extend([silence.max(now), result.max(now)]);
    }
    let polls = |after: &SimTime| {
        intervals(estate, resource)
            .map(|interval| next_tick_after(phase, interval, *after))
            .collect::<Vec<_>>()
    };
    let mut moments: Vec<SimTime> = changes.iter().flat_map(polls).collect();
    moments.extend(
        reservation_renewal_interval(estate, resource).map(|interval| next_tick_after(phase, interval, now)),
    );
    if let Some(since) = world.resources[resource].faults.dll_hangs {
        let call = next_poll(estate, world, resource, since);
        moments.push(call + info.deadlock_timeout);
    }
    moments
}

/// The time of the next health check of any kind, for [`Polls::Every`].
pub(crate) fn next_poll_of_any_kind(estate: &Estate, world: &World, resource: ResourceId) -> Option<SimTime> {
    if !is_polled(estate, world, resource) {
        return None;
    }
    let info = &estate.resources[resource];
    let phase = world.resources[resource].since;
    let results = info.sql_health().map(|health| health.repeat_interval());
    let beats =
        intervals(estate, resource).chain(reservation_renewal_interval(estate, resource)).chain(results);
    let stuck = stuck_since(estate, world, resource, world.now).map(|call| call + info.deadlock_timeout);
    let stuck = stuck.filter(|end| *end > world.now);
    beats.map(|interval| next_tick_after(phase, interval, world.now)).chain(stuck).min()
}

/// Updates a resource's health check results with the checks that run now, for [`Polls::Every`].
pub(crate) fn observe_polls(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    seen: PollResults,
) -> PollResults {
    let state = &world.resources[resource];
    let (at, phase) = (world.now, state.since);
    let result_due = |interval: Millis| is_poll_time(phase, interval, at) && !state.diagnostics.hung;
    let result = match estate.resources[resource].sql_health() {
        Some(health) if result_due(health.repeat_interval()) => {
            ServerResult { at, components: health.components }
        }
        _ => seen.result,
    };
    let called = intervals(estate, resource).any(|interval| is_poll_time(phase, interval, at));
    let stuck = (called && state.faults.dll_hangs.is_some()).then_some(at);
    PollResults { result, stuck_since: seen.stuck_since.or(stuck) }
}

/// Former name of [`PollResults`].
#[deprecated(note = "renamed: `PollResults`")]
#[doc(hidden)]
pub use self::PollResults as Seen;
