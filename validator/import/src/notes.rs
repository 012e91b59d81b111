//! The findings and remarks that accompany an imported estate.

use callboard_check::words::names::same_name;
use callboard_sim::model::unknown::WarnedState;

use super::collector_parts::UnreadPart;

/// A message of the import to the user, with the file and line of the cluster export that it is about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    /// The location in an export that the message is about, as `file:line` or `file`.
    pub place: String,
    /// The text of the import's message to the user.
    pub text: String,
    /// The state of a node or replica that it reports.
    pub(crate) state: Option<WarnedState>,
    /// The node or instance on which something was not read.
    pub(crate) server: Option<String>,
    /// The part of the collector that has failed.
    pub(crate) unread_part: Option<UnreadPart>,
    pub(crate) bearing: Bearing,
}

/// The meaning of a finding for the verdicts on an estate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Bearing {
    /// It could change a verdict, and no key records it.
    Open,
    /// A key of the estate records it, so that validating the estate reports it again.
    InEstate,
    /// Something is unread that no verdict on this cluster needs.
    Harmless,
    /// Something is unread because this node is down.
    NodeDown(String),
}

impl Note {
    /// Makes a note about a place, which is `file:line` or `file`.
    pub fn new(place: &str, text: String) -> Note {
        Note {
            place: place.to_owned(),
            text,
            state: None,
            server: None,
            unread_part: None,
            bearing: Bearing::Open,
        }
    }

    /// Returns whether it leaves something open that could change a verdict, and that the estate does not record.
    pub fn could_decide(&self) -> bool {
        matches!(self.bearing, Bearing::Open | Bearing::NodeDown(_))
    }

    pub(crate) fn of_state(place: &str, text: String, state: WarnedState) -> Note {
        Note { state: Some(state), ..Note::new(place, text) }
    }
}

/// The findings, assumptions and skipped items of one import.
#[derive(Debug, Clone, Default)]
pub struct Notes {
    /// Unhealthy states of the cluster, and problems with the files.
    pub findings: Vec<Note>,
    /// The findings that make the estate unreliable: unread files or rows, and files that disagree.
    pub doubts: Vec<Note>,
    /// Messages that tell the user which decisions and assumptions the import made.
    pub remarks: Vec<String>,
    /// The assumptions that the import made where no export states a value.
    pub assumptions: Vec<String>,
    /// The lines and values of the exports that were not carried over into the estate.
    pub not_understood: Vec<Note>,
    /// The nodes that wait for a restart.
    pub nodes_awaiting_restart: Vec<String>,
    /// The errors of the query and the collector, each after the name of its file.
    pub script_errors: Vec<(String, super::script_errors::ScriptError)>,
    /// The findings that ask the user to report a bug, and so say nothing about the cluster.
    pub bugs: Vec<Note>,
    /// What the servers have withheld from the query.
    pub denials: Vec<super::Denial>,
    /// The instances that have a replica in the cluster.
    pub instances: super::ClusterInstances,
    /// What was left out on purpose, or is open and decides no verdict.
    pub exclusions: Vec<Note>,
    /// The files of a folder or archive that could not be read, each with the reason.
    pub unread_files: Vec<Note>,
}

impl Notes {
    pub(super) fn push_finding(&mut self, place: &str, text: String) {
        self.findings.push(Note::new(place, text));
    }

    /// Adds a finding about a server, unless another of its groups has led to it.
    pub(super) fn push_finding_once(&mut self, place: &str, text: String) {
        if self.findings.iter().all(|known| known.text != text) {
            self.push_finding(place, text);
        }
    }

    /// Adds a finding about something that was not read on one server.
    pub(super) fn push_gap_of_server(&mut self, server: &str, place: &str, text: String) {
        self.findings.push(Note { server: Some(server.to_owned()), ..Note::new(place, text) });
    }

    /// Returns whether a finding says that something was not read on a server.
    pub(super) fn has_gap_of(&self, server: &str) -> bool {
        self.findings.iter().filter_map(|note| note.server.as_deref()).any(|own| same_name(own, server))
    }

    /// Names a fault that has a key in the estate, and so is no import warning.
    pub(super) fn push_stated_fault(&mut self, place: &str, text: String) {
        self.findings.push(Note { bearing: Bearing::InEstate, ..Note::new(place, text) });
    }

    pub(super) fn push_remark(&mut self, text: String) {
        if !self.remarks.contains(&text) {
            self.remarks.push(text);
        }
    }

    /// Adds a finding that makes the imported estate unreliable.
    pub(super) fn push_unreliable_data_finding(&mut self, place: &str, text: String) {
        self.push_finding(place, text);
        self.doubts.extend(self.findings.last().cloned());
    }

    pub(super) fn push_unread_file(&mut self, name: &str, why: String) {
        self.push_unreliable_data_finding(name, format!("it was not read: {why}"));
        self.unread_files.push(Note::new(name, why));
    }

    pub(super) fn push_assumption(&mut self, text: String) {
        self.remarks.push(format!("assumed: {text}"));
        self.assumptions.push(text);
    }

    /// Returns the import's findings, except those that validating the generated estate would report again.
    pub fn findings_not_in_estate(&self) -> Vec<Note> {
        self.findings.iter().filter(|note| note.bearing != Bearing::InEstate).cloned().collect()
    }

    pub(super) fn push_skipped_input(&mut self, place: &str, text: String) {
        self.not_understood.push(Note::new(place, text));
    }
}
