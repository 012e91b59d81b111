//! SYN003: every value must have the type and range that its key allows. Reported by the readers.

use crate::finding::codes::SYN003;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN003.code,
    name: "wrong-value",
    severity: SYN003.severity,
    summary: "every value must have the type and range that its key allows",
    grade: SYN003.grade,
    sources: SYN003.sources,
    page: include_str!("wrong_value.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
