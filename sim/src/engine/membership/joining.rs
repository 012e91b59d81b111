//! A starting Cluster service joins an active node, or forms the cluster with the waiting nodes
//! (`wsfc:W-NODE-03`, `W-Q-18` to `W-Q-23`).

use super::forced;
use super::{forming, heartbeats, isolation, quarantine, votes};
use crate::engine::context::StepContext;
use crate::engine::groups;
use crate::history::record::RecordKind;
use crate::model::ids::*;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, NodeState, Partition};

/// The time that a node takes to join the cluster, in ticks of the membership protocol (`wsfc:W-RG-06`).
const JOIN_DURATION_IN_TICKS: u64 = 3;

/// Starts a node's attempt to join a cluster.
pub(super) fn begin_join(cx: &mut StepContext<'_>, node: NodeId) {
    cx.world.queue.cancel_all(|event| event == Event::JoinSettled(node));
    cx.schedule_after(cx.estate.cluster.regroup_tick.times(JOIN_DURATION_IN_TICKS), Event::JoinSettled(node));
}

/// Starts a new join attempt for each waiting node that can now reach an active node (`wsfc:W-NODE-05`).
pub(super) fn retry_joins(cx: &mut StepContext<'_>, nodes: NodeSet) {
    for node in nodes.iter() {
        let waits = cx.world.nodes[node].cluster == ClusterService::Waiting;
        if waits && joinable_partition(cx, node).is_some() {
            cx.world.set_cluster_service(node, ClusterService::Joining);
            begin_join(cx, node);
        }
    }
}

/// Returns the cluster that `node` could join, because it reaches all of its running members: the running
/// cluster, or the second cluster of a split brain.
pub(super) fn joinable_partition(cx: &StepContext<'_>, node: NodeId) -> Option<Partition> {
    let running = cx.world.working_members().iter().next().and_then(|member| cx.world.partition_of(member));
    let second_clusters = cx.world.others.iter().copied().filter(Partition::is_second_cluster);
    let reached = |partition: &Partition| {
        let cluster = &cx.estate.cluster;
        cx.world.links.reachable_nodes(cluster, node, partition.nodes) == partition.nodes
    };
    running.into_iter().chain(second_clusters).find(reached)
}

/// Ends a join attempt: the node joins a reachable cluster, or tries to form one with the waiting nodes
/// (`wsfc:W-NODE-03`).
pub(crate) fn on_join_attempt_ended(cx: &mut StepContext<'_>, node: NodeId) {
    let wants_to_join =
        matches!(cx.world.nodes[node].cluster, ClusterService::Joining | ClusterService::Waiting);
    if !wants_to_join || quarantine::refuse_join_if_quarantined(cx, node) {
        return;
    }
    if wait_if_no_network(cx, node) {
        return;
    }
    if cx.world.view.contains(node)
        && !cx.world.working_members().difference(cx.world.links.frozen_nodes).is_empty()
    {
        // The other members have not yet noticed that the node was gone.
        cx.schedule_after(cx.estate.cluster.regroup_tick, Event::JoinSettled(node));
        return;
    }
    match joinable_partition(cx, node) {
        Some(partition) => admit_node(cx, node, partition),
        None => {
            cx.world.set_cluster_service(node, ClusterService::Waiting);
            forming::record_stale_database(cx, node);
            forming::try_form_cluster(cx);
            forming::record_missing_votes(cx, node);
        }
    }
}

/// Returns whether a node has no working network adapter. If so, it can neither join nor form a cluster, and
/// is set to wait (`wsfc:W-NODE-14`).
pub(super) fn wait_if_no_network(cx: &mut StepContext<'_>, node: NodeId) -> bool {
    let lacks = !cx.world.links.has_adapter(&cx.estate.cluster, node);
    if lacks {
        cx.world.set_cluster_service(node, ClusterService::Waiting);
        cx.record(Some(node), RecordKind::NoNetwork { node, at_start: true }, Reason::NoAdapter);
    }
    lacks
}

fn admit_node(cx: &mut StepContext<'_>, node: NodeId, partition: Partition) {
    cx.world.set_cluster_service(node, ClusterService::Member);
    cx.world.nodes[node].prevent_quorum = false;
    let is_running_cluster = !cx.world.others.contains(&partition);
    let to = cx.world.member_state(node);
    let what = RecordKind::NodeStateChanged { node, from: NodeState::Joining, to };
    if !is_running_cluster {
        if let Some(second_cluster) = cx.world.others.iter_mut().find(|other| **other == partition) {
            second_cluster.nodes.insert(node);
            second_cluster.view.insert(node);
        }
        return cx.record(Some(node), what, Reason::Joined);
    }
    heartbeats::start_monitoring_peers(cx, node, partition);
    cx.world.view.insert(node);
    cx.world.database.insert(node);
    cx.world.nodes[node].old_copies = None;
    cx.world.nodes[node].old_settings = None;
    forced::mark_aware_of_forced_quorum(cx, node);
    cx.record(Some(node), what, Reason::Joined);
    votes::reassign_votes(cx, cx.world.view, Reason::MembershipChanged);
    isolation::on_node_rejoined(cx, node);
    groups::on_node_up(cx, node);
}
