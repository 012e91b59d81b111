//! SSIS004: the SSIS resource must have the type `Generic Service`.

use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS004",
    name: "wrong-resource-type",
    severity: Severity::Error,
    subject: Resource,
    summary: "the SSIS resource must have the type `Generic Service`",
    grade: Grade::Documented,
    sources: &["seed:055", "seed:075", "ssis:S-04"],
    page: include_str!("wrong_resource_type.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/wrong-resource-type.toml"),
    checks: &[Check::Estate(check_ssis_resource_type)],
    effect: ServiceNotRun,
    // Such a resource names no service.
    hides: ["SSIS009"],
    needs: [("type", SameRole)],
};

fn check_ssis_resource_type(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let facts = &survey.resources[resource];
        let Some(kind) = survey.document.resource[resource].value.kind.located() else { continue };
        if facts.kind == ResourceType::GenericService {
            continue;
        }
        let message = format!(
            "`{}` has the type `{}`, but only a `Generic Service` can run the SSIS service",
            facts.name.value, kind.value
        );
        let is_named = survey.service_name(resource).is_some();
        findings
            .report(&facts.name.value, kind.place, message)
            .help("delete the resource, and create it again as a `Generic Service`")
            .suggest(
                is_named
                    .then(|| Edit::set_resource_key(resource, "type", ResourceType::GenericService.name())),
            );
    }
}
