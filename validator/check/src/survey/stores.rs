//! Queries about the package folders that an SSIS configuration names, and the disks that hold them.

use callboard_sim::model::registry::is_at_or_below;

use super::files::{FileFacts, FileLocation, FolderFacts};
use super::package_stores::StoreServer;
use super::paths::{PathKind, canonical, file_name};
use super::{ResourceType, Survey};
use crate::document::estate::ShareDocument;

/// A package folder (`StorePath`) on a disk in the role of the SSIS resource.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StoreFolder<'a> {
    /// The resource index of the disk that holds the folder.
    pub(crate) disk: usize,
    /// The package folder's path, as the SSIS configuration file spells it.
    pub(crate) path: &'a str,
    /// The folder listed in the estate that equals or contains the `StorePath`, if there is one.
    pub(crate) folder: Option<&'a FolderFacts>,
}

impl StoreFolder<'_> {
    /// Returns the last component of the folder's path.
    pub(crate) fn name(&self) -> &str {
        let of_folder = self.folder.map_or(self.path, |folder| &folder.path.value);
        file_name(of_folder)
    }
}

impl Survey {
    /// Returns each package folder (`StorePath`) in an SSIS resource's shared configuration that is on a disk
    /// of its role.
    pub(crate) fn store_folders(&self, ssis: usize) -> Vec<StoreFolder<'_>> {
        self.folders_on_clustered_disks(Some(ssis))
            .filter(|store| self.shares_group(store.disk, ssis))
            .collect()
    }

    /// Iterates over the folders on clustered disks that an SSIS resource lists, or for `None` the unclustered services.
    pub(crate) fn folders_on_clustered_disks(
        &self,
        ssis: Option<usize>,
    ) -> impl Iterator<Item = StoreFolder<'_>> {
        self.configurations_of(ssis).flat_map(|one| &one.file_folders).filter_map(|configured| {
            let resolved = configured.resolved.shared()?;
            let FileLocation::Disk(disk) = resolved.at else { return None };
            let folder = self.folder_containing(disk, &resolved.path);
            Some(StoreFolder { disk, path: &configured.written.value, folder })
        })
    }

    /// Finds the deepest listed folder on a disk that equals or contains `path`.
    fn folder_containing(&self, disk: usize, path: &str) -> Option<&FolderFacts> {
        let path = canonical(path);
        let is_or_holds = |folder: &&FolderFacts| is_at_or_below(&path, &canonical(&folder.path.value));
        self.folders_on(disk).filter(is_or_holds).max_by_key(|folder| folder.path.value.len())
    }

    /// Finds the `[[share]]` that contains a path.
    pub(crate) fn share_containing(&self, path: &str) -> Option<&ShareDocument> {
        let holds = |share: &str| is_at_or_below(&canonical(path), &canonical(share));
        self.document
            .share
            .iter()
            .map(|share| &share.value)
            .find(|share| share.path.text().is_some_and(holds))
    }

    /// Iterates over the folders that the estate lists on a disk.
    pub(crate) fn folders_on(&self, disk: usize) -> impl Iterator<Item = &FolderFacts> {
        self.folders.iter().filter(move |folder| folder.at == FileLocation::Disk(disk))
    }

    /// Returns the path of the folder `Packages` on the disks of an SSIS resource's role, if there is exactly
    /// one and the role has no other SSIS resource.
    pub(crate) fn only_packages_folder(&self, ssis: usize) -> Option<&str> {
        let disks =
            self.resources_of_type(ResourceType::PhysicalDisk).filter(|disk| self.shares_group(*disk, ssis));
        let mut found = disks
            .flat_map(|disk| self.folders_on(disk))
            .map(|folder| folder.path.value.as_str())
            .filter(|path| file_name(path).eq_ignore_ascii_case("Packages"));
        let only = found.next();
        only.filter(|_| found.next().is_none() && self.other_ssis_in_role(ssis).next().is_none())
    }

    /// Whether the estate lists any folder on a disk. If so, unlisted folders are taken not to exist.
    pub(crate) fn folders_are_known(&self, disk: usize) -> bool {
        self.folders_on(disk).next().is_some()
    }

    /// Returns the folder in which Microsoft's procedure keeps the packages of an SSIS resource: the listed one, or else
    /// the one beside its configuration file if the collector has not looked for that.
    pub(crate) fn usual_packages_folder(&self, ssis: usize) -> Option<String> {
        if let Some(listed) = self.only_packages_folder(ssis) {
            return Some(listed.to_owned());
        }
        let path = format!(r"{}\Packages", self.only_configuration_file(ssis)?.get(..2)?);
        let PathKind::Disk(disk) = self.path_kind(&path) else { return None };
        (self.was_looked_for(FileLocation::Disk(disk), &path) == Some(false)).then_some(path)
    }

    /// Returns the cluster node that is the server of a UNC path, if any.
    pub(crate) fn node_of_share(&self, path: &str) -> Option<usize> {
        if let StoreServer::Node(node) = self.server_of_share(path)? { Some(node) } else { None }
    }

    /// Explains, for a validation message, that the drive letter of a path belongs to no clustered disk.
    pub(crate) fn describe_missing_volume(&self, path: &str) -> String {
        let drive: String = path.trim().chars().take(2).collect();
        format!("no clustered disk has `{drive}` among its volumes")
    }

    /// Returns the path of the configuration file on the disks of an SSIS resource's role, if there is
    /// exactly one.
    pub(crate) fn only_configuration_file(&self, ssis: usize) -> Option<&str> {
        let own_disk = |file: &&FileFacts| match file.at {
            FileLocation::Disk(disk) => {
                self.shares_group(disk, ssis) && self.path_kind(&file.path.value) == PathKind::Disk(disk)
            }
            FileLocation::Local(_) | FileLocation::Share => false,
        };
        let mut files =
            self.files.iter().filter(own_disk).filter(|file| !self.is_file_of_other_ssis(ssis, file));
        let only = files.next()?;
        files.next().is_none().then_some(only.path.value.as_str())
    }

    /// Returns the distinct clustered disks that hold an SSIS resource's configuration file or packages, each
    /// with a description of its content.
    pub(crate) fn needed_disks(&self, ssis: usize) -> Vec<(usize, &'static str)> {
        let mut needed: Vec<(usize, &'static str)> = Vec::new();
        let mut need = |disk: usize, what| match needed.iter_mut().find(|(known, _)| *known == disk) {
            Some((_, known)) if *known != what => *known = "configuration file and packages",
            Some(_) => {}
            None => needed.push((disk, what)),
        };
        for file in self.shared_configuration_files(ssis) {
            if let FileLocation::Disk(disk) = file.at {
                need(disk, "configuration file");
            }
        }
        for store in self.folders_on_clustered_disks(Some(ssis)) {
            need(store.disk, "packages");
        }
        needed
    }
}
