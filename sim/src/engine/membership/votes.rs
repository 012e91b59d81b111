//! Reassigning votes, and losing quorum (`wsfc.md` section 4).

use super::{forced, isolation, regroup};
use crate::decisions::quorum::{self, VoteResult};
use crate::engine::context::News;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::world::choices::Site;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ResourceState, Votes};

pub(crate) fn on_scenario_started(cx: &mut StepContext<'_>) {
    if cx.world.view.is_empty() {
        cx.world.votes = quorum::static_votes(cx.estate);
        return;
    }
    weigh(cx, cx.world.view, Reason::InitialVotes);
    let members = cx.world.view;
    let Some(partition) = members.iter().next().and_then(|node| cx.world.partition_of(node)) else { return };
    if quorum::count(cx.estate, cx.world, partition, members) == VoteResult::Lost {
        lose_quorum(cx, members, Reason::NoMajority);
    }
}

/// Gives every node and the witness its weight, and records the count when something changed.
pub(crate) fn weigh(cx: &mut StepContext<'_>, members: NodeSet, reason: Reason) {
    let votes = match still_forced(cx, members) {
        true => quorum::static_votes(cx.estate),
        false => weighed(cx, members),
    };
    if votes != cx.world.votes || reason == Reason::InitialVotes {
        cx.world.votes = votes;
        // A setting that had to wait may give lost nodes their votes back.
        if !cx.estate.cluster.dynamic_quorum
            && !matches!(reason, Reason::InitialVotes | Reason::SettingChanged)
        {
            cx.report(News::WitnessChanged);
        }
        let what = RecordKind::VotesCounted { votes, held: held(cx, votes, members) };
        cx.record(members.iter().next(), what, reason);
    }
}

fn weighed(cx: &mut StepContext<'_>, members: NodeSet) -> Votes {
    let mut weighing = quorum::weigh(cx.estate, cx.world, members);
    if let Some(knob) = weighing.knob {
        cx.assume(knob);
    }
    if !weighing.tie_breakers.is_empty() {
        let loser = weighing.tie_breakers[cx.pick(Site::TieBreakerVote, weighing.tie_breakers.len())];
        weighing.votes.nodes.remove(loser);
    }
    // Members that have no weight at all cannot take the votes over (`wsfc:W-Q-05`).
    if weighing.votes.total() == 0 { cx.world.votes } else { weighing.votes }
}

/// A forced start ends by itself once enough votes are back (`wsfc:W-Q-21`).
fn still_forced(cx: &mut StepContext<'_>, members: NodeSet) -> bool {
    if !cx.world.forced {
        return false;
    }
    let all = quorum::static_votes(cx.estate);
    if held(cx, all, members) >= all.needed() {
        cx.world.forced = false;
        cx.record(members.iter().next(), RecordKind::ForcedQuorumEnded, Reason::EnoughVotesBack);
    }
    cx.world.forced
}

fn held(cx: &StepContext<'_>, votes: Votes, members: NodeSet) -> u32 {
    votes.held_by(members, quorum::holds_witness(cx.estate, cx.world, members))
}

/// The members count again: their number is the same, the witness is not. New weights need the answer of every member, so a
/// member that is lost and not yet missed leaves the old ones in force (`wsfc:W-Q-07`).
pub(crate) fn recount(cx: &mut StepContext<'_>, reason: Reason) {
    let members = cx.world.working_members();
    let Some(leader) = members.iter().next() else { return };
    let Some(partition) = cx.world.partition_of(leader) else { return };
    let all_answer = cx.world.links.reached(&cx.estate.cluster, leader, members) == cx.world.view
        && members.iter().all(|node| cx.world.missed(node).is_empty());
    match quorum::count(cx.estate, cx.world, partition, cx.world.view) {
        VoteResult::Held if all_answer => weigh(cx, cx.world.view, reason),
        VoteResult::OneShort if all_answer && !is_witness_moving(cx) => {
            lose_quorum(cx, members, Reason::NoMajority);
        }
        VoteResult::Held | VoteResult::OneShort => {}
        VoteResult::Lost => lose_quorum(cx, members, Reason::NoMajority),
    }
}

/// It will come online or fail on another node, and the members count again then.
fn is_witness_moving(cx: &StepContext<'_>) -> bool {
    cx.estate.cluster.witness.is_some_and(|witness| {
        let core = &cx.world.groups[cx.estate.resources[witness.resource].group];
        core.moving.is_some() || core.arriving
    })
}

/// Members that need its vote stop at once, unless another of them may still bring it online (`wsfc:W-Q-12`). All others adjust
/// their votes after a while.
pub(crate) fn on_witness_failed(cx: &mut StepContext<'_>) {
    let Some(partition) =
        cx.world.working_members().iter().next().and_then(|node| cx.world.partition_of(node))
    else {
        return;
    };
    match (quorum::count(cx.estate, cx.world, partition, partition.view), partition.view.len()) {
        (VoteResult::Lost, _) | (VoteResult::OneShort, 1) => {
            lose_quorum(cx, partition.nodes, Reason::NoMajority);
        }
        _ if cx.world.votes.witness && !cx.world.queue.has(|event| event == Event::VotesDue) => {
            let wait = cx.assumed_time(Assumption::WitnessVoteDelay);
            cx.after(wait, Event::VotesDue);
        }
        _ => {}
    }
}

/// Who reaches whom has changed: an adjustment that had to wait may be possible, or the witness out of reach.
pub(super) fn on_links_changed(cx: &mut StepContext<'_>) {
    if !cx.world.queue.has(|event| event == Event::VotesDue) {
        recount(cx, Reason::WitnessChanged);
    }
}

/// Members without a majority stop; what they own ends unless others still decide about it (`wsfc:W-NODE-05`,
/// `W-Q-14`).
pub(super) fn lose_quorum(cx: &mut StepContext<'_>, members: NodeSet, reason: Reason) {
    let ran_the_cluster = !cx.world.view.intersection(members).is_empty();
    let cluster_stops = ran_the_cluster && cx.world.working_members().difference(members).is_empty();
    for node in members.iter() {
        let votes = cx.world.partition_of(node).map_or(cx.world.votes, |partition| partition.votes);
        let held = held(cx, votes, members);
        cx.record(Some(node), RecordKind::QuorumLost { held, cluster_stops, votes }, reason);
    }
    for node in members.iter() {
        regroup::stop_member(cx, node, reason);
    }
    if cluster_stops {
        let lost = std::mem::take(&mut cx.world.view);
        cx.world.forced = false;
        isolation::forget(cx);
        for node in lost.iter() {
            lose_resources(cx, node, reason);
        }
        forced::after_the_cluster(cx, lost);
    } else if ran_the_cluster {
        for node in members.iter() {
            lose_resources(cx, node, reason);
        }
    }
    if cx.world.view.is_empty() && !cluster_stops {
        forced::try_again(cx);
    }
}

/// The cluster had the votes to form, and its core group does not come online: its members stop (`wsfc:W-GRP-05`).
pub(super) fn stop_forming(cx: &mut StepContext<'_>) {
    let members = std::mem::take(&mut cx.world.view);
    cx.world.forced = false;
    for node in members.iter() {
        cx.record(Some(node), RecordKind::FormingFailed { node }, Reason::CoreGroupFailed);
        regroup::end_membership(cx, node, Reason::CoreGroupFailed);
        lose_resources(cx, node, Reason::NodeLost);
    }
}

/// The last member is gone: nobody is left to notice.
pub(super) fn cluster_went_down(cx: &mut StepContext<'_>) {
    let last_view = std::mem::take(&mut cx.world.view);
    cx.world.forced = false;
    isolation::forget(cx);
    for node in last_view.iter() {
        lose_resources(cx, node, Reason::NodeLost);
        regroup::mark_dropped(cx, node, Reason::ClusterIsDown);
    }
    forced::after_the_cluster(cx, last_view);
}

/// What ran on a node is Offline on the remaining nodes' view; virtual machines may stay (`wsfc:W-NODE-09`).
pub(super) fn lose_resources(cx: &mut StepContext<'_>, node: NodeId, reason: Reason) {
    for group in cx.world.groups_of(NodeSet::of(node)) {
        let stays = !cx.world.view.is_empty() && isolation::keeps(cx, group);
        if !stays {
            lose_group(cx, group, reason);
        }
    }
}

/// Everything in a group is Offline with its node.
pub(super) fn lose_group(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    for resource in &cx.estate.groups[group].resources {
        let resource = *resource;
        cx.cancel_timer(resource);
        cx.world.restarts.take(resource);
        let was_online = cx.world.resources[resource].state == ResourceState::Online;
        let is_disk = cx.estate.resources[resource].is_disk();
        cx.change_resource(resource, ResourceState::Offline, reason, |state| {
            state.going_down = false;
            state.parked = false;
            state.process_is_gone();
            state.faults.dll_hangs = None;
            state.seized = (was_online || state.seized) && is_disk;
        });
    }
}
