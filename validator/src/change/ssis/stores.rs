//! Finds the package stores that a change moves.

use std::fmt;

use callboard_sim::model::ids::{NodeId, ServiceId};
use callboard_sim::model::service::ServiceKind;
use callboard_sim::model::ssis::{FolderStore, TopLevelFolder};
use callboard_sim::model::storage::{self, StoreKind};
use callboard_sim::model::version::{SSIS_RELEASE_NAMES, SqlVersion, ssis_versions_of_service};
use callboard_sim::second_hop::target::StoreTarget;
use callboard_sim::ssis::config_if_started_now;

use crate::change::object::{list_items, text_or_empty};
use crate::change::{ClusterDescription, Key, Kind, LiveCluster, Setting, Volume, parent_of};
use crate::survey::paths::{canonical, is_same_setup_path};
use crate::words::names::{folded, same_name};

#[derive(Debug, Clone, PartialEq)]
pub struct PackageFolder {
    /// `None` on a file share.
    pub volume: Option<Volume>,
    pub path: String,
}

/// A folder that SSIS serves after a change, and those that it served in its place.
#[derive(Debug, Clone, PartialEq)]
pub struct StoreMove {
    pub from: Vec<PackageFolder>,
    pub to: PackageFolder,
    /// Whether the script copies the packages, and not a person.
    pub is_scripted: bool,
}

impl fmt::Display for PackageFolder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.volume {
            Some(Volume::Local(node)) => write!(f, "{} on {node}", self.path),
            Some(Volume::Disk(_)) | None => f.write_str(&self.path),
        }
    }
}

impl PackageFolder {
    pub fn is_at(&self, volume: &Volume, path: &str) -> bool {
        self.is_same(&PackageFolder { volume: Some(volume.clone()), path: path.to_owned() })
    }

    /// A disk keeps its folders under a new drive letter, and one that takes over a letter gets all its files.
    fn is_same(&self, other: &PackageFolder) -> bool {
        let [one, another] = [self, other].map(|folder| canonical(&folder.path));
        match (&self.volume, &other.volume) {
            (Some(Volume::Disk(a)), Some(Volume::Disk(b))) => {
                one == another || same_name(a, b) && one.get(1..) == another.get(1..)
            }
            (a, b) => {
                one == another
                    && a.as_ref().map(|at| folded(at.name())) == b.as_ref().map(|at| folded(at.name()))
            }
        }
    }

    fn is_on_another_node_than(&self, other: &PackageFolder) -> bool {
        matches!((&self.volume, &other.volume), (Some(Volume::Local(a)), Some(Volume::Local(b))) if !same_name(a, b))
    }
}

/// Whether a path is Setup's configuration file, the folder of that file, or Setup's package folder.
pub fn is_made_by_setup(path: &str) -> bool {
    SSIS_RELEASE_NAMES.iter().any(|release| {
        let (file, packages) =
            (release.version.default_configuration_file(), release.version.default_packages_folder());
        [file.as_str(), &packages]
            .into_iter()
            .chain(parent_of(&file))
            .any(|usual| is_same_setup_path(path, usual))
    })
}

/// A top-level folder of a configuration.
pub(super) struct ServedFolder {
    pub(super) name: String,
    pub(super) folder: PackageFolder,
    exists: bool,
}

impl ClusterDescription {
    /// Whether any node has the SSIS service.
    #[doc(hidden)]
    pub fn has_ssis(&self) -> bool {
        let mut services = self.all(Kind::Node).flat_map(|node| list_items(&node[Key::Services]));
        services
            .any(|one| ssis_versions_of_service(text_or_empty(&one[Key::InstalledService])).next().is_some())
    }

    /// Returns the path of the configuration file that Setup has put on a node.
    pub(super) fn file_of_setup(&self, node: &str, version: SqlVersion) -> String {
        let usual = version.default_configuration_file();
        let listed =
            self.file_and_folder_settings(&Volume::Local(node.to_owned())).into_iter().find_map(|setting| {
                match setting {
                    Setting::File(_, path) if is_same_setup_path(&path, &usual) => Some(path),
                    _ => None,
                }
            });
        listed.unwrap_or(usual)
    }
}

#[doc(hidden)]
impl LiveCluster {
    /// Pairs each folder that SSIS no longer serves in `desired` with those that take its place.
    pub fn store_moves(&self, desired: &LiveCluster) -> Vec<StoreMove> {
        let (old, new) = (self.served_folders(), desired.served_folders());
        let has = |all: &[ServedFolder], one: &ServedFolder| {
            all.iter().any(|other| other.folder.is_same(&one.folder))
        };
        let mut moves: Vec<StoreMove> = Vec::new();
        for gone in old.iter().filter(|one| one.exists && !has(&new, one)) {
            let reachable = || new.iter().filter(|one| !one.folder.is_on_another_node_than(&gone.folder));
            let namesake = reachable().find(|one| same_name(&one.name, &gone.name));
            let Some(heir) = namesake.or_else(|| reachable().find(|one| !has(&old, one))) else { continue };
            let mut heirs = Vec::from_iter(reachable().filter(|one| one.name == heir.name));
            // Another SSIS service may have a folder of the same name.
            if heirs.iter().any(|one| !has(&old, one)) {
                heirs.retain(|one| !has(&old, one));
            }
            for ServedFolder { folder: to, .. } in heirs {
                match moves.iter_mut().find(|known| known.to == *to) {
                    Some(known) => known.from.push(gone.folder.clone()),
                    None => moves.push(StoreMove {
                        from: vec![gone.folder.clone()],
                        to: to.clone(),
                        is_scripted: false,
                    }),
                }
            }
        }
        moves
    }

    /// Names the msdb databases that SSIS serves.
    pub fn served_msdbs(&self) -> Vec<String> {
        let estate = self.estate();
        let mut names = Vec::new();
        for (service, folder) in self.top_level_folders() {
            let FolderStore::SqlServer { on_node, .. } = &folder.store else { continue };
            let instance = on_node[estate.services[service].node];
            names.extend(
                instance
                    .store()
                    .map(|_| StoreTarget::Msdb(instance).name(estate))
                    .filter(|name| !names.contains(name)),
            );
        }
        names
    }

    /// Iterates over the folders of the clustered services on their owner nodes, and of the others on every node.
    pub(super) fn top_level_folders(&self) -> impl Iterator<Item = (ServiceId, &TopLevelFolder)> {
        let (estate, world) = (self.estate(), self.simulation.world());
        let serves = move |service: &ServiceId| {
            let node = estate.services[*service].node;
            let runs_it = |resource: &_| estate.service_of(*resource, node).is_none_or(|own| own == *service);
            let owners: Vec<NodeId> = estate
                .intended
                .iter()
                .map(|ssis| ssis.resource)
                .filter(runs_it)
                .map(|ssis| world.owner_of(estate, ssis))
                .collect();
            estate.is_ssis(*service) && (owners.is_empty() || owners.contains(&node))
        };
        estate.services.ids().filter(serves).flat_map(move |service| {
            let loaded = world.services[service].and_then(|running| running.loaded);
            let loaded = loaded.unwrap_or_else(|| config_if_started_now(estate, world, service).0);
            estate.configuration(loaded.content).folders.iter().map(move |folder| (service, folder))
        })
    }

    pub(super) fn volume_by_name(&self, volume: storage::Volume) -> Option<Volume> {
        match volume {
            storage::Volume::Local(node) => {
                Some(Volume::Local(self.estate().cluster.nodes[node].name.clone()))
            }
            storage::Volume::Disk(disk) => Some(Volume::Disk(self.estate().resources[disk].name.clone())),
            storage::Volume::Share => None,
        }
    }

    pub(super) fn served_folders(&self) -> Vec<ServedFolder> {
        let estate = self.estate();
        let mut all: Vec<ServedFolder> = Vec::new();
        for (service, TopLevelFolder { name, store }) in self.top_level_folders() {
            let service = &estate.services[service];
            let (FolderStore::FileSystem { folder: Some(folder), .. }, ServiceKind::Ssis(version)) =
                (store, &service.kind)
            else {
                continue;
            };
            let StoreKind::Folder { volume, path, exists, .. } = &estate.stores[folder.on(service.node)].kind
            else {
                continue;
            };
            let program = self.description.file_of_setup(&estate.cluster.nodes[service.node].name, *version);
            let path = match parent_of(&program).and_then(parent_of) {
                Some(installed) if is_made_by_setup(path) => format!(r"{installed}\Packages"),
                _ => path.trim_end_matches('\\').to_owned(),
            };
            let shared = || super::choice::disk_with(self, &path).map(|disk| Volume::Disk(disk.name));
            let folder = PackageFolder { volume: self.volume_by_name(*volume).or_else(shared), path };
            if !all.iter().any(|known| known.folder.is_same(&folder)) {
                all.push(ServedFolder { name: name.clone(), folder, exists: *exists });
            }
        }
        all
    }
}
