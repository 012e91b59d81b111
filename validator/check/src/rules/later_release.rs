//! SYN011: a file should use only features of its Windows Server release. Reported while the files are read.

use crate::finding::codes::SYN011;
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: SYN011.rule_code,
    name: "later-release",
    severity: SYN011.severity,
    subject: Other,
    summary: "a file should use only features of its Windows Server release",
    grade: SYN011.evidence_grade,
    sources: SYN011.documentation_ids,
    page: include_str!("later_release.md"),
    harm: HarmDemonstration::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
    effect: None,
};
