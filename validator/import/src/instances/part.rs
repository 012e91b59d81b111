//! The parts of the query. Each can be refused or truncated by itself.

use callboard_sim::model::server_object::ServerObjectKind;
use serde::{Deserialize, Serialize};

use super::access::Right;

#[derive(Serialize, Deserialize)]
#[serde(remote = "ServerObjectKind")]
pub(super) enum KindName {
    Login,
    Job,
    LinkedServer,
    Credential,
    Database,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Part {
    Objects(#[serde(with = "KindName")] ServerObjectKind),
    /// The objects that a comparison of dbatools misses.
    Lacking(#[serde(with = "KindName")] ServerObjectKind),
    Routing,
    LogBackups,
    DatabaseSettings,
    Users,
    /// The last part of every version of the query.
    Sessions,
    Permissions,
    Endpoint,
    Health,
    Transactions,
    Space,
    LogRates,
}

pub(super) struct PartInfo {
    pub(super) part: Part,
    /// The name in the row that ends it.
    keyword: &'static str,
    pub(super) plural: &'static str,
    /// The right that is lacking if it is refused, unless the error is about the server's state.
    pub(super) right: Right,
}

#[rustfmt::skip]
pub(super) const PARTS: &[PartInfo] = &[
    PartInfo { part: Part::LOGINS, keyword: "login", plural: "logins", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::JOBS, keyword: "job", plural: "jobs", right: Right::ReadJobs },
    PartInfo { part: Part::Objects(ServerObjectKind::LinkedServer), keyword: "linked-server", plural: "linked servers", right: Right::AlterAnyLinkedServer },
    PartInfo { part: Part::Objects(ServerObjectKind::Credential), keyword: "credential", plural: "credentials", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::DATABASES, keyword: "database", plural: "databases", right: Right::ViewAnyDatabase },
    PartInfo { part: Part::Routing, keyword: "routing", plural: "routing lists", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::LogBackups, keyword: "log-backup", plural: "log backups", right: Right::ReadBackups },
    PartInfo { part: Part::DatabaseSettings, keyword: "setting", plural: "database settings", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::Permissions, keyword: "permission", plural: "permissions", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::Endpoint, keyword: "endpoint", plural: "endpoints", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::Health, keyword: "health", plural: "database states", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::Transactions, keyword: "transaction", plural: "open transactions", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::Space, keyword: "space", plural: "file sizes and volumes", right: Right::ViewAnyDefinition },
    PartInfo { part: Part::LogRates, keyword: "log-rate", plural: "sizes of log backups", right: Right::ReadBackups },
    PartInfo { part: Part::Users, keyword: "user", plural: "database users", right: Right::OpenDatabases },
    PartInfo { part: Part::Sessions, keyword: "session", plural: "sessions", right: Right::ViewServerState },
];

/// The keyword that stands for all parts, if the session saw a contained group in place of the instance.
pub(super) const WHOLE_INSTANCE: &str = "instance";

impl Part {
    pub(super) const LOGINS: Part = Part::Objects(ServerObjectKind::Login);
    pub(super) const JOBS: Part = Part::Objects(ServerObjectKind::Job);
    pub(super) const DATABASES: Part = Part::Objects(ServerObjectKind::Database);

    /// Returns whether it serves only an estimate, so that its absence changes no verdict and no exit code.
    pub(super) fn is_optional(self) -> bool {
        matches!(self, Part::Space | Part::LogRates)
    }

    /// Reads the name in the row that ends a part. The text of an error can follow it.
    pub(super) fn named(cell: &str) -> Option<Part> {
        let keyword = cell.split(':').next()?;
        PARTS.iter().find(|info| info.keyword == keyword).map(|info| info.part)
    }
}
