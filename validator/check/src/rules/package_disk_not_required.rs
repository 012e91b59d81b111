//! SSIS007: SSIS must depend on the disks that hold its packages and its configuration file.

use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "SSIS007",
    name: "package-disk-not-required",
    severity: Severity::Error,
    subject: Resource,
    summary: "SSIS must depend on the disks that hold its packages and its configuration file",
    grade: Grade::Documented,
    sources: &["seed:060", "ssis:S-09"],
    page: include_str!("package_disk_not_required.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/dependencies/s06-package-disk-not-required.toml"),
    checks: &[Check::Estate(check_ssis_disk_dependencies)],
    effect: WrongConfiguration,
    implies: [ShowsAtFailover],
    needs: [("depends-on", SameRole)],
};

fn check_ssis_disk_dependencies(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        if !survey.dependencies_are_known(resource) {
            let name = &survey.resources[resource].name.value;
            findings.not_checked(name, SkipReason::Unknown, "its dependencies are invalid (CLU001)");
            continue;
        }
        let facts = &survey.resources[resource];
        for (disk, what) in survey.needed_disks(resource) {
            if !survey.shares_group(disk, resource) || survey.requires(resource, disk) {
                continue;
            }
            let provider = &survey.resources[disk].name;
            let message = format!(
                "`{}` can start before `{}`, which holds its {what}",
                facts.name.value, provider.value
            );
            let place =
                survey.document.resource[resource].value.depends_on.place().unwrap_or(facts.name.place);
            findings
                .report(&facts.name.value, place, message)
                .about(&provider.value)
                .help(format!("add `{}` to the dependencies of SSIS", provider.value))
                .suggest_dependency(survey, resource, disk)
                .add_related(provider.place, "must be online first");
        }
    }
}
