//! Symmetry reduction: finds interchangeable nodes and groups, so that a sweep tries a fault on only one of
//! them.
//!
//! Two nodes are interchangeable if nothing in the estate tells them apart: neither owns or is preferred for
//! anything, and no other node stands between them in NodeID order, which breaks ties. Two groups are
//! interchangeable if they are alike resource by resource and nothing else refers to either. Interchangeable
//! parts in the same state have the same future, so the first represents all. In case of doubt, parts are not
//! interchangeable.

use std::collections::BTreeMap;

use super::sweep_run::FaultTiming;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::object::Object;
use crate::model::scenario::{Action, Scenario};
use crate::world::World;

mod availability_groups;
mod groups;
#[doc(hidden)]
pub mod like_faults;
mod nodes;

pub use availability_groups::{is_independent_availability_group, like_availability_groups};

/// The nodes and groups that are interchangeable by their configuration alone.
#[derive(Debug, Clone, Default)]
pub(crate) struct InterchangeableParts {
    /// For each node, the first node that is interchangeable with it; empty if symmetry reduction is off.
    node_representatives: Vec<NodeId>,
    /// For each group, the first group that is interchangeable with it.
    group_representatives: Vec<GroupId>,
}

impl InterchangeableParts {
    /// Finds the interchangeable nodes and groups of an estate.
    pub(crate) fn of(estate: &Estate) -> InterchangeableParts {
        InterchangeableParts {
            node_representatives: nodes::node_representatives(estate),
            group_representatives: groups::group_representatives(estate),
        }
    }

    /// Finds the interchangeable nodes and groups that the faults of a scenario can name. Groups are compared
    /// only if a fault names a resource.
    pub(super) fn for_faults(scenario: &Scenario) -> InterchangeableParts {
        if scenario.script.iter().any(|step| matches!(step.action.target().0, Object::Resource(_))) {
            InterchangeableParts::of(&scenario.estate)
        } else {
            InterchangeableParts {
                node_representatives: nodes::node_representatives(&scenario.estate),
                group_representatives: Vec::new(),
            }
        }
    }

    /// Returns whether no two nodes or groups are interchangeable.
    pub(crate) fn has_no_symmetry(&self) -> bool {
        let own = |index: usize, first: usize| index == first;
        self.node_representatives.iter().enumerate().all(|(index, first)| own(index, first.index()))
            && self.group_representatives.iter().enumerate().all(|(index, first)| own(index, first.index()))
    }
}

/// The equivalence classes of nodes and groups in one state: interchangeable parts whose runtime state is
/// also equal.
#[derive(Debug, Clone)]
pub(crate) struct Classes<'a> {
    estate: &'a Estate,
    node_representatives: Vec<NodeId>,
    group_representatives: Vec<GroupId>,
}

impl<'a> Classes<'a> {
    /// Finds the nodes and groups that are interchangeable in one simulation state. Unless the cluster has
    /// settled, none are.
    pub(crate) fn of(
        estate: &'a Estate,
        representatives: &InterchangeableParts,
        timing: FaultTiming,
        world: &World,
    ) -> Self {
        if representatives.has_no_symmetry() || timing != FaultTiming::AtRest {
            return Classes { estate, node_representatives: Vec::new(), group_representatives: Vec::new() };
        }
        let nodes = nodes::node_representatives_in_state(&representatives.node_representatives, world);
        let groups =
            groups::group_representatives_in_state(estate, &representatives.group_representatives, world);
        Classes { estate, node_representatives: nodes, group_representatives: groups }
    }

    /// Returns whether a fault's target represents its class of interchangeable nodes or groups, so that the
    /// fault must be simulated.
    pub(crate) fn is_representative(&self, action: &Action) -> bool {
        let (node, group) = self.fault_target(action);
        let is_first_node =
            |node: NodeId| self.node_representatives.get(node.index()).is_none_or(|first| *first == node);
        let is_first = |group: GroupId| {
            self.group_representatives.get(group.index()).is_none_or(|first| *first == group)
        };
        node.is_none_or(is_first_node) && group.is_none_or(is_first)
    }

    /// Returns the number of equivalent faults that a fault represents, itself included.
    pub(crate) fn represented_count(&self, action: &Action) -> usize {
        let (node, group) = self.fault_target(action);
        let nodes =
            node.map_or(1, |node| self.node_representatives.iter().filter(|first| **first == node).count());
        let groups = group
            .map_or(1, |group| self.group_representatives.iter().filter(|first| **first == group).count());
        nodes.max(1) * groups.max(1)
    }

    /// Returns the node and the group that a fault targets.
    fn fault_target(&self, action: &Action) -> (Option<NodeId>, Option<GroupId>) {
        match action.target() {
            (Object::Node(node), _) => (Some(node), None),
            (Object::Resource(resource), node) => (node, Some(self.estate.resources[resource].group)),
            _ => (None, None),
        }
    }
}

/// Maps each node or group id to the first id that is interchangeable with it. To save time, only ids with
/// the same `key` are compared.
fn find_representatives<I: Id, K: Ord>(
    count: usize,
    key: impl Fn(I) -> K,
    are_interchangeable: impl Fn(I, I) -> bool,
) -> Vec<I> {
    let mut by_key: BTreeMap<K, Vec<I>> = BTreeMap::new();
    (0..count)
        .map(|index| {
            let id = I::from_index(index);
            let firsts = by_key.entry(key(id)).or_default();
            match firsts.iter().find(|first| are_interchangeable(**first, id)) {
                Some(first) => *first,
                None => {
                    firsts.push(id);
                    id
                }
            }
        })
        .collect()
}
