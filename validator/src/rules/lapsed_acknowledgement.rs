//! SYN012: an acknowledgement should have a reason and should not have expired.

use crate::finding::codes::SYN012;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN012.code,
    name: "lapsed-acknowledgement",
    severity: SYN012.severity,
    summary: "an acknowledgement should have a reason and should not have expired",
    grade: SYN012.grade,
    sources: SYN012.sources,
    page: include_str!("lapsed_acknowledgement.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
