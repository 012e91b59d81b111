//! SYN011: a file should use only features of its Windows Server release. Reported by the readers.

use crate::finding::codes::SYN011;
use crate::rules::rule::{Check, Harm, Rule};

pub(super) static RULE: Rule = Rule {
    code: SYN011.code,
    name: "later-release",
    severity: SYN011.severity,
    summary: "a file should use only features of its Windows Server release",
    grade: SYN011.grade,
    sources: SYN011.sources,
    page: include_str!("later_release.md"),
    harm: Harm::None("the finding is about the file, not the cluster"),
    checks: &[Check::Reading],
};
