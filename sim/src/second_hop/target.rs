//! The SSIS package stores that clients can request.

use super::names;
use crate::decisions::clients::RequestedStore;
use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::StoreName;
use crate::model::service::ServiceKind;
use crate::model::ssis::{FolderStore, ServiceConfig, SqlTarget};
use crate::model::storage::{StoreKind, Volume};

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
    /// Lists every msdb database, and every folder that an SSIS configuration names. The msdb of a
    /// stand-alone instance that hosts an availability replica counts only if a configuration names it too.
    pub fn all(estate: &Estate) -> Vec<StoreTarget> {
        let mut targets = Vec::new();
        for (store, info) in estate.stores.pairs() {
            let is_relevant = match info.kind {
                StoreKind::ClusteredMsdb(_) => true,
                StoreKind::LocalMsdb(service) => {
                    !is_replica_instance_with_ssis(estate, service)
                        || is_named_in_configuration(estate, store)
                }
                StoreKind::Folder { exists, .. } => exists && is_named_in_configuration(estate, store),
            };
            if is_relevant {
                targets.push(StoreTarget::of_store(estate, store));
            }
        }
        targets
    }

    /// Converts the id of an SSIS package store to the form in which a client requests it: msdb, a folder or
    /// a file share.
    pub fn of_store(estate: &Estate, store: StoreId) -> StoreTarget {
        match estate.stores[store].kind {
            StoreKind::ClusteredMsdb(resource) => StoreTarget::Msdb(SqlTarget::Clustered { resource, store }),
            StoreKind::LocalMsdb(service) => StoreTarget::Msdb(SqlTarget::Local { service, store }),
            StoreKind::Folder { volume: Volume::Share, .. } => StoreTarget::Share(store),
            StoreKind::Folder { volume: Volume::Local(_) | Volume::Disk(_), .. } => {
                StoreTarget::Folder(store)
            }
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
        match self {
            StoreTarget::Msdb(SqlTarget::Clustered { resource, .. }) => {
                match &estate.resources[resource].kind {
                    ResourceKind::SqlServer { virtual_server_name, instance_name, .. } => {
                        format!("msdb of {}", instance_display_name(virtual_server_name, instance_name))
                    }
                    _ => format!("msdb of {}", estate.resources[resource].name),
                }
            }
            StoreTarget::Msdb(SqlTarget::Local { service, .. }) => {
                let service = &estate.services[service];
                let node = &estate.cluster.nodes[service.node].name;
                match &service.kind {
                    ServiceKind::SqlServer { instance: name } => {
                        format!("msdb of {}", instance_display_name(node, name))
                    }
                    _ => format!("msdb of {node}"),
                }
            }
            StoreTarget::Msdb(SqlTarget::Nothing) => "msdb of an unknown instance".to_owned(),
            StoreTarget::Folder(store) => match &estate.stores[store].kind {
                StoreKind::Folder { volume: Volume::Local(node), path, .. } => {
                    format!("folder {path} on {}", estate.cluster.nodes[*node].name)
                }
                _ => format!("folder {}", folder_path(estate, store)),
            },
            StoreTarget::Share(store) => format!("share {}", folder_path(estate, store)),
        }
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

/// Whether a stand-alone SQL Server instance hosts an availability replica, in an estate that also has SSIS.
fn is_replica_instance_with_ssis(estate: &Estate, service: ServiceId) -> bool {
    estate
        .replicas
        .iter()
        .any(|replica| matches!(replica.instance, ReplicaInstance::StandAlone(one) if one == service))
        && estate.services.ids().any(|one| estate.is_ssis(one))
}

fn is_named_in_configuration(estate: &Estate, store: StoreId) -> bool {
    let names = |folder: &FolderStore| match folder {
        FolderStore::FileSystem { folder: Some(path), .. } => {
            estate.cluster.nodes.ids().any(|node| path.on(node) == store)
        }
        FolderStore::FileSystem { folder: None, .. } => false,
        FolderStore::SqlServer { on_node, on_network_name, .. } => {
            let mut instances = on_node.iter().chain(on_network_name.iter().map(|(_, instance)| instance));
            instances.any(|instance| instance.store() == Some(store))
        }
    };
    let is_intended = estate
        .intended
        .iter()
        .any(|intended| [intended.store, intended.sql.and_then(SqlTarget::store)].contains(&Some(store)));
    // The default configuration files count only if the estate names no intended file.
    let files: Vec<FileId> =
        estate.intended.iter().filter_map(|intended| intended.configuration_file).collect();
    let is_relevant = |file: &FileId| files.is_empty() || files.contains(file);
    let held = || estate.file_contents.pairs().filter(|(file, _)| is_relevant(file));
    is_intended
        || held().filter_map(|(_, content)| content.as_ref()).any(|content| {
            match &estate.contents[*content] {
                ServiceConfig::Valid(configuration) => {
                    configuration.folders.iter().any(|folder| names(&folder.store))
                }
                ServiceConfig::Invalid { .. } | ServiceConfig::Unknown => false,
            }
        })
}

renamed! { Target => StoreTarget }
