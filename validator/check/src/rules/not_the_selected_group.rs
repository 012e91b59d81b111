//! SSIS024: the SSIS resource must be in the role that `[ssis] group` names.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "SSIS024",
    name: "not-the-selected-group",
    severity: Severity::Error,
    subject: Resource,
    summary: "the SSIS resource must be in the role that `[ssis] group` names",
    grade: Grade::Documented,
    sources: &["seed:029", "seed:050", "seed:056", "ssis:S-06"],
    page: include_str!("not_the_selected_group.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/not-the-selected-group.toml"),
    checks: &[Check::Estate(check_ssis_role)],
    effect: None,
};

fn check_ssis_role(survey: &Survey, findings: &mut Findings<'_>) {
    let Some(selected) = survey.document.ssis.group.located() else { return };
    let Some(group) = survey.group(selected.value) else { return };
    let resources = survey.ssis_resources();
    if resources.iter().any(|resource| survey.resources[*resource].group == Some(group)) {
        return;
    }
    for resource in resources {
        let name = &survey.resources[resource].name.value;
        let message = format!(
            "`{name}` is in role `{}`, but `[ssis] group` names `{}`",
            survey.group_name(resource),
            survey.groups[group].name.value
        );
        findings
            .report(name, survey.place_of_group(resource), message)
            .help("move the resource to that role, or correct `[ssis] group`")
            .add_related(selected.place, "the intended role");
    }
}
