//! SYN002: a file must use only known keys. Reported while the files are read.

use crate::finding::codes::SYN002;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN002.rule_code,
    name: "unknown-key",
    severity: SYN002.severity,
    subject: Other,
    summary: "a file must use only known keys",
    grade: SYN002.evidence_grade,
    sources: SYN002.documentation_ids,
    page: include_str!("unknown_key.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
};
