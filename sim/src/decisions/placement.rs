//! Chooses the next owner node of a group (`wsfc:W-PLC-01` to `W-PLC-12`). The caller makes any random pick.

use crate::decisions::affinity::{parted, separated};
use crate::decisions::availability::owners;
use crate::decisions::eligibility::Eligibility;
pub use crate::decisions::eligibility::{Exclusion, possible_owners, possible_owners_now};
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::version::WindowsVersion;
use crate::world::reason::Reason;
use crate::world::{MoveCause, World};

/// The candidates for a group's next owner, best first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Placement {
    /// Eligible nodes in the order in which they would be taken.
    pub candidates: Vec<NodeId>,
    /// How many of the leading candidates are equally good and chosen at random; 0 or 1 when none are.
    pub draw: usize,
    /// Whether enforced anti-affinity has ruled out every eligible node (`wsfc:W-PLC-10`).
    pub blocked: bool,
    /// The ids of the rules that determined the order.
    pub rules: &'static [&'static str],
}

/// Sorts `nodes` like Windows' `NodeList`: preferred owners in their order, then all others by NodeID
/// (`wsfc:W-PLC-01`).
fn node_list(preferred: &[NodeId], nodes: NodeSet) -> Vec<NodeId> {
    let mut list = Vec::with_capacity(nodes.len() as usize);
    list.extend(preferred.iter().filter(|node| nodes.contains(**node)));
    let others = list.iter().fold(nodes, |others, node| others.difference(NodeSet::of(*node)));
    others.iter().for_each(|node| list.push(node));
    list
}

/// The nodes that may take a group now (`wsfc:W-PLC-02`).
pub fn eligible(estate: &Estate, world: &World, group: GroupId) -> NodeSet {
    Eligibility::new(estate, world, group).nodes()
}

/// Whether enforced anti-affinity forbids a group to come online on a node (`wsfc:W-PLC-10`).
pub fn forbidden(estate: &Estate, world: &World, group: GroupId, node: NodeId) -> bool {
    estate.cluster.enforced_anti_affinity && separated(estate, world, group).contains(node)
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
    candidate_order.order.retain(|node| eligible.contains(*node));
    match estate.groups[group].core {
        true => Placement {
            candidates: candidate_order.order,
            draw: 0,
            blocked: false,
            rules: candidate_order.rules,
        },
        false => rank_candidates(estate, world, group, candidate_order),
    }
}

/// Returns the reason why no other node can take a group that is to move.
pub(crate) fn why_no_node(estate: &Estate, world: &World, group: GroupId) -> Reason {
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
    order: Vec<NodeId>,
    /// Whether ties are broken at random.
    random: bool,
    rules: &'static [&'static str],
    cold: bool,
}

/// Orders the nodes in `among`, which includes the current owner, according to the cause of the move.
fn candidate_order(
    estate: &Estate,
    world: &World,
    group: GroupId,
    (eligible, among): (NodeSet, NodeSet),
    cause: MoveCause,
) -> CandidateOrder {
    let owner = world.groups[group].owner;
    if estate.groups[group].core {
        let mut order = next_node_ids(estate, owner);
        if estate.assumptions.is(Assumption::CoreGroupNext, "previous-node-id") {
            order.reverse();
        }
        return CandidateOrder { order, random: false, rules: &["wsfc:W-Q-25"], cold: false };
    }
    let preferred = owners::preferred(estate, world, group);
    let list = node_list(&preferred, among);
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
    CandidateOrder { order, random, rules, cold: cause == MoveCause::ColdStart }
}

/// The reasons to rank an eligible node lower.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Drawbacks {
    /// The node owns a group with anti-affinity to this one (`wsfc:W-PLC-09`, `W-PLC-11`).
    pub apart: bool,
    /// A group with affinity to this one is on another node (`wsfc:W-PLC-11`).
    pub parted: bool,
    /// The node is outside the site that has priority for this move (`wsfc:W-PLC-12`).
    pub site: bool,
}

impl Drawbacks {
    /// A sort key in which affinity outranks sites. Lower is better.
    fn weight(self) -> (bool, bool) {
        (self.apart || self.parted, self.site)
    }
}

/// The nodes that have each kind of [`Drawbacks`].
struct LessSuitableNodes {
    apart: NodeSet,
    parted: NodeSet,
    elsewhere: NodeSet,
}

impl LessSuitableNodes {
    fn of(estate: &Estate, world: &World, group: GroupId, cold: bool) -> LessSuitableNodes {
        let first = if cold { preferred_site(estate, group) } else { owner_site(estate, world, group) };
        let elsewhere = |node: &NodeId| estate.cluster.nodes[*node].site.as_deref() != first;
        LessSuitableNodes {
            apart: separated(estate, world, group),
            parted: parted(estate, world, group),
            elsewhere: first.into_iter().flat_map(|_| estate.cluster.nodes.ids().filter(elsewhere)).collect(),
        }
    }

    fn any(&self) -> bool {
        !self.apart.union(self.parted).union(self.elsewhere).is_empty()
    }

    fn drawbacks(&self, node: NodeId) -> Drawbacks {
        Drawbacks {
            apart: self.apart.contains(node),
            parted: self.parted.contains(node),
            site: self.elsewhere.contains(node),
        }
    }
}

/// Ranks nodes without an affinity conflict first, then nodes in the right site. Ties keep the candidate
/// order (`wsfc:W-PLC-09` to `W-PLC-12`).
fn rank_candidates(
    estate: &Estate,
    world: &World,
    group: GroupId,
    candidate_order: CandidateOrder,
) -> Placement {
    let less_suitable = LessSuitableNodes::of(estate, world, group, candidate_order.cold);
    let weight = |node: &NodeId| less_suitable.drawbacks(*node).weight();
    let any = !candidate_order.order.is_empty();
    let mut candidates = candidate_order.order;
    if estate.cluster.enforced_anti_affinity {
        candidates.retain(|node| !less_suitable.apart.contains(*node));
    }
    if less_suitable.any() {
        candidates.sort_by_key(weight);
    }
    let equals = || candidates.iter().take_while(|node| weight(node) == weight(&candidates[0])).count();
    let draw = if candidate_order.random { equals() } else { 0 };
    Placement { blocked: any && candidates.is_empty(), candidates, draw, rules: candidate_order.rules }
}

/// A placement decision, with the evaluation of every node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Explained {
    /// The result of [`choose`].
    pub placement: Placement,
    /// Every node with its evaluation, in the order in which the cluster considers them.
    pub nodes: Vec<(NodeId, NodeEvaluation)>,
}

/// The evaluation of one node as the next owner of a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeEvaluation {
    /// The node may own the group.
    Candidate {
        /// The number of better candidates.
        rank: usize,
        /// The reasons for a lower rank, if any.
        drawbacks: Drawbacks,
    },
    /// The node is the current owner.
    Owner,
    /// The node is not eligible.
    Excluded(Exclusion),
    /// Enforced anti-affinity rules the node out (`wsfc:W-PLC-10`).
    Forbidden,
}

/// Like [`choose`], but also returns the evaluation of every node.
pub fn explain(estate: &Estate, world: &World, group: GroupId, cause: MoveCause) -> Explained {
    let placement = choose(estate, world, group, cause);
    let eligibility = Eligibility::new(estate, world, group);
    let owner = world.groups[group].owner;
    let CandidateOrder { mut order, cold, .. } =
        candidate_order(estate, world, group, (eligibility.nodes(), estate.cluster.all_nodes()), cause);
    order.extend((!order.contains(&owner)).then_some(owner));
    let less_suitable = LessSuitableNodes::of(estate, world, group, cold);
    let standing = |node: NodeId| match placement.candidates.iter().position(|known| *known == node) {
        Some(rank) => NodeEvaluation::Candidate { rank, drawbacks: less_suitable.drawbacks(node) },
        None if node == owner && cause != MoveCause::ColdStart => NodeEvaluation::Owner,
        None => {
            eligibility.exclusion(group, node).map_or(NodeEvaluation::Forbidden, NodeEvaluation::Excluded)
        }
    };
    let nodes = order.into_iter().map(|node| (node, standing(node))).collect();
    Explained { placement, nodes }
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

/// The other nodes in ascending NodeID order, starting after `owner` and wrapping around.
fn next_node_ids(estate: &Estate, owner: NodeId) -> Vec<NodeId> {
    let after = estate.cluster.nodes.ids().filter(|node| *node > owner);
    let before = estate.cluster.nodes.ids().filter(|node| *node < owner);
    after.chain(before).collect()
}

/// Where a group comes online when the cluster forms (`wsfc:W-START-07`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColdPlacement {
    /// On this node.
    At(NodeId),
    /// On this node, if it is up in time.
    WaitFor(NodeId),
    /// On any eligible node.
    Anywhere,
}

/// Chooses a group's node when the cluster forms: its DefaultOwner, else its first preferred owner, else any
/// node.
pub fn cold(estate: &Estate, world: &World, group: GroupId) -> ColdPlacement {
    let first_preferred = estate.groups[group].preferred_owners.first().copied();
    let named =
        owners::primary_node(estate, world, group).or(world.groups[group].default_owner).or(first_preferred);
    let possible = possible_owners_now(estate, world, group);
    match named.filter(|node| possible.contains(*node)) {
        Some(node) if !world.view.contains(node) => ColdPlacement::WaitFor(node),
        Some(node)
            if eligible(estate, world, group).difference(separated(estate, world, group)).contains(node) =>
        {
            ColdPlacement::At(node)
        }
        _ => ColdPlacement::Anywhere,
    }
}

/// Former name of [`NodeEvaluation`].
#[deprecated(note = "renamed: `NodeEvaluation`")]
#[doc(hidden)]
pub use self::NodeEvaluation as Standing;
