//! Reassigns quorum votes, and handles the loss of quorum (`wsfc:W-Q-01` to `W-Q-14`).

use super::{forced, isolation, regroup};
use crate::decisions::quorum::{self, VoteResult};
use crate::engine::context::LayerNotification;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::world::choices::ChoicePoint;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ResourceState, Votes};

pub(crate) fn on_scenario_started(cx: &mut StepContext<'_>) {
    if cx.world.view.is_empty() {
        cx.world.votes = quorum::static_votes(cx.estate);
        return;
    }
    reassign_votes(cx, cx.world.view, Reason::InitialVotes);
    let members = cx.world.view;
    let Some(partition) = members.iter().next().and_then(|node| cx.world.partition_of(node)) else { return };
    if quorum::decide_quorum(cx.estate, cx.world, partition, members) == VoteResult::Lost {
        lose_quorum(cx, members, Reason::NoMajority);
    }
}

/// Assigns the quorum votes of the nodes and the witness, and records them if they changed.
pub(crate) fn reassign_votes(cx: &mut StepContext<'_>, members: NodeSet, reason: Reason) {
    let votes = match update_forced_quorum(cx, members) {
        true => quorum::static_votes(cx.estate),
        false => compute_votes(cx, members),
    };
    if votes != cx.world.votes || reason == Reason::InitialVotes {
        cx.world.votes = votes;
        // A deferred settings change may give lost nodes their votes back.
        if !cx.estate.cluster.dynamic_quorum
            && !matches!(reason, Reason::InitialVotes | Reason::SettingChanged)
        {
            cx.notify_upper_layers(LayerNotification::WitnessUsabilityChanged);
        }
        let what = RecordKind::VotesCounted { votes, held: votes_held(cx, votes, members) };
        cx.record(members.iter().next(), what, reason);
    }
}

fn compute_votes(cx: &mut StepContext<'_>, members: NodeSet) -> Votes {
    let mut assignment = quorum::assign_votes(cx.estate, cx.world, members);
    if let Some(assumption) = assignment.knob {
        cx.note_assumption(assumption);
    }
    if !assignment.tie_breakers.is_empty() {
        let loser = assignment.tie_breakers
            [cx.pick_random_index(ChoicePoint::TieBreakerVote, assignment.tie_breakers.len())];
        assignment.votes.nodes.remove(loser);
    }
    // If no member has a vote of its own, the previous votes stay (`wsfc:W-Q-05`).
    if assignment.votes.total() == 0 { cx.world.votes } else { assignment.votes }
}

/// Ends forced quorum once a majority is back, and returns whether quorum is still forced (`wsfc:W-Q-21`).
fn update_forced_quorum(cx: &mut StepContext<'_>, members: NodeSet) -> bool {
    if !cx.world.forced {
        return false;
    }
    let all = quorum::static_votes(cx.estate);
    if votes_held(cx, all, members) >= all.needed() {
        cx.world.forced = false;
        cx.record(members.iter().next(), RecordKind::ForcedQuorumEnded, Reason::EnoughVotesBack);
    }
    cx.world.forced
}

fn votes_held(cx: &StepContext<'_>, votes: Votes, members: NodeSet) -> u32 {
    votes.held_by(members, quorum::holds_witness(cx.estate, cx.world, members))
}

/// Counts the quorum votes again after a change other than membership, such as the witness. Reassigning votes
/// needs an answer from every member, so an undetected node loss keeps the old votes (`wsfc:W-Q-07`).
pub(crate) fn recount_votes(cx: &mut StepContext<'_>, reason: Reason) {
    let members = cx.world.working_members();
    let Some(leader) = members.iter().next() else { return };
    let Some(partition) = cx.world.partition_of(leader) else { return };
    let all_answer = cx.world.links.reachable_nodes(&cx.estate.cluster, leader, members) == cx.world.view
        && members.iter().all(|node| cx.world.peers_with_missed_heartbeats(node).is_empty());
    match quorum::decide_quorum(cx.estate, cx.world, partition, cx.world.view) {
        VoteResult::Held if all_answer => reassign_votes(cx, cx.world.view, reason),
        VoteResult::OneShort if all_answer && !is_witness_moving(cx) => {
            lose_quorum(cx, members, Reason::NoMajority);
        }
        VoteResult::Held | VoteResult::OneShort => {}
        VoteResult::Lost => lose_quorum(cx, members, Reason::NoMajority),
    }
}

/// Returns whether the witness is moving to another node. The votes are counted again once it comes online or
/// fails there.
fn is_witness_moving(cx: &StepContext<'_>) -> bool {
    cx.estate.cluster.witness.is_some_and(|witness| {
        let core = &cx.world.groups[cx.estate.resources[witness.resource].group];
        core.moving.is_some() || core.arriving
    })
}

/// Handles a failed witness. Members that need its vote stop at once, unless another of them may still bring
/// it online (`wsfc:W-Q-12`). Otherwise the votes are adjusted after a delay.
pub(crate) fn on_witness_failed(cx: &mut StepContext<'_>) {
    let Some(partition) =
        cx.world.working_members().iter().next().and_then(|node| cx.world.partition_of(node))
    else {
        return;
    };
    match (quorum::decide_quorum(cx.estate, cx.world, partition, partition.view), partition.view.len()) {
        (VoteResult::Lost, _) | (VoteResult::OneShort, 1) => {
            lose_quorum(cx, partition.nodes, Reason::NoMajority);
        }
        _ if cx.world.votes.witness && !cx.world.queue.has(|event| event == Event::VotesDue) => {
            let wait = cx.assumed_duration(Assumption::WitnessVoteDelay);
            cx.schedule_after(wait, Event::VotesDue);
        }
        _ => {}
    }
}

/// Counts the quorum votes again after a change of network connectivity, which may allow a postponed
/// reassignment of votes, or cut off the witness.
pub(super) fn on_links_changed(cx: &mut StepContext<'_>) {
    if !cx.world.queue.has(|event| event == Event::VotesDue) {
        recount_votes(cx, Reason::WitnessChanged);
    }
}

/// Stops members that have no majority. Their resources go offline, unless another partition has already
/// taken those over (`wsfc:W-NODE-05`, `W-Q-14`).
pub(super) fn lose_quorum(cx: &mut StepContext<'_>, members: NodeSet, reason: Reason) {
    let ran_the_cluster = !cx.world.view.intersection(members).is_empty();
    let cluster_stops = ran_the_cluster && cx.world.working_members().difference(members).is_empty();
    for node in members.iter() {
        let votes = cx.world.partition_of(node).map_or(cx.world.votes, |partition| partition.votes);
        let held = votes_held(cx, votes, members);
        cx.record(Some(node), RecordKind::QuorumLost { held, cluster_stops, votes }, reason);
    }
    for node in members.iter() {
        regroup::stop_member(cx, node, reason);
    }
    if cluster_stops {
        let lost = std::mem::take(&mut cx.world.view);
        cx.world.forced = false;
        isolation::end_all_isolation(cx);
        for node in lost.iter() {
            mark_node_resources_offline(cx, node, reason);
        }
        forced::on_cluster_stopped(cx, lost);
    } else if ran_the_cluster {
        for node in members.iter() {
            mark_node_resources_offline(cx, node, reason);
        }
    }
    if cx.world.view.is_empty() && !cluster_stops {
        forced::retry_waiting_nodes(cx);
    }
}

/// Stops a newly formed cluster whose core group did not come online (`wsfc:W-GRP-05`).
pub(super) fn abort_cluster_formation(cx: &mut StepContext<'_>) {
    let members = std::mem::take(&mut cx.world.view);
    cx.world.forced = false;
    for node in members.iter() {
        cx.record(Some(node), RecordKind::FormingFailed { node }, Reason::CoreGroupFailed);
        regroup::end_membership(cx, node, Reason::CoreGroupFailed);
        mark_node_resources_offline(cx, node, Reason::NodeLost);
    }
}

/// Marks the cluster as down after its last member has stopped, since no node is left to detect that.
pub(super) fn mark_cluster_down(cx: &mut StepContext<'_>) {
    let last_view = std::mem::take(&mut cx.world.view);
    cx.world.forced = false;
    isolation::end_all_isolation(cx);
    for node in last_view.iter() {
        mark_node_resources_offline(cx, node, Reason::NodeLost);
        regroup::mark_node_removed(cx, node, Reason::ClusterIsDown);
    }
    forced::on_cluster_stopped(cx, last_view);
}

/// Marks the resources of a lost node as Offline, except virtual machines that stay on it (`wsfc:W-NODE-09`).
pub(super) fn mark_node_resources_offline(cx: &mut StepContext<'_>, node: NodeId, reason: Reason) {
    for group in cx.world.groups_of(NodeSet::of(node)) {
        let stays = !cx.world.view.is_empty() && isolation::group_stays_on_lost_owner(cx, group);
        if !stays {
            mark_group_resources_offline(cx, group, reason);
        }
    }
}

/// Marks every resource of a group as Offline after the loss of its node.
pub(super) fn mark_group_resources_offline(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    for resource in &cx.estate.groups[group].resources {
        let resource = *resource;
        cx.cancel_resource_timer(resource);
        cx.world.restarts.take(resource);
        let was_online = cx.world.resources[resource].state == ResourceState::Online;
        let is_disk = cx.estate.resources[resource].is_disk();
        cx.set_resource_state_and_fields(resource, ResourceState::Offline, reason, |state| {
            state.going_down = false;
            state.parked = false;
            state.clear_process_faults();
            state.faults.dll_hangs = None;
            state.seized = (was_online || state.seized) && is_disk;
        });
    }
}
