//! Converts SSIS configuration files to the simulator's model, resolving their server names and folders for
//! each node.

use std::collections::HashMap;

use callboard_sim::model::ids::*;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_sim::model::service::{Service, ServiceKind};
use callboard_sim::model::ssis::{
    BUILT_IN_SERVER_NAME, BUILT_IN_STORE_PATH, Configuration, FolderStore, ServiceConfig, SqlTarget,
    TopLevelFolder,
};

use super::Lowering;
use super::storage::{MsdbStores, is_clustered_instance};
use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::service_configuration::{FolderKind, ServiceConfiguration};
use crate::survey::server_names::split_server_name;
use crate::survey::{folded, same_name};
use crate::words::names::DEFAULT_INSTANCE;

/// Lookup tables for resolving a server name to a SQL Server instance.
struct SqlInstanceLookup<'a> {
    resources: &'a IdVec<ResourceId, Resource>,
    msdb_stores: &'a MsdbStores,
    /// The stand-alone SQL Server instances, by node and lowercase instance name.
    stand_alone_instances: HashMap<(NodeId, String), ServiceId>,
    /// The SQL Server failover cluster instances, by lowercase virtual server name.
    clustered_instances: HashMap<String, Vec<ResourceId>>,
    /// The network names that services use as their computer name (`UseNetworkName`).
    service_network_names: Vec<ResourceId>,
}

impl<'a> SqlInstanceLookup<'a> {
    fn new(
        services: &IdVec<ServiceId, Service>,
        resources: &'a IdVec<ResourceId, Resource>,
        msdb: &'a MsdbStores,
    ) -> Self {
        let mut local = HashMap::new();
        for (id, service) in services.pairs() {
            if let ServiceKind::SqlServer { instance } = &service.kind {
                local.entry((service.node, folded(instance))).or_insert(id);
            }
        }
        let mut clustered: HashMap<String, Vec<ResourceId>> = HashMap::new();
        let mut service_network_names = Vec::new();
        for (id, resource) in resources.pairs() {
            match &resource.kind {
                ResourceKind::SqlServer { virtual_server_name, .. } => {
                    clustered.entry(folded(virtual_server_name)).or_default().push(id);
                }
                ResourceKind::GenericService { network_name, .. } => {
                    service_network_names.extend(*network_name);
                }
                _ => {}
            }
        }
        SqlInstanceLookup {
            resources,
            msdb_stores: msdb,
            stand_alone_instances: local,
            clustered_instances: clustered,
            service_network_names,
        }
    }
}

impl Lowering<'_, '_> {
    /// Converts the content of every SSIS configuration file to the simulator's model. The first entry of the
    /// result holds the built-in defaults of SSIS.
    pub(super) fn lower_configuration_files(
        &mut self,
        services: &IdVec<ServiceId, Service>,
        resources: &IdVec<ResourceId, Resource>,
        msdb: &MsdbStores,
    ) -> IdVec<ContentId, ServiceConfig> {
        let instances = SqlInstanceLookup::new(services, resources, msdb);
        let files = self.interned_storage.ssis_configuration_files.clone();
        let mut contents = vec![ServiceConfig::Valid(self.default_ssis_configuration(&instances))];
        contents.extend(files.iter().map(|file| self.lower_configuration_file(file, &instances)));
        IdVec::from_vec(contents)
    }

    fn default_ssis_configuration(&mut self, instances: &SqlInstanceLookup<'_>) -> Configuration {
        let folders = vec![
            TopLevelFolder {
                name: "MSDB".to_owned(),
                store: self.sql_server_store(BUILT_IN_SERVER_NAME, instances),
            },
            TopLevelFolder {
                name: "File System".to_owned(),
                store: self.file_system_store(BUILT_IN_STORE_PATH),
            },
        ];
        Configuration { stop_executing_packages_on_shutdown: true, folders }
    }

    fn lower_configuration_file(
        &mut self,
        file: &ConfigurationFile,
        instances: &SqlInstanceLookup<'_>,
    ) -> ServiceConfig {
        match &file.configuration {
            Some(configuration) => {
                ServiceConfig::Valid(self.lower_ssis_configuration(configuration, instances))
            }
            None => {
                let reason =
                    file.rejected_because().unwrap_or("it is not a service configuration").to_owned();
                ServiceConfig::Invalid { reason }
            }
        }
    }

    fn lower_ssis_configuration(
        &mut self,
        read: &ServiceConfiguration,
        instances: &SqlInstanceLookup<'_>,
    ) -> Configuration {
        let folders = read
            .folders
            .iter()
            .map(|folder| {
                let location = folder.location.as_ref().map_or("", |location| &location.value);
                let store = match folder.kind {
                    FolderKind::SqlServer => self.sql_server_store(location.trim(), instances),
                    // A path with a line break must not match any folder (SSIS021), so the break is replaced
                    // and not trimmed.
                    FolderKind::FileSystem => {
                        self.file_system_store(location.replace(char::is_control, "¶").trim())
                    }
                };
                TopLevelFolder {
                    name: folder.name.as_ref().map_or(String::new(), |name| name.value.clone()),
                    store,
                }
            })
            .collect();
        let stop = read.stop_executing_packages_on_shutdown.as_ref().is_none_or(|stop| stop.value);
        Configuration { stop_executing_packages_on_shutdown: stop, folders }
    }

    fn file_system_store(&mut self, store_path: &str) -> FolderStore {
        FolderStore::FileSystem {
            store_path: store_path.to_owned(),
            folder: self.resolve_folder_path(store_path),
        }
    }

    fn sql_server_store(&self, server_name: &str, instances: &SqlInstanceLookup<'_>) -> FolderStore {
        let (host, instance) = split_server_name(server_name);
        let instance = instance.unwrap_or_else(|| DEFAULT_INSTANCE.to_owned());
        let local =
            [".", "(local)", "localhost", "127.0.0.1", "::1"].iter().any(|here| same_name(here, &host));
        let fixed_target = match (local, self.survey.node(&host)) {
            (true, _) => None,
            (false, Some(named)) => Some(find_local_instance(instances, self.ids.nodes[named], &instance)),
            (false, None) => Some(find_clustered_instance(instances, &host, server_name, &instance)),
        };
        let on_node =
            |node: NodeId| fixed_target.unwrap_or_else(|| find_local_instance(instances, node, &instance));
        let on_network_name = instances
            .service_network_names
            .iter()
            .map(|name| {
                let name = *name;
                let ResourceKind::NetworkName { dns_name } = &instances.resources[name].kind else {
                    unreachable!("only network names lend their name");
                };
                let target = match local {
                    true => find_clustered_instance(instances, dns_name, server_name, &instance),
                    false => on_node(NodeId::from_index(0)),
                };
                (name, target)
            })
            .collect();
        FolderStore::SqlServer {
            server_name: server_name.to_owned(),
            on_node: (0..self.survey.nodes.len()).map(NodeId::from_index).map(on_node).collect(),
            on_network_name,
        }
    }
}

fn find_local_instance(instances: &SqlInstanceLookup<'_>, node: NodeId, instance: &str) -> SqlTarget {
    match instances.stand_alone_instances.get(&(node, folded(instance))) {
        Some(service) => {
            SqlTarget::Local { service: *service, store: instances.msdb_stores.by_local_service[service] }
        }
        None => SqlTarget::Nothing,
    }
}

/// Finds a failover cluster instance by host and instance name. If `server_name` has a port, the instance
/// name is ignored.
fn find_clustered_instance(
    instances: &SqlInstanceLookup<'_>,
    host: &str,
    server_name: &str,
    instance: &str,
) -> SqlTarget {
    let by_port = server_name.contains(',');
    let is_match = |resource: &&ResourceId| {
        by_port || is_clustered_instance(&instances.resources[**resource].kind, host, instance)
    };
    match instances.clustered_instances.get(&folded(host)).and_then(|named| named.iter().find(is_match)) {
        Some(resource) => SqlTarget::Clustered {
            resource: *resource,
            store: instances.msdb_stores.by_clustered_instance[resource],
        },
        None => SqlTarget::Nothing,
    }
}
