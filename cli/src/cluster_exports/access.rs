//! Says how to get a result from the servers that refused the query, once for all that need the same.

use std::collections::{BTreeMap, BTreeSet};

use callboard_text::phrases::join_list;
use callboard_text::tsql::quote_identifier;
use callboard_validator::import::{Denial, Right};

use super::failures::{ConnectionFailure, MAX_EXPLAINED, is_anonymous};
use crate::error::Error;
use crate::io::Io;
use crate::notices::NoticeKind;

/// The placeholder for an account that the results do not name.
const SOME_ACCOUNT: &str = r"DOMAIN\ACCOUNT";

/// The rights that a new login lacks.
const RIGHTS_OF_NEW_LOGIN: [Right; 6] = [
    Right::ViewServerState,
    Right::ViewAnyDefinition,
    Right::ReadJobs,
    Right::ReadBackups,
    Right::OpenDatabases,
    Right::AlterAnyLinkedServer,
];

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Advice {
    Connect(ConnectionFailure),
    Grant { account: Option<String>, lacks_login: bool, rights: BTreeSet<Right> },
}

/// How a right is given.
enum Grant {
    OnServer,
    OnMsdbTables(&'static [&'static str]),
    /// It allows more than reading, so it is only named, with this clause.
    Optional(&'static str),
}

fn grant_of(right: Right) -> Grant {
    match right {
        Right::ViewServerState | Right::ViewAnyDefinition | Right::ViewAnyDatabase => Grant::OnServer,
        Right::ReadJobs => Grant::OnMsdbTables(&["sysjobs", "sysjobsteps"]),
        Right::ReadBackups => Grant::OnMsdbTables(&["backupset"]),
        Right::OpenDatabases => Grant::Optional(
            "(CONNECT ANY DATABASE) shows which logins they need, but gives the rights of public in each",
        ),
        Right::AlterAnyLinkedServer => Grant::Optional("shows the linked servers, but allows changing them"),
    }
}

fn has_required(rights: &BTreeSet<Right>) -> bool {
    Right::REQUIRED.iter().any(|right| rights.contains(right))
}

impl Advice {
    fn of(denial: &Denial) -> Option<Advice> {
        let Denial { account, lacks_login, error, error_number, .. } = denial;
        let mut rights = denial.lacking.clone();
        if error.as_ref().is_some_and(|error| error.source.is_refusal()) {
            rights.extend(Right::REQUIRED);
        }
        if rights.is_empty() {
            return ConnectionFailure::of(error.as_ref()?, *error_number).map(Advice::Connect);
        }
        if account.as_deref().is_some_and(is_anonymous) {
            return Some(Advice::Connect(ConnectionFailure::Anonymous));
        }
        // Whoever runs the query by hand reads the optional rights in its first lines.
        (account.is_some() || has_required(&rights)).then(|| Advice::Grant {
            account: account.clone(),
            lacks_login: *lacks_login,
            rights,
        })
    }

    fn to_lines(&self, servers: &str) -> Vec<String> {
        let (lead, details) = match self {
            Advice::Connect(ConnectionFailure::NoLogin(account)) => (
                format!("the login of {account} was refused on {servers}; to let it read, run there:"),
                describe_grants(account, true, &RIGHTS_OF_NEW_LOGIN.into()),
            ),
            Advice::Connect(failure) => (format!("{servers}: {failure}"), Vec::new()),
            Advice::Grant { account, lacks_login, rights } => {
                let who = format!("the account {}", account.as_deref().unwrap_or("of the query"));
                let granted = rights.iter().filter(|right| !matches!(grant_of(**right), Grant::Optional(_)));
                let names = join_list(granted.map(|right| right.name().to_owned()), "and");
                let lead = if names.is_empty() {
                    format!("on {servers}, {who} lacks only optional permissions")
                } else if has_required(rights) {
                    format!("on {servers}, {who} lacks {names}; to let it read, run there:")
                } else {
                    format!("on {servers}, {who} lacks {names}; for the optional checks, run there:")
                };
                (lead, describe_grants(account.as_deref().unwrap_or(SOME_ACCOUNT), *lacks_login, rights))
            }
        };
        [format!("help: {lead}")].into_iter().chain(details).collect()
    }
}

/// Returns the statements for the rights that only read, and a line for each other right.
fn describe_grants(account: &str, lacks_login: bool, rights: &BTreeSet<Right>) -> Vec<String> {
    let login = quote_identifier(account);
    let mut in_master = Vec::new();
    let mut in_msdb = Vec::new();
    let mut optional = Vec::new();
    for right in rights {
        match grant_of(*right) {
            Grant::OnServer => in_master.push(format!("GRANT {} TO {login}", right.name())),
            Grant::OnMsdbTables(tables) => {
                in_msdb.extend(tables.iter().map(|table| format!("GRANT SELECT ON dbo.{table} TO {login}")));
            }
            Grant::Optional(clause) => optional.push(format!("  optional: {} {clause}", right.name())),
        }
    }
    if lacks_login && optional.len() < rights.len() {
        in_master.insert(0, format!("CREATE LOGIN {login} FROM WINDOWS"));
    }
    if !in_master.is_empty() {
        in_master.insert(0, "USE master".to_owned());
    }
    if !in_msdb.is_empty() {
        in_msdb.splice(..0, ["USE msdb".to_owned(), format!("CREATE USER {login} FOR LOGIN {login}")]);
    }
    in_master.iter().chain(&in_msdb).map(|statement| format!("    {statement};")).chain(optional).collect()
}

pub(crate) fn print_advice(denials: &[Denial], io: &mut Io<'_>) -> Result<(), Error> {
    let (failed, limited): (Vec<_>, Vec<_>) = denials.iter().partition(|denial| denial.error.is_some());
    let mut servers: BTreeMap<Advice, BTreeSet<&str>> = BTreeMap::new();
    for denial in failed.into_iter().take(MAX_EXPLAINED).chain(limited) {
        if let Some(advice) = Advice::of(denial) {
            servers.entry(advice).or_default().insert(&denial.server);
        }
    }
    for (advice, servers) in servers {
        for line in advice.to_lines(&Vec::from_iter(servers).join(", ")) {
            io.notify(NoticeKind::Status, line)?;
        }
    }
    Ok(())
}
