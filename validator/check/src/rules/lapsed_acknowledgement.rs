//! SYN012: a user's acknowledgement (suppression) of a finding should have a reason and should not have
//! expired.

use crate::finding::codes::SYN012;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN012.rule_code,
    name: "lapsed-acknowledgement",
    severity: SYN012.severity,
    subject: Other,
    summary: "an acknowledgement should have a reason and should not have expired",
    grade: SYN012.evidence_grade,
    sources: SYN012.documentation_ids,
    page: include_str!("lapsed_acknowledgement.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
};
