//! Counts the records that say the same, whatever their names and numbers are.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hasher};

use super::{LogPlace, Message};
use crate::read::{EventProvider, LogKind};

/// The number of different messages that are kept of each [`ErrorKind`], and of wordings of one message.
const MAX_MESSAGES: usize = 150;
const MAX_WORDINGS: usize = 12;
const MAX_NAMES: usize = 32;
const MAX_NAME_BYTES: usize = 128;
/// The number of words that tell messages without a number apart, and that of wordings.
const OPENING_WORDS: usize = 6;
const IDENTIFYING_WORDS: usize = 48;
/// SQL Server raises this error for each connection that is closed before its login, as by a port check.
const CLOSED_CONNECTION: u32 = 17830;
/// The shortest login timeout that a client can have.
const SLOW_LOGIN_MS: u64 = 1_000;

/// The beginnings of the lines that fill the error log of a healthy server, and of those of a memory dump.
const CHATTER: [&str; 10] = [
    "Log was ",
    "Database backed up",
    "Database differential",
    "Login succeeded",
    "I/O is frozen",
    "I/O was resumed",
    "Starting up database",
    "Recovery of database",
    "CHECKDB for database",
    "*",
];

/// What a record says about itself. Each kind has its own room, so that the noise of one displaces no other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub enum ErrorKind {
    /// It has an error number of SQL Server.
    Sql,
    /// An event of the cluster or of the services of Windows.
    Event,
    OtherEvent,
    /// A line of cluster.log with the level ERR.
    ClusterError,
    /// One with a lower level that tells of a failure.
    ClusterTrace,
    /// Any other line. SQL Server logs some faults without a number.
    Text,
}

/// The records that say the same.
#[derive(Debug, Clone)]
#[doc(hidden)]
pub struct LoggedError {
    pub kind: ErrorKind,
    /// The error number or the id of the event.
    pub number: Option<u32>,
    /// The text of the last one.
    pub text: String,
    /// False if the records have only the number.
    pub has_words: bool,
    pub count: usize,
    pub last: LogPlace,
    /// Some of the names that they quote first.
    pub names: BTreeSet<String>,
}

type Wordings = Vec<(u64, LoggedError)>;

#[derive(Debug, Default)]
pub(super) struct Tally(BTreeMap<ErrorKind, BTreeMap<u64, Wordings>>);

impl Tally {
    pub(super) fn add(&mut self, message: &Message<'_>) {
        let Some(kind) = kind_of(message) else { return };
        let text = &message.record.text;
        let messages = self.0.entry(kind).or_default();
        let key = message.number().map_or_else(|| hash_words(text, OPENING_WORDS), u64::from);
        let wordings = messages.entry(key).or_default();
        let wording = hash_words(text, IDENTIFYING_WORDS);
        let at = wordings.iter().position(|(known, _)| *known == wording).unwrap_or_else(|| {
            wordings.push((wording, LoggedError::new(kind, message)));
            wordings.len() - 1
        });
        wordings[at].1.add(message);
        if wordings.len() > MAX_WORDINGS {
            // So many wordings come from names without quotes, so they are one error.
            wordings.sort_by_key(|(_, error)| error.last.order());
            let (_, oldest) = wordings.remove(0);
            wordings[0].1.count += oldest.count;
        }
        if messages.len() > 2 * MAX_MESSAGES {
            let mut all = Vec::from_iter(std::mem::take(messages));
            all.sort_by_cached_key(|(_, wordings)| {
                wordings.iter().map(|(_, error)| error.last.order()).max()
            });
            messages.extend(all.into_iter().rev().take(MAX_MESSAGES));
        }
    }

    pub(super) fn places(&mut self) -> impl Iterator<Item = &mut LogPlace> {
        self.0.values_mut().flat_map(BTreeMap::values_mut).flatten().map(|(_, error)| &mut error.last)
    }

    pub(super) fn forget(&mut self, file_index: usize) {
        for wordings in self.0.values_mut().flat_map(BTreeMap::values_mut) {
            wordings.retain(|(_, error)| error.last.file_index != file_index);
        }
    }

    pub(super) fn finish(self) -> Vec<LoggedError> {
        let wordings = self.0.into_values().flat_map(BTreeMap::into_values).flatten();
        let mut errors = Vec::from_iter(wordings.map(|(_, error)| error));
        errors.sort_by_key(|error| error.last.order());
        errors
    }
}

impl LoggedError {
    fn new(kind: ErrorKind, message: &Message<'_>) -> LoggedError {
        LoggedError {
            kind,
            number: message.number(),
            text: String::new(),
            has_words: message.record.error_number().is_none(),
            count: 0,
            last: message.place,
            names: BTreeSet::new(),
        }
    }

    fn add(&mut self, message: &Message<'_>) {
        self.count += 1;
        if message.place.order() >= self.last.order() {
            self.last = message.place;
            self.text = message.text();
        }
        if self.names.len() < MAX_NAMES {
            let name = message.record.text.split('\'').nth(1).filter(|name| name.len() <= MAX_NAME_BYTES);
            self.names.extend(name.map(str::to_owned));
        }
    }
}

/// Returns `None` for a record that is surely no error.
fn kind_of(message: &Message<'_>) -> Option<ErrorKind> {
    let record = message.record;
    let text = &record.text;
    if record.kind == Some(LogKind::ClusterLog) {
        return match record.is_error {
            Some(true) => Some(ErrorKind::ClusterError),
            Some(false) | None => {
                (text.contains("ailed") || !text.starts_with('[')).then_some(ErrorKind::ClusterTrace)
            }
        };
    }
    let is_port_check =
        login_ms(text).map_or(message.number() == Some(CLOSED_CONNECTION), |ms| ms < SLOW_LOGIN_MS);
    if is_port_check || CHATTER.iter().any(|start| text.starts_with(start)) {
        return None;
    }
    Some(match (message.number(), message.heading.unwrap_or(record).provider) {
        (None, _) => ErrorKind::Text,
        (Some(_), EventProvider::SqlServer) => ErrorKind::Sql,
        (Some(_), EventProvider::Other) => ErrorKind::OtherEvent,
        (Some(_), EventProvider::Cluster | EventProvider::System | EventProvider::Unknown) => {
            ErrorKind::Event
        }
    })
}

fn login_ms(text: &str) -> Option<u64> {
    text.split_once("Time spent during login: total ")?.1.split(' ').next()?.parse().ok()
}

/// Hashes the first words of a text that are no names. A status code counts, and so does a quoted keyword such as
/// `'LOG_BACKUP'`, because they give the reason.
fn hash_words(text: &str, count: usize) -> u64 {
    let mut hasher = DefaultHasher::new();
    let mut previous = "";
    for word in text.split_ascii_whitespace().take(count) {
        let is_name = word.bytes().any(|byte| byte.is_ascii_digit() || b"'\"\\<".contains(&byte));
        if !is_name || ["error", "status", "code", "code:", "to", "string:", "'NT"].contains(&previous) {
            hasher.write(word.as_bytes());
        }
        previous = word;
    }
    hasher.finish()
}
