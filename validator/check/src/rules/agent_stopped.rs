//! CLU075: SQL Server Agent should run on every replica where it starts automatically.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU075",
    name: "agent-stopped",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SQL Server Agent should run on every replica where it starts automatically",
    grade: Grade::Derived,
    sources: &["start:T-06"],
    page: include_str!("agent_stopped.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode, BreaksFailover],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "has a replica that runs no jobs", |kind, _| {
        kind == FlawKind::AgentStopped
    });
}
