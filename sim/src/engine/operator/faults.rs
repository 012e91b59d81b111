//! Starts and ends the persistent faults of a script.

use crate::engine::context::StepContext;
use crate::engine::membership::{forming, freeze, hangs};
use crate::engine::resources::replicas::availability_group_view;
use crate::engine::resources::{failure, health, lease, pending, services};
use crate::history::record::{Object, RecordKind};
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Fault, ServiceTarget};
use crate::model::verb::Verb;
use crate::world::Machine;
use crate::world::ResourceState;
use crate::world::reason::Reason;

pub(crate) fn begin_fault(cx: &mut StepContext<'_>, fault: Fault) {
    match fault {
        _ if !fault_fits_resource_type(cx, fault) => record_refused_fault(cx, fault, Reason::WrongType),
        Fault::ServiceHang(target) => hang_service(cx, fault, target),
        Fault::ClusterServiceHang(node) => hangs::hang_cluster_service(cx, node),
        Fault::DllHang(_) | Fault::NodeHang(_) if is_fault_active(cx, fault) => {
            record_refused_fault(cx, fault, Reason::AlreadyInThatState);
        }
        Fault::NodeHang(node) if cx.world.nodes[node].machine != Machine::On => {
            record_refused_fault(cx, fault, Reason::MachineIsOff);
        }
        _ => set_fault_active(cx, fault, true),
    }
}

/// Takes a database away from the primary. Only with `DB_FAILOVER` and a partner that is ready does the
/// cluster learn of it (`ag:AG-17`).
pub(crate) fn lose_database(cx: &mut StepContext<'_>, resource: ResourceId) {
    let group =
        cx.estate.availability_group(resource).expect("the verb is read only for a group with replicas");
    let view = availability_group_view(cx, group);
    let primary = view.primary();
    if !view.has_active_primary() {
        let refusal = RecordKind::Refused { verb: Verb::DatabaseLoss, object: Object::Resource(resource) };
        return cx.record(Some(view.owner_node()), refusal, Reason::NothingRuns);
    }
    cx.world.replica_mut(primary).has_lost_database = true;
    if availability_group_view(cx, group).gives_way_for_lost_database(primary) {
        failure::fail_resource(cx, resource, Reason::DatabaseNotOnline);
    }
}

/// Returns whether the resource is of a type that can have the fault.
fn fault_fits_resource_type(cx: &StepContext<'_>, fault: Fault) -> bool {
    let kind = |resource: ResourceId| &cx.estate.resources[resource].kind;
    match fault {
        Fault::DiskPathLoss { disk, .. } | Fault::DiskCorrupt(disk) => {
            matches!(kind(disk), ResourceKind::PhysicalDisk)
        }
        Fault::IpConflict(address) => matches!(kind(address), ResourceKind::IpAddress { .. }),
        _ => true,
    }
}

/// Ends a fault. It does nothing if the fault was refused, or has already ended with its process.
pub(crate) fn end_fault(cx: &mut StepContext<'_>, fault: Fault) {
    if !is_fault_active(cx, fault) {
        return;
    }
    let (object, node) = fault.target();
    let node = node.or_else(|| cx.current_node_of_object(object));
    cx.record(node, RecordKind::FaultEnded { verb: fault.verb(), object }, Reason::Script);
    match fault {
        Fault::ServiceHang(target) => end_service_hang(cx, target),
        Fault::ClusterServiceHang(node) => hangs::end_cluster_service_hang(cx, node),
        _ => set_fault_active(cx, fault, false),
    }
    // The fault may have kept waiting nodes from the witness.
    forming::try_form_cluster(cx);
}

fn is_fault_active(cx: &StepContext<'_>, fault: Fault) -> bool {
    let faults = |resource: ResourceId| &cx.world.resources[resource].faults;
    match fault {
        Fault::ServiceHang(target) => match services::resolve_service_target(cx, target) {
            (Some(service), _) => cx.world.services[service].is_some_and(|running| running.hung),
            (None, resource) => {
                resource.is_some_and(|resource| cx.world.resources[resource].diagnostics.hung)
            }
        },
        Fault::ClusterServiceHang(node) => cx.world.nodes[node].hung,
        Fault::DllHang(resource) => faults(resource).dll_hangs.is_some(),
        Fault::DiskPathLoss { disk, node: Some(node) } => faults(disk).no_path.contains(node),
        Fault::DiskPathLoss { disk, node: None } => !faults(disk).no_path.is_empty(),
        Fault::DiskCorrupt(disk) => faults(disk).corrupt,
        Fault::IpConflict(address) => faults(address).address_in_use,
        Fault::NodeHang(node) => cx.world.links.frozen_nodes.contains(node),
        Fault::DnsLoss => cx.world.dns_lost,
        Fault::AdLoss => cx.world.ad_lost,
    }
}

fn record_refused_fault(cx: &mut StepContext<'_>, fault: Fault, reason: Reason) {
    let (object, node) = fault.target();
    let node = node.or_else(|| cx.current_node_of_object(object));
    cx.record(node, RecordKind::Refused { verb: fault.verb(), object }, reason);
}

fn set_fault_active(cx: &mut StepContext<'_>, fault: Fault, active: bool) {
    let now = cx.world.now;
    match fault {
        Fault::DllHang(resource) => {
            cx.world.resources[resource].faults.dll_hangs = active.then_some(now);
            health::reschedule_health_check(cx, resource);
        }
        Fault::DiskPathLoss { disk, node } => {
            let nodes = node.map_or(cx.estate.cluster.all_nodes(), |node| NodeSet::from_iter([node]));
            let lost = &mut cx.world.resources[disk].faults.no_path;
            *lost = if active { lost.union(nodes) } else { lost.difference(nodes) };
            health::reschedule_health_check(cx, disk);
        }
        Fault::DiskCorrupt(disk) => {
            cx.world.resources[disk].faults.corrupt = active;
            health::reschedule_health_check(cx, disk);
        }
        Fault::IpConflict(address) => cx.world.resources[address].faults.address_in_use = active,
        Fault::NodeHang(node) if active => freeze::freeze_machine(cx, node),
        Fault::NodeHang(node) => freeze::unfreeze_machine(cx, node),
        Fault::DnsLoss => cx.world.dns_lost = active,
        Fault::AdLoss => cx.world.ad_lost = active,
        Fault::ServiceHang(_) | Fault::ClusterServiceHang(_) => {
            unreachable!("a hang has its own beginning and end")
        }
    }
}

/// Makes a service's process stop responding (`wsfc:W-GS-03`, `W-SQL-01`).
fn hang_service(cx: &mut StepContext<'_>, fault: Fault, target: ServiceTarget) {
    match services::resolve_service_target(cx, target) {
        (Some(service), _) => match &mut cx.world.services[service] {
            Some(running) => running.hung = true,
            None => record_refused_fault(cx, fault, Reason::ServiceDoesNotRun),
        },
        (None, Some(resource)) if is_resource_running(cx, resource) => {
            let now = cx.world.now;
            let state = &mut cx.world.resources[resource];
            let interval = cx.estate.resources[resource].sql_health().map(|health| health.repeat_interval());
            state.diagnostics.hang(state.since, interval.unwrap_or_default(), now);
            lease::stop_lease_renewal(cx, resource);
            health::reschedule_health_check(cx, resource);
        }
        _ => record_refused_fault(cx, fault, Reason::ServiceDoesNotRun),
    }
}

fn is_resource_running(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let state = cx.world.resources[resource].state;
    state == ResourceState::Online || state.is_pending()
}

fn end_service_hang(cx: &mut StepContext<'_>, target: ServiceTarget) {
    let now = cx.world.now;
    let (service, resource) = services::resolve_service_target(cx, target);
    let running = service.and_then(|service| cx.world.services[service].as_mut());
    let by = running.and_then(|running| {
        running.hung = false;
        running.by
    });
    if let (None, Some(resource)) = (service, resource)
        && cx.world.resources[resource].diagnostics.hung
    {
        cx.world.resources[resource].diagnostics.recover(now);
        lease::resume_lease_renewal(cx, resource);
        health::reschedule_health_check(cx, resource);
    }
    if let Some(resource) = by.or(resource) {
        pending::complete_stalled_call(cx, resource);
    }
}
