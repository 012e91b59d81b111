//! Regroup, Windows' membership protocol: connected members agree on a new membership, count their votes, and
//! fail over the groups of the removed nodes (`wsfc:W-RG-01` to `W-RG-07`).

use super::arbitration;
use super::{cluster_service, hangs, isolation, network, quarantine, votes};
use crate::decisions::quorum::VoteResult;
use crate::engine::context::LayerNotification;
use crate::engine::context::StepContext;
use crate::engine::groups::failover;
use crate::engine::resources::services;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::GroupId;
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::connectivity;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, Partition};

/// The duration, in units of `ClusSvcRegroupTickInMilliseconds`, of a run of Windows' membership protocol (a
/// regroup) in which every member answers (`wsfc:W-RG-06`).
pub(super) const REGROUP_DURATION_IN_TICKS: u64 = 2;

/// Returns the running cluster members that a member still reaches, directly or through others.
pub(super) fn reachable_members(cx: &StepContext<'_>, node: NodeId) -> NodeSet {
    let Some(partition) = cx.world.partition_of(node) else { return NodeSet::EMPTY };
    let members = partition.view.intersection(partition.nodes).difference(cx.world.links.frozen_nodes);
    if members.contains(node)
        && cx.world.missed.values().all(|missed| missed.intersection(members).is_empty())
    {
        return members;
    }
    connectivity::component(node, members, |member| cx.world.peers_with_missed_heartbeats(member))
}

/// Starts a regroup, in which the nodes agree on a new cluster membership. It takes two ticks if all
/// reachable nodes answer. A silent member that is not yet marked unreachable adds the stage timeouts, and so
/// does partial connectivity (`wsfc:W-RG-03`, `W-RG-06`).
pub(super) fn begin_regroup(cx: &mut StepContext<'_>, node: NodeId) {
    let component = reachable_members(cx, node);
    let Some(leader) = component.iter().next() else { return };
    cx.world.queue.cancel_all(|event| match event {
        Event::RegroupSettled(of) | Event::WitnessArbitrated(of) => component.contains(of),
        _ => false,
    });
    let cluster = &cx.estate.cluster;
    let silent = silent_members(cx, leader);
    cx.world.waited_for = cx.world.waited_for.union(silent);
    let mut wait = cluster.regroup_tick.times(REGROUP_DURATION_IN_TICKS);
    let partial = !are_fully_connected(cx, component);
    if partial || !silent.is_empty() {
        wait = wait + cluster.regroup_stage_limits;
    }
    if partial {
        wait = wait + cluster.regroup_pruning_timeout;
    }
    cx.schedule_after(wait, Event::RegroupSettled(leader));
}

/// Returns whether `member` has already removed `peer` and is arbitrating for the witness. Resumed heartbeats
/// no longer help then.
pub(super) fn has_removed_peer_from_membership(cx: &StepContext<'_>, member: NodeId, peer: NodeId) -> bool {
    cx.world.peers_with_missed_heartbeats(member).contains(peer) && {
        let side = reachable_members(cx, member);
        cx.world.queue.has(|event| matches!(event, Event::WitnessArbitrated(leader) if side.contains(leader)))
    }
}

fn are_fully_connected(cx: &StepContext<'_>, nodes: NodeSet) -> bool {
    nodes.iter().all(|node| cx.world.peers_with_missed_heartbeats(node).intersection(nodes).is_empty())
}

/// Returns the members that have stopped or frozen, but that `node` has not yet marked unreachable.
fn silent_members(cx: &StepContext<'_>, node: NodeId) -> NodeSet {
    let Some(partition) = cx.world.partition_of(node) else { return NodeSet::EMPTY };
    let working = partition.nodes.difference(cx.world.links.frozen_nodes).union(cx.world.leaving);
    partition.view.difference(working).difference(cx.world.peers_with_missed_heartbeats(node))
}

/// Completes a regroup (Windows' membership protocol), or extends it by the stage timeouts if another member
/// fell silent meanwhile.
pub(crate) fn on_regroup_timer_expired(cx: &mut StepContext<'_>, leader: NodeId) {
    let reached = reachable_members(cx, leader);
    if reached.is_empty() {
        return;
    }
    let newly_silent = silent_members(cx, leader).difference(cx.world.waited_for);
    if !newly_silent.is_empty() {
        cx.world.waited_for = cx.world.waited_for.union(newly_silent);
        cx.schedule_after(cx.estate.cluster.regroup_stage_limits, Event::RegroupSettled(leader));
        return;
    }
    let members = prune_to_connected_members(cx, reached);
    decide_membership(cx, members, Reason::RemovedFromView);
}

/// Starts a regroup (Windows' membership protocol) for members that miss a peer but are not regrouping, for
/// example because their regroup was interrupted.
pub(crate) fn start_missing_regroups(cx: &mut StepContext<'_>) {
    if cx.world.missed.is_empty() {
        return;
    }
    let missing: NodeSet = cx.world.missed.ids().collect();
    let leader = |event| match event {
        Event::RegroupSettled(of) | Event::WitnessArbitrated(of) => Some(of),
        _ => None,
    };
    let mut regroup_leaders: Option<NodeSet> = None;
    let mut remaining = missing.intersection(cx.world.alive());
    while let Some(node) = remaining.iter().next() {
        remaining.remove(node);
        let Some(partition) = cx.world.partition_of(node) else { continue };
        let reached = reachable_members(cx, node);
        remaining = remaining.difference(reached);
        let misses_one =
            |member| !cx.world.peers_with_missed_heartbeats(member).intersection(partition.view).is_empty();
        let needs_regroup = missing.intersection(reached).iter().any(misses_one);
        let leaders = || cx.world.queue.events().filter_map(leader).collect();
        if needs_regroup && regroup_leaders.get_or_insert_with(leaders).intersection(reached).is_empty() {
            begin_regroup(cx, node);
        }
    }
}

/// Keeps the largest fully connected set of members, and stops the others (`wsfc:W-RG-04`, `W-RG-05`).
fn prune_to_connected_members(cx: &mut StepContext<'_>, reached: NodeSet) -> NodeSet {
    if are_fully_connected(cx, reached) {
        return reached;
    }
    cx.note_assumption(Assumption::PrunePolicy);
    let kept =
        connectivity::largest_clique(reached, |a, b| !cx.world.peers_with_missed_heartbeats(a).contains(b));
    for node in reached.difference(kept).iter() {
        cx.record(Some(node), RecordKind::NodePruned { node }, Reason::IncompleteConnectivity);
        stop_member(cx, node, Reason::IncompleteConnectivity);
    }
    kept
}

/// Stops a member's Cluster service with everything it ran, and schedules its restart (`wsfc:W-NODE-05`).
pub(super) fn stop_member(cx: &mut StepContext<'_>, node: NodeId, reason: Reason) {
    end_membership(cx, node, reason);
    cluster_service::schedule_restart(cx, node);
}

/// Stops a member's Cluster service with everything it ran.
pub(super) fn end_membership(cx: &mut StepContext<'_>, node: NodeId, reason: Reason) {
    cx.world.set_cluster_service(node, ClusterService::Stopped);
    cx.world.queue.cancel_all(|event| event == Event::ShutdownTimeoutExpired(node));
    cx.world.missed.take(node);
    hangs::end_cluster_service_hang(cx, node);
    cx.world.remove_from_other_partitions(node);
    cx.notify_upper_layers(LayerNotification::HeartbeatsStopped);
    services::end_clustered_services(cx, node, reason);
}

/// Counts the votes of the remaining members, then commits the new membership, starts arbitration or loses
/// quorum (`wsfc:W-RG-01`).
pub(super) fn decide_membership(cx: &mut StepContext<'_>, members: NodeSet, reason: Reason) {
    let answering = members.intersection(cx.world.alive());
    let Some(leader) = answering.iter().next() else { return };
    let Some(partition) = cx.world.partition_of(leader) else { return };
    match arbitration::count_votes(cx, partition, members) {
        VoteResult::Held => commit_membership(cx, partition, members, reason),
        VoteResult::Lost => {
            record_removed_nodes(cx, partition, members);
            votes::lose_quorum(cx, answering, Reason::NoMajority);
        }
        // The node that held the witness released it when it left.
        VoteResult::OneShort if reason == Reason::LeftCleanly => {
            commit_membership(cx, partition, members, reason);
        }
        VoteResult::OneShort => {
            record_removed_nodes(cx, partition, members);
            arbitration::begin_arbitration(cx, leader);
        }
    }
}

/// Records that the nodes outside `members` are removed from cluster membership. Windows logs this before the
/// members know whether they have quorum (`observed:O-001`).
fn record_removed_nodes(cx: &mut StepContext<'_>, partition: Partition, members: NodeSet) {
    let others = partition.view.difference(members).difference(cx.world.leaving);
    let is_only_side = cx.world.working_members().difference(cx.world.links.frozen_nodes) == members;
    let dead = if is_only_side { others.difference(cx.world.alive()) } else { NodeSet::EMPTY };
    for node in dead.iter() {
        mark_node_removed(cx, node, Reason::RemovedFromView);
    }
    if others != dead {
        cx.record(
            members.iter().next(),
            RecordKind::PeersDropped { nodes: others.difference(dead), by: members },
            Reason::NoAnswerInRegroup,
        );
    }
    cx.notify_upper_layers(LayerNotification::HeartbeatsStopped);
}

pub(super) fn mark_node_removed(cx: &mut StepContext<'_>, node: NodeId, reason: Reason) {
    if !std::mem::replace(&mut cx.world.nodes[node].dropped, true) {
        let (from, to) = (cx.world.member_state(node), cx.world.node_state(node));
        if from != to {
            cx.record(Some(node), RecordKind::NodeStateChanged { node, from, to }, reason);
        }
    }
}

/// Commits a new membership and fails over the removed nodes' groups. Removed nodes that still run become a
/// separate partition, and find out later.
pub(super) fn commit_membership(
    cx: &mut StepContext<'_>,
    partition: Partition,
    members: NodeSet,
    reason: Reason,
) {
    let removed = partition.view.difference(members);
    cx.world.waited_for = cx.world.waited_for.difference(removed);
    cx.world.leaving = cx.world.leaving.difference(removed);
    cx.world.clear_missed_heartbeats(members, removed);
    if removed.is_empty() {
        return;
    }
    if !cx.world.view.contains(members.iter().next().expect("a view that is committed has members")) {
        return commit_second_cluster_membership(cx, partition, members);
    }
    split_off_removed_nodes(cx, partition, removed);
    cx.world.view = members;
    cx.world.database = members;
    network::restore_interfaces(cx);
    for node in removed.iter() {
        cx.world.nodes[node].old_copies = Some(cx.world.checkpoints.clone());
        cx.world.nodes[node].old_settings = Some(cx.world.estate);
        mark_node_removed(cx, node, reason);
        if cx.world.is_alive(node) {
            cx.world.nodes[node].stale_roles = running_roles(cx, node);
        }
        votes::mark_node_resources_offline(cx, node, Reason::NodeLost);
        if reason != Reason::LeftCleanly {
            isolation::isolate_node(cx, node);
        }
        if cx.world.nodes[node].stale_roles.is_empty() {
            services::end_clustered_services(cx, node, Reason::NodeLost);
        }
    }
    if reason != Reason::LeftCleanly {
        quarantine::record_membership_losses(cx, removed);
    }
    votes::reassign_votes(cx, members, Reason::MembershipChanged);
    failover::assign_new_owners(cx, removed);
}

pub(super) fn running_roles(cx: &StepContext<'_>, node: NodeId) -> Vec<GroupId> {
    let mut roles = cx.world.groups_of(NodeSet::of(node));
    roles.retain(|role| {
        cx.estate.groups[*role]
            .resources
            .iter()
            .any(|one| cx.world.resources[*one].state == ResourceState::Online)
    });
    roles
}

/// Puts the removed nodes that still run into their own partition, with the membership and votes that they
/// last agreed on.
fn split_off_removed_nodes(cx: &mut StepContext<'_>, partition: Partition, removed: NodeSet) {
    let nodes = removed.intersection(partition.nodes);
    if nodes.is_empty() {
        return;
    }
    cx.world.others.push(Partition { nodes, ..partition });
    cx.notify_upper_layers(LayerNotification::HeartbeatsStopped);
    let soon = cx.world.now + cx.estate.cluster.regroup_tick.times(REGROUP_DURATION_IN_TICKS);
    for node in nodes.iter() {
        // They were also waiting for members of the other side, which has now decided without them.
        let waits = |event| event == Event::RegroupSettled(node);
        if cx.world.queue.find(waits).iter().any(|(due, _)| *due > soon) {
            begin_regroup(cx, node);
        }
    }
}

/// Commits the new membership of the second cluster of a split brain, after that cluster has lost a member.
fn commit_second_cluster_membership(cx: &mut StepContext<'_>, partition: Partition, members: NodeSet) {
    if let Some(second_cluster) = cx.world.others.iter_mut().find(|other| other.nodes == partition.nodes) {
        second_cluster.view = members;
    }
}

pub(crate) fn on_node_left(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.view.contains(node) && !cx.world.is_alive(node) {
        let members = cx.world.view.difference(cx.world.leaving);
        decide_membership(cx, members, Reason::LeftCleanly);
    }
}
