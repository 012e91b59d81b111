//! The lease between an availability group and the cluster. It expires when SQL Server is unresponsive for
//! half of LeaseTimeout (`observed:O-026`).

use super::{failure, restart};
use crate::engine::context::StepContext;
use crate::model::assumptions::Assumption;
use crate::model::ids::ResourceId;
use crate::model::time::Millis;
use crate::world::ResourceState;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Starts the lease timeout of an availability group, because SQL Server or its machine has stopped
/// responding.
pub(crate) fn stop_lease_renewal(cx: &mut StepContext<'_>, resource: ResourceId) {
    if let Some(timeout) = cx.estate.resources[resource].lease_timeout
        && !cx.world.queue.has(|event| event == Event::LeaseExpired(resource))
    {
        cx.schedule_after(Millis(timeout.0 / 2), Event::LeaseExpired(resource));
    }
}

/// Resumes the renewal of an availability group's lease after a hang or freeze, and fails its resource if the
/// lease expired meanwhile.
pub(crate) fn resume_lease_renewal(cx: &mut StepContext<'_>, resource: ResourceId) {
    if !cx.estate.resources[resource].is_availability_group() || is_owner_frozen(cx, resource) {
        return;
    }
    if cx.world.resources[resource].faults.lease_expired && is_online_on_member(cx, resource) {
        failure::fail_resource(cx, resource, Reason::LeaseExpired);
    }
    if !cx.world.is_hung(cx.estate, resource) {
        cx.world.queue.cancel_all(|event| event == Event::LeaseExpired(resource));
    }
}

fn is_owner_frozen(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    cx.world.links.frozen_nodes.contains(cx.world.owner_of(cx.estate, resource))
}

fn is_online_on_member(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    cx.world.resources[resource].state == ResourceState::Online
        && cx.world.is_alive(cx.world.owner_of(cx.estate, resource))
}

pub(crate) fn on_lease_expired(cx: &mut StepContext<'_>, resource: ResourceId) {
    match (
        is_online_on_member(cx, resource),
        is_owner_frozen(cx, resource),
        cx.world.is_hung(cx.estate, resource),
    ) {
        (false, ..) | (true, false, false) => {}
        (true, true, _) => cx.world.resources[resource].faults.lease_expired = true,
        (true, false, true)
            if cx.world.resources[resource].going_down || restart::has_restarts_left(cx, resource) =>
        {
            failure::fail_resource(cx, resource, Reason::LeaseExpired);
        }
        // The role can't move until SQL Server responds or the cluster stops waiting for it
        // (`observed:O-036`).
        (true, false, true) => {
            failure::mark_resource_failed(cx, resource, Reason::LeaseExpired);
            failure::terminate_orphaned_dependents(cx, cx.estate.resources[resource].group);
            let wait = cx.assumed_duration(Assumption::FrozenFailoverDelay);
            cx.set_resource_timer(resource, wait, Event::TerminateEnded(resource));
        }
    }
}

pub(crate) fn on_terminate_call_completed(cx: &mut StepContext<'_>, resource: ResourceId) {
    cx.world.resources[resource].timer = None;
    if cx.world.resources[resource].state == ResourceState::Failed {
        restart::fail_over_or_leave_failed(cx, resource);
    }
}
