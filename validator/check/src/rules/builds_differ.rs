//! CLU069: all nodes of an instance or group should have the same build of SQL Server.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU069",
    name: "builds-differ",
    severity: Severity::Warning,
    subject: Resource,
    summary: "all nodes of an instance or group should have the same build of SQL Server",
    grade: Grade::Derived,
    sources: &["start:T-22"],
    page: include_str!("builds_differ.md"),
    harm: HarmDemonstration::None("upgrade scripts are not simulated; `what-if` names the build"),
    checks: &[Check::Estate(check)],
    effect: None,
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "has mixed builds", |kind, _| {
        matches!(kind, FlawKind::OlderBuild | FlawKind::NewerBuild | FlawKind::NewerVersion)
    });
}
