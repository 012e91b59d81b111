//! Converts the findings of an import into findings of `validate`.

use std::collections::BTreeMap;

use callboard_check::finding::{Finding, Report};
use callboard_check::rules::problem_in_export::RULE;
use callboard_check::source::Place;

use super::notes::Note;

/// Converts the notes of an import to a validation report. Each finding has the name and line of the export
/// but not its text, which can hold secrets.
pub fn notes_to_report(notes: &[Note]) -> Report {
    fn split_file_and_line(note: &Note) -> (&str, usize) {
        let with_line =
            note.place.rsplit_once(':').and_then(|(file, line)| Some((file, line.parse::<u32>().ok()?)));
        with_line.map_or((&note.place, 0), |(file, line)| (file, line.saturating_sub(1) as usize))
    }
    let mut lengths: BTreeMap<&str, usize> = BTreeMap::new();
    for (file, line) in notes.iter().map(split_file_and_line) {
        lengths.entry(file).and_modify(|length| *length = line.max(*length)).or_insert(line);
    }
    let mut report = Report::default();
    let sources: BTreeMap<&str, _> = lengths
        .into_iter()
        .map(|(file, lines)| (file, report.sources.add(file, "\n".repeat(lines))))
        .collect();
    for note in notes {
        let (file, line) = split_file_and_line(note);
        let mut finding = Finding::new(
            &RULE,
            file.to_owned(),
            Some(Place::new(sources[file], line..line)),
            note.text.clone(),
        );
        finding.help("repair the cluster or complete its exports, then export again");
        report.findings.push(finding);
    }
    report
}
