//! The JSON output of `import`, schema `import/1`.

use callboard_validator::import::{ESTATE_FILE_NAME, Imported, Note};
use schemars::JsonSchema;
use serde::Serialize;

/// The files that `import` read and wrote, with its findings.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct ImportV1 {
    /// The format identifier, always `import/1`.
    pub(crate) schema: &'static str,
    /// The path of the estate that was written; null if the files describe no cluster.
    pub(crate) estate: Option<String>,
    /// The paths of the scenarios that were written for recorded failovers.
    pub(crate) scenarios: Vec<String>,
    /// Each input file with its format.
    pub(crate) files: Vec<ImportNoteV1>,
    /// Unhealthy states of the cluster, and problems with the files.
    pub(crate) findings: Vec<ImportNoteV1>,
    /// The estate keys whose value the exports do not give for at least one object.
    pub(crate) unknown: Vec<String>,
    /// The items of the input files that could not be converted into the estate file.
    pub(crate) not_understood: Vec<ImportNoteV1>,
}

/// A message of `import` about a place in an input file.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "NoteV1")]
pub(crate) struct ImportNoteV1 {
    /// The place that the message is about, as `file` or `file:line`.
    pub(crate) place: String,
    /// The text of the message.
    pub(crate) text: String,
}

impl ImportV1 {
    /// Converts the result of an import to JSON. `path` maps the name of a generated file to its path on
    /// disk.
    pub(crate) fn from_import(imported: &Imported, path: &dyn Fn(&str) -> String) -> ImportV1 {
        let notes = |notes: &[Note]| {
            notes
                .iter()
                .map(|note| ImportNoteV1 { place: note.place.clone(), text: note.text.clone() })
                .collect()
        };
        ImportV1 {
            schema: "import/1",
            estate: imported.files.0.contains_key(ESTATE_FILE_NAME).then(|| path(ESTATE_FILE_NAME)),
            scenarios: imported.scenarios.iter().map(|name| path(name)).collect(),
            files: imported
                .formats
                .iter()
                .map(|(name, format)| ImportNoteV1 { place: name.clone(), text: (*format).to_owned() })
                .collect(),
            findings: notes(&imported.notes.findings),
            unknown: imported.unknown.iter().cloned().collect(),
            not_understood: notes(&imported.notes.not_understood),
        }
    }
}
