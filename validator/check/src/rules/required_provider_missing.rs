//! CLU016: a resource must have the dependencies that its type requires.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU016",
    name: "required-provider-missing",
    severity: Severity::Error,
    subject: Resource,
    summary: "a resource must have the dependencies that its type requires",
    grade: Grade::Documented,
    sources: &["wsfc:W-DEP-08", "wsfc:W-NN-01"],
    page: include_str!("required_provider_missing.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/required-provider-missing.toml"),
    checks: &[Check::Estate(check_required_dependencies)],
    effect: NoStart,
    needs: [("depends-on", SameResource), ("type", SameRole)],
};

fn check_required_dependencies(survey: &Survey, findings: &mut Findings<'_>) {
    for (resource, facts) in survey.resources.iter().enumerate() {
        for missing in survey.missing_dependency_types(resource) {
            let name = &facts.name;
            let written = &survey.document.resource[resource].value;
            let kind = written.kind.text().unwrap_or_default();
            let message =
                format!("{kind} `{}` cannot come online, because it depends on no {missing}", name.value);
            let article = if missing.starts_with('I') { "an" } else { "a" };
            let finding = findings
                .report(&name.value, written.depends_on.place().unwrap_or(name.place), message)
                .about(missing)
                .help(format!("add {article} {missing} of the same role to its dependencies"));
            let members = facts.group.into_iter().flat_map(|role| survey.resources_in(role));
            if let [only] =
                Vec::from_iter(members.filter(|one| survey.resources[*one].kind.name() == missing))[..]
            {
                finding.suggest_dependency(survey, resource, only);
            }
        }
    }
}
