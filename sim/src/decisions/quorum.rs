//! Assigns and counts quorum votes (`wsfc:W-Q-01` to `W-Q-12`).

use crate::model::assumptions::Assumption;
use crate::model::cluster::{ShareHost, WitnessKind};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::time::Millis;
use crate::world::reason::Reason;
use crate::world::{Machine, Partition, ResourceState, Votes, World};

/// Whether the witness may vote at all: configured, reachable, neither failed nor taken offline by an operator.
pub fn witness_usable(estate: &Estate, world: &World) -> bool {
    estate
        .cluster
        .witness
        .is_some_and(|witness| world.resources[witness.resource].state != ResourceState::Failed)
        && may_be_won(estate, world)
}

/// Whether another node could win arbitration for the witness: it is not kept offline, and some node reaches
/// it.
fn may_be_won(estate: &Estate, world: &World) -> bool {
    estate.cluster.witness.is_some_and(|witness| {
        let resource = &world.resources[witness.resource];
        let is_left_offline = resource.state == ResourceState::Offline
            && resource.parked
            && world.groups[estate.resources[witness.resource].group].moving.is_none();
        resource.wanted && !is_left_offline && reach_witness(estate, world, estate.cluster.all_nodes())
    })
}

/// Whether the witness share is on a node or role of this cluster that does not serve it now.
pub(crate) fn share_host_is_down(estate: &Estate, world: &World) -> bool {
    let is_down = |node: NodeId| world.nodes[node].machine != Machine::On || world.nodes[node].cut_off;
    match estate.cluster.share_host() {
        None => false,
        Some(ShareHost::Resource(resource)) => !world.serving(estate, resource),
        Some(ShareHost::Node(_) | ShareHost::WitnessOwner) => share_node(estate, world).is_some_and(is_down),
    }
}

/// The node that serves the witness share now, if one does.
fn share_node(estate: &Estate, world: &World) -> Option<NodeId> {
    Some(match estate.cluster.share_host()? {
        ShareHost::Node(node) => node,
        ShareHost::Resource(resource) => world.owner_of(estate, resource),
        ShareHost::WitnessOwner => world.owner_of(estate, estate.cluster.witness?.resource),
    })
}

/// The cause of the loss, for a witness that is lost.
pub(crate) fn why_witness_is_lost(world: &World) -> Reason {
    match world.witness_reachable && world.witness_lost_at.is_some() {
        true => Reason::ShareHostDown,
        false => Reason::WitnessUnreachable,
    }
}

/// Whether any of `nodes` can reach the witness: a disk over its storage path, a share or cloud witness over
/// the network.
pub(crate) fn reach_witness(estate: &Estate, world: &World, nodes: NodeSet) -> bool {
    let Some(witness) = estate.cluster.witness.filter(|_| !world.witness_is_lost()) else { return false };
    let faults = &world.resources[witness.resource].faults;
    match witness.kind {
        WitnessKind::Disk => {
            !faults.corrupt && !nodes.difference(faults.no_path).difference(world.links.frozen).is_empty()
        }
        _ => {
            let host = share_node(estate, world);
            nodes.iter().any(|node| {
                !world.nodes[node].cut_off
                    && host.is_none_or(|host| world.links.connect(&estate.cluster, node, host))
            })
        }
    }
}

/// The retry interval for a failed witness, if it is retried. WitnessRestartInterval is documented for a file
/// share only (`wsfc:W-Q-20`).
pub(crate) fn witness_retry(estate: &Estate) -> Option<Millis> {
    let witness = estate.cluster.witness?;
    match witness.kind == WitnessKind::FileShare
        || estate.assumptions.is(Assumption::WitnessRetry, "interval")
    {
        true => Some(estate.cluster.witness_restart_interval),
        false => {
            estate.resources[witness.resource].retry_period_on_failure.map(|period| period.max(Millis(1)))
        }
    }
}

/// Whether the members hold the witness: its group's owner is one of them (`wsfc:W-Q-15`).
pub fn holds_witness(estate: &Estate, world: &World, members: NodeSet) -> bool {
    WitnessStanding::of(estate, world).holder.is_some_and(|holder| members.contains(holder))
}

/// The configured votes, regardless of which nodes are up (`wsfc:W-Q-04`).
pub fn static_votes(estate: &Estate) -> Votes {
    let cluster = &estate.cluster;
    let nodes = if cluster.disk_only { NodeSet::EMPTY } else { cluster.weighted_nodes() };
    Votes { nodes, witness: cluster.witness.is_some() }
}

/// The votes after a membership change, before any random tie break.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VoteAssignment {
    /// The votes before the tie break.
    pub votes: Votes,
    /// The nodes of which one loses its vote at random, in ascending order; empty if there is no tie break.
    pub tie_breakers: Vec<NodeId>,
    /// The assumption that decided whether there is a tie break, if any.
    pub knob: Option<Assumption>,
}

/// Assigns the votes after a membership change (`wsfc:W-Q-04` to `W-Q-12`).
pub fn weigh(estate: &Estate, world: &World, members: NodeSet) -> VoteAssignment {
    let cluster = &estate.cluster;
    let settled = |votes| VoteAssignment { votes, tie_breakers: Vec::new(), knob: None };
    if cluster.disk_only {
        return settled(Votes { nodes: NodeSet::EMPTY, witness: true });
    }
    if !cluster.dynamic_quorum {
        return settled(static_votes(estate));
    }
    let voters = members.intersection(cluster.weighted_nodes());
    let by_count = cluster.windows.has_dynamic_witness();
    if !by_count && cluster.witness.is_some() {
        return settled(Votes { nodes: voters, witness: true });
    }
    if witness_usable(estate, world) && reach_witness(estate, world, members) {
        let votes = Votes { nodes: voters, witness: voters.len().is_multiple_of(2) };
        return settled(floor_of_three(estate, world, votes));
    }
    without_witness(estate, world, voters)
}

/// Keeps the total at three votes or more, as Windows does when there is a witness (`wsfc:W-Q-12`).
fn floor_of_three(estate: &Estate, world: &World, votes: Votes) -> Votes {
    if votes.total() >= 3 || estate.cluster.weighted_nodes().len() < 2 {
        return votes;
    }
    let mut kept = Votes { nodes: votes.nodes, witness: true };
    // Before the first count, the nodes that are stated as Down had their votes until they left.
    let before = if world.votes == Votes::default() { static_votes(estate) } else { world.votes };
    let lost = before.nodes.difference(votes.nodes);
    for node in lost.iter().rev() {
        if kept.total() < 3 {
            kept.nodes.insert(node);
        }
    }
    if kept.total() >= 3 { kept } else { votes }
}

/// Assigns the votes without a usable witness. If the number of voters is even, one loses its vote
/// (`wsfc:W-Q-09`, `W-Q-10`).
fn without_witness(estate: &Estate, world: &World, voters: NodeSet) -> VoteAssignment {
    let cluster = &estate.cluster;
    let all = VoteAssignment {
        votes: Votes { nodes: voters, witness: false },
        tie_breakers: Vec::new(),
        knob: None,
    };
    if voters.is_empty() || voters.len() % 2 == 1 {
        return all;
    }
    let knob = (!cluster.windows.has_dynamic_witness()).then_some(Assumption::EvenVote2012);
    let breaks_tie = match knob {
        None => true,
        Some(knob) if estate.assumptions.is(knob, "always") => true,
        Some(knob) if estate.assumptions.is(knob, "never") => false,
        Some(_) => voters.len() == 2,
    };
    if !breaks_tie {
        return VoteAssignment { knob, ..all };
    }
    let lower_priority = cluster.lower_quorum_priority_node.filter(|_| cluster.windows.has_dynamic_witness());
    let named = lower_priority.filter(|node| voters.contains(*node));
    let already = voters.difference(world.votes.nodes);
    if let (None, 1, Some(node)) = (named, already.len(), already.iter().next()) {
        return VoteAssignment { votes: votes_without(voters, node), tie_breakers: Vec::new(), knob };
    }
    match named {
        Some(node) => VoteAssignment { votes: votes_without(voters, node), tie_breakers: Vec::new(), knob },
        None => VoteAssignment {
            votes: Votes { nodes: voters, witness: false },
            tie_breakers: may_lose_their_vote(estate, voters).iter().collect(),
            knob,
        },
    }
}

/// The candidates for losing their vote: the voters outside the preferred site, or all voters if there are
/// none such (`wsfc:W-Q-10`).
fn may_lose_their_vote(estate: &Estate, voters: NodeSet) -> NodeSet {
    let cluster = &estate.cluster;
    let preferred = cluster.preferred_site.as_ref();
    let outside = |node: &NodeId| preferred.is_some() && cluster.nodes[*node].site.as_ref() != preferred;
    let outside: NodeSet = voters.iter().filter(outside).collect();
    if outside.is_empty() { voters } else { outside }
}

fn votes_without(mut voters: NodeSet, node: NodeId) -> Votes {
    voters.remove(node);
    Votes { nodes: voters, witness: false }
}

/// Whether a partition has quorum (`wsfc:W-Q-01`, `W-RG-07`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VoteResult {
    /// The partition has a majority.
    Held,
    /// The partition has a majority only if it wins arbitration for the witness.
    OneShort,
    /// The partition has no majority.
    Lost,
}

/// The state of the witness, as far as it matters for counting votes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WitnessStanding {
    /// The node that owns the witness, if the witness can vote.
    pub holder: Option<NodeId>,
    /// Whether another node could win arbitration for the witness.
    pub may_be_won: bool,
}

impl WitnessStanding {
    /// A witness that no node can reach.
    pub const LOST: Self = WitnessStanding { holder: None, may_be_won: false };

    /// The state of the witness in a world.
    pub fn of(estate: &Estate, world: &World) -> Self {
        let witness = estate.cluster.witness.filter(|_| witness_usable(estate, world));
        let holder = witness
            .map(|witness| world.owner_of(estate, witness.resource))
            .filter(|owner| reach_witness(estate, world, NodeSet::of(*owner)));
        WitnessStanding { holder, may_be_won: may_be_won(estate, world) }
    }

    /// Decides whether `members` of a partition have quorum. A forced partition always has (`wsfc:W-Q-21`).
    pub fn count(self, partition: Partition, members: NodeSet) -> VoteResult {
        let votes = partition.votes;
        let is_enough = |witness| partition.forced || votes.held_by(members, witness) >= votes.needed();
        let holds = self.holder.is_some_and(|holder| members.contains(holder));
        if is_enough(holds) {
            VoteResult::Held
        } else if !holds && self.may_be_won && is_enough(true) {
            VoteResult::OneShort
        } else {
            VoteResult::Lost
        }
    }
}

/// Decides whether `members` of a partition have quorum, given the current state of the witness.
pub fn count(estate: &Estate, world: &World, partition: Partition, members: NodeSet) -> VoteResult {
    WitnessStanding::of(estate, world).count(partition, members)
}

/// Former name of [`VoteAssignment`].
#[deprecated(note = "renamed: `VoteAssignment`")]
#[doc(hidden)]
pub type Weighing = VoteAssignment;

/// Former name of [`VoteResult`].
#[deprecated(note = "renamed: `VoteResult`")]
#[doc(hidden)]
pub use self::VoteResult as Count;
