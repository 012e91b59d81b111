//! The findings and remarks that accompany an imported estate.

use std::collections::BTreeSet;

/// A message about a place in an export.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    /// The place, as `file:line` or `file`.
    pub place: String,
    /// The message.
    pub text: String,
}

/// All messages of one import.
#[derive(Debug, Clone, Default)]
pub struct Notes {
    /// Unhealthy states of the cluster, and problems with the files.
    pub findings: Vec<Note>,
    /// The findings that make the estate unreliable: unread files or rows, and files that disagree.
    pub doubts: Vec<Note>,
    /// The findings that the estate also records, so that its validation rules report them.
    pub stated: Vec<Note>,
    /// Decisions and assumptions that the import made.
    pub remarks: Vec<String>,
    /// The remarks that replace a fact which no file states.
    pub assumptions: Vec<String>,
    /// Items that are in a file but not in the estate.
    pub not_understood: Vec<Note>,
    /// The nodes that wait for a restart.
    pub pending_restarts: Vec<String>,
}

impl Notes {
    pub(super) fn find(&mut self, place: &str, text: String) {
        self.findings.push(Note { place: place.to_owned(), text });
    }

    pub(super) fn doubt(&mut self, place: &str, text: String) {
        self.find(place, text);
        self.doubts.extend(self.findings.last().cloned());
    }

    pub(super) fn assume(&mut self, text: String) {
        self.remarks.push(format!("assumed: {text}"));
        self.assumptions.push(text);
    }

    /// Returns the findings that validating the estate would not reproduce.
    pub fn beyond_estate(&self) -> Vec<Note> {
        let stated: BTreeSet<(&str, &str)> =
            self.stated.iter().map(|note| (&*note.place, &*note.text)).collect();
        self.findings.iter().filter(|note| !stated.contains(&(&*note.place, &*note.text))).cloned().collect()
    }

    pub(super) fn skip(&mut self, place: &str, text: String) {
        self.not_understood.push(Note { place: place.to_owned(), text });
    }
}
