//! SQL Server's side of availability groups. It reacts to machines, services, networks and the cluster alike,
//! so [`update_replicas`] compares the replicas with the rest of the simulation state after each step, and no
//! other handler needs to know about replicas.

pub(crate) mod instance;
pub(crate) mod primary;
pub(crate) mod sessions;
pub(crate) mod start;

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::quorum;
use crate::engine::context::StepContext;
use crate::model::availability_group::{AvailabilityGroup, ReplicaInstance};
use crate::model::ids::ReplicaId;
use crate::world::ResourceState;
use crate::world::idle_groups::{IdleGroups, is_role_busy, pending_destination};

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
    let estate = cx.estate;
    let mut idle = std::mem::take(cx.idle_groups());
    if !IdleGroups::applies(estate, cx.world) {
        for group in &estate.availability_groups {
            update_group(cx, group);
        }
        return;
    }
    if idle.owners_without_quorum.iter().any(|node| quorum::can_write_to_cluster(estate, cx.world, node)) {
        idle.wake_all();
    }
    idle.wake_changed(estate, cx.world);
    let mut at = idle.skip_idle(0);
    while let Some(group) = estate.availability_groups.get(at) {
        idle.begin_update(estate, cx.world, at);
        let waits_for_quorum = update_group(cx, group);
        if waits_for_quorum {
            idle.owners_without_quorum.insert(availability_group_view(cx, group).owner_node());
        }
        let may_rest = is_self_contained(availability_group_view(cx, group));
        idle.end_update(estate, cx.world, at, may_rest);
        at = idle.skip_idle(at + 1);
    }
    *cx.idle_groups() = idle;
}

/// Returns whether a change of failover readiness waits for quorum.
fn update_group(cx: &mut StepContext<'_>, group: &AvailabilityGroup) -> bool {
    primary::promote_replica_if_group_online(cx, group);
    instance::monitor_primary_instance(cx, group);
    sessions::update_sessions(cx, group)
}

/// Returns whether a group has no move to begin or end, and depends on no other role, no package and no time.
fn is_self_contained(view: AvailabilityGroupView<'_>) -> bool {
    let AvailabilityGroupView { estate, world, group } = view;
    let state = view.state();
    let role = estate.resources[group.resource].group;
    let is_settled = match world.resources[group.resource].state {
        ResourceState::Online => view.replica_node(state.primary) == view.owner_node(),
        _ => !group.has_ssisdb(),
    };
    is_settled
        && state.failover_request.is_none_or(|request| {
            let target = request.target_replica;
            request.has_begun
                && view.is_replica_up(target)
                && pending_destination(estate, world, role) == Some(view.replica_node(target))
        })
        && (!state.is_move_to_primary_pending
            || state.primary_was_available && is_role_busy(estate, world, role))
        && state.primary_was_available == view.is_primary_available()
        && group
            .replicas
            .iter()
            .all(|id| matches!(estate.replicas[*id].instance, ReplicaInstance::StandAlone(_)))
}
