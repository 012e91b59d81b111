//! CLU023: the failover of SQL Server should be switched off only during maintenance.

use super::wording::report_restart_action;
use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU023",
    name: "failures-do-not-count",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the failover of SQL Server should be switched off only during maintenance",
    grade: Grade::Documented,
    sources: &["wsfc:W-SQL-02", "wsfc:W-RST-01"],
    page: include_str!("failures_do_not_count.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/failures-do-not-count.toml"),
    checks: &[Check::Estate(check_failure_condition_level), Check::Estate(check_restart_action)],
    effect: None,
    implies: [BreaksFailover],
};

fn check_failure_condition_level(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.resources_of_type(ResourceType::SqlServer) {
        let document = &survey.document.resource[resource].value;
        let in_maintenance = document.maintenance_mode.value().is_some_and(|mode| *mode != 0);
        let Some(level) = document.failure_condition_level.located().filter(|level| *level.value == 0) else {
            continue;
        };
        if in_maintenance {
            continue;
        }
        let name = &survey.resources[resource].name.value;
        let message = format!(
            "the cluster never restarts `{name}` or fails it over when it fails, because its FailureConditionLevel is 0"
        );
        findings
            .report(name, level.place, message)
            .help("set FailureConditionLevel back to 3 (the default) after the maintenance")
            .suggest(Edit::number(EstateTable::Listed("resource", resource), "failure-condition-level", 3));
    }
}

fn check_restart_action(survey: &Survey, findings: &mut Findings<'_>) {
    for kind in [ResourceType::SqlServer, ResourceType::AvailabilityGroup] {
        for resource in survey.resources_of_type(kind) {
            report_restart_action(survey, resource, 2, findings);
        }
    }
}
