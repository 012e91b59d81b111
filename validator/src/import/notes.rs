//! What an import has to say beside the estate.

use std::collections::BTreeSet;

/// Something that was said of a place in an export.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    /// `file:line`.
    pub place: String,
    /// What.
    pub text: String,
}

/// All of it.
#[derive(Debug, Clone, Default)]
pub struct Notes {
    /// States of the cluster that are not healthy, and files that disagree.
    pub findings: Vec<Note>,
    /// Those findings by which the estate may not be the cluster as it is: unread files, and disagreements.
    pub doubts: Vec<Note>,
    /// Those findings that the estate states, so that its rules report them.
    pub stated: Vec<Note>,
    /// What was decided or assumed.
    pub remarks: Vec<String>,
    /// Those remarks that stand in for a fact which no file has.
    pub assumptions: Vec<String>,
    /// What is in a file and not in the estate.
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

    /// The findings that no rule can make of the estate.
    pub fn beyond_estate(&self) -> Vec<Note> {
        let stated: BTreeSet<(&str, &str)> =
            self.stated.iter().map(|note| (&*note.place, &*note.text)).collect();
        self.findings.iter().filter(|note| !stated.contains(&(&*note.place, &*note.text))).cloned().collect()
    }

    pub(super) fn skip(&mut self, place: &str, text: String) {
        self.not_understood.push(Note { place: place.to_owned(), text });
    }
}
