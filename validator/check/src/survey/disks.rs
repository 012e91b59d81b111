//! Queries about the disks on which a role keeps its data.

use super::paths::{CLUSTER_STORAGE, PathKind, canonical, normalize_volume_path};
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
        self.all_shared_volumes().map(|disk| self.resources[disk].name.value.clone()).collect()
    }

    pub(crate) fn all_shared_volumes(&self) -> impl Iterator<Item = usize> {
        let is_shared = |resource: &usize| {
            let volumes = &self.document.resource[*resource].value.volumes;
            volumes.iter().any(|volume| self.path_kind(&volume.value) == PathKind::ClusterStorage)
        };
        (0..self.resources.len()).filter(is_shared)
    }

    /// Returns the data disks of a role, except those that are meant to stay offline.
    pub(crate) fn data_disks_in_role(&self, role: usize) -> Vec<usize> {
        let is_used =
            |index: &usize| self.is_data_disk(*index) && self.should_be_online(*index) != Some(false);
        self.resources_in(role).filter(is_used).collect()
    }

    /// Iterates over the clustered disks on the paths of an instance's folders, with repetitions. A mount point needs
    /// the disk above it too.
    fn disks_below_folders(&self, sql: usize) -> impl Iterator<Item = usize> {
        let document = &self.document.resource[sql].value;
        let lists = [&document.system_folders, &document.tempdb_folders, &document.data_folders];
        lists.into_iter().filter_map(|list| list.value()).flatten().flat_map(move |folder| {
            let path = canonical(&folder.value) + "\\";
            // That root stands for any shared volume whose folder is not known.
            let roots =
                path.match_indices('\\').map(|(end, _)| &path[..end]).filter(|root| *root != CLUSTER_STORAGE);
            Vec::from_iter(roots.filter_map(|root| self.volumes.get(root).copied()))
        })
    }

    pub(crate) fn shared_volumes_of(&self, sql: usize) -> impl Iterator<Item = usize> {
        self.disks_below_folders(sql)
            .filter(move |disk| !self.is_data_disk(*disk) && self.quorum_resource() != Some(*disk))
    }

    /// Only the folders of an instance and the volumes of a disk can rule it out.
    pub(crate) fn may_hold_databases(&self, sql: usize, disk: usize) -> bool {
        let document = &self.document.resource[sql].value;
        let are_read = document.system_folders.value().is_some_and(|folders| !folders.is_empty())
            && document.data_folders.value().is_some();
        let volumes = &self.document.resource[disk].value.volumes;
        // Two disks can have one letter, for which the survey knows only one of them.
        let mut namesakes =
            volumes.iter().filter_map(|volume| self.volumes.get(&normalize_volume_path(&volume.value)));
        !are_read
            || volumes.is_empty()
            || namesakes.any(|one| self.disks_below_folders(sql).any(|used| used == *one))
    }

    /// Returns the disks in the role of an instance that are known to serve none of its resources.
    pub(crate) fn unneeded_disks(&self, sql: usize) -> Vec<usize> {
        let Some(role) = self.resources[sql].group else { return Vec::new() };
        let may_need = |member: usize, disk: usize| {
            let facts = &self.resources[member];
            facts.kind == ResourceType::SqlServer && self.may_hold_databases(member, disk)
                || !self.dependencies_are_known(member)
                || facts.depends_on.providers().any(|provider| provider.resource == Some(disk))
        };
        let mut disks = Vec::from_iter(self.resources_in(role).filter(|one| self.is_data_disk(*one)));
        disks.retain(|disk| {
            let stated = &self.document.resource[*disk].value;
            !may_need(sql, *disk)
                && stated.file.is_empty()
                && stated.folder.is_empty()
                && !self.resources_in(role).any(|member| may_need(member, *disk))
        });
        disks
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
