//! Applies the suggested edits of a report to the texts of its files.

use std::collections::BTreeMap;

use super::edit::{Edit, EstateEdit, EstateTable};
use super::estate;
use crate::finding::{Finding, Report};
use crate::source::text::Encoding;
use crate::source::{Place, SourceId};

/// The text of a file before and after automatic fixes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Corrected {
    /// The name under which the file was read.
    pub name: String,
    /// The encoding that the file was saved in.
    pub encoding: Encoding,
    /// The file's text before the fixes.
    pub before: String,
    /// The file's text with the fixes applied.
    pub after: String,
}

/// Applies the suggested edits of the findings that `is_wanted` selects, and returns the files that change.
/// If two edits conflict, the first wins.
pub fn corrected(report: &Report, is_wanted: impl Fn(&Finding) -> bool) -> Vec<Corrected> {
    let wanted = report.findings.iter().filter(|finding| is_wanted(finding));
    let mut files: BTreeMap<SourceId, Vec<&Edit>> = BTreeMap::new();
    for edit in wanted.flat_map(|finding| &finding.suggestion) {
        if let Some(source) = edited_file(report, edit) {
            let edits = files.entry(source).or_default();
            if !edits.iter().any(|earlier| edits_conflict(earlier, edit)) {
                edits.push(edit);
            }
        }
    }
    let corrected = |(source, edits): (SourceId, Vec<&Edit>)| {
        let source = report.sources.get(source);
        let after = apply_file_edits(&source.text, &edits)?;
        (after != source.text).then(|| Corrected {
            name: source.name.clone(),
            encoding: source.encoding,
            before: source.text.clone(),
            after,
        })
    };
    files.into_iter().filter_map(corrected).collect()
}

/// Returns the file that an edit applies to. The estate is always the first file that was read.
fn edited_file(report: &Report, edit: &Edit) -> Option<SourceId> {
    match edit {
        Edit::Text { place, .. } => Some(place.source),
        Edit::Unescape(source) => Some(*source),
        Edit::Estate(_) => report.sources.first(),
    }
}

/// Whether two edits of the same file conflict.
fn edits_conflict(a: &Edit, b: &Edit) -> bool {
    let overlap = |a: Place, b: Place| a.start < b.end.max(b.start + 1) && b.start < a.end.max(a.start + 1);
    match (a, b) {
        (Edit::Text { place: a, .. }, Edit::Text { place: b, .. }) => overlap(*a, *b),
        (Edit::Estate(a), Edit::Estate(b)) => {
            a == b || key_overwritten_by_edit(a).is_some_and(|key| Some(key) == key_overwritten_by_edit(b))
        }
        (Edit::Unescape(_), Edit::Unescape(_)) => true,
        _ => false,
    }
}

/// Returns the table and key that an edit overwrites, if it sets or removes a key.
fn key_overwritten_by_edit(edit: &EstateEdit) -> Option<(EstateTable, &'static str)> {
    match edit {
        EstateEdit::Set { table, key, .. } | EstateEdit::Unset { table, key } => Some((*table, *key)),
        EstateEdit::Depend { .. }
        | EstateEdit::Detach { .. }
        | EstateEdit::Rename { .. }
        | EstateEdit::Checkpoint { .. } => None,
    }
}

/// Returns the line break and indentation before a place that begins a line, so that an insertion gets its own line.
fn line_break_before(text: &str, place: Place) -> &str {
    let before = &text[..place.span().start];
    let previous = before.trim_end_matches([' ', '\t']).strip_suffix('\n');
    previous.map_or("", |previous| &before[previous.trim_end_matches('\r').len()..])
}

fn apply_file_edits(text: &str, edits: &[&Edit]) -> Option<String> {
    let mut places: Vec<(Place, &str)> = edits
        .iter()
        .filter_map(|edit| match edit {
            Edit::Text { place, with } => Some((*place, with.as_str())),
            _ => None,
        })
        .collect();
    places.sort_by_key(|(place, _)| std::cmp::Reverse(place.start));
    let mut text = text.to_owned();
    for (place, with) in places {
        text.get(place.span())?;
        let separator = if place.span().is_empty() { line_break_before(&text, place) } else { "" };
        text.replace_range(place.span(), &format!("{with}{separator}"));
    }
    if edits.iter().any(|edit| matches!(edit, Edit::Unescape(_))) {
        text = text.replace(r"\<", "<");
    }
    let estate_edits: Vec<&EstateEdit> = edits
        .iter()
        .filter_map(|edit| match edit {
            Edit::Estate(edit) => Some(edit),
            _ => None,
        })
        .collect();
    if estate_edits.is_empty() { Some(text) } else { estate::apply_edits(&text, &estate_edits) }
}
