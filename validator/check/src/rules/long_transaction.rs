//! CLU080: no long transaction should be open at a planned failover.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU080",
    name: "long-transaction",
    severity: Severity::Warning,
    subject: Resource,
    summary: "no long transaction should be open at a planned failover",
    grade: Grade::Derived,
    sources: &["start:T-51"],
    page: include_str!("long_transaction.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "should not fail over now", |kind, _| kind == FlawKind::LongTransaction);
}
