//! Interns files, folders and package stores by volume and normalized path.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::client::Rights;
use callboard_sim::model::ids::*;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::{Service, ServiceKind};
use callboard_sim::model::ssis::built_in_defaults;
use callboard_sim::model::storage::{File, FilePath, FolderPath, Located, Store, StoreKind, Volume};

use super::{Lowering, MAX_IDS, in_id_order, intern};
use crate::survey::files::{ConfigurationFile, FileLocation, FolderFacts};
use crate::survey::paths::{PathKind, canonical, expand};
use crate::survey::script::{Script, Step};
use crate::syntax::nearest::nearest;
use crate::words::keywords::{RIGHTS, plain};
use crate::words::names::folded;

/// The files, package stores and packages that were interned so far.
#[derive(Default)]
pub(super) struct Storage {
    pub(super) files: IdVec<FileId, File>,
    pub(super) file_contents: IdVec<FileId, Option<ContentId>>,
    pub(super) stores: IdVec<StoreId, Store>,
    pub(super) packages: IdVec<PackageId, String>,
    /// The configuration files in content id order, from id 1. Id 0 is the built-in defaults.
    pub(super) configurations: Vec<ConfigurationFile>,
    /// Whether a size limit was exceeded.
    pub(super) is_over_limit: bool,
    /// The nodes, disks and shares on which the estate lists at least one folder.
    volumes_with_folders: BTreeSet<FileLocation>,
    file_ids: BTreeMap<(Volume, String), FileId>,
    folder_ids: BTreeMap<(Volume, String), StoreId>,
    content_ids: BTreeMap<String, ContentId>,
    package_ids: BTreeMap<String, PackageId>,
}

impl Storage {
    pub(super) fn file(&mut self, volume: Volume, path: &str) -> FileId {
        let (files, contents, is_over_limit) =
            (&mut self.files, &mut self.file_contents, &mut self.is_over_limit);
        *self.file_ids.entry((volume, canonical(path))).or_insert_with(|| {
            intern(contents, None, is_over_limit);
            intern(files, File { volume, path: path.to_owned() }, is_over_limit)
        })
    }

    pub(super) fn content(&mut self, file: &ConfigurationFile) -> ContentId {
        let (configurations, is_over_limit) = (&mut self.configurations, &mut self.is_over_limit);
        *self.content_ids.entry(file.name.clone()).or_insert_with(|| {
            *is_over_limit |= configurations.len() >= MAX_IDS;
            configurations.push(file.clone());
            ContentId::from_index(configurations.len().min(MAX_IDS))
        })
    }

    pub(super) fn package(&mut self, name: &str) -> PackageId {
        let (packages, is_over_limit) = (&mut self.packages, &mut self.is_over_limit);
        let new = || intern(packages, name.to_owned(), is_over_limit);
        *self.package_ids.entry(folded(name)).or_insert_with(new)
    }

    pub(super) fn known_package(&self, name: &str) -> Option<PackageId> {
        self.package_ids.get(&folded(name)).copied()
    }

    fn store(&mut self, kind: StoreKind, packages: Vec<PackageId>) -> StoreId {
        intern(&mut self.stores, Store { kind, packages }, &mut self.is_over_limit)
    }

    fn folder(&mut self, volume: Volume, path: &str, exists: bool, clients: usize) -> StoreId {
        let (stores, is_over_limit) = (&mut self.stores, &mut self.is_over_limit);
        *self.folder_ids.entry((volume, canonical(path))).or_insert_with(|| {
            let kind =
                StoreKind::Folder { volume, path: path.to_owned(), exists, rights: vec![None; clients] };
            intern(stores, Store { kind, packages: Vec::new() }, is_over_limit)
        })
    }
}

impl Lowering<'_, '_> {
    pub(super) fn volume(&self, at: FileLocation) -> Volume {
        match at {
            FileLocation::Local(node) => Volume::Local(self.ids.nodes[node]),
            FileLocation::Disk(disk) => Volume::Disk(self.ids.resources[disk]),
            FileLocation::Share => Volume::Share,
        }
    }

    pub(super) fn intern_files(&mut self) {
        for file in &self.survey.files {
            let id = self.storage.file(self.volume(file.at), &file.path.value);
            if let Some(content) = &file.content {
                self.storage.file_contents[id] = Some(self.storage.content(content));
            }
        }
    }

    /// Interns the names of the recurring packages in `[rates]`.
    pub(super) fn intern_recurring_packages(&mut self) {
        for runs in &self.survey.document.rates.package_run {
            if let Some(package) = runs.value.package.text() {
                self.storage.package(package);
            }
        }
    }

    /// Interns the files and packages that a script mentions, so that they have ids from the start.
    pub(super) fn intern_script_files(&mut self, script: &Script) {
        for line in &script.lines {
            match &line.step {
                Step::FileEdit { at, path, content } => {
                    self.storage.file(self.volume(*at), path);
                    if let Some(content) = content {
                        self.storage.content(content);
                    }
                }
                Step::PackageRun { package, .. } | Step::Client { package: Some(package), .. } => {
                    self.storage.package(package);
                }
                _ => {}
            }
        }
    }

    /// Interns the default configuration file of each SSIS service. If the estate does not provide it, it has
    /// the built-in defaults.
    pub(super) fn default_files(
        &mut self,
        services: &IdVec<ServiceId, Service>,
    ) -> IdVec<ServiceId, Option<FileId>> {
        let default_file = |service: &Service| match service.kind {
            ServiceKind::Ssis(version) => {
                let file =
                    self.storage.file(Volume::Local(service.node), &version.default_configuration_file());
                let content = &mut self.storage.file_contents[file];
                *content = content.or(Some(built_in_defaults()));
                Some(file)
            }
            _ => None,
        };
        services.iter().map(default_file).collect()
    }

    /// Interns the listed folders, and the default package folder of each SSIS service.
    pub(super) fn intern_folders(&mut self, services: &IdVec<ServiceId, Service>) {
        let clients = self.survey.clients.len();
        for service in services.iter() {
            if let ServiceKind::Ssis(version) = service.kind {
                self.storage.folder(
                    Volume::Local(service.node),
                    &version.default_packages_folder(),
                    true,
                    clients,
                );
            }
        }
        for folder in &self.survey.folders {
            self.storage.volumes_with_folders.insert(folder.at);
            let id = self.storage.folder(self.volume(folder.at), &folder.path.value, true, clients);
            let stated = self.rights(folder);
            if let StoreKind::Folder { rights, .. } = &mut self.storage.stores[id].kind {
                *rights = stated;
            }
            for package in &folder.packages {
                let package = self.storage.package(package);
                self.storage.stores[id].packages.push(package);
            }
        }
    }

    /// Each client's rights on a folder, in the order of client ids.
    fn rights(&mut self, folder: &FolderFacts) -> Vec<Option<Rights>> {
        let known: Vec<&str> = RIGHTS.iter().map(|row| row[0]).collect();
        for right in folder.grants.iter().flatten().flat_map(|(_, rights)| rights) {
            if plain(right, RIGHTS).is_none() {
                let message = format!("`{right}` is not a folder permission");
                let help = match nearest(right, known.iter().copied()) {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => format!("one of: {}", known.join(", ")),
                };
                self.reader.report("SYN003", &folder.path.value, folder.path.place, message).help(help);
            }
        }
        let of_client = |client: usize| {
            let held = folder.rights_of(|who| self.is_principal(client, who));
            folder.grants.is_some().then_some(Rights {
                list_folders: held.list,
                read: held.read,
                write: held.write,
            })
        };
        in_id_order(&self.ids.clients).into_iter().map(of_client).collect()
    }

    /// Creates the msdb package store of every failover cluster instance and stand-alone instance.
    pub(super) fn msdb_stores(&mut self, services: &IdVec<ServiceId, Service>) -> Msdb {
        let mut msdb = Msdb::default();
        for &(sql, ..) in self.survey.sql_servers() {
            let packages = self.survey.document.resource[sql]
                .value
                .packages
                .iter()
                .map(|name| self.storage.package(&name.value))
                .collect();
            let resource = self.ids.resources[sql];
            let store = self.storage.store(StoreKind::ClusteredMsdb(resource), packages);
            msdb.clustered.insert(resource, store);
        }
        for (id, service) in services.pairs() {
            if let ServiceKind::SqlServer { .. } = service.kind {
                let store = self.storage.store(StoreKind::LocalMsdb(id), Vec::new());
                msdb.local.insert(id, store);
            }
        }
        msdb
    }

    fn per_node<T>(&mut self, mut of: impl FnMut(&mut Self, NodeId) -> T) -> IdVec<NodeId, T> {
        (0..self.survey.nodes.len()).map(NodeId::from_index).map(|node| of(self, node)).collect()
    }

    /// Resolves a file path to one shared file, or to a separate local file on each node.
    pub(super) fn file_path(&mut self, path: &str) -> FilePath {
        match self.survey.path_kind(path) {
            PathKind::Disk(disk) => {
                Located::Shared(self.storage.file(self.volume(FileLocation::Disk(disk)), path))
            }
            PathKind::Unc | PathKind::ClusterStorage => {
                Located::Shared(self.storage.file(Volume::Share, path))
            }
            PathKind::Local | PathKind::Relative | PathKind::Empty => {
                let path = expand(path);
                Located::PerNode(
                    self.per_node(|lowering, node| lowering.storage.file(Volume::Local(node), &path)),
                )
            }
        }
    }

    /// Resolves a folder path to one shared folder, or to one on each node. A relative path starts at the
    /// SSIS program folder.
    pub(super) fn folder_path(&mut self, path: &str) -> Option<FolderPath> {
        let clients = self.survey.clients.len();
        Some(match self.survey.path_kind(path) {
            PathKind::Empty => return None,
            PathKind::Disk(disk) => {
                let at = FileLocation::Disk(disk);
                let exists = !self.storage.volumes_with_folders.contains(&at);
                Located::Shared(self.storage.folder(self.volume(at), path, exists, clients))
            }
            PathKind::Unc | PathKind::ClusterStorage => {
                let exists = self
                    .survey
                    .share_of(path)
                    .is_some_and(|share| share.folder.is_empty() && share.file.is_empty());
                Located::Shared(self.storage.folder(Volume::Share, path, exists, clients))
            }
            PathKind::Local => {
                let path = expand(path);
                Located::PerNode(self.per_node(|lowering, node| {
                    lowering.storage.folder(Volume::Local(node), &path, false, clients)
                }))
            }
            PathKind::Relative => {
                let path = self.resolve_in_program_folder(path);
                Located::PerNode(self.per_node(|lowering, node| {
                    lowering.storage.folder(Volume::Local(node), &path, false, clients)
                }))
            }
        })
    }

    /// Resolves a relative path such as `..\Packages` against the SSIS program folder `DTS\Binn`.
    fn resolve_in_program_folder(&self, relative: &str) -> String {
        let version = self.survey.sql.unwrap_or(callboard_sim::model::version::SqlVersion::Sql2016);
        let file = version.default_configuration_file();
        let mut parts: Vec<&str> = file.split('\\').collect();
        parts.pop();
        for part in relative.split(['\\', '/']) {
            match part {
                "" | "." => {}
                ".." => {
                    parts.pop();
                }
                other => parts.push(other),
            }
        }
        parts.join(r"\")
    }
}

/// The msdb package stores, by SQL Server resource or stand-alone service.
#[derive(Default)]
pub(super) struct Msdb {
    pub(super) clustered: BTreeMap<ResourceId, StoreId>,
    pub(super) local: BTreeMap<ServiceId, StoreId>,
}

/// Whether a resource is a failover cluster instance of that name.
pub(super) fn is_instance(kind: &ResourceKind, virtual_name: &str, instance: &str) -> bool {
    match kind {
        ResourceKind::SqlServer { virtual_server_name, instance_name, .. } => {
            crate::survey::same_name(virtual_server_name, virtual_name)
                && crate::survey::same_name(instance_name, instance)
        }
        _ => false,
    }
}
