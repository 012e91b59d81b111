//! An estate that is read once, and validated in many states.

use std::collections::BTreeMap;

use super::{validate_document, validate_survey};
use crate::document::estate::EstateDocument;
use crate::finding::Report;
use crate::reader::{Reader, size};
use crate::source::SourceId;
use crate::source::files::{Files, MemoryFiles};
use crate::survey::Survey;

static NO_FILES: MemoryFiles = MemoryFiles(BTreeMap::new());

/// The part of a validation that does not depend on where and whether things run.
pub struct ReusableEstate {
    /// The sources and findings up to `stage`.
    reader: Reader<'static>,
    stage: Stage,
}

enum Stage {
    Decoded(Box<EstateDocument>, SourceId),
    Surveyed(Box<Survey>),
}

impl ReusableEstate {
    /// Returns `None` unless the file is deserialized without any finding.
    pub fn read(files: &dyn Files, name: &str) -> Option<ReusableEstate> {
        let mut reader = Reader::new(files);
        let source = reader.load_text(name, None)?;
        let tree = reader.load_toml(name, None).filter(|tree| size::check_estate_size(tree, &mut reader))?;
        let document: EstateDocument = reader.deserialize_document(tree);
        if reader.findings.any_finding_matches(|_| true) {
            return None;
        }
        let stage = if Survey::can_refresh_states(&document) {
            Stage::Surveyed(Box::new(Survey::build(document, source, &mut reader)))
        } else {
            Stage::Decoded(Box::new(document), source)
        };
        Some(ReusableEstate { reader: reader.continue_with(&NO_FILES), stage })
    }

    /// Returns the document, in which only states, owner nodes and the modes of replicas may be changed.
    pub fn document_mut(&mut self) -> &mut EstateDocument {
        match &mut self.stage {
            Stage::Decoded(document, _) => document,
            Stage::Surveyed(survey) => &mut survey.document,
        }
    }

    /// Does the rest of what [`estate`](super::estate) does. The files must be those that were read.
    pub fn validate(&mut self, files: &dyn Files) -> Report {
        let mut reader = self.reader.continue_with(files);
        match &mut self.stage {
            Stage::Decoded(document, source) => validate_document(reader, *source, (**document).clone()),
            Stage::Surveyed(survey) => {
                survey.refresh_states(&mut reader);
                validate_survey(reader, survey)
            }
        }
    }
}
