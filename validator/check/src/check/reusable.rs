//! An estate that is read once, and then validated in many states or converted with other tables.

use std::collections::BTreeMap;
use std::ops::Range;

use super::{build_model_of, validate_document, validate_survey};
use crate::document::estate::EstateDocument;
use crate::finding::Report;
use crate::reader::{Reader, size};
use crate::source::files::{Files, MemoryFiles};
use crate::source::{Located, SourceId};
use crate::survey::Survey;
use crate::syntax::tree;

static NO_FILES: MemoryFiles = MemoryFiles(BTreeMap::new());

/// An estate whose tables can be replaced without reading the others again.
pub struct DecodedEstate {
    reader: Reader<'static>,
    source: SourceId,
    document: EstateDocument,
}

impl DecodedEstate {
    /// Returns `None` unless the file is deserialized without any finding.
    pub fn read(files: &dyn Files, name: &str) -> Option<DecodedEstate> {
        let mut reader = Reader::new(files);
        let source = reader.load_text(name, None)?;
        let tree = reader.load_toml(name, None).filter(|tree| size::check_estate_size(tree, &mut reader))?;
        let document = reader.deserialize_document(tree);
        let is_clean = !reader.findings.any_finding_matches(|_| true);
        is_clean.then(|| DecodedEstate { reader: reader.continue_with(&NO_FILES), source, document })
    }

    /// Takes over the tables of `text`. Its roles and resources replace those with the same names, and its replicas those
    /// in the range `replicas`. After `None`, the estate is of no further use.
    pub fn replace_tables(&mut self, text: &str, replicas: Range<usize>) -> Option<()> {
        let name = self.reader.sources.get(self.source).name.clone();
        let (tree, complaints) = tree::parse(self.reader.sources.add(name, text), text);
        let new: EstateDocument = self.reader.deserialize_document(tree);
        if !complaints.is_empty() || self.reader.findings.any_finding_matches(|_| true) {
            return None;
        }

        replace_named(&mut self.document.group, new.group, |role| role.name.text())?;
        replace_named(&mut self.document.resource, new.resource, |resource| resource.name.text())?;
        self.document.replica.get(replicas.clone())?;
        self.document.replica.splice(replicas, new.replica);
        Some(())
    }

    /// Does the rest of what [`build_model_without_rules`](super::build_model_without_rules) does. Returns `None` if there
    /// is no model. The files must be those that were read.
    pub fn build_model(&mut self, files: &dyn Files) -> Option<Report> {
        // A survey edits its document, but not the replicas, which are most of it. So those are only lent.
        let replica = std::mem::take(&mut self.document.replica);
        let mut reader = self.reader.continue_with(files);
        let survey =
            Survey::build(EstateDocument { replica, ..self.document.clone() }, self.source, &mut reader);
        let report = build_model_of(&survey, reader);
        self.document.replica = survey.document.replica;
        report
    }
}

fn replace_named<D>(
    all: &mut [Located<D>],
    new: Vec<Located<D>>,
    name_of: fn(&D) -> Option<&str>,
) -> Option<()> {
    for table in new {
        let at = all.iter().position(|old| name_of(&old.value) == name_of(&table.value))?;
        all[at] = table;
    }
    Some(())
}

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
        let DecodedEstate { reader, source, document } = DecodedEstate::read(files, name)?;
        let mut reader = reader.continue_with(files);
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
