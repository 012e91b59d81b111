//! SSIS001: SSIS should run outside the cluster, as Microsoft recommends.

use crate::finding::{ACCEPT_IT, Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "SSIS001",
    name: "clustered-ssis-service",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SSIS should run outside the cluster, as Microsoft recommends",
    grade: Grade::Documented,
    sources: &["seed:005", "seed:006", "ssis:S-01"],
    page: include_str!("clustered_ssis_service.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/failover/s01-same-group-failover.toml"),
    checks: &[Check::Estate(check_ssis_is_clustered)],
    effect: None,
};

fn check_ssis_is_clustered(survey: &Survey, findings: &mut Findings<'_>) {
    let ssis = survey.ssis_resources();
    if ssis.is_empty() {
        findings.not_checked("ssis", SkipReason::NotApplicable, "no resource runs the SSIS service");
    }
    for resource in ssis {
        let name = &survey.resources[resource].name;
        let message = format!(
            "Integration Services is clustered (resource `{}`), which Microsoft does not recommend",
            name.value
        );
        findings
            .report(&name.value, name.place, message)
            .help(format!("weigh the three layouts with `callboard compare`, or {ACCEPT_IT}"));
    }
}
