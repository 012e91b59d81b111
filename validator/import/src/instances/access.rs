//! What kept the query from reading a server: an error of the client, or rights that its account lacks.

use std::collections::{BTreeMap, BTreeSet};

use super::fact::{InstanceFact, Subject};
use super::failure::Failure;
use super::part::{PARTS, Part};
use crate::record::ParsedExport;
use crate::script_errors::{ErrorSource, ScriptError};

/// A right that the query uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Right {
    /// For the states of the cluster and its replicas.
    ViewServerState,
    /// For groups and logins.
    ViewAnyDefinition,
    /// For the list of databases. Every login has it, unless it was taken away.
    ViewAnyDatabase,
    /// For the jobs in msdb.
    ReadJobs,
    /// For the backup history in msdb.
    ReadBackups,
    /// For the users of the groups' databases.
    OpenDatabases,
    /// For the list of linked servers.
    AlterAnyLinkedServer,
}

impl Right {
    /// The rights without which a server gives no result.
    pub const REQUIRED: [Right; 2] = [Right::ViewServerState, Right::ViewAnyDefinition];

    /// Returns its name in a sentence.
    pub fn name(self) -> &'static str {
        match self {
            Right::ViewServerState => "VIEW SERVER STATE",
            Right::ViewAnyDefinition => "VIEW ANY DEFINITION",
            Right::ViewAnyDatabase => "VIEW ANY DATABASE",
            Right::ReadJobs => "SELECT on sysjobs and sysjobsteps in msdb",
            Right::ReadBackups => "SELECT on backupset in msdb",
            Right::OpenDatabases => "access to the databases",
            Right::AlterAnyLinkedServer => "ALTER ANY LINKED SERVER",
        }
    }

    /// Returns the right whose lack a NOT_READ row shows.
    pub(super) fn lacking_in(row: &InstanceFact) -> Option<Right> {
        if row.subject != Subject::NotRead {
            return None;
        }
        // Other parts need the same rights as the optional ones.
        let part = Part::named(&row.name).filter(|part| !part.is_optional())?;
        match Failure::of(row) {
            Some(failure) if !failure.is_about_rights() => None,
            Some(failure) if failure.is_about_server_state() => Some(Right::ViewServerState),
            Some(_) | None => PARTS.iter().find(|info| info.part == part).map(|info| info.right),
        }
    }
}

/// What one server has withheld from the query.
#[derive(Debug, Clone, Default)]
pub struct Denial {
    /// The name of the server, or else that of its file.
    pub server: String,
    /// The account, if the server let it in and the file names it.
    pub account: Option<String>,
    /// Whether that account has no login of its own.
    pub lacks_login: bool,
    /// The rights that it lacks.
    pub lacking: BTreeSet<Right>,
    /// The error that stands in place of the result.
    pub error: Option<ScriptError>,
    /// The number that SqlClient gave that error.
    pub error_number: Option<i32>,
}

/// Lists the servers of a file that withheld something.
pub(crate) fn find_denials(export: &ParsedExport) -> Vec<Denial> {
    let mut by_server: BTreeMap<&str, BTreeSet<Right>> = BTreeMap::new();
    for row in &export.instance_facts {
        if let Some(right) = Right::lacking_in(row) {
            by_server.entry(&row.server).or_default().insert(right);
        }
    }
    let is_of_batch = |error: &&ScriptError| {
        matches!(error.source, ErrorSource::Client | ErrorSource::Query { statement: None, .. })
    };
    let error = export.errors.iter().find(is_of_batch).filter(|_| !export.has_known_format).cloned();
    let Some(visit) = &export.visit else {
        let file = export.name.rsplit('/').next().unwrap_or_default();
        let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem).trim_end_matches(".result");
        let named = |server: &str| Denial { server: server.to_owned(), ..Denial::default() };
        let failed = error.map(|error| Denial { error: Some(error), ..named(stem) });
        let limited = by_server.into_iter().map(|(server, lacking)| Denial { lacking, ..named(server) });
        return limited.chain(failed).collect();
    };
    // A user in each database does as well as the right to open them all.
    let has_closed_database = export.instance_facts.iter().any(|row| row.subject == Subject::ClosedDatabase);
    let tested = visit.lacking.iter().filter(|right| **right != Right::OpenDatabases || has_closed_database);
    let answered = export.instance_facts.first().map(|row| &row.server).filter(|name| *name != "NULL");
    let denial = Denial {
        server: answered.unwrap_or(&visit.address).clone(),
        account: visit.account.clone(),
        lacks_login: visit.lacks_login,
        lacking: by_server.into_values().flatten().chain(tested.copied()).collect(),
        error,
        error_number: visit.error_number,
    };
    if denial.lacking.is_empty() && denial.error.is_none() { Vec::new() } else { vec![denial] }
}
