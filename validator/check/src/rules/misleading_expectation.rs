//! EXP002: an expected state should not hide an outage.

use callboard_sim::model::expectation::Subject;
use callboard_sim::verdict::expectations::{Blindness, MisleadingExpectation, find_misleading};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule, ScenarioWithRun};
use crate::syntax::to_toml_string;

pub(super) static RULE: Rule = rule! {
    code: "EXP002",
    name: "misleading-expectation",
    severity: Severity::Warning,
    subject: Other,
    summary: "an expected state should not hide an outage",
    grade: Grade::Documented,
    sources: &["format"],
    page: include_str!("misleading_expectation.md"),
    harm: HarmDemonstration::None("the problem is in the test, not in the cluster"),
    checks: &[Check::Rehearsal(check_expectations)],
    effect: None,
};

fn check_expectations(rehearsed: &ScenarioWithRun<'_>, findings: &mut Findings<'_>) {
    for MisleadingExpectation { number, expected, blindness } in find_misleading(rehearsed.scenario) {
        let name = expected.subject.name(&rehearsed.scenario.estate);
        let why = match blindness {
            Blindness::BeforeFault(at) => {
                format!("before the first fault, which comes at {}", at.human_readable())
            }
            Blindness::BeforeOutage(at) => {
                format!("before `{name}` stops working at {}", at.human_readable())
            }
            Blindness::NotWorking { from, to } => format!(
                "although `{name}` is not working from {} to {}",
                from.human_readable(),
                to.map_or("the end".to_owned(), |to| to.human_readable())
            ),
        };
        let object = to_toml_string(if matches!(expected.subject, Subject::Node(_)) { "ROLE" } else { name });
        let place = rehearsed.expectation_places.get(number).copied();
        findings.report(name, place, format!("`{}` is met {why}", expected.text)).help(format!(
            "to limit an outage, expect `downtime = [{{ object = {object}, at-most = \"60s\" }}]`; if you test \
             this state on purpose, add `tolerate = [\"EXP002\"]`"
        ));
    }
}
