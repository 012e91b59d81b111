//! Default metadata of findings, and the `SYN` rules that are reported while files are parsed.

use super::{Grade, Severity};

/// The metadata that a finding inherits from its rule.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Code {
    pub(crate) code: &'static str,
    pub(crate) severity: Severity,
    pub(crate) grade: Grade,
    pub(crate) sources: &'static [&'static str],
}

impl Code {
    const fn syntax_rule(code: &'static str, severity: Severity) -> Code {
        Code { code, severity, grade: Grade::Documented, sources: &["format"] }
    }
}

pub(crate) const SYN001: Code = Code::syntax_rule("SYN001", Severity::Error);
pub(crate) const SYN002: Code = Code::syntax_rule("SYN002", Severity::Error);
pub(crate) const SYN003: Code =
    Code { sources: &["format", "wsfc:W-HP-02"], ..Code::syntax_rule("SYN003", Severity::Error) };
pub(crate) const SYN004: Code = Code::syntax_rule("SYN004", Severity::Error);
pub(crate) const SYN005: Code = Code::syntax_rule("SYN005", Severity::Error);
pub(crate) const SYN006: Code = Code::syntax_rule("SYN006", Severity::Error);
pub(crate) const SYN007: Code = Code::syntax_rule("SYN007", Severity::Error);
pub(crate) const SYN008: Code = Code::syntax_rule("SYN008", Severity::Error);
pub(crate) const SYN010: Code = Code::syntax_rule("SYN010", Severity::Error);
pub(crate) const SYN011: Code = Code {
    sources: &["wsfc:W-START-01", "wsfc:W-START-09", "wsfc:W-PLC-11", "wsfc:W-PLC-12"],
    ..Code::syntax_rule("SYN011", Severity::Warning)
};
pub(crate) const SYN012: Code = Code::syntax_rule("SYN012", Severity::Warning);

/// The rules that are reported while files are parsed.
const SYNTAX_RULES: [Code; 11] =
    [SYN001, SYN002, SYN003, SYN004, SYN005, SYN006, SYN007, SYN008, SYN010, SYN011, SYN012];

/// Looks up the metadata of a `SYN` rule.
///
/// # Panics
///
/// If `code` is not one of the rules that are reported while files are parsed.
pub(crate) fn of(code: &str) -> Code {
    let known = SYNTAX_RULES.into_iter().find(|known| known.code.eq_ignore_ascii_case(code));
    known.expect("readers report under codes of their own")
}
