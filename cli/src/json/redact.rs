//! `redact/1`.

use callboard_validator::redact::Redaction;
use schemars::JsonSchema;
use serde::Serialize;

/// What `redact` wrote. It has no name from the estate.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct RedactV1 {
    /// `redact/1`.
    pub(crate) schema: &'static str,
    /// The folder of the copy.
    pub(crate) folder: String,
    /// The files in it.
    pub(crate) files: Vec<String>,
    /// The file that translates an answer back.
    pub(crate) private_list: String,
    /// How many names it has.
    pub(crate) replaced: usize,
    /// How many findings the original has.
    pub(crate) findings: usize,
    /// The rules whose findings differ in the copy.
    pub(crate) rules_that_differ: Vec<&'static str>,
    /// Whether the names sort as in the original, which decides ties in a run.
    pub(crate) same_order: bool,
}

impl RedactV1 {
    pub(crate) fn of(redaction: &Redaction, folder: String, private_list: String) -> RedactV1 {
        RedactV1 {
            schema: "redact/1",
            folder,
            files: redaction.files.0.keys().cloned().collect(),
            private_list,
            replaced: redaction.private_list.replacements.len(),
            findings: redaction.likeness.findings,
            rules_that_differ: redaction.likeness.rules_that_differ.clone(),
            same_order: redaction.likeness.has_same_order,
        }
    }
}
