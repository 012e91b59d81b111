//! Default metadata of findings, and the `SYN` rules that are reported while files are parsed.

use super::{Grade, Severity, Subject};

/// The metadata that a finding inherits from its rule.
#[derive(Debug, Clone, Copy)]
pub(crate) struct FindingRuleMetadata {
    pub(crate) rule_code: &'static str,
    pub(crate) severity: Severity,
    pub(crate) subject: Subject,
    pub(crate) evidence_grade: Grade,
    pub(crate) documentation_ids: &'static [&'static str],
}

impl FindingRuleMetadata {
    const fn syntax_rule(code: &'static str, severity: Severity) -> FindingRuleMetadata {
        FindingRuleMetadata {
            rule_code: code,
            severity,
            subject: Subject::Other,
            evidence_grade: Grade::Documented,
            documentation_ids: &["format"],
        }
    }
}

pub(crate) const SYN001: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN001", Severity::Error);
pub(crate) const SYN002: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN002", Severity::Error);
pub(crate) const SYN003: FindingRuleMetadata = FindingRuleMetadata {
    documentation_ids: &["format", "wsfc:W-HP-02"],
    ..FindingRuleMetadata::syntax_rule("SYN003", Severity::Error)
};
pub(crate) const SYN004: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN004", Severity::Error);
pub(crate) const SYN005: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN005", Severity::Error);
pub(crate) const SYN006: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN006", Severity::Error);
pub(crate) const SYN007: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN007", Severity::Error);
pub(crate) const SYN008: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN008", Severity::Error);
pub(crate) const SYN010: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN010", Severity::Error);
pub(crate) const SYN011: FindingRuleMetadata = FindingRuleMetadata {
    documentation_ids: &["wsfc:W-START-01", "wsfc:W-START-09", "wsfc:W-PLC-11", "wsfc:W-PLC-12"],
    ..FindingRuleMetadata::syntax_rule("SYN011", Severity::Warning)
};
pub(crate) const SYN012: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN012", Severity::Warning);
pub(crate) const SYN013: FindingRuleMetadata = FindingRuleMetadata::syntax_rule("SYN013", Severity::Warning);

/// The rules that are reported while files are parsed.
const SYNTAX_RULES: [FindingRuleMetadata; 12] =
    [SYN001, SYN002, SYN003, SYN004, SYN005, SYN006, SYN007, SYN008, SYN010, SYN011, SYN012, SYN013];

/// Returns the severity, evidence grade and sources of a syntax rule (code `SYN...`).
///
/// # Panics
///
/// If `code` is not one of the rules that are reported while files are parsed.
pub(crate) fn syntax_rule_defaults(code: &str) -> FindingRuleMetadata {
    let known = SYNTAX_RULES.into_iter().find(|known| known.rule_code.eq_ignore_ascii_case(code));
    known.expect("readers report under codes of their own")
}
