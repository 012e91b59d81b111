//! SYN010: a registry export must have the format that `reg export` writes. Reported while the files are
//! read.

use crate::finding::codes::SYN010;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN010.rule_code,
    name: "registry-export-syntax",
    severity: SYN010.severity,
    subject: Other,
    summary: "a registry export must have the format that `reg export` writes",
    grade: SYN010.evidence_grade,
    sources: SYN010.documentation_ids,
    page: include_str!("registry_export_syntax.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
    implies: [DoubtfulInput],
};
