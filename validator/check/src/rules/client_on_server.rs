//! DEL003: a client on a cluster node should expect a double hop after a failover.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "DEL003",
    name: "client-on-server",
    severity: Severity::Info,
    subject: Client,
    summary: "a client on a cluster node should expect a double hop after a failover",
    grade: Grade::Documented,
    sources: &["seed:041"],
    page: include_str!("client_on_server.md"),
    harm: HarmDemonstration::None("the finding is only information"),
    checks: &[Check::Estate(check_clients_on_nodes)],
    effect: None,
    implies: [ClientRefused],
};

fn check_clients_on_nodes(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let Some(sql) =
            survey.sql_server_for_ssis(resource).filter(|sql| !survey.shares_group(*sql, resource))
        else {
            continue;
        };
        for client in &survey.clients {
            let Some(node) = client.node else { continue };
            let owner = |of: usize| survey.resources[of].group.and_then(|group| survey.groups[group].owner);
            let host = match node {
                node if owner(resource) == Some(node) => "SSIS",
                node if owner(sql) == Some(node) => "SQL Server",
                _ => continue,
            };
            let message = format!(
                "client `{}` is on the node that owns {host} now, so Microsoft's double-hop rule does not apply to it",
                client.name.value
            );
            findings
                .report(&client.name.value, client.name.place, message)
                .help("work on the node that owns SSIS, and check the owner again after a failover");
        }
    }
}
