//! DEL001: client computers should reach msdb through SSIS without a double hop.

use std::collections::BTreeSet;

use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::package_stores::{DoubleHop, EntryPoint, Msdb};
use crate::survey::replicas::InstanceRef;
use crate::survey::workstation::ASSUMED_WORKSTATION;
use crate::survey::{ClientFacts, Survey};

pub(super) static RULE: Rule = rule! {
    code: "DEL001",
    name: "double-hop",
    severity: Severity::Warning,
    subject: Resource,
    summary: "client computers should reach msdb through SSIS without a double hop",
    grade: Grade::Documented,
    sources: &["seed:016", "seed:038", "seed:039", "seed:040", "tension:T10", "ssis:S-21"],
    page: include_str!("double_hop.md"),
    harm: HarmDemonstration::Scenario(
        "scenarios/ssis/client-access/s03b-third-computer-different-group.toml",
    ),
    checks: &[Check::Estate(check_double_hop)],
    effect: None,
    implies: [SecondHop, ClientRefused],
};

/// A SQL Server to which SSIS would have to pass a user's credentials.
struct SeparateServer<'a> {
    name: &'a str,
    /// The resource of a failover cluster instance, or else the `ServerName`.
    place: Place,
    when: DoubleHop,
    is_clustered: bool,
    is_unlisted: bool,
}

impl<'a> SeparateServer<'a> {
    fn clustered(survey: &'a Survey, sql: usize) -> SeparateServer<'a> {
        let name = &survey.resources[sql].name;
        SeparateServer {
            name: &name.value,
            place: name.place,
            when: DoubleHop::Always,
            is_clustered: true,
            is_unlisted: false,
        }
    }

    fn describe(&self, users: &str, ssis: &str) -> String {
        let doubt = if self.is_unlisted { "; callboard cannot tell whether that server exists" } else { "" };
        let reason = format!("{ssis} cannot pass credentials to `{}`{}", self.name, self.when.condition());
        let store = if self.is_clustered { "msdb".to_owned() } else { format!("msdb of `{}`", self.name) };
        format!("users on {users} cannot manage packages in {store}: {reason} (double hop){doubt}")
    }
}

fn check_double_hop(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        check_clustered_ssis(survey, resource, findings);
    }
    for (client, entry) in survey.clients_of_unclustered_ssis() {
        check_unclustered_ssis(survey, client, entry, findings);
    }
}

/// Lists each server behind a double hop once. `presumed` is an instance that counts even if no file lists it.
fn separate_servers(survey: &Survey, entry: EntryPoint, presumed: Option<usize>) -> Vec<SeparateServer<'_>> {
    let mut servers = Vec::from_iter(presumed.map(|sql| SeparateServer::clustered(survey, sql)));
    for configuration in survey.ssis_configurations() {
        for folder in &configuration.msdb_folders {
            servers.extend(entry.nodes_with(configuration).find_map(|node| {
                let msdb = folder.resolved.msdb.on(node);
                let when = survey.double_hop_to_msdb(entry, node, msdb)?;
                Some(match msdb {
                    Msdb::Instance(InstanceRef::Clustered(sql)) => SeparateServer::clustered(survey, *sql),
                    _ => SeparateServer {
                        name: folder.written.value.trim(),
                        place: folder.written.place,
                        when,
                        is_clustered: false,
                        is_unlisted: matches!(msdb, Msdb::Unlisted(..)),
                    },
                })
            }));
        }
    }

    let mut seen = BTreeSet::new();
    servers.retain(|server| seen.insert(server.name));
    servers.sort_by_key(|server| !server.is_clustered);
    servers
}

fn check_clustered_ssis(survey: &Survey, resource: usize, findings: &mut Findings<'_>) {
    let ssis = &survey.resources[resource].name;
    let intended = survey.sql_server_for_ssis(resource);
    let is_in_role = |sql: &usize| survey.shares_group(*sql, resource);
    let presumed = intended.filter(|sql| !is_in_role(sql) && !survey.has_chosen_server(Some(resource)));
    let servers = separate_servers(survey, EntryPoint::Resource(resource), presumed);
    if servers.is_empty() {
        let why = "it is in the role of its SQL Server, or serves none";
        findings.not_checked(&ssis.value, SkipReason::NotApplicable, why);
    }

    // A move out of the role of an instance would only trade one double hop for another.
    let may_move = !intended.iter().chain(&survey.configured_sql_servers(resource)).any(is_in_role);
    let users = survey.describe_client_computers();
    for server in servers {
        let message = server.describe(&users, &format!("`{}`", ssis.value)) + ". Packages still run.";
        let finding = findings.report(&ssis.value, ssis.place, message);
        finding.add_related(server.place, "runs as a separate server").help(
            if may_move && server.is_clustered {
                "put SSIS in the role of SQL Server, or run Management Studio on the node that owns SSIS"
            } else {
                "use an SSIS service on the client computer, or Management Studio on the node that owns SSIS"
            },
        );
        if !server.is_clustered {
            finding.about(server.name);
        }
    }
}

fn check_unclustered_ssis(
    survey: &Survey,
    client: &ClientFacts,
    entry: EntryPoint,
    findings: &mut Findings<'_>,
) {
    const HELP: &str =
        "run Management Studio on that node, or connect to an SSIS service on the client computer";
    // A stated user wants the cluster's instance, unless SSIS was set up for another server.
    let presumed =
        survey.sql_servers().first().filter(|_| !client.is_assumed && !survey.has_chosen_server(None));
    let users = if client.is_assumed { ASSUMED_WORKSTATION } else { &client.name.value };
    let ssis = match entry {
        EntryPoint::Node(node) => format!("SSIS on `{}`", survey.nodes[node].name.value),
        EntryPoint::Resource(_) | EntryPoint::AccessPoint(_) | EntryPoint::Nearest => {
            "SSIS on a node".to_owned()
        }
    };

    for server in separate_servers(survey, entry, presumed.map(|(sql, ..)| *sql)) {
        let of_client = client.connects_to.as_ref().map_or(client.name.place, |typed| typed.place);
        let place = if client.is_assumed { server.place } else { of_client };
        let finding = findings
            .report_about(Subject::Client, &client.name.value, place, server.describe(users, &ssis))
            .severity(if client.is_assumed { Severity::Info } else { Severity::Warning })
            .add_related(server.place, "runs as a separate server");
        if server.is_clustered {
            finding.help(format!("{HELP}; through the active node it may work in practice"));
        } else {
            finding.help(HELP).about(server.name);
        }
    }
}
