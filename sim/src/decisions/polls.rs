//! Computes when a resource's health checks run and what they detect (`wsfc:W-HP-01`, `W-HP-04`).
//!
//! LooksAlive, IsAlive, `sp_server_diagnostics` results and disk reservation renewals are all timed from when
//! the resource came online. A check that detects nothing is not queued as an event: `next_detection_time`
//! computes the first one that will, assuming nothing changes. [`HealthCheckMode::Every`] simulates every
//! check instead, and must give the same result.

use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::MaintenanceMode;
use crate::model::time::{Millis, SimTime};
use crate::world::diagnostics::ServerDiagnosticsResult;
pub use crate::world::diagnostics::{HealthCheckMode, HealthCheckResults};
use crate::world::reason::Reason;
use crate::world::{ResourceState, World};

/// Returns whether a resource gets health checks: it is Online on a running cluster member, and not in a
/// maintenance mode that takes it offline internally (2) or releases it (3).
fn gets_health_checks(estate: &Estate, world: &World, resource: ResourceId) -> bool {
    let state = &world.resources[resource];
    state.state == ResourceState::Online
        && state.maintenance <= MaintenanceMode::HealthIgnored
        && world.is_alive(world.owner_of(estate, resource))
}

/// Returns the first time after `after` in the periodic series `phase + n * interval`.
fn next_periodic_time(phase: SimTime, interval: Millis, after: SimTime) -> SimTime {
    phase + interval.times(after.since(phase).0 / interval.0 + 1)
}

fn is_poll_time(phase: SimTime, interval: Millis, at: SimTime) -> bool {
    at > phase && at.since(phase).0.is_multiple_of(interval.0)
}

/// Returns the health check intervals of a resource: LooksAlive, unless its type detects failures by itself,
/// and IsAlive.
fn health_check_intervals(estate: &Estate, resource: ResourceId) -> impl Iterator<Item = Millis> {
    let info = &estate.resources[resource];
    info.looks_alive_poll_interval.into_iter().chain([info.is_alive_poll_interval])
}

/// Returns the period after which all health checks of a resource repeat (their least common multiple);
/// `None` on overflow.
pub(crate) fn health_check_cycle_length(estate: &Estate, resource: ResourceId) -> Option<Millis> {
    let results = estate.resources[resource].sql_health().map(|health| health.repeat_interval());
    let mut all_intervals = health_check_intervals(estate, resource)
        .chain(reservation_renewal_interval(estate, resource))
        .chain(results);
    all_intervals.try_fold(1, |period, interval| least_common_multiple(period, interval.0.max(1))).map(Millis)
}

fn least_common_multiple(a: u64, b: u64) -> Option<u64> {
    let (mut one, mut other) = (a, b);
    while other != 0 {
        (one, other) = (other, one % other);
    }
    (a / one).checked_mul(b)
}

fn next_health_check_time(estate: &Estate, world: &World, resource: ResourceId, after: SimTime) -> SimTime {
    let phase = world.resources[resource].since;
    let polls = health_check_intervals(estate, resource)
        .map(|interval| next_periodic_time(phase, interval, after.max(phase)));
    polls.min().expect("IsAlive is always polled")
}

fn reservation_renewal_interval(estate: &Estate, resource: ResourceId) -> Option<Millis> {
    estate.resources[resource].is_disk().then_some(estate.cluster.disk_arb_interval)
}

/// Returns the start time of a resource's health check that has still not returned at `at` (`wsfc:W-HP-06`).
pub(crate) fn hung_health_check_start(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    at: SimTime,
) -> Option<SimTime> {
    if let HealthCheckMode::Every(seen) = &world.polls {
        return seen[resource].stuck_since;
    }
    if !gets_health_checks(estate, world, resource) {
        return None;
    }
    let since = world.resources[resource].faults.dll_hangs?;
    Some(next_health_check_time(estate, world, resource, since)).filter(|call| *call <= at)
}

/// Returns the last result that SQL Server's `sp_server_diagnostics` reported for a resource up to the time
/// `at`.
fn last_diagnostics_result(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    at: SimTime,
) -> ServerDiagnosticsResult {
    let Some(health) = estate.resources[resource].sql_health() else {
        return ServerDiagnosticsResult::default();
    };
    match &world.polls {
        HealthCheckMode::Every(seen) => seen[resource].result,
        HealthCheckMode::Skipped => {
            let state = &world.resources[resource];
            state.diagnostics.last(state.since, health.repeat_interval(), at)
        }
    }
}

/// Returns the failure that a resource's health checks detect at the time `at`, assuming nothing changes
/// until then.
pub(crate) fn failure_detected_at(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    at: SimTime,
) -> Option<Reason> {
    if !gets_health_checks(estate, world, resource) {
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
    if let Some(call) = hung_health_check_start(estate, world, resource, at) {
        let deadlocked = at.since(call) == info.deadlock_timeout;
        return deadlocked.then_some(Reason::Deadlock { limit: info.deadlock_timeout });
    }
    let looks_alive = info.looks_alive_poll_interval.filter(|interval| is_poll_time(phase, *interval, at));
    let is_alive = Some(info.is_alive_poll_interval).filter(|interval| is_poll_time(phase, *interval, at));
    let basic = || {
        looks_alive
            .or(is_alive)
            .and_then(|interval| failure_seen_by_looks_alive(estate, world, resource, at, interval))
    };
    let thorough = || is_alive.and_then(|interval| failure_seen_by_is_alive(world, resource, interval));
    if ignored { None } else { basic().or_else(thorough) }
}

/// Returns the failure that the basic health check (LooksAlive) detects and an immediate thorough one
/// (IsAlive) confirms (`wsfc:W-HP-01`, `W-SQL-02`).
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
    let result = last_diagnostics_result(estate, world, resource, at);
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

/// Returns the time of the next health check that detects a failure, assuming nothing changes.
pub(crate) fn next_detection_time(estate: &Estate, world: &World, resource: ResourceId) -> Option<SimTime> {
    if is_resource_healthy(estate, world, resource) || !gets_health_checks(estate, world, resource) {
        return None;
    }
    let mut moments = possible_detection_times(estate, world, resource);
    moments.sort();
    moments.into_iter().find(|at| failure_detected_at(estate, world, resource, *at).is_some())
}

fn is_resource_healthy(estate: &Estate, world: &World, resource: ResourceId) -> bool {
    let state = &world.resources[resource];
    let is_sql_server_healthy = || {
        estate.resources[resource].sql_health().is_none_or(|health| {
            let last = last_diagnostics_result(estate, world, resource, world.now);
            let is_late = world.since(last.at) > health.repeat_interval();
            !is_late && [last.components, health.components] == [Default::default(); 2]
        })
    };
    !state.broken
        && !state.diagnostics.hung
        && !world.lacks_interface(estate, resource)
        && state.faults.would_pass_health_check(world.owner_of(estate, resource))
        && is_sql_server_healthy()
}

/// Returns the times at which a resource's health checks may detect a failure: for each kind of check, the
/// first time that it runs after each moment at which its result can change.
fn possible_detection_times(estate: &Estate, world: &World, resource: ResourceId) -> Vec<SimTime> {
    let (now, phase) = (world.now, world.resources[resource].since);
    let info = &estate.resources[resource];
    let mut changes = vec![now];
    if let Some(health) = info.sql_health() {
        let timeout_at =
            last_diagnostics_result(estate, world, resource, now).at + health.health_check_timeout;
        // A health check at the same time as a result already sees that result.
        let result = next_periodic_time(phase, health.repeat_interval(), now) - Millis(1);
        changes.extend([timeout_at.max(now), result.max(now)]);
    }
    let polls = |after: &SimTime| {
        health_check_intervals(estate, resource)
            .map(|interval| next_periodic_time(phase, interval, *after))
            .collect::<Vec<_>>()
    };
    let mut moments: Vec<SimTime> = changes.iter().flat_map(polls).collect();
    moments.extend(
        reservation_renewal_interval(estate, resource)
            .map(|interval| next_periodic_time(phase, interval, now)),
    );
    if let Some(since) = world.resources[resource].faults.dll_hangs {
        let call = next_health_check_time(estate, world, resource, since);
        moments.push(call + info.deadlock_timeout);
    }
    moments
}

/// Returns the time of a resource's next health check of any kind, for runs that also simulate the checks
/// that detect nothing ([`HealthCheckMode::Every`]).
pub(crate) fn next_poll_of_any_kind(estate: &Estate, world: &World, resource: ResourceId) -> Option<SimTime> {
    if !gets_health_checks(estate, world, resource) {
        return None;
    }
    let info = &estate.resources[resource];
    let phase = world.resources[resource].since;
    let results = info.sql_health().map(|health| health.repeat_interval());
    let all_intervals = health_check_intervals(estate, resource)
        .chain(reservation_renewal_interval(estate, resource))
        .chain(results);
    let stuck =
        hung_health_check_start(estate, world, resource, world.now).map(|call| call + info.deadlock_timeout);
    let stuck = stuck.filter(|end| *end > world.now);
    all_intervals.map(|interval| next_periodic_time(phase, interval, world.now)).chain(stuck).min()
}

/// Updates a resource's health check results with the checks that run now, for runs that also simulate the
/// checks that detect nothing ([`HealthCheckMode::Every`]).
pub(crate) fn update_poll_results(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    seen: HealthCheckResults,
) -> HealthCheckResults {
    let state = &world.resources[resource];
    let (at, phase) = (world.now, state.since);
    let result_due = |interval: Millis| is_poll_time(phase, interval, at) && !state.diagnostics.hung;
    let result = match estate.resources[resource].sql_health() {
        Some(health) if result_due(health.repeat_interval()) => {
            ServerDiagnosticsResult { at, components: health.components }
        }
        _ => seen.result,
    };
    let called = health_check_intervals(estate, resource).any(|interval| is_poll_time(phase, interval, at));
    let stuck = (called && state.faults.dll_hangs.is_some()).then_some(at);
    HealthCheckResults { result, stuck_since: seen.stuck_since.or(stuck) }
}
