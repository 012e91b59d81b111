//! EXP001: a run must meet the expectations of its scenario. Reported when a finished run is checked against
//! them.

use crate::finding::{Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: "EXP001",
    name: "failed-expectation",
    severity: Severity::Error,
    subject: Other,
    summary: "a run must meet the expectations of its scenario",
    grade: Grade::Documented,
    sources: &["format"],
    page: include_str!("failed_expectation.md"),
    harm: HarmDemonstration::None("the failed run already shows the problem"),
    checks: &[Check::Reading],
    effect: None,
};
