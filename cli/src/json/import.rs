//! `import/1`.

use callboard_validator::import::{ESTATE, Imported, Note};
use schemars::JsonSchema;
use serde::Serialize;

/// What `import` read and wrote.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct ImportV1 {
    /// `import/1`.
    pub(crate) schema: &'static str,
    /// The estate that was written; null if the files describe no cluster.
    pub(crate) estate: Option<String>,
    /// The scenarios of recorded failovers.
    pub(crate) scenarios: Vec<String>,
    /// Each file, and what it is.
    pub(crate) files: Vec<NoteV1>,
    /// States that were not healthy, and disagreements.
    pub(crate) findings: Vec<NoteV1>,
    /// The keys that are unknown anywhere in the estate.
    pub(crate) unknown: Vec<String>,
    /// What is in a file and not in the estate.
    pub(crate) not_understood: Vec<NoteV1>,
}

/// Something that is said of a file.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct NoteV1 {
    /// `file` or `file:line`.
    pub(crate) place: String,
    /// What.
    pub(crate) text: String,
}

impl ImportV1 {
    /// `path` gives the path of a file that was written.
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
