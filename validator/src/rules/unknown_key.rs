//! SYN002: a file must use only known keys. Reported by the readers.

use crate::finding::codes::SYN002;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN002.code,
    name: "unknown-key",
    severity: SYN002.severity,
    summary: "a file must use only known keys",
    grade: SYN002.grade,
    sources: SYN002.sources,
    page: include_str!("unknown_key.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
