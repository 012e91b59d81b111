//! SQL Server asks the cluster to move the role of an availability group: for a manual failover (`ag:AG-50`,
//! `AG-51`), and when the primary is back (`ag:AG-13`, `AG-92`).

use super::{attempts, moves, ownership, start_order};
use crate::engine::context::StepContext;
use crate::engine::resources::replicas::{self, availability_group_view};
use crate::model::availability_group::AvailabilityGroup;
use crate::model::ids::{GroupId, NodeId};
use crate::world::idle_groups::{IdleGroups, is_role_busy};
use crate::world::reason::Reason;
use crate::world::replicas::FailoverRequest;
use crate::world::{MoveCause, ResourceState};

/// Updates the replicas of all availability groups, and starts the role moves that they require. Returns
/// whether a move started.
#[inline]
pub(super) fn advance_availability_groups(cx: &mut StepContext<'_>) -> bool {
    !cx.world.replication.is_empty() && update_replicas_and_move_roles(cx)
}

fn update_replicas_and_move_roles(cx: &mut StepContext<'_>) -> bool {
    replicas::update_replicas(cx);
    let mut began = false;
    let mut at = cx.idle_groups().skip_idle(0);
    while let Some(group) = cx.estate.availability_groups.get(at) {
        update_primary_availability(cx, group);
        began |= match availability_group_view(cx, group).state().failover_request {
            Some(request) => advance_failover_request(cx, group, request),
            None => move_role_to_primary(cx, group),
        };
        // The move of one role can change what the others depend on.
        if began && IdleGroups::applies(cx.estate, cx.world) {
            let mut idle = std::mem::take(cx.idle_groups());
            idle.wake_changed(cx.estate, cx.world);
            *cx.idle_groups() = idle;
        }
        at = cx.idle_groups().skip_idle(at + 1);
    }
    began
}

/// Returns whether a role can accept a move or online command. It cannot if its owner node is down, even
/// before the cluster has detected that.
fn role_accepts_commands(cx: &StepContext<'_>, role: GroupId) -> bool {
    let state = &cx.world.groups[role];
    ownership::is_owner_running(cx, role)
        && !cx.world.links.frozen_nodes.contains(state.owner)
        && state.moving.is_none()
        && !state.arriving
}

fn is_role_idle(cx: &StepContext<'_>, role: GroupId) -> bool {
    !is_role_busy(cx.estate, cx.world, role) && !cx.world.waiting.has(role)
}

fn advance_failover_request(
    cx: &mut StepContext<'_>,
    group: &AvailabilityGroup,
    request: FailoverRequest,
) -> bool {
    let (view, role) = (availability_group_view(cx, group), cx.estate.resources[group.resource].group);
    if view.is_in_second_cluster(request.target_replica) {
        return false;
    }
    let (target, is_up) =
        (view.replica_node(request.target_replica), view.is_replica_up(request.target_replica));
    let destination = cx.world.groups[role].moving.map_or(view.owner_node(), |moving| moving.to);
    let is_over = request.has_begun && (destination != target || is_role_idle(cx, role));
    if is_over || !is_up {
        cx.world.availability_group_mut(group.resource).failover_request = None;
        return false;
    }
    if request.has_begun || !role_accepts_commands(cx, role) {
        return false;
    }
    cx.world.availability_group_mut(group.resource).failover_request =
        Some(FailoverRequest { has_begun: true, ..request });
    start_order::remove_from_start_queue(cx, role);
    start_order::enable_auto_start(cx, role);
    cx.world.groups[role].persistent = true;
    let was_online = cx.world.resources[group.resource].state == ResourceState::Online;
    for resource in &cx.estate.groups[role].resources {
        let is_needed = *resource == group.resource || !cx.estate.resources[*resource].dependents.is_empty();
        cx.world.resources[*resource].wanted |= is_needed && !was_online;
    }
    bring_role_online_on(cx, role, target, MoveCause::Operator, Reason::ManualFailover);
    true
}

/// Schedules an availability group's role to return to its primary, if that is available. Returns whether it
/// will.
pub(crate) fn request_return_to_primary(cx: &mut StepContext<'_>, role: GroupId) -> bool {
    let Some(group) = cx.estate.availability_group_in_role(role) else { return false };
    let view = availability_group_view(cx, group);
    let will_return = view.is_primary_available()
        && super::drain::can_node_take_group(cx, role, view.replica_node(view.primary()))
        && !view.state().needs_forced_failover;
    cx.world.availability_group_mut(group.resource).is_move_to_primary_pending |= will_return;
    will_return
}

fn update_primary_availability(cx: &mut StepContext<'_>, group: &AvailabilityGroup) {
    let view = availability_group_view(cx, group);
    let is_available = view.is_primary_available();
    let state = view.state();
    let is_pending = is_available && (state.is_move_to_primary_pending || !state.primary_was_available);
    if is_pending != state.is_move_to_primary_pending || is_available != state.primary_was_available {
        let state = cx.world.availability_group_mut(group.resource);
        state.is_move_to_primary_pending = is_pending;
        state.primary_was_available = is_available;
    }
}

/// Moves the offline role of an availability group to its primary replica as soon as that is back, without
/// waiting for the next retry. Returns whether it did.
fn move_role_to_primary(cx: &mut StepContext<'_>, group: &AvailabilityGroup) -> bool {
    let (state, role) =
        (availability_group_view(cx, group).state(), cx.estate.resources[group.resource].group);
    if !state.is_move_to_primary_pending || !role_accepts_commands(cx, role) || !is_role_idle(cx, role) {
        return false;
    }
    let (view, resource) = (availability_group_view(cx, group), &cx.world.resources[group.resource]);
    let node = view.replica_node(view.primary());
    let is_online_there = resource.state == ResourceState::Online && view.owner_node() == node;
    let returns = !is_online_there && resource.wanted && !resource.held && !state.needs_forced_failover;
    let may_own = view.owner_node() == node || super::drain::can_node_take_group(cx, role, node);
    cx.world.availability_group_mut(group.resource).is_move_to_primary_pending = false;
    if returns && may_own {
        bring_role_online_on(cx, role, node, MoveCause::Failback, Reason::PrimaryIsBack);
    }
    returns && may_own
}

/// Brings a role online on a node, resetting the restart counts of its failed resources.
fn bring_role_online_on(
    cx: &mut StepContext<'_>,
    role: GroupId,
    node: NodeId,
    cause: MoveCause,
    reason: Reason,
) {
    if cx.world.groups[role].owner != node {
        return moves::begin_move(cx, role, node, cause, reason);
    }
    for resource in &cx.estate.groups[role].resources {
        if cx.world.resources[*resource].state == ResourceState::Failed {
            cx.cancel_resource_timer(*resource);
            cx.world.restarts.take(*resource);
        }
        cx.world.resources[*resource].parked = false;
    }
    attempts::attempt_group_online(cx, role, reason);
}
