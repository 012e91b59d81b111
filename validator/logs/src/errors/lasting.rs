//! Follows the faults of which SQL Server logs both the beginning and the end.

use std::collections::{BTreeMap, VecDeque};

use super::translated::{self, Beginning};
use super::{LogPlace, Message};
use crate::file::LogFile;
use crate::read::{LogKind, RecordSource};
use crate::writers::Writers;

/// The limits on the faults, and on the ends whose fault may be in another file.
const MAX_FAULTS: usize = 1_000;
const MAX_ENDS: usize = 20_000;
const MAX_NAME_BYTES: usize = 256;
/// The time within which an error counts as the reason for a fault (assumed), and the limit on such errors.
const MAX_REASON_DELAY_MS: u64 = 10_000;
const MAX_REASONS: usize = 6;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub enum LastingKind {
    /// The replicas of the instance can't start. It has no subject.
    WaitsForCluster,
    Suspended,
    NotRecovered,
    /// The transaction log is full until its next backup.
    LogFull,
    /// The subject is the other replica.
    Disconnected,
}

/// Words that a record has, and the texts before and after the name of its subject.
struct Sign(LastingKind, &'static str, [&'static str; 2]);

const NO_SUBJECT: [&str; 2] = ["", ""];

#[rustfmt::skip]
const BEGINNINGS: [Sign; 8] = [
    Sign(LastingKind::WaitsForCluster, "Waiting for local Windows Server Failover Clustering", NO_SUBJECT),
    Sign(LastingKind::WaitsForCluster, "replica manager is waiting for the host computer", NO_SUBJECT),
    Sign(LastingKind::Suspended, "' has been suspended", ["movement for database '", "'"]),
    Sign(LastingKind::NotRecovered, "error occurred during recovery, preventing", ["database '", "'"]),
    Sign(LastingKind::NotRecovered, "marked SUSPECT by recovery", ["Database '", "'"]),
    Sign(LastingKind::LogFull, "is full due to 'LOG_BACKUP'", ["database '", "'"]),
    Sign(LastingKind::Disconnected, "timeout has occurred on a previously established", ["replica '", "'"]),
    Sign(LastingKind::Disconnected, "timeout has occurred while attempting to establish", ["replica '", "'"]),
];

#[rustfmt::skip]
const ENDS: [Sign; 15] = [
    Sign(LastingKind::WaitsForCluster, "Failover Clustering node is online", NO_SUBJECT),
    Sign(LastingKind::WaitsForCluster, "' is starting", NO_SUBJECT),
    Sign(LastingKind::WaitsForCluster, "from 'NOT_AVAILABLE'", NO_SUBJECT),
    Sign(LastingKind::WaitsForCluster, "to 'SECONDARY_NORMAL'", NO_SUBJECT),
    Sign(LastingKind::WaitsForCluster, "to 'PRIMARY_NORMAL'", NO_SUBJECT),
    Sign(LastingKind::Suspended, "' has been resumed", ["movement for database '", "'"]),
    Sign(LastingKind::Suspended, "Database was restored", ["Database: ", ","]),
    Sign(LastingKind::NotRecovered, "Starting up database", ["database '", "'"]),
    Sign(LastingKind::NotRecovered, "Recovery completed for", ["database ", " ("]),
    Sign(LastingKind::NotRecovered, "Database was restored", ["Database: ", ","]),
    Sign(LastingKind::NotRecovered, "' has been resumed", ["movement for database '", "'"]),
    Sign(LastingKind::LogFull, "Log was backed up", ["Database: ", ","]),
    Sign(LastingKind::LogFull, "RECOVERY to SIMPLE", ["database '", "'"]),
    Sign(LastingKind::Disconnected, "has been successfully established", [" to '", "'"]),
    Sign(LastingKind::Disconnected, "database established for", ["replica '", "'"]),
];

impl Sign {
    fn subject_in<'a>(&self, text: &'a str) -> Option<&'a str> {
        let Sign(_, words, [before, after]) = self;
        if !text.contains(words) {
            return None;
        }
        let rest = text.split_once(before)?.1;
        let is_apostrophe = |at: usize| {
            rest[at..].strip_prefix('\'').is_some_and(|next| next.starts_with(char::is_alphanumeric))
        };
        let (end, _) = rest.match_indices(after).find(|(at, _)| !is_apostrophe(*at))?;
        Some(&rest[..end]).filter(|name| name.len() <= MAX_NAME_BYTES)
    }
}

pub(super) fn translated_beginning<'a>(message: &Message<'a>) -> Option<Beginning<'a>> {
    let is_english = || BEGINNINGS.iter().any(|sign| sign.subject_in(&message.record.text).is_some());
    translated::beginning(message).filter(|one| one.subject.len() <= MAX_NAME_BYTES && !is_english())
}

/// The last time that a fault befell one database or replica on one server.
#[derive(Debug, Clone)]
#[doc(hidden)]
pub struct LastingFault {
    pub kind: LastingKind,
    pub subject: String,
    /// The node that has logged it.
    pub node: Option<String>,
    pub text: String,
    /// The errors just before it, the oldest first.
    pub reasons: Vec<String>,
    pub last: LogPlace,
    /// `None` if it lasts to the end of the logs.
    pub end: Option<LogPlace>,
    /// Whether it is not in English, so that its end may have been missed.
    pub is_translated: bool,
}

/// What a fault is about. An export of events can have those of several computers.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Topic {
    kind: LastingKind,
    subject: String,
    computer: Option<String>,
}

#[derive(Debug)]
struct RecentError {
    source: RecordSource,
    place: LogPlace,
    text: String,
}

/// Both maps are by topic and file.
#[derive(Debug, Default)]
pub(super) struct FaultWatch {
    faults: BTreeMap<(Topic, usize), LastingFault>,
    ends: BTreeMap<(Topic, usize), LogPlace>,
    recent: VecDeque<RecentError>,
}

impl FaultWatch {
    pub(super) fn add(&mut self, message: &Message<'_>) {
        let Message { record, place, .. } = *message;
        if record.kind == Some(LogKind::ClusterLog) || record.source == RecordSource::Logon {
            return;
        }
        let key = |kind, subject: &str| {
            (
                Topic { kind, subject: subject.to_lowercase(), computer: record.computer.clone() },
                place.file_index,
            )
        };
        let read = |sign: &Sign| Some((sign.0, sign.subject_in(&record.text)?));
        let by_number = translated::ends(message).filter(|(_, name)| name.len() <= MAX_NAME_BYTES);
        for (kind, subject) in ENDS.iter().filter_map(read).chain(by_number) {
            keep_newest(&mut self.ends, (key(kind, subject), place), MAX_ENDS, |end| *end);
        }
        let translated = translated_beginning(message).map(|one| (one.kind, one.subject));
        if let Some((kind, subject)) = BEGINNINGS.iter().find_map(read).or(translated) {
            let fault = LastingFault {
                kind,
                subject: subject.to_owned(),
                node: record.computer.clone(),
                text: message.text(),
                reasons: self.errors_before(message),
                last: place,
                end: None,
                is_translated: translated.is_some(),
            };
            keep_newest(&mut self.faults, (key(kind, subject), fault), MAX_FAULTS, |fault| fault.last);
        } else if message.number().is_some() || record.text.contains("perating system error") {
            if self.recent.len() == MAX_REASONS {
                self.recent.pop_front();
            }
            self.recent.push_back(RecentError { source: record.source, place, text: message.text() });
        }
    }

    /// Those of other sessions count only if its own has none, as with parallel redo.
    fn errors_before(&self, message: &Message<'_>) -> Vec<String> {
        let near =
            self.recent.iter().filter(|error| error.place.is_within(MAX_REASON_DELAY_MS, message.place));
        let (own, others): (Vec<_>, Vec<_>) = near.partition(|error| error.source == message.record.source);
        let errors = if own.is_empty() { others } else { own };
        errors.into_iter().map(|error| error.text.clone()).collect()
    }

    pub(super) fn places(&mut self) -> impl Iterator<Item = &mut LogPlace> {
        self.faults.values_mut().map(|fault| &mut fault.last).chain(self.ends.values_mut())
    }

    pub(super) fn forget(&mut self, file_index: usize) {
        self.faults.retain(|(_, file), _| *file != file_index);
        self.ends.retain(|(_, file), _| *file != file_index);
        self.recent.clear();
    }

    pub(super) fn finish(self, files: &[LogFile], writers: &Writers) -> Vec<LastingFault> {
        let are_one_log = |one: usize, other: usize| {
            let is_same_writer = !writers.is_unknown(one) && writers.of_file(one) == writers.of_file(other);
            // The times of Extended Events are in UTC.
            let is_same_clock = files[one].summary.xel.is_some() == files[other].summary.xel.is_some();
            one == other
                || files[one].series.has_same_stem(&files[other].series)
                || is_same_writer && is_same_clock
        };
        let mut all = Vec::new();
        for ((topic, file), fault) in &self.faults {
            let in_any_file = (topic.clone(), 0)..=(topic.clone(), usize::MAX);
            let follows =
                |place: &LogPlace| are_one_log(*file, place.file_index) && place.order() > fault.last.order();
            // A routine wait ends within the second, and the log viewer lists the newest first.
            let ends = |place: &LogPlace| {
                follows(place)
                    || fault.kind == LastingKind::WaitsForCluster
                        && place.time.is_some()
                        && place.is_within(0, fault.last)
            };
            if !self.faults.range(in_any_file.clone()).any(|(_, other)| follows(&other.last)) {
                all.push(LastingFault {
                    end: self.ends.range(in_any_file).map(|(_, end)| *end).find(ends),
                    node: fault.node.clone().or_else(|| writers.of_file(*file).node.clone()),
                    ..fault.clone()
                });
            }
        }
        all.sort_by_key(|fault| fault.last.order());
        all
    }
}

/// Inserts a value unless its key has a newer one. A map with twice its limit loses its older half.
fn keep_newest<K: Ord, V>(
    map: &mut BTreeMap<K, V>,
    (key, value): (K, V),
    limit: usize,
    place: fn(&V) -> LogPlace,
) {
    if map.get(&key).is_none_or(|known| place(known).order() < place(&value).order()) {
        map.insert(key, value);
    }
    if map.len() > 2 * limit {
        let mut all = Vec::from_iter(std::mem::take(map));
        all.sort_by_key(|(_, value)| place(value).order());
        map.extend(all.into_iter().rev().take(limit));
    }
}
