//! Finds the incidents in cluster.log, SQL Server's error log and event log exports. Begin with [`LogSet`].
//!
//! `read` splits text into records, `signs` matches them against known messages, `servers` finds who wrote
//! them, `clock` puts them on one clock, and `copies` keeps one record of each event. `history` makes an
//! incident of each change of a primary, and `incident` groups the other records by time. `takeover` finds the
//! moves that failed, `outage` the first sign and the end, `system_events` how a node went down, and `reasons` what
//! lies behind a timeout. `coverage` knows which logs were given. Memory is bounded for logs of any length and number.
//!
//! `errors` counts the errors, and follows the faults that last.
//!
//! This crate uses only `callboard-check`, to decode text.

mod cause;
mod clock;
mod copies;
mod coverage;
mod errors;
mod failed_start;
mod file;
mod head;
mod history;
mod incident;
mod intent;
mod language;
pub mod lines;
mod moves;
mod observation;
mod outage;
mod overlaps;
mod pattern;
mod quotes;
mod read;
#[doc(hidden)]
pub mod reasons;
mod room;
mod servers;
mod signs;
mod system_events;
mod takeover;
mod timestamp;
mod writers;

use std::collections::BTreeSet;
use std::io::{self, BufRead, Read};

pub use cause::Cause;
pub use clock::{Clock, ClockDoubt, ClockSetting, ClockShift, LogTimeZone};
pub use coverage::LogSource;
pub use errors::{ErrorKind, LastingFault, LastingKind, LogPlace, LoggedError};
pub use history::{Change, Doubt, Downtime, Host, Outcome, RoleKind};
pub use incident::Incident;
pub use intent::Intent;
pub use observation::Observation;
pub use outage::{Outage, Recovery};
pub use pattern::MentionedNames;
pub use read::LogKind;
pub use signs::read_move;
pub use system_events::SystemEvent;
pub use takeover::FailedTakeover;
pub use timestamp::{DateFormat, Timestamp, parse_utc_offset};

use clock::UtcOffsets;
use coverage::Coverage;
use errors::ErrorWatch;
use file::LogFile;
use incident::MAX_RECORD_GAP_MS;
use reasons::{Evidence, Measurements};
use room::Room;
use servers::Series;
use writers::Writers;

/// The limit on the incidents of a diagnosis. The latest are kept.
const MAX_INCIDENTS: usize = 1_000;

/// A set of log files that are analyzed together to find incidents.
#[derive(Debug, Default)]
pub struct LogSet {
    files: Vec<LogFile>,
    room: Room,
    errors: ErrorWatch,
    measurements: Measurements,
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
    /// Whether it is an error log in another language than English. Only its states and error numbers are read.
    pub is_translated: bool,
    /// The first line that tells of a replica's state, but is cut off or has no time that could be read.
    pub first_unread_line: Option<usize>,
    /// The number of entries that begin with a date and a time, but are in no known format.
    pub unknown_record_count: usize,
    /// How much was read, if it is an Extended Events file.
    #[doc(hidden)]
    pub xel: Option<callboard_check::source::xel::Summary>,
    /// Whether it has samples of the health of its server.
    #[doc(hidden)]
    pub has_samples: bool,
}

impl LogSummary {
    /// Whether most entries of the file are in a format that is not known.
    pub fn has_unknown_format(self) -> bool {
        self.unknown_record_count > self.record_count
    }

    /// Whether the file is a log or a piece of one: it has log records, or the section headings of
    /// cluster.log.
    pub fn is_log(self) -> bool {
        self.record_count > 0 || self.has_section_headings || self.xel.is_some()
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
    /// The logs whose times differ from the clock of the diagnosis.
    pub clock_shifts: Vec<ClockShift>,
    /// The indexes of the error logs whose predecessor is missing, although an older one was read.
    pub files_after_gaps: Vec<usize>,
    /// The number of older incidents that were left out because there are too many.
    pub omitted_incident_count: usize,
    /// The clock of [`Observation::time_on_clock`]; `None` if no record was recognized.
    pub clock: Option<Clock>,
    /// The open questions about times, each with the index of its log.
    pub clock_doubts: Vec<(usize, ClockDoubt)>,
    /// The servers that have the name of their folder, because their translated logs state none.
    pub servers_named_by_folder: Vec<String>,
    /// The records that may be errors, whether or not they have a part in an incident.
    #[doc(hidden)]
    pub errors: Vec<LoggedError>,
    /// The faults that last until a log says that they are over.
    #[doc(hidden)]
    pub lasting_faults: Vec<LastingFault>,
    /// The indexes of the error logs that begin before the previous one ends, so that a clock was wrong.
    #[doc(hidden)]
    pub overlapping_files: Vec<usize>,
    /// Whether the `.xel` files have so many samples that the oldest were dropped.
    #[doc(hidden)]
    pub has_dropped_samples: bool,
    /// The indexes of the files with samples that could be of any server.
    #[doc(hidden)]
    pub unassigned_files: Vec<usize>,
    /// The time before which records were dropped, because there are too many.
    #[doc(hidden)]
    pub dropped_before: Option<Timestamp>,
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

    /// Drops the warnings about a crash or a restart of Windows that an incident has taken up.
    fn drop_explained_warnings(&mut self) {
        let events = self.incidents.iter().flat_map(|one| &one.timeline).filter(|one| one.is_system_event());
        let used = BTreeSet::from_iter(events.map(|one| (one.file_index, one.millis())));
        self.warnings.retain(|one| {
            let [start, end] =
                [-MAX_RECORD_GAP_MS, MAX_RECORD_GAP_MS].map(|gap| (one.file_index, one.millis() + gap));
            !one.is_system_event() || used.range(start..=end).next().is_none()
        });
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
        let index = self.files.len();
        let file = LogFile::read(text, index, &mut self.room, &mut self.errors)
            .inspect_err(|_| self.errors.forget(index))?;
        Ok(self.add(path, file))
    }

    /// Reads an Extended Events file like [`LogSet::read_named`]. If it names no server, it is taken to be of
    /// the one whose logs are in its folder.
    #[doc(hidden)]
    pub fn read_xel(&mut self, path: &str, bytes: &mut dyn Read) -> io::Result<LogSummary> {
        let index = self.files.len();
        let file = LogFile::read_xel(bytes, index, &mut self.room, &mut self.errors, &mut self.measurements)
            .inspect_err(|_| {
                self.measurements.forget(index);
                self.errors.forget(index);
            })?;
        Ok(self.add(path, file))
    }

    fn add(&mut self, path: &str, mut file: LogFile) -> LogSummary {
        file.path = path.to_owned();
        file.series = Series::of(path, self.files.len());
        file.folder = servers::folder_of_server(path);
        let summary = file.summary;
        self.files.push(file);
        summary
    }

    /// States how the times in a log that was read are meant.
    pub fn set_clock(&mut self, file_index: usize, setting: ClockSetting) {
        if let Some(file) = self.files.get_mut(file_index) {
            file.setting = setting;
        }
    }

    /// Finds the incidents in all logs that were read.
    pub fn diagnose(mut self) -> LogDiagnosis {
        let dropped_before = self.room.horizon();
        for (file, records) in self.files.iter_mut().zip(self.room.into_records()) {
            file.observations = records;
        }
        file::name_only_group(&mut self.files);
        let files_after_gaps = servers::mark_gaps(&mut self.files);
        let mut servers = servers::identify(&mut self.files);
        let mut diagnosis = LogDiagnosis { files_after_gaps, dropped_before, ..LogDiagnosis::default() };
        let series = Vec::from_iter(self.files.iter().map(|file| file.series.clone()));
        let writers = Writers::new(&self.files);
        (diagnosis.errors, diagnosis.lasting_faults) = self.errors.finish(&self.files, &writers);
        let mut coverage = Coverage::new(&self.files, &writers);
        self.measurements.sort();
        diagnosis.has_dropped_samples = self.measurements.has_dropped_oldest;
        diagnosis.unassigned_files =
            self.measurements.files().filter(|file| writers.is_unknown(*file)).collect();
        let timelines = clock::build_timelines(self.files, &servers, &mut diagnosis);
        let mut reigns = Vec::new();
        for mut timeline in timelines {
            coverage.learn_clocks(&timeline.observations);
            let offsets = UtcOffsets::new(&timeline, &servers);
            diagnosis.overlapping_files.extend(overlaps::resolve(&mut timeline.observations, &series));
            copies::merge(&mut timeline.observations, &mut servers);
            let marked =
                Vec::from_iter(timeline.observations.iter().filter(|one| one.mark.is_some()).cloned());
            let takeovers = takeover::find(&timeline.observations, &writers);
            let on_other_clocks = std::mem::take(&mut diagnosis.incidents);
            let (own_reigns, vacancies) =
                history::take_incidents(&mut timeline.observations, &servers, &mut diagnosis);
            reigns.extend(own_reigns);
            incident::add_incidents(&timeline, &mut diagnosis);
            diagnosis.keep_latest();
            takeover::add_to_incidents(takeovers, &mut diagnosis.incidents);
            outage::join_incidents(vacancies, &mut diagnosis.incidents);
            system_events::decide(&mut diagnosis.incidents, &marked, &writers);
            let evidence = Evidence {
                records: &marked,
                measurements: &self.measurements,

                offsets: &offsets,
                writers: &writers,
            };
            for incident in &mut diagnosis.incidents {
                outage::measure(incident);
                reasons::explain(incident, &evidence);
                incident.given_logs = coverage.given_for(incident);
            }
            diagnosis.incidents.splice(..0, on_other_clocks);
            diagnosis.keep_latest();
        }
        diagnosis.servers_named_by_folder = servers.into_iter().filter_map(|one| one.folder_name).collect();
        history::name_steady_roles(&mut diagnosis.incidents, &reigns);
        history::suspect_quarantine(&mut diagnosis.incidents);
        diagnosis.drop_explained_warnings();
        diagnosis
    }
}
