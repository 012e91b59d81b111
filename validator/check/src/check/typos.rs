//! Leaves out the findings that only follow from a typo: those that are gone once it is corrected.

use std::collections::{BTreeMap, BTreeSet};

use crate::finding::{Finding, Report, Severity};
use crate::source::files::{FileNameOrigin, Files, OpenFile};
use crate::source::today::Today;
use crate::source::{SourceId, Sources};
use crate::syntax::misspelled::Typo;

/// The largest file that is validated twice. Nobody types a larger one.
const MAX_CORRECTED_BYTES: usize = 1 << 20;

/// Filters a report. `validate` must repeat its validation with other files.
pub(super) fn drop_consequences(
    report: &mut Report,
    files: &dyn Files,
    validate: impl FnOnce(&dyn Files) -> Report,
) {
    let places = BTreeSet::from_iter(report.typos.iter().map(|typo| typo.place));
    let is_typo =
        |one: &Finding| one.code.starts_with("SYN") && one.place.is_some_and(|at| places.contains(&at));
    let is_large =
        places.iter().any(|place| report.sources.get(place.source).text.len() > MAX_CORRECTED_BYTES);
    if is_large || !report.findings.iter().any(is_typo) || report.findings.iter().all(is_typo) {
        return;
    }
    let corrected =
        validate(&CorrectedFiles { texts: correct(&report.sources, &report.typos), others: files });
    // A wrong guess can make the file unreadable, as with a key that is then there twice.
    if corrected.findings.iter().any(|one| one.code == "SYN001") {
        return;
    }
    let remaining = BTreeSet::from_iter(corrected.findings.iter().map(|one| (one.code, &one.object)));
    let errors = report.count(Severity::Error);
    report
        .findings
        .retain(|one| is_typo(one) || one.code == "SYN002" || remaining.contains(&(one.code, &one.object)));
    // An unknown resource type is only a warning, but now stands for the errors that it causes.
    if report.count(Severity::Error) < errors {
        report.findings.iter_mut().filter(|one| is_typo(one)).for_each(|one| one.severity = Severity::Error);
    }
}

/// Returns the corrected texts by file name. The typos must be in the order of their places.
fn correct(sources: &Sources, typos: &[Typo]) -> BTreeMap<String, String> {
    let mut copies: BTreeMap<SourceId, (String, usize)> = BTreeMap::new();
    for Typo { place, written, meant } in typos {
        let text = &sources.get(place.source).text;
        let (copy, copied) = copies.entry(place.source).or_default();
        let start = place.span().start.max(*copied);
        if let Some(offset) = text.get(start..place.span().end).and_then(|part| part.find(written)) {
            copy.extend([&text[*copied..start + offset], meant]);
            *copied = start + offset + written.len();
        }
    }
    let finish = |(id, (copy, copied)): (SourceId, (String, usize))| {
        (sources.get(id).name.clone(), copy + &sources.get(id).text[copied..])
    };
    copies.into_iter().map(finish).collect()
}

struct CorrectedFiles<'a> {
    texts: BTreeMap<String, String>,
    others: &'a dyn Files,
}

impl Files for CorrectedFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self.texts.get(name).map_or_else(|| self.others.read(name), |text| Ok(text.clone().into_bytes()))
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        if self.texts.contains_key(name) { self.read(name) } else { self.others.read_named(name) }
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        if self.texts.contains_key(name) {
            self.read(name).map(OpenFile::from)
        } else {
            self.others.open(name, origin)
        }
    }

    fn today(&self) -> Option<Today> {
        self.others.today()
    }
}
