//! CLU041: the data exported from a real cluster should be readable, consistent, and show no fault.

use crate::finding::{Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};

#[doc(hidden)]
pub static RULE: Rule = rule! {
    code: "CLU041",
    name: "problem-in-export",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the exports of a cluster should be readable, agree, and show no fault",
    grade: Grade::Derived,
    sources: &["wsfc:W-NODE-02"],
    page: include_str!("problem_in_export.md"),
    harm: HarmDemonstration::None(
        "it is a state of the cluster; `what-if` shows what one more failure would cost",
    ),
    checks: &[Check::Import],
    effect: None,
};
