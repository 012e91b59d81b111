//! SYN008: files must stay within callboard's size limits. Reported by the readers.

use crate::finding::codes::SYN008;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN008.code,
    name: "oversized-file",
    severity: SYN008.severity,
    summary: "files must stay within callboard's size limits",
    grade: SYN008.grade,
    sources: SYN008.sources,
    page: include_str!("oversized_file.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
