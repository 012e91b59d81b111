//! SQL Server's side of availability groups. It reacts to machines, services, networks and the cluster alike,
//! so [`update_replicas`] compares the replicas with the rest of the simulation state after each step, and no
//! other handler needs to know about replicas.

pub(crate) mod instance;
pub(crate) mod primary;
pub(crate) mod sessions;
pub(crate) mod start;

use crate::decisions::availability::AvailabilityGroupView;
use crate::engine::context::StepContext;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::ids::ReplicaId;

/// Returns a read-only view of an availability group in the current simulation state.
pub(crate) fn availability_group_view<'a>(
    cx: &'a StepContext<'_>,
    group: &'a AvailabilityGroup,
) -> AvailabilityGroupView<'a> {
    AvailabilityGroupView { estate: cx.estate, world: cx.world, group }
}

/// Returns the availability group of a replica.
pub(crate) fn group_of_replica<'a>(cx: &StepContext<'a>, replica: ReplicaId) -> &'a AvailabilityGroup {
    let resource = cx.estate.replicas[replica].availability_group;
    cx.estate.availability_group(resource).expect("a replica belongs to an availability group")
}

/// Updates the replicas of all availability groups with the changes of the current simulation step.
pub(crate) fn update_replicas(cx: &mut StepContext<'_>) {
    instance::forget_crashes_of_restarted_instances(cx);
    for group in &cx.estate.availability_groups {
        primary::promote_replica_if_group_online(cx, group);
        instance::monitor_primary_instance(cx, group);
        sessions::update_sessions(cx, group);
    }
}
