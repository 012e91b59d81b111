//! Cluster membership and quorum votes, as agreed within one partition (`wsfc:W-RG-01`, `W-Q-01`).

use crate::model::ids::NodeSet;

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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ids::{Id, NodeId};

    #[test]
    fn a_majority_is_more_than_half() {
        let nodes = |count: usize| (0..count).map(NodeId::from_index).collect::<NodeSet>();
        let needed = |count, witness| Votes { nodes: nodes(count), witness }.needed();
        assert_eq!([needed(1, false), needed(2, false), needed(2, true), needed(3, true)], [1, 2, 2, 3]);
    }
}
