//! Resource monitors (RHS), the processes that host resource DLLs. One deadlocked call fails every resource
//! in the same process (`wsfc:W-HP-06` to `W-HP-08`).

use super::failure;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::{Assumption, assumed};
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// Handles an online or offline call that has deadlocked. The module `health` detects deadlocked health
/// checks.
pub(crate) fn on_call_deadlocked(cx: &mut StepContext<'_>, resource: ResourceId) {
    let limit = cx.estate.resources[resource].deadlock_timeout;
    cx.world.resources[resource].timer = None;
    restart_deadlocked_monitor(cx, resource, Reason::Deadlock { limit });
}

/// Restarts the monitor process of a deadlocked resource, which ends the hang and fails every resource in
/// that process.
pub(crate) fn restart_deadlocked_monitor(cx: &mut StepContext<'_>, culprit: ResourceId, reason: Reason) {
    let node = cx.world.owner_of(cx.estate, culprit);
    let hosted = resources_in_same_monitor(cx, culprit);
    cx.record(Some(node), RecordKind::CallDeadlocked { resource: culprit }, reason);
    cx.record(Some(node), RecordKind::MonitorRestarted { node }, Reason::DeadlockEndsMonitor);
    cx.world.resources[culprit].deadlocked = true;
    for resource in &hosted {
        cx.world.resources[*resource].faults.dll_hangs = None;
    }
    let active = hosted.into_iter().filter(|resource| is_resource_active(cx, *resource)).collect();
    failure::on_resource_monitor_ended(cx, active);
}

fn is_resource_active(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let state = cx.world.resources[resource].state;
    state == ResourceState::Online || state.is_pending()
}

/// Returns the resources in the same monitor process as the deadlocked resource `culprit`. Which resources
/// share a process is assumed, and that assumption is reported if it changes which of them fail.
fn resources_in_same_monitor(cx: &mut StepContext<'_>, culprit: ResourceId) -> Vec<ResourceId> {
    let shared = cx.estate.assumptions.has(assumed::RhsLayout::Shared);
    let isolate = cx.estate.assumptions.has(assumed::IsolateAfterDeadlock::True);
    let hosted = same_monitor_resources_under_assumptions(cx, culprit, shared, isolate);
    let differs = |cx: &StepContext<'_>, other: Vec<ResourceId>| {
        let active = |all: &[ResourceId]| -> Vec<ResourceId> {
            all.iter().copied().filter(|resource| is_resource_active(cx, *resource)).collect()
        };
        active(&other) != active(&hosted)
    };
    if differs(cx, same_monitor_resources_under_assumptions(cx, culprit, !shared, isolate)) {
        cx.note_assumption(Assumption::RhsLayout);
    }
    if differs(cx, same_monitor_resources_under_assumptions(cx, culprit, shared, !isolate)) {
        cx.note_assumption(Assumption::IsolateAfterDeadlock);
    }
    hosted
}

fn same_monitor_resources_under_assumptions(
    cx: &StepContext<'_>,
    culprit: ResourceId,
    shared: bool,
    isolate: bool,
) -> Vec<ResourceId> {
    let has_own_monitor = |resource: ResourceId| {
        let state = &cx.world.resources[resource];
        state.own_monitor || (state.deadlocked && isolate)
    };
    let node = cx.world.owner_of(cx.estate, culprit);
    let group = |resource: ResourceId| cx.estate.resources[resource].group;
    let shares_monitor = |resource: &ResourceId| {
        *resource == culprit
            || (!has_own_monitor(culprit)
                && !has_own_monitor(*resource)
                && cx.world.owner_of(cx.estate, *resource) == node
                && (shared || group(*resource) == group(culprit)))
    };
    cx.world.resources.ids().filter(shares_monitor).collect()
}
