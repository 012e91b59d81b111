//! Finds the starts of SQL Server that fail, each with the errors that led up to it.
//!
//! The line that ends a start is only the last of a chain. The first error of the same session is the cause,
//! unless that could not open a database of which another session has said why.

use std::collections::VecDeque;

use super::read::{LogRecord, RecordSource};
use super::timestamp::Timestamp;

/// The number of latest records among which the errors of a start are looked for.
const MAX_RECENT_RECORDS: usize = 80;
/// The number of records that are awaited after the fatal one. The log viewer exports the newest first.
const RECORDS_AFTER_FAILURE: usize = 20;
/// The longest time between an error and the end of the start that it causes.
const MAX_CHAIN_MS: u64 = 30_000;
/// The length at which no further error is added to a chain.
const MAX_CHAIN_BYTES: usize = 3_000;
/// The time after which a start counts as complete, even if the log does not say so in English.
const MAX_START_MS: u64 = 600_000;

/// The databases without which SQL Server cannot run, as messages name them and their files.
const SYSTEM_DATABASES: [&str; 9] = [
    "'master'",
    "'model'",
    "'tempdb'",
    "\\master.mdf",
    "\\mastlog.ldf",
    "\\model.mdf",
    "\\modellog.ldf",
    "\\tempdb.mdf",
    "mssqlsystemresource",
];

/// The words of errors that SQL Server logs without a number.
const FAILURE_WORDS: [&str; 6] = ["failed", "could not", "unable to", "cannot", "invalid", "not have access"];

/// The words with which any session says why a database is not open.
const DATABASE_STATES: [&str; 3] =
    ["could not open file", "unable to open the physical file", "belongs to an availability group"];
const MAX_DATABASE_STATES: usize = 1_000;

/// The meaning of a record for a start.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StartEvent {
    /// A new error log begins.
    Begins,
    /// SQL Server says that it cannot run.
    Fails,
    /// SQL Server shuts down, and gives no reason.
    Exits,
    /// The log turns out to be cycled, or SQL Server gives another reason for its stop.
    IsOver,
    Other,
}

pub(super) struct FailedStart {
    pub(super) first_error: LogRecord,
    /// The texts of all its errors, one to a line.
    pub(super) errors: String,
}

/// Follows the records of one file.
#[derive(Default)]
pub(super) struct StartWatch {
    recent: VecDeque<LogRecord>,
    /// The records of this start with one of [`DATABASE_STATES`]. An upgrade script can log hundreds after them.
    database_states: Vec<LogRecord>,
    /// The time at which the log began, until the start is complete.
    starting_since: Option<Timestamp>,
    /// Whether SQL Server accepts connections. Upgrade scripts and tempdb can still fail after that.
    is_ready: bool,
    /// The record that ended the start.
    fatal: Option<LogRecord>,
    records_since_fatal: usize,
}

impl StartWatch {
    /// Takes the next record, and returns a failed start once all its errors are read.
    pub(super) fn push(&mut self, record: LogRecord, event: StartEvent) -> Option<FailedStart> {
        if record.source == RecordSource::Logon {
            return None;
        }
        let is_complete = self.fatal.as_ref().is_some_and(|fatal| {
            self.records_since_fatal >= RECORDS_AFTER_FAILURE
                || !is_within(fatal.time, record.time, MAX_CHAIN_MS)
        });
        let finished = if is_complete { self.finish() } else { None };
        if !is_within(self.starting_since, record.time, MAX_START_MS)
            || record.text.starts_with("Recovery is complete")
        {
            self.starting_since = None;
        }
        self.is_ready |= record.text.starts_with("SQL Server is now ready");
        match event {
            StartEvent::Begins => {
                self.starting_since = record.time;
                self.database_states.clear();
            }
            StartEvent::IsOver => self.starting_since = None,
            _ if self.fatal.is_some() => self.records_since_fatal += 1,
            StartEvent::Fails => self.fatal = Some(record.clone()),
            StartEvent::Exits if self.starting_since.is_some() => {
                self.fatal = self.last_error(record.time, |_| true);
            }
            StartEvent::Exits | StartEvent::Other => {}
        }
        if self.starting_since.is_some()
            && self.database_states.len() < MAX_DATABASE_STATES
            && contains_any(&record.text, &DATABASE_STATES)
        {
            self.database_states.push(record.clone());
        }
        if self.recent.len() == MAX_RECENT_RECORDS {
            self.recent.pop_front();
        }
        self.recent.push_back(record);
        finished
    }

    /// Ends a log, and returns its failed start, if it has one.
    pub(super) fn finish(&mut self) -> Option<FailedStart> {
        // Early in a start, or without a system database, SQL Server may exit without another word.
        if self.fatal.is_none() && self.starting_since.is_some() {
            let end = self.recent.back().and_then(|last| last.time);
            // Only an English log would have shown that it was ready.
            let before_last = self.recent.iter().rev().nth(1);
            let ends_early = !self.is_ready && before_last.is_some_and(|one| one.text.contains("Severity:"));
            self.fatal = self.last_error(end, |text| ends_early || contains_any(text, &SYSTEM_DATABASES));
        }
        let StartWatch { recent, fatal, mut database_states, .. } = std::mem::take(self);
        let fatal = fatal?;
        let is_related =
            |one: &LogRecord| one.source == fatal.source && is_within(one.time, fatal.time, MAX_CHAIN_MS);
        let mut related = Vec::from_iter(recent.into_iter().filter(is_related));
        if related.first()?.time.map(Timestamp::to_millis) > related.last()?.time.map(Timestamp::to_millis) {
            related.reverse();
        }
        let mut follows_number = false;
        related.retain(|one| {
            let is_number = one.error_number().is_some();
            let is_text_of_error = std::mem::replace(&mut follows_number, is_number);
            let tells_of_failure =
                contains_any(&one.text, &FAILURE_WORDS) && !one.text.contains("informational");
            is_number || is_text_of_error || tells_of_failure || one.line == fatal.line
        });
        let unopened = Vec::from_iter(related.iter().filter_map(|one| unopened_database(&one.text)));
        database_states.retain(|one| {
            one.source != fatal.source && unopened.iter().any(|name| names_database(&one.text, name))
        });
        let mut errors = String::new();
        for one in database_states.iter().chain(&related) {
            if errors.len() < MAX_CHAIN_BYTES || one.line == fatal.line {
                errors.extend([&one.text, "\n"]);
            }
        }
        database_states.retain(|one| contains_any(&one.text, &FAILURE_WORDS));
        let first_error = database_states
            .into_iter()
            .chain(related)
            .find(|one| one.error_number().is_none())
            .unwrap_or(fatal);
        Some(FailedStart { first_error, errors })
    }

    /// Finds the text of the last numbered error shortly before a time.
    fn last_error(&self, time: Option<Timestamp>, fits: impl Fn(&str) -> bool) -> Option<LogRecord> {
        let mut pairs = self.recent.iter().zip(self.recent.iter().skip(1));
        let (_, text) = pairs.rfind(|(number, text)| number.error_number().is_some() && fits(&text.text))?;
        is_within(text.time, time, MAX_CHAIN_MS).then(|| text.clone())
    }
}

/// Returns the database of error 945.
fn unopened_database(text: &str) -> Option<&str> {
    Some(text.strip_prefix("Database '")?.split_once("' cannot be opened")?.0)
}

/// A file counts if it has the name that SQL Server gives by default.
fn names_database(text: &str, name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    contains_any(text, &[&format!("'{name}'"), &format!("\\{name}."), &format!("\\{name}_log.")])
}

/// Whether two times are close, or cannot be compared.
fn is_within(one: Option<Timestamp>, other: Option<Timestamp>, limit_ms: u64) -> bool {
    one.zip(other).is_none_or(|(one, other)| one.to_millis().abs_diff(other.to_millis()) <= limit_ms)
}

fn contains_any(text: &str, words: &[&str]) -> bool {
    let text = text.to_ascii_lowercase();
    words.iter().any(|word| text.contains(word))
}

#[cfg(test)]
mod thorough_tests {
    use crate::LogSet;

    /// Returns the line of the first error, if a log with these lines after its head shows a failed start.
    fn first_error(lines: &[&str]) -> Option<usize> {
        let lines = ["Server Microsoft SQL Server 2019 (RTM)"].iter().chain(lines);
        let text = String::from_iter(lines.flat_map(|line| ["2026-03-10 02:00:00.10 ", line, "\n"]));
        let mut logs = LogSet::default();
        logs.read(&mut text.as_bytes()).unwrap();
        logs.diagnose().incidents.iter().find_map(|one| Some(one.failed_start()?.line))
    }

    const NUMBER: &str = "spid9s Error: 5120, Severity: 16, State: 101.";
    const USER_FILE: &str = "spid9s Unable to open the physical file \"S:\\Sales.mdf\".";
    const EXIT: &str = "spid9s SQL Server shutdown has been initiated.";

    #[test]
    fn the_cause_is_the_first_error_of_the_session_that_fails() {
        let own = [
            "spid11s Error: 5123, Severity: 16, State: 1.",
            "spid11s CREATE FILE.",
            "spid11s Could not create tempdb. You may not.",
        ];
        assert_eq!(first_error(&[&[NUMBER, USER_FILE], &own[..]].concat()), Some(5));
    }

    #[test]
    fn any_error_counts_if_the_start_ends_with_it() {
        assert_eq!(first_error(&[NUMBER, USER_FILE]), Some(3));
        assert_eq!(first_error(&[NUMBER, USER_FILE, EXIT]), Some(3));
        assert_eq!(
            first_error(&[NUMBER, "spid9s Unable to open the physical file \"S:\\mastlog.ldf\"."]),
            Some(3)
        );
    }

    #[test]
    fn an_error_that_the_start_survives_does_not_count() {
        assert_eq!(
            first_error(&["spid9s SQL Server is now ready for client connections.", NUMBER, USER_FILE]),
            None
        );
        assert_eq!(first_error(&[NUMBER, USER_FILE, "spid9s Recovery is complete.", EXIT]), None);
        let stop = "spid9s SQL Server is terminating in response to a 'stop' request.";
        assert_eq!(first_error(&[NUMBER, USER_FILE, stop, EXIT]), None);
    }
}
