//! CLU004: a failure of SSIS should not fail over SQL Server.

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{ACCEPT_IT, Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU004",
    name: "ssis-fails-sql-server-over",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a failure of SSIS should not fail over SQL Server",
    grade: Grade::Documented,
    sources: &["tension:T6", "wsfc:W-RST-06", "ssis:D-03"],
    page: include_str!("ssis_fails_sql_server_over.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/failover/s17-ssis-affects-the-group.toml"),
    checks: &[Check::Estate(check_ssis_restart_action)],
    effect: None,
    needs: [("restart-action", SameResource)],
};

fn check_ssis_restart_action(survey: &Survey, findings: &mut Findings<'_>) {
    for ssis in survey.ssis_resources() {
        let facts = &survey.resources[ssis];
        let Some(sql) =
            survey.resources_of_type(ResourceType::SqlServer).find(|sql| survey.shares_group(*sql, ssis))
        else {
            let why = "its role has no SQL Server";
            findings.not_checked(&facts.name.value, SkipReason::NotApplicable, why);
            continue;
        };
        let written = &survey.document.resource[ssis].value.restart_action;
        let Some(how) = survey.why_failure_causes_failover(ssis) else { continue };
        let sql = &survey.resources[sql].name;
        let message = format!(
            "{how}, repeated failures of `{}` fail over its whole role and interrupt `{}`",
            facts.name.value, sql.value
        );
        findings
            .report(&facts.name.value, written.place().unwrap_or(facts.name.place), message)
            .help(format!(
                "set `restart-action = 1` for {}, or {ACCEPT_IT} if you want the failover",
                facts.name.value
            ))
            .suggest(Edit::number(EstateTable::Listed("resource", ssis), "restart-action", 1))
            .add_related(sql.place, "would be interrupted");
    }
}
