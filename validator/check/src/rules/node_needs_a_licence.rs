//! SSIS033: every node that runs SSIS must have a SQL Server license, even a passive node.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "SSIS033",
    name: "node-needs-a-licence",
    severity: Severity::Info,
    subject: Node,
    summary: "every node that runs SSIS must have a SQL Server license, even a passive node",
    grade: Grade::Documented,
    sources: &["ssis:D-17"],
    page: include_str!("node_needs_a_licence.md"),
    harm: HarmDemonstration::None("licenses do not affect a failover"),
    checks: &[Check::Estate(check_node_licenses)],
    effect: None,
    implies: [ConcernsSsis],
    needs: [("service", WholeEstate)],
};

fn check_node_licenses(survey: &Survey, findings: &mut Findings<'_>) {
    let nodes = survey.ssis_nodes();
    let Some(first) = nodes.first() else { return };
    let names: Vec<&str> = nodes.iter().map(|node| survey.nodes[*node].name.value.as_str()).collect();
    let message = format!("SSIS is installed on {}: each node needs a SQL Server license", names.join(", "));
    let name = &survey.nodes[*first].name;
    findings
        .report(&name.value, name.place, message)
        .help("check your licenses; include passive nodes, and nodes that only run packages");
}
