//! Converts SSIS configuration files to the simulator's model, with each folder as the survey resolves it.

use callboard_sim::decisions::served::initial_store;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::model::ssis::{
    BUILT_IN_SERVER_NAME, BUILT_IN_STORE_PATH, Configuration, FolderStore, NameMistake, ServiceConfig,
    SqlTarget, TopLevelFolder, built_in_defaults,
};
use callboard_sim::model::storage::{Listing, StoreHost};

use super::storage::MsdbStores;
use super::{Lowering, indexes_in_id_order};
use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::service_configuration::{FolderKind, ServiceConfiguration};
use crate::survey::package_stores::{Msdb, NameForm};
use crate::survey::replicas::InstanceRef;

impl Lowering<'_, '_> {
    /// Converts the content of every SSIS configuration file to the simulator's model. The first entry of the
    /// result holds the built-in defaults of SSIS.
    pub(super) fn lower_configuration_files(&mut self, msdb: &MsdbStores) -> IdVec<ContentId, ServiceConfig> {
        let files = self.interned_storage.ssis_configuration_files.clone();
        let mut contents = vec![ServiceConfig::Valid(self.default_ssis_configuration(msdb))];
        contents.extend(files.iter().map(|file| self.lower_configuration_file(file, msdb)));
        IdVec::from_vec(contents)
    }

    /// Marks each store that a configuration file in use lists.
    pub(super) fn mark_listed_stores(&mut self, estate: &mut Estate) {
        let mut files = self.survey.files_in_use();
        files.sort_by_key(|file| file.is_overridden);
        for file in files {
            let content = file.content.map(|content| self.interned_storage.intern_file_content(content));
            let content = content.filter(|id| matches!(estate.contents[*id], ServiceConfig::Valid(_)));
            let resource = file.resource.map(|ssis| self.ids.resources[ssis]);
            let node = self.ids.nodes[file.node];

            let mut found = Vec::new();
            for folder in &estate.configuration(content.unwrap_or_else(built_in_defaults)).folders {
                let store = initial_store(estate, &folder.store, resource, node);
                if let Some(store) = store.filter(|store| estate.stores[*store].listing.is_none()) {
                    found.push((
                        store,
                        Listing { title: folder.name.clone(), is_overridden: file.is_overridden },
                    ));
                }
            }
            for (store, listing) in found {
                estate.stores[store].listing.get_or_insert(listing);
            }
        }
    }

    fn default_ssis_configuration(&mut self, msdb: &MsdbStores) -> Configuration {
        let folders = vec![
            TopLevelFolder {
                name: "MSDB".to_owned(),
                store: self.sql_server_store(BUILT_IN_SERVER_NAME, msdb),
            },
            TopLevelFolder {
                name: "File System".to_owned(),
                store: self.file_system_store(BUILT_IN_STORE_PATH),
            },
        ];
        Configuration { stop_executing_packages_on_shutdown: true, folders }
    }

    fn lower_configuration_file(&mut self, file: &ConfigurationFile, msdb: &MsdbStores) -> ServiceConfig {
        match &file.configuration {
            Some(configuration) => ServiceConfig::Valid(self.lower_ssis_configuration(configuration, msdb)),
            None => {
                let reason =
                    file.rejected_because().unwrap_or("it is not a service configuration").to_owned();
                ServiceConfig::Invalid { reason }
            }
        }
    }

    fn lower_ssis_configuration(&mut self, read: &ServiceConfiguration, msdb: &MsdbStores) -> Configuration {
        let folders = read
            .folders
            .iter()
            .map(|folder| {
                let location = folder.location.as_ref().map_or("", |location| &location.value);
                let store = match folder.kind {
                    FolderKind::SqlServer => self.sql_server_store(location.trim(), msdb),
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

    fn sql_server_store(&mut self, server_name: &str, msdb: &MsdbStores) -> FolderStore {
        let survey = self.survey;
        let resolved = survey.resolve_server_name(server_name, None);

        let mut on_node = IdVec::new();
        for node in indexes_in_id_order(&self.ids.nodes) {
            on_node.push(match resolved.msdb.on(node) {
                // A node without SSIS never looks for its own instance, so no store has to stand for that.
                Msdb::Unlisted(..)
                    if resolved.form == NameForm::Local && survey.ssis_release_on(node).is_none() =>
                {
                    SqlTarget::Nothing
                }
                found => self.lower_msdb(found, msdb),
            });
        }

        let mut on_network_name = Vec::new();
        for name in survey.ssis_resources().into_iter().filter_map(|ssis| survey.service_network_name(ssis)) {
            if let Some(found) = survey.resolve_server_name(server_name, Some(name)).msdb.same() {
                on_network_name.push((self.ids.resources[name], self.lower_msdb(found, msdb)));
            }
        }

        if self.interned_storage.may_rename_servers && resolved.form != NameForm::Local {
            self.interned_storage.intern_unlisted_msdb(StoreHost::Outside, &resolved.as_written);
        }

        let mistake = resolved.mistake.map(|mistake| match mistake {
            NameMistake::NoInstance => NameMistake::NoInstance,
            NameMistake::PartOf(sql) => NameMistake::PartOf(self.ids.resources[sql]),
            NameMistake::TypoOf(sql) => NameMistake::TypoOf(self.ids.resources[sql]),
        });
        FolderStore::SqlServer {
            server_name: server_name.to_owned(),
            on_node,
            on_network_name,
            mistake,
            assumed_port: resolved.assumed_port,
        }
    }

    fn lower_msdb(&mut self, found: &Msdb, msdb: &MsdbStores) -> SqlTarget {
        match *found {
            Msdb::Instance(instance) => self.lower_instance_with_msdb(instance, msdb),
            Msdb::Listener { access_point, group } => {
                let primary = self.survey.initial_primary(group);
                let store = primary.and_then(|one| self.lower_instance_with_msdb(one.instance, msdb).store());
                let [access_point, group] = [access_point, group].map(|index| self.ids.resources[index]);
                store.map_or(SqlTarget::Nothing, |store| SqlTarget::Listener { access_point, group, store })
            }
            Msdb::Unlisted(server, ref instance) => {
                let host = self.lower_store_server(server);
                SqlTarget::Unlisted { store: self.interned_storage.intern_unlisted_msdb(host, instance) }
            }
            Msdb::Absent(_) => SqlTarget::Nothing,
        }
    }

    fn lower_instance_with_msdb(&self, instance: InstanceRef, msdb: &MsdbStores) -> SqlTarget {
        match instance {
            InstanceRef::Clustered(sql) => {
                let resource = self.ids.resources[sql];
                SqlTarget::Clustered { resource, store: msdb.by_clustered_instance[&resource] }
            }
            InstanceRef::StandAlone(node, service) => {
                let service = self.ids.services[node][service];
                let store = msdb.by_local_service.get(&service);
                store.map_or(SqlTarget::Nothing, |store| SqlTarget::Local { service, store: *store })
            }
        }
    }
}
