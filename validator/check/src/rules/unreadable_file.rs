//! SYN007: every file that is referred to must be readable. Reported while the files are read.

use crate::finding::codes::SYN007;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN007.rule_code,
    name: "unreadable-file",
    severity: SYN007.severity,
    subject: Other,
    summary: "every file that is referred to must be readable",
    grade: SYN007.evidence_grade,
    sources: SYN007.documentation_ids,
    page: include_str!("unreadable_file.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
    implies: [UnreadableFile],
};
