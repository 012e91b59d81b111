//! Forced quorum: a cluster started without a majority, alone or alongside another one (`wsfc:W-Q-21`,
//! `W-Q-23`).

use super::heartbeats;
use super::{forming, isolation, joining, regroup, votes};
use crate::decisions::quorum;
use crate::engine::context::StepContext;
use crate::engine::groups::failover;
use crate::engine::resources::replicas::primary;
use crate::history::record::RecordKind;
use crate::model::ids::*;
use crate::world::reason::Reason;
use crate::world::{ClusterService, NodeState, Partition};

/// Handles the stop of the running cluster. If a split brain has left a second cluster, that one takes its
/// place; otherwise the waiting nodes try to form the cluster again (`wsfc:W-NODE-03`, `W-Q-21`).
pub(super) fn on_cluster_stopped(cx: &mut StepContext<'_>, lost: NodeSet) {
    cx.world.leaving = NodeSet::EMPTY;
    if let Some(position) = cx.world.others.iter().position(Partition::is_second_cluster) {
        let partition = cx.world.others.remove(position);
        return switch_to_surviving_cluster(cx, partition, lost);
    }
    retry_waiting_nodes(cx);
}

/// Makes the nodes that wait for quorum try again to join or form a cluster.
pub(super) fn retry_waiting_nodes(cx: &mut StepContext<'_>) {
    for node in cx.world.nodes.ids() {
        if cx.world.nodes[node].cluster == ClusterService::Waiting {
            joining::begin_join(cx, node);
        }
    }
}

/// Makes the second cluster of a split brain the running cluster, and fails the groups of the `lost` nodes
/// over to it.
fn switch_to_surviving_cluster(cx: &mut StepContext<'_>, partition: Partition, lost: NodeSet) {
    cx.world.view = partition.view;
    cx.world.forced = partition.forced;
    primary::on_cluster_formed(cx, partition.forced);
    for node in partition.view.iter() {
        cx.world.nodes[node].stale_roles.clear();
        mark_aware_of_forced_quorum(cx, node);
    }
    forming::adopt_cluster_database(cx, partition.view, false);
    votes::reassign_votes(cx, partition.view, Reason::MembershipChanged);
    failover::assign_new_owners(cx, lost.difference(partition.view));
}

/// Starts a node with forced quorum (`/FQ`), which makes its database authoritative (`wsfc:W-Q-21`). If the
/// cluster runs but is unreachable, the node starts a second cluster, and owns no group until the two
/// reconnect.
pub(crate) fn start_with_forced_quorum(cx: &mut StepContext<'_>, node: NodeId) {
    if joining::wait_if_no_network(cx, node) {
        return;
    }
    if joining::joinable_partition(cx, node).is_some() {
        return joining::begin_join(cx, node);
    }
    leave_frozen_cluster_behind(cx);
    let members = NodeSet::from_iter([node]);
    if cx.world.working_members().is_empty() {
        cx.world.before_force = Some((cx.world.database, cx.world.votes));
        mark_aware_of_forced_quorum(cx, node);
        cx.world.forced = true;
        return forming::form_cluster(cx, members, Reason::Forced);
    }
    let votes = quorum::static_votes(cx.estate);
    start_second_cluster(
        cx,
        Partition { nodes: members, view: members, votes, forced: true, unaware: false },
        Reason::Forced,
    );
}

/// Gives up a cluster whose members are all frozen, so that a forced node takes over its roles. If they
/// continue, they are a cluster that does not know of the forced start.
fn leave_frozen_cluster_behind(cx: &mut StepContext<'_>) {
    let nodes = cx.world.working_members();
    if !is_frozen(cx, nodes) {
        return;
    }
    cx.world.others.push(Partition {
        nodes,
        view: nodes,
        votes: cx.world.votes,
        forced: false,
        unaware: true,
    });
    cx.world.leaving = NodeSet::EMPTY;
    isolation::end_all_isolation(cx);
    for node in std::mem::take(&mut cx.world.view).iter() {
        if nodes.contains(node) {
            regroup::mark_node_removed(cx, node, Reason::RemovedFromView);
            cx.world.nodes[node].stale_roles = regroup::running_roles(cx, node);
        }
        votes::mark_node_resources_offline(cx, node, Reason::NodeLost);
    }
}

fn is_frozen(cx: &StepContext<'_>, nodes: NodeSet) -> bool {
    !nodes.is_empty() && nodes.difference(cx.world.links.frozen_nodes).is_empty()
}

/// Starts a second cluster alongside the running one (a split brain). The roles keep their owners in the
/// first, but the second believes that it owns them too.
fn start_second_cluster(cx: &mut StepContext<'_>, partition: Partition, reason: Reason) {
    cx.world.others.push(partition);
    heartbeats::cancel_timeouts_between(cx, partition.nodes, partition.nodes);
    partition.nodes.iter().for_each(|node| cx.world.set_cluster_service(node, ClusterService::Member));
    cx.record(partition.nodes.iter().next(), RecordKind::ClusterFormed, reason);
    for node in partition.nodes.iter() {
        let to = cx.world.member_state(node);
        cx.record(Some(node), RecordKind::NodeStateChanged { node, from: NodeState::Down, to }, reason);
    }
    for (role, info) in cx.estate.groups.pairs().filter(|(_, info)| info.persistent_state && !info.core) {
        let may_own = |node: &NodeId| info.resources.iter().all(|one| !cx.estate.bars_role(*one, *node));
        // After a forced start an availability group waits for a forced failover (`ag:AG-62`).
        let waits = partition.forced && cx.estate.availability_group_in_role(role).is_some();
        if let Some(node) = partition.nodes.iter().find(may_own).filter(|_| !waits) {
            cx.world.nodes[node].stale_roles.push(role);
        }
    }
    joining::retry_joins(cx, cx.world.nodes.ids().collect());
}

/// Records that a node now knows that the cluster was started with forced quorum.
pub(super) fn mark_aware_of_forced_quorum(cx: &mut StepContext<'_>, node: NodeId) {
    cx.world.before_force = cx
        .world
        .before_force
        .map(|(newest, votes)| (newest.difference(NodeSet::of(node)), votes))
        .filter(|(newest, _)| !newest.is_empty());
}

/// Lets nodes that do not know of a start with forced quorum form their own cluster, if they have a majority
/// of the earlier votes.
pub(super) fn form_cluster_unaware_of_forced_quorum(cx: &mut StepContext<'_>, waiting: NodeSet) {
    let Some((newest, votes)) = cx.world.before_force else { return };
    let partition = Partition { nodes: waiting, view: waiting, votes, forced: false, unaware: true };
    let is_outside =
        waiting.intersection(cx.world.view).is_empty() && !reaches_running_cluster(cx, &partition);
    // A witness that the forced cluster holds knows of the forced start (`wsfc:W-Q-16`).
    let is_witness_free = !quorum::holds_witness(cx.estate, cx.world, cx.world.view);
    if is_outside
        && has_majority(cx, &Partition { nodes: waiting.intersection(newest), ..partition }, is_witness_free)
    {
        start_second_cluster(cx, partition, Reason::QuorumReached);
    }
}

/// Returns whether a partition has a majority of the quorum votes. The witness counts only if it is reachable
/// and `with_witness` is set: in a split brain, a witness that both clusters reach knows that one was started
/// with forced quorum, and denies the other its vote (`wsfc:W-Q-16`).
fn has_majority(cx: &StepContext<'_>, partition: &Partition, with_witness: bool) -> bool {
    let with_witness = with_witness && quorum::can_reach_witness(cx.estate, cx.world, partition.nodes);
    partition.votes.held_by(partition.nodes, with_witness) >= partition.votes.needed()
}

fn reaches_running_cluster(cx: &StepContext<'_>, partition: &Partition) -> bool {
    partition.nodes.iter().any(|node| {
        !cx.world.links.reachable_nodes(&cx.estate.cluster, node, cx.world.working_members()).is_empty()
    })
}

/// Stops a cluster that formed without knowing of a start with forced quorum, once it reconnects to the
/// forced one (`wsfc:W-Q-23`) or loses its majority.
pub(crate) fn stop_cluster_rivaling_forced_quorum(cx: &mut StepContext<'_>) {
    let can_notice = |partition: &Partition| partition.unaware && !is_frozen(cx, partition.nodes);
    let Some(partition) = cx.world.others.iter().copied().find(can_notice) else { return };
    if reaches_running_cluster(cx, &partition) && cx.estate.cluster.windows.resolves_forced_partitions() {
        yield_to_forced_cluster(cx, partition.nodes);
    } else if !has_majority(cx, &partition, true) {
        votes::lose_quorum(cx, partition.nodes, Reason::NoMajority);
    }
}

fn yield_to_forced_cluster(cx: &mut StepContext<'_>, nodes: NodeSet) {
    for node in nodes.iter() {
        cx.record(Some(node), RecordKind::ForcedPartitionMet { node }, Reason::ForcedPartitionWins);
        regroup::stop_member(cx, node, Reason::ForcedPartitionWins);
    }
}

/// Resolves two clusters that reconnect: the one that was not forced stops and joins the other
/// (`wsfc:W-Q-23`).
pub(super) fn resolve_forced_partition(cx: &mut StepContext<'_>) {
    let running = cx.world.working_members();
    let cluster = &cx.estate.cluster;
    let meets = |partition: &Partition| partition.forced && reaches_running_cluster(cx, partition);
    let Some(position) = cx.world.others.iter().position(meets) else { return };
    if !cluster.windows.resolves_forced_partitions() {
        return;
    }
    let winner = cx.world.others.remove(position);
    yield_to_forced_cluster(cx, running);
    let lost = std::mem::replace(&mut cx.world.view, winner.view);
    for node in lost.iter() {
        votes::mark_node_resources_offline(cx, node, Reason::ForcedPartitionWins);
    }
    switch_to_surviving_cluster(cx, winner, lost);
}
