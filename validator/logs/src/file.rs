//! Reads one log: keeps the records that match a known message, and notes what it says about itself.

use std::collections::BTreeSet;
use std::io::{self, BufRead, Read};

use callboard_check::source::xel;

use super::LogSummary;
use super::cause::Cause;
use super::clock::{ClockSetting, LogTimeZone, TimeZoneHints};
use super::coverage::Contents;
use super::errors::ErrorWatch;
use super::failed_start::{FailedStart, StartEvent, StartWatch};
use super::head::Head;
use super::history::Step;
use super::language::LanguageTally;
use super::lines::for_each_line;
use super::observation::Observation;
use super::pattern::{MentionedNames, clean_name};
use super::read::{self, EventProvider, LogKind, LogRecord, RecordReader};
use super::reasons::{Measurement, Measurements};
use super::room::{Admission, Room};
use super::servers::Series;
use super::signs::{self, Sighting, StateChange};
use super::timestamp::{DateFormat, Timestamp};

/// The limit on the pairs of replicas that are remembered from one log.
const MAX_CONNECTIONS: usize = 256;
/// The limit on the error logs that are joined in one file.
const MAX_HEADS: usize = 25_000;
/// The name of a group that no log names.
const UNNAMED_GROUP: &str = "(unnamed group)";

/// The recognized records of one log file, with its statistics and time zone.
#[derive(Debug, Default)]
pub(super) struct LogFile {
    pub(super) summary: LogSummary,
    /// The [`Room`] has them from the end of this file until all files are read.
    pub(super) observations: Vec<Observation>,
    pub(super) contents: Contents,
    pub(super) time_zone_hints: TimeZoneHints,
    pub(super) setting: ClockSetting,
    pub(super) series: Series,
    pub(super) path: String,
    /// The node that the file names as its writer.
    pub(super) node: Option<String>,
    /// The folder whose name may be that of the server.
    pub(super) folder: Option<String>,
    /// The heads of error logs in the file. The first stands for the lines before any head.
    pub(super) heads: Vec<Head>,
    /// The connections between replicas, each with its group, the local replica and the other one.
    pub(super) connections: BTreeSet<(String, String, String)>,
    /// Whether an event is in another language than English. Such a Windows seldom writes the month first.
    pub(super) has_translated_events: bool,
}

impl LogFile {
    pub(super) fn read(
        text: &mut dyn BufRead,
        index: usize,
        room: &mut Room,
        errors: &mut ErrorWatch,
    ) -> io::Result<LogFile> {
        let file = LogFile { heads: vec![Head::default()], ..LogFile::default() };
        let mut reader = FileReader { file, index, ..FileReader::default() };
        let mut line_count = 0;
        let mut has_section_headings = false;
        let mut add = |record| reader.add_record(record, room, errors);
        let mut records = RecordReader::new(&mut add);
        for_each_line(text, &mut |line| {
            line_count = line.number;
            has_section_headings |= line.text.starts_with("[=== ");
            records.push_line(line);
        })?;
        records.finish();
        reader.end_log(room);
        errors.end_file();
        let mut file = reader.finish();
        file.summary = LogSummary { line_count, has_section_headings, ..file.summary };
        room.finish_file(std::mem::take(&mut file.observations));
        Ok(file)
    }

    /// Reads an Extended Events file. The number of an event stands for its line.
    pub(super) fn read_xel(
        bytes: &mut dyn Read,
        index: usize,
        room: &mut Room,
        errors: &mut ErrorWatch,
        measurements: &mut Measurements,
    ) -> io::Result<LogFile> {
        let file = LogFile { heads: vec![Head::default()], ..LogFile::default() };
        let mut reader = FileReader { file, index, ..FileReader::default() };
        let summary = xel::read(bytes, &mut |event| {
            if reader.file.node.is_none() {
                reader.file.node = read::xel::node(event);
            }
            if let Some(record) = read::xel::record(event) {
                reader.add_record(record, room, errors);
            }
            if let Some((utc_ms, measure)) = read::xel::measure(event) {
                reader.file.contents.add_sample(utc_ms);
                reader.file.summary.has_samples = true;
                measurements.add(Measurement {
                    utc_ms,
                    file_index: index,
                    event_number: event.number,
                    measure,
                });
            }
        })?;
        reader.end_log(room);
        errors.end_file();
        let mut file = reader.finish();
        // Events are written in the order of their buffers, of which each CPU can have its own.
        file.observations.sort_by_key(|one| one.time.map(|time| time.date_time));
        file.summary = LogSummary { line_count: summary.event_count, xel: Some(summary), ..file.summary };
        room.finish_file(std::mem::take(&mut file.observations));
        Ok(file)
    }
}

/// Names the group of the changes of state that a query has left without one, unless the logs know several.
pub(super) fn name_only_group(files: &mut [LogFile]) {
    let is_change = |one: &Observation| one.time.is_some() && one.step.is_some_and(Step::is_of_replica);
    let changes = files.iter().flat_map(|file| &file.observations).filter(|one| is_change(one));
    let mut groups = changes.filter_map(|one| one.mentioned_names.role.as_deref());
    let group = groups.next().unwrap_or(UNNAMED_GROUP).to_owned();
    if groups.all(|other| other.eq_ignore_ascii_case(&group)) {
        for record in files.iter_mut().flat_map(|file| &mut file.observations).filter(|one| is_change(one)) {
            record.mentioned_names.role.get_or_insert_with(|| group.clone());
        }
    }
}

#[derive(Default)]
struct FileReader {
    file: LogFile,
    index: usize,
    /// The order of day and month in this log's dates, once an unambiguous date has shown it.
    date_format: Option<DateFormat>,
    last_log_kind: Option<LogKind>,
    error_log_language: LanguageTally,
    event_language: LanguageTally,
    /// Whether the last record that was kept is only the number of an error.
    ends_with_number: bool,
    start: StartWatch,
}

impl FileReader {
    fn add_record(&mut self, mut record: LogRecord, room: &mut Room, errors: &mut ErrorWatch) {
        // Only SQL Server writes the states of a replica, whatever a tool has put before them.
        if record.kind.is_none() && record.time.is_some() && StateChange::parse(&record.text).is_some() {
            record.kind = Some(LogKind::SqlErrorLog);
        }
        let error_number = record.error_number();
        if error_number.is_some() {
            record.event_id = error_number;
            record.provider = EventProvider::SqlServer;
        }
        // The number of an error and its text are one pasted message. Rows of the log viewer are a log.
        let is_bare_number = error_number.is_some() && !record.text.contains("<c/>");
        if record.kind.is_some() {
            self.file.summary.record_count += usize::from(!is_bare_number);
        } else if record.time.is_some_and(Timestamp::has_full_date) {
            self.file.summary.unknown_record_count += 1;
        }
        self.last_log_kind = record.kind.or(self.last_log_kind);
        if let Some(format @ (DateFormat::DayFirst | DateFormat::MonthFirst)) =
            record.time.map(|time| time.date_format)
        {
            self.date_format = Some(format);
        }
        self.note_language(&record, error_number.is_some());
        errors.add(&record, error_number.is_some(), self.index, self.date_format);
        self.file.contents.add_record(&record);
        let sighting = signs::recognize(&record);
        let event = sighting.as_ref().map_or(StartEvent::Other, start_event);
        if event == StartEvent::Begins {
            self.end_log(room);
        }
        match sighting {
            // It is kept together with the errors around it.
            Some(_) if event == StartEvent::Fails => {}
            Some(sighting) if sighting.step == Some(Step::Connects) => self.add_connection(sighting.names),
            Some(sighting) => self.keep(sighting, &record, error_number.is_some(), room),
            None => {}
        }
        if is_unread_change(&record) {
            self.file.summary.first_unread_line.get_or_insert(record.line);
        }
        if matches!(record.kind, None | Some(LogKind::SqlErrorLog)) {
            self.file.time_zone_hints.scan_text(&record.text);
            self.file.node = self.file.node.take().or_else(|| parse_logging_node_name(&record.text));
            self.file.heads.last_mut().into_iter().for_each(|head| head.scan(&record));
        }
        let is_of_sql_server = matches!(record.kind, None | Some(LogKind::SqlErrorLog))
            || record.provider == EventProvider::SqlServer;
        if (is_of_sql_server || event == StartEvent::Fails)
            && let Some(failed) = self.start.push(record, event)
        {
            self.keep_failed_start(failed, room);
        }
    }

    fn end_log(&mut self, room: &mut Room) {
        if let Some(failed) = self.start.finish() {
            self.keep_failed_start(failed, room);
        }
    }

    fn keep_failed_start(&mut self, failed: FailedStart, room: &mut Room) {
        self.keep(signs::failed_start(), &failed.first_error, false, room);
        if let Some(kept) = self.file.observations.last_mut().filter(|kept| kept.is_failed_start()) {
            kept.start_errors.get_or_insert_with(|| room.share(failed.errors.into()));
        }
    }

    fn note_language(&mut self, record: &LogRecord, is_error_number: bool) {
        match record.kind {
            Some(LogKind::SqlErrorLog) => match StateChange::parse(&record.text) {
                Some(change) if !change.is_english() => self.error_log_language.add_proof(),
                _ if is_error_number && !record.text.contains("Severity") => {
                    self.error_log_language.add_translated();
                }
                _ => self.error_log_language.add(&record.text),
            },
            Some(LogKind::Events) => self.event_language.add(&record.text),
            _ => {}
        }
    }

    fn keep(&mut self, sighting: Sighting, record: &LogRecord, is_number: bool, room: &mut Room) {
        let kind = self.last_log_kind.unwrap_or(LogKind::Events);
        let heads = &mut self.file.heads;
        let has_other_writer = heads.last().is_some_and(|head| head.instance != record.instance);
        let begins_head = sighting.step == Some(Step::Head) || has_other_writer;
        let observation = Observation {
            file_index: self.index,
            head: heads.len() - usize::from(!begins_head),
            time_zone: record.time_zone.unwrap_or(self.file.time_zone_hints.time_zone_for(kind)),
            ..Observation::new(sighting, record, kind)
        };
        let kept = &mut self.file.observations;
        // The number of an error and its text are one message, in either order.
        if let Some(last) = kept.last_mut()
            && is_number != self.ends_with_number
            && !begins_head
            && is_same_message(last, &observation)
        {
            if !is_number {
                last.mentioned_names = observation.mentioned_names;
                last.text = room.share(observation.text);
                last.start_errors = observation.start_errors.or(last.start_errors.take());
            }
            self.ends_with_number = false;
            return;
        }
        let has_room = !begins_head || heads.len() < MAX_HEADS;
        let admission = if has_room { room.admit(observation, kept) } else { Admission::NoRoom };
        match admission {
            Admission::Kept => {
                self.ends_with_number = is_number;
                if begins_head {
                    heads.push(Head::of(record.instance.clone()));
                }
            }
            Admission::Needless => {}
            Admission::NoRoom => {
                self.file.summary.truncated_at_line.get_or_insert(record.line);
            }
        }
    }

    fn add_connection(&mut self, names: MentionedNames) {
        let MentionedNames {
            role: Some(group), node: Some(local), target_node_or_address: Some(other), ..
        } = names
        else {
            return;
        };
        if let Some(head) = self.file.heads.last_mut() {
            head.replica.get_or_insert_with(|| local.clone());
        }
        if self.file.connections.len() < MAX_CONNECTIONS {
            self.file.connections.insert((group, local, other));
        }
    }

    /// Fills in what only the whole log reveals: its language, the order of day and month, the time zone and the
    /// node.
    fn finish(mut self) -> LogFile {
        self.file.summary.is_translated = self.error_log_language.is_translated();
        self.file.has_translated_events = self.event_language.is_translated();
        for observation in &mut self.file.observations {
            if let Some((time, format)) = observation.time.as_mut().zip(self.date_format) {
                time.resolve_ambiguous_date(format);
            }
            if observation.log_kind == LogKind::ClusterLog && observation.time_zone == LogTimeZone::Unknown {
                observation.time_zone = self.file.time_zone_hints.time_zone_for(LogKind::ClusterLog);
            }
            observation.logging_node = observation.logging_node.take().or_else(|| self.file.node.clone());
        }
        self.file
    }
}

fn start_event(sighting: &Sighting) -> StartEvent {
    match sighting.step {
        Some(Step::Head) => StartEvent::Begins,
        Some(Step::Stops) if sighting.evidence.cause() == Some(Cause::StartFailed) => StartEvent::Fails,
        Some(Step::Exits) => StartEvent::Exits,
        Some(Step::Stops | Step::Cycled | Step::TakesOver | Step::Follows) => StartEvent::IsOver,
        _ => StartEvent::Other,
    }
}

fn is_same_message(one: &Observation, other: &Observation) -> bool {
    const MAX_DELAY_MS: u64 = 1_000;
    let times = one.time.zip(other.time);
    one.summary_template == other.summary_template
        && times.is_none_or(|(one, other)| one.to_millis().abs_diff(other.to_millis()) <= MAX_DELAY_MS)
}

/// Whether a record tells of a replica's state, but lacks what a history needs.
fn is_unread_change(record: &LogRecord) -> bool {
    if record.kind == Some(LogKind::ClusterLog) {
        return false;
    }
    match StateChange::parse(&record.text) {
        Some(_) => record.time.is_none(),
        None => signs::is_cut_state_change(&record.text),
    }
}

/// Extracts the name of the node that wrote cluster.log from its heading.
fn parse_logging_node_name(text: &str) -> Option<String> {
    text.split_once("Current node: name (")?.1.split(')').next().and_then(clean_name)
}
