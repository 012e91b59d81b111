//! SSIS006: SSIS must depend on the SQL Server in its role.

use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS006",
    name: "sql-server-not-required",
    severity: Severity::Error,
    subject: Resource,
    summary: "SSIS must depend on the SQL Server in its role",
    grade: Grade::Documented,
    sources: &["seed:059", "ssis:S-08", "ssis:D-05"],
    page: include_str!("sql_server_not_required.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/dependencies/s07-sql-server-not-required.toml"),
    checks: &[Check::Estate(check_sql_server_dependency)],
    effect: None,
    needs: [("depends-on", SameRole)],
};

fn check_sql_server_dependency(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        if !survey.dependencies_are_known(resource) {
            let name = &survey.resources[resource].name.value;
            findings.not_checked(name, SkipReason::Unknown, "its dependencies are invalid (CLU001)");
            continue;
        }
        let facts = &survey.resources[resource];
        let own: Vec<usize> = survey
            .resources_of_type(ResourceType::SqlServer)
            .filter(|sql| survey.shares_group(*sql, resource))
            .collect();
        if own.is_empty() {
            findings.not_checked(&facts.name.value, SkipReason::NotApplicable, "its role has no SQL Server");
        }
        for sql in own {
            if survey.requires(resource, sql) {
                continue;
            }
            let provider = &survey.resources[sql].name;
            let message = format!(
                "`{}` can come online before `{}`, because it does not depend on it",
                facts.name.value, provider.value
            );
            let agent = survey
                .resources_of_type(ResourceType::SqlServerAgent)
                .find(|agent| survey.requires(*agent, sql));
            let advised = agent.map_or(&provider.value, |agent| &survey.resources[agent].name.value);
            let place =
                survey.document.resource[resource].value.depends_on.place().unwrap_or(facts.name.place);
            findings
                .report(&facts.name.value, place, message)
                .help(match agent {
                    Some(_) => {
                        format!("add `{advised}` to the dependencies of SSIS, as Microsoft recommends")
                    }
                    None => format!("add `{advised}` to the dependencies of SSIS"),
                })
                .suggest_dependency(survey, resource, agent.unwrap_or(sql))
                .add_related(provider.place, "must be online first");
        }
    }
}
