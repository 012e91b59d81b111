//! Reads the checks of SQL Server and of its clients.

use std::collections::BTreeMap;

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};

use super::{Readings, Run, undecided};
use crate::chain::facts::{Facts, SqlPorts, WindowsService};
use crate::chain::measurement::{LoginList, Mapping, Reading};
use crate::chain::read::table::Table;

/// The limit on the SQL logins whose newest refusal is kept.
const MAX_REFUSED_LOGINS: usize = 20;
const NOTHING_FOUND: &str = "the search has found nothing, so it may have missed the files of the program";

pub(super) fn extended_protection(run: &Run<'_>) -> Readings {
    let mut levels = run.values("ExtendedProtection")?;
    let level = levels.pop()?;
    if levels.iter().any(|other| *other != level) {
        return undecided(
            "the instances of this computer differ; keep only the lines of the one that is called",
        );
    }
    let found = [("1", "Allowed"), ("2", "Required")].into_iter().find(|(value, _)| *value == level);
    Some(vec![Reading::unless_found(CheckKind::ExtendedProtection, found.map(|(_, word)| word))])
}

pub(super) fn ports(run: &Run<'_>) -> Readings {
    let mut facts = Facts::default();
    for key in run.fields()?.chunk_by(|_, next| next.0 != "PSPath") {
        let folder = key[0].1.split('\\').find(|part| part.starts_with("MSSQL"))?;
        let instance = folder.split_once('.')?.1.to_owned();
        let value = |wanted| key.iter().find(|(name, value)| *name == wanted && !value.is_empty());
        let ports = value("TcpPort").or(value("TcpDynamicPorts")).map_or_default(|(_, ports)| ports.clone());
        facts
            .services
            .get_or_insert_default()
            .push(WindowsService { name: format!("MSSQL${instance}"), account: String::new() });
        facts.sql_ports.push(SqlPorts { instance, tcp_enabled: true, ports });
    }
    facts.services.is_some().then(|| vec![Reading::Services(Box::new(facts))])
}

/// Returns the names in a result whose cell in `column` is wanted.
fn names_where(run: &Run<'_>, column: &str, is_wanted: fn(&str) -> bool) -> Option<Vec<String>> {
    let table = Table::with_column(run.result()?, column)
        .filter(|table| !table.rows.is_empty() && table.headings[0] == "name")?;
    let rows = table.rows.iter().filter(|row| is_wanted(table.cell(row, column)));
    Some(rows.map(|row| table.cell(row, "name").to_owned()).collect())
}

/// A plain login sees only itself, `sa` and the roles. Whoever sees the logins of the services sees all.
pub(super) fn logins(run: &Run<'_>) -> Readings {
    let enabled = names_where(run, "is_disabled", |value| !is_set(value))?;
    let is_complete = match names_where(run, "sees_all", is_set) {
        Some(rows) => !rows.is_empty(),
        None => enabled.iter().any(|name| name.to_uppercase().starts_with(r"NT SERVICE\")),
    };
    let disabled = names_where(run, "is_disabled", is_set)?;
    Some(vec![Reading::Logins(LoginList { enabled, disabled, is_complete })])
}

fn is_set(bit: &str) -> bool {
    bit == "1" || same_name(bit, "True")
}

pub(super) fn databases(run: &Run<'_>) -> Readings {
    let offline = names_where(run, "state_desc", |state| state != "ONLINE")?;
    let online = names_where(run, "state_desc", |state| state == "ONLINE")?;
    Some(vec![Reading::Result(LogonCheck::of_databases(&offline, &online))])
}

/// Finds the newest refusal of each SQL login. The name of a Windows account has a backslash.
pub(super) fn error_log(run: &Run<'_>) -> Readings {
    run.line_with(&["logdate", "login failed", "rows affected"])?;
    let entries = run
        .result()?
        .iter()
        .filter_map(|line| line.split_once("Login failed for user ")?.1.split(" [CLIENT").next());
    let mut newest = BTreeMap::new();
    for entry in entries.rev() {
        if let Some(login) =
            entry.split('\'').nth(1).filter(|login| !login.is_empty() && !login.contains(['\\', '@']))
            && newest.len() < MAX_REFUSED_LOGINS
        {
            newest.entry(login).or_insert(entry);
        }
    }
    if newest.is_empty() {
        return undecided(
            "the error log has no refused SQL login, but it may be a new log, or the audit may be off",
        );
    }
    let refusal =
        |(login, entry)| LogonCheck::new(CheckKind::SqlLogin, false).for_account(login).showing(entry);
    Some(newest.into_iter().map(refusal).map(Reading::Result).collect())
}

pub(super) fn mappings(run: &Run<'_>) -> Readings {
    let table = Table::with_column(run.result()?, "is self mapping")?;
    let mapping = |row: &Vec<String>| {
        let value = |column| Some(table.cell(row, column)).filter(|value| !["", "NULL"].contains(value));
        Mapping {
            server: table.cell(row, "linked server").to_owned(),
            login: value("local login").map(str::to_owned),
            has_security_context: value("is self mapping") == Some("1") || value("remote login").is_some(),
        }
    };
    Some(vec![Reading::Mappings(table.rows.iter().map(mapping).collect())])
}

/// The result does not name the linked servers, so it counts only if they agree. Number 0 is the instance itself.
pub(super) fn self_mappings(run: &Run<'_>) -> Readings {
    let table = Table::with_column(run.result()?, "uses_self_credential")?;
    let linked = table.rows.iter().filter(|row| table.cell(row, "server_id") != "0");
    let mut ways: Vec<_> =
        linked.map(|row| (table.cell(row, "uses_self_credential"), table.cell(row, "remote_name"))).collect();
    ways.dedup();
    Some(match ways[..] {
        [("1", _)] => vec![Reading::Setting(Key::CallAs, "caller".into())],
        [("0", "NULL" | "")] => vec![Reading::of(CheckKind::LoginMapping, false)],
        [("0", login)] => vec![
            Reading::Setting(Key::CallAs, "stored-login".into()),
            Reading::Setting(Key::CallLogin, login.into()),
        ],
        _ => return None,
    })
}

pub(super) fn linked_servers(run: &Run<'_>) -> Readings {
    let table = Table::with_column(run.result()?, "data_source")?;
    Some(vec![Reading::LinkedServers(
        table.rows.iter().map(|row| table.cell(row, "data_source").to_owned()).collect(),
    )])
}

/// A connection string can have a password, so only its server is kept.
pub(super) fn connection_strings(run: &Run<'_>) -> Readings {
    let text = run.result()?.concat().to_lowercase().replace(' ', "");
    let hits = text.split(".config:").flat_map(|part| part.split(".json:"));
    let mut checks = Vec::from_iter(hits.filter_map(connection_string));
    if checks.is_empty() {
        return undecided(NOTHING_FOUND);
    }
    // Of several for one server, the last one counts.
    checks.sort_by_key(|check| !check.passed);
    Some(checks.into_iter().map(Reading::Result).collect())
}

fn connection_string(text: &str) -> Option<LogonCheck> {
    let value = |keywords: [&str; 2]| {
        keywords
            .into_iter()
            .find_map(|keyword| Some(text.split_once(keyword)?.1.trim_start_matches(['"', '\''])))
    };
    let security = value(["integratedsecurity=", "trusted_connection="])?;
    let is_on = ["true", "yes", "sspi"].iter().any(|on| security.starts_with(on));
    let server = value(["server=", "datasource="])
        .and_then(|rest| rest.trim_start_matches("tcp:").split([';', ',', '\\', '"', '\'']).next())
        .filter(|host| host.starts_with(char::is_alphanumeric) && *host != "localhost");
    Some(LogonCheck {
        target: server.map(str::to_owned),
        ..LogonCheck::new(CheckKind::ConnectionString, !is_on)
    })
}

pub(super) fn driver_settings(run: &Run<'_>) -> Readings {
    if run.result()?.is_empty() {
        return undecided(NOTHING_FOUND);
    }
    run.mentions(&["ntlm"]).then(|| vec![Reading::of(CheckKind::Driver, false)])
}
