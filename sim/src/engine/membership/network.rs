//! Handles network cuts and repairs (`wsfc:W-HB-01`, `W-NODE-14`).

use super::arbitration;
use super::{forced, forming, heartbeats, joining, regroup, votes};
use crate::engine::context::StepContext;
use crate::engine::resources::health;
use crate::history::record::RecordKind;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::ids::{Id, ResourceId};
use crate::model::network::LinkSelection;
use crate::model::resource::ResourceKind;
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::links::Links;
use crate::world::reason::Reason;

/// Cuts network links. Members with no route left between them notice after the heartbeat delay times the
/// threshold.
pub(crate) fn cut_links(cx: &mut StepContext<'_>, reach: &LinkSelection) {
    let before = cx.world.links.clone();
    cx.world.links.cut(&cx.estate.cluster, reach);
    on_links_lost(cx, &before, NodeSet::EMPTY);
}

/// Cuts the adapters that the estate states as failed, so that the state has the consequences of the fault.
pub(crate) fn cut_failed_adapters(cx: &mut StepContext<'_>) {
    for (id, network) in cx.estate.cluster.networks.pairs() {
        for node in network.failed_adapters.iter() {
            cut_links(cx, &LinkSelection::Adapters { node, on: Some(id) });
        }
    }
}

/// Cuts network links between two sets of nodes in one direction. The second set still receives from the
/// first, and notices the cut only once the first has stopped or removed it from cluster membership.
pub(crate) fn cut_links_one_way(cx: &mut StepContext<'_>, reach: &LinkSelection) {
    let before = cx.world.links.clone();
    cx.world.links.cut(&cx.estate.cluster, reach);
    on_links_lost(
        cx,
        &before,
        if let LinkSelection::Between { those, .. } = *reach { those } else { NodeSet::EMPTY },
    );
}

/// Reacts to lost connectivity by starting heartbeat timeouts and failing interfaces. `before` is the
/// previous link state.
pub(super) fn on_links_lost(cx: &mut StepContext<'_>, before: &Links, still_hearing: NodeSet) {
    schedule_network_detection(cx, before);
    let cut_off = update_cut_off_nodes(cx);
    let mut heard_by = [NodeSet::EMPTY; NodeSet::CAPACITY];
    for (one, other) in members_connected_only_in(cx, before, &cx.world.links) {
        let (observer, node) =
            if cut_off.union(still_hearing).contains(one) { (other, one) } else { (one, other) };
        if cut_off.contains(node) {
            heard_by[node.index()].insert(observer);
        } else if still_hearing.contains(node) {
            heartbeats::on_peers_disconnected(cx, observer, node, Event::HeartbeatsMissedOneWay);
        } else {
            heartbeats::on_peers_disconnected(cx, observer, node, Event::HeartbeatsMissed);
        }
    }
    for node in cut_off.intersection(cx.world.alive()).iter() {
        heartbeats::start_timeouts_for_node(cx, node, heard_by[node.index()]);
        heartbeats::mark_all_peers_unreachable(cx, node);
    }
    fail_unplugged_interfaces(cx);
    if cx.world.links.frozen_nodes == before.frozen_nodes {
        votes::on_links_changed(cx);
    }
}

/// Updates which nodes are cut off, because they are frozen or have no working adapter. Returns the nodes for
/// which that changed.
fn update_cut_off_nodes(cx: &mut StepContext<'_>) -> NodeSet {
    let links = &cx.world.links;
    let has_changed = |node: &NodeId| {
        cx.world.nodes[*node].cut_off
            != (links.frozen_nodes.contains(*node) || !links.has_adapter(&cx.estate.cluster, *node))
    };
    let changed: NodeSet = cx.world.nodes.ids().filter(has_changed).collect();
    changed.iter().for_each(|node| cx.world.nodes[node].cut_off ^= true);
    changed
}

/// Reconnects network links.
pub(crate) fn reconnect_links(cx: &mut StepContext<'_>, reach: &LinkSelection) {
    let before = cx.world.links.clone();
    cx.world.links.reconnect(&cx.estate.cluster, reach);
    on_links_restored(cx, &before);
}

/// Reacts to restored connectivity by canceling timeouts and retrying joins. `before` is the previous link
/// state.
pub(super) fn on_links_restored(cx: &mut StepContext<'_>, before: &Links) {
    schedule_network_detection(cx, before);
    update_cut_off_nodes(cx);
    let cluster = &cx.estate.cluster;
    let is_back = |node: &NodeId| {
        cx.world.links.reaches_outside(cluster, *node) && !before.reaches_outside(cluster, *node)
    };
    let reconnected: NodeSet = cx.world.nodes.ids().filter(is_back).collect();
    for node in reconnected.iter() {
        arbitration::restart_arbitration(cx, node);
    }
    for (one, other) in members_connected_only_in(cx, &cx.world.links, before) {
        heartbeats::on_peers_reconnected(cx, one, other);
    }
    restore_interfaces(cx);
    restart_regroups(cx);
    votes::on_links_changed(cx);
    forced::resolve_forced_partition(cx);
    joining::retry_joins(cx, cx.world.nodes.ids().collect());
    forming::try_form_cluster(cx);
}

/// Returns the pairs of running members in one partition that can communicate over `these` links, and not
/// over `those`.
fn members_connected_only_in(cx: &StepContext<'_>, these: &Links, those: &Links) -> Vec<(NodeId, NodeId)> {
    let cluster = &cx.estate.cluster;
    let changed = these.nodes_differing_from(cluster, those);
    let mut found = Vec::new();
    for one in cx.world.alive().iter() {
        let Some(partition) = cx.world.partition_of(one) else { continue };
        let others =
            if changed.contains(one) { partition.nodes } else { partition.nodes.intersection(changed) };
        let others = others.iter().filter(|other| {
            *other > one
                && these.can_communicate(cluster, one, *other)
                && !those.can_communicate(cluster, one, *other)
        });
        found.extend(others.map(|other| (one, other)));
    }
    found
}

/// Fails the network interfaces that have no link, without delay.
fn fail_unplugged_interfaces(cx: &mut StepContext<'_>) {
    for network in cx.world.networks.ids() {
        let unplugged = cx.world.links.unplugged(&cx.estate.cluster, network);
        let failed = cx.world.networks[network].failed.union(unplugged);
        set_failed_interfaces(cx, network, failed);
        let own = unplugged.iter().filter(|node| cx.world.links.is_adapter_cut(network, *node)).collect();
        report_interface_failures(cx, network, own);
    }
}

/// Restores the failed interfaces that reach a member again, or have no other member left to reach.
pub(super) fn restore_interfaces(cx: &mut StepContext<'_>) {
    if cx.world.links.is_intact() && cx.world.networks.iter().all(|network| network.failed.is_empty()) {
        return;
    }
    for network in cx.world.networks.ids() {
        let failed = cx.world.networks[network].failed.intersection(failing_interfaces(cx, network));
        set_failed_interfaces(cx, network, failed);
    }
}

fn failing_interfaces(cx: &StepContext<'_>, network: NetworkId) -> NodeSet {
    cx.world.links.failed_interfaces(&cx.estate.cluster, network, cx.world.view)
}

/// Sets the failed interfaces of a network, and reschedules the health checks of its IP addresses
/// (`wsfc:W-IP-02`).
fn set_failed_interfaces(cx: &mut StepContext<'_>, network: NetworkId, failed: NodeSet) {
    if std::mem::replace(&mut cx.world.networks[network].failed, failed) == failed {
        return;
    }
    for resource in cx.estate.resources.ids().filter(|one| may_be_address_in(cx.estate, *one, network)) {
        health::reschedule_health_check(cx, resource);
    }
}

/// Returns whether a resource is an IP address in a network, or one whose network is unknown.
fn may_be_address_in(estate: &Estate, resource: ResourceId, network: NetworkId) -> bool {
    matches!(estate.resources[resource].kind, ResourceKind::IpAddress { network: of } if of.is_none_or(|of| of == network))
}

/// Notifies the IP addresses on `nodes` that the cluster has marked their interface as failed
/// (`observed:O-042`).
fn report_interface_failures(cx: &mut StepContext<'_>, network: NetworkId, nodes: NodeSet) {
    let mut owned: Vec<ResourceId> =
        nodes.iter().flat_map(|node| cx.world.resources_on(cx.estate, node)).collect();
    owned.sort_unstable();
    for resource in owned {
        if may_be_address_in(cx.estate, resource, network) && cx.world.lacks_interface(cx.estate, resource) {
            health::report_failure(cx, resource, Reason::InterfaceFailed);
        }
    }
}

/// Restarts each regroup (Windows' membership protocol) in progress, because more members may reach each
/// other now.
fn restart_regroups(cx: &mut StepContext<'_>) {
    let under_way = |node: &NodeId| cx.world.queue.has(|event| event == Event::RegroupSettled(*node));
    let leaders: Vec<NodeId> = cx.world.nodes.ids().filter(under_way).collect();
    for leader in leaders {
        regroup::begin_regroup(cx, leader);
    }
}

/// Schedules when the cluster detects each network's change of state. That takes as long as a membership
/// change (regroup), plus the heartbeat timeout unless connectivity has improved.
fn schedule_network_detection(cx: &mut StepContext<'_>, before: &Links) {
    let cluster = &cx.estate.cluster;
    let regroup = cluster.regroup_tick.times(regroup::REGROUP_DURATION_IN_TICKS);
    for network in cluster.networks.ids() {
        if before.has_same_cuts_in(&cx.world.links, network) {
            continue;
        }
        let (old, new) = (before.state(cluster, network), cx.world.links.state(cluster, network));
        let missed = if new >= old { cluster.same_subnet.max_crash_detection_time() } else { Millis::ZERO };
        if new >= old {
            heartbeats::note_threshold_assumption(cx);
        }
        cx.world.queue.cancel_all(|event| event == Event::NetworkNoticed(network));
        cx.schedule_after(missed + regroup, Event::NetworkNoticed(network));
    }
}

pub(crate) fn on_network_change_detected(cx: &mut StepContext<'_>, network: NetworkId) {
    let to = cx.world.links.state(&cx.estate.cluster, network);
    let from = std::mem::replace(&mut cx.world.networks[network].state, to);
    if from != to {
        let node = cx.world.working_members().iter().next();
        cx.record(node, RecordKind::NetworkStateChanged { network, from, to }, Reason::RoutesChanged);
    }
    let failed = failing_interfaces(cx, network);
    set_failed_interfaces(cx, network, failed);
    report_interface_failures(cx, network, failed);
    for other in cx.world.networks.ids().filter(|other| *other != network) {
        let known = cx.world.networks[other].failed;
        let isolated = cx
            .world
            .links
            .sole_member_without_connectivity(&cx.estate.cluster, other, cx.world.view)
            .difference(known);
        if !isolated.is_empty() {
            set_failed_interfaces(cx, other, known.union(isolated));
            report_interface_failures(cx, other, isolated);
        }
    }
}
