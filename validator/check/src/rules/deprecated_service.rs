//! SSIS034: new designs should not need the SSIS service, which SQL Server 2025 deprecates.

use callboard_sim::model::version::SqlVersion;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "SSIS034",
    name: "deprecated-service",
    severity: Severity::Info,
    subject: Resource,
    summary: "new designs should not need the SSIS service, which SQL Server 2025 deprecates",
    grade: Grade::Documented,
    sources: &["ssis:D-18"],
    page: include_str!("deprecated_service.md"),
    harm: HarmDemonstration::None("the service still works"),
    checks: &[Check::Estate(check_ssis_deprecation)],
    effect: None,
};

fn check_ssis_deprecation(survey: &Survey, findings: &mut Findings<'_>) {
    let is_deprecated = |resource: &usize| survey.intended_version(*resource) == Some(SqlVersion::Sql2025);
    for resource in survey.ssis_resources().into_iter().filter(is_deprecated) {
        let name = &survey.resources[resource].name;
        let message =
            format!("`{}` runs the SSIS service, which is deprecated in SQL Server 2025", name.value);
        let service = survey.service_name(resource).map_or(name.place, |service| service.place);
        findings
            .report(&name.value, service, message)
            .help("plan to move the packages to SSISDB, or to run them without the service");
    }
}
