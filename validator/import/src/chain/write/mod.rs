//! Sets the estate keys that the facts decide. A key that no fact decides stays as it is, so that `hop` can
//! name its default.

mod accounts;
mod callers;
mod calls;
mod checks;
mod domains;
mod editor;
mod lookups;
mod measurements;
mod observations;
mod readings;
mod services;

pub use accounts::OTHER_ACCOUNT;

use std::collections::BTreeSet;

use callboard_check::check;
use callboard_check::words::names::{same_computer, same_name, short_computer_name};
use callboard_sim::call_chain::{CallRoute, CheckedCall, all_routes, simulate_chain};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::service_type::{SERVICE_TYPES, ServiceType};
use callboard_sim::second_hop::names::full_name;
use callboard_sim::second_hop::placement::RolePlacement;
use toml_edit::DocumentMut;

use super::ChainSummary;
use super::facts::Facts;
use crate::ESTATE_FILE_NAME;
use crate::folder::OutputFolderReader;
use crate::notes::Notes;
use domains::Domains;
use editor::{DIRECTORY, Editor, Entry, Kind};

/// Writes the facts of each file, of which the newest comes last.
pub(super) fn write_facts<'a>(
    document: &'a mut DocumentMut,
    files: &'a [(String, Facts)],
    read_output_file: OutputFolderReader<'_>,
    notes: &'a mut Notes,
) -> ChainSummary {
    let editor = &mut Editor { document, notes, source: ESTATE_FILE_NAME, decided: BTreeSet::new() };
    let (domains, has_calls) = (Domains::new(editor, files), !editor.all(Kind::Call).is_empty());
    let mut accounts = BTreeSet::new();
    for (name, facts) in files {
        editor.source = name;
        domains::write_trusts(editor, &domains, facts);
        accounts.extend(accounts::write_accounts(editor, &domains, facts));
        accounts.extend(lookups::write_lookups(editor, &domains, facts));
        calls::write_calls(editor, facts);
        if !has_calls {
            services::add_sql_servers(editor, facts);
        }
        write_computer(editor, &domains, facts);
    }
    let (routes, placements): (Vec<_>, Vec<_>) = routes(editor, read_output_file).into_iter().unzip();
    let chains = || routes.iter().zip(&placements);
    let outcomes =
        Vec::from_iter(chains().map(|(route, placement)| simulate_chain(route, placement, KdcMode::Windows)));
    let mut seen = BTreeSet::new();
    let checked: Vec<CheckedCall<'_>> = chains()
        .zip(&outcomes)
        .flat_map(|((route, placement), outcome)| {
            (0..route.legs.len()).map(move |hop| CheckedCall::new(route, placement, outcome, hop))
        })
        .filter(|call| seen.insert((call.route.legs[call.hop].call.index_in_file, call.calling_account())))
        .collect();
    for (name, facts) in files {
        editor.source = name;
        accounts::write_searched_spns(editor, &routes, facts);
        observations::write_tickets(editor, &domains, &routes, facts);
        observations::write_connections(editor, &checked, facts);
        calls::write_schemes(editor, facts);
        measurements::write_measurements(editor, &domains, &checked, facts);
    }
    let is_setting = |(entry, _): &&(Entry, &str)| entry.0 != Kind::Account;
    let settings = editor.decided.iter().filter(is_setting).count();
    ChainSummary {
        accounts: accounts.len(),
        settings,
        has_calls,
        failed_checks: checks::list_failed(editor),
        unread_computers: unread_computers(editor, files),
    }
}

fn write_computer(editor: &mut Editor<'_>, domains: &Domains, facts: &Facts) {
    let clients = callers::find_clients(editor, facts);
    let has_service = editor.all(Kind::Service).into_iter().any(|service| is_on(editor, service, facts));
    let has_settings = facts.services.is_some() || !facts.credential_guard.is_empty();
    if has_settings && clients.is_empty() && !has_service && !editor.all(Kind::Call).is_empty() {
        let name = &facts.computer.name;
        editor.report(format!(
            "no client or service has `computer = \"{name}\"`, so the settings of that computer were left out"
        ));
    }
    callers::write_aliases(editor, domains, facts);
    services::write_services(editor, domains, facts);
    for client in clients {
        callers::write_client(editor, domains, client, facts);
    }
}

/// Lists the chains of the estate as it is now, with the owners of their roles; none if it has errors.
fn routes(editor: &Editor<'_>, read_output_file: OutputFolderReader<'_>) -> Vec<(CallRoute, RolePlacement)> {
    let files = |name: &str| match name {
        ESTATE_FILE_NAME => Ok(editor.document.to_string().into_bytes()),
        _ => read_output_file(name)?.ok_or_else(|| "there is no such file".to_owned()),
    };
    let report = check::estate(&files, ESTATE_FILE_NAME);
    let Some(estate) = report.model_for_call_analysis() else { return Vec::new() };
    let with_owners = |route: CallRoute| {
        let placement = RolePlacement::from_stated_owners(estate, &route.roles());
        (route, placement)
    };
    all_routes(estate).into_iter().map(with_owners).collect()
}

/// Lists the computers on which the collector has not run, as the keys that it always sets there show.
fn unread_computers(editor: &Editor<'_>, files: &[(String, Facts)]) -> Vec<String> {
    let lacks = |entry: &Entry| {
        let keys: &[&str] = match service_type(editor, *entry) {
            Some(ServiceType::Iis | ServiceType::AspNetCore) => &["account", "use-kernel-mode"],
            Some(kind) if is_sql_server(kind) => &["account", "port"],
            Some(ServiceType::ReportServer) => &["account", "authentication"],
            Some(ServiceType::AnalysisServices) => &["account"],
            None if editor.text(*entry, "system") != "linux" => &["credential-guard"],
            _ => &[],
        };
        keys.iter().any(|key| editor.get(*entry, key).is_none())
            && !files.iter().any(|(_, facts)| facts.services.is_some() && is_on(editor, *entry, facts))
    };
    let parties = [Kind::Client, Kind::Service].map(|kind| editor.all(kind)).concat();
    let mut seen = BTreeSet::from([""]);
    let computers = parties.into_iter().filter(lacks).map(|entry| editor.text(entry, "computer"));
    computers.filter(|name| seen.insert(name)).map(str::to_owned).collect()
}

/// Whether a client or service is on the computer that a file is from.
fn is_on(editor: &Editor<'_>, party: Entry, facts: &Facts) -> bool {
    let key =
        if party.0 == Kind::Client && editor.get(party, "computer").is_none() { "name" } else { "computer" };
    let computer = short_computer_name(editor.text(party, key));
    !computer.is_empty() && same_name(computer, &facts.computer.name)
}

fn same_host(one: &str, other: &str) -> bool {
    same_computer(short_computer_name(one), short_computer_name(other))
}

fn service_type(editor: &Editor<'_>, service: Entry) -> Option<ServiceType> {
    let kind = editor.text(service, "kind");
    SERVICE_TYPES.iter().find(|row| same_name(row.name, kind)).map(|row| row.service_type)
}

/// Whether a kind of service is the database engine, or runs in it.
fn is_sql_server(kind: ServiceType) -> bool {
    kind.properties().spn_class == ServiceType::SqlServer.properties().spn_class
}

fn called_service(editor: &Editor<'_>, call: Entry) -> Option<Entry> {
    editor.named(Kind::Service, editor.text(call, "to"))
}

/// Returns the host that a call names, or else the full name of the service's computer.
fn called_host(editor: &Editor<'_>, call: Entry) -> String {
    let domain = Some(editor.text(DIRECTORY, "domain")).filter(|name| !name.is_empty());
    match (editor.text(call, "host"), called_service(editor, call)) {
        ("", Some(service)) => full_name(editor.text(service, "computer"), domain),
        (host, _) => host.to_owned(),
    }
}
