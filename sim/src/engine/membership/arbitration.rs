//! Witness arbitration: members that are one vote short of quorum try to win the witness (`wsfc:W-RG-07`,
//! `W-Q-15` to `W-Q-17`).

use super::{regroup, votes};
use crate::decisions::quorum::{self, VoteResult};
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::cluster::{Witness, WitnessKind};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{Partition, ResourceState};

/// Counts the quorum votes of `members`, given that a failed witness cannot be won in arbitration until it is
/// back (`wsfc:W-Q-11`).
pub(super) fn count_votes(cx: &StepContext<'_>, partition: Partition, members: NodeSet) -> VoteResult {
    match quorum::decide_quorum(cx.estate, cx.world, partition, members) {
        VoteResult::OneShort
            if cx.estate.cluster.witness.is_some_and(|witness| {
                cx.world.resources[witness.resource].state == ResourceState::Failed
            }) =>
        {
            VoteResult::Lost
        }
        result => result,
    }
}

/// Starts arbitration for the witness. Members that can't reach it keep trying until
/// QuorumArbitrationTimeMax.
pub(super) fn begin_arbitration(cx: &mut StepContext<'_>, leader: NodeId) {
    let Some(witness) = cx.estate.cluster.witness else { return };
    let members = regroup::reachable_members(cx, leader);
    let core = cx.estate.resources[witness.resource].group;
    if members.iter().any(|node| cx.world.nodes[node].stale_roles.contains(&core)) {
        // They believe that they own the witness, so they don't wait, and find its vote gone
        // (`observed:O-004`).
        return votes::lose_quorum(cx, members, Reason::WitnessDefended);
    }
    let limit = cx.estate.cluster.quorum_arbitration_time_max;
    let wait = match quorum::can_reach_witness(cx.estate, cx.world, members) {
        false => limit,
        true if quorum::holds_witness(cx.estate, cx.world, members) => Millis::ZERO,
        true => arbitration_duration(cx, witness).min(limit),
    };
    cx.record(Some(leader), RecordKind::ArbitrationStarted { wait }, Reason::OneVoteShort);
    cx.schedule_after(wait, Event::WitnessArbitrated(leader));
}

/// Restarts a node's arbitration for a share or cloud witness, because the node has a network again.
pub(super) fn restart_arbitration(cx: &mut StepContext<'_>, node: NodeId) {
    let is_own_arbitration = |event| event == Event::WitnessArbitrated(node);
    if cx.estate.cluster.witness.is_some_and(|witness| witness.kind != WitnessKind::Disk)
        && cx.world.queue.has(is_own_arbitration)
    {
        cx.world.queue.cancel_all(is_own_arbitration);
        if cx.world.is_alive(node) {
            begin_arbitration(cx, node);
        }
    }
}

fn arbitration_duration(cx: &mut StepContext<'_>, witness: Witness) -> Millis {
    if witness.kind == WitnessKind::Disk {
        cx.note_assumption(Assumption::DiskChallengeWait);
    }
    witness.challenge
}

pub(crate) fn on_witness_arbitrated(cx: &mut StepContext<'_>, leader: NodeId) {
    let members = regroup::reachable_members(cx, leader);
    let (Some(partition), Some(witness)) = (cx.world.partition_of(leader), cx.estate.cluster.witness) else {
        return;
    };
    let wait = arbitration_duration(cx, witness);
    let in_time = wait <= cx.estate.cluster.quorum_arbitration_time_max
        && quorum::can_reach_witness(cx.estate, cx.world, members);
    if !cx.world.view.contains(leader) {
        return votes::lose_quorum(cx, members, Reason::WitnessDefended);
    }
    // The owner of a disk renews its reservation all the time. A share is defended only by an owner that
    // knows of the split.
    let is_defended =
        witness.kind == WitnessKind::Disk && quorum::holds_witness(cx.estate, cx.world, partition.nodes);
    match count_votes(cx, partition, members) {
        VoteResult::Held => regroup::commit_membership(cx, partition, members, Reason::OtherSideHasQuorum),
        VoteResult::OneShort if is_defended => votes::lose_quorum(cx, members, Reason::WitnessDefended),
        VoteResult::OneShort if in_time => {
            cx.record(Some(leader), RecordKind::WitnessTaken, Reason::ArbitrationWon { wait });
            let waited_for = if witness.kind == WitnessKind::Disk {
                partition.view.difference(members)
            } else {
                NodeSet::EMPTY
            };
            let lost_owners_resources: Vec<_> =
                waited_for.iter().flat_map(|node| cx.world.resources_on(cx.estate, node)).collect();
            regroup::commit_membership(cx, partition, members, Reason::OtherSideHasQuorum);
            // The wait for a lost owner's disks counts once (measured: github.com/harvester/harvester/issues/11834).
            for resource in lost_owners_resources {
                cx.world.resources[resource].seized = false;
            }
        }
        VoteResult::OneShort => votes::lose_quorum(cx, members, Reason::ArbitrationTooSlow),
        VoteResult::Lost => votes::lose_quorum(cx, members, Reason::NoMajority),
    }
}
