//! SYN001: the file must be valid TOML. Reported while the files are read.

use crate::finding::codes::SYN001;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN001.rule_code,
    name: "toml-syntax",
    severity: SYN001.severity,
    subject: Other,
    summary: "the file must be valid TOML",
    grade: SYN001.evidence_grade,
    sources: SYN001.documentation_ids,
    page: include_str!("toml_syntax.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
    implies: [UnreadableFile],
};
