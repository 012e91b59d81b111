//! Forms the cluster from the nodes that are waiting for quorum (`wsfc:W-NODE-03`, `W-Q-18`, `W-Q-19`,
//! `W-GRP-05`).

use std::cell::OnceCell;

use super::forced;
use super::heartbeats;
use super::{joining, votes};
use crate::decisions::quorum;
use crate::engine::context::LayerNotification;
use crate::engine::context::StepContext;
use crate::engine::groups::{cold_start, ownership};
use crate::engine::resources::replicas::primary;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::cluster::{Witness, WitnessKind};
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::world::connectivity;
use crate::world::reason::Reason;
use crate::world::{ClusterService, NodeState, ResourceState};

/// Records that a node may not form the cluster because its database is out of date, unless a disk witness
/// holds a newer copy (`wsfc:W-Q-18`).
pub(super) fn record_stale_database(cx: &mut StepContext<'_>, node: NodeId) {
    let is_unaware = cx.world.before_force.is_some_and(|(newest, _)| newest.contains(node));
    if !cx.world.database.contains(node) && !is_unaware && !witness_has_database(cx) {
        cx.record(Some(node), RecordKind::StaleDatabase { node }, Reason::NewerDatabaseElsewhere);
    }
}

fn witness_has_database(cx: &StepContext<'_>) -> bool {
    let disk = cx.estate.cluster.witness.is_some_and(|witness| witness.kind == WitnessKind::Disk);
    disk && quorum::can_reach_witness(cx.estate, cx.world, cx.estate.cluster.all_nodes())
}

/// Records why a node cannot form the cluster, with the votes present and needed (`wsfc:W-Q-19`).
pub(super) fn record_missing_votes(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.nodes[node].cluster != ClusterService::Waiting || !cx.world.view.is_empty() {
        return;
    }
    if cx.world.nodes[node].prevent_quorum {
        let votes = cx.world.votes;
        let what = RecordKind::FormingRefused { node, held: 0, votes };
        return cx.record(Some(node), what, Reason::MayOnlyJoin);
    }
    let (_, waiting) = waiting_nodes_reached_by(cx, node, nodes_waiting_for_quorum(cx));
    let votes = cx.world.votes;
    let held = votes.held_by(waiting, can_witness_vote(cx, waiting));
    if held >= votes.needed() {
        return;
    }
    let with_witness = votes.held_by(waiting, true) >= votes.needed();
    let reason = if with_witness { quorum::witness_loss_reason(cx.world) } else { Reason::TooFewVotesToForm };
    cx.record(Some(node), RecordKind::FormingRefused { node, held, votes }, reason);
}

fn can_witness_vote(cx: &StepContext<'_>, nodes: NodeSet) -> bool {
    let in_time = |witness: Witness| witness.challenge <= cx.estate.cluster.quorum_arbitration_time_max;
    quorum::can_reach_witness(cx.estate, cx.world, nodes)
        && cx
            .estate
            .cluster
            .witness
            .is_some_and(|witness| in_time(witness) && cx.world.resources[witness.resource].wanted)
}

/// Notes that the simulation's result depends on the assumed duration of disk arbitration, if the nodes need
/// the disk witness to form the cluster and that duration is near the time limit for arbitration.
fn note_arbitration_assumption(cx: &mut StepContext<'_>, nodes: NodeSet) {
    let cluster = &cx.estate.cluster;
    let is_near_limit = |witness: Witness| {
        witness.kind == WitnessKind::Disk && witness.challenge.times(2) > cluster.quorum_arbitration_time_max
    };
    if cluster.witness.is_some_and(is_near_limit)
        && cx.world.votes.held_by(nodes, false) < cx.world.votes.needed()
    {
        cx.note_assumption(Assumption::DiskChallengeWait);
    }
}

/// Returns the reachable nodes that are waiting for quorum, except those started with `-PreventQuorum`.
fn nodes_waiting_for_quorum(cx: &StepContext<'_>) -> NodeSet {
    let waits = |node: &NodeId| {
        cx.world.nodes[*node].cluster == ClusterService::Waiting
            && !cx.world.nodes[*node].prevent_quorum
            && !cx.world.nodes[*node].cut_off
    };
    cx.world.nodes.ids().filter(waits).collect()
}

/// Returns the nodes that wait for quorum and that `node` reaches, and the largest fully connected subset of
/// them.
fn waiting_nodes_reached_by(cx: &StepContext<'_>, node: NodeId, waiting: NodeSet) -> (NodeSet, NodeSet) {
    let links = &cx.world.links;
    if !waiting.contains(node) {
        return (NodeSet::EMPTY, NodeSet::EMPTY);
    }
    if links.is_intact() {
        return (waiting, waiting);
    }
    let known: [OnceCell<NodeSet>; NodeSet::CAPACITY] = std::array::from_fn(|_| OnceCell::new());
    let heard = |by: NodeId| {
        *known[by.index()].get_or_init(|| links.reachable_nodes(&cx.estate.cluster, by, waiting))
    };
    let reached = connectivity::component(node, waiting, |by| waiting.difference(heard(by)));
    (reached, connectivity::largest_clique(reached, |a, b| heard(a).contains(b)))
}

/// Forms the cluster if enough waiting nodes have a majority of the last committed votes (`wsfc:W-Q-19`).
pub(crate) fn try_form_cluster(cx: &mut StepContext<'_>) {
    let mut remaining = nodes_waiting_for_quorum(cx);
    while let Some(node) =
        remaining.iter().next().filter(|_| cx.world.view.is_empty() || cx.world.before_force.is_some())
    {
        let (reached, waiting) = waiting_nodes_reached_by(cx, node, remaining);
        remaining = remaining.difference(reached);
        if !cx.world.view.is_empty() {
            forced::form_cluster_unaware_of_forced_quorum(cx, waiting);
            continue;
        }
        note_arbitration_assumption(cx, waiting);
        let held = cx.world.votes.held_by(waiting, can_witness_vote(cx, waiting));
        let has_newest_database =
            !waiting.intersection(cx.world.database).is_empty() || witness_has_database(cx);
        if has_newest_database && held >= cx.world.votes.needed() {
            form_cluster(cx, waiting, Reason::QuorumReached);
        }
    }
}

/// Makes the cluster database of `members` authoritative, however old it is (`wsfc:W-Q-21`).
pub(super) fn adopt_cluster_database(cx: &mut StepContext<'_>, members: NodeSet, from_witness: bool) {
    let has_newest = !members.intersection(cx.world.database).is_empty() || from_witness;
    let mut copies = members.iter().filter_map(|node| cx.world.nodes[node].old_copies.clone());
    if let (false, Some(old)) = (has_newest, copies.next()) {
        cx.world.checkpoints = old;
    }
    let old_settings = members.iter().find_map(|node| cx.world.nodes[node].old_settings);
    if let Some(old) = old_settings.filter(|old| !has_newest && *old != cx.world.estate) {
        cx.notify_upper_layers(LayerNotification::OlderSettingsRestored(cx.world.estate));
        cx.switch_estate_version(old);
    }
    for node in members.iter() {
        cx.world.nodes[node].old_copies = None;
        cx.world.nodes[node].old_settings = None;
    }
    cx.world.database = members;
}

pub(super) fn form_cluster(cx: &mut StepContext<'_>, members: NodeSet, reason: Reason) {
    cx.world.view = members;
    let from_witness = reason != Reason::Forced && witness_has_database(cx);
    adopt_cluster_database(cx, members, from_witness);
    cx.world.forming = true;
    primary::on_cluster_formed(cx, reason == Reason::Forced);
    heartbeats::cancel_timeouts_between(cx, members, members);
    cx.record(members.iter().next(), RecordKind::ClusterFormed, reason);
    for node in members.iter() {
        let from = match cx.world.nodes[node].cluster {
            ClusterService::Joining => NodeState::Joining,
            _ => NodeState::Down,
        };
        cx.world.set_cluster_service(node, ClusterService::Member);
        let to = cx.world.member_state(node);
        cx.record(Some(node), RecordKind::NodeStateChanged { node, from, to }, reason);
    }
    votes::reassign_votes(cx, members, Reason::MembershipChanged);
    cold_start::begin_cold_start(cx);
    joining::retry_joins(cx, cx.world.nodes.ids().collect());
}

/// Finishes forming the cluster once the core group has settled. Forming fails if the cluster's address or
/// name fails, but not if only the witness does (`wsfc:W-GRP-05`).
pub(crate) fn finish_forming_if_core_group_settled(cx: &mut StepContext<'_>) {
    cx.world.forming &= !cx.world.view.is_empty();
    if !cx.world.forming {
        return;
    }
    let Some(core) = cx.estate.core_group() else {
        cx.world.forming = false;
        return;
    };
    if !ownership::has_group_settled(cx, core) || cx.world.waiting.has(core) {
        return;
    }
    let resources = || cx.estate.groups[core].resources.iter().copied();
    let being_restarted = |resource: ResourceId| {
        cx.world.resources[resource].timer.is_some() && has_resource_failed(cx, resource)
    };
    if resources().any(being_restarted)
        && !resources().any(|resource| is_address_or_name_left_failed(cx, resource))
    {
        return;
    }
    cx.world.forming = false;
    if resources()
        .any(|resource| is_ip_address_or_network_name(cx, resource) && has_resource_failed(cx, resource))
    {
        votes::abort_cluster_formation(cx);
    }
}

fn is_ip_address_or_network_name(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    matches!(
        cx.estate.resources[resource].kind,
        ResourceKind::IpAddress { .. } | ResourceKind::NetworkName { .. }
    )
}

fn has_resource_failed(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    cx.world.resources[resource].state == ResourceState::Failed
}

fn is_address_or_name_left_failed(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    is_ip_address_or_network_name(cx, resource)
        && has_resource_failed(cx, resource)
        && cx.world.resources[resource].parked
}
