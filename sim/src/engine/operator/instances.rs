//! Applies script commands that kill, hang or start a service to availability groups. A command on a group
//! applies to the SQL Server instance of its primary. If the estate lists no replicas, a command on a node's
//! SQL Server instance applies to the groups on that node.

use super::faults;
use crate::decisions::start_failures;
use crate::engine::context::StepContext;
use crate::engine::resources::replicas::{availability_group_view, group_of_replica};
use crate::engine::resources::{health, packages, services};
use crate::history::record::{Object, RecordKind};
use crate::model::availability_group::ReplicaInstance;
use crate::model::ids::{NodeId, PackageId, ReplicaId, ResourceId, ServiceId};
use crate::model::scenario::{Fault, ServiceTarget};
use crate::model::service::ServiceKind;
use crate::model::time::Millis;
use crate::model::verb::Verb;
use crate::world::reason::Reason;
use crate::world::{Machine, ResourceState};

fn instance_of_replica(cx: &StepContext<'_>, replica: ReplicaId) -> ServiceTarget {
    match cx.estate.replicas[replica].instance {
        ReplicaInstance::StandAlone(service) => ServiceTarget::Service(service),
        ReplicaInstance::Clustered(resource) => ServiceTarget::Resource(resource),
    }
}

/// Returns the primary replica, if a command's target is an availability group with listed replicas.
fn targeted_primary_replica(cx: &StepContext<'_>, target: ServiceTarget) -> Option<ReplicaId> {
    let ServiceTarget::Resource(resource) = target else { return None };
    cx.estate.availability_group(resource).map(|group| availability_group_view(cx, group).primary())
}

/// Returns the availability groups without listed replicas that a SQL Server service may host.
fn groups_with_unlisted_replicas(cx: &StepContext<'_>, service: ServiceId) -> Vec<ResourceId> {
    let (estate, info) = (cx.estate, &cx.estate.services[service]);
    if !matches!(info.kind, ServiceKind::SqlServer { .. })
        || !estate.stand_alone_instances_on(info.node).any(|one| one == service)
    {
        return Vec::new();
    }
    let may_run_on_node = |resource: &ResourceId| {
        let candidate = &estate.resources[*resource];
        candidate.is_availability_group()
            && candidate.possible_owners.contains(info.node)
            && estate.availability_group(*resource).is_none()
    };
    estate.resources.ids().filter(may_run_on_node).collect()
}

fn is_resource_active_on(cx: &StepContext<'_>, resource: ResourceId, node: NodeId) -> bool {
    let state = cx.world.resources[resource].state;
    cx.world.owner_of(cx.estate, resource) == node && (state == ResourceState::Online || state.is_pending())
}

/// Crashes the process of a service or resource. The cluster never restarts the SQL Server instance of a
/// replica (`ag:AG-31`).
pub(crate) fn kill_process(cx: &mut StepContext<'_>, target: ServiceTarget) {
    match targeted_primary_replica(cx, target).map_or(target, |primary| instance_of_replica(cx, primary)) {
        ServiceTarget::Resource(resource) if cx.estate.resources[resource].is_availability_group() => {
            let node = cx.world.owner_of(cx.estate, resource);
            let is_online = cx.world.resources[resource].state == ResourceState::Online;
            match cx
                .estate
                .stand_alone_instances_on(node)
                .find(|service| is_online && cx.world.services[*service].is_some())
            {
                Some(service) => kill_process(cx, ServiceTarget::Service(service)),
                None => {
                    if is_online {
                        cx.world.replication.stopped_instances.entry(resource).insert(node);
                    }
                    services::kill_service(cx, target);
                }
            }
        }
        ServiceTarget::Service(service) if cx.world.services[service].is_some() => {
            services::kill_service(cx, ServiceTarget::Service(service));
            let node = cx.estate.services[service].node;
            for resource in groups_with_unlisted_replicas(cx, service) {
                cx.world.replication.stopped_instances.entry(resource).insert(node);
                if is_resource_active_on(cx, resource, node) {
                    cx.world.resources[resource].diagnostics.hung = false;
                    health::mark_crashed(cx, resource);
                }
            }
        }
        other => services::kill_service(cx, other),
    }
}

/// Starts a stopped service, like `Start-Service`. For an availability group, it starts every stopped SQL
/// Server instance.
pub(crate) fn start_service(cx: &mut StepContext<'_>, target: ServiceTarget) {
    let estate = cx.estate;
    let (stopped, object): (Vec<ServiceId>, _) = match target {
        ServiceTarget::Service(service) => (vec![service], Object::Service(service)),
        ServiceTarget::Resource(resource) => {
            (stand_alone_instances_of(cx, resource), Object::Resource(resource))
        }
    };
    let mut result = match target {
        ServiceTarget::Resource(resource)
            if cx.world.replication.stopped_instances.take(resource).is_some() =>
        {
            Ok(())
        }
        _ => Err(Reason::AlreadyInThatState),
    };
    for service in stopped {
        let info = &estate.services[service];
        result = result.or(match cx.world.services[service] {
            Some(_) => Err(Reason::AlreadyInThatState),
            None if cx.world.nodes[info.node].machine != Machine::On => Err(Reason::MachineIsOff),
            None => start_failures::check_service_start(info)
                .map(|()| services::start_service_outside_cluster(cx, service, Reason::Script)),
        });
    }
    if let Err(reason) = result {
        cx.record(
            cx.current_node_of_object(object),
            RecordKind::Refused { verb: Verb::ServiceStart, object },
            reason,
        );
    }
}

/// Returns the stand-alone SQL Server services of an availability group, which the cluster does not start.
fn stand_alone_instances_of(cx: &StepContext<'_>, resource: ResourceId) -> Vec<ServiceId> {
    let estate = cx.estate;
    let Some(group) = estate.availability_group(resource) else {
        let stopped = cx.world.replication.stopped_instances.get(resource).copied().unwrap_or_default();
        return stopped.iter().flat_map(|node| estate.stand_alone_instances_on(node)).collect();
    };
    let stand_alone = |replica: &ReplicaId| match estate.replicas[*replica].instance {
        ReplicaInstance::StandAlone(service) => Some(service),
        ReplicaInstance::Clustered(_) => None,
    };
    group.replicas.iter().filter_map(stand_alone).collect()
}

/// Makes the process of a service or resource stop responding. For an availability group, that is the SQL
/// Server instance of its primary.
pub(crate) fn hang_process(cx: &mut StepContext<'_>, target: ServiceTarget) {
    if let Some(primary) = targeted_primary_replica(cx, target) {
        faults::begin_fault(cx, Fault::ServiceHang(instance_of_replica(cx, primary)));
        let group = group_of_replica(cx, primary);
        cx.world.replica_mut(primary).hung_as_primary =
            availability_group_view(cx, group).is_instance_hung(primary);
        return;
    }
    faults::begin_fault(cx, Fault::ServiceHang(target));
    for resource in active_groups_with_unlisted_replicas(cx, target) {
        faults::begin_fault(cx, Fault::ServiceHang(ServiceTarget::Resource(resource)));
    }
}

/// Ends the hang of a process. The instance that hung as the primary may be a secondary by now.
pub(crate) fn end_process_hang(cx: &mut StepContext<'_>, target: ServiceTarget) {
    if let Some(primary) = targeted_primary_replica(cx, target) {
        let group = group_of_replica(cx, primary);
        let hung =
            group.replicas.iter().copied().filter(|replica| cx.world.replica(*replica).hung_as_primary);
        if let Some(replica) = hung.min_by_key(|replica| *replica == primary) {
            cx.world.replica_mut(replica).hung_as_primary = false;
            faults::end_fault(cx, Fault::ServiceHang(instance_of_replica(cx, replica)));
        }
        return;
    }
    faults::end_fault(cx, Fault::ServiceHang(target));
    for resource in active_groups_with_unlisted_replicas(cx, target) {
        faults::end_fault(cx, Fault::ServiceHang(ServiceTarget::Resource(resource)));
    }
}

fn active_groups_with_unlisted_replicas(cx: &StepContext<'_>, target: ServiceTarget) -> Vec<ResourceId> {
    let ServiceTarget::Service(service) = target else { return Vec::new() };
    let mut groups = groups_with_unlisted_replicas(cx, service);
    let (node, runs) = (cx.estate.services[service].node, cx.world.services[service].is_some());
    groups.retain(|resource| runs && is_resource_active_on(cx, *resource, node));
    groups
}

/// Starts an SSIS package. A package in the SSIS catalog runs on the primary of the availability group with
/// SSISDB (`ag:AG-110`).
pub(crate) fn run_package(
    cx: &mut StepContext<'_>,
    target: ServiceTarget,
    package: PackageId,
    lasts: Millis,
) {
    let catalog = targeted_primary_replica(cx, target).filter(|primary| {
        let group = group_of_replica(cx, *primary);
        group.has_ssisdb() && cx.world.serving(cx.estate, group.resource)
    });
    packages::start_package(
        cx,
        catalog.map_or(target, |primary| instance_of_replica(cx, primary)),
        package,
        lasts,
    );
}
