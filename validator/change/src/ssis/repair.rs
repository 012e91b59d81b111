//! Corrects the steps of the procedure that went wrong, and leaves the rest of a cluster as it is.

use callboard_check::artefact::service_configuration::FolderKind;
use callboard_check::survey::Survey;
use callboard_check::survey::paths::canonical;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::storage::{self, StoreKind};
use callboard_sim::model::version::{SqlVersion, ssis_versions_of_service};

use super::choice::installed_versions;
use super::configuration::{add_folder, folders, is_unedited};
use super::entry::{find_entry, names_file};
use super::merge::{add_shared_stores, file_folders, keep_names_in_use};
use super::package_folder;
use crate::storage::find_or_insert_path;
use crate::{ClusterDescription, Key, Kind, RegistryData, Setting, TextFile, Value, Volume};

/// The way in which the finding of a rule is corrected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Correction {
    /// One value is wrong, and the rule knows the right one.
    Value,
    /// The registry entries of all possible owners are corrected together with the saved one.
    Entries,
}

/// The rules that check the steps of the procedure, in the order of their correction.
///
/// The service comes first, because its version decides which key counts. The entries precede the checkpoint, which
/// saves them. The file precedes the dependencies, because it says which disks SSIS needs.
pub const CORRECTIONS: [(&str, Correction); 15] = [
    ("SSIS004", Correction::Value),
    ("SSIS009", Correction::Value),
    ("SSIS035", Correction::Value),
    ("SSIS021", Correction::Value),
    ("SSIS012", Correction::Entries),
    ("SSIS017", Correction::Entries),
    ("SSIS018", Correction::Entries),
    ("SSIS022", Correction::Value),
    ("SSIS011", Correction::Value),
    ("SSIS010", Correction::Value),
    ("SSIS015", Correction::Value),
    ("SSIS013", Correction::Value),
    ("SSIS016", Correction::Value),
    ("SSIS006", Correction::Value),
    ("SSIS007", Correction::Value),
];

/// Looks a rule up in [`CORRECTIONS`].
pub fn correction_of(rule: &str) -> Option<Correction> {
    CORRECTIONS.iter().find(|(code, _)| *code == rule).map(|(_, correction)| *correction)
}

impl ClusterDescription {
    /// Points every possible owner and the checkpoint of SSIS to its shared file.
    ///
    /// Returns `None` if that file is not known, or if only passive nodes still have Setup's entry, which a checkpoint
    /// replaces at the next failover.
    pub(crate) fn with_ssis_entries(&self, estate: &Estate, ssis: ResourceId) -> Option<ClusterDescription> {
        let resource = &estate.resources[ssis];
        let owner = estate.groups[resource.group].owner_node;
        let version = self.ssis_version_of(estate, &resource.name)?;
        let path = &estate.files[estate.intended_config(ssis)?.configuration_file?].path;
        let (volume, mut shared) = self.find_configuration(estate, owner, path)?;
        // A file that SSIS rejects does not say where today's packages have to go.
        if folders(&shared.text).is_empty() {
            return None;
        }
        let name = |node: NodeId| estate.cluster.nodes[node].name.as_str();

        let is_right = |entry: Option<&RegistryData>| entry.is_some_and(|entry| names_file(entry, path));
        let mut wrong = Vec::from_iter(resource.possible_owners.iter());
        wrong.retain(|node| {
            estate.cluster.nodes[*node].registry_known
                && !is_right(self.ssis_entry(name(*node), version))
                && (*node == owner || !self.serves_other_ssis(estate, ssis, name(*node), version))
        });

        let mut next = self.clone();
        let mut was_stale = false;
        let key = version.ssis_names().configuration_key;
        // A renewal saves the entry of the owner node, so a plan renews nothing while that is unread.
        let can_renew = estate.cluster.nodes[owner].registry_known;
        for checkpoint in next.checkpoints.iter_mut().filter(|_| can_renew) {
            if checkpoint.resource == resource.name && is_at_or_below(key, &checkpoint.key) {
                was_stale |= checkpoint
                    .saved_values
                    .take()
                    .is_some_and(|saved| !is_right(find_entry(&saved, version)));
            }
        }
        let can_wait = |node: &NodeId| {
            *node != owner
                && Survey::release_of_default_file(&self.named_configuration(name(*node), version)).is_some()
        };
        if !was_stale && wrong.iter().all(can_wait) {
            return None;
        }

        for node in wrong {
            let in_use = self.named_configuration(name(node), version);
            if let Some((_, old)) = self.find_configuration(estate, node, &in_use)
                && (node == owner || !is_unedited(&old.text))
                && !files_of_others(estate, ssis).any(|(_, file)| canonical(file) == canonical(&in_use))
            {
                add_shared_stores(&mut shared.text, &old.text, estate);
                if node == owner {
                    keep_names_in_use(&mut shared.text, &old.text);
                }
            }
            next.set_ssis_entry(name(node), version, path);
        }
        match volume {
            Some(disk) => {
                next.make_room_for_local_packages(estate, &disk, path, &mut shared.text);
                next.put_file(&disk, path, shared);
            }
            None => next.edit_file_on_share(path, shared),
        }
        Some(next)
    }

    /// Gives a shared file without any file system folder the usual one, if a node's own folder holds packages. The plan
    /// then copies them there.
    fn make_room_for_local_packages(
        &mut self,
        estate: &Estate,
        disk: &Volume,
        path: &str,
        text: &mut String,
    ) {
        let title = estate.stores.iter().find_map(|store| {
            let StoreKind::Folder { volume: storage::Volume::Local(node), path, .. } = &store.kind else {
                return None;
            };
            let node = Volume::Local(estate.cluster.nodes[*node].name.clone());
            (!self.package_files(&node, path).is_empty()).then_some(&store.listing.as_ref()?.title)
        });
        let roots = self.mount_points(disk.name()).into_iter();
        let root = roots
            .filter(|root| is_at_or_below(&canonical(path), root))
            .find_map(|root| path.get(..root.len()));
        let Some((title, root)) = title.zip(root).filter(|_| file_folders(text).next().is_none()) else {
            return;
        };

        let folder = package_folder(root);
        add_folder(text, FolderKind::FileSystem, title, &folder);
        find_or_insert_path(self.file_or_folder_entries_mut(disk, disk.estate_key_for_folders()), &folder);
    }

    /// Returns the version that a resource runs; `None` while its service name is wrong.
    fn ssis_version_of(&self, estate: &Estate, resource: &str) -> Option<SqlVersion> {
        let installed = installed_versions(estate);
        ssis_versions_of_service(self.text_value(resource, Key::ServiceName)?)
            .find(|version| installed.contains(version) || estate.sql_server == Some(*version))
    }

    /// Whether the entry of a node names the file of another SSIS resource that reads the same entry.
    fn serves_other_ssis(&self, estate: &Estate, ssis: ResourceId, node: &str, version: SqlVersion) -> bool {
        let mut files = files_of_others(estate, ssis).filter(|(other, _)| {
            self.ssis_version_of(estate, &estate.resources[*other].name).is_none_or(|own| own == version)
        });
        self.ssis_entry(node, version).is_some_and(|entry| files.any(|(_, file)| names_file(entry, file)))
    }

    /// Finds the file that a path names on a node, if it was read. A file on a share has no volume.
    fn find_configuration(
        &self,
        estate: &Estate,
        node: NodeId,
        path: &str,
    ) -> Option<(Option<Volume>, TextFile)> {
        if let Some(file) = self.file_on_share(path) {
            return Some((None, file.clone()));
        }

        let local = Volume::Local(estate.cluster.nodes[node].name.clone());
        let mut volumes = self.names(Kind::Resource).into_iter().map(Volume::Disk).chain([local]);
        volumes.find_map(|volume| {
            let value = self.file_or_folder_value(&Setting::File(volume.clone(), path.to_owned()))?;
            if let Value::File(content) = value { Some((Some(volume), content)) } else { None }
        })
    }
}

/// Iterates over the other SSIS resources, each with the path of the file that it is meant to read.
fn files_of_others(estate: &Estate, ssis: ResourceId) -> impl Iterator<Item = (ResourceId, &str)> {
    let others = estate.intended.iter().filter(move |other| other.resource != ssis);
    others.filter_map(|other| Some((other.resource, estate.files[other.configuration_file?].path.as_str())))
}
