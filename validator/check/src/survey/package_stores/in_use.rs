//! Chooses the configuration files whose stores matter, and the folder that clustered SSIS is meant to serve.
//!
//! The model marks each store of these files with a `Listing`. That is the one list which all commands read.

use callboard_sim::model::version::{SqlVersion, ssis_versions_of_service};

use super::{Existence, FileFolder, PathForm, StoreServer};
use crate::survey::files::{ConfigurationFile, FileLocation, FolderFacts};
use crate::survey::paths::{canonical, file_name, is_same_setup_path};
use crate::survey::{Survey, keys, same_name};

/// A configuration file that a node names today, or that its SSIS resource is meant to read.
pub(crate) struct FileInUse<'a> {
    pub(crate) node: usize,
    pub(crate) resource: Option<usize>,
    /// `None` if the estate lacks the file, so that the stores of Setup count.
    pub(crate) content: Option<&'a ConfigurationFile>,
    /// Whether a checkpoint replaces the node's registry entry before SSIS starts there.
    pub(crate) is_overridden: bool,
}

impl Survey {
    /// Lists the shared files on each possible owner, and then the file that each node names.
    pub(crate) fn files_in_use(&self) -> Vec<FileInUse<'_>> {
        let mut all = Vec::new();
        for shared in self.ssis_configurations().iter().filter(|file| file.resource.is_some()) {
            all.extend(shared.nodes.iter().map(|&node| FileInUse {
                node,
                resource: shared.resource,
                content: Some(&shared.file),
                is_overridden: false,
            }));
        }

        let clustered = self.clustered_versions();
        for node in self.ssis_nodes() {
            for &(ssis, version) in clustered.iter().filter(|(_, version)| self.has_ssis_of(node, *version)) {
                let restored = self.restored_path(ssis, version, node);
                let is_overridden = restored.is_some();
                all.push(self.file_in_use(node, Some(ssis), &self.named_path(node, version), is_overridden));
                all.extend(restored.map(|path| self.file_in_use(node, Some(ssis), &path, false)));
            }
            for version in self.unclustered_versions_on(node) {
                all.push(self.file_in_use(node, None, &self.named_path(node, version), false));
            }
        }
        all
    }

    /// Lists the node and the version of each SSIS service that is in use outside the cluster.
    pub(crate) fn unclustered_ssis_services(&self) -> Vec<(usize, SqlVersion)> {
        let on_node =
            |node| self.unclustered_versions_on(node).into_iter().map(move |version| (node, version));
        (0..self.nodes.len()).flat_map(on_node).collect()
    }

    /// Lists the versions that no resource runs and that serve known packages. On a node without a clustered version,
    /// the main one comes first, with or without packages.
    fn unclustered_versions_on(&self, node: usize) -> Vec<SqlVersion> {
        let clustered = Vec::from_iter(self.clustered_versions().into_iter().map(|(_, version)| version));
        let has_clustered = clustered.iter().any(|version| self.has_ssis_of(node, *version));
        let main = self.ssis_release_on(node).filter(|_| !has_clustered);

        let others = self.ssis_versions_on(node).filter(|version| {
            let mut counted = clustered.iter().chain(&main);
            counted.all(|one| one.ssis_names().number != version.ssis_names().number)
                && self.serves_known_packages(node, *version)
        });
        main.into_iter().chain(others).collect()
    }

    fn file_in_use(
        &self,
        node: usize,
        resource: Option<usize>,
        path: &str,
        is_overridden: bool,
    ) -> FileInUse<'_> {
        let content = self.file_at(path, node).and_then(|file| file.content.as_ref());
        FileInUse { node, resource, content, is_overridden }
    }

    /// Returns the path that a checkpoint gives to a possible owner.
    fn restored_path(&self, ssis: usize, version: SqlVersion, node: usize) -> Option<String> {
        let key = version.ssis_names().configuration_key;
        self.checkpoints_of(ssis)
            .find(|checkpoint| keys::checkpoint_covers_key(&checkpoint.key.value, key))?;
        let resource = &self.resources[ssis];
        if !resource.owners.contains(&node) {
            return None;
        }

        let saved = self.checkpointed_path_value(ssis, version).map(|value| value.data.clone());
        saved.or_else(|| Some(self.named_path(self.groups[resource.group?].owner?, version)))
    }

    fn clustered_versions(&self) -> Vec<(usize, SqlVersion)> {
        self.ssis_resource_indexes
            .iter()
            .filter_map(|&ssis| Some((ssis, self.intended_version(ssis)?)))
            .collect()
    }

    fn has_ssis_of(&self, node: usize, version: SqlVersion) -> bool {
        self.installations_of(version.ssis_names().service_name).iter().any(|(host, _)| *host == node)
    }

    /// Whether a service is the SSIS that an upgrade has left behind: the node has the version in use too, no resource
    /// runs this one, and none of its stores is known to hold packages.
    pub(crate) fn is_idle_ssis(&self, node: usize, service: &str) -> bool {
        let Some(own) = ssis_versions_of_service(service).next() else { return false };
        let mut in_use = Vec::from_iter(self.clustered_versions().into_iter().map(|(_, version)| version));
        if in_use.is_empty() {
            in_use.extend(self.ssis_release_on(node));
        }

        in_use.iter().all(|version| !same_name(version.ssis_names().service_name, service))
            && in_use.iter().any(|version| self.has_ssis_of(node, *version))
            && !self.serves_known_packages(node, own)
    }

    fn serves_known_packages(&self, node: usize, version: SqlVersion) -> bool {
        if self.is_setup_folder_used(version) {
            return true;
        }
        let Some(file) = self.file_in_use(node, None, &self.named_path(node, version), false).content else {
            return false;
        };

        let listed = self.resolve_configuration(file, None, vec![node]);
        let mut instances =
            listed.msdb_folders.iter().filter_map(|folder| folder.resolved.clustered_instance());
        let mut folders =
            listed.file_folders.iter().filter(|folder| folder.resolved.form != PathForm::Relative);
        instances.any(|sql| !self.document.resource[sql].value.packages.is_empty())
            || folders.any(|folder| self.listed_folder(folder, node).is_some_and(FolderFacts::has_packages))
    }

    /// Whether Setup's package folder is known to hold packages on any node.
    pub(crate) fn is_setup_folder_used(&self, version: SqlVersion) -> bool {
        let path = version.default_packages_folder();
        self.folders
            .iter()
            .any(|folder| folder.has_packages() && is_same_setup_path(&folder.path.value, &path))
    }

    /// Whether a folder of an SSIS resource is that of Setup, and not known to hold packages.
    pub(crate) fn is_unused_setup_folder(&self, ssis: usize, folder: &FileFolder) -> bool {
        let Some((version, resolved)) = self.intended_version(ssis).zip(folder.resolved.folder.as_ref())
        else {
            return false;
        };
        !self.nodes.is_empty()
            && is_same_setup_path(&resolved.on(0).path, &version.default_packages_folder())
            && !self.is_setup_folder_used(version)
    }

    fn listed_folder(&self, folder: &FileFolder, node: usize) -> Option<&FolderFacts> {
        let Existence::Listed(index) = folder.resolved.existence_on(node) else { return None };
        Some(&self.folders[index])
    }

    /// Returns the folder that an SSIS resource is meant to serve, if the estate states none.
    ///
    /// A folder that the file does not list counts only if it is known to hold packages, or as the target of a fix if
    /// none of the listed folders can fail over.
    pub(crate) fn main_package_folder(
        &self,
        ssis: usize,
        file: Option<&ConfigurationFile>,
    ) -> Option<String> {
        let file = file.filter(|file| file.configuration.is_some());
        let listed = file.map(|file| self.resolve_configuration(file, Some(ssis), Vec::new()).file_folders);
        let listed = listed.unwrap_or_default();
        let working = listed.iter().filter(|folder| self.fails_over_with(ssis, folder));
        let working = working.min_by_key(|folder| !self.is_described_on_disk(folder));

        // An export also lists folders that SSIS has nothing to do with, such as the source of an earlier copy.
        let is_evident =
            self.is_collected() && working.is_some_and(|folder| self.is_described_on_disk(folder));
        let usual = self
            .usual_folder(ssis, &listed)
            .filter(|folder| !is_evident && !self.is_old_copy(ssis, &folder.path.value, &listed));
        if let Some(folder) =
            usual.filter(|folder| folder.has_packages() || position_in(&listed, folder).is_some())
        {
            return Some(folder.path.value.clone());
        }
        if working.is_some() || file.is_some() && listed.is_empty() {
            return working.map(|folder| folder.written.value.clone());
        }

        if let Some(meant) = listed.iter().find_map(|folder| self.mistyped_folder(folder, &listed)) {
            return Some(meant.path.value.clone());
        }

        let target = self.is_collected().then(|| self.usual_packages_folder(ssis)).flatten();
        target
            .or_else(|| Some(usual?.path.value.clone()))
            .or_else(|| Some(listed.first()?.written.value.clone()))
    }

    /// Whether the folder at `path` is unlisted, and its packages have moved to one that the file lists or means.
    ///
    /// The same package name shows the move. Where the packages were only counted, any on a share do.
    pub(crate) fn is_old_copy(&self, ssis: usize, path: &str, listed: &[FileFolder]) -> bool {
        let Some(old) = self.folders.iter().find(|folder| folder.path.value == path) else { return false };
        let mut in_use = listed.iter().filter_map(|folder| {
            let working = self.fails_over_with(ssis, folder).then(|| self.listed_folder(folder, 0));
            working.unwrap_or_else(|| self.mistyped_folder(folder, listed))
        });

        old.has_packages()
            && position_in(listed, old).is_none()
            && in_use.any(|new| has_packages_of(new, old))
    }

    fn is_described_on_disk(&self, folder: &FileFolder) -> bool {
        folder.resolved.shared().is_some_and(|resolved| {
            matches!((resolved.at, resolved.existence), (FileLocation::Disk(_), Existence::Listed(_)))
        })
    }

    /// Whether a folder may exist, and SSIS finds the same packages in it after a failover.
    pub(crate) fn fails_over_with(&self, ssis: usize, folder: &FileFolder) -> bool {
        let is_reachable = match folder.resolved.form {
            PathForm::Disk(disk) => self.shares_group(disk, ssis),
            PathForm::Share(server) => !matches!(server, StoreServer::Node(_)),
            PathForm::SharedVolume => true,
            PathForm::Empty
            | PathForm::Quoted
            | PathForm::Variable
            | PathForm::DriveRelative
            | PathForm::Relative
            | PathForm::Local => false,
        };
        is_reachable
            && folder.resolved.shared().is_some_and(|resolved| resolved.existence != Existence::Missing)
    }

    /// Returns the folder `Packages` on the disks of the SSIS role, or else the only folder there. With two SSIS
    /// resources in the role, only their files show which folder belongs to which.
    fn usual_folder(&self, ssis: usize, listed: &[FileFolder]) -> Option<&FolderFacts> {
        if self.other_ssis_in_role(ssis).next().is_some() {
            return None;
        }
        let own =
            Vec::from_iter(self.folders.iter().filter(
                |folder| matches!(folder.at, FileLocation::Disk(disk) if self.shares_group(disk, ssis)),
            ));

        // Among several, the order of the disks in the estate must not decide.
        let named = own.iter().filter(|folder| same_name(file_name(&folder.path.value), "Packages"));
        let named = named.min_by_key(|folder| {
            (
                position_in(listed, folder).unwrap_or(usize::MAX),
                !folder.has_packages(),
                canonical(&folder.path.value),
            )
        });
        named.or(own.first().filter(|_| own.len() == 1)).copied()
    }
}

/// Nobody moves packages to a share by accident, so one of them is enough there. On a disk it takes all.
fn has_packages_of(new: &FolderFacts, old: &FolderFacts) -> bool {
    let is_in_new = |package: &String| new.packages.iter().any(|other| same_name(other, package));
    let are_named = !old.packages.is_empty() && !new.packages.is_empty();
    match (new.at, are_named) {
        (FileLocation::Share, true) => old.packages.iter().any(is_in_new),
        (FileLocation::Share, false) => new.has_packages(),
        _ => are_named && old.packages.iter().all(is_in_new),
    }
}

fn position_in(listed: &[FileFolder], folder: &FolderFacts) -> Option<usize> {
    listed.iter().position(|entry| entry.resolved.leads_to(&folder.path.value))
}
