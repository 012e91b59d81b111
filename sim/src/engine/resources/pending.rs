//! Timeouts of pending online and offline calls. PendingTimeout limits the time without progress, not the
//! length of the call (`wsfc:W-RES-04` to `W-RES-07`).

use super::{failure, offline, services};
use crate::engine::context::StepContext;
use crate::model::assumptions::assumed;
use crate::model::ids::*;
use crate::model::time::{Millis, SimTime};
use crate::world::ResourceState;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Starts a call into the resource DLL that takes `time`, and schedules its completion, timeout or deadlock.
/// `stuck` is the start of an earlier call that has not returned.
pub(crate) fn begin_dll_call(
    cx: &mut StepContext<'_>,
    resource: ResourceId,
    stuck: Option<SimTime>,
    time: Millis,
    completed: Event,
) {
    let info = &cx.estate.resources[resource];
    if cx.world.resources[resource].faults.dll_hangs.is_some() {
        return schedule_deadlock_timeout(cx, resource, stuck);
    }
    match info.completes_in_time(time) {
        true => cx.set_resource_timer(resource, time, completed),
        false => cx.set_resource_timer(resource, info.pending_limit(), Event::PendingExpired(resource)),
    }
}

/// Schedules the deadlock of a hung call to a resource DLL, DeadlockTimeout after the call began. Later calls
/// do not reset that timer.
fn schedule_deadlock_timeout(cx: &mut StepContext<'_>, resource: ResourceId, stuck: Option<SimTime>) {
    let awaited = Event::CallDeadlocked(resource);
    if cx.world.queue.has(|event| event == awaited) {
        return;
    }
    let waited = stuck.map_or(Millis::ZERO, |since| cx.world.since(since));
    let limit = cx.estate.resources[resource].deadlock_timeout;
    cx.set_resource_timer(resource, Millis(limit.0.saturating_sub(waited.0)), awaited);
}

/// Schedules the timeout of an online or offline call whose process is not responding, counted from the last
/// progress report (`wsfc:W-GS-05`).
pub(crate) fn stall_pending_call(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    let limit = stalled_call_timeout(cx, resource);
    let pending_for = cx.world.since(cx.world.resources[resource].since);
    let reported = match info.reports_progress_every {
        Some(every) if every <= limit && every > Millis::ZERO => every.times(pending_for.0 / every.0),
        _ => Millis::ZERO,
    };
    let remaining = Millis((reported + limit).0.saturating_sub(pending_for.0));
    cx.world.resources[resource].stalled = true;
    cx.set_resource_timer(resource, remaining, Event::PendingExpired(resource));
}

/// Returns the timeout of a pending online or offline call whose process is not responding.
fn stalled_call_timeout(cx: &mut StepContext<'_>, resource: ResourceId) -> Millis {
    let limit = cx.estate.resources[resource].pending_limit();
    super::replicas::instance::online_call_timeout(cx, resource).map_or(limit, |own| own.min(limit))
}

/// Completes a resource's stalled online or offline call, because its process responds again or has ended.
pub(crate) fn complete_stalled_call(cx: &mut StepContext<'_>, resource: ResourceId) {
    if !std::mem::take(&mut cx.world.resources[resource].stalled) {
        return;
    }
    let completed = match cx.world.resources[resource].state {
        ResourceState::OnlinePending => Event::OnlineCompleted(resource),
        _ => Event::OfflineCompleted(resource),
    };
    cx.set_resource_timer(resource, Millis::ZERO, completed);
}

/// Terminates a pending online or offline call that has timed out. Terminate is a DLL call too, so it does
/// not return from a hung DLL either.
pub(crate) fn on_pending_timeout_expired(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    cx.world.resources[resource].timer = None;
    if cx.world.resources[resource].faults.dll_hangs.is_some() {
        return schedule_deadlock_timeout(cx, resource, None);
    }
    let limit = if cx.world.resources[resource].stalled {
        stalled_call_timeout(cx, resource)
    } else {
        info.pending_limit()
    };
    let reason = Reason::PendingTimeout { limit };
    match cx.world.resources[resource].state {
        ResourceState::OfflinePending => force_offline(cx, resource, reason),
        _ => failure::fail_resource(cx, resource, reason),
    }
}

/// Forces a resource that was going offline to stop. A move continues as if it were Offline
/// (`wsfc:W-RES-07`).
pub(crate) fn force_offline(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    let state = match cx.assumes(assumed::OfflineTimeoutResult::Offline) {
        true => ResourceState::Offline,
        false => ResourceState::Failed,
    };
    cx.world.resources[resource].parked |= state == ResourceState::Failed;
    services::terminate_service_of_resource(cx, resource);
    offline::complete_offline(cx, resource, state, reason);
}
