//! Takes resources offline, dependents first, and notifies the group layer when the last one is offline
//! (`wsfc:W-DEP-07`).

use super::{online, pending, services};
use crate::decisions::polls;
use crate::engine::context::{LayerNotification, StepContext};
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::choices::ChoicePoint;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Takes every resource of a group offline, dependents first (`wsfc:W-DEP-07`).
pub(crate) fn take_group_offline(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    for resource in &cx.estate.groups[group].resources {
        cx.world.resources[*resource].going_down = true;
    }
    continue_going_offline(cx, group, reason);
}

/// Takes some resources of a group offline, dependents first. Other resources that have failed stay Failed.
pub(crate) fn take_resources_offline(
    cx: &mut StepContext<'_>,
    group: GroupId,
    resources: &[ResourceId],
    reason: Reason,
) {
    for resource in resources {
        cx.world.resources[*resource].going_down = true;
    }
    continue_going_offline(cx, group, reason);
}

/// Takes a resource offline after its dependents (`wsfc:W-RES-10`).
pub(crate) fn take_offline_with_dependents(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    for marked in resource_and_dependents(cx, resource) {
        cx.world.resources[marked].going_down = true;
    }
    continue_going_offline(cx, cx.estate.resources[resource].group, reason);
}

/// Returns a resource and every dependent that cannot stay online without it (`wsfc:W-RES-10`, `W-DEP-05`).
pub(crate) fn resource_and_dependents(cx: &StepContext<'_>, resource: ResourceId) -> Vec<ResourceId> {
    let mut affected = vec![resource];
    let mut visited = 0;
    while let Some(next) = affected.get(visited).copied() {
        visited += 1;
        for dependent in &cx.estate.resources[next].dependents {
            if !affected.contains(dependent) && !dependencies_stay_online_without(cx, *dependent, &affected) {
                affected.push(*dependent);
            }
        }
    }
    affected
}

/// Returns whether a resource's dependencies are still met once all resources marked to go offline are
/// offline (`wsfc:W-DEP-05`).
pub(super) fn dependencies_stay_online(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    dependencies_stay_online_without(cx, resource, &[])
}

fn dependencies_stay_online_without(cx: &StepContext<'_>, resource: ResourceId, gone: &[ResourceId]) -> bool {
    cx.estate.resources[resource].depends_on.satisfied(|provider| {
        let state = &cx.world.resources[provider];
        state.state == ResourceState::Online && !state.going_down && !gone.contains(&provider)
    })
}

/// Calls Offline on every resource of a group that is marked to go offline and whose dependents have stopped.
/// Once none is left, it reports the group as down.
pub(super) fn continue_going_offline(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    for resource in &cx.estate.groups[group].resources {
        if cx.world.resources[*resource].going_down && are_dependents_stopped(cx, *resource) {
            begin_offline_call(cx, *resource, reason);
        }
    }
    let any_remaining =
        cx.estate.groups[group].resources.iter().any(|resource| cx.world.resources[*resource].going_down);
    if !any_remaining {
        cx.notify_upper_layers(LayerNotification::GroupWentOffline(group));
    }
}

fn are_dependents_stopped(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    cx.estate.resources[resource].dependents.iter().all(|dependent| {
        let dependent = &cx.world.resources[*dependent];
        matches!(dependent.state, ResourceState::Offline | ResourceState::Failed) || !dependent.going_down
    })
}

fn begin_offline_call(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    match cx.world.resources[resource].state {
        ResourceState::OfflinePending => {}
        ResourceState::Offline => {
            cx.cancel_resource_timer(resource);
            cx.world.resources[resource].going_down = false;
        }
        ResourceState::Failed => {
            cx.cancel_resource_timer(resource);
            cx.world.resources[resource].going_down = false;
            cx.set_resource_state(resource, ResourceState::Offline, reason);
        }
        ResourceState::Online | ResourceState::OnlinePending => {
            let stuck = match cx.world.resources[resource].state {
                ResourceState::Online => {
                    polls::hung_health_check_start(cx.estate, cx.world, resource, cx.world.now)
                }
                _ => None,
            };
            cx.world.resources[resource].stalled = false;
            cx.set_resource_state(resource, ResourceState::OfflinePending, reason);
            let info = &cx.estate.resources[resource];
            let time = cx.draw_duration_for_role(info.group, ChoicePoint::OfflineTime, info.offline_time);
            pending::begin_dll_call(cx, resource, stuck, time, Event::OfflineCompleted(resource));
        }
    }
}

pub(crate) fn on_offline_completed(cx: &mut StepContext<'_>, resource: ResourceId) {
    cx.world.resources[resource].timer = None;
    if cx.world.is_hung(cx.estate, resource) {
        return pending::stall_pending_call(cx, resource);
    }
    services::stop_service_of_resource(cx, resource);
    let reason = Reason::OfflineTook { time: cx.estate.resources[resource].offline_time.typical_duration() };
    complete_offline(cx, resource, ResourceState::Offline, reason);
}

/// Completes an offline transition, whether normal or forced. Resources that are meant to be online and no
/// longer blocked restart at once, because branches of the dependency tree are independent (`wsfc:W-DEP-03`).
pub(crate) fn complete_offline(
    cx: &mut StepContext<'_>,
    resource: ResourceId,
    to: ResourceState,
    reason: Reason,
) {
    let group = cx.estate.resources[resource].group;
    let state = &mut cx.world.resources[resource];
    state.going_down = false;
    state.seized = false;
    state.clear_process_faults();
    cx.set_resource_state(resource, to, reason);
    if online::is_witness(cx, resource) && !cx.world.resources[resource].wanted {
        cx.notify_upper_layers(LayerNotification::WitnessUsabilityChanged);
    }
    continue_going_offline(cx, group, Reason::DependentsOffline);
    online::start_group_resources(cx, group, Reason::ProvidersOnline);
}
