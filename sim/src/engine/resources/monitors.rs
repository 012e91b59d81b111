//! Resource monitors (RHS), the processes that host resource DLLs. One deadlocked call fails every resource
//! in the same process (`wsfc:W-HP-06` to `W-HP-08`).

use super::failure;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// Handles an online or offline call that has deadlocked. `health` detects deadlocked health checks.
pub(crate) fn on_call_deadlocked(cx: &mut StepContext<'_>, resource: ResourceId) {
    let limit = cx.estate.resources[resource].deadlock_timeout;
    cx.world.resources[resource].timer = None;
    deadlocked(cx, resource, Reason::Deadlock { limit });
}

/// Restarts the monitor process of a deadlocked resource, which ends the hang and fails every resource in
/// that process.
pub(crate) fn deadlocked(cx: &mut StepContext<'_>, culprit: ResourceId, reason: Reason) {
    let node = cx.world.owner_of(cx.estate, culprit);
    let hosted = hosted_with(cx, culprit);
    cx.record(Some(node), RecordKind::CallDeadlocked { resource: culprit }, reason);
    cx.record(Some(node), RecordKind::MonitorRestarted { node }, Reason::DeadlockEndsMonitor);
    cx.world.resources[culprit].deadlocked = true;
    for resource in &hosted {
        cx.world.resources[*resource].faults.dll_hangs = None;
    }
    let active = hosted.into_iter().filter(|resource| is_active(cx, *resource)).collect();
    failure::lose_monitor(cx, active);
}

fn is_active(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let state = cx.world.resources[resource].state;
    state == ResourceState::Online || state.is_pending()
}

/// The resources in the same monitor process as `culprit`. An assumption is noted if it changes which
/// resources fail.
fn hosted_with(cx: &mut StepContext<'_>, culprit: ResourceId) -> Vec<ResourceId> {
    let shared = cx.estate.assumptions.is(Assumption::RhsLayout, "shared");
    let isolate = cx.estate.assumptions.is(Assumption::IsolateAfterDeadlock, "true");
    let hosted = hosted_under_assumptions(cx, culprit, shared, isolate);
    let differs = |cx: &StepContext<'_>, other: Vec<ResourceId>| {
        let active = |all: &[ResourceId]| -> Vec<ResourceId> {
            all.iter().copied().filter(|resource| is_active(cx, *resource)).collect()
        };
        active(&other) != active(&hosted)
    };
    if differs(cx, hosted_under_assumptions(cx, culprit, !shared, isolate)) {
        cx.assume(Assumption::RhsLayout);
    }
    if differs(cx, hosted_under_assumptions(cx, culprit, shared, !isolate)) {
        cx.assume(Assumption::IsolateAfterDeadlock);
    }
    hosted
}

fn hosted_under_assumptions(
    cx: &StepContext<'_>,
    culprit: ResourceId,
    shared: bool,
    isolate: bool,
) -> Vec<ResourceId> {
    let alone = |resource: ResourceId| {
        let state = &cx.world.resources[resource];
        state.own_monitor || (state.deadlocked && isolate)
    };
    let node = cx.world.owner_of(cx.estate, culprit);
    let group = |resource: ResourceId| cx.estate.resources[resource].group;
    let with_it = |resource: &ResourceId| {
        *resource == culprit
            || (!alone(culprit)
                && !alone(*resource)
                && cx.world.owner_of(cx.estate, *resource) == node
                && (shared || group(*resource) == group(culprit)))
    };
    cx.world.resources.ids().filter(with_it).collect()
}
