//! Keeps one sample of each error in a set of logs, so that it can be looked up however long the logs are.

use std::collections::BTreeSet;

use super::read::{EventProvider, LogKind, LogRecord};

/// The limit on the samples from each of cluster.log, the event logs and the error logs.
const MAX_SAMPLES: usize = 100;
/// The number of letters by which the errors of cluster.log are told apart. Their digits vary.
const IDENTIFYING_LETTERS: usize = 80;

/// SQL Server raises this error for each connection that is closed before its login, as by a port check.
const CLOSED_CONNECTION: u32 = 17830;
/// The shortest login timeout that a client can have.
const SLOW_LOGIN_MS: u64 = 1_000;

fn login_ms(text: &str) -> Option<u64> {
    text.split_once("Time spent during login: total ")?.1.split(' ').next()?.parse().ok()
}

/// Whether a line is part of an error that healthy servers log all day.
#[doc(hidden)]
pub fn is_routine_error(line: &str) -> bool {
    login_ms(line)
        .map_or_else(|| line.contains(&format!("Error: {CLOSED_CONNECTION},")), |ms| ms < SLOW_LOGIN_MS)
}

#[derive(Debug, Default)]
pub(super) struct ErrorSamples {
    pub(super) texts: Vec<String>,
    sql_errors: BTreeSet<u32>,
    events: BTreeSet<u32>,
    traces: BTreeSet<String>,
    /// Whether the last sample is the number of an error, whose text is the next record.
    awaits_text: bool,
}

impl ErrorSamples {
    pub(super) fn add(&mut self, record: &LogRecord, error_number: Option<u32>) {
        if std::mem::take(&mut self.awaits_text)
            && error_number.is_none()
            && let Some(number) = self.texts.last_mut()
        {
            number.extend(["\n", &record.text]);
            return;
        }
        let login_ms = login_ms(&record.text);
        let is_new = match (error_number, record.event_id) {
            _ if login_ms.is_some() || record.event_id == Some(CLOSED_CONNECTION) => {
                login_ms >= Some(SLOW_LOGIN_MS) && insert(&mut self.sql_errors, || CLOSED_CONNECTION)
            }
            (Some(number), _) => insert(&mut self.sql_errors, || number),
            (None, Some(id)) => record.provider != EventProvider::Other && insert(&mut self.events, || id),
            (None, None) => {
                let letters = || {
                    record.text.chars().filter(char::is_ascii_alphabetic).take(IDENTIFYING_LETTERS).collect()
                };
                record.kind == Some(LogKind::ClusterLog)
                    && record.is_error == Some(true)
                    && insert(&mut self.traces, letters)
            }
        };
        if is_new {
            self.texts.push(record.text.clone());
            self.awaits_text = error_number.is_some();
        }
    }
}

fn insert<K: Ord>(seen: &mut BTreeSet<K>, key: impl FnOnce() -> K) -> bool {
    seen.len() < MAX_SAMPLES && seen.insert(key())
}
