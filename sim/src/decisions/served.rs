//! Decides which package stores SSIS serves, whatever a user may do with them.

use std::collections::{BTreeMap, BTreeSet};

use super::clients::{RequestVerdict, node_at, resources_meant_for, ssis_service_for_client};
use super::ssis;
use crate::model::client::{ConnectName, NameTarget};
use crate::model::estate::Estate;
use crate::model::ids::{ClientId, ContentId, NodeId, ResourceId, ServiceId, StoreId};
use crate::model::object::Object;
use crate::model::resource::ResourceKind;
use crate::model::ssis::{FolderStore, SqlTarget};
use crate::model::storage::{StoreHost, StoreKind, Volume};
use crate::world::{LoadedSsisConfig, World};

/// Whether a store is served at the server name that a client uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Serving {
    Served,
    /// No computer answers at that name.
    NoServer,
    /// The services of this node, or the configuration that it loads, were not read.
    Unknown(NodeId),
    Unserved(UnservedStore),
}

/// A store that a running node does not serve.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnservedStore {
    pub store: StoreId,
    pub node: NodeId,
    pub cause: UnservedCause,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UnservedCause {
    NoService,
    /// The service has loaded this configuration, which names other stores.
    NotConfigured(LoadedSsisConfig),
    /// The folder is on the disk of another node, although the path is the same.
    LocalFolder,
    MissingFolder,
    /// The disk of the folder is not online on the node.
    DiskElsewhere,
    /// `ServerName` now leads to another replica of an availability group, which has its own msdb.
    OtherReplica,
    /// `ServerName` means the node that runs SSIS, and the instance is on another node.
    LocalInstance,
}

impl UnservedCause {
    /// Returns the result of a request for the store, and its reason.
    pub(crate) fn verdict(self) -> (RequestVerdict, &'static str) {
        match self {
            UnservedCause::NoService => {
                (RequestVerdict::Unavailable, "the server answers, but no SSIS service runs on that node")
            }
            UnservedCause::NotConfigured(_) => {
                (RequestVerdict::WrongStore, "the loaded configuration does not list this store")
            }
            UnservedCause::LocalFolder => {
                (RequestVerdict::WrongStore, "each node has its own package folder")
            }
            UnservedCause::OtherReplica => (RequestVerdict::WrongStore, "each replica has its own msdb"),
            UnservedCause::LocalInstance => {
                (RequestVerdict::WrongStore, "ServerName means the node that runs SSIS")
            }
            UnservedCause::MissingFolder | UnservedCause::DiskElsewhere => {
                (RequestVerdict::Unavailable, "that node cannot reach the folder in StorePath")
            }
        }
    }
}

/// The stores that each running SSIS service lists, in one state of a cluster.
pub(crate) struct ServedStores<'a> {
    estate: &'a Estate,
    world: &'a World,
    listed: BTreeMap<ServiceId, BTreeSet<StoreId>>,
}

impl<'a> ServedStores<'a> {
    pub(crate) fn new(estate: &'a Estate, world: &'a World) -> ServedStores<'a> {
        ServedStores { estate, world, listed: BTreeMap::new() }
    }

    pub(crate) fn serving(&mut self, client: ClientId, store: StoreId) -> Serving {
        let (estate, world) = (self.estate, self.world);
        let server = server_for(estate, client, store);
        let Some(node) = server.and_then(|name| node_at(estate, world, name.target)) else {
            return Serving::NoServer;
        };
        let unserved = |cause| Serving::Unserved(UnservedStore { store, node, cause });
        let Some((service, running)) = ssis_service_for_client(estate, world, client, node, Some(store))
        else {
            return if has_unread_services(estate, node) {
                Serving::Unknown(node)
            } else {
                unserved(UnservedCause::NoService)
            };
        };
        let Some(loaded) = running.loaded.filter(|_| !ssis::is_loaded_config_unknown(estate, world, running))
        else {
            return Serving::Unknown(node);
        };
        let folders = &estate.configuration(loaded.content).folders;
        let listed = self.listed.entry(service).or_insert_with(|| {
            folders
                .iter()
                .filter_map(|folder| store_of(estate, world, &folder.store, running.by, node))
                .collect()
        });

        match estate.stores[store].kind {
            StoreKind::Folder { volume: Volume::Local(home), .. } if home != node => {
                unserved(UnservedCause::LocalFolder)
            }
            _ if !listed.contains(&store) => unserved(why_unlisted(estate, loaded, listed, store)),
            _ if estate.stores[store].is_missing() => unserved(UnservedCause::MissingFolder),
            StoreKind::Folder { volume, .. } if !world.can_read_volume(estate, node, volume) => {
                unserved(UnservedCause::DiskElsewhere)
            }
            StoreKind::Folder { .. }
            | StoreKind::ClusteredMsdb(_)
            | StoreKind::LocalMsdb(_)
            | StoreKind::UnlistedMsdb(_) => Serving::Served,
        }
    }
}

/// Explains why a store is not among those that a service lists at the moment.
fn why_unlisted(
    estate: &Estate,
    loaded: LoadedSsisConfig,
    listed: &BTreeSet<StoreId>,
    store: StoreId,
) -> UnservedCause {
    let folders = &estate.configuration(loaded.content).folders;
    let mut targets = folders.iter().flat_map(|folder| folder.store.sql_targets());

    match targets.find(|target| target.store() == Some(store)) {
        Some(SqlTarget::Listener { .. }) => UnservedCause::OtherReplica,
        Some(SqlTarget::Local { .. })
            if listed.iter().any(|other| are_of_partner_replicas(estate, store, *other)) =>
        {
            UnservedCause::OtherReplica
        }
        Some(SqlTarget::Local { .. } | SqlTarget::Unlisted { .. }) => UnservedCause::LocalInstance,
        Some(SqlTarget::Clustered { .. } | SqlTarget::Nothing) | None => UnservedCause::NotConfigured(loaded),
    }
}

/// Iterates over the availability groups that have a replica on the instance of an msdb.
pub fn groups_beside_msdb(estate: &Estate, store: StoreId) -> impl Iterator<Item = ResourceId> {
    let instance = estate.stores[store].instance();
    let replicas = estate.replicas.iter().filter(move |replica| Some(replica.instance) == instance);
    replicas.map(|replica| replica.availability_group)
}

/// Whether two stores are the msdb databases of replicas in one availability group.
pub fn are_of_partner_replicas(estate: &Estate, one: StoreId, other: StoreId) -> bool {
    let groups = BTreeSet::from_iter(groups_beside_msdb(estate, one));
    groups_beside_msdb(estate, other).any(|group| groups.contains(&group))
}

/// Returns the store that a folder leads to at the moment, for the SSIS service that `by` runs on a node.
pub(crate) fn store_of(
    estate: &Estate,
    world: &World,
    folder: &FolderStore,
    by: Option<ResourceId>,
    node: NodeId,
) -> Option<StoreId> {
    match folder {
        FolderStore::FileSystem { folder, .. } => Some(folder.as_ref()?.on(node)),
        FolderStore::SqlServer { .. } => {
            ssis::follow_listener(estate, world, ssis::sql_target(estate, folder, by, node)?).store()
        }
    }
}

/// Returns the node that answers for the server of a store; `None` if that server is down or outside the cluster.
pub(crate) fn node_of_host(estate: &Estate, world: &World, host: StoreHost) -> Option<NodeId> {
    match host {
        StoreHost::Node(node) => node_at(estate, world, NameTarget::Node(node)),
        StoreHost::AccessPoint(name) => node_at(estate, world, NameTarget::NetworkName(name)),
        StoreHost::Outside | StoreHost::Unknown => None,
    }
}

/// Returns whether a node may run SSIS outside the cluster, although the estate does not list it.
pub(crate) fn has_unread_services(estate: &Estate, node: NodeId) -> bool {
    !estate.services_on(node).any(|service| estate.is_ssis(service))
        && estate.unknown.iter().any(|fact| fact.of == Object::Node(node) && fact.key == "service")
}

/// Iterates over the stores of a configuration as a node sees them when a scenario starts. `None` is a folder that leads
/// nowhere.
pub fn listed_stores(
    estate: &Estate,
    content: ContentId,
    by: Option<ResourceId>,
    node: NodeId,
) -> impl Iterator<Item = Option<StoreId>> {
    estate
        .configuration(content)
        .folders
        .iter()
        .map(move |folder| initial_store(estate, &folder.store, by, node))
}

/// Returns the store that a folder leads to when a scenario starts.
pub fn initial_store(
    estate: &Estate,
    folder: &FolderStore,
    by: Option<ResourceId>,
    node: NodeId,
) -> Option<StoreId> {
    match folder {
        FolderStore::FileSystem { folder, .. } => Some(folder.as_ref()?.on(node)),
        FolderStore::SqlServer { .. } => ssis::sql_target(estate, folder, by, node)?.store(),
    }
}

/// Lists one client for each server name, since SSIS serves the same stores to all who use that name.
pub(crate) fn first_client_of_each_name(estate: &Estate) -> Vec<ClientId> {
    let mut names = Vec::new();
    let mut clients = Vec::new();
    for (id, client) in estate.clients.pairs() {
        let name = (client.connects_to.as_ref().map(|name| name.target), client.has_assumed_server);
        if !names.contains(&name) {
            names.push(name);
            clients.push(id);
        }
    }
    clients
}

/// Returns whether SSIS is clustered, and a client connects to a name outside its role.
pub fn uses_other_name(estate: &Estate, client: ClientId) -> bool {
    let role_of = |resource: ResourceId| estate.resources[resource].group;
    let target = estate.clients[client].connects_to.as_ref().map(|name| name.target);
    let follows = |ssis: ResourceId| matches!(target, Some(NameTarget::NetworkName(name)) if role_of(name) == role_of(ssis));

    !estate.intended.is_empty() && !estate.intended.iter().any(|ssis| follows(ssis.resource))
}

/// Returns the server name that a client uses for one store.
pub(crate) fn server_for(estate: &Estate, client: ClientId, store: StoreId) -> Option<ConnectName> {
    let client = &estate.clients[client];
    let usual = client.connects_to.clone()?;
    if !estate.intended.is_empty() || usual.target == NameTarget::Nothing {
        return name_of_other_ssis(estate, &usual, store).or(Some(usual));
    }
    let store = &estate.stores[store];
    let follows_role = matches!(usual.target, NameTarget::NetworkName(_));
    let is_free = client.has_assumed_server;
    let nearer = match store.kind {
        StoreKind::Folder { volume: Volume::Local(node), .. } => {
            let is_per_node = if follows_role { store.is_unused_default } else { is_free };
            is_per_node.then(|| name_of_node(estate, node))
        }
        StoreKind::LocalMsdb(engine) => Some(estate.services[engine].node)
            .filter(|node| is_free && estate.services_on(*node).any(|service| estate.is_ssis(service)))
            .map(|node| name_of_node(estate, node)),
        StoreKind::ClusteredMsdb(resource) | StoreKind::Folder { volume: Volume::Disk(resource), .. } => {
            name_beside(estate, resource).filter(|_| is_free && follows_role)
        }
        StoreKind::Folder { volume: Volume::Share, .. } | StoreKind::UnlistedMsdb(_) => None,
    };
    nearer.or(Some(usual))
}

/// Returns the network name of the SSIS that is meant to serve a store, if the usual name leads to another SSIS role.
fn name_of_other_ssis(estate: &Estate, usual: &ConnectName, store: StoreId) -> Option<ConnectName> {
    let NameTarget::NetworkName(name) = usual.target else { return None };
    let is_beside = |ssis: ResourceId| estate.resources[ssis].group == estate.resources[name].group;
    if estate.intended.len() < 2 || !estate.intended.iter().any(|ssis| is_beside(ssis.resource)) {
        return None;
    }

    let meant = resources_meant_for(estate, store).min_by_key(|ssis| !is_beside(*ssis));
    name_beside(estate, meant.filter(|ssis| !is_beside(*ssis))?)
}

/// Returns the network names by which clients find packages of SSIS outside the cluster. When one of them moves,
/// another service takes over.
pub(crate) fn names_of_unclustered_ssis(estate: &Estate) -> BTreeSet<ResourceId> {
    let mut names = BTreeSet::new();
    if !estate.intended.is_empty() {
        return names;
    }
    for client in estate.clients.ids() {
        for server in estate.stores.ids().filter_map(|store| server_for(estate, client, store)) {
            if let NameTarget::NetworkName(name) = server.target {
                names.insert(name);
            }
        }
    }
    names
}

fn name_of_node(estate: &Estate, node: NodeId) -> ConnectName {
    ConnectName { name: estate.cluster.nodes[node].name.clone(), target: NameTarget::Node(node) }
}

/// Returns a network name in the role of a resource, if possible one that it depends on.
fn name_beside(estate: &Estate, resource: ResourceId) -> Option<ConnectName> {
    let names = estate.network_names(estate.resources[resource].group);
    let name = names.min_by_key(|name| estate.dependency_path(resource, *name).is_empty())?;
    let ResourceKind::NetworkName { dns_name } = &estate.resources[name].kind else { return None };
    Some(ConnectName { name: dns_name.clone(), target: NameTarget::NetworkName(name) })
}
