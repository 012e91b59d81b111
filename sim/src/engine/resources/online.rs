//! Brings resources online in dependency order, and decides whether and when each start succeeds
//! (`wsfc:W-DEP-03`, `W-RES-02`).

use super::{checkpoints, failure, health, offline, pending, restart, services};
use crate::decisions::{quorum, start_failures};
use crate::engine::context::{LayerNotification, StepContext};
use crate::history::record::RecordKind;
use crate::model::assumptions::{Assumption, assumed};
use crate::model::ids::*;
use crate::model::network::NetworkRole;
use crate::model::resource::ResourceKind;
use crate::model::time::Millis;
use crate::world::choices::ChoicePoint;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, ResourceState};

/// Starts every resource of a group that is meant to be online and has its dependencies (`wsfc:W-DEP-03`). A
/// start that fails at once can unblock another resource, so this repeats until nothing starts.
pub(crate) fn start_group_resources(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    want_needed_addresses(cx, group);
    while start_ready_resources(cx, group, &cx.estate.groups[group].resources, reason) {}
}

/// A name that is meant to be online takes one of its alternative addresses along, even one that was added
/// for another subnet and never started (MS-CMRP 3.1.4.2.18).
fn want_needed_addresses(cx: &mut StepContext<'_>, group: GroupId) {
    let estate = cx.estate;
    let owner = cx.world.groups[group].owner;
    for &name in &estate.groups[group].resources {
        for part in estate.resources[name].depends_on.alternatives() {
            let local = || part.any_of.iter().copied().filter(|one| !estate.is_outside_subnet(*one, owner));
            if is_resource_waiting_to_start(cx, name)
                && local().count() < part.any_of.len()
                && local().all(|one| !cx.world.resources[one].wanted)
                && let Some(address) = local().next()
            {
                cx.world.resources[address].wanted = true;
            }
        }
    }
}

/// Starts the dependents of a resource that has come online, and anything that those unblock at once.
fn bring_dependents_online(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    if start_ready_resources(cx, info.group, &info.dependents, Reason::ProvidersOnline) {
        start_group_resources(cx, info.group, Reason::ProvidersOnline);
    }
}

/// Starts those of `resources` that can start. Returns whether one of them failed at once or stayed offline.
fn start_ready_resources(
    cx: &mut StepContext<'_>,
    group: GroupId,
    resources: &[ResourceId],
    reason: Reason,
) -> bool {
    let owner = cx.world.groups[group].owner;
    let mut settled = false;
    for resource in resources {
        let can_start = is_resource_waiting_to_start(cx, *resource)
            && offline::dependencies_stay_online(cx, *resource)
            && may_run_on_owner(cx, *resource)
            && are_dependency_alternatives_settled(cx, *resource);
        if can_start {
            start(cx, *resource, reason);
            if cx.world.groups[group].owner != owner {
                return false; // A failed start has moved the group; it comes online on its new owner.
            }
            settled |= !cx.world.resources[*resource].state.is_pending();
        }
    }
    settled
}

/// Returns whether a resource could start on its group's owner, ignoring its dependencies.
pub(crate) fn may_resource_start(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    is_resource_waiting_to_start(cx, resource) && may_run_on_owner(cx, resource)
}

/// Returns whether a resource is waiting to start: it is meant to be online, is Offline (or Failed without a
/// pending restart), and is not left Failed by its restart policy, held back from starting, or marked to go
/// offline.
fn is_resource_waiting_to_start(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let state = &cx.world.resources[resource];
    let failed_and_released = state.state == ResourceState::Failed && state.timer.is_none();
    (state.state == ResourceState::Offline || failed_and_released)
        && state.wanted
        && !state.parked
        && !state.held
        && !state.going_down
}

/// Returns whether the group and its owner node allow a resource to start: the group is not moving, waiting
/// or blocked, and the node is a running member, a possible owner and not paused.
fn may_run_on_owner(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    let info = &cx.estate.resources[resource];
    let group = &cx.world.groups[info.group];
    let node = &cx.world.nodes[group.owner];
    group.moving.is_none()
        && !group.arriving
        && !cx.world.waiting.has(info.group)
        && !cx.world.blocked.has(info.group)
        && node.cluster == ClusterService::Member
        && cx.world.view.contains(group.owner)
        && !cx.estate.bars_role(resource, group.owner)
        && !restart::is_blocked_by_pause(cx, resource)
}

/// Returns whether a resource with an OR dependency may start now, rather than wait for the resources of that
/// dependency that are still starting (`wsfc:W-DEP-04`).
fn are_dependency_alternatives_settled(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    let is_starting =
        |provider: &ResourceId| cx.world.resources[*provider].state == ResourceState::OnlinePending;
    let unsettled = cx.estate.resources[resource]
        .depends_on
        .alternatives()
        .any(|part| part.any_of.iter().any(is_starting));
    !unsettled || !cx.assumes(assumed::OrWait::Settle)
}

/// Starts a resource: restores its registry checkpoints, then calls Online on its DLL (`wsfc:W-CHK-04`,
/// `W-GS-02`).
pub(crate) fn start(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    let owner = cx.world.owner_of(cx.estate, resource);
    if skip_other_subnet_address(cx, resource, owner) {
        return;
    }
    checkpoints::restore_checkpoints(cx, resource, owner);
    cx.set_resource_state(resource, ResourceState::OnlinePending, reason);
    if is_witness(cx, resource) && cx.world.witness_is_lost() {
        cx.notify_upper_layers(LayerNotification::WitnessFailed);
        cx.world.resources[resource].parked = true;
        return cx.set_resource_state(resource, ResourceState::Failed, quorum::witness_loss_reason(cx.world));
    }
    let own_monitor = cx.estate.resources[resource].separate_monitor;
    if cx.world.resources[resource].own_monitor != own_monitor {
        cx.world.resources[resource].own_monitor = own_monitor;
    }
    let call_returns = cx.world.resources[resource].faults.dll_hangs.is_none();
    if call_returns && let Err(refusal) = check_online_call(cx, resource, owner) {
        return failure::fail_and_apply_restart_policy(cx, resource, refusal);
    }
    let (arbitration_time, time) = arbitration_and_online_times(cx, resource);
    pending::begin_dll_call(cx, resource, None, arbitration_time + time, Event::OnlineCompleted(resource));
}

/// Runs the checks that make an Online call fail immediately, and starts the service of a Generic Service
/// (`wsfc:W-GS-02`, `W-DISK-03`).
fn check_online_call(cx: &mut StepContext<'_>, resource: ResourceId, owner: NodeId) -> Result<(), Reason> {
    if let Some(defect) = start_failures::misconfiguration_reason(cx.estate, cx.world, resource) {
        return Err(defect);
    }
    match cx.estate.resources[resource].kind {
        ResourceKind::GenericService { .. } => services::start_service_for_resource(cx, resource, owner),
        ResourceKind::PhysicalDisk if cx.world.lacks_path(cx.estate, resource) => Err(Reason::DiskMissing),
        ResourceKind::IpAddress { .. }
            if cx.estate.resources[resource].nodes_in_other_subnets.contains(owner) =>
        {
            Err(Reason::NoInterface)
        }
        ResourceKind::IpAddress { network: Some(network) } => check_address_network(cx, network, owner),
        ResourceKind::IpAddress { network: None } => {
            let tries =
                || cx.estate.cluster.networks.ids().map(|network| check_address_network(cx, network, owner));
            tries()
                .find(Result::is_ok)
                .or_else(|| tries().find(|tried| *tried == Err(Reason::InterfaceFailed)))
                .unwrap_or(Err(Reason::NetworkNotForClients))
        }
        ResourceKind::AvailabilityGroup => super::replicas::instance::check_online_call(cx, resource, owner),
        ResourceKind::SqlServer { .. } if super::shared_volumes::lacks_volume(cx, resource) => {
            Err(Reason::SharedVolumeLost)
        }
        _ => Ok(()),
    }
}

/// Checks that an IP address is in a client network in which its node has a working adapter (`wsfc:W-IP-01`,
/// `W-IP-02`).
fn check_address_network(cx: &StepContext<'_>, network: NetworkId, owner: NodeId) -> Result<(), Reason> {
    let cluster = &cx.estate.cluster;
    match &cluster.networks[network] {
        info if info.role != NetworkRole::ClusterAndClient => Err(Reason::NetworkNotForClients),
        info if !info.nodes.contains(owner) => Err(Reason::NoInterface),
        _ if cx.world.networks[network].failed.contains(owner)
            && !is_regrouping_without_network(cx, owner) =>
        {
            Err(Reason::InterfaceFailed)
        }
        _ => Ok(()),
    }
}

/// Returns whether a node has just lost its last network adapter, and the membership protocol (regroup) has
/// not yet settled the states of its interfaces. A resource's Online call is then assumed to take its normal
/// time, and to fail only if the adapter is still missing at the end.
fn is_regrouping_without_network(cx: &StepContext<'_>, node: NodeId) -> bool {
    let mut own = cx.estate.cluster.networks.pairs().filter(|(_, network)| network.nodes.contains(node));
    own.all(|(network, _)| cx.world.networks[network].failed.contains(node))
        && cx.world.queue.has(|event| matches!(event, Event::RegroupSettled(_) | Event::WitnessArbitrated(_)))
}

/// Leaves an IP address offline if its owner node is not in its network, and each of its dependents has
/// another resource in an OR dependency. Returns whether it did (`wsfc:W-DEP-06`).
fn skip_other_subnet_address(cx: &mut StepContext<'_>, resource: ResourceId, owner: NodeId) -> bool {
    let address = &cx.estate.resources[resource];
    let ResourceKind::IpAddress { network } = address.kind else { return false };
    let no_interface = address.nodes_in_other_subnets.contains(owner)
        || network
            .is_some_and(|network| check_address_network(cx, network, owner) == Err(Reason::NoInterface));
    let stays =
        (no_interface || !address.possible_owners.contains(owner)) && cx.estate.is_alternative(resource);
    if stays {
        cx.world.resources[resource].parked = true;
        cx.record(
            Some(owner),
            RecordKind::AddressLeftOffline { resource },
            if no_interface { Reason::NoInterface } else { Reason::TargetNotEligible },
        );
    }
    stays
}

/// Returns the reason, if any, why an Online call fails when it would have completed (`wsfc:W-DISK-03`,
/// `W-IP-01`, `W-NN-01`).
fn online_call_failure_reason(cx: &StepContext<'_>, resource: ResourceId) -> Option<Reason> {
    let faults = &cx.world.resources[resource].faults;
    match cx.estate.resources[resource].kind {
        _ if cx.world.resources[resource].broken => Some(Reason::ServiceEndedWhileStarting),
        _ if !cx.world.are_dependencies_online(cx.estate, resource) => Some(Reason::ProviderLost),
        ResourceKind::PhysicalDisk if cx.world.lacks_path(cx.estate, resource) => Some(Reason::DiskMissing),
        ResourceKind::PhysicalDisk if faults.corrupt => Some(Reason::FileSystemCorrupt),
        ResourceKind::IpAddress { .. } if cx.world.lacks_interface(cx.estate, resource) => {
            Some(Reason::InterfaceFailed)
        }
        ResourceKind::IpAddress { .. } if faults.address_in_use => Some(Reason::AddressInUse),
        ResourceKind::NetworkName { .. } if cx.world.ad_lost => Some(Reason::NoDomainController),
        _ => start_failures::find_address_name_or_volume_conflict(cx.estate, cx.world, resource)
            .map(|(_, reason)| reason),
    }
}

pub(crate) fn is_witness(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    cx.estate.cluster.witness.is_some_and(|witness| witness.resource == resource)
}

/// Returns the arbitration time for a disk taken from a lost owner, and the resource's own online time.
fn arbitration_and_online_times(cx: &mut StepContext<'_>, resource: ResourceId) -> (Millis, Millis) {
    let info = &cx.estate.resources[resource];
    let arbitration_time = match cx.world.resources[resource].seized && !is_witness(cx, resource) {
        true => cx.assumed_duration(Assumption::DiskChallengeWait),
        false => Millis::ZERO,
    };
    (arbitration_time, cx.draw_duration_for_role(info.group, ChoicePoint::OnlineTime, info.online_time))
}

pub(crate) fn on_online_completed(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    if cx.world.is_hung(cx.estate, resource) {
        return pending::stall_pending_call(cx, resource);
    }
    if let Some(refusal) = online_call_failure_reason(cx, resource) {
        return failure::fail_resource(cx, resource, refusal);
    }
    let challenge = match cx.world.resources[resource].seized {
        true if info.is_disk() && !is_witness(cx, resource) => {
            cx.estate.assumptions.time(Assumption::DiskChallengeWait)
        }
        _ => Millis::ZERO,
    };
    let reason = Reason::OnlineTook { challenge, time: info.online_time.typical_duration() };
    cx.set_resource_state_and_fields(resource, ResourceState::Online, reason, |state| {
        state.timer = None;
        state.seized = false;
    });
    if matches!(info.kind, ResourceKind::NetworkName { .. }) && cx.world.dns_lost {
        let owner = cx.world.owner_of(cx.estate, resource);
        cx.record(Some(owner), RecordKind::NameNotRegistered { resource }, Reason::NoDnsServer);
    }
    health::begin_health_checks(cx, resource);
    if is_witness(cx, resource) {
        cx.notify_upper_layers(LayerNotification::WitnessUsabilityChanged);
    }
    bring_dependents_online(cx, resource);
}
