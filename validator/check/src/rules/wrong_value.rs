//! SYN003: every value must have the type and range that its key allows. Reported while the files are read.

use crate::finding::codes::SYN003;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN003.rule_code,
    name: "wrong-value",
    severity: SYN003.severity,
    subject: Other,
    summary: "every value must have the type and range that its key allows",
    grade: SYN003.evidence_grade,
    sources: SYN003.documentation_ids,
    page: include_str!("wrong_value.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
    implies: [DoubtfulInput],
};
