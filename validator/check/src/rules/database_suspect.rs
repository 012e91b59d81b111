//! CLU079: every database should be usable on the primary.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU079",
    name: "database-suspect",
    severity: Severity::Warning,
    subject: Resource,
    summary: "every database should be usable on the primary",
    grade: Grade::Derived,
    sources: &["start:T-51"],
    page: include_str!("database_suspect.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode, BreaksFailover],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "has a database that clients cannot use", |kind, _| {
        kind == FlawKind::DatabaseSuspect
    });
}
