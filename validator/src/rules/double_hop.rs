//! DEL001: client computers should reach msdb through SSIS without a double hop.

use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::server_names::split_server_name;
use crate::survey::workstation::ASSUMED_WORKSTATION;
use crate::survey::{ResourceType, Survey};
use crate::words::names::same_name;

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
    implies: [ClientRefused],
};

fn check_double_hop(survey: &Survey, findings: &mut Findings<'_>) {
    if survey.ssis_resources().is_empty() {
        check_unclustered_ssis(survey, findings);
    }
    for resource in survey.ssis_resources() {
        let facts = &survey.resources[resource];
        let mut servers: Vec<usize> = survey
            .sql_server_for_ssis(resource)
            .into_iter()
            .chain(survey.configured_sql_servers(resource))
            .collect();
        servers.sort_unstable();
        servers.dedup();
        servers.retain(|sql| !survey.shares_group(*sql, resource));
        if servers.is_empty() {
            findings.not_checked(
                &facts.name.value,
                SkipReason::NotApplicable,
                "it is in the role of its SQL Server, or serves none",
            );
        }
        for sql in servers {
            report_double_hop(survey, resource, sql, findings);
        }
    }
}

fn report_double_hop(survey: &Survey, resource: usize, sql: usize, findings: &mut Findings<'_>) {
    let facts = &survey.resources[resource];
    let who = survey.describe_client_computers();
    let sql = &survey.resources[sql].name;
    let message = format!(
        "users on {who} cannot manage packages in msdb: `{}` cannot pass credentials to `{}` (double hop). Packages still run.",
        facts.name.value, sql.value
    );
    findings
        .report(&facts.name.value, facts.name.place, message)
        .help("put SSIS in the role of SQL Server, or run Management Studio on the node that owns SSIS")
        .add_related(sql.place, "runs as a separate server");
}

/// Reports the double hop from an unclustered SSIS service to a clustered SQL Server.
fn check_unclustered_ssis(survey: &Survey, findings: &mut Findings<'_>) {
    let nodes = survey.ssis_nodes();
    let listed = survey.instances_of_unclustered_ssis();
    // Nobody is assumed to ask for an instance that SSIS does not list.
    let any = survey.sql_servers().first().filter(|_| survey.assumed_workstation().is_none());
    let Some(sql) = listed.first().or(any.map(|(sql, ..)| sql)) else { return };
    for client in survey.clients.iter().filter(|client| client.node.is_none()) {
        let typed = client.connects_to.as_ref();
        // SQL Server's own name leads to the service on its owner node. `hop` assumes it if none is stated.
        let is_name_of_sql = |host: &str| {
            let mut names = survey
                .resources_of_type(ResourceType::NetworkName)
                .filter(|name| survey.shares_group(*sql, *name));
            names.any(|name| survey.dns_name(name).is_some_and(|name| same_name(&name, host)))
        };
        let place = match typed.map(|typed| split_server_name(&typed.value).0) {
            Some(host) if !is_name_of_sql(&host) => {
                let Some(node) = survey.node(&host).filter(|node| nodes.contains(node)) else { continue };
                format!("`{}`", survey.nodes[node].name.value)
            }
            _ if nodes.is_empty() => continue,
            _ => "a node".to_owned(),
        };
        let sql = &survey.resources[*sql].name;
        let message = format!(
            "users on {} cannot manage packages in msdb: SSIS on {place} cannot pass credentials to `{}` (double hop)",
            if client.is_assumed { ASSUMED_WORKSTATION } else { &client.name.value },
            sql.value
        );
        findings
            .report_about(
                Subject::Client,
                &client.name.value,
                typed.map_or(if client.is_assumed { sql.place } else { client.name.place }, |typed| {
                    typed.place
                }),
                message,
            )
            .severity(if client.is_assumed { Severity::Info } else { Severity::Warning })
            .help("run Management Studio on that node, or connect to an SSIS service on the client computer; through the active node it may work in practice")
            .add_related(sql.place, "runs as a separate server");
    }
}
