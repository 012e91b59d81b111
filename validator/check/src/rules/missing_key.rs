//! SYN005: every required key must be present. Reported while the files are read.

use crate::finding::codes::SYN005;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN005.rule_code,
    name: "missing-key",
    severity: SYN005.severity,
    subject: Other,
    summary: "every required key must be present",
    grade: SYN005.evidence_grade,
    sources: SYN005.documentation_ids,
    page: include_str!("missing_key.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
};
