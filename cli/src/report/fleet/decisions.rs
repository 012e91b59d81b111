//! Records what the owner of a cluster has accepted or acknowledged, and carries it through a comparison.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::Review;
use callboard_diagnosis::checkup::causes::{Stage, keys};

use super::causes;
use super::row::Row;
use super::stored::EarlierRow;
use crate::answer::checkup::{accepted, describe_causes, entries};
use crate::json::accepted::AcceptancesV1;
use crate::json::checkup::StatusV1;
use crate::json::fleet::{AcknowledgedV1, CauseStateV1, ClusterCauseV1, ClusterRowV1};

impl Row {
    /// Marks the accepted causes, and offers an entry for each of the others.
    pub(in crate::report) fn add_accepted(
        &mut self,
        checkup: &Checkup,
        review: Review,
        words: Option<AcceptancesV1>,
    ) {
        for cause in &mut self.json.causes {
            cause.accepted =
                cause.id().and_then(|id| review.entry_for(&id)).map(|entry| (&entry.terms).into());
        }
        for finding in checkup.exam.findings.iter().filter(|finding| review.acceptance_of(finding).is_some())
        {
            if Stage::of_disabled_job(&checkup.exam.estate, finding).is_some() {
                self.notes.disabled_jobs.retain(|job| job.name != finding.object);
            }
        }
        self.json.acceptances = words;
        self.offered_entries = entries::offer(checkup, &review);
        self.acceptances = review.acceptances;
    }

    /// Lists the causes that `[[acknowledge]]` covers. Only a comparison can make one of them new.
    pub(in crate::report) fn add_acknowledged(&mut self, checkup: &Checkup, stop: &AtomicBool) {
        let mut listed = BTreeSet::from_iter(self.json.causes.iter().filter_map(ClusterCauseV1::id));
        let mut all = AcknowledgedV1::default();

        let strict = checkup.without_acknowledgments(stop);
        if let Some(strict) = &strict {
            let mut causes = strict.causes().all;
            causes.retain(|cause| listed.insert(cause.id.clone()));
            all.problems = describe_causes(strict, &causes);
        }

        let mut warnings = strict
            .as_ref()
            .map_or_else(|| checkup.acknowledged_warnings().collect(), Checkup::other_warnings);
        warnings.retain(|finding| finding.is_acknowledged_warning);
        for finding in warnings {
            for part in finding.parts().iter().filter(|part| listed.insert(part.cause.clone())) {
                let text = accepted::describe_warning(finding.code, &part.message);
                let cause = ClusterCauseV1::new(keys::of_id(&part.cause), text);
                all.warnings.push(ClusterCauseV1 { fact: Some((&part.cause).into()), ..cause });
            }
        }

        for cause in all.problems.iter_mut().chain(&mut all.warnings) {
            cause.state = CauseStateV1::Same;
        }
        self.json.acknowledged = Some(all);
    }
}

/// Compares the causes of a row with the earlier ones, including those that are accepted or acknowledged.
///
/// All causes of problems are compared as one list. So a problem whose rule has been acknowledged since is neither
/// fixed nor new.
pub(super) fn compare(row: &mut Row, before: &EarlierRow) {
    let mut earlier = before.clone();
    causes::split_stalled_replicas(&mut earlier.json, &row.json);

    let was_read = row.was_read();
    let known = before.json.acknowledged.as_ref();
    let known_warnings = known.map_or(&[][..], |all| &all.warnings);
    let state = if known.is_some() { CauseStateV1::New } else { CauseStateV1::Same };
    let AcknowledgedV1 { problems, warnings } = row.json.acknowledged.get_or_insert_default();
    problems.iter_mut().for_each(|cause| cause.state = state);
    if was_read {
        let known = BTreeSet::from_iter(known_warnings.iter().filter_map(ClusterCauseV1::id));
        let is_unknown = |cause: &&mut ClusterCauseV1| cause.id().is_some_and(|id| !known.contains(&id));
        warnings.iter_mut().filter(is_unknown).for_each(|cause| cause.state = state);
    } else {
        *warnings = known_warnings.to_vec();
    }

    causes::compare(row, &earlier);
    reopen(&mut row.json, &earlier.json);
    keep_entries_of_unchecked(row);
    if !was_read && known.is_none() {
        row.json.acknowledged = None;
    }
}

/// An entry is not unused while its cause is only hidden or unread. Without it, that cause would come back as new.
fn keep_entries_of_unchecked(row: &mut Row) {
    let unchecked = row.json.all_causes().filter(|cause| cause.state == CauseStateV1::NotChecked);
    let unchecked = BTreeSet::from_iter(unchecked.filter_map(ClusterCauseV1::id));
    let needed = row.acceptances.entries().filter(|entry| unchecked.contains(&entry.fact));
    let lines = BTreeSet::from_iter(needed.map(|entry| entry.location.line));

    if let Some(acceptances) = &mut row.json.acceptances {
        acceptances.rejected.retain(|entry| !(entry.is_unused && lines.contains(&entry.line)));
    }
}

/// Makes a cause new again if the decision about it has ended, or was made before the cause did harm.
fn reopen(row: &mut ClusterRowV1, earlier: &ClusterRowV1) {
    let decided =
        earlier.causes.iter().filter(|cause| cause.accepted.is_some()).chain(earlier.acknowledged_problems());
    let decided = BTreeMap::from_iter(decided.filter_map(|cause| Some((cause.id()?, cause))));

    for cause in &mut row.causes {
        let id = cause.id();
        let Some(old) = id.as_ref().and_then(|id| decided.get(id)) else { continue };
        let has_broken = cause.broken_now && !old.broken_now;
        match cause.state {
            CauseStateV1::Fixed | CauseStateV1::Removed => cause.accepted = None,
            CauseStateV1::Same if cause.accepted.is_none() => cause.state = CauseStateV1::New,
            // An entry without `severity` does not say which state its author had seen, but the earlier report does.
            CauseStateV1::New if has_broken && cause.accepted.is_some() && cause.accepted == old.accepted => {
                cause.accepted = None;
                row.status = StatusV1::BrokenNow;
                row.acceptances.iter_mut().for_each(|all| all.causes.retain(|one| one.fact.to_id() != id));
            }
            CauseStateV1::New | CauseStateV1::Same | CauseStateV1::NotChecked => {}
        }
    }
    row.causes.sort_by_key(|cause| cause.state);
}
