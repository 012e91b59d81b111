//! What a login may read. Most views show fewer rows without a right, and give no error.

use callboard_sim::model::availability_group::SecondaryConnections;
use callboard_validator::words::names::same_name;

use super::settings::Fault;
use super::views::Viewer;

/// A right that a test can take away by itself.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Right {
    ViewAnyDefinition,
    ViewServerState,
    ViewAnyDatabase,
    AlterAnyLinkedServer,
    /// SELECT on the tables of msdb.
    ReadMsdb,
    /// CONNECT on the user databases.
    OpenDatabases,
}

/// The server permissions that are a [`Right`]. Either of the last two shows all linked servers.
const PERMISSIONS: [(&str, Right); 6] = [
    ("CONNECT ANY DATABASE", Right::OpenDatabases),
    ("VIEW ANY DEFINITION", Right::ViewAnyDefinition),
    ("VIEW SERVER STATE", Right::ViewServerState),
    ("VIEW ANY DATABASE", Right::ViewAnyDatabase),
    ("ALTER ANY LINKED SERVER", Right::AlterAnyLinkedServer),
    ("ALTER ANY LOGIN", Right::AlterAnyLinkedServer),
];

impl Viewer<'_> {
    pub(super) fn has(self, right: Right) -> bool {
        // Everybody may see the databases, unless that is denied.
        (self.has_rights || right == Right::ViewAnyDatabase)
            && !self.settings.has(&self.instance.name, Fault::Lacks(right))
    }

    pub(super) fn has_permission(self, name: &str) -> bool {
        let known = PERMISSIONS.iter().find(|(known, _)| same_name(known, name));
        known.map_or(self.has_rights, |(_, right)| self.has(*right))
    }

    /// Returns whether the login can use a database; `None` if there is none of that name.
    pub(super) fn can_open(self, database: &str) -> Option<bool> {
        let listed = self.databases().into_iter().find(|one| same_name(&one.name, database))?;
        let is_open = listed.replica.is_none_or(|local| {
            let takes_all =
                local.view.estate.replicas[local.id].secondary_connections == SecondaryConnections::All;
            local.view.has_active_primary()
                && (local.is_primary() || takes_all && local.view.is_readable_secondary(local.id))
        });
        Some(is_open && !listed.is_restoring && self.has(Right::OpenDatabases))
    }
}
