//! DEL005: an SPN must be registered on the account that runs its service.

use std::collections::BTreeMap;

use callboard_sim::delegation::spn::Parts;
use callboard_sim::model::service::NetworkIdentity;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, Harm, Rule};
use crate::survey::directory::StatedSpn;
use crate::survey::{ResourceType, Survey, folded, same_name};
use crate::words::names::after;

pub(super) static RULE: Rule = Rule {
    code: "DEL005",
    name: "spn-on-wrong-account",
    severity: Severity::Warning,
    summary: "an SPN must be registered on the account that runs its service",
    grade: Grade::Documented,
    sources: &["delegation:D-32", "delegation:D-35"],
    page: include_str!("spn_on_wrong_account.md"),
    harm: Harm::None("`callboard hop` shows the connections that are refused"),
    checks: &[Check::Estate(check)],
};

/// A SQL Server that clients reach under a host name.
struct Server {
    /// The server's name in a message, with its kind.
    description: String,
    /// The instance, if other instances may share the host name.
    instance: Option<String>,
    /// The accounts that it runs as, depending on the node.
    accounts: Vec<String>,
}

impl Server {
    /// Whether clients ask for it with this port or instance name. The port of a named instance is not known.
    fn answers_at(&self, endpoint: Option<&str>) -> bool {
        match (self.instance.as_deref(), endpoint) {
            (None, _) => true,
            (Some(instance), None | Some("1433")) => same_name(instance, DEFAULT_INSTANCE),
            (Some(instance), Some(endpoint)) => same_name(instance, endpoint),
        }
    }
}

const DEFAULT_INSTANCE: &str = "MSSQLSERVER";

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let stated = unique_spns(survey);
    if stated.is_empty() {
        return;
    }
    let mut servers: BTreeMap<String, Vec<Server>> = BTreeMap::new();
    for (host, server) in clustered_instances(survey).chain(listeners(survey)).chain(local_instances(survey))
    {
        servers.entry(folded(&host)).or_default().push(server);
    }
    let domain = survey.document.directory.domain.text();
    for entry in &stated {
        let is_ours = |parts: &Parts<'_>| same_name(parts.class, "MSSQLSvc") && parts.is_in_domain(domain);
        let Some(parts) = Parts::of(entry.spn.value).filter(is_ours) else { continue };
        let mut on_host = servers.get(&folded(parts.short_host())).into_iter().flatten();
        let Some(server) = on_host.find(|server| server.answers_at(parts.endpoint)) else { continue };
        if let [account, ..] = server.accounts.as_slice()
            && !server.accounts.iter().any(|account| same_name(account, &entry.owner))
        {
            report(entry, &server.description, account, findings);
        }
    }
}

/// The stated SPNs without the duplicates, which DEL004 reports and for which no ticket is issued.
fn unique_spns(survey: &Survey) -> Vec<StatedSpn<'_>> {
    let mut by_spn: BTreeMap<String, Vec<StatedSpn<'_>>> = BTreeMap::new();
    for entry in survey.stated_spns() {
        by_spn.entry(folded(entry.spn.value)).or_default().push(entry);
    }
    let has_one_owner =
        |entries: &Vec<StatedSpn<'_>>| entries.iter().all(|one| one.owner == entries[0].owner);
    by_spn.into_values().filter(has_one_owner).filter_map(|entries| entries.into_iter().next()).collect()
}

fn report(entry: &StatedSpn<'_>, service: &str, account: &str, findings: &mut Findings<'_>) {
    let (spn, owner) = (entry.spn.value, &entry.owner);
    let message = format!(
        "the SPN `{spn}` is registered on `{owner}`, but {service} runs as `{account}`, so it cannot decrypt the tickets of its clients"
    );
    let help =
        format!("delete it from `{owner}` with `setspn -D`, and register it on `{account}` with `setspn -S`");
    findings.report(spn, entry.spn.place, message).help(help);
}

fn clustered_instances(survey: &Survey) -> impl Iterator<Item = (String, Server)> {
    survey.sql_servers().iter().filter_map(|(resource, host, instance)| {
        let identity = NetworkIdentity::of(survey.clustered_sql_account(*resource, instance)?);
        // A built-in account uses the key of the network name or of the owner node.
        let nodes = survey.resources[*resource].owners.iter().map(|node| &survey.nodes[*node].name.value);
        let accounts = [host].into_iter().chain(nodes).map(|computer| identity.on(computer)).collect();
        Some((
            host.clone(),
            Server { description: format!("SQL Server on `{host}`"), instance: None, accounts },
        ))
    })
}

/// Replicas under different accounts are left to CLU045, and a group with an unknown account is skipped.
fn listeners(survey: &Survey) -> impl Iterator<Item = (String, Server)> {
    let names =
        survey.of_kind(ResourceType::NetworkName).chain(survey.of_kind(ResourceType::DistributedNetworkName));
    names.filter_map(|name| {
        let group = survey.availability_group_in(survey.resources[name].group?)?;
        let dns_name = survey.document.resource[name].value.dns_name.text();
        let host = dns_name.unwrap_or(&survey.resources[name].name.value).to_owned();
        let accounts = survey.replicas_of(group).map(|replica| {
            let node = &survey.nodes[survey.replica_node(replica)?].name.value;
            Some(NetworkIdentity::of(&replica.account.as_ref()?.value).on(node))
        });
        let description = format!("SQL Server behind the listener `{host}`");
        Some((host, Server { description, instance: None, accounts: accounts.collect::<Option<_>>()? }))
    })
}

/// The SQL Server services of the nodes. That of a failover cluster instance does not answer under a node's name.
fn local_instances(survey: &Survey) -> impl Iterator<Item = (String, Server)> {
    survey.document.node.iter().flat_map(move |node| {
        node.value.service.iter().filter_map(move |service| {
            let (host, name) = (node.value.name.text()?, service.value.name.text()?);
            let instance = if same_name(name, DEFAULT_INSTANCE) { name } else { after(name, "MSSQL$")? };
            let is_clustered =
                survey.sql_servers().iter().any(|(.., clustered)| same_name(clustered, instance));
            let server = Server {
                description: format!("`{name}` on `{host}`"),
                instance: Some(instance.to_owned()),
                accounts: vec![NetworkIdentity::of(service.value.account.text()?).on(host)],
            };
            (!is_clustered).then(|| (host.to_owned(), server))
        })
    })
}
