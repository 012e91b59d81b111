//! Networks fail and come back (`wsfc:W-HB-01`, `W-NODE-14`).

use super::arbitration;
use super::{forced, forming, heartbeats, joining, regroup, votes};
use crate::engine::context::StepContext;
use crate::engine::resources::health;
use crate::history::record::RecordKind;
use crate::model::cluster::Cluster;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::ids::{Id, ResourceId};
use crate::model::network::Reach;
use crate::model::resource::ResourceKind;
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::links::Links;
use crate::world::reason::Reason;

/// Routes stop carrying heartbeats. Working members that have none left between them notice after their Delay x Threshold.
pub(crate) fn cut(cx: &mut StepContext<'_>, reach: &Reach) {
    let before = cx.world.links.clone();
    cx.world.links.cut(&cx.estate.cluster, reach);
    part(cx, &before, NodeSet::EMPTY);
}

/// The same, but the second side still hears the first, and notices only once that has dropped it or stopped.
pub(crate) fn cut_one_way(cx: &mut StepContext<'_>, reach: &Reach) {
    let before = cx.world.links.clone();
    cx.world.links.cut(&cx.estate.cluster, reach);
    part(cx, &before, if let Reach::Between { those, .. } = *reach { those } else { NodeSet::EMPTY });
}

/// Less is connected than before.
pub(super) fn part(cx: &mut StepContext<'_>, before: &Links, still_hearing: NodeSet) {
    notice_later(cx, before);
    let cut_off = note_cut_off(cx);
    let mut heard_by = [NodeSet::EMPTY; NodeSet::CAPACITY];
    for (one, other) in
        pairs(cx, |links, cluster, a, b| before.connect(cluster, a, b) && !links.connect(cluster, a, b))
    {
        let (observer, node) =
            if cut_off.union(still_hearing).contains(one) { (other, one) } else { (one, other) };
        if cut_off.contains(node) {
            heard_by[node.index()].insert(observer);
        } else if still_hearing.contains(node) {
            heartbeats::peers_parted(cx, observer, node, Event::HeartbeatsMissedOneWay);
        } else {
            heartbeats::peers_parted(cx, observer, node, Event::HeartbeatsMissed);
        }
    }
    for node in cut_off.intersection(cx.world.alive()).iter() {
        heartbeats::await_node(cx, node, heard_by[node.index()]);
        heartbeats::lose_everybody(cx, node);
    }
    unplug(cx);
    if cx.world.links.frozen == before.frozen {
        votes::on_links_changed(cx);
    }
}

/// Notes which nodes nobody reaches. Gives those for which that has changed.
fn note_cut_off(cx: &mut StepContext<'_>) -> NodeSet {
    let links = &cx.world.links;
    let has_changed = |node: &NodeId| {
        cx.world.nodes[*node].cut_off
            != (links.frozen.contains(*node) || !links.has_adapter(&cx.estate.cluster, *node))
    };
    let changed: NodeSet = cx.world.nodes.ids().filter(has_changed).collect();
    changed.iter().for_each(|node| cx.world.nodes[node].cut_off ^= true);
    changed
}

/// Routes carry heartbeats again.
pub(crate) fn heal(cx: &mut StepContext<'_>, reach: &Reach) {
    let before = cx.world.links.clone();
    cx.world.links.heal(&cx.estate.cluster, reach);
    meet(cx, &before);
}

/// More is connected than before.
pub(super) fn meet(cx: &mut StepContext<'_>, before: &Links) {
    notice_later(cx, before);
    for node in note_cut_off(cx).iter() {
        arbitration::resume(cx, node);
    }
    let met =
        pairs(cx, |links, cluster, a, b| !before.connect(cluster, a, b) && links.connect(cluster, a, b));
    for (one, other) in met {
        heartbeats::peers_met(cx, one, other);
    }
    mend_interfaces(cx);
    restart_regroups(cx);
    votes::on_links_changed(cx);
    forced::forced_partition_wins(cx);
    joining::look_again(cx, cx.world.nodes.ids().collect());
    forming::try_to_form(cx);
}

/// Pairs of nodes that share the same view and for which something holds.
fn pairs(
    cx: &StepContext<'_>,
    holds: impl Fn(&Links, &Cluster, NodeId, NodeId) -> bool,
) -> Vec<(NodeId, NodeId)> {
    let alive = cx.world.alive();
    let mut found = Vec::new();
    for one in alive.iter() {
        let Some(partition) = cx.world.partition_of(one) else { continue };
        let others = partition.nodes.iter().filter(|other| *other > one);
        found.extend(
            others
                .map(|other| (one, other))
                .filter(|(a, b)| holds(&cx.world.links, &cx.estate.cluster, *a, *b)),
        );
    }
    found
}

/// Interfaces without a link fail at once.
fn unplug(cx: &mut StepContext<'_>) {
    for network in cx.world.networks.ids() {
        let unplugged = cx.world.links.unplugged(&cx.estate.cluster, network);
        let failed = cx.world.networks[network].failed.union(unplugged);
        set_failed(cx, network, failed);
        let own = unplugged.iter().filter(|node| cx.world.links.is_adapter_cut(network, *node)).collect();
        tell_addresses(cx, network, own);
    }
}

/// Interfaces that reach a member again, or that have no other member left to reach, work.
pub(super) fn mend_interfaces(cx: &mut StepContext<'_>) {
    if cx.world.links.whole() && cx.world.networks.iter().all(|network| network.failed.is_empty()) {
        return;
    }
    for network in cx.world.networks.ids() {
        let failed = cx.world.networks[network].failed.intersection(failing(cx, network));
        set_failed(cx, network, failed);
    }
}

fn failing(cx: &StepContext<'_>, network: NetworkId) -> NodeSet {
    cx.world.links.failed_interfaces(&cx.estate.cluster, network, cx.world.view)
}

/// Addresses lose their interfaces, or have them back before a health check sees it (`wsfc:W-IP-02`).
fn set_failed(cx: &mut StepContext<'_>, network: NetworkId, failed: NodeSet) {
    if std::mem::replace(&mut cx.world.networks[network].failed, failed) == failed {
        return;
    }
    for resource in addresses(cx.estate, network) {
        health::recheck(cx, resource);
    }
}

/// The addresses that are in a network, or may be.
fn addresses(estate: &Estate, network: NetworkId) -> impl Iterator<Item = ResourceId> {
    estate.resources.ids().filter(move |resource| matches!(estate.resources[*resource].kind, ResourceKind::IpAddress { network: of } if of.is_none_or(|of| of == network)))
}

/// The cluster has marked the interfaces of some nodes as failed (`observed:O-042`).
fn tell_addresses(cx: &mut StepContext<'_>, network: NetworkId, nodes: NodeSet) {
    for resource in addresses(cx.estate, network) {
        if nodes.contains(cx.world.owner_of(cx.estate, resource))
            && cx.world.lacks_interface(cx.estate, resource)
        {
            health::tell(cx, resource, Reason::InterfaceFailed);
        }
    }
}

/// A regroup under way starts again when its members reach each other again.
fn restart_regroups(cx: &mut StepContext<'_>) {
    let under_way = |node: &NodeId| cx.world.queue.has(|event| event == Event::RegroupSettled(*node));
    let leaders: Vec<NodeId> = cx.world.nodes.ids().filter(under_way).collect();
    for leader in leaders {
        regroup::begin(cx, leader);
    }
}

/// A network is looked at again once its heartbeats have been missed, or pass again, and the members have agreed.
fn notice_later(cx: &mut StepContext<'_>, before: &Links) {
    let cluster = &cx.estate.cluster;
    let regroup = cluster.regroup_tick.times(regroup::REGROUP_TICKS);
    for network in cluster.networks.ids() {
        if before.same_on(&cx.world.links, network) {
            continue;
        }
        let (old, new) = (before.state(cluster, network), cx.world.links.state(cluster, network));
        let missed = if new >= old { cluster.same_subnet.detection() } else { Millis::ZERO };
        if new >= old {
            heartbeats::note_thresholds(cx);
        }
        cx.world.queue.cancel_all(|event| event == Event::NetworkNoticed(network));
        cx.after(missed + regroup, Event::NetworkNoticed(network));
    }
}

pub(crate) fn on_network_noticed(cx: &mut StepContext<'_>, network: NetworkId) {
    let to = cx.world.links.state(&cx.estate.cluster, network);
    let from = std::mem::replace(&mut cx.world.networks[network].state, to);
    if from != to {
        let node = cx.world.working_members().iter().next();
        cx.record(node, RecordKind::NetworkStateChanged { network, from, to }, Reason::RoutesChanged);
    }
    let failed = failing(cx, network);
    set_failed(cx, network, failed);
    tell_addresses(cx, network, failed);
    for other in cx.world.networks.ids().filter(|other| *other != network) {
        let known = cx.world.networks[other].failed;
        let isolated =
            cx.world.links.without_routed_peer(&cx.estate.cluster, other, cx.world.view).difference(known);
        if !isolated.is_empty() {
            set_failed(cx, other, known.union(isolated));
            tell_addresses(cx, other, isolated);
        }
    }
}
