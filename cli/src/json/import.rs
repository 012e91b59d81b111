//! The JSON output of `import`, schema `import/1`.

use callboard_validator::import::{ESTATE, Imported, Note};
use schemars::JsonSchema;
use serde::Serialize;

/// The files that `import` read and wrote, with its findings.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct ImportV1 {
    /// Always `import/1`.
    pub(crate) schema: &'static str,
    /// The estate that was written; null if the files describe no cluster.
    pub(crate) estate: Option<String>,
    /// The scenarios of recorded failovers.
    pub(crate) scenarios: Vec<String>,
    /// Each input file with its format.
    pub(crate) files: Vec<NoteV1>,
    /// Unhealthy states of the cluster, and problems with the files.
    pub(crate) findings: Vec<NoteV1>,
    /// The keys that are unknown anywhere in the estate.
    pub(crate) unknown: Vec<String>,
    /// Items that are in a file but not in the estate.
    pub(crate) not_understood: Vec<NoteV1>,
}

/// A message about a place in a file.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct NoteV1 {
    /// The place, as `file` or `file:line`.
    pub(crate) place: String,
    /// The message.
    pub(crate) text: String,
}

impl ImportV1 {
    /// Builds the output. `path` maps the name of a generated file to its path on disk.
    pub(crate) fn of(imported: &Imported, path: &dyn Fn(&str) -> String) -> ImportV1 {
        let notes = |notes: &[Note]| {
            notes.iter().map(|note| NoteV1 { place: note.place.clone(), text: note.text.clone() }).collect()
        };
        ImportV1 {
            schema: "import/1",
            estate: imported.files.0.contains_key(ESTATE).then(|| path(ESTATE)),
            scenarios: imported.scenarios.iter().map(|name| path(name)).collect(),
            files: imported
                .formats
                .iter()
                .map(|(name, format)| NoteV1 { place: name.clone(), text: (*format).to_owned() })
                .collect(),
            findings: notes(&imported.notes.findings),
            unknown: imported.unknown.iter().cloned().collect(),
            not_understood: notes(&imported.notes.not_understood),
        }
    }
}
