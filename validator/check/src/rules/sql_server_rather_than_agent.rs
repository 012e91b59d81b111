//! SSIS028: SSIS should depend on SQL Server Agent, and Agent should not fail over the role.

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS028",
    name: "sql-server-rather-than-agent",
    severity: Severity::Info,
    subject: Resource,
    summary: "SSIS should depend on SQL Server Agent, and Agent should not fail over the role",
    grade: Grade::Documented,
    sources: &["ssis:D-05", "tension:T16"],
    page: include_str!("sql_server_rather_than_agent.md"),
    harm: HarmDemonstration::None("the start order is right either way"),
    checks: &[Check::Estate(check_agent_dependency)],
    effect: None,
    needs: [("depends-on", SameRole), ("restart-action", SameResource)],
};

fn check_agent_dependency(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let agents = survey
            .resources_of_type(ResourceType::SqlServerAgent)
            .filter(|agent| survey.shares_group(*agent, resource));
        for agent in agents {
            if survey.requires(resource, agent) {
                check_agent_restart_action(survey, agent, findings);
            } else {
                report_missing_agent_dependency(survey, resource, agent, findings);
            }
        }
    }
}

fn report_missing_agent_dependency(
    survey: &Survey,
    resource: usize,
    agent: usize,
    findings: &mut Findings<'_>,
) {
    let facts = &survey.resources[resource];
    let agent = &survey.resources[agent].name;
    let message = format!(
        "`{}` does not depend on `{}`, which Microsoft recommends instead of SQL Server",
        facts.name.value, agent.value
    );
    let place = survey.document.resource[resource].value.depends_on.place().unwrap_or(facts.name.place);
    findings
        .report(&facts.name.value, place, message)
        .help(format!("let SSIS depend on `{}`; SSIS then also goes offline when Agent fails", agent.value))
        .add_related(agent.place, "the recommended dependency");
}

/// Reports a SQL Server Agent whose failures make the whole role fail over.
fn check_agent_restart_action(survey: &Survey, agent: usize, findings: &mut Findings<'_>) {
    let name = &survey.resources[agent].name;
    let action = &survey.document.resource[agent].value.restart_action;
    let affects = |action: &str| action == "2" || action.eq_ignore_ascii_case("RestartNotify");
    if action.value().is_some_and(|action| affects(&action.to_string())) {
        let message =
            format!("`{}` fails over the whole role when it reaches its restart threshold", name.value);
        findings
            .report(&name.value, action.place(), message)
            .help(
                "set `restart-action = 1` for Agent (restart, but do not fail over), as Microsoft recommends",
            )
            .suggest(Edit::number(EstateTable::Listed("resource", agent), "restart-action", 1));
    }
}
