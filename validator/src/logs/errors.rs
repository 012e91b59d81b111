//! Keeps one sample of each error in a set of logs, so that it can be looked up however long the logs are.

use std::collections::BTreeSet;

use super::read::{EventProvider, LogKind, LogRecord};

/// The limit on the samples from each of cluster.log, the event logs and the error logs.
const MAX_SAMPLES: usize = 100;
/// The number of letters by which the errors of cluster.log are told apart. Their digits vary.
const IDENTIFYING_LETTERS: usize = 80;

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
        let is_new = match (error_number, record.event_id) {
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
