//! SYN006: every name must refer to something that exists. Reported by the readers.

use crate::finding::codes::SYN006;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN006.code,
    name: "unknown-name",
    severity: SYN006.severity,
    summary: "every name must refer to something that exists",
    grade: SYN006.grade,
    sources: SYN006.sources,
    page: include_str!("unknown_name.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
