//! Starts and ends the persistent faults of a script.

use crate::engine::context::StepContext;
use crate::engine::membership::{forming, freeze, hangs};
use crate::engine::resources::{health, lease, pending, services};
use crate::history::record::RecordKind;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Fault, ServiceTarget};
use crate::world::Machine;
use crate::world::ResourceState;
use crate::world::reason::Reason;

pub(crate) fn begin(cx: &mut StepContext<'_>, fault: Fault) {
    match fault {
        _ if !fits_resource_type(cx, fault) => refuse(cx, fault, Reason::WrongType),
        Fault::ServiceHang(target) => hang(cx, fault, target),
        Fault::ClusterServiceHang(node) => hangs::hang(cx, node),
        Fault::DllHang(_) | Fault::NodeHang(_) if is_active(cx, fault) => {
            refuse(cx, fault, Reason::AlreadyInThatState);
        }
        Fault::NodeHang(node) if cx.world.nodes[node].machine != Machine::On => {
            refuse(cx, fault, Reason::MachineIsOff);
        }
        _ => set(cx, fault, true),
    }
}

/// Whether the resource is of a type that can have the fault.
fn fits_resource_type(cx: &StepContext<'_>, fault: Fault) -> bool {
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
pub(crate) fn end(cx: &mut StepContext<'_>, fault: Fault) {
    if !is_active(cx, fault) {
        return;
    }
    let (object, node) = fault.target();
    let node = node.or_else(|| cx.node_of(object));
    cx.record(node, RecordKind::FaultEnded { verb: fault.verb(), object }, Reason::Script);
    match fault {
        Fault::ServiceHang(target) => recover(cx, target),
        Fault::ClusterServiceHang(node) => hangs::end_hang(cx, node),
        _ => set(cx, fault, false),
    }
    // The fault may have kept waiting nodes from the witness.
    forming::try_to_form(cx);
}

fn is_active(cx: &StepContext<'_>, fault: Fault) -> bool {
    let faults = |resource: ResourceId| &cx.world.resources[resource].faults;
    match fault {
        Fault::ServiceHang(target) => match services::resolve(cx, target) {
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
        Fault::NodeHang(node) => cx.world.links.frozen.contains(node),
        Fault::DnsLoss => cx.world.dns_lost,
        Fault::AdLoss => cx.world.ad_lost,
    }
}

fn refuse(cx: &mut StepContext<'_>, fault: Fault, reason: Reason) {
    let (object, node) = fault.target();
    let node = node.or_else(|| cx.node_of(object));
    cx.record(node, RecordKind::Refused { verb: fault.verb(), object }, reason);
}

fn set(cx: &mut StepContext<'_>, fault: Fault, on: bool) {
    let now = cx.world.now;
    match fault {
        Fault::DllHang(resource) => {
            cx.world.resources[resource].faults.dll_hangs = on.then_some(now);
            health::recheck(cx, resource);
        }
        Fault::DiskPathLoss { disk, node } => {
            let nodes = node.map_or(cx.estate.cluster.all_nodes(), |node| NodeSet::from_iter([node]));
            let lost = &mut cx.world.resources[disk].faults.no_path;
            *lost = if on { lost.union(nodes) } else { lost.difference(nodes) };
            health::recheck(cx, disk);
        }
        Fault::DiskCorrupt(disk) => {
            cx.world.resources[disk].faults.corrupt = on;
            health::recheck(cx, disk);
        }
        Fault::IpConflict(address) => cx.world.resources[address].faults.address_in_use = on,
        Fault::NodeHang(node) if on => freeze::freeze(cx, node),
        Fault::NodeHang(node) => freeze::thaw(cx, node),
        Fault::DnsLoss => cx.world.dns_lost = on,
        Fault::AdLoss => cx.world.ad_lost = on,
        Fault::ServiceHang(_) | Fault::ClusterServiceHang(_) => {
            unreachable!("a hang has its own beginning and end")
        }
    }
}

/// Makes a service's process stop responding (`wsfc:W-GS-03`, `W-SQL-01`).
fn hang(cx: &mut StepContext<'_>, fault: Fault, target: ServiceTarget) {
    match services::resolve(cx, target) {
        (Some(service), _) => match &mut cx.world.services[service] {
            Some(running) => running.hung = true,
            None => refuse(cx, fault, Reason::ServiceDoesNotRun),
        },
        (None, Some(resource)) if runs(cx, resource) => {
            let now = cx.world.now;
            let state = &mut cx.world.resources[resource];
            let interval = cx.estate.resources[resource].sql_health().map(|health| health.repeat_interval());
            state.diagnostics.hang(state.since, interval.unwrap_or_default(), now);
            lease::stop_renewing(cx, resource);
            health::recheck(cx, resource);
        }
        _ => refuse(cx, fault, Reason::ServiceDoesNotRun),
    }
}

fn runs(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let state = cx.world.resources[resource].state;
    state == ResourceState::Online || state.is_pending()
}

fn recover(cx: &mut StepContext<'_>, target: ServiceTarget) {
    let now = cx.world.now;
    let (service, resource) = services::resolve(cx, target);
    let running = service.and_then(|service| cx.world.services[service].as_mut());
    let by = running.and_then(|running| {
        running.hung = false;
        running.by
    });
    if let (None, Some(resource)) = (service, resource)
        && cx.world.resources[resource].diagnostics.hung
    {
        cx.world.resources[resource].diagnostics.recover(now);
        lease::renew(cx, resource);
        health::recheck(cx, resource);
    }
    if let Some(resource) = by.or(resource) {
        pending::complete_stalled(cx, resource);
    }
}
