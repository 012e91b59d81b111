//! SYN008: files must stay within callboard's size limits. Reported while the files are read.

use crate::finding::codes::SYN008;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN008.rule_code,
    name: "oversized-file",
    severity: SYN008.severity,
    subject: Other,
    summary: "files must stay within callboard's size limits",
    grade: SYN008.evidence_grade,
    sources: SYN008.documentation_ids,
    page: include_str!("oversized_file.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
    implies: [UnreadableFile],
};
