//! Finds the package stores that SSIS serves.

use std::fmt;

use callboard_check::survey::paths::{canonical, is_same_setup_path, path_behind_administrative_share};
use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::ids::{NodeId, ResourceId, ServiceId};
use callboard_sim::model::service::ServiceKind;
use callboard_sim::model::ssis::{FolderStore, TopLevelFolder};
use callboard_sim::model::storage::{self, Store, StoreHost, StoreKind};
use callboard_sim::model::version::{SSIS_RELEASE_NAMES, SqlVersion, ssis_versions_of_service};
use callboard_sim::ssis::config_if_started_now;
use callboard_sim::world::{LoadedSsisConfig, SsisConfigOrigin};

use crate::object::{list_items, text_or_empty};
use crate::{ClusterDescription, Key, Kind, LiveCluster, Setting, Volume, parent_of};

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
    pub(super) fn is_same(&self, other: &PackageFolder) -> bool {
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

    pub(super) fn has_path_of(&self, other: &PackageFolder) -> bool {
        canonical(&self.path) == canonical(&other.path)
    }

    pub(super) fn is_on_another_node_than(&self, other: &PackageFolder) -> bool {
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
    pub(super) exists: bool,
    /// The SSIS resource that serves the folder, where that is known.
    pub(super) resource: Option<String>,
}

/// An SSIS service, with the resource that runs it or is meant to.
#[derive(Clone, Copy)]
struct Server {
    service: ServiceId,
    resource: Option<ResourceId>,
}

impl ServedFolder {
    pub(super) fn is_among(&self, all: &[ServedFolder]) -> bool {
        all.iter().any(|other| other.folder.is_same(&self.folder))
    }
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
    /// Whether SSIS serves a package folder now, or would if it started.
    pub fn serves_folder(&self, folder: &PackageFolder) -> bool {
        self.served_folders().iter().any(|one| one.folder.is_same(folder))
    }

    /// Whether a service is an SSIS whose folders a plan must consider.
    fn is_ssis_in_use(&self, service: ServiceId) -> bool {
        self.estate().is_ssis(service) && !self.estate().services[service].is_idle
    }

    /// Iterates over the folders of the clustered services on their owner nodes, and of the others on every node.
    fn top_level_folders(&self) -> impl Iterator<Item = (Server, &TopLevelFolder)> {
        let estate = self.estate();
        let in_use = estate.services.ids().filter(|service| self.is_ssis_in_use(*service));
        in_use.filter_map(|service| self.as_server(service)).flat_map(move |server| {
            let loaded = self.configuration_of(server.service);
            estate.configuration(loaded.content).folders.iter().map(move |folder| (server, folder))
        })
    }

    /// Returns `None` for the service of a passive node, and for a stopped one beside clustered SSIS.
    fn as_server(&self, service: ServiceId) -> Option<Server> {
        let (estate, world) = (self.estate(), self.simulation.world());
        let node = estate.services[service].node;
        let all = estate.intended.iter().map(|ssis| ssis.resource);
        let resources = Vec::from_iter(all.filter(|resource| self.may_mean(*resource, service)));

        if resources.is_empty() {
            let serves = estate.intended.is_empty() || world.services[service].is_some();
            return serves.then_some(Server { service, resource: None });
        }
        let active = resources.into_iter().find(|resource| world.owner_of(estate, *resource) == node)?;
        Some(Server { service, resource: Some(active) })
    }

    /// Whether a resource runs a service. One whose service the node lacks may mean any that no other resource runs.
    fn may_mean(&self, resource: ResourceId, service: ServiceId) -> bool {
        let estate = self.estate();
        let node = estate.services[service].node;
        match estate.service_of(resource, node) {
            Some(own) => own == service,
            None => {
                estate.intended.iter().all(|other| estate.service_of(other.resource, node) != Some(service))
            }
        }
    }

    /// Returns the configuration that an SSIS service has loaded, or would load if it started now.
    fn configuration_of(&self, service: ServiceId) -> LoadedSsisConfig {
        let world = self.simulation.world();
        let loaded = world.services[service].and_then(|running| running.loaded);
        loaded.unwrap_or_else(|| config_if_started_now(self.estate(), world, service).0)
    }

    /// Returns the local folders that clustered SSIS serves after a failover to each of the other nodes.
    pub(super) fn folders_of_passive_nodes(&self) -> Vec<ServedFolder> {
        let estate = self.estate();
        let mut listed = Vec::new();
        for resource in estate.intended.iter().map(|ssis| ssis.resource) {
            let owner = self.simulation.world().owner_of(estate, resource);
            let passive_nodes = estate.cluster.nodes.ids().filter(|node| *node != owner);
            for service in passive_nodes.filter_map(|node| self.meant_service(resource, node)) {
                let loaded = self.configuration_after_failover(resource, service);
                let server = Server { service, resource: Some(resource) };
                listed.extend(estate.configuration(loaded.content).folders.iter().map(|one| (server, one)));
            }
        }

        let mut folders = self.locate_folders(listed);
        folders.retain(|one| matches!(one.folder.volume, Some(Volume::Local(_))));
        folders
    }

    /// Returns the service that an SSIS resource runs on a node, or would run with the right service name.
    fn meant_service(&self, resource: ResourceId, node: NodeId) -> Option<ServiceId> {
        let estate = self.estate();
        let is_misnamed = estate.cluster.nodes.ids().all(|any| estate.service_of(resource, any).is_none());
        if is_misnamed {
            return estate
                .services_on(node)
                .find(|id| self.is_ssis_in_use(*id) && self.may_mean(resource, *id));
        }
        estate.service_of(resource, node)
    }

    /// Returns the configuration that the service of a passive node loads when it gets the SSIS resource.
    fn configuration_after_failover(&self, resource: ResourceId, service: ServiceId) -> LoadedSsisConfig {
        let estate = self.estate();
        let own = self.configuration_of(service);
        let owner = self.simulation.world().owner_of(estate, resource);
        let Some(active) = estate.service_of(resource, owner).map(|one| self.configuration_of(one)) else {
            return own;
        };
        let SsisConfigOrigin::Configured(file) = active.source else { return own };

        // The owner's file comes along if it is shared, and a checkpoint or the node's own registry names it.
        let is_shared = !matches!(estate.files[file].volume, storage::Volume::Local(_));
        let name = &estate.resources[resource].name;
        let has_checkpoint = self.description.checkpoints().any(|(of, ..)| same_name(of, name));
        let is_named = matches!(own.source, SsisConfigOrigin::BuiltIn { tried, .. } if tried == Some(file));
        if is_shared && (has_checkpoint || is_named) { active } else { own }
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
        self.locate_folders(self.top_level_folders())
    }

    /// Finds the volume and path of each file system folder that a service lists.
    fn locate_folders<'a>(
        &self,
        listed: impl IntoIterator<Item = (Server, &'a TopLevelFolder)>,
    ) -> Vec<ServedFolder> {
        let estate = self.estate();
        let mut all: Vec<ServedFolder> = Vec::new();
        for (server, TopLevelFolder { name, store }) in listed {
            let service = &estate.services[server.service];
            let (FolderStore::FileSystem { folder: Some(folder), .. }, ServiceKind::Ssis(version)) =
                (store, &service.kind)
            else {
                continue;
            };
            let store = &estate.stores[folder.on(service.node)];
            let located = self.locate_folder(store, name, Some((service.node, *version)));
            let resource = server.resource.map(|id| estate.resources[id].name.clone());
            let new = located.filter(|folder| !folder.is_among(&all));
            all.extend(new.map(|folder| ServedFolder { resource, ..folder }));
        }
        all
    }

    /// Finds the volume and path of a store; `None` for an msdb. `installation` says where Setup has put its folder.
    pub(super) fn locate_folder(
        &self,
        store: &Store,
        name: &str,
        installation: Option<(NodeId, SqlVersion)>,
    ) -> Option<ServedFolder> {
        let StoreKind::Folder { volume, path, exists, .. } = &store.kind else { return None };
        let nodes = &self.estate().cluster.nodes;
        let program =
            installation.map(|(node, version)| self.description.file_of_setup(&nodes[node].name, version));
        let path = match program.as_deref().and_then(parent_of).and_then(parent_of) {
            Some(installed) if is_made_by_setup(path) => format!(r"{installed}\Packages"),
            _ => path.trim_end_matches('\\').to_owned(),
        };

        // A node's administrative share of a clustered disk is only another way to the same folder.
        let on_disk = path_behind_administrative_share(&path).filter(|local| {
            matches!(store.host, Some(StoreHost::Node(_))) && super::choice::disk_with(self, local).is_some()
        });
        let path = on_disk.unwrap_or(path);

        let shared = || super::choice::disk_with(self, &path).map(|disk| Volume::Disk(disk.name));
        let folder = PackageFolder { volume: self.volume_by_name(*volume).or_else(shared), path };
        Some(ServedFolder { name: name.to_owned(), folder, exists: *exists, resource: None })
    }
}
