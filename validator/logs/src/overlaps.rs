//! Keeps the error logs of one instance in the order of their files, whatever the clocks say.
//!
//! SQL Server begins a new file at each start, so a start that is stamped before the last stop still follows it.

use std::collections::BTreeMap;

use super::history::Step;
use super::observation::Observation;
use super::read::LogKind;
use super::servers::{Series, ServerId};

/// The largest error of a clock. A wrong time zone stays below it.
const MAX_OVERLAP_MS: i64 = 86_400_000;

/// The index of a file, and that of a head in it.
type LogId = (usize, usize);

/// One error log, from its head to its last record.
struct Span {
    log: LogId,
    server: ServerId,
    start_ms: i64,
    end_ms: i64,
}

/// Dates the first records of each error log no earlier than the end of the log before it. Returns the indexes of
/// the files in which times were changed.
pub(super) fn resolve(records: &mut [Observation], series: &[Series]) -> Vec<usize> {
    let mut spans = list_spans(records);
    let mut earliest: BTreeMap<LogId, i64> = BTreeMap::new();
    let mut ranks: BTreeMap<LogId, usize> = BTreeMap::new();
    for own in spans.chunk_by_mut(|one, other| one.server == other.server) {
        let series_of = |span: &Span| &series[span.log.0];
        if own.iter().all(|span| series_of(span).has_same_stem(series_of(&own[0]))) {
            own.sort_by(|one, other| series_of(other).cmp(series_of(one)));
        }
        for position in 1..own.len() {
            let previous_end = own[position - 1].end_ms;
            // The log viewer exports the same log without the fractions of its seconds.
            let is_copy = own[position].start_ms.abs_diff(own[position - 1].start_ms) < 1_000;
            let span = &mut own[position];
            if !is_copy && (1..=MAX_OVERLAP_MS).contains(&(previous_end - span.start_ms)) {
                span.end_ms = span.end_ms.max(previous_end);
                earliest.insert(span.log, previous_end);
                ranks.insert(span.log, position);
            }
        }
    }
    if earliest.is_empty() {
        return Vec::new();
    }
    for record in records.iter_mut() {
        record.sort_time_ms = record.sort_time_ms.max(earliest.get(&log_of(record)).copied());
    }
    records.sort_by_cached_key(|record| (record.millis(), ranks.get(&log_of(record)).copied()));
    earliest.into_keys().map(|(file, _)| file).collect()
}

fn log_of(record: &Observation) -> LogId {
    (record.file_index, record.head)
}

/// Lists the error logs that have a head, by server and time.
fn list_spans(records: &[Observation]) -> Vec<Span> {
    let mut spans: BTreeMap<LogId, Span> = BTreeMap::new();
    for record in records.iter().filter(|record| record.log_kind == LogKind::SqlErrorLog) {
        let (Some(server), Some(time)) = (record.server, record.sort_time_ms) else { continue };
        let log = log_of(record);
        if matches!(record.step, Some(Step::Head | Step::HeadAfterGap)) {
            spans.insert(log, Span { log, server, start_ms: time, end_ms: time });
        } else if let Some(span) = spans.get_mut(&log) {
            span.end_ms = time;
        }
    }
    let mut spans = Vec::from_iter(spans.into_values());
    spans.sort_by_key(|span| (span.server, span.start_ms));
    spans
}
