//! Schedules health checks: LooksAlive, IsAlive, `sp_server_diagnostics` and disk reservation renewals. A
//! check that detects nothing is never queued: after each change, the next one that can detect a failure is
//! computed (`wsfc:W-HP-01`, `W-HP-04`).

use super::{failure, monitors};
use crate::decisions::polls::{self, HealthCheckMode, HealthCheckResults};
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::MaintenanceMode;
use crate::world::diagnostics::{Diagnostics, ServerDiagnosticsResult};
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ResourceState, World};

/// Schedules a resource's next relevant health check, replacing the one that was scheduled.
pub(crate) fn schedule_next_check(estate: &Estate, world: &mut World, resource: ResourceId) {
    if world.resources[resource].state != ResourceState::Online {
        return;
    }
    if let Some(timer) = world.resources[resource].timer {
        world.queue.cancel(timer);
        world.resources[resource].timer = None;
    }
    let due = match world.polls {
        HealthCheckMode::Skipped => polls::next_detection_time(estate, world, resource),
        HealthCheckMode::Every(_) => polls::next_poll_of_any_kind(estate, world, resource),
    };
    let mut schedule = |due| world.queue.schedule(due, Event::HealthCheckDue(resource));
    if let Some(due) = due {
        world.resources[resource].timer = Some(schedule(due));
    }
}

/// Reschedules a resource's health check after its state or its settings have changed.
pub(crate) fn reschedule_health_check(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    let now = cx.world.now;
    if let Some(health) = info.sql_health() {
        let state = &mut cx.world.resources[resource];
        state.diagnostics.set_component_errors(state.since, health.repeat_interval(), now, health.components);
    }
    // Any write copies the resource's chunk of the world, and this runs for every address of a network.
    let from = cx.world.resources[resource].maintenance;
    if from != info.maintenance_mode {
        cx.world.resources[resource].maintenance = info.maintenance_mode;
        // A DLL that was not called during maintenance hangs from the next health check on.
        let hangs = &mut cx.world.resources[resource].faults.dll_hangs;
        if from >= MaintenanceMode::OfflineInside && hangs.is_some() {
            *hangs = Some(now);
        }
        let on = info.maintenance_mode != MaintenanceMode::Off;
        let owner = cx.world.owner_of(cx.estate, resource);
        cx.record(Some(owner), RecordKind::MaintenanceChanged { resource, on }, Reason::OperatorMaintenance);
    }
    schedule_next_check(cx.estate, cx.world, resource);
}

/// Starts the health checks of a resource that has just come online.
pub(crate) fn begin_health_checks(cx: &mut StepContext<'_>, resource: ResourceId) {
    let now = cx.world.now;
    let health = cx.estate.resources[resource].sql_health();
    let components = health.map_or_default(|health| health.components);
    if health.is_some() || cx.world.resources[resource].diagnostics.hung {
        cx.world.resources[resource].diagnostics = Diagnostics::started(now, components);
    }
    if let HealthCheckMode::Every(seen) = &mut cx.world.polls {
        seen[resource] =
            HealthCheckResults { result: ServerDiagnosticsResult { at: now, components }, stuck_since: None };
    }
    schedule_next_check(cx.estate, cx.world, resource);
}

/// Marks a resource's process as crashed. The resource fails at once if its type reports crashes without
/// waiting for a health check (`wsfc:W-HP-03`).
pub(crate) fn mark_crashed(cx: &mut StepContext<'_>, resource: ResourceId) {
    cx.world.resources[resource].broken = true;
    // An availability group is connected to its instance, and need not ask whether that runs (`observed:O-048`).
    if cx.estate.resources[resource].is_availability_group() && is_monitored(cx, resource) {
        return failure::fail_resource(cx, resource, Reason::InstanceEnded);
    }
    report_failure(cx, resource, Reason::ToldAtOnce);
}

fn is_monitored(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let state = &cx.world.resources[resource];
    state.state == ResourceState::Online
        && state.maintenance == MaintenanceMode::Off
        && cx.world.is_alive(cx.world.owner_of(cx.estate, resource))
}

/// Reports a problem with a resource. A resource without a periodic LooksAlive health check fails at once,
/// any other at its next health check.
pub(crate) fn report_failure(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    let detects_by_itself = cx.estate.resources[resource].looks_alive_poll_interval.is_none();
    if detects_by_itself && is_monitored(cx, resource) {
        return failure::fail_resource(cx, resource, reason);
    }
    schedule_next_check(cx.estate, cx.world, resource);
}

/// Forgets that a resource's process crashed, because it was restarted before a health check detected the
/// crash.
pub(crate) fn clear_undetected_crash(cx: &mut StepContext<'_>, resource: ResourceId) {
    cx.world.resources[resource].broken = false;
    schedule_next_check(cx.estate, cx.world, resource);
}

pub(crate) fn on_health_check_due(cx: &mut StepContext<'_>, resource: ResourceId) {
    cx.world.resources[resource].timer = None;
    if let HealthCheckMode::Every(seen) = &cx.world.polls {
        let results = polls::update_poll_results(cx.estate, cx.world, resource, seen[resource]);
        let HealthCheckMode::Every(seen) = &mut cx.world.polls else { unreachable!("it was a moment ago") };
        seen[resource] = results;
    }
    match polls::failure_detected_at(cx.estate, cx.world, resource, cx.world.now) {
        Some(reason @ Reason::Deadlock { .. }) => monitors::restart_deadlocked_monitor(cx, resource, reason),
        Some(reason) => failure::fail_resource(cx, resource, reason),
        None => schedule_next_check(cx.estate, cx.world, resource),
    }
}
