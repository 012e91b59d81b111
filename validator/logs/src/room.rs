//! Limits the records that are kept from a set of logs, so that noise can't crowd out an incident.
//!
//! Past a limit, the oldest records of all files go, because people ask about the latest incident.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::history::{MAX_STALL_MS, Step};
use super::incident::MAX_RECORD_GAP_MS;
use super::observation::Observation;
use super::read::LogKind;
use super::reasons::Clue;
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
        None if record.is_system_event() => Class::Sign,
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

/// The records that were kept, and their number in each class.
#[derive(Debug, Default)]
pub(super) struct Room {
    /// The records of the files that were read to their end.
    finished: Vec<Vec<Observation>>,
    counts: [usize; 3],
    /// For each class, the time before which its records are dropped.
    horizons: [Option<i64>; 3],
    /// For each class, whether its records are too close in time for the oldest to be dropped.
    is_full: [bool; 3],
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
        if self.counts[class as usize] == class.limit() && !self.is_full[class as usize] {
            self.drop_oldest(class, kept);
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

    /// Takes the records of a file, and leaves room for the next.
    pub(super) fn finish_file(&mut self, mut kept: Vec<Observation>) {
        if self.counts[Class::Background as usize] > Class::Background.limit() / 2 {
            self.thin_out(&mut kept);
        }
        self.is_crowded = false;
        kept.shrink_to_fit();
        self.finished.push(kept);
    }

    /// Returns the time before which changes or failures were dropped.
    pub(super) fn horizon(&self) -> Option<Timestamp> {
        self.horizons[Class::Sign as usize].map(Timestamp::at)
    }

    /// Returns the records of each file.
    pub(super) fn into_records(mut self) -> Vec<Vec<Observation>> {
        self.apply_horizons(&mut Vec::new());
        self.finished
    }

    /// Frees at least an eighth of a class, so that the work stays linear.
    fn drop_oldest(&mut self, full: Class, kept: &mut Vec<Observation>) {
        let enough = full.limit() / 8 * 7;
        self.apply_horizons(kept);
        if self.counts[full as usize] <= enough {
            return;
        }
        let all = self.finished.iter().flatten().chain(kept.iter());
        let mut times = Vec::from_iter(all.filter(|one| class(one) == full).filter_map(local_millis));
        times.sort_unstable();
        // The middle of a long pause cuts no incident in two, even if the files are in different time zones.
        let pauses = times[times.len() / 8..times.len() / 3].windows(2).filter(|pair| pair[0] < pair[1]);
        let cut = pauses.min_by_key(|pair| pair[0] - pair[1]).map(|pair| pair[1] - (pair[1] - pair[0]) / 2);
        // Without the changes of that time, its signs would pass for other incidents.
        for horizon in &mut self.horizons[full as usize..] {
            *horizon = cut.max(*horizon);
        }
        self.apply_horizons(kept);
        self.is_full[full as usize] = self.counts[full as usize] > enough;
    }

    fn apply_horizons(&mut self, kept: &mut Vec<Observation>) {
        let horizons = self.horizons;
        let is_old = |one: &Observation| {
            local_millis(one).is_some_and(|time| Some(time) < horizons[class(one) as usize])
        };
        let current = self.finished.len();
        self.counts = [0; 3];
        for (index, records) in self.finished.iter_mut().chain([kept]).enumerate() {
            // The head of a log that goes on names its node and its time zone.
            let first_kept =
                records.iter().find(|one| !is_old(one)).or(records.last().filter(|_| index == current));
            let head = first_kept.map(|one| one.head);
            records.retain(|one| !is_old(one) || one.step == Some(Step::Head) && Some(one.head) == head);
            records.shrink_to_fit();
            for record in &*records {
                self.counts[class(record) as usize] += 1;
            }
        }
    }

    /// Drops the background records that are far from any sign in their file, and returns their number.
    fn thin_out(&mut self, kept: &mut Vec<Observation>) -> usize {
        let is_background = |record: &Observation| class(record) == Class::Background;
        let mut signs: Vec<i64> =
            kept.iter().filter(|one| !is_background(one)).filter_map(local_millis).collect();
        signs.sort_unstable();
        let is_near_sign = |record: &Observation| {
            let Some(time) = local_millis(record) else { return true };
            let may_last =
                matches!(record.mark, Some(Mark::Clue(Clue::Dump | Clue::Snapshot) | Mark::End(_)));
            let next = signs.partition_point(|sign| *sign < time - MAX_RECORD_GAP_MS);
            signs
                .get(next)
                .is_some_and(|sign| *sign <= time + if may_last { MAX_STALL_MS } else { MAX_RECORD_GAP_MS })
        };
        let (count, mut position) = (kept.len(), 0);
        kept.retain(|record| {
            position += 1;
            let is_at_end = position <= RECORDS_AT_ENDS || position + RECORDS_AT_ENDS > count;
            is_at_end || !is_background(record) || is_near_sign(record)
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
    let is_end = |one: &Observation| matches!(one.mark, Some(Mark::End(_)));
    let mut recent = kept
        .iter()
        .rev()
        .take(RECENT_RECORDS)
        .take_while(|earlier| earlier.step.is_none() && is_end(earlier) == is_end(record));
    may_repeat && record.mark != Some(Mark::Sample) && record.step.is_none() && recent.any(is_same)
}
