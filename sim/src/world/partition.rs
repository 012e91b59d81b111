//! Cluster membership and quorum votes, as agreed within one partition (`wsfc:W-RG-01`, `W-Q-01`).

use super::World;
use crate::model::ids::{GroupId, NodeId, NodeSet};

/// The current quorum votes of the nodes and the witness (`wsfc:W-Q-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Votes {
    /// The nodes whose `DynamicWeight` is 1.
    pub nodes: NodeSet,
    /// Whether the witness has a vote, which means that `WitnessDynamicWeight` is 1.
    pub witness: bool,
}

impl Votes {
    /// The total number of votes.
    pub fn total(self) -> u32 {
        self.nodes.len() + u32::from(self.witness)
    }

    /// The number of votes needed for quorum: more than half (`wsfc:W-Q-01`).
    pub fn needed(self) -> u32 {
        self.total() / 2 + 1
    }

    /// The number of votes that `nodes` hold, optionally including the witness.
    pub fn held_by(self, nodes: NodeSet, with_witness: bool) -> u32 {
        self.nodes.intersection(nodes).len() + u32::from(self.witness && with_witness)
    }
}

/// One side of a network split, with the membership and votes that its nodes last agreed on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Partition {
    /// The nodes that are running in this partition.
    pub nodes: NodeSet,
    /// The cluster membership that the partition's nodes last agreed on.
    pub view: NodeSet,
    /// The quorum votes that the partition's nodes last agreed on.
    pub votes: Votes,
    /// Whether the partition runs with forced quorum, regardless of votes (`wsfc:W-Q-21`).
    pub forced: bool,
    /// Whether these nodes formed a cluster by their own votes, unaware that other nodes were started with
    /// forced quorum (`wsfc:W-Q-23`).
    pub unaware: bool,
}

impl Partition {
    /// Whether the partition runs as a second cluster, rather than being about to lose quorum.
    pub(crate) fn is_second_cluster(&self) -> bool {
        self.forced || self.unaware
    }
}

/// The members of two clusters that run side by side.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Split {
    /// The side on which quorum was forced.
    pub forced: NodeSet,
    /// The side that has to give way when the two reconnect (`wsfc:W-Q-23`).
    pub yielding: NodeSet,
}

impl World {
    /// Returns the two clusters, if there are two.
    #[inline]
    pub fn split(&self) -> Option<Split> {
        let second = self.second_clusters().next()?;
        let first = Some(self.working_members()).filter(|nodes| !nodes.is_empty())?;
        Some(if second.forced {
            Split { forced: second.nodes, yielding: first }
        } else {
            Split { forced: first, yielding: second.nodes }
        })
    }

    /// Returns the nodes that have quorum, on whichever side.
    #[inline]
    pub fn members_of_any_cluster(&self) -> NodeSet {
        self.second_clusters().fold(self.working_members(), |all, side| all.union(side.nodes))
    }

    /// Returns the node on which a second cluster runs a role.
    pub fn second_owner(&self, role: GroupId) -> Option<NodeId> {
        let mut nodes = self.second_clusters().flat_map(|side| side.nodes.iter());
        nodes.find(|node| self.nodes[*node].stale_roles.contains(&role))
    }

    /// Leaves out the frozen nodes that a forced start has replaced: they run nothing, and will give way.
    fn second_clusters(&self) -> impl Iterator<Item = &Partition> {
        self.others.iter().filter(|side| {
            side.forced || side.unaware && !side.nodes.difference(self.links.frozen_nodes).is_empty()
        })
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::ids::Id;

    #[test]
    fn a_majority_is_more_than_half() {
        let nodes = |count: usize| (0..count).map(NodeId::from_index).collect::<NodeSet>();
        let needed = |count, witness| Votes { nodes: nodes(count), witness }.needed();
        assert_eq!([needed(1, false), needed(2, false), needed(2, true), needed(3, true)], [1, 2, 2, 3]);
    }
}
