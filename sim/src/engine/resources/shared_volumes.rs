//! Stops the instances whose databases are on a Cluster Shared Volume that is lost. No dependency states that need,
//! because the volume is in a role of its own.

use super::failure;
use crate::engine::context::StepContext;
use crate::model::ids::ResourceId;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// A volume that restarts or changes its owner only pauses the I/O, which is not simulated.
fn is_lost(cx: &StepContext<'_>, volume: ResourceId) -> bool {
    let info = &cx.estate.resources[volume];
    let state = &cx.world.resources[volume];
    let hosts = info.possible_owners.intersection(cx.world.view).difference(state.faults.no_path);
    let is_left_failed = state.parked && cx.world.groups[info.group].moving.is_none();
    state.state != ResourceState::Online
        && (!state.wanted || state.faults.corrupt || hosts.is_empty() || is_left_failed)
}

pub(super) fn lacks_volume(cx: &StepContext<'_>, instance: ResourceId) -> bool {
    cx.estate
        .database_disks
        .shared_volumes
        .iter()
        .any(|(user, volume)| *user == instance && is_lost(cx, *volume))
}

pub(crate) fn fail_instances_without_volume(cx: &mut StepContext<'_>) {
    for &(instance, volume) in &cx.estate.database_disks.shared_volumes {
        let is_running = matches!(
            cx.world.resources[instance].state,
            ResourceState::Online | ResourceState::OnlinePending
        ) && cx.world.working_members().contains(cx.world.owner_of(cx.estate, instance));
        if is_running && is_lost(cx, volume) {
            failure::fail_resource(cx, instance, Reason::SharedVolumeLost);
        }
    }
}
