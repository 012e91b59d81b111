//! Resource monitors: the RHS processes that call into resource DLLs, and what one call that never returns does to
//! everything in the same process (`wsfc:W-HP-06` to `W-HP-08`).

use super::failure;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// A pending call has not returned. (That a health check has not is found by `health`.)
pub(crate) fn on_call_deadlocked(cx: &mut StepContext<'_>, resource: ResourceId) {
    let limit = cx.estate.resources[resource].deadlock_timeout;
    cx.world.resources[resource].timer = None;
    deadlocked(cx, resource, Reason::Deadlock { limit });
}

/// The process is ended and started again: the hang is over, and so is everything that ran in it.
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

/// Everything in the culprit's process. An assumption is named where it decides who fails with the culprit.
fn hosted_with(cx: &mut StepContext<'_>, culprit: ResourceId) -> Vec<ResourceId> {
    let shared = cx.estate.assumptions.is(Assumption::RhsLayout, "shared");
    let isolate = cx.estate.assumptions.is(Assumption::IsolateAfterDeadlock, "true");
    let hosted = hosted_if(cx, culprit, shared, isolate);
    let differs = |cx: &StepContext<'_>, other: Vec<ResourceId>| {
        let active = |all: &[ResourceId]| -> Vec<ResourceId> {
            all.iter().copied().filter(|resource| is_active(cx, *resource)).collect()
        };
        active(&other) != active(&hosted)
    };
    if differs(cx, hosted_if(cx, culprit, !shared, isolate)) {
        cx.assume(Assumption::RhsLayout);
    }
    if differs(cx, hosted_if(cx, culprit, shared, !isolate)) {
        cx.assume(Assumption::IsolateAfterDeadlock);
    }
    hosted
}

fn hosted_if(cx: &StepContext<'_>, culprit: ResourceId, shared: bool, isolate: bool) -> Vec<ResourceId> {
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
