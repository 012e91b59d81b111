//! The SSIS package stores that clients can request.

use std::collections::BTreeSet;

use super::names;
use crate::decisions::clients::{self, Answer, RequestedStore};
use crate::decisions::served::{listed_stores, server_for};
use crate::decisions::ssis;
use crate::model::client::NameTarget;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Request, RequestAction, Scenario, StoreName};
use crate::model::service::ServiceKind;
use crate::model::ssis::SqlTarget;
use crate::model::storage::{StoreKind, Volume};
use crate::world::World;

/// An SSIS package store that a client requests: msdb, a folder or a file share.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StoreTarget {
    /// The msdb database of a SQL Server instance.
    Msdb(SqlTarget),
    /// A folder on a disk of the node, or of the cluster.
    Folder(StoreId),
    /// A folder on a file server.
    Share(StoreId),
}

impl StoreTarget {
    /// Lists the stores that SSIS serves today or is meant to serve. Where no configuration is known, every msdb
    /// database could be one.
    pub fn all(estate: &Estate) -> Vec<StoreTarget> {
        let is_msdb = |store: &StoreId| !matches!(estate.stores[*store].kind, StoreKind::Folder { .. });
        let intended = estate.intended.iter().flat_map(|one| [one.sql.and_then(SqlTarget::store), one.store]);
        let mut stores: BTreeSet<StoreId> = intended.flatten().collect();
        let configured = configured_stores(estate);
        stores.extend(configured.iter().flatten());
        let has_msdb = stores.iter().any(is_msdb);
        if configured.is_empty() && !has_msdb {
            stores.extend(estate.stores.ids().filter(is_msdb));
        }
        // Clustered SSIS without any instance still has its folders, even if its configuration is unread or wrong.
        if configured.is_empty() && stores.is_empty() && !estate.intended.is_empty() {
            let exists = |store: &StoreId| {
                matches!(estate.stores[*store].kind, StoreKind::Folder { exists: true, .. })
            };
            stores.extend(estate.stores.ids().filter(exists));
        }
        // Beside a known instance, another name is taken for a server outside the estate.
        let unresolved =
            (!has_msdb && configured.contains(&None)).then_some(StoreTarget::Msdb(SqlTarget::Nothing));
        unresolved
            .into_iter()
            .chain(stores.into_iter().map(|store| StoreTarget::of_store(estate, store)))
            .collect()
    }

    /// Evaluates a request for this store as if the configuration listed it.
    pub(crate) fn request(
        self,
        estate: &Estate,
        world: &World,
        client: ClientId,
        action: RequestAction,
    ) -> Answer {
        let (store, requested) = self.requested_store();
        clients::evaluate_request_to_store(
            estate,
            world,
            client,
            Request { store, action, package: None },
            requested,
        )
    }

    /// Converts the id of an SSIS package store to the form in which a client requests it: msdb, a folder or
    /// a file share.
    pub fn of_store(estate: &Estate, store: StoreId) -> StoreTarget {
        match estate.stores[store].kind {
            StoreKind::ClusteredMsdb(resource) => StoreTarget::Msdb(SqlTarget::Clustered { resource, store }),
            StoreKind::LocalMsdb(service) => StoreTarget::Msdb(SqlTarget::Local { service, store }),
            StoreKind::Folder { .. } if estate.stores[store].is_on_file_server() => StoreTarget::Share(store),
            StoreKind::Folder { .. } => StoreTarget::Folder(store),
        }
    }

    /// Returns the kind of SSIS package store (msdb or file system) and the exact store that a client's
    /// request for this target asks for.
    pub fn requested_store(self) -> (StoreName, RequestedStore) {
        match self {
            StoreTarget::Msdb(instance) => (StoreName::Msdb, RequestedStore::Instance(instance)),
            StoreTarget::Folder(store) | StoreTarget::Share(store) => {
                (StoreName::FileSystem, RequestedStore::Folder(store))
            }
        }
    }

    /// Describes the package store for users, such as `msdb of SQL1`.
    pub fn name(self, estate: &Estate) -> String {
        let mut name = self.noun().to_owned();
        if let StoreTarget::Folder(store) | StoreTarget::Share(store) = self {
            name += &format!(" {}", folder_path(estate, store));
        }
        if let Some(place) = self.place(estate) {
            name += &format!(" {place}");
        }
        name
    }

    /// Returns the kind of store, with which its name begins.
    #[doc(hidden)]
    pub fn noun(self) -> &'static str {
        match self {
            StoreTarget::Msdb(_) => "msdb",
            StoreTarget::Folder(_) => "folder",
            StoreTarget::Share(_) => "share",
        }
    }

    /// Returns the instance or node with which its name ends, such as `on N1`.
    #[doc(hidden)]
    pub fn place(self, estate: &Estate) -> Option<String> {
        Some(match self {
            StoreTarget::Msdb(SqlTarget::Clustered { resource, .. }) => {
                match &estate.resources[resource].kind {
                    ResourceKind::SqlServer { virtual_server_name, instance_name, .. } => {
                        format!("of {}", instance_display_name(virtual_server_name, instance_name))
                    }
                    _ => format!("of {}", estate.resources[resource].name),
                }
            }
            StoreTarget::Msdb(SqlTarget::Local { service, .. }) => {
                let service = &estate.services[service];
                let node = &estate.cluster.nodes[service.node].name;
                match &service.kind {
                    ServiceKind::SqlServer { instance: name } => {
                        format!("of {}", instance_display_name(node, name))
                    }
                    _ => format!("of {node}"),
                }
            }
            StoreTarget::Folder(store) => match &estate.stores[store].kind {
                StoreKind::Folder { volume: Volume::Local(node), .. } => {
                    format!("on {}", estate.cluster.nodes[*node].name)
                }
                _ => return None,
            },
            StoreTarget::Msdb(SqlTarget::Nothing) | StoreTarget::Share(_) => return None,
        })
    }

    /// Returns the name of the file server, if the store is a file share.
    pub fn file_server(self, estate: &Estate) -> Option<String> {
        match self {
            StoreTarget::Share(store) => names::file_server(folder_path(estate, store)).map(str::to_owned),
            _ => None,
        }
    }
}

fn instance_display_name(host: &str, name: &str) -> String {
    match name.eq_ignore_ascii_case("MSSQLSERVER") {
        true => host.to_owned(),
        false => format!(r"{host}\{name}"),
    }
}

fn folder_path(estate: &Estate, store: StoreId) -> &str {
    match &estate.stores[store].kind {
        StoreKind::Folder { path, .. } => path,
        _ => "",
    }
}

/// Returns the stores of the configurations that count today, as [`listed_stores`] does.
fn configured_stores(estate: &Estate) -> Vec<Option<StoreId>> {
    if !estate.services.ids().any(|service| estate.is_ssis(service)) {
        return Vec::new();
    }
    let world = World::new(&Scenario::without_script(estate.clone()));
    if estate.intended.is_empty() {
        return estate
            .cluster
            .nodes
            .ids()
            .flat_map(|node| unclustered_stores(estate, &world, node))
            .collect();
    }
    let mut stores = Vec::new();
    for intended in &estate.intended {
        let resource = intended.resource;
        let node = world.owner_of(estate, resource);
        // Nobody wants the stores of a wrong configuration.
        let content = match ssis::effective_config(estate, &world, resource) {
            Some(ssis::EffectiveConfig::AsIntended) => {
                ssis::running_service_and_config(estate, &world, resource).map(|(_, loaded)| loaded.content)
            }
            // But nobody names a share by accident.
            Some(ssis::EffectiveConfig::WrongValues) => {
                let loaded = ssis::running_service_and_config(estate, &world, resource).into_iter();
                let named = loaded
                    .flat_map(|(_, loaded)| listed_stores(estate, loaded.content, Some(resource), node))
                    .flatten();
                stores.extend(
                    named
                        .filter(|store| {
                            matches!(StoreTarget::of_store(estate, *store), StoreTarget::Share(_))
                        })
                        .map(Some),
                );
                None
            }
            _ => intended.configuration_file.and_then(|file| world.files[file]),
        };
        stores.extend(
            content.into_iter().flat_map(|content| listed_stores(estate, content, Some(resource), node)),
        );
    }
    stores
}

/// Returns the stores of a node's own SSIS service for which clients come to that node, now or after a failover.
fn unclustered_stores(estate: &Estate, world: &World, node: NodeId) -> Vec<Option<StoreId>> {
    let running = clients::ssis_service_on_node(estate, world, node).map(|(service, _)| service);
    let Some(service) = running.or_else(|| estate.services_on(node).find(|service| estate.is_ssis(*service)))
    else {
        return Vec::new();
    };
    let is_asked_for = |store: StoreId| {
        let is_local = matches!(
            estate.stores[store].kind,
            StoreKind::LocalMsdb(_) | StoreKind::Folder { volume: Volume::Local(_), .. }
        );
        let mut servers = estate.clients.ids().filter_map(|client| server_for(estate, client, store));
        servers.any(|server| match server.target {
            NameTarget::Node(named) => named == node,
            NameTarget::NetworkName(name) => !is_local || world.owner_of(estate, name) == node,
            NameTarget::Nothing => true,
        })
    };
    let (loaded, _) = ssis::config_if_started_now(estate, world, service);
    listed_stores(estate, loaded.content, None, node).filter(|store| store.is_none_or(is_asked_for)).collect()
}

renamed! { Target => StoreTarget }
