//! The views of what databases need from their instance. An estate lists only what a replica lacks, so each
//! other replica has it.

use callboard_sim::model::flaw::{Flaw, FlawKind};
use callboard_validator::change::Key;
use callboard_validator::tsql::Table;
use callboard_validator::words::names::{DEFAULT_INSTANCE, same_name};

use super::objects::{ADMINISTRATOR, sid};
use super::{Member, Viewer, id};
use crate::installations::{Installation, find_table, texts};

impl<'a> Member<'a> {
    fn flaws(self, kind: FlawKind) -> impl Iterator<Item = &'a Flaw> {
        self.view.estate.resources[self.view.group.resource]
            .flaws
            .iter()
            .filter(move |flaw| flaw.kind == kind)
    }

    /// Returns whether a database needs what some replica lacks.
    pub(super) fn needs(self, kind: FlawKind, database: &str) -> bool {
        self.flaws(kind).any(|flaw| same_name(&flaw.subject, database))
    }

    fn lacks(self, kind: FlawKind, database: &str) -> bool {
        self.flaws(kind)
            .any(|flaw| flaw.node == self.view.replica_node(self.id) && same_name(&flaw.subject, database))
    }

    fn provides(self, kind: FlawKind, database: &str) -> bool {
        self.needs(kind, database) && !self.lacks(kind, database)
    }

    /// Another owner matters to a trustworthy database.
    pub(super) fn is_trustworthy(self, database: &str) -> bool {
        (self.needs(FlawKind::NotTrustworthy, database) || self.needs(FlawKind::OtherOwner, database))
            && !self.lacks(FlawKind::NotTrustworthy, database)
    }

    pub(super) fn owner_sid(self, database: &str) -> String {
        sid(if self.lacks(FlawKind::OtherOwner, database) { self.server() } else { ADMINISTRATOR })
    }

    pub(super) fn is_replicated(self, database: &str) -> bool {
        self.view.group.replicated_databases.iter().any(|name| same_name(name, database))
    }
}

impl<'a> Viewer<'a> {
    /// Returns the names and ids of the databases that need something, and have it here.
    fn provided_with(self, kind: FlawKind) -> Vec<(String, i64)> {
        let all = self.databases().into_iter().zip(1..);
        all.filter(|(it, _)| it.replica.is_some_and(|local| local.provides(kind, &it.name)))
            .map(|(it, id)| (it.name, id))
            .collect()
    }

    pub(super) fn backup_jobs(self) -> impl Iterator<Item = &'a str> {
        let replicas = self.cluster.description().value("", Key::Replicas);
        let table =
            self.locals().next().map(|local| find_table(replicas, Key::ReplicaServerName, local.server()));
        table.into_iter().flat_map(|table| texts(&table[Key::LogBackupJobs]))
    }

    pub(in crate::sql) fn collation(self) -> Option<&'a str> {
        let replicas = self.cluster.description().value("", Key::Replicas);
        find_table(replicas, Key::ReplicaServerName, self.locals().next()?.server())[Key::Collation].as_str()
    }
}

pub(super) fn families(viewer: Viewer<'_>) -> Table {
    table!(viewer.databases().into_iter().zip(1_i64..), |(it, number)| {
        database_id: number,
        family_guid: id(&["family", &it.name]),
    })
}

pub(super) fn master_key_passwords(viewer: Viewer<'_>) -> Table {
    table!(viewer.provided_with(FlawKind::MasterKeyClosed), |(name, _)| { family_guid: id(&["family", &name]) })
}

pub(super) fn app_domains(viewer: Viewer<'_>) -> Table {
    table!(viewer.provided_with(FlawKind::ClrDisabled), |(_, number)| { db_id: number })
}

pub(super) fn configurations(viewer: Viewer<'_>) -> Table {
    table!([!viewer.provided_with(FlawKind::ClrDisabled).is_empty()], |is_on| {
        name: "clr enabled",
        value_in_use: i64::from(is_on),
    })
}

pub(super) fn startup_parameters(viewer: Viewer<'_>) -> Table {
    let has_flag = viewer.locals().any(|local| local.view.estate.replicas[local.id].has_trace_flag_1448);
    table!(has_flag.then_some("-T1448"), |parameter| { value_name: "SQLArg3", value_data: parameter })
}

/// Returns each folder that the estate states, with the id of a database: of master, of tempdb, and of the first user database.
pub(super) fn folders(viewer: Viewer<'_>) -> Vec<(i64, String)> {
    let instance = viewer.instance.instance_name().unwrap_or(DEFAULT_INSTANCE);
    let installation = viewer.instance.node(viewer.cluster).map(|node| Installation {
        cluster: viewer.cluster,
        node,
        instance,
    });
    let databases = installation.into_iter().flat_map(|it| {
        [(1_i64, it.folders(Key::SystemFolders)), (2, it.tempdb_folders()), (5, it.folders(Key::DataFolders))]
    });
    databases
        .flat_map(|(number, folders)| folders.into_iter().map(move |folder| (number, folder.to_owned())))
        .collect()
}
