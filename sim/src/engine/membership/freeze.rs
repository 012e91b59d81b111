//! A machine stands still and goes on. The others can't tell that from a crash, and the node itself knows nothing of it.

use super::{heartbeats, network};
use crate::engine::context::{News, StepContext};
use crate::engine::resources::lease;
use crate::model::ids::{NodeId, NodeSet};
use crate::world::event::Event;

pub(crate) fn freeze(cx: &mut StepContext<'_>, node: NodeId) {
    let before = cx.world.links.clone();
    cx.world.links.frozen.insert(node);
    // It decides nothing meanwhile, and finds out afterwards whom it has lost.
    cx.world.missed.take(node);
    cx.world.queue.cancel_all(
        |event| matches!(event, Event::RegroupSettled(of) | Event::WitnessArbitrated(of) if of == node),
    );
    network::part(cx, &before, NodeSet::EMPTY);
    for resource in cx.world.resources_on(cx.estate, node) {
        lease::stop_renewing(cx, resource);
    }
}

/// The machine goes on, or has been stopped.
pub(crate) fn thaw(cx: &mut StepContext<'_>, node: NodeId) {
    if !cx.world.links.frozen.contains(node) {
        return;
    }
    let before = cx.world.links.clone();
    cx.world.links.frozen.remove(node);
    network::meet(cx, &before);
    let peers = cx.world.partition_of(node).map_or(NodeSet::EMPTY, |partition| partition.nodes);
    for peer in peers.difference(cx.world.links.reached(&cx.estate.cluster, node, peers)).iter() {
        heartbeats::peers_parted(cx, node, peer, Event::HeartbeatsMissed);
    }
    if cx.world.nodes[node].cut_off {
        heartbeats::lose_everybody(cx, node);
    }
    cx.report(News::PeersFellSilent);
    for resource in cx.world.resources_on(cx.estate, node) {
        lease::renew(cx, resource);
    }
}
