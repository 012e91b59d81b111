//! SSIS002: SSIS must be installed on every node of the cluster.

use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::version::ssis_versions_of_service;

use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Located;
use crate::survey::unknown::EstateTableRef;
use crate::survey::{Survey, same_name};
use crate::syntax::nearest::nearest;

pub(super) static RULE: Rule = rule! {
    code: "SSIS002",
    name: "ssis-not-installed-on-node",
    severity: Severity::Error,
    subject: Node,
    summary: "SSIS must be installed on every node of the cluster",
    grade: Grade::Documented,
    sources: &["seed:008", "seed:009", "seed:047", "ssis:S-02", "wsfc:W-GS-07"],
    page: include_str!("ssis_not_installed_on_node.md"),
    harm: HarmDemonstration::Scenario("scenarios/failures-and-recovery/ssis-missing-on-the-survivor.toml"),
    checks: &[Check::Estate(check_ssis_installation)],
    effect: None,
    implies: [ConcernsSsis],
};

fn check_ssis_installation(survey: &Survey, findings: &mut Findings<'_>) {
    if survey.ssis_resources().is_empty() {
        check_unclustered_ssis(survey, findings);
    }
    for resource in survey.ssis_resources() {
        let Some(version) = survey.intended_version(resource) else {
            let name = &survey.resources[resource].name.value;
            findings.not_checked(name, SkipReason::Unknown, "the SQL Server release is not known");
            continue;
        };
        let expected = version.ssis_names().service_name;
        for (index, node) in survey.nodes.iter().enumerate() {
            if node.services.iter().any(|service| same_name(&service.name.value, expected)) {
                continue;
            }
            let is_owner = survey.resources[resource].owners.contains(&index);
            let message = format!(
                "SSIS of SQL Server {version} is not installed on `{}` (no service `{expected}`)",
                node.name.value
            );
            let finding = findings.report(&node.name.value, node.name.place, message);
            finding.caused_by([CauseId::no_service(&node.name.value, expected)]);
            let setup = format!("install the feature Integration Services on `{}`", node.name.value);
            let names = || node.services.iter().map(|service| &service.name);
            let is_ssis = |name: &&Located<String>| ssis_versions_of_service(&name.value).next().is_some();
            if let Some(other) = names().find(is_ssis) {
                finding.help(format!("{setup}, or correct `sql-server` if you use `{}`", other.value));
            } else if let Some(near) = nearest(expected, names().map(|name| name.value.as_str())) {
                finding.help(format!("{setup}, or correct `{near}` to `{expected}`"));
            } else {
                finding.help(setup);
            }
            for other in names().filter(is_ssis) {
                finding.add_related(other.place, "the installed SSIS service");
            }
            if !is_owner {
                finding.severity(Severity::Warning);
            }
        }
    }
}

/// Reports nodes that lack the stated SSIS release, where SSIS runs unclustered. They can neither manage nor
/// run packages.
fn check_unclustered_ssis(survey: &Survey, findings: &mut Findings<'_>) {
    let ssis_nodes = survey.ssis_nodes();
    let (Some(first), Some(version)) = (ssis_nodes.first(), survey.sql) else { return };
    let expected = version.ssis_names().service_name;
    for (node, facts) in survey.nodes.iter().enumerate() {
        if facts.services.iter().any(|service| same_name(&service.name.value, expected)) {
            continue;
        }
        let name = &facts.name;
        if survey.is_unknown(EstateTableRef::Node(node), "service") {
            findings.not_checked(&name.value, SkipReason::Unknown, "`service` was not read");
            continue;
        }
        let message = match ssis_nodes.contains(&node) {
            true => format!("`{}` has the SSIS service of another release, not `{expected}`", name.value),
            false => format!("SSIS is installed on other nodes, but not on `{}`", name.value),
        };
        findings
            .report(&name.value, name.place, message)
            .severity(Severity::Warning)
            .help(format!(
                "install the feature Integration Services of SQL Server {version} on `{}`",
                name.value
            ))
            .add_related(survey.nodes[*first].name.place, "a node with SSIS");
    }
}
