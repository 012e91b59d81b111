//! SYN004: a file must be text in UTF-8 or UTF-16. Reported by the readers.

use crate::finding::codes::SYN004;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN004.code,
    name: "undecodable-bytes",
    severity: SYN004.severity,
    summary: "a file must be text in UTF-8 or UTF-16",
    grade: SYN004.grade,
    sources: SYN004.sources,
    page: include_str!("undecodable_bytes.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
