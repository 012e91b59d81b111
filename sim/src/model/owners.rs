//! How the possible owners of a resource limit its role (`wsfc:W-PLC-02`).

use super::estate::Estate;
use super::ids::{GroupId, NodeId, NodeSet, ResourceId};
use super::resource::ResourceKind;

/// What one address of an "or" dependency can do on a node.
#[derive(Debug, Clone, Copy)]
pub struct AddressOnNode {
    pub is_allowed: bool,
    pub is_in_subnet: bool,
}

impl AddressOnNode {
    /// Returns whether `other` makes this address needless on the node. Outside its subnet it would be of no use, so it
    /// is not to blame for a fault of the other.
    pub fn is_replaced_by(self, other: AddressOnNode) -> bool {
        if self.is_in_subnet {
            other.is_allowed && other.is_in_subnet
        } else {
            other.is_allowed || other.is_in_subnet
        }
    }
}

impl Estate {
    /// Returns whether the possible owners of a resource keep its role from a node.
    #[doc(hidden)]
    pub fn bars_role(&self, resource: ResourceId, node: NodeId) -> bool {
        !self.resources[resource].possible_owners.contains(node) && !self.has_substitute(resource, node)
    }

    /// Returns the nodes that no resource of a role bars.
    pub(crate) fn unbarred_nodes(&self, role: GroupId) -> NodeSet {
        self.groups[role].resources.iter().fold(self.cluster.all_nodes(), |nodes, id| {
            let unlisted = nodes.difference(self.resources[*id].possible_owners);
            nodes.difference(unlisted.iter().filter(|node| !self.has_substitute(*id, *node)).collect())
        })
    }

    fn has_substitute(&self, id: ResourceId, node: NodeId) -> bool {
        let address = &self.resources[id];
        if !matches!(address.kind, ResourceKind::IpAddress { .. }) || !self.is_alternative(id) {
            return false;
        }
        let on_node = |one: ResourceId| AddressOnNode {
            is_allowed: self.resources[one].possible_owners.contains(node),
            is_in_subnet: !self.is_outside_subnet(one, node),
        };
        // Without the dependencies, it is only assumed to be an alternative.
        if address.dependents.is_empty() {
            return !on_node(id).is_in_subnet;
        }
        let parts = address.dependents.iter().flat_map(|name| &self.resources[*name].depends_on.parts);
        parts
            .filter(|part| part.any_of.contains(&id))
            .all(|part| part.any_of.iter().any(|other| on_node(id).is_replaced_by(on_node(*other))))
    }
}
