//! SYN010: a registry export must have the format that `reg export` writes. Reported by the readers.

use crate::finding::codes::SYN010;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN010.code,
    name: "registry-export-syntax",
    severity: SYN010.severity,
    summary: "a registry export must have the format that `reg export` writes",
    grade: SYN010.grade,
    sources: SYN010.sources,
    page: include_str!("registry_export_syntax.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
