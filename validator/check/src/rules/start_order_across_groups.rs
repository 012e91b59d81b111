//! SSIS008: SSIS must be in the role of SQL Server to depend on it.

use crate::finding::{ACCEPT_IT, Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS008",
    name: "start-order-across-groups",
    severity: Severity::Error,
    subject: Resource,
    summary: "SSIS must be in the role of SQL Server to depend on it",
    grade: Grade::Documented,
    sources: &["seed:012", "seed:059", "tension:T1", "ssis:S-08"],
    page: include_str!("start_order_across_groups.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/failover/s02-different-group-failover.toml"),
    checks: &[Check::Estate(check_ssis_start_order)],
    effect: None,
};

fn check_ssis_start_order(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let facts = &survey.resources[resource];
        let Some(sql) =
            survey.sql_server_for_ssis(resource).filter(|sql| !survey.shares_group(*sql, resource))
        else {
            findings.not_checked(
                &facts.name.value,
                SkipReason::NotApplicable,
                "it serves no SQL Server in another role",
            );
            continue;
        };
        let attempted = facts.depends_on.providers().find(|provider| {
            provider.resource.is_some_and(|to| {
                let kind = survey.resources[to].kind;
                matches!(kind, ResourceType::SqlServer | ResourceType::SqlServerAgent)
                    && !survey.shares_group(to, resource)
            })
        });
        let name = &survey.resources[sql].name.value;
        match attempted {
            Some(provider) => {
                let message = format!(
                    "`{}` depends on `{}` in another role, which Windows rejects (error 87)",
                    facts.name.value, provider.name.value
                );
                findings
                    .report(&facts.name.value, provider.name.place, message)
                    .help("put SSIS in the role of SQL Server, or remove the dependency");
            }
            None => {
                let message = format!(
                    "`{}` can come online before `{name}`, because they are in different roles",
                    facts.name.value
                );
                findings
                    .report(&facts.name.value, facts.name.place, message)
                    .severity(Severity::Warning)
                    .help(format!(
                        "put SSIS in the role of SQL Server and let it depend on SQL Server, or {ACCEPT_IT}"
                    ))
                    .add_related(survey.resources[sql].name.place, "the SQL Server it serves");
            }
        }
    }
}
