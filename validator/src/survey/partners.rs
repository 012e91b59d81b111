//! Queries about the nodes to which an availability group can fail over.

use super::replicas::ReplicaFacts;
use super::{ResourceType, Survey};

impl Survey {
    /// Returns the secondary replicas that can take over automatically, according to their modes and the
    /// primary's (`ag:AG-04`).
    pub(crate) fn automatic_partners(&self, resource: usize) -> Vec<&ReplicaFacts> {
        let Some(primary) = self.primary_of(resource).filter(|primary| primary.modes.is_automatic()) else {
            return Vec::new();
        };
        self.replicas_of(resource)
            .filter(|one| one.position != primary.position && one.modes.is_automatic())
            .collect()
    }

    /// Whether a role has an availability group. SQL Server then sets its owners, so rules must not advise
    /// changing them (`ag:AG-40`).
    pub(crate) fn has_availability_group(&self, role: usize) -> bool {
        self.resources_in(role).any(|one| self.resources[one].kind == ResourceType::AvailabilityGroup)
    }

    /// The nodes on which a role may have to run: those of its replicas, or else its possible owners.
    pub(crate) fn target_nodes(&self, role: usize) -> Vec<usize> {
        let Some(group) = self.availability_group_in(role) else { return self.hosts_of(role).to_vec() };
        (0..self.nodes.len()).filter(|node| self.replica_on(group, *node).is_some()).collect()
    }
}
