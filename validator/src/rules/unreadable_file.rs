//! SYN007: every file that is referred to must be readable. Reported by the readers.

use crate::finding::codes::SYN007;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN007.code,
    name: "unreadable-file",
    severity: SYN007.severity,
    summary: "every file that is referred to must be readable",
    grade: SYN007.grade,
    sources: SYN007.sources,
    page: include_str!("unreadable_file.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
