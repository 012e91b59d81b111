//! SSIS009: the SSIS resource must use the service name of the installed release.

use callboard_sim::model::version::ssis_versions_of_service;

use super::version_skew::is_from_page;
use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS009",
    name: "foreign-service-name",
    severity: Severity::Error,
    subject: Resource,
    summary: "the SSIS resource must use the service name of the installed release",
    grade: Grade::Documented,
    sources: &["seed:062", "seed:076", "tension:T3", "ssis:S-05"],
    page: include_str!("foreign_service_name.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/installation/s16-words-of-another-release.toml"),
    checks: &[Check::Estate(check_ssis_service_name)],
    effect: NoStart,
    // It checks the service that the resource names.
    hides: ["SSIS023"],
    needs: [("service-name", SameResource)],
};

fn check_ssis_service_name(survey: &Survey, findings: &mut Findings<'_>) {
    let is_service = |resource: &usize| survey.resources[*resource].kind == ResourceType::GenericService;
    for resource in survey.ssis_resources().into_iter().filter(is_service) {
        let facts = &survey.resources[resource];
        let Some(profile) = survey.profile_for(resource) else {
            findings.not_checked(
                &facts.name.value,
                SkipReason::Unknown,
                "the SQL Server release is not known",
            );
            continue;
        };
        let Some(name) = survey.service_name(resource) else {
            let message = format!("`{}` has no `service-name`, so it cannot start SSIS", facts.name.value);
            findings
                .report(&facts.name.value, facts.name.place, message)
                .help(format!("set `service-name` to `{}`", profile.service_name))
                .suggest(Edit::set_resource_key(resource, "service-name", profile.service_name));
            continue;
        };
        if same_name(name.value, profile.service_name) {
            continue;
        }
        let message = format!(
            "the SSIS resource has the service name `{}`, but the service of this version is `{}`",
            name.value, profile.service_name
        );
        let of_other = ssis_versions_of_service(name.value).next();
        let whose = of_other.map_or(String::new(), |version| {
            format!("; `{}` is the service of SQL Server {version}", name.value)
        });
        findings
            .report(&facts.name.value, name.place, message)
            .help(format!("set `service-name` to `{}`{whose}", profile.service_name))
            .blame_outdated_page(is_from_page(name.value).then_some(name.place))
            .suggest(Edit::set_resource_key(resource, "service-name", profile.service_name));
    }
}
