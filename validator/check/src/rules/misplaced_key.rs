//! SYN013: a resource should have only the keys of its type. Reported while the files are read.

use crate::finding::codes::SYN013;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN013.rule_code,
    name: "misplaced-key",
    severity: SYN013.severity,
    subject: Other,
    summary: "a resource should have only the keys of its type",
    grade: SYN013.evidence_grade,
    sources: SYN013.documentation_ids,
    page: include_str!("misplaced_key.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
};
