//! Freezes a machine and lets it continue. To the other nodes it looks like a crash, and the node itself
//! notices nothing.

use super::{heartbeats, network};
use crate::engine::context::{LayerNotification, StepContext};
use crate::engine::resources::lease;
use crate::model::ids::{NodeId, NodeSet};
use crate::world::event::Event;

pub(crate) fn freeze_machine(cx: &mut StepContext<'_>, node: NodeId) {
    let before = cx.world.links.clone();
    cx.world.links.frozen_nodes.insert(node);
    // A frozen node decides nothing, and finds out only afterwards which peers it has lost.
    cx.world.missed.take(node);
    cx.world.queue.cancel_all(
        |event| matches!(event, Event::RegroupSettled(of) | Event::WitnessArbitrated(of) if of == node),
    );
    network::on_links_lost(cx, &before, NodeSet::EMPTY);
    for resource in cx.world.resources_on(cx.estate, node) {
        lease::stop_lease_renewal(cx, resource);
    }
}

/// Ends the freeze of a machine, because it continues or has been restarted.
pub(crate) fn unfreeze_machine(cx: &mut StepContext<'_>, node: NodeId) {
    if !cx.world.links.frozen_nodes.contains(node) {
        return;
    }
    let before = cx.world.links.clone();
    cx.world.links.frozen_nodes.remove(node);
    network::on_links_restored(cx, &before);
    let peers = cx.world.partition_of(node).map_or(NodeSet::EMPTY, |partition| partition.nodes);
    for peer in peers.difference(cx.world.links.reachable_nodes(&cx.estate.cluster, node, peers)).iter() {
        heartbeats::on_peers_disconnected(cx, node, peer, Event::HeartbeatsMissed);
    }
    if cx.world.nodes[node].cut_off {
        heartbeats::mark_all_peers_unreachable(cx, node);
    }
    cx.notify_upper_layers(LayerNotification::HeartbeatsStopped);
    for resource in cx.world.resources_on(cx.estate, node) {
        lease::resume_lease_renewal(cx, resource);
    }
}
