//! Assigns ids in the simulator's model to files, folders and SSIS package stores, by volume and normalized
//! path.

use std::collections::BTreeMap;

use callboard_sim::model::client::Rights;
use callboard_sim::model::ids::*;
use callboard_sim::model::service::{Service, ServiceKind};
use callboard_sim::model::ssis::built_in_defaults;
use callboard_sim::model::storage::{
    File, FilePath, FolderPath, ResolvedPath, Store, StoreHost, StoreKind, UnlistedInstance, Volume,
};

use super::{Lowering, MAX_IDS_PER_KIND, indexes_in_id_order, push_within_id_limit};
use crate::survey::files::{ConfigurationFile, FileLocation, FolderFacts};
use crate::survey::package_stores::{ByNode, Existence, ResolvedFolder, StoreServer};
use crate::survey::paths::{PathKind, canonical, expand};
use crate::survey::rights::ReadAccess;
use crate::survey::script::{Script, Step};
use crate::syntax::nearest::nearest;
use crate::words::keywords::{RIGHTS, canonical_keyword};
use crate::words::names::folded;

/// The files, SSIS package stores and packages that have been given an id in the simulator's model so far.
#[derive(Default)]
pub(super) struct InternedStorage {
    pub(super) files: IdVec<FileId, File>,
    pub(super) file_contents: IdVec<FileId, Option<ContentId>>,
    pub(super) package_stores: IdVec<StoreId, Store>,
    pub(super) package_names: IdVec<PackageId, String>,
    /// The SSIS configuration files, ordered by the id of their content, from id 1. Id 0 stands for the
    /// built-in defaults of SSIS.
    pub(super) ssis_configuration_files: Vec<ConfigurationFile>,
    /// Whether the files, stores or packages exceed a size limit, so that the estate is rejected.
    pub(super) exceeds_size_limit: bool,
    /// Whether a `set` step may take a name out of the estate. All versions of the estate must have the same stores.
    pub(super) may_rename_servers: bool,
    unlisted_msdb_ids: BTreeMap<String, StoreId>,
    file_ids: BTreeMap<(Volume, String), FileId>,
    folder_ids: BTreeMap<(Volume, String), StoreId>,
    content_ids_by_file_name: BTreeMap<String, ContentId>,
    package_ids: BTreeMap<String, PackageId>,
}

impl InternedStorage {
    pub(super) fn intern_file(&mut self, volume: Volume, path: &str) -> FileId {
        let (files, contents, is_over_limit) =
            (&mut self.files, &mut self.file_contents, &mut self.exceeds_size_limit);
        *self.file_ids.entry((volume, canonical(path))).or_insert_with(|| {
            push_within_id_limit(contents, None, is_over_limit);
            push_within_id_limit(
                files,
                File { volume, path: path.to_owned(), closed_to: Vec::new() },
                is_over_limit,
            )
        })
    }

    pub(super) fn intern_file_content(&mut self, file: &ConfigurationFile) -> ContentId {
        let (configurations, is_over_limit) =
            (&mut self.ssis_configuration_files, &mut self.exceeds_size_limit);
        *self.content_ids_by_file_name.entry(file.name.clone()).or_insert_with(|| {
            *is_over_limit |= configurations.len() >= MAX_IDS_PER_KIND;
            configurations.push(file.clone());
            ContentId::from_index(configurations.len().min(MAX_IDS_PER_KIND))
        })
    }

    pub(super) fn intern_package(&mut self, name: &str) -> PackageId {
        let (packages, is_over_limit) = (&mut self.package_names, &mut self.exceeds_size_limit);
        let new = || push_within_id_limit(packages, name.to_owned(), is_over_limit);
        *self.package_ids.entry(folded(name)).or_insert_with(new)
    }

    pub(super) fn find_package(&self, name: &str) -> Option<PackageId> {
        self.package_ids.get(&folded(name)).copied()
    }

    fn add_package_store(&mut self, kind: StoreKind, packages: Vec<PackageId>) -> StoreId {
        let is_unused_default = matches!(kind, StoreKind::LocalMsdb(_));
        push_within_id_limit(
            &mut self.package_stores,
            Store { packages, is_unused_default, ..Store::new(kind) },
            &mut self.exceeds_size_limit,
        )
    }

    pub(super) fn intern_unlisted_msdb(&mut self, host: StoreHost, instance: &UnlistedInstance) -> StoreId {
        let name = folded(&instance.to_string());
        if let Some(known) = self.unlisted_msdb_ids.get(&name) {
            return *known;
        }

        let id = self.add_package_store(StoreKind::UnlistedMsdb(instance.clone()), Vec::new());
        let store = &mut self.package_stores[id];
        store.host = Some(host);
        store.is_unverified = true;
        store.is_unused_default = matches!(host, StoreHost::Node(_));
        self.unlisted_msdb_ids.insert(name, id);
        id
    }

    fn intern_folder(&mut self, volume: Volume, path: &str, exists: bool, clients: usize) -> StoreId {
        let (stores, is_over_limit) = (&mut self.package_stores, &mut self.exceeds_size_limit);
        *self.folder_ids.entry((volume, canonical(path))).or_insert_with(|| {
            let kind =
                StoreKind::Folder { volume, path: path.to_owned(), exists, rights: vec![None; clients] };
            push_within_id_limit(stores, Store::new(kind), is_over_limit)
        })
    }
}

impl Lowering<'_, '_> {
    pub(super) fn lower_file_location(&self, at: FileLocation) -> Volume {
        match at {
            FileLocation::Local(node) => Volume::Local(self.ids.nodes[node]),
            FileLocation::Disk(disk) => Volume::Disk(self.ids.resources[disk]),
            FileLocation::Share => Volume::Share,
        }
    }

    pub(super) fn intern_files(&mut self) {
        for file in &self.survey.files {
            let id = self.interned_storage.intern_file(self.lower_file_location(file.at), &file.path.value);
            for (node, services) in self.ids.services.iter().enumerate().filter(|_| file.readers.is_some()) {
                let denied = (0..services.len())
                    .filter(|at| self.survey.read_access(file, node, *at) == ReadAccess::Denied);
                self.interned_storage.files[id].closed_to.extend(denied.map(|at| services[at]));
            }
            if let Some(content) = &file.content {
                self.interned_storage.file_contents[id] =
                    Some(self.interned_storage.intern_file_content(content));
            }
        }
    }

    /// Assigns ids to the names of the SSIS packages that `[rates]` runs on a schedule.
    pub(super) fn intern_recurring_packages(&mut self) {
        for runs in &self.survey.document.rates.package_run {
            if let Some(package) = runs.value.package.text() {
                self.interned_storage.intern_package(package);
            }
        }
    }

    /// Assigns ids to the files and SSIS packages that a script mentions, before the simulation starts.
    pub(super) fn intern_script_files(&mut self, script: &Script) {
        for line in &script.lines {
            match &line.step {
                Step::FileEdit { at, path, content } => {
                    self.interned_storage.intern_file(self.lower_file_location(*at), path);
                    if let Some(content) = content {
                        self.interned_storage.intern_file_content(content);
                    }
                }
                Step::PackageRun { package, .. } | Step::Client { package: Some(package), .. } => {
                    self.interned_storage.intern_package(package);
                }
                _ => {}
            }
        }
    }

    /// Assigns an id to the default configuration file of each SSIS service. If the estate does not provide
    /// that file, its content is the built-in defaults of SSIS, unless the collector has skipped it.
    pub(super) fn intern_default_ssis_files(
        &mut self,
        services: &IdVec<ServiceId, Service>,
    ) -> IdVec<ServiceId, Option<FileId>> {
        let nodes = indexes_in_id_order(&self.ids.nodes);
        let default_file = |service: &Service| match service.kind {
            ServiceKind::Ssis(version) => {
                let path = version.default_configuration_file();
                let file = self.interned_storage.intern_file(Volume::Local(service.node), &path);
                if self.survey.was_looked_for(FileLocation::Local(nodes[service.node.index()]), &path)
                    != Some(false)
                {
                    self.interned_storage.file_contents[file].get_or_insert(built_in_defaults());
                }
                Some(file)
            }
            _ => None,
        };
        services.iter().map(default_file).collect()
    }

    /// Assigns ids to the folders that the estate lists, and to the default package folder of each SSIS
    /// service.
    pub(super) fn intern_folders(&mut self, services: &IdVec<ServiceId, Service>) {
        let clients = self.survey.clients.len();
        let nodes = indexes_in_id_order(&self.ids.nodes);
        for service in services.iter() {
            if let ServiceKind::Ssis(version) = service.kind {
                let path = version.default_packages_folder();
                let id =
                    self.interned_storage.intern_folder(Volume::Local(service.node), &path, true, clients);
                self.interned_storage.package_stores[id].is_unused_default =
                    !self.survey.is_setup_folder_used(version);
                self.interned_storage.package_stores[id].is_unread =
                    self.survey.is_setup_folder_unread(nodes[service.node.index()], &path);
            }
        }
        for folder in &self.survey.folders {
            let id = self.interned_storage.intern_folder(
                self.lower_file_location(folder.at),
                &folder.path.value,
                true,
                clients,
            );
            self.interned_storage.package_stores[id].host = self.host_of_share(&folder.path.value);
            self.interned_storage.package_stores[id].local_rights = self.lower_local_rights(folder);
            let stated = self.lower_folder_rights(folder);
            if let StoreKind::Folder { rights, .. } = &mut self.interned_storage.package_stores[id].kind {
                *rights = stated;
            }
            for package in &folder.packages {
                let package = self.interned_storage.intern_package(package);
                self.interned_storage.package_stores[id].packages.push(package);
            }
        }
    }

    /// Returns each client's rights on a folder, in the order of client ids.
    fn lower_folder_rights(&mut self, folder: &FolderFacts) -> Vec<Option<Rights>> {
        let known: Vec<&str> = RIGHTS.iter().map(|row| row[0]).collect();
        for right in folder.grants.iter().flatten().flat_map(|(_, rights)| rights) {
            if canonical_keyword(right, RIGHTS).is_none() {
                let message = format!("`{right}` is not a folder permission");
                let help = match nearest(right, known.iter().copied()) {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => format!("one of: {}", known.join(", ")),
                };
                self.reader.report("SYN003", &folder.path.value, folder.path.place, message).help(help);
            }
        }
        let clients = indexes_in_id_order(&self.ids.clients).into_iter();
        clients
            .map(|client| folder.grants.is_some().then(|| self.lower_rights(folder, client, None)))
            .collect()
    }

    /// Returns the rights that clients have on single nodes, through a local group or account.
    fn lower_local_rights(&self, folder: &FolderFacts) -> BTreeMap<(ClientId, NodeId), Rights> {
        let mut all = BTreeMap::new();
        for (client, facts) in self.survey.clients.iter().enumerate().take_while(|_| folder.grants.is_some())
        {
            for node in self.survey.nodes_with_own_rights(folder, facts) {
                let rights = self.lower_rights(folder, client, Some(node));
                all.insert((self.ids.clients[client], self.ids.nodes[node]), rights);
            }
        }
        all
    }

    fn lower_rights(&self, folder: &FolderFacts, client: usize, node: Option<usize>) -> Rights {
        let held = self.survey.rights_on(folder, &self.survey.clients[client], node);
        Rights { list_folders: held.list, read: held.read, write: held.write }
    }

    /// Creates the msdb package store of every failover cluster instance and stand-alone instance.
    pub(super) fn add_msdb_stores(&mut self, services: &IdVec<ServiceId, Service>) -> MsdbStores {
        let mut msdb = MsdbStores::default();
        for &(sql, ..) in self.survey.sql_servers() {
            let packages = self.survey.document.resource[sql]
                .value
                .packages
                .iter()
                .map(|name| self.interned_storage.intern_package(&name.value))
                .collect();
            let resource = self.ids.resources[sql];
            let store = self.interned_storage.add_package_store(StoreKind::ClusteredMsdb(resource), packages);
            msdb.by_clustered_instance.insert(resource, store);
        }
        for (id, service) in services.pairs() {
            if let ServiceKind::SqlServer { .. } = service.kind {
                let store = self.interned_storage.add_package_store(StoreKind::LocalMsdb(id), Vec::new());
                msdb.by_local_service.insert(id, store);
            }
        }
        msdb
    }

    fn collect_per_node<T>(&mut self, mut value_for: impl FnMut(&mut Self, NodeId) -> T) -> IdVec<NodeId, T> {
        (0..self.survey.nodes.len()).map(NodeId::from_index).map(|node| value_for(self, node)).collect()
    }

    /// Resolves a file path to one shared file, or to a separate local file on each node.
    pub(super) fn resolve_file_path(&mut self, path: &str) -> FilePath {
        match self.survey.path_kind(path) {
            PathKind::Disk(disk) => ResolvedPath::Shared(
                self.interned_storage.intern_file(self.lower_file_location(FileLocation::Disk(disk)), path),
            ),
            PathKind::Unc | PathKind::ClusterStorage => {
                ResolvedPath::Shared(self.interned_storage.intern_file(Volume::Share, path))
            }
            PathKind::Local | PathKind::Relative | PathKind::Empty => {
                let path = expand(path);
                ResolvedPath::PerNode(self.collect_per_node(|lowering, node| {
                    lowering.interned_storage.intern_file(Volume::Local(node), &path)
                }))
            }
        }
    }

    /// Returns the store of a `StorePath`: one shared folder, or one on each node.
    pub(super) fn resolve_folder_path(&mut self, path: &str) -> Option<FolderPath> {
        Some(match self.survey.resolve_store_path(path).folder? {
            ByNode::Same(folder) => ResolvedPath::Shared(self.intern_resolved_folder(&folder)),
            ByNode::Each(folders) => {
                let nodes = indexes_in_id_order(&self.ids.nodes).into_iter();
                ResolvedPath::PerNode(nodes.map(|node| self.intern_resolved_folder(&folders[node])).collect())
            }
        })
    }

    fn intern_resolved_folder(&mut self, folder: &ResolvedFolder) -> StoreId {
        let volume = self.lower_file_location(folder.at);
        let exists = folder.existence.counts_as_existing();
        let id = self.interned_storage.intern_folder(volume, &folder.path, exists, self.survey.clients.len());

        // An administrative share shows the packages of a folder that is listed under its local path.
        if let Existence::Listed(index) = folder.existence
            && self.survey.folders[index].at != folder.at
        {
            let names = self.survey.folders[index].packages.iter();
            let packages = names.map(|name| self.interned_storage.intern_package(name)).collect();
            self.interned_storage.package_stores[id].packages = packages;
        }

        self.interned_storage.package_stores[id].host = self.host_of_share(&folder.path);
        self.interned_storage.package_stores[id].is_unverified = folder.existence == Existence::Unverified;
        id
    }

    fn host_of_share(&self, path: &str) -> Option<StoreHost> {
        self.survey.server_of_share(path).map(|server| self.lower_store_server(server))
    }

    pub(super) fn lower_store_server(&self, server: StoreServer) -> StoreHost {
        match server {
            StoreServer::Node(node) => StoreHost::Node(self.ids.nodes[node]),
            StoreServer::AccessPoint(resource) => StoreHost::AccessPoint(self.ids.resources[resource]),
            StoreServer::Outside => StoreHost::Outside,
            StoreServer::Unknown => StoreHost::Unknown,
        }
    }
}

/// The msdb package stores, by SQL Server resource or stand-alone service.
#[derive(Default)]
pub(super) struct MsdbStores {
    pub(super) by_clustered_instance: BTreeMap<ResourceId, StoreId>,
    pub(super) by_local_service: BTreeMap<ServiceId, StoreId>,
}
