//! The resource of an availability group monitors the health of a SQL Server instance that the cluster
//! neither starts nor ends (`ag:AG-20` to `AG-25`, `AG-31`).

use super::availability_group_view;
use crate::engine::context::StepContext;
use crate::engine::resources::{health, lease, pending};
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::availability_group::{AvailabilityGroup, ReplicaInstance};
use crate::model::ids::{NodeId, ReplicaId, ResourceId};
use crate::model::time::Millis;
use crate::world::reason::Reason;
use crate::world::{Machine, ResourceState};

/// Checks whether the Online call of an availability group can succeed on a node.
pub(crate) fn check_online_call(
    cx: &mut StepContext<'_>,
    resource: ResourceId,
    node: NodeId,
) -> Result<(), Reason> {
    let Some(group) = cx.estate.availability_group(resource) else {
        let stopped = cx.world.replication.stopped_instances.get(resource);
        return if stopped.is_some_and(|nodes| nodes.contains(node)) {
            Err(Reason::InstanceDoesNotRun)
        } else {
            Ok(())
        };
    };
    let view = availability_group_view(cx, group);
    let result = view.check_may_come_online(node);
    let is_unstated = |replica: ReplicaId| {
        let decides =
            result == Err(Reason::SystemLacksPermissions) || result.is_ok() && replica != view.primary();
        decides && cx.estate.replicas[replica].missing_permissions.is_none()
    };
    if view.replica_on_node(node).is_some_and(is_unstated) {
        cx.note_assumption(Assumption::SystemPermissions);
    }
    result.map(|_| ())
}

/// Returns how long the Online call of an availability group waits for an instance that does not respond
/// (`observed:O-036`).
pub(crate) fn online_call_timeout(cx: &mut StepContext<'_>, resource: ResourceId) -> Option<Millis> {
    let is_starting = cx.world.resources[resource].state == ResourceState::OnlinePending;
    (is_starting && cx.estate.availability_group(resource).is_some())
        .then(|| cx.assumed_duration(Assumption::FrozenFailoverDelay))
}

/// Mirrors a crash or hang of the SQL Server instance onto the availability group's resource. Restarting the
/// resource does not end a hang.
pub(super) fn monitor_primary_instance(cx: &mut StepContext<'_>, group: &AvailabilityGroup) {
    let state = cx.world.resources[group.resource].state;
    if state != ResourceState::Online {
        interrupt_catalog_packages(cx, group);
    }
    if (state == ResourceState::Online || state.is_pending())
        && cx.world.is_alive(availability_group_view(cx, group).owner_node())
    {
        copy_instance_health_to_resource(cx, group);
    }
}

fn copy_instance_health_to_resource(cx: &mut StepContext<'_>, group: &AvailabilityGroup) {
    let (resource, view) = (group.resource, availability_group_view(cx, group));
    let replica =
        view.replica_on_node(view.owner_node()).filter(|replica| view.is_instance_running(*replica));
    let hangs = replica.is_some_and(|replica| view.is_instance_hung(replica));
    let (now, state) = (cx.world.now, cx.world.resources[resource]);
    if hangs && !state.diagnostics.hung {
        let interval = cx.estate.resources[resource].sql_health().map(|health| health.repeat_interval());
        cx.world.resources[resource].diagnostics.hang(state.since, interval.unwrap_or_default(), now);
        if state.state == ResourceState::Online {
            lease::stop_lease_renewal(cx, resource);
        }
        health::reschedule_health_check(cx, resource);
    } else if !hangs && state.diagnostics.hung {
        cx.world.resources[resource].diagnostics.recover(now);
        lease::resume_lease_renewal(cx, resource);
        health::reschedule_health_check(cx, resource);
        pending::complete_stalled_call(cx, resource);
    }
    let state = &cx.world.resources[resource];
    if replica.is_none()
        && !state.broken
        && !matches!(state.state, ResourceState::Failed | ResourceState::Offline)
    {
        health::mark_crashed(cx, resource);
    }
}

/// Interrupts the SSIS catalog's packages, because its database has gone offline (`ag:AG-110`).
fn interrupt_catalog_packages(cx: &mut StepContext<'_>, group: &AvailabilityGroup) {
    if cx.world.running.is_empty() || !group.has_ssisdb() {
        return;
    }
    let estate = cx.estate;
    let hosts = |service| {
        group
            .replicas
            .iter()
            .any(|one| estate.replicas[*one].instance == ReplicaInstance::StandAlone(service))
    };
    for number in 0..cx.world.running.len() {
        if let Some(run) = cx.world.running[number].take_if(|run| hosts(run.service)) {
            let what = RecordKind::PackageLost { package: run.package, since: run.since };
            cx.record(Some(estate.services[run.service].node), what, Reason::CatalogWentOffline);
        }
    }
}

/// Clears the record of crashed SQL Server instances whose machine or service has been restarted, for
/// availability groups without listed replicas.
pub(super) fn forget_crashes_of_restarted_instances(cx: &mut StepContext<'_>) {
    if cx.world.replication.stopped_instances.is_empty() {
        return;
    }

    let (estate, mut stopped) = (cx.estate, std::mem::take(&mut cx.world.replication.stopped_instances));
    let stays_down = |node: &NodeId| {
        let mut services = estate.stand_alone_instances_on(*node).peekable();
        let runs = services.peek().is_some() && services.all(|service| cx.world.services[service].is_some());
        cx.world.nodes[*node].machine == Machine::On && !runs
    };
    stopped.retain(|_, nodes| {
        *nodes = nodes.iter().filter(stays_down).collect();
        !nodes.is_empty()
    });
    cx.world.replication.stopped_instances = stopped;
}
