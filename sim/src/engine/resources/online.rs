//! Resources come online: what may start, how long it takes, what follows (`wsfc.md` sections 5 and 6).

use super::{checkpoints, failure, health, offline, pending, restart, services};
use crate::decisions::{quorum, start_failures};
use crate::engine::context::{News, StepContext};
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::model::network::NetworkRole;
use crate::model::resource::ResourceKind;
use crate::model::time::Millis;
use crate::world::choices::Site;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, ResourceState};

/// Starts everything in a group that is meant to be online and whose providers are (`wsfc:W-DEP-03`). A start that
/// fails at once can settle what another resource waits for, so the group is gone through until nothing starts.
pub(crate) fn bring_group_online(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    while starts_settle_at_once(cx, group, &cx.estate.groups[group].resources, reason) {}
}

/// A resource has come online: what waited for it may start, and what that settles at once.
fn bring_dependents_online(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    if starts_settle_at_once(cx, info.group, &info.dependents, Reason::ProvidersOnline) {
        bring_group_online(cx, info.group, Reason::ProvidersOnline);
    }
}

/// Starts those of a group's resources that can. Whether one of them needed no time for it: it failed, or is left alone.
fn starts_settle_at_once(
    cx: &mut StepContext<'_>,
    group: GroupId,
    resources: &[ResourceId],
    reason: Reason,
) -> bool {
    let owner = cx.world.groups[group].owner;
    let mut settled = false;
    for resource in resources {
        let can = wants_to_start(cx, *resource)
            && offline::stays_provided(cx, *resource)
            && may_run_here(cx, *resource)
            && no_alternative_is_on_its_way(cx, *resource);
        if can {
            start(cx, *resource, reason);
            if cx.world.groups[group].owner != owner {
                return false; // A failed start has sent the group away; it is brought online when it arrives.
            }
            settled |= !cx.world.resources[*resource].state.is_pending();
        }
    }
    settled
}

/// Whether nothing but its providers keeps a resource from coming online where its group is.
pub(crate) fn may_start(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    wants_to_start(cx, resource) && may_run_here(cx, resource)
}

/// It is offline or given up, and nothing about itself keeps it so.
fn wants_to_start(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let state = &cx.world.resources[resource];
    let failed_and_released = state.state == ResourceState::Failed && state.timer.is_none();
    (state.state == ResourceState::Offline || failed_and_released)
        && state.wanted
        && !state.parked
        && !state.held
        && !state.going_down
}

/// The group is at rest, neither waits for its turn nor is kept offline, and its node, a working member, takes what
/// comes online.
fn may_run_here(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    let info = &cx.estate.resources[resource];
    let group = &cx.world.groups[info.group];
    let node = &cx.world.nodes[group.owner];
    group.moving.is_none()
        && !group.arriving
        && !cx.world.waiting.has(info.group)
        && !cx.world.blocked.has(info.group)
        && node.cluster == ClusterService::Member
        && cx.world.view.contains(group.owner)
        && info.possible_owners.contains(group.owner)
        && !restart::node_is_closed(cx, resource)
}

/// An OR part that is satisfied waits for its other alternatives to settle (`wsfc:W-DEP-04`).
fn no_alternative_is_on_its_way(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    let on_its_way =
        |provider: &ResourceId| cx.world.resources[*provider].state == ResourceState::OnlinePending;
    let unsettled = cx.estate.resources[resource]
        .depends_on
        .alternatives()
        .any(|part| part.any_of.iter().any(on_its_way));
    !unsettled || !cx.assumed(Assumption::OrWait, "settle")
}

/// Restores checkpoints, then calls Online (`wsfc:W-CHK-04`, `W-GS-02`).
pub(crate) fn start(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    let owner = cx.world.owner_of(cx.estate, resource);
    if stays_offline(cx, resource, owner) {
        return;
    }
    checkpoints::restore(cx, resource, owner);
    cx.set_resource_state(resource, ResourceState::OnlinePending, reason);
    if is_witness(cx, resource) && cx.world.witness_is_lost() {
        cx.report(News::WitnessFailed);
        cx.world.resources[resource].parked = true;
        return cx.set_resource_state(resource, ResourceState::Failed, quorum::why_witness_is_lost(cx.world));
    }
    let own_monitor = cx.estate.resources[resource].separate_monitor;
    if cx.world.resources[resource].own_monitor != own_monitor {
        cx.world.resources[resource].own_monitor = own_monitor;
    }
    let returns = cx.world.resources[resource].faults.dll_hangs.is_none();
    if returns && let Err(refusal) = refused_at_once(cx, resource, owner) {
        return failure::fail_alone(cx, resource, refusal);
    }
    let (challenge, time) = online_time(cx, resource);
    pending::begin(cx, resource, None, challenge + time, Event::OnlineCompleted(resource));
}

/// What the Online call finds before it starts anything (`wsfc:W-GS-02`, `W-DISK-03`).
fn refused_at_once(cx: &mut StepContext<'_>, resource: ResourceId, owner: NodeId) -> Result<(), Reason> {
    if let Some(defect) = start_failures::defect(cx.estate, resource) {
        return Err(defect);
    }
    match cx.estate.resources[resource].kind {
        ResourceKind::GenericService { .. } => services::start_for(cx, resource, owner),
        ResourceKind::PhysicalDisk if cx.world.lacks_path(cx.estate, resource) => Err(Reason::DiskMissing),
        ResourceKind::IpAddress { network: Some(network) } => address_allowed(cx, network, owner),
        ResourceKind::IpAddress { network: None } => {
            let tries =
                || cx.estate.cluster.networks.ids().map(|network| address_allowed(cx, network, owner));
            tries()
                .find(Result::is_ok)
                .or_else(|| tries().find(|tried| *tried == Err(Reason::InterfaceFailed)))
                .unwrap_or(Err(Reason::NetworkNotForClients))
        }
        _ if cx.estate.resources[resource].is_availability_group() => {
            super::replicas::instance::check_online_call(cx, resource, owner)
        }
        _ => Ok(()),
    }
}

/// An address needs a network for clients that its node has a working adapter in (`wsfc:W-IP-01`, `W-IP-02`).
fn address_allowed(cx: &StepContext<'_>, network: NetworkId, owner: NodeId) -> Result<(), Reason> {
    let cluster = &cx.estate.cluster;
    match &cluster.networks[network] {
        info if info.role != NetworkRole::ClusterAndClient => Err(Reason::NetworkNotForClients),
        info if !info.nodes.contains(owner) => Err(Reason::NoInterface),
        _ if cx.world.networks[network].failed.contains(owner) && !regroups_alone(cx, owner) => {
            Err(Reason::InterfaceFailed)
        }
        _ => Ok(()),
    }
}

/// A node that has just lost its last adapter has no agreed state of its interfaces yet. Its Online call takes its time, and
/// fails only if the adapter is still missing at the end (assumed).
fn regroups_alone(cx: &StepContext<'_>, node: NodeId) -> bool {
    let mut own = cx.estate.cluster.networks.pairs().filter(|(_, network)| network.nodes.contains(node));
    own.all(|(network, _)| cx.world.networks[network].failed.contains(node))
        && cx.world.queue.has(|event| matches!(event, Event::RegroupSettled(_) | Event::WitnessArbitrated(_)))
}

/// An address whose network its node is not in stays offline where every dependent has an alternative
/// (`wsfc:W-DEP-06`).
fn stays_offline(cx: &mut StepContext<'_>, resource: ResourceId, owner: NodeId) -> bool {
    let ResourceKind::IpAddress { network: Some(network) } = cx.estate.resources[resource].kind else {
        return false;
    };
    let no_interface = address_allowed(cx, network, owner) == Err(Reason::NoInterface);
    let stays = no_interface && cx.estate.is_alternative(resource);
    if stays {
        cx.world.resources[resource].parked = true;
        cx.record(Some(owner), RecordKind::AddressLeftOffline { resource }, Reason::NoInterface);
    }
    stays
}

/// What the last part of an Online call finds (`wsfc:W-DISK-03`, `W-IP-01`, `W-NN-01`).
fn refused_at_the_end(cx: &StepContext<'_>, resource: ResourceId) -> Option<Reason> {
    let faults = &cx.world.resources[resource].faults;
    match cx.estate.resources[resource].kind {
        _ if cx.world.resources[resource].broken => Some(Reason::ServiceEndedWhileStarting),
        _ if !cx.world.providers_online(cx.estate, resource) => Some(Reason::ProviderLost),
        ResourceKind::PhysicalDisk if cx.world.lacks_path(cx.estate, resource) => Some(Reason::DiskMissing),
        ResourceKind::PhysicalDisk if faults.corrupt => Some(Reason::FileSystemCorrupt),
        ResourceKind::IpAddress { .. } if cx.world.lacks_interface(cx.estate, resource) => {
            Some(Reason::InterfaceFailed)
        }
        ResourceKind::IpAddress { .. } if faults.address_in_use => Some(Reason::AddressInUse),
        ResourceKind::NetworkName { .. } if cx.world.ad_lost => Some(Reason::NoDomainController),
        _ => start_failures::conflict(cx.estate, cx.world, resource).map(|(_, reason)| reason),
    }
}

pub(crate) fn is_witness(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    cx.estate.cluster.witness.is_some_and(|witness| witness.resource == resource)
}

/// The arbitration time of a disk taken from a dead owner, and the type's own time.
fn online_time(cx: &mut StepContext<'_>, resource: ResourceId) -> (Millis, Millis) {
    let info = &cx.estate.resources[resource];
    let challenge = match cx.world.resources[resource].seized && !is_witness(cx, resource) {
        true => cx.assumed_time(Assumption::DiskChallengeWait),
        false => Millis::ZERO,
    };
    (challenge, cx.timing_for(info.group, Site::OnlineTime, info.online_time))
}

pub(crate) fn on_online_completed(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    if cx.world.is_hung(cx.estate, resource) {
        return pending::stall(cx, resource);
    }
    if let Some(refusal) = refused_at_the_end(cx, resource) {
        return failure::fail(cx, resource, refusal);
    }
    let challenge = match cx.world.resources[resource].seized {
        true if info.is_disk() && !is_witness(cx, resource) => {
            cx.estate.assumptions.time(Assumption::DiskChallengeWait)
        }
        _ => Millis::ZERO,
    };
    let reason = Reason::OnlineTook { challenge, time: info.online_time.usual() };
    cx.change_resource(resource, ResourceState::Online, reason, |state| {
        state.timer = None;
        state.seized = false;
    });
    if matches!(info.kind, ResourceKind::NetworkName { .. }) && cx.world.dns_lost {
        let owner = cx.world.owner_of(cx.estate, resource);
        cx.record(Some(owner), RecordKind::NameNotRegistered { resource }, Reason::NoDnsServer);
    }
    health::begin(cx, resource);
    if is_witness(cx, resource) {
        cx.report(News::WitnessChanged);
    }
    bring_dependents_online(cx, resource);
}
