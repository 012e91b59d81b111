//! DEL005: an SPN must be registered on the account that runs its service.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::call_chain::ServiceEndpoint;
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::call::{CalledService, ProcessIdentity};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::service_type::AcceptedProtocols;

use crate::finding::{Finding, Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::directory::DeclaredSpn;
use crate::survey::sql_hosts::{self, SqlHost};
use crate::survey::{Survey, folded, same_name};

pub(super) static RULE: Rule = rule! {
    code: "DEL005",
    name: "spn-on-wrong-account",
    severity: Severity::Warning,
    subject: Other,
    summary: "an SPN must be registered on the account that runs its service",
    grade: Grade::Documented,
    sources: &["delegation:D-32", "delegation:D-35"],
    page: include_str!("spn_on_wrong_account.md"),
    harm: HarmDemonstration::None("`callboard hop` shows the connections that are refused"),
    checks: &[Check::Estate(check_sql_server_spns), Check::Calls(check_service_spns)],
    effect: None,
    implies: [ClientRefused],
};

const USE_POOL_KEY: &str = "set useAppPoolCredentials in IIS, and state `use-app-pool-credentials`";

fn check_sql_server_spns(survey: &Survey, findings: &mut Findings<'_>) {
    let stated = spns_without_duplicates(survey);
    for (entry, description, account) in misplaced_sql_spns(survey, &stated) {
        report_misplaced_spn(entry, &format!("{description} runs as `{account}`"), findings)
            .help(move_spn_help(entry, &account));
    }
}

/// Returns the SPNs of the cluster's SQL Servers that are registered on the wrong account, each with a
/// description of its server and the right account.
fn misplaced_sql_spns<'a>(
    survey: &Survey,
    stated: &'a [DeclaredSpn<'a>],
) -> Vec<(&'a DeclaredSpn<'a>, String, String)> {
    if stated.is_empty() {
        return Vec::new();
    }
    let mut servers: BTreeMap<String, Vec<SqlHost>> = BTreeMap::new();
    for (host, server) in sql_hosts::all_sql_hosts(survey) {
        servers.entry(folded(&host)).or_default().push(server);
    }
    let domain = survey.document.directory.domain.text();
    let misplaced = |entry: &'a DeclaredSpn<'a>| {
        let parts = SpnParts::parse(entry.spn.value)
            .filter(|parts| same_name(parts.class, "MSSQLSvc") && parts.is_in_domain(domain))?;
        let server = servers
            .get(&folded(parts.short_host()))?
            .iter()
            .find(|server| server.matches_endpoint(parts.port_or_instance))?;
        let is_right = server.service_accounts.iter().any(|account| same_name(account, &entry.owner_account));
        Some((
            entry,
            server.description.clone(),
            server.service_accounts.first().filter(|_| !is_right)?.clone(),
        ))
    };
    stated.iter().filter_map(misplaced).collect()
}

/// Checks which account holds each SPN that a `[[call]]` between services needs a ticket for. For a service
/// that nobody calls, its default SPN is checked.
fn check_service_spns(survey: &Survey, estate: &Estate, findings: &mut Findings<'_>) {
    let stated = spns_without_duplicates(survey);
    let reported: BTreeSet<&str> =
        misplaced_sql_spns(survey, &stated).iter().map(|(entry, ..)| entry.spn.value).collect();
    let users = services_by_spn(estate);
    for entry in stated.iter().filter(|entry| !reported.contains(entry.spn.value)) {
        let Some(services) = users.get(&folded(entry.spn.value)) else { continue };
        let fits = |service: &&CalledService| {
            ticket_decrypting_accounts(estate, service).iter().any(|key| same_name(key, &entry.owner_account))
        };
        let (right, wrong): (Vec<&CalledService>, Vec<&CalledService>) =
            services.iter().copied().partition(fits);
        for service in wrong {
            let Some(key) = ticket_decrypting_accounts(estate, service).into_iter().next() else { continue };
            let help = match right.first() {
                Some(other) => format!(
                    "`{}` needs it there: give one of the two services a host name of its own",
                    other.name
                ),
                None if service.identity_is_assumed => {
                    "state the `account` of the service; the SPN may be where it belongs".to_owned()
                }
                None => match service_endpoints(estate, service).find(|site| may_use_key_of(*site, entry)) {
                    Some(site) if site.may_lack_iis() => format!(
                        "{USE_POOL_KEY}; for Kestrel, state `use-kernel-mode = false`; on HTTP.sys alone, {}",
                        move_spn_help(entry, &key)
                    ),
                    Some(_) => USE_POOL_KEY.to_owned(),
                    None => move_spn_help(entry, &key),
                },
            };
            report_misplaced_spn(
                entry,
                &format!("service `{}` uses the key of `{key}`", service.name),
                findings,
            )
            .help(help);
        }
    }
}

/// Returns the services that each SPN is used for, keyed by the SPN in lower case.
fn services_by_spn(estate: &Estate) -> BTreeMap<String, Vec<&CalledService>> {
    let graph = &estate.call_graph;
    let mut asked: Vec<BTreeSet<String>> = vec![BTreeSet::new(); graph.services.len()];
    for call in &graph.calls {
        asked[call.target_service_index].extend(
            service_endpoints(estate, &graph.services[call.target_service_index])
                .take(1)
                .filter_map(|one| one.requested_spn(call)),
        );
    }
    let mut users: BTreeMap<String, Vec<&CalledService>> = BTreeMap::new();
    for (service, mut spns) in graph.services.iter().zip(asked) {
        if spns.is_empty() {
            spns.extend(service_endpoints(estate, service).take(1).map(|one| one.canonical_spn()));
        }
        for spn in spns {
            users.entry(folded(&spn)).or_default().push(service);
        }
    }
    users
}

/// Iterates over a service as a Kerberos endpoint, once for each identity that it runs under on the nodes.
fn service_endpoints<'a>(
    estate: &'a Estate,
    service: &'a CalledService,
) -> impl Iterator<Item = ServiceEndpoint<'a>> {
    let dns_name = estate.domain.dns_name.as_deref();
    service
        .identity_per_node
        .iter()
        .map(move |identity| ServiceEndpoint::new(service, identity, dns_name, &estate.domain.trusts))
}

/// Returns the accounts whose Kerberos tickets the service can decrypt on some node. Empty if that is not
/// known, or if it takes no tickets.
fn ticket_decrypting_accounts(estate: &Estate, service: &CalledService) -> Vec<String> {
    let takes_tickets = |endpoint: &ServiceEndpoint<'_>| {
        !matches!(endpoint.identity, ProcessIdentity::UnknownSqlAccount(_))
            && endpoint.accepted_protocols() != AcceptedProtocols::None
    };
    service_endpoints(estate, service)
        .filter(takes_tickets)
        .filter_map(|endpoint| endpoint.decrypting_account())
        .collect()
}

/// Returns the estate's SPNs without those registered on two accounts, which DEL004 reports and for which no
/// ticket is issued.
fn spns_without_duplicates(survey: &Survey) -> Vec<DeclaredSpn<'_>> {
    let mut by_spn: BTreeMap<String, Vec<DeclaredSpn<'_>>> = BTreeMap::new();
    for entry in survey.declared_spns() {
        by_spn.entry(folded(entry.spn.value)).or_default().push(entry);
    }
    let has_one_owner = |entries: &Vec<DeclaredSpn<'_>>| {
        entries.iter().all(|one| one.owner_account == entries[0].owner_account)
    };
    by_spn.into_values().filter(has_one_owner).filter_map(|entries| entries.into_iter().next()).collect()
}

/// Reports an SPN that is registered on the wrong account. `fact` says which account the service has.
fn report_misplaced_spn<'f>(
    entry: &DeclaredSpn<'_>,
    fact: &str,
    findings: &'f mut Findings<'_>,
) -> &'f mut Finding {
    let (spn, owner) = (entry.spn.value, &entry.owner_account);
    let message = format!(
        "the SPN `{spn}` is registered on `{owner}`, but {fact}, so it cannot decrypt the tickets of its clients"
    );
    findings.report(spn, entry.spn.place, message)
}

fn may_use_key_of(site: ServiceEndpoint<'_>, entry: &DeclaredSpn<'_>) -> bool {
    site.may_use_pool_key()
        && site.network_account().is_some_and(|pool| same_name(&pool, &entry.owner_account))
}

fn move_spn_help(entry: &DeclaredSpn<'_>, account: &str) -> String {
    if entry.has_common_name {
        return format!(
            "`{}` is only a common name (CN); move the SPN only if `setspn -L` does not list it for `{account}`",
            entry.owner_account
        );
    }
    format!(
        "{}; then delete the SPN from `{}` with `setspn -D`, and register it on `{account}` with `setspn -S`",
        confirm_account_help(entry),
        entry.owner_account
    )
}

/// Returns the step before any removal of an SPN, because the account in the estate may be wrong.
pub(super) fn confirm_account_help(entry: &DeclaredSpn<'_>) -> String {
    let is_http = SpnParts::parse(entry.spn.value).is_some_and(|spn| same_name(spn.class, "HTTP"));
    let of_pool = if is_http { ", or that of the application pool in IIS Manager" } else { "" };
    format!(
        "confirm the service account on its server with `Get-CimInstance Win32_Service | Format-Table Name, StartName`{of_pool}"
    )
}
