//! Limits the records that are kept from a set of logs, so that noise can't crowd out an incident.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::history::Step;
use super::incident::MAX_RECORD_GAP_MS;
use super::observation::Observation;
use super::read::LogKind;
use super::signs::{CauseEvidence, Mark};
use super::timestamp::Timestamp;

/// The time within which a log that says the same again adds nothing.
const REPETITION_MS: i64 = 10_000;
/// The number of latest records among which a repetition is looked for.
const RECENT_RECORDS: usize = 8;
/// The number of records at each end of a file that are never thinned out. The first are shown as warnings,
/// and an incident may still follow the last.
const RECORDS_AT_ENDS: usize = 100;
/// The number of different texts among which an equal one is looked for.
const RECENT_TEXTS: usize = 2_000;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Class {
    History,
    Sign,
    Background,
}

impl Class {
    /// Returns the limit on the records of this class, in all files together.
    fn limit(self) -> usize {
        match self {
            Class::History => 12_000,
            Class::Sign => 8_000,
            Class::Background => 5_000,
        }
    }
}

fn class(record: &Observation) -> Class {
    match record.step {
        Some(Step::Online | Step::Settles) => Class::Background,
        Some(_) => Class::History,
        // Counters are logged only at a failure.
        None if record.evidence.begins_incident() || record.mark == Some(Mark::Sample) => Class::Sign,
        None => Class::Background,
    }
}

/// The fate of a record.
pub(super) enum Admission {
    Kept,
    /// It repeats another, or is background.
    Needless,
    NoRoom,
}

/// The number of records of each class that were kept.
#[derive(Debug, Default)]
pub(super) struct Room {
    counts: [usize; 3],
    /// Whether thinning out has stopped making room in the current file.
    is_crowded: bool,
    texts: BTreeSet<Arc<str>>,
}

impl Room {
    /// Adds a record to those of its file if it is worth keeping.
    pub(super) fn admit(&mut self, mut record: Observation, kept: &mut Vec<Observation>) -> Admission {
        if is_repetition(&record, kept) {
            return Admission::Needless;
        }
        let class = class(&record);
        if class == Class::Background && self.counts[class as usize] == class.limit() && !self.is_crowded {
            self.is_crowded = self.thin_out(kept) < RECORDS_AT_ENDS;
        }
        if self.counts[class as usize] == class.limit() {
            return if class == Class::Background { Admission::Needless } else { Admission::NoRoom };
        }
        self.counts[class as usize] += 1;
        record.text = self.share(record.text);
        kept.push(record);
        Admission::Kept
    }

    /// Returns an equal text that is kept already, if there is one. Every failover writes the same lines.
    pub(super) fn share(&mut self, text: Arc<str>) -> Arc<str> {
        if let Some(known) = self.texts.get(&text) {
            return known.clone();
        }
        if self.texts.len() == RECENT_TEXTS {
            self.texts.clear();
        }
        self.texts.insert(text.clone());
        text
    }

    /// Leaves room for the next file.
    pub(super) fn finish_file(&mut self, kept: &mut Vec<Observation>) {
        if self.counts[Class::Background as usize] > Class::Background.limit() / 2 {
            self.thin_out(kept);
        }
        self.is_crowded = false;
        kept.shrink_to_fit();
    }

    /// Drops the background records that are far from any sign in their file, and returns their number.
    fn thin_out(&mut self, kept: &mut Vec<Observation>) -> usize {
        let is_background = |record: &Observation| class(record) == Class::Background;
        let mut signs: Vec<i64> =
            kept.iter().filter(|one| !is_background(one)).filter_map(local_millis).collect();
        signs.sort_unstable();
        let is_near_sign = |time: i64| {
            let next = signs.partition_point(|sign| *sign < time - MAX_RECORD_GAP_MS);
            signs.get(next).is_some_and(|sign| *sign <= time + MAX_RECORD_GAP_MS)
        };
        let (count, mut position) = (kept.len(), 0);
        kept.retain(|record| {
            position += 1;
            let is_at_end = position <= RECORDS_AT_ENDS || position + RECORDS_AT_ENDS > count;
            is_at_end || !is_background(record) || local_millis(record).is_none_or(is_near_sign)
        });
        self.counts[Class::Background as usize] -= count - kept.len();
        count - kept.len()
    }
}

fn local_millis(record: &Observation) -> Option<i64> {
    record.time.map(Timestamp::to_millis)
}

/// Whether a record only repeats a recent one, as SQL Server does for each database and in loops.
fn is_repetition(record: &Observation, kept: &[Observation]) -> bool {
    let may_repeat = match record.log_kind {
        LogKind::SqlErrorLog => true,
        LogKind::ExtendedEvents => record.is_from_sql_server,
        // The order of errors and failures shows which errors led to a failure.
        LogKind::ClusterLog => {
            !matches!(record.evidence, CauseEvidence::UnexplainedFailure | CauseEvidence::ErrorCode(_))
        }
        LogKind::Events | LogKind::EventsXml => false,
    };
    let is_same = |earlier: &Observation| {
        let elapsed = local_millis(record).zip(local_millis(earlier)).map(|(now, then)| now - then);
        (earlier.summary_template, earlier.evidence) == (record.summary_template, record.evidence)
            && earlier.mentioned_names == record.mentioned_names
            && earlier.head == record.head
            && elapsed.is_some_and(|elapsed| (0..REPETITION_MS).contains(&elapsed))
    };
    let mut recent = kept.iter().rev().take(RECENT_RECORDS).take_while(|earlier| earlier.step.is_none());
    may_repeat && record.mark != Some(Mark::Sample) && record.step.is_none() && recent.any(is_same)
}
