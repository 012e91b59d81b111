//! SYN006: every name must refer to something that exists. Reported while the files are read.

use crate::finding::codes::SYN006;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN006.rule_code,
    name: "unknown-name",
    severity: SYN006.severity,
    subject: Other,
    summary: "every name must refer to something that exists",
    grade: SYN006.evidence_grade,
    sources: SYN006.documentation_ids,
    page: include_str!("unknown_name.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
    implies: [DoubtfulInput],
};
