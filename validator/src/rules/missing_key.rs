//! SYN005: every required key must be present. Reported by the readers.

use crate::finding::codes::SYN005;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN005.code,
    name: "missing-key",
    severity: SYN005.severity,
    summary: "every required key must be present",
    grade: SYN005.grade,
    sources: SYN005.sources,
    page: include_str!("missing_key.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
