//! The msdb folders of an SSIS layout. A folder whose server exists, or may exist, is never changed.

use std::collections::BTreeMap;

use callboard_check::artefact::service_configuration::{Folder, FolderKind};
use callboard_check::survey::server_names::split_server_name;
use callboard_check::words::names::same_name;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::service::{ServiceKind, server_name_of};
use callboard_sim::model::ssis::{FolderStore, NameMistake};

use super::Layout;
use super::choice::{Choice, Instance};
use super::configuration::{
    add_folder, folders, location_of, name_of, of_setup, remove_folder, set_location, usual_name,
};
use crate::Key;

/// An msdb folder of a file, with the meaning that its `ServerName` has in the cluster today.
struct MsdbFolder<'a> {
    folder: Folder,
    store: &'a FolderStore,
    mistake: Option<NameMistake<ResourceId>>,
}

impl MsdbFolder<'_> {
    /// Whether both names lead to the same instance from every node, however they are spelled.
    fn has_server_of(&self, other: &MsdbFolder<'_>) -> bool {
        matches!((self.store, other.store),
        (FolderStore::SqlServer { on_node: own, .. }, FolderStore::SqlServer { on_node, .. })
            if own.iter().eq(on_node.iter()))
    }

    fn is_from_setup(&self) -> bool {
        folders(&of_setup()).iter().any(|own| location_of(own) == location_of(&self.folder).trim())
    }
}

impl Choice<'_> {
    /// Makes a file name the instance. Without any SQL Server, Setup's folder for msdb could only give an error.
    pub(super) fn set_server(&self, text: &mut String) {
        let all = msdb_folders(text, self.cluster.estate());
        let Some(sql) = self.instance else {
            if !self.has_engine() {
                all.iter()
                    .rev()
                    .filter(|one| one.mistake.is_some())
                    .for_each(|one| remove_folder(text, &one.folder));
            }
            return;
        };
        if all.iter().any(|one| one.store.names_instance(sql.id)) {
            remove_dead_folders(text, &all);
            return;
        }

        let title = usual_name(FolderKind::SqlServer);
        let replaceable =
            all.iter().filter(|one| one.mistake.is_some_and(|mistake| mistake.may_become(sql.id)));
        match replaceable.min_by_key(|one| !same_name(name_of(&one.folder), title)) {
            Some(one) => set_location(text, &one.folder, &self.corrected_name(sql, &one.folder)),
            None if self.works_without_instance(all.is_empty()) => {}
            None => add_folder(text, FolderKind::SqlServer, title, &sql.server_name()),
        }
    }

    /// Outside the cluster each node keeps its own file. Makes it list msdb exactly if the file of `today` does.
    pub(super) fn align_msdb(&self, text: &mut String, today: &str) {
        if self.layout != Layout::NotClustered {
            return;
        }
        let estate = self.cluster.estate();
        let (own, wanted) = (msdb_folders(text, estate), msdb_folders(today, estate));
        if own.is_empty() {
            for MsdbFolder { folder, .. } in &wanted {
                add_folder(text, folder.kind, name_of(folder), location_of(folder));
            }
        } else if self.works_without_instance(wanted.is_empty()) {
            remove_dead_folders(text, &own);
        }
    }

    /// Returns the `ServerName` of an instance. If its name was not read, the folder keeps the one that it has.
    fn corrected_name(&self, sql: Instance<'_>, folder: &Folder) -> String {
        let resource = &self.cluster.estate().resources[sql.id].name;
        let is_unread = self.cluster.description().is_marked_unknown(resource, Key::InstanceName);
        let (_, written) = split_server_name(location_of(folder));
        written
            .filter(|_| is_unread)
            .map_or_else(|| sql.server_name(), |name| server_name_of(sql.host, &name))
    }

    /// Whether SSIS keeps its layout, and was set up there without the msdb of the instance.
    fn works_without_instance(&self, has_no_msdb: bool) -> bool {
        let intended = self.resource.and_then(|ssis| self.cluster.estate().intended_config(ssis));
        self.request.sql_role.is_none()
            && match self.layout {
                Layout::SameRole => false,
                Layout::OwnRole => self.own_role.is_some() && intended.is_some_and(|one| one.sql.is_none()),
                Layout::NotClustered => intended.is_none() && has_no_msdb,
            }
    }

    fn has_engine(&self) -> bool {
        let estate = self.cluster.estate();
        estate.services.iter().any(|one| matches!(one.kind, ServiceKind::SqlServer { .. }))
            || estate.resources.iter().any(|one| one.is_availability_group())
    }
}

/// Where Setup's folder leads nowhere, it has no packages, and could only give an error.
fn remove_dead_folders(text: &mut String, all: &[MsdbFolder<'_>]) {
    let dead =
        all.iter().rev().filter(|one| one.mistake == Some(NameMistake::NoInstance) && one.is_from_setup());
    dead.for_each(|one| remove_folder(text, &one.folder));
}

/// Lists the msdb folders of `other` that are no certain mistake, and whose server `text` lacks.
pub(super) fn unlisted_servers(text: &str, other: &str, estate: &Estate) -> Vec<Folder> {
    let listed = msdb_folders(text, estate);
    let mut all = msdb_folders(other, estate);
    all.retain(|one| one.mistake.is_none() && !listed.iter().any(|known| known.has_server_of(one)));
    all.into_iter().map(|one| one.folder).collect()
}

/// Finds the folder that has the name of `right`, and is a mistaken attempt at the same clustered instance.
pub(super) fn mistaken_namesake(text: &str, right: &Folder, estate: &Estate) -> Option<Folder> {
    let mut known = estate.contents.ids().flat_map(|content| &estate.configuration(content).folders);
    let store = &known.find(|folder| folder.store.location() == location_of(right).trim())?.store;
    let sql = estate.resources.ids().find(|id| store.names_instance(*id))?;

    let mut namesakes =
        msdb_folders(text, estate).into_iter().filter(|own| same_name(name_of(&own.folder), name_of(right)));
    namesakes.find(|own| own.mistake.is_some_and(|mistake| mistake.may_become(sql))).map(|own| own.folder)
}

/// Looks the folders of a file up in the model, which has those of every file of the cluster and those of Setup.
fn msdb_folders<'a>(text: &str, estate: &'a Estate) -> Vec<MsdbFolder<'a>> {
    let mut known = BTreeMap::new();
    for folder in estate.contents.ids().flat_map(|content| &estate.configuration(content).folders) {
        if let FolderStore::SqlServer { server_name, mistake, .. } = &folder.store {
            known.insert(server_name.as_str(), (&folder.store, *mistake));
        }
    }

    let written = folders(text).into_iter().filter(|folder| folder.kind == FolderKind::SqlServer);
    written
        .filter_map(|folder| {
            let (store, mistake) = *known.get(location_of(&folder).trim())?;
            Some(MsdbFolder { folder, store, mistake })
        })
        .collect()
}
