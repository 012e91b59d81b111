//! Finds the incidents in cluster.log, SQL Server's error log and event log exports. Begin with [`LogSet`].
//!
//! `read` splits text into records, `signs` matches them against known messages, `clock` puts them in order,
//! and `incident` groups them and chooses the first cause. Memory is bounded for logs of any length.

mod cause;
mod clock;
mod incident;
pub(crate) mod lines;
mod observation;
mod pattern;
mod read;
mod signs;
mod timestamp;

use std::io::{self, BufRead};

pub use cause::Cause;
pub use clock::LogTimeZone;
pub use incident::Incident;
pub use observation::Observation;
pub use pattern::MentionedNames;
pub use read::LogKind;
pub use timestamp::{DateFormat, Timestamp};

use observation::LogFile;

/// A set of log files that are analyzed together to find incidents.
#[derive(Debug, Default)]
pub struct LogSet {
    files: Vec<LogFile>,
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
}

impl LogSet {
    /// Reads one log file and adds it to the set. [`Observation::file_index`] numbers the files from 0.
    pub fn read(&mut self, text: &mut dyn BufRead) -> io::Result<LogSummary> {
        let file = LogFile::read(text, self.files.len())?;
        let summary = file.summary;
        self.files.push(file);
        Ok(summary)
    }

    /// Finds the incidents in all logs that were read.
    pub fn diagnose(self) -> LogDiagnosis {
        let timelines = clock::build_timelines(self.files);
        let mut diagnosis =
            LogDiagnosis { has_unknown_clock_offsets: timelines.len() > 1, ..LogDiagnosis::default() };
        for timeline in &timelines {
            incident::add_incidents(timeline, &mut diagnosis);
        }
        if diagnosis.has_unknown_clock_offsets {
            diagnosis.incidents.sort_by_key(|incident| incident.first_cause_observation.sort_time_ms);
        }
        diagnosis
    }
}
