//! `redact/1`: the JSON output of `redact`.

use callboard_validator::redact::Redaction;
use schemars::JsonSchema;
use serde::Serialize;

/// A summary of the redacted copy. It contains no names from the estate.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "RedactV1")]
pub(crate) struct RedactionSummaryV1 {
    /// The format identifier, always `redact/1`.
    pub(crate) schema: &'static str,
    /// The folder of the redacted copy.
    pub(crate) folder: String,
    /// The names of the files in the redacted copy.
    pub(crate) files: Vec<String>,
    /// The path of the private file that maps the replacement names back to the originals.
    pub(crate) private_list: String,
    /// The number of names that were replaced.
    pub(crate) replaced: usize,
    /// The number of findings in the original estate.
    pub(crate) findings: usize,
    /// The validation rules whose findings differ between the original estate and the redacted copy.
    pub(crate) rules_that_differ: Vec<&'static str>,
    /// Whether the anonymized names sort like the original ones. That order breaks ties in a simulation.
    pub(crate) same_order: bool,
}

impl RedactionSummaryV1 {
    pub(crate) fn from_redaction(
        redaction: &Redaction,
        folder: String,
        private_list: String,
    ) -> RedactionSummaryV1 {
        RedactionSummaryV1 {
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
