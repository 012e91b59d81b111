//! CLU011: every node, role, resource and client must have a unique name.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU011",
    name: "ambiguous-name",
    severity: Severity::Error,
    subject: Other,
    summary: "every node, role, resource and client must have a unique name",
    grade: Grade::Documented,
    sources: &["seed:054"],
    page: include_str!("ambiguous_name.md"),
    harm: HarmDemonstration::Scenario("scenarios/failures-and-recovery/a-resource-without-a-name.toml"),
    checks: &[Check::Estate(check_unique_names)],
    effect: None,
};

fn check_unique_names(survey: &Survey, findings: &mut Findings<'_>) {
    for problem in &survey.name_problems {
        match problem.first {
            None => {
                let message = format!("a {} has no name", problem.kind);
                findings.report(problem.kind, problem.place, message).help("add `name = \"...\"`");
            }
            Some(first) => {
                let message =
                    format!("two {}s are named `{}` (Windows ignores case)", problem.kind, problem.name);
                findings
                    .report(&problem.name, problem.place, message)
                    .help("rename one of them")
                    .add_related(first, "the first one");
            }
        }
    }
}
