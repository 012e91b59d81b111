//! SYN004: a file must be text in UTF-8 or UTF-16. Reported while the files are read.

use crate::finding::codes::SYN004;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN004.rule_code,
    name: "undecodable-bytes",
    severity: SYN004.severity,
    subject: Other,
    summary: "a file must be text in UTF-8 or UTF-16",
    grade: SYN004.evidence_grade,
    sources: SYN004.documentation_ids,
    page: include_str!("undecodable_bytes.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
    implies: [UnreadableFile],
};
