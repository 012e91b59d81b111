//! Handles the failure of a resource, alone or with the monitor process that hosts it (`wsfc:W-HP-05`,
//! `W-HP-06`).

use super::{offline, online, pending, restart, services};
use crate::engine::context::LayerNotification;
use crate::engine::context::StepContext;
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// Fails a resource, then starts the resources that were waiting for it to come online or fail.
pub(crate) fn fail_resource(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    fail_and_apply_restart_policy(cx, resource, reason);
    online::start_group_resources(cx, cx.estate.resources[resource].group, Reason::ProvidersOnline);
}

/// Fails a resource, terminates its dependents, and applies its restart policy (`wsfc:W-RST-02`).
pub(super) fn fail_and_apply_restart_policy(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    mark_resource_failed(cx, resource, reason);
    terminate_orphaned_dependents(cx, cx.estate.resources[resource].group);
    restart_unless_stopping(cx, resource);
}

pub(super) fn mark_resource_failed(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    cx.cancel_resource_timer(resource);
    cx.world.resources[resource].clear_process_faults();
    services::terminate_service_of_resource(cx, resource);
    cx.set_resource_state(resource, ResourceState::Failed, reason);
    if online::is_witness(cx, resource) {
        cx.notify_upper_layers(LayerNotification::WitnessFailed);
    }
}

/// Applies a failed resource's restart policy, unless it was going offline anyway.
fn restart_unless_stopping(cx: &mut StepContext<'_>, resource: ResourceId) {
    if cx.world.resources[resource].going_down {
        return offline::continue_going_offline(
            cx,
            cx.estate.resources[resource].group,
            Reason::OfflineWithGroup,
        );
    }
    restart::apply_restart_policy(cx, resource);
}

/// Handles the end of a resource monitor process (RHS). Resources that were going offline are offline; the
/// others fail, each under its own restart policy (`wsfc:W-HP-06`).
pub(crate) fn on_resource_monitor_ended(cx: &mut StepContext<'_>, hosted: Vec<ResourceId>) {
    let stopping = |cx: &StepContext<'_>, resource: &ResourceId| {
        cx.world.resources[*resource].state == ResourceState::OfflinePending
    };
    let (stopping, failed): (Vec<_>, Vec<_>) =
        hosted.into_iter().partition(|resource| stopping(cx, resource));
    for resource in &failed {
        mark_resource_failed(cx, *resource, Reason::MonitorEnded);
    }
    let mut groups: Vec<GroupId> =
        failed.iter().chain(&stopping).map(|resource| cx.estate.resources[*resource].group).collect();
    groups.sort();
    groups.dedup();
    for group in &groups {
        terminate_orphaned_dependents(cx, *group);
    }
    for resource in failed {
        // An earlier failure may have started to move the whole group.
        if cx.world.resources[resource].state == ResourceState::Failed {
            restart_unless_stopping(cx, resource);
        }
    }
    for resource in stopping {
        if cx.world.resources[resource].state == ResourceState::OfflinePending {
            cx.cancel_resource_timer(resource);
            pending::force_offline(cx, resource, Reason::MonitorEnded);
        }
    }
    for group in groups {
        online::start_group_resources(cx, group, Reason::ProvidersOnline);
    }
}

/// Terminates the resources of a group whose dependencies are no longer online. They restart once their
/// dependencies do (`wsfc:W-DEP-05`, `W-RST-11`).
pub(crate) fn terminate_orphaned_dependents(cx: &mut StepContext<'_>, group: GroupId) {
    loop {
        let orphan = cx.estate.groups[group].resources.iter().copied().find(|resource| {
            let state = cx.world.resources[*resource].state;
            matches!(state, ResourceState::Online | ResourceState::OnlinePending)
                && !cx.world.are_dependencies_online(cx.estate, *resource)
        });
        let Some(orphan) = orphan else { return };
        cx.cancel_resource_timer(orphan);
        cx.world.resources[orphan].clear_process_faults();
        services::terminate_service_of_resource(cx, orphan);
        cx.set_resource_state(orphan, ResourceState::Offline, Reason::ProviderLost);
    }
}
