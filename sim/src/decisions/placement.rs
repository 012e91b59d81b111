//! Chooses the next owner node of a group (`wsfc:W-PLC-01` to `W-PLC-12`). The caller makes any random pick.

use crate::decisions::affinity::{affinity_conflicts, anti_affinity_conflicts};
use crate::decisions::availability::owners;
use crate::decisions::eligibility::Eligibility;
pub use crate::decisions::eligibility::{Exclusion, possible_owners, possible_owners_now};
use crate::model::assumptions::assumed;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::version::WindowsVersion;
use crate::world::reason::Reason;
use crate::world::{MoveCause, World};

/// The candidates for a group's next owner, best first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Placement {
    /// The nodes that may own the group, in the order in which the cluster would choose them.
    pub candidates: Vec<NodeId>,
    /// The number of leading candidate nodes that are equally good, so that one is picked at random; 0 or 1
    /// if there is no random pick.
    pub draw: usize,
    /// Whether the group has no next owner because enforced anti-affinity rules out every otherwise eligible
    /// node (`wsfc:W-PLC-10`).
    pub blocked: bool,
    /// The ids of the documented rules that determined the order of the candidate nodes.
    pub rules: &'static [&'static str],
}

/// Sorts `nodes` like Windows' `NodeList`: preferred owners in their order, then all others by NodeID
/// (`wsfc:W-PLC-01`).
fn sort_by_preference(preferred: &[NodeId], nodes: NodeSet) -> Vec<NodeId> {
    let mut list = Vec::with_capacity(nodes.len() as usize);
    list.extend(preferred.iter().filter(|node| nodes.contains(**node)));
    let others = list.iter().fold(nodes, |others, node| others.difference(NodeSet::of(*node)));
    others.iter().for_each(|node| list.push(node));
    list
}

/// Returns the nodes that may become a group's owner now (`wsfc:W-PLC-02`).
pub(crate) fn eligible(estate: &Estate, world: &World, group: GroupId) -> NodeSet {
    Eligibility::new(estate, world, group).nodes()
}

/// Returns whether enforced anti-affinity forbids a group to come online on a node (`wsfc:W-PLC-10`).
pub(crate) fn is_forbidden_by_anti_affinity(
    estate: &Estate,
    world: &World,
    group: GroupId,
    node: NodeId,
) -> bool {
    estate.cluster.enforced_anti_affinity && anti_affinity_conflicts(estate, world, group).contains(node)
}

/// Ranks the candidates for a group's next owner. The current owner is excluded, unless the cluster has just
/// formed.
pub fn choose(estate: &Estate, world: &World, group: GroupId, cause: MoveCause) -> Placement {
    let mut eligible = eligible(estate, world, group);
    if cause != MoveCause::ColdStart {
        eligible.remove(world.groups[group].owner);
    }
    let among = eligible.union(NodeSet::of(world.groups[group].owner));
    let mut candidate_order = candidate_order(estate, world, group, (eligible, among), cause);
    candidate_order.nodes.retain(|node| eligible.contains(*node));
    match estate.groups[group].core {
        true => Placement {
            candidates: candidate_order.nodes,
            draw: 0,
            blocked: false,
            rules: candidate_order.rule_ids,
        },
        false => rank_candidates(estate, world, group, candidate_order),
    }
}

/// Returns the reason why no other node can take a group that is to move.
pub(crate) fn reason_for_no_candidate(estate: &Estate, world: &World, group: GroupId) -> Reason {
    let mut others = world.view.intersection(possible_owners(estate, group));
    others.remove(world.groups[group].owner);
    if choose(estate, world, group, MoveCause::Operator).blocked {
        Reason::AntiAffinityElsewhere
    } else if !others.is_empty() && others.iter().all(|node| world.nodes[node].paused) {
        Reason::OtherOwnersPaused
    } else {
        Reason::NoEligibleNode
    }
}

/// The order in which the cluster considers nodes for a group, whether or not they are eligible.
struct CandidateOrder {
    nodes: Vec<NodeId>,
    /// Whether the cluster picks at random among equally good nodes.
    breaks_ties_randomly: bool,
    rule_ids: &'static [&'static str],
    is_cold_start: bool,
}

/// Returns the order in which the cluster considers the nodes in `among` as a group's next owner, which
/// depends on the cause of the move. `among` includes the current owner.
fn candidate_order(
    estate: &Estate,
    world: &World,
    group: GroupId,
    (eligible, among): (NodeSet, NodeSet),
    cause: MoveCause,
) -> CandidateOrder {
    let owner = world.groups[group].owner;
    if estate.groups[group].core {
        let mut order = nodes_after_owner(estate, owner);
        if estate.assumptions.has(assumed::CoreGroupNext::PreviousNodeId) {
            order.reverse();
        }
        return CandidateOrder {
            nodes: order,
            breaks_ties_randomly: false,
            rule_ids: &["wsfc:W-Q-25"],
            is_cold_start: false,
        };
    }
    let preferred = owners::current_preferred_owners(estate, world, group);
    let list = sort_by_preference(&preferred, among);
    let nobody_preferred = !preferred.iter().any(|node| eligible.contains(*node));
    let (rotates, random, rules): (bool, bool, &'static [&'static str]) = match cause {
        MoveCause::Operator | MoveCause::Drain | MoveCause::Failback => {
            (false, nobody_preferred, &["wsfc:W-PLC-08"])
        }
        MoveCause::ColdStart => (false, false, &["wsfc:W-START-07"]),
        MoveCause::NodeDown if preferred.is_empty() && uses_random_placement(estate) => {
            (false, true, &["wsfc:W-PLC-05"])
        }
        MoveCause::NodeDown => (true, false, &["wsfc:W-PLC-04"]),
        MoveCause::ResourceFailure | MoveCause::WitnessFailure => (true, false, &["wsfc:W-PLC-03"]),
    };
    let start = list.iter().position(|node| *node == owner).map_or(0, |position| position + 1);
    let mut order = list;
    if rotates {
        order.rotate_left(start);
    }
    CandidateOrder {
        nodes: order,
        breaks_ties_randomly: random,
        rule_ids: rules,
        is_cold_start: cause == MoveCause::ColdStart,
    }
}

/// The reasons to rank an eligible node lower as the next owner of a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Drawbacks {
    /// Whether the node owns a group that has anti-affinity with the group being placed (`wsfc:W-PLC-09`,
    /// `W-PLC-11`).
    pub apart: bool,
    /// Whether a group that has affinity with the group being placed is on another node (`wsfc:W-PLC-11`).
    pub parted: bool,
    /// Whether the node is outside the site in which the cluster prefers to place the group
    /// (`wsfc:W-PLC-12`).
    pub site: bool,
}

impl Drawbacks {
    /// Returns a key for ranking candidate nodes, in which an affinity conflict outweighs the wrong site.
    /// Lower is better.
    fn sort_key(self) -> (bool, bool) {
        (self.apart || self.parted, self.site)
    }
}

/// The nodes that rank lower as a group's next owner, by the kind of their [`Drawbacks`].
struct LessSuitableNodes {
    anti_affinity_conflicts: NodeSet,
    affinity_conflicts: NodeSet,
    outside_preferred_site: NodeSet,
}

impl LessSuitableNodes {
    fn for_group(estate: &Estate, world: &World, group: GroupId, cold: bool) -> LessSuitableNodes {
        let favored_site =
            if cold { preferred_site(estate, group) } else { owner_site(estate, world, group) };
        let elsewhere = |node: &NodeId| estate.cluster.nodes[*node].site.as_deref() != favored_site;
        LessSuitableNodes {
            anti_affinity_conflicts: anti_affinity_conflicts(estate, world, group),
            affinity_conflicts: affinity_conflicts(estate, world, group),
            outside_preferred_site: favored_site
                .into_iter()
                .flat_map(|_| estate.cluster.nodes.ids().filter(elsewhere))
                .collect(),
        }
    }

    fn has_any_node(&self) -> bool {
        !self
            .anti_affinity_conflicts
            .union(self.affinity_conflicts)
            .union(self.outside_preferred_site)
            .is_empty()
    }

    fn drawbacks_of_node(&self, node: NodeId) -> Drawbacks {
        Drawbacks {
            apart: self.anti_affinity_conflicts.contains(node),
            parted: self.affinity_conflicts.contains(node),
            site: self.outside_preferred_site.contains(node),
        }
    }
}

/// Ranks nodes without an affinity conflict first, then nodes in the site that the group should run in.
/// Equally good nodes keep their order (`wsfc:W-PLC-09` to `W-PLC-12`).
fn rank_candidates(
    estate: &Estate,
    world: &World,
    group: GroupId,
    candidate_order: CandidateOrder,
) -> Placement {
    let less_suitable = LessSuitableNodes::for_group(estate, world, group, candidate_order.is_cold_start);
    let sort_key = |node: &NodeId| less_suitable.drawbacks_of_node(*node).sort_key();
    let had_candidates = !candidate_order.nodes.is_empty();
    let mut candidates = candidate_order.nodes;
    if estate.cluster.enforced_anti_affinity {
        candidates.retain(|node| !less_suitable.anti_affinity_conflicts.contains(*node));
    }
    if less_suitable.has_any_node() {
        candidates.sort_by_key(sort_key);
    }
    let count_equally_good =
        || candidates.iter().take_while(|node| sort_key(node) == sort_key(&candidates[0])).count();
    let draw = if candidate_order.breaks_ties_randomly { count_equally_good() } else { 0 };
    Placement {
        blocked: had_candidates && candidates.is_empty(),
        candidates,
        draw,
        rules: candidate_order.rule_ids,
    }
}

/// The ranking of a group's next owners, with the evaluation of every node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExplainedPlacement {
    /// The ranked candidates for the group's next owner, as returned by [`choose`].
    pub placement: Placement,
    /// Every node, with its rank as the group's next owner or the reason why it has none, in the order in
    /// which the cluster considers the nodes.
    pub nodes: Vec<(NodeId, NodeEvaluation)>,
}

/// The standing of one node as the next owner of a group: its rank, or the reason why it is no candidate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeEvaluation {
    /// The node may own the group.
    Candidate {
        /// The number of nodes that are better candidates to own the group.
        rank: usize,
        /// The reasons, if any, why the node ranks lower as the group's next owner.
        drawbacks: Drawbacks,
    },
    /// The node is the group's current owner.
    Owner,
    /// The node may not own the group, for this reason.
    Excluded(Exclusion),
    /// The node may not own the group, because it runs a conflicting group and anti-affinity is enforced
    /// (`wsfc:W-PLC-10`).
    Forbidden,
}

/// Ranks the candidates for a group's next owner like [`choose`], and also returns the evaluation of every
/// node.
pub fn explain(estate: &Estate, world: &World, group: GroupId, cause: MoveCause) -> ExplainedPlacement {
    let placement = choose(estate, world, group, cause);
    let eligibility = Eligibility::new(estate, world, group);
    let owner = world.groups[group].owner;
    let CandidateOrder { nodes: mut order, is_cold_start: cold, .. } =
        candidate_order(estate, world, group, (eligibility.nodes(), estate.cluster.all_nodes()), cause);
    order.extend((!order.contains(&owner)).then_some(owner));
    let less_suitable = LessSuitableNodes::for_group(estate, world, group, cold);
    let evaluate = |node: NodeId| match placement.candidates.iter().position(|candidate| *candidate == node) {
        Some(rank) => NodeEvaluation::Candidate { rank, drawbacks: less_suitable.drawbacks_of_node(node) },
        None if node == owner && cause != MoveCause::ColdStart => NodeEvaluation::Owner,
        None => {
            eligibility.exclusion(group, node).map_or(NodeEvaluation::Forbidden, NodeEvaluation::Excluded)
        }
    };
    let nodes = order.into_iter().map(|node| (node, evaluate(node))).collect();
    ExplainedPlacement { placement, nodes }
}

fn owner_site<'a>(estate: &'a Estate, world: &World, group: GroupId) -> Option<&'a str> {
    estate.cluster.nodes[world.groups[group].owner].site.as_deref()
}

fn preferred_site(estate: &Estate, group: GroupId) -> Option<&str> {
    estate.groups[group].preferred_site.as_deref().or(estate.cluster.preferred_site.as_deref())
}

fn uses_random_placement(estate: &Estate) -> bool {
    let switch_exists = estate.cluster.windows <= WindowsVersion::Ws2008R2;
    !(switch_exists && estate.cluster.disable_preferred_owner_randomization)
}

/// Returns the other nodes in ascending NodeID order, starting after `owner` and wrapping around.
fn nodes_after_owner(estate: &Estate, owner: NodeId) -> Vec<NodeId> {
    let after = estate.cluster.nodes.ids().filter(|node| *node > owner);
    let before = estate.cluster.nodes.ids().filter(|node| *node < owner);
    after.chain(before).collect()
}

/// The node on which a group comes online when the cluster forms (`wsfc:W-START-07`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ColdStartPlacement {
    /// The group comes online on this node.
    At(NodeId),
    /// When the cluster forms, the group waits for this node, and comes online there if the node is up in
    /// time.
    WaitFor(NodeId),
    /// The group comes online on any eligible node.
    Anywhere,
}

/// Chooses a group's node when the cluster forms: its DefaultOwner, else its first preferred owner, else any
/// node.
pub(crate) fn choose_at_cold_start(estate: &Estate, world: &World, group: GroupId) -> ColdStartPlacement {
    let first_preferred = estate.groups[group].preferred_owners.first().copied();
    let wanted_node =
        owners::primary_node(estate, world, group).or(world.groups[group].default_owner).or(first_preferred);
    let possible = possible_owners_now(estate, world, group);
    match wanted_node.filter(|node| possible.contains(*node)) {
        Some(node) if !world.view.contains(node) => ColdStartPlacement::WaitFor(node),
        Some(node)
            if eligible(estate, world, group)
                .difference(anti_affinity_conflicts(estate, world, group))
                .contains(node) =>
        {
            ColdStartPlacement::At(node)
        }
        _ => ColdStartPlacement::Anywhere,
    }
}
