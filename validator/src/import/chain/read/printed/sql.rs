//! Reads the checks of SQL Server and of its clients.

use callboard_sim::model::logon_check::CheckKind;

use super::{Readings, Run};
use crate::document::keys::Key;
use crate::import::chain::facts::{Facts, SqlPorts, WindowsService};
use crate::import::chain::measurement::{Mapping, Reading};
use crate::import::chain::read::table::Table;
use crate::words::names::same_name;

pub(super) fn extended_protection(run: &Run<'_>) -> Readings {
    let level = run.values("ExtendedProtection")?.into_iter().max()?;
    let found = [("1", "Allowed"), ("2", "Required")].into_iter().find(|(value, _)| *value == level);
    Some(vec![Reading::unless_found(CheckKind::ExtendedProtection, found.map(|(_, word)| word))])
}

pub(super) fn ports(run: &Run<'_>) -> Readings {
    let mut facts = Facts::default();
    for key in run.fields()?.chunk_by(|_, next| next.0 != "PSPath") {
        let folder = key[0].1.split('\\').find(|part| part.starts_with("MSSQL"))?;
        let instance = folder.split_once('.')?.1.to_owned();
        let value = |wanted| key.iter().find(|(name, value)| *name == wanted && !value.is_empty());
        let ports =
            value("TcpPort").or(value("TcpDynamicPorts")).map(|(_, ports)| ports.clone()).unwrap_or_default();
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

pub(super) fn logins(run: &Run<'_>) -> Readings {
    Some(vec![Reading::EnabledLogins(names_where(run, "is_disabled", |value| {
        value == "0" || same_name(value, "False")
    })?)])
}

pub(super) fn databases(run: &Run<'_>) -> Readings {
    let offline = names_where(run, "state_desc", |state| state != "ONLINE")?.join(", ");
    Some(vec![Reading::unless_found(
        CheckKind::DatabaseState,
        Some(&*offline).filter(|names| !names.is_empty()),
    )])
}

/// Finds the newest refusal of a SQL login. The name of a Windows account has a backslash.
pub(super) fn error_log(run: &Run<'_>) -> Readings {
    run.line_with(&["logdate", "login failed", "rows affected"])?;
    let entries = run
        .result()?
        .iter()
        .filter_map(|line| line.split_once("Login failed for user ")?.1.split(" [CLIENT").next());
    Some(vec![Reading::unless_found(CheckKind::SqlLogin, entries.rev().find(|entry| !entry.contains('\\')))])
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

/// A connection string can have a password, so nothing of it is kept.
pub(super) fn connection_strings(run: &Run<'_>) -> Readings {
    let text = run.result()?.concat().to_lowercase().replace([' ', '"', '\''], "");
    let mut values = ["integratedsecurity=", "trusted_connection="]
        .into_iter()
        .flat_map(|keyword| text.split(keyword).skip(1));
    let is_on = values.any(|value| ["true", "yes", "sspi"].iter().any(|on| value.starts_with(on)));
    Some(vec![Reading::of(CheckKind::ConnectionString, !is_on)])
}

pub(super) fn driver_settings(run: &Run<'_>) -> Readings {
    let is_clean = run.result()?.is_empty();
    (is_clean || run.mentions(&["ntlm"])).then(|| vec![Reading::of(CheckKind::Driver, is_clean)])
}
