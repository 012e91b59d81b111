//! Queries about the nodes to which an availability group can fail over.

use super::replicas::ReplicaFacts;
use super::{ResourceType, Survey};

impl Survey {
    /// Returns the secondary replicas that can take over automatically, according to their modes and the
    /// primary's (`ag:AG-04`).
    pub(crate) fn automatic_failover_partners(&self, resource: usize) -> Vec<&ReplicaFacts> {
        let Some(primary) = self
            .initial_primary(resource)
            .filter(|primary| primary.availability_and_failover_modes.is_automatic())
        else {
            return Vec::new();
        };
        self.replicas_of(resource)
            .filter(|replica| {
                replica.document_index != primary.document_index
                    && replica.availability_and_failover_modes.is_automatic()
            })
            .collect()
    }

    /// Whether a role has an availability group. SQL Server then sets its owners, so rules must not advise
    /// changing them (`ag:AG-40`).
    pub(crate) fn has_availability_group(&self, role: usize) -> bool {
        self.resources_in(role).any(|member| self.resources[member].kind == ResourceType::AvailabilityGroup)
    }

    /// Returns the nodes on which a role may have to run: those of its availability group's replicas, or else
    /// its possible owners.
    pub(crate) fn failover_target_nodes(&self, role: usize) -> Vec<usize> {
        let Some(group) = self.availability_group_in_role(role) else {
            return self.possible_owners_of_role(role).to_vec();
        };
        (0..self.nodes.len()).filter(|node| self.replica_on_node(group, *node).is_some()).collect()
    }
}
