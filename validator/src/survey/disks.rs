//! Queries about the disks on which a role keeps its data.

use super::paths::PathKind;
use super::{ResourceType, Survey};

impl Survey {
    /// Returns the index of the witness resource, which `quorum-resource` names.
    pub(crate) fn quorum_resource(&self) -> Option<usize> {
        self.resource(self.document.quorum.quorum_resource.text()?)
    }

    /// Whether a resource is a disk that only its owner node can read, and not the witness.
    pub(crate) fn is_data_disk(&self, resource: usize) -> bool {
        let volumes = &self.document.resource[resource].value.volumes;
        self.resources[resource].kind == ResourceType::PhysicalDisk
            && self.quorum_resource() != Some(resource)
            && !volumes.iter().any(|volume| self.path_kind(&volume.value) == PathKind::ClusterStorage)
    }

    /// Returns the names of the disks that are Cluster Shared Volumes.
    pub(crate) fn shared_volume_names(&self) -> Vec<String> {
        let is_shared = |resource: &usize| {
            let volumes = &self.document.resource[*resource].value.volumes;
            volumes.iter().any(|volume| self.path_kind(&volume.value) == PathKind::ClusterStorage)
        };
        (0..self.resources.len())
            .filter(is_shared)
            .map(|disk| self.resources[disk].name.value.clone())
            .collect()
    }

    /// Returns the data disks of a role, except those that are meant to stay offline.
    pub(crate) fn data_disks_in_role(&self, role: usize) -> Vec<usize> {
        let is_used =
            |index: &usize| self.is_data_disk(*index) && self.should_be_online(*index) != Some(false);
        self.resources_in(role).filter(is_used).collect()
    }

    /// Whether a resource depends on any disk resource, directly or transitively. An invalid dependency
    /// counts, because it may have meant a disk.
    pub(crate) fn depends_on_disk(&self, resource: usize) -> bool {
        let may_be_disk = |index: &usize| {
            let facts = &self.resources[*index];
            facts.kind == ResourceType::PhysicalDisk
                || facts.depends_on.error.is_some()
                || facts.depends_on.providers().any(|provider| provider.resource.is_none())
        };
        self.transitive_dependencies(resource).iter().any(may_be_disk)
    }
}
