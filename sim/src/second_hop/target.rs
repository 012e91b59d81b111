//! The SSIS package stores that clients can request.

use std::collections::BTreeSet;

use super::listed::{FolderRef, listed_folders};
use super::names;
use crate::decisions::clients::{self, Answer, RequestedStore};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Request, RequestAction, StoreName};
use crate::model::service::{ServiceKind, server_name_of};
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
    /// A top-level folder whose `ServerName` or `StorePath` leads to no store.
    Broken(FolderRef),
}

impl StoreTarget {
    /// Lists the stores that SSIS serves today or is meant to serve. Where no configuration is known, every msdb
    /// database could be one.
    pub fn all(estate: &Estate) -> Vec<StoreTarget> {
        let is_msdb = |store: &StoreId| !matches!(estate.stores[*store].kind, StoreKind::Folder { .. });
        let intended = estate.intended.iter().flat_map(|one| [one.sql.and_then(SqlTarget::store), one.store]);
        let mut stores: BTreeSet<StoreId> = intended.flatten().collect();
        let mut configured = listed_folders(estate);
        configured.retain(|folder| folder.is_asked_for);
        stores.extend(configured.iter().filter_map(|folder| folder.store));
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

        // Where no msdb answers at all, one target stands for all such folders.
        let (as_one, mut broken): (Vec<_>, Vec<_>) = configured
            .iter()
            .filter(|listed| listed.store.is_none())
            .map(|listed| listed.folder)
            .partition(|folder| !has_msdb && folder.kind == StoreName::Msdb);
        let mut seen = BTreeSet::new();
        broken.retain(|folder| seen.insert(StoreTarget::Broken(*folder).name(estate)));

        let unresolved = (!as_one.is_empty()).then_some(StoreTarget::Msdb(SqlTarget::Nothing));
        unresolved
            .into_iter()
            .chain(stores.into_iter().map(|store| StoreTarget::of_store(estate, store)))
            .chain(broken.into_iter().map(StoreTarget::Broken))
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
            StoreKind::UnlistedMsdb(_) => StoreTarget::Msdb(SqlTarget::Unlisted { store }),
            StoreKind::Folder { .. } if estate.stores[store].is_on_file_server() => StoreTarget::Share(store),
            StoreKind::Folder { .. } => StoreTarget::Folder(store),
        }
    }

    /// Returns the kind of SSIS package store (msdb or file system) and the exact store that a client's
    /// request for this target asks for.
    pub fn requested_store(self) -> (StoreName, RequestedStore) {
        match self {
            StoreTarget::Msdb(instance) => (StoreName::Msdb, RequestedStore::Instance(instance)),
            StoreTarget::Broken(folder) => (folder.kind, RequestedStore::Nowhere),
            StoreTarget::Folder(store) | StoreTarget::Share(store) => {
                (StoreName::FileSystem, RequestedStore::Folder(store))
            }
        }
    }

    /// Returns the id of the store; `None` if the target leads to none.
    pub fn store(self) -> Option<StoreId> {
        self.requested_store().1.store()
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
    pub fn noun(self) -> &'static str {
        match self {
            StoreTarget::Msdb(_) | StoreTarget::Broken(FolderRef { kind: StoreName::Msdb, .. }) => "msdb",
            StoreTarget::Folder(_) | StoreTarget::Broken(_) => "folder",
            StoreTarget::Share(_) => "share",
        }
    }

    /// Returns the instance or node with which its name ends, such as `on N1`.
    pub fn place(self, estate: &Estate) -> Option<String> {
        Some(match self {
            StoreTarget::Msdb(SqlTarget::Clustered { resource, .. }) => {
                match &estate.resources[resource].kind {
                    ResourceKind::SqlServer { virtual_server_name, instance_name, .. } => {
                        format!("of {}", server_name_of(virtual_server_name, instance_name))
                    }
                    _ => format!("of {}", estate.resources[resource].name),
                }
            }
            StoreTarget::Msdb(SqlTarget::Local { service, .. }) => {
                let service = &estate.services[service];
                let node = &estate.cluster.nodes[service.node].name;
                match &service.kind {
                    ServiceKind::SqlServer { instance: name } => {
                        format!("of {}", server_name_of(node, name))
                    }
                    _ => format!("of {node}"),
                }
            }
            StoreTarget::Msdb(SqlTarget::Listener { store, .. }) => {
                return StoreTarget::of_store(estate, store).place(estate);
            }
            StoreTarget::Msdb(SqlTarget::Unlisted { store }) => {
                let StoreKind::UnlistedMsdb(server) = &estate.stores[store].kind else { return None };
                format!("of {server}")
            }
            StoreTarget::Broken(folder) => format!("listed as \"{}\"", folder.get(estate).name),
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
    pub(crate) fn file_server(self, estate: &Estate) -> Option<String> {
        match self {
            StoreTarget::Share(store) => names::file_server(folder_path(estate, store)).map(str::to_owned),
            _ => None,
        }
    }
}

fn folder_path(estate: &Estate, store: StoreId) -> &str {
    match &estate.stores[store].kind {
        StoreKind::Folder { path, .. } => path,
        _ => "",
    }
}
