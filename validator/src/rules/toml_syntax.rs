//! SYN001: the file must be valid TOML. Reported by the readers.

use crate::finding::codes::SYN001;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN001.code,
    name: "toml-syntax",
    severity: SYN001.severity,
    summary: "the file must be valid TOML",
    grade: SYN001.grade,
    sources: SYN001.sources,
    page: include_str!("toml_syntax.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
