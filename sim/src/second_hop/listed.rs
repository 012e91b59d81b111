//! Finds the top-level folders that the SSIS services list today, and those of them that clients ask for.

use crate::decisions::clients;
use crate::decisions::served::{
    ServedStores, Serving, UnservedCause, UnservedStore, first_client_of_each_name, server_for, store_of,
};
use crate::decisions::ssis::{self, EffectiveConfig};
use crate::model::client::NameTarget;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{Scenario, StoreName};
use crate::model::ssis::{FolderStore, IntendedConfig, SqlTarget, TopLevelFolder};
use crate::model::storage::{Store, StoreKind, Volume};
use crate::world::World;

/// The address of a top-level folder among the configurations of an estate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FolderRef {
    content: ContentId,
    position: usize,
    pub kind: StoreName,
}

impl FolderRef {
    pub fn get(self, estate: &Estate) -> &TopLevelFolder {
        &estate.configuration(self.content).folders[self.position]
    }
}

/// A top-level folder of the SSIS service on one node.
#[derive(Debug, Clone, Copy)]
pub struct ListedFolder {
    pub folder: FolderRef,
    pub node: NodeId,
    /// The store behind the folder; `None` if the folder leads nowhere from any node.
    pub store: Option<StoreId>,
    /// Whether a client comes to this node for the folder.
    pub is_asked_for: bool,
}

/// Lists the folders of each clustered SSIS service on its owner node, and those of the services outside the cluster.
pub fn listed_folders(estate: &Estate) -> Vec<ListedFolder> {
    if !estate.services.ids().any(|service| estate.is_ssis(service)) {
        return Vec::new();
    }

    let world = World::new(&Scenario::without_script(estate.clone()));
    let clustered =
        estate.intended.iter().flat_map(|intended| of_clustered_service(estate, &world, intended));
    let unclustered =
        estate.cluster.nodes.ids().flat_map(|node| of_unclustered_services(estate, &world, node));
    clustered.chain(unclustered).collect()
}

/// Returns a store for each node whose SSIS turns clients away before any failover.
pub(crate) fn unserved_now(estate: &Estate, world: &World) -> Vec<UnservedStore> {
    if !estate.stores.iter().any(Store::matters) {
        Vec::new()
    } else if estate.intended.is_empty() {
        unserved_outside_cluster(estate, world)
    } else {
        estate.intended.iter().filter_map(|intended| folder_on_other_node(estate, world, intended)).collect()
    }
}

/// Finds a folder of clustered SSIS whose disk is on another node. Any other fault is a wrong configuration or an outage.
fn folder_on_other_node(estate: &Estate, world: &World, intended: &IntendedConfig) -> Option<UnservedStore> {
    ssis::effective_config(estate, world, intended.resource)
        .filter(|config| *config == EffectiveConfig::AsIntended)?;
    of_clustered_service(estate, world, intended).into_iter().find_map(
        |ListedFolder { store, node, .. }| {
            let StoreKind::Folder { volume: Volume::Disk(disk), exists: true, .. } =
                estate.stores[store?].kind
            else {
                return None;
            };
            (world.owner_of(estate, disk) != node).then_some(UnservedStore {
                store: store?,
                node,
                cause: UnservedCause::DiskElsewhere,
            })
        },
    )
}

/// A stopped service or another configuration counts for a single store. A missing folder or a disk on another node
/// counts only if it leaves the client with no store at all, because rules report those.
fn unserved_outside_cluster(estate: &Estate, world: &World) -> Vec<UnservedStore> {
    let nodes = estate.cluster.nodes.ids();
    let folders = Vec::from_iter(nodes.flat_map(|node| of_unclustered_services(estate, world, node)));
    let mut served = ServedStores::new(estate, world);

    let mut found: Vec<UnservedStore> = Vec::new();
    for client in first_client_of_each_name(estate) {
        let asked = folders.iter().filter(|folder| asks_for(estate, world, client, folder));
        let stores = asked.filter_map(|folder| folder.store).filter(|store| estate.stores[*store].matters());
        let results = Vec::from_iter(stores.map(|store| served.serving(client, store)));
        let serves_nothing = !results.contains(&Serving::Served);

        for result in results {
            let Serving::Unserved(unserved) = result else { continue };
            let counts = match unserved.cause {
                UnservedCause::NoService | UnservedCause::NotConfigured(_) => {
                    !estate.stores[unserved.store].is_missing()
                }
                UnservedCause::MissingFolder | UnservedCause::DiskElsewhere => serves_nothing,
                UnservedCause::LocalFolder | UnservedCause::OtherReplica | UnservedCause::LocalInstance => {
                    false
                }
            };
            if counts && found.iter().all(|known| known.node != unserved.node) {
                found.push(unserved);
            }
        }
    }
    found
}

fn of_configuration(
    estate: &Estate,
    world: &World,
    content: ContentId,
    by: Option<ResourceId>,
    node: NodeId,
) -> Vec<ListedFolder> {
    let store = |folder: &FolderStore| {
        let others =
            estate.services.ids().filter(|one| estate.is_ssis(*one)).map(|one| estate.services[one].node);
        std::iter::once(node).chain(others).find_map(|node| store_of(estate, world, folder, by, node))
    };
    let listed = |(position, folder): (usize, &TopLevelFolder)| ListedFolder {
        folder: FolderRef { content, position, kind: folder.store.kind() },
        node,
        store: store(&folder.store),
        is_asked_for: true,
    };
    estate.configuration(content).folders.iter().enumerate().map(listed).collect()
}

fn of_clustered_service(estate: &Estate, world: &World, intended: &IntendedConfig) -> Vec<ListedFolder> {
    let resource = intended.resource;
    let content = match ssis::effective_config(estate, world, resource) {
        Some(EffectiveConfig::AsIntended | EffectiveConfig::WrongValues) => {
            ssis::running_service_and_config(estate, world, resource).map(|(_, loaded)| loaded.content)
        }
        // Nobody wants the stores of a file that SSIS has loaded by mistake.
        _ => intended.configuration_file.and_then(|file| world.files[file]),
    };
    let Some(content) = content else { return Vec::new() };
    let mut folders =
        of_configuration(estate, world, content, Some(resource), world.owner_of(estate, resource));

    // Setup's unused folder counts only if users have no other one in which to save a package.
    let is_unused = |listed: &ListedFolder| listed.store.is_some_and(|store| !estate.stores[store].matters());
    let is_folder = |listed: &ListedFolder| listed.folder.kind == StoreName::FileSystem;
    if intended.store.is_some() || folders.iter().any(|listed| is_folder(listed) && !is_unused(listed)) {
        folders.retain(|listed| !is_folder(listed) || !is_unused(listed));
    }

    // A dead entry in the place of the intended store is one fault, which the request for that store shows.
    let has_no_packages =
        |listed: &ListedFolder| listed.store.is_none_or(|store| estate.stores[store].is_missing());
    for (kind, wanted) in
        [(StoreName::Msdb, intended.sql.and_then(SqlTarget::store)), (StoreName::FileSystem, intended.store)]
    {
        if wanted.is_some()
            && folders.iter().all(|one| one.store != wanted)
            && let Some(at) = folders.iter().position(|one| one.folder.kind == kind && has_no_packages(one))
        {
            folders.remove(at);
        }
    }
    folders
}

/// Lists all folders of a node's main service, and the stores that matter of its other versions.
fn of_unclustered_services(estate: &Estate, world: &World, node: NodeId) -> Vec<ListedFolder> {
    let mut others = Vec::from_iter(
        estate
            .services_on(node)
            .filter(|service| estate.is_ssis(*service) && !estate.services[*service].is_idle),
    );
    let clustered =
        Vec::from_iter(estate.intended.iter().filter_map(|ssis| estate.service_of(ssis.resource, node)));
    let main = if estate.intended.is_empty() {
        clients::ssis_service_on_node(estate, world, node)
            .map(|(service, _)| service)
            .or(others.first().copied())
    } else if clustered.is_empty() {
        // The service may be the one that a resource misnames.
        return Vec::new();
    } else {
        None
    };
    others.retain(|service| Some(*service) != main && !clustered.contains(service));

    let of_service = |service: ServiceId| {
        of_configuration(
            estate,
            world,
            ssis::config_if_started_now(estate, world, service).0.content,
            None,
            node,
        )
    };
    let of_others = others.into_iter().flat_map(of_service);
    let mut folders = main.map_or_default(of_service);
    folders
        .extend(of_others.filter(|folder| folder.store.is_some_and(|store| estate.stores[store].matters())));
    for folder in &mut folders {
        folder.is_asked_for = estate.clients.ids().any(|client| asks_for(estate, world, client, folder));
    }
    folders
}

/// Whether a client comes to a node for a folder: today, or after a failover if all nodes can share the store.
fn asks_for(estate: &Estate, world: &World, client: ClientId, folder: &ListedFolder) -> bool {
    let is_shared = folder.store.is_some_and(|store| {
        !matches!(
            estate.stores[store].kind,
            StoreKind::LocalMsdb(_) | StoreKind::Folder { volume: Volume::Local(_), .. }
        )
    });
    let server = match folder.store {
        Some(store) => server_for(estate, client, store),
        None => estate.clients[client].connects_to.clone(),
    };

    server.is_some_and(|server| match server.target {
        NameTarget::Node(named) => named == folder.node,
        NameTarget::NetworkName(name) => is_shared || world.owner_of(estate, name) == folder.node,
        NameTarget::Nothing => true,
    })
}
