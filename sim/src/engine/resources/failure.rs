//! Resources fail, alone or with the process that hosts them (`wsfc.md` sections 5 and 8).

use super::{offline, online, pending, restart, services};
use crate::engine::context::News;
use crate::engine::context::StepContext;
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// Failed, and whatever waited for it to settle may start.
pub(crate) fn fail(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    fail_alone(cx, resource, reason);
    online::bring_group_online(cx, cx.estate.resources[resource].group, Reason::ProvidersOnline);
}

/// Failed: what depends on it is terminated, then the restart policy decides (`wsfc.md` section 7).
pub(super) fn fail_alone(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    become_failed(cx, resource, reason);
    terminate_orphans(cx, cx.estate.resources[resource].group);
    after_failure(cx, resource);
}

pub(super) fn become_failed(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    cx.cancel_timer(resource);
    cx.world.resources[resource].process_is_gone();
    services::terminate_for(cx, resource);
    cx.set_resource_state(resource, ResourceState::Failed, reason);
    if online::is_witness(cx, resource) {
        cx.report(News::WitnessFailed);
    }
}

/// A failed resource that was going offline anyway continues to; any other follows its restart policy.
fn after_failure(cx: &mut StepContext<'_>, resource: ResourceId) {
    if cx.world.resources[resource].going_down {
        return offline::go_down(cx, cx.estate.resources[resource].group, Reason::OfflineWithGroup);
    }
    restart::decide(cx, resource);
}

/// The monitor process of these resources has ended: what was going offline is offline, everything else fails, each
/// for its own restart policy (`wsfc:W-HP-06`).
pub(crate) fn lose_monitor(cx: &mut StepContext<'_>, hosted: Vec<ResourceId>) {
    let stopping = |cx: &StepContext<'_>, resource: &ResourceId| {
        cx.world.resources[*resource].state == ResourceState::OfflinePending
    };
    let (stopping, failed): (Vec<_>, Vec<_>) =
        hosted.into_iter().partition(|resource| stopping(cx, resource));
    for resource in &failed {
        become_failed(cx, *resource, Reason::MonitorEnded);
    }
    let mut groups: Vec<GroupId> =
        failed.iter().chain(&stopping).map(|resource| cx.estate.resources[*resource].group).collect();
    groups.sort();
    groups.dedup();
    for group in &groups {
        terminate_orphans(cx, *group);
    }
    for resource in failed {
        // An earlier one may have sent the whole group away.
        if cx.world.resources[resource].state == ResourceState::Failed {
            after_failure(cx, resource);
        }
    }
    for resource in stopping {
        if cx.world.resources[resource].state == ResourceState::OfflinePending {
            cx.cancel_timer(resource);
            pending::end_offline(cx, resource, Reason::MonitorEnded);
        }
    }
    for group in groups {
        online::bring_group_online(cx, group, Reason::ProvidersOnline);
    }
}

/// Terminates what no longer has its providers; it comes back after them (`wsfc:W-DEP-05`, `W-RST-11`).
pub(crate) fn terminate_orphans(cx: &mut StepContext<'_>, group: GroupId) {
    loop {
        let orphan = cx.estate.groups[group].resources.iter().copied().find(|resource| {
            let state = cx.world.resources[*resource].state;
            matches!(state, ResourceState::Online | ResourceState::OnlinePending)
                && !cx.world.providers_online(cx.estate, *resource)
        });
        let Some(orphan) = orphan else { return };
        cx.cancel_timer(orphan);
        cx.world.resources[orphan].process_is_gone();
        services::terminate_for(cx, orphan);
        cx.set_resource_state(orphan, ResourceState::Offline, Reason::ProviderLost);
    }
}
