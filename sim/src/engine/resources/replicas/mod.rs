//! SQL Server's side of availability groups. It reacts to machines, services, networks and the cluster alike, so
//! [`follow_up`] compares it with the world after each step, and no other handler needs to know about replicas.

pub(crate) mod instance;
pub(crate) mod primary;
pub(crate) mod sessions;
pub(crate) mod start;

use crate::decisions::availability::GroupView;
use crate::engine::context::StepContext;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::ids::ReplicaId;

/// A view of an availability group in the current state.
pub(crate) fn view<'a>(cx: &'a StepContext<'_>, group: &'a AvailabilityGroup) -> GroupView<'a> {
    GroupView { estate: cx.estate, world: cx.world, group }
}

/// The availability group of a replica.
pub(crate) fn group_of<'a>(cx: &StepContext<'a>, replica: ReplicaId) -> &'a AvailabilityGroup {
    let resource = cx.estate.replicas[replica].availability_group;
    cx.estate.availability_group(resource).expect("a replica belongs to an availability group")
}

/// Brings the replicas up to date with what this step has changed.
pub(crate) fn follow_up(cx: &mut StepContext<'_>) {
    instance::forget_restarted(cx);
    for group in &cx.estate.availability_groups {
        primary::promote_if_online(cx, group);
        instance::watch(cx, group);
        sessions::update_sessions(cx, group);
    }
}
