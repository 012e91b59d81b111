//! Counts the errors of a set of logs, and follows the faults that last. Memory is bounded, and the oldest go first.
//!
//! Whether an error is known is for the caller to decide, who looks up one text of each kind.

mod lasting;
mod tally;
mod translated;

pub use lasting::{LastingFault, LastingKind};
pub use tally::{ErrorKind, LoggedError};

use super::file::LogFile;
use super::read::{LogRecord, RecordSource};
use super::timestamp::{DateFormat, Timestamp};
use super::writers::Writers;
use lasting::FaultWatch;
use tally::Tally;

/// The longest time between the number of an error and its text.
const MAX_TEXT_DELAY_MS: u64 = 1_000;
const MAX_TEXT_CHARS: usize = 1_500;

/// The place of a record, with its time as the log has it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(hidden)]
pub struct LogPlace {
    pub file_index: usize,
    pub line: usize,
    pub time: Option<Timestamp>,
}

impl LogPlace {
    /// Returns a key that sorts the oldest first.
    pub fn order(self) -> (Option<i64>, usize, usize) {
        (self.time.map(Timestamp::to_millis), self.file_index, self.line)
    }

    /// Whether two records of one log are at most so far apart. Those without a time always are.
    pub fn is_within(self, limit_ms: u64, other: LogPlace) -> bool {
        self.file_index == other.file_index
            && self
                .time
                .zip(other.time)
                .is_none_or(|(one, other)| one.to_millis().abs_diff(other.to_millis()) <= limit_ms)
    }

    fn resolve_date(&mut self, file_index: usize, format: DateFormat) {
        if let Some(time) = self.time.as_mut().filter(|_| self.file_index == file_index) {
            time.resolve_ambiguous_date(format);
        }
    }
}

/// A record, together with the one before it that has its number.
struct Message<'a> {
    record: &'a LogRecord,
    heading: Option<&'a LogRecord>,
    place: LogPlace,
}

impl Message<'_> {
    fn number(&self) -> Option<u32> {
        self.heading.unwrap_or(self.record).event_id
    }

    fn text(&self) -> String {
        let heading = self.heading.into_iter().flat_map(|one| one.text.chars().chain(['\n']));
        let text = heading.chain(self.record.text.chars().take(MAX_TEXT_CHARS)).collect();
        match lasting::translated_beginning(self).and_then(|one| one.english) {
            Some(english) => format!("{text}\n{english}"),
            None => text,
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct ErrorWatch {
    tally: Tally,
    faults: FaultWatch,
    /// The numbers of errors whose texts have not come yet, one for each session.
    headings: Vec<(LogRecord, LogPlace)>,
    /// The order of day and month in the current log, once it is known.
    date_format: Option<DateFormat>,
}

impl ErrorWatch {
    pub(super) fn add(
        &mut self,
        record: &LogRecord,
        is_number: bool,
        file_index: usize,
        date_format: Option<DateFormat>,
    ) {
        const MAX_HEADINGS: usize = 8;
        let mut place = LogPlace { file_index, line: record.line, time: record.time };
        if let Some(format) = date_format {
            place.resolve_date(file_index, format);
            if self.date_format.replace(format).is_none() {
                let waiting = self.headings.iter_mut().map(|(_, place)| place);
                for earlier in self.tally.places().chain(self.faults.places()).chain(waiting) {
                    earlier.resolve_date(file_index, format);
                }
            }
        }
        let is_pasted = record.kind.is_none() && record.source == RecordSource::Other;
        let own = self.headings.iter().rposition(|(heading, _)| is_pasted || heading.source == record.source);
        let mut heading = own.map(|at| self.headings.remove(at));
        if let Some((alone, at)) =
            heading.take_if(|(_, at)| is_number || !at.is_within(MAX_TEXT_DELAY_MS, place))
        {
            self.count(&Message { record: &alone, heading: None, place: at });
        }
        if !is_number {
            return self.count(&Message { record, heading: heading.as_ref().map(|(one, _)| one), place });
        }
        if self.headings.len() == MAX_HEADINGS {
            self.count_headings();
        }
        self.headings.push((record.clone(), place));
    }

    pub(super) fn end_file(&mut self) {
        self.count_headings();
        self.date_format = None;
    }

    /// Drops what points to a file that could not be read to its end, because the next one takes its index.
    pub(super) fn forget(&mut self, file_index: usize) {
        self.end_file();
        self.tally.forget(file_index);
        self.faults.forget(file_index);
    }

    fn count_headings(&mut self) {
        for (record, place) in std::mem::take(&mut self.headings) {
            self.count(&Message { record: &record, heading: None, place });
        }
    }

    fn count(&mut self, message: &Message<'_>) {
        self.faults.add(message);
        self.tally.add(message);
    }

    /// Returns both lists with the oldest first.
    pub(super) fn finish(
        self,
        files: &[LogFile],
        writers: &Writers,
    ) -> (Vec<LoggedError>, Vec<LastingFault>) {
        (self.tally.finish(), self.faults.finish(files, writers))
    }
}
