//! The capacity of nodes and the load of resources, in units of the user's choice.

pub(crate) use callboard_sim::model::capacity::Units;

use super::Survey;
use crate::document::estate::{CpuAndMemoryDocument, NodeDocument};
use crate::source::Place;

/// Converts a `capacity` or `load` table to the model's type.
fn to_capacity_units(document: &CpuAndMemoryDocument) -> Units {
    Units { cpu: document.cpu.value().copied(), memory: document.memory.value().copied() }
}

impl Survey {
    /// Whether the estate states both a node capacity and a resource load, so that they can be compared.
    pub(crate) fn has_capacity_and_load(&self) -> bool {
        let any_capacity = (0..self.nodes.len()).any(|node| self.capacity_of(node) != Units::default());
        any_capacity && (0..self.resources.len()).any(|resource| self.load_of(resource) != Units::default())
    }

    /// Returns the capacity of a node, falling back to the default in `[nodes]`.
    pub(crate) fn capacity_of(&self, node: usize) -> Units {
        let own = to_capacity_units(&self.document.node[node].value.capacity);
        let common = to_capacity_units(&self.document.nodes.capacity);
        Units { cpu: own.cpu.or(common.cpu), memory: own.memory.or(common.memory) }
    }

    /// Returns the CPU and memory that a resource needs while it is online.
    pub(crate) fn load_of(&self, resource: usize) -> Units {
        to_capacity_units(&self.document.resource[resource].value.load)
    }
}

impl NodeDocument {
    /// Returns the source location of the node's own `capacity`, if it has one.
    pub(crate) fn capacity_place(&self) -> Option<Place> {
        self.capacity.cpu.place().or(self.capacity.memory.place())
    }
}
