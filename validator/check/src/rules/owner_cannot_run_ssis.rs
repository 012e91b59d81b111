//! SSIS005: every possible owner of SSIS must be a cluster node with SSIS installed.

use callboard_sim::impact::cause::CauseId;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS005",
    name: "owner-cannot-run-ssis",
    severity: Severity::Error,
    subject: Resource,
    summary: "every possible owner of SSIS must be a cluster node with SSIS installed",
    grade: Grade::Documented,
    sources: &["seed:057", "ssis:S-07"],
    page: include_str!("owner_cannot_run_ssis.md"),
    harm: HarmDemonstration::Scenario("scenarios/failures-and-recovery/ssis-missing-on-the-survivor.toml"),
    checks: &[Check::Estate(check_ssis_possible_owners)],
    effect: None,
    needs: [("possible-owners", SameRole)],
};

fn check_ssis_possible_owners(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let facts = &survey.resources[resource];
        for owner in &facts.unknown_owners {
            let message = format!(
                "the possible owner `{}` of `{}` is not a node of the cluster",
                owner.value, facts.name.value
            );
            let nodes: Vec<&str> = survey.nodes.iter().map(|node| node.name.value.as_str()).collect();
            findings
                .report(&facts.name.value, owner.place, message)
                .about(&owner.value)
                .help(format!("correct or remove the name; the nodes are {}", nodes.join(", ")));
        }
        check_sql_server_owners(survey, resource, findings);
        let Some(version) = survey.intended_version(resource) else { continue };
        let expected = version.ssis_names().service_name;
        let listed = survey.document.resource[resource].value.possible_owners.value();
        for owner in &facts.owners {
            let node = &survey.nodes[*owner];
            if node.services.iter().any(|service| same_name(&service.name.value, expected)) {
                continue;
            }
            let place = listed
                .and_then(|listed| listed.iter().find(|name| same_name(&name.value, &node.name.value)))
                .map_or(facts.name.place, |name| name.place);
            let message = format!(
                "`{}` would fail on its possible owner `{}`, which has no service `{expected}`",
                facts.name.value, node.name.value
            );
            findings
                .report(&facts.name.value, place, message)
                .caused_by([CauseId::no_service(&node.name.value, expected)])
                .help(format!(
                    "install SSIS on `{}`, or remove that node from the possible owners",
                    node.name.value
                ))
                .add_related(node.name.place, "this node");
        }
    }
}

/// Reports nodes that can own SQL Server but not SSIS in the same role, so that the role cannot fail over to
/// them.
fn check_sql_server_owners(survey: &Survey, ssis: usize, findings: &mut Findings<'_>) {
    // CLU003 and CLU002 report a role with one possible owner or none.
    let hosts = survey.resources[ssis].group.map_or(0, |group| survey.possible_owners_of_role(group).len());
    if hosts < 2 {
        return;
    }
    for sql in survey.resources_of_type(ResourceType::SqlServer).filter(|sql| survey.shares_group(*sql, ssis))
    {
        let (of_ssis, of_sql) = (&survey.resources[ssis], &survey.resources[sql]);
        let missing: Vec<&str> = of_sql
            .owners
            .iter()
            .filter(|node| !of_ssis.owners.contains(node))
            .map(|node| survey.nodes[*node].name.value.as_str())
            .collect();
        if missing.is_empty() {
            continue;
        }
        let place =
            survey.document.resource[ssis].value.possible_owners.place().unwrap_or(of_ssis.name.place);
        let message = format!(
            "`{}` is not allowed on {}, so `{}` in the same role cannot fail over there",
            of_ssis.name.value,
            missing.join(", "),
            of_sql.name.value
        );
        findings
            .report(&of_ssis.name.value, place, message)
            .severity(Severity::Warning)
            .grade(Grade::Derived)
            .help("install SSIS there, and give it the same possible owners as SQL Server")
            .add_related(of_sql.name.place, "is allowed there");
    }
}
