//! Finds the incidents in cluster.log, SQL Server's error log and event log exports. Begin with [`LogSet`].
//!
//! `read` splits text into records, `signs` matches them against known messages, `servers` finds who wrote
//! them, and `clock` puts them in order. `history` makes an incident of each change of a primary, and
//! `incident` groups the other records by time. Memory is bounded for logs of any length and number.

mod cause;
mod clock;
mod history;
mod incident;
pub(crate) mod lines;
mod moves;
mod observation;
mod pattern;
mod read;
mod room;
mod servers;
mod signs;
mod timestamp;

use std::io::{self, BufRead};

pub use cause::Cause;
pub use clock::{ClockShift, LogTimeZone};
pub use history::{Change, Doubt, Downtime, Host, Outcome, RoleKind};
pub use incident::Incident;
pub use observation::Observation;
pub use pattern::MentionedNames;
pub use read::LogKind;
pub use timestamp::{DateFormat, Timestamp};

use observation::LogFile;
use room::Room;
use servers::Series;

/// The limit on the incidents of a diagnosis. The latest are kept.
const MAX_INCIDENTS: usize = 1_000;

/// A set of log files that are analyzed together to find incidents.
#[derive(Debug, Default)]
pub struct LogSet {
    files: Vec<LogFile>,
    room: Room,
}

/// Statistics about one log file that was read.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LogSummary {
    /// The number of lines in the log file.
    pub line_count: usize,
    /// The number of entries that are in a known log format.
    pub record_count: usize,
    /// Whether the log has the `[=== ... ===]` section headings of cluster.log.
    pub has_section_headings: bool,
    /// The line at which the limit on recognized records was reached, if any. Later records are not analyzed.
    pub truncated_at_line: Option<usize>,
}

impl LogSummary {
    /// Whether the file is a log or a piece of one: it has log records, or the section headings of
    /// cluster.log.
    pub fn is_log(self) -> bool {
        self.record_count > 0 || self.has_section_headings
    }
}

/// The incidents and warnings that were found in a set of logs.
#[derive(Debug, Default)]
pub struct LogDiagnosis {
    /// The failures and failovers that the logs show, oldest first.
    pub incidents: Vec<Incident>,
    /// Records that report trouble but belong to no incident, oldest first.
    pub warnings: Vec<Observation>,
    /// Whether some logs were analyzed separately because the offset between their clocks is unknown.
    pub has_unknown_clock_offsets: bool,
    /// The servers whose clocks are in another time zone than that of the first.
    pub clock_shifts: Vec<ClockShift>,
    /// The indexes of the error logs whose predecessor is missing, although an older one was read.
    pub files_after_gaps: Vec<usize>,
    /// The number of older incidents that were left out because there are too many.
    pub omitted_incident_count: usize,
}

impl LogDiagnosis {
    /// Returns every change of a primary or an owner with its incident, oldest first.
    pub fn history(&self) -> Vec<(&Change, &Incident)> {
        let incidents = self.incidents.iter();
        let mut changes =
            Vec::from_iter(incidents.flat_map(|one| one.changes.iter().map(move |change| (change, one))));
        changes.sort_by_key(|(change, _)| change.observation.millis());
        changes
    }

    fn add(&mut self, mut incident: Incident) {
        incident.timeline.shrink_to_fit();
        incident.changes.shrink_to_fit();
        self.incidents.push(incident);
        if self.incidents.len() == MAX_INCIDENTS + MAX_INCIDENTS / 4 {
            self.keep_latest();
        }
    }

    fn keep_latest(&mut self) {
        self.incidents.sort_by_key(Incident::sort_time_ms);
        let excess = self.incidents.len().saturating_sub(MAX_INCIDENTS);
        self.incidents.drain(..excess);
        self.omitted_incident_count += excess;
    }
}

impl LogSet {
    /// Reads one log file and adds it to the set. [`Observation::file_index`] numbers the files from 0.
    pub fn read(&mut self, text: &mut dyn BufRead) -> io::Result<LogSummary> {
        self.read_named("", text)
    }

    /// Reads a log like [`LogSet::read`]. Its path, with `/` between folders, shows which error logs are of
    /// one server: a log that was cycled does not name its own.
    pub fn read_named(&mut self, path: &str, text: &mut dyn BufRead) -> io::Result<LogSummary> {
        let mut file = LogFile::read(text, self.files.len(), &mut self.room)?;
        file.series = Series::of(path, self.files.len());
        let summary = file.summary;
        self.files.push(file);
        Ok(summary)
    }

    /// Finds the incidents in all logs that were read.
    pub fn diagnose(mut self) -> LogDiagnosis {
        let files_after_gaps = servers::mark_gaps(&mut self.files);
        let servers = servers::identify(&mut self.files);
        let (timelines, clock_shifts) = clock::build_timelines(self.files, &servers);
        let has_unknown_clock_offsets = timelines.len() > 1;
        let mut diagnosis = LogDiagnosis {
            has_unknown_clock_offsets,
            clock_shifts,
            files_after_gaps,
            ..LogDiagnosis::default()
        };
        let mut reigns = Vec::new();
        for mut timeline in timelines {
            reigns.extend(history::take_incidents(&mut timeline.observations, &servers, &mut diagnosis));
            incident::add_incidents(&timeline, &mut diagnosis);
        }
        diagnosis.keep_latest();
        history::name_steady_roles(&mut diagnosis.incidents, &reigns);
        history::suspect_quarantine(&mut diagnosis.incidents);
        diagnosis
    }
}
