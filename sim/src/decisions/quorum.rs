//! Assigns and counts quorum votes (`wsfc:W-Q-01` to `W-Q-12`).

use crate::model::assumptions::{Assumption, assumed};
use crate::model::cluster::{WitnessKind, WitnessShareHost};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::time::Millis;
use crate::world::reason::Reason;
use crate::world::{Machine, Partition, ResourceState, Votes, World};

/// Returns whether the witness can vote: it is configured and reachable, and has neither failed nor been
/// taken offline by an administrator.
pub(crate) fn witness_usable(estate: &Estate, world: &World) -> bool {
    estate
        .cluster
        .witness
        .is_some_and(|witness| world.resources[witness.resource].state != ResourceState::Failed)
        && can_arbitrate_for_witness(estate, world)
}

/// Returns whether another node could win arbitration for the witness: it is not kept offline, and some node
/// reaches it.
fn can_arbitrate_for_witness(estate: &Estate, world: &World) -> bool {
    estate.cluster.witness.is_some_and(|witness| {
        let resource = &world.resources[witness.resource];
        let is_left_offline = resource.state == ResourceState::Offline
            && resource.parked
            && world.groups[estate.resources[witness.resource].group].moving.is_none();
        resource.wanted && !is_left_offline && can_reach_witness(estate, world, estate.cluster.all_nodes())
    })
}

/// Returns whether the witness share is on a node or role of this cluster that does not serve it now.
pub(crate) fn is_witness_share_host_down(estate: &Estate, world: &World) -> bool {
    let is_down = |node: NodeId| {
        world.nodes[node].machine != Machine::On || !world.links.reaches_outside(&estate.cluster, node)
    };
    match estate.cluster.witness_share_host() {
        None => false,
        Some(WitnessShareHost::Resource(resource)) => !world.serving(estate, resource),
        Some(WitnessShareHost::Node(_) | WitnessShareHost::WitnessOwner) => {
            witness_share_node(estate, world).is_some_and(is_down)
        }
    }
}

/// Returns the node that serves the witness share now, if one does.
fn witness_share_node(estate: &Estate, world: &World) -> Option<NodeId> {
    Some(match estate.cluster.witness_share_host()? {
        WitnessShareHost::Node(node) => node,
        WitnessShareHost::Resource(resource) => world.owner_of(estate, resource),
        WitnessShareHost::WitnessOwner => world.owner_of(estate, estate.cluster.witness?.resource),
    })
}

/// Returns why the quorum witness is lost: the host of its share is down, or it is unreachable.
pub(crate) fn witness_loss_reason(world: &World) -> Reason {
    match world.witness_reachable && world.witness_lost_at.is_some() {
        true => Reason::ShareHostDown,
        false => Reason::WitnessUnreachable,
    }
}

/// Returns whether any of `nodes` can reach the witness: a disk over its storage path, a share or cloud
/// witness over the network.
pub(crate) fn can_reach_witness(estate: &Estate, world: &World, nodes: NodeSet) -> bool {
    let Some(witness) = estate.cluster.witness.filter(|_| !world.witness_is_lost()) else { return false };
    let faults = &world.resources[witness.resource].faults;
    match witness.kind {
        WitnessKind::Disk => {
            !faults.corrupt
                && !nodes.difference(faults.no_path).difference(world.links.frozen_nodes).is_empty()
        }
        _ => {
            let host = witness_share_node(estate, world);
            let site = estate.cluster.sites.iter().find(|site| site.hosts_witness_share == Some(true));
            nodes.iter().any(|node| {
                world.links.reaches_outside(&estate.cluster, node)
                    && host.is_none_or(|host| world.links.can_communicate(&estate.cluster, node, host))
                    && site
                        .is_none_or(|site| !world.links.is_cut_from_site(&estate.cluster, node, site.nodes))
            })
        }
    }
}

/// Returns whether a node has the quorum to change the cluster database. The witness counts only while no other
/// partition can win it.
pub(crate) fn can_write_to_cluster(estate: &Estate, world: &World, node: NodeId) -> bool {
    let members = world.working_members().difference(world.links.frozen_nodes);
    let reached = world.links.reachable_nodes(&estate.cluster, node, members).union(NodeSet::of(node));
    let has_witness = reached == members && can_reach_witness(estate, world, reached);
    world.view.difference(world.leaving).difference(reached).is_empty()
        || world.votes.held_by(reached, has_witness) >= world.votes.needed()
}

/// Returns the retry interval for a failed witness, if it is retried. WitnessRestartInterval is documented
/// for a file share only (`wsfc:W-Q-20`).
pub(crate) fn witness_retry_interval(estate: &Estate) -> Option<Millis> {
    let witness = estate.cluster.witness?;
    match witness.kind == WitnessKind::FileShare || estate.assumptions.has(assumed::WitnessRetry::Interval) {
        true => Some(estate.cluster.witness_restart_interval),
        false => {
            estate.resources[witness.resource].retry_period_on_failure.map(|period| period.max(Millis(1)))
        }
    }
}

/// Returns whether one of `members` owns the quorum witness and can use its vote (`wsfc:W-Q-15`).
pub fn holds_witness(estate: &Estate, world: &World, members: NodeSet) -> bool {
    WitnessState::of(estate, world).holder.is_some_and(|holder| members.contains(holder))
}

/// Returns the configured quorum votes, regardless of which nodes are up (`wsfc:W-Q-04`).
pub(crate) fn static_votes(estate: &Estate) -> Votes {
    let cluster = &estate.cluster;
    let nodes = if cluster.disk_only { NodeSet::EMPTY } else { cluster.weighted_nodes() };
    Votes { nodes, witness: cluster.witness.is_some() }
}

/// The quorum votes after a membership change, before any random tie break.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VoteAssignment {
    /// The quorum votes of the nodes and the witness, before any random tie break.
    pub votes: Votes,
    /// The nodes of which one, picked at random, loses its quorum vote to make the total odd, in ascending
    /// order; empty if there is no such tie break.
    pub tie_breakers: Vec<NodeId>,
    /// The assumption about undocumented Windows behavior, if any, that decided whether a node loses its vote
    /// to make the total odd.
    pub knob: Option<Assumption>,
}

/// Assigns the quorum votes after a membership change (`wsfc:W-Q-04` to `W-Q-12`).
pub fn assign_votes(estate: &Estate, world: &World, members: NodeSet) -> VoteAssignment {
    let cluster = &estate.cluster;
    let without_tie_break = |votes| VoteAssignment { votes, tie_breakers: Vec::new(), knob: None };
    if cluster.disk_only {
        return without_tie_break(Votes { nodes: NodeSet::EMPTY, witness: true });
    }
    if !cluster.dynamic_quorum {
        return without_tie_break(static_votes(estate));
    }
    let voters = members.intersection(cluster.weighted_nodes());
    let has_dynamic_witness = cluster.windows.has_dynamic_witness();
    if !has_dynamic_witness && cluster.witness.is_some() {
        return without_tie_break(Votes { nodes: voters, witness: true });
    }
    if witness_usable(estate, world) && can_reach_witness(estate, world, members) {
        let votes = Votes { nodes: voters, witness: voters.len().is_multiple_of(2) };
        return without_tie_break(keep_at_least_three_votes(estate, world, votes));
    }
    assign_votes_without_witness(estate, world, voters)
}

/// Keeps the total of quorum votes at three or more by letting departed nodes keep theirs, as Windows does
/// when there is a witness (`wsfc:W-Q-12`).
fn keep_at_least_three_votes(estate: &Estate, world: &World, votes: Votes) -> Votes {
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

/// Assigns the quorum votes when there is no usable witness. If the number of voting nodes is even, one loses
/// its vote (`wsfc:W-Q-09`, `W-Q-10`).
fn assign_votes_without_witness(estate: &Estate, world: &World, voters: NodeSet) -> VoteAssignment {
    let cluster = &estate.cluster;
    let without_tie_break = VoteAssignment {
        votes: Votes { nodes: voters, witness: false },
        tie_breakers: Vec::new(),
        knob: None,
    };
    if voters.is_empty() || voters.len() % 2 == 1 {
        return without_tie_break;
    }
    let assumption = (!cluster.windows.has_dynamic_witness()).then_some(Assumption::EvenVote2012);
    let breaks_tie = match assumption {
        None => true,
        Some(_) if estate.assumptions.has(assumed::EvenVote2012::Always) => true,
        Some(_) if estate.assumptions.has(assumed::EvenVote2012::Never) => false,
        Some(_) => voters.len() == 2,
    };
    if !breaks_tie {
        return VoteAssignment { knob: assumption, ..without_tie_break };
    }
    let lower_priority = cluster.lower_quorum_priority_node.filter(|_| cluster.windows.has_dynamic_witness());
    let configured_loser = lower_priority.filter(|node| voters.contains(*node));
    let already_without_vote = match world.votes == Votes::default() {
        true => voters.iter().filter(|node| cluster.nodes[*node].starts_without_vote).collect(),
        false => voters.difference(world.votes.nodes),
    };
    if let (None, 1, Some(node)) =
        (configured_loser, already_without_vote.len(), already_without_vote.iter().next())
    {
        return VoteAssignment {
            votes: votes_without_node(voters, node),
            tie_breakers: Vec::new(),
            knob: assumption,
        };
    }
    match configured_loser {
        Some(node) => VoteAssignment {
            votes: votes_without_node(voters, node),
            tie_breakers: Vec::new(),
            knob: assumption,
        },
        None => VoteAssignment {
            votes: Votes { nodes: voters, witness: false },
            tie_breakers: tie_break_candidates(estate, voters).iter().collect(),
            knob: assumption,
        },
    }
}

/// Returns the nodes that may lose their vote in a tie break: the voters outside the preferred site, or all
/// voters if there are none such (`wsfc:W-Q-10`).
fn tie_break_candidates(estate: &Estate, voters: NodeSet) -> NodeSet {
    let cluster = &estate.cluster;
    let preferred = cluster.preferred_site.as_ref();
    let outside = |node: &NodeId| preferred.is_some() && cluster.nodes[*node].site.as_ref() != preferred;
    let outside: NodeSet = voters.iter().filter(outside).collect();
    if outside.is_empty() { voters } else { outside }
}

fn votes_without_node(mut voters: NodeSet, node: NodeId) -> Votes {
    voters.remove(node);
    Votes { nodes: voters, witness: false }
}

/// Whether a partition has quorum (`wsfc:W-Q-01`, `W-RG-07`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VoteResult {
    /// The partition has a majority of the quorum votes.
    Held,
    /// The partition has a majority only if it wins arbitration for the witness.
    OneShort,
    /// The partition has no majority of the quorum votes.
    Lost,
}

/// The state of the witness, as far as it matters for counting votes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WitnessState {
    /// The node that owns the witness, if the witness can vote.
    pub holder: Option<NodeId>,
    /// Whether another node could win arbitration for the witness.
    pub may_be_won: bool,
}

impl WitnessState {
    /// The state of a quorum witness that no node can reach.
    pub const LOST: Self = WitnessState { holder: None, may_be_won: false };

    /// Returns the current state of the quorum witness in a simulation.
    pub fn of(estate: &Estate, world: &World) -> Self {
        let witness = estate.cluster.witness.filter(|_| witness_usable(estate, world));
        let holder = witness
            .map(|witness| world.owner_of(estate, witness.resource))
            .filter(|owner| can_reach_witness(estate, world, NodeSet::of(*owner)));
        WitnessState { holder, may_be_won: can_arbitrate_for_witness(estate, world) }
    }

    /// Decides whether `members` of a partition have quorum. A partition that was started with forced quorum
    /// always has it (`wsfc:W-Q-21`).
    pub fn decide_quorum(self, partition: Partition, members: NodeSet) -> VoteResult {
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
pub(crate) fn decide_quorum(
    estate: &Estate,
    world: &World,
    partition: Partition,
    members: NodeSet,
) -> VoteResult {
    WitnessState::of(estate, world).decide_quorum(partition, members)
}
