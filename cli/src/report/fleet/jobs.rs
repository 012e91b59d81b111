//! Keeps a needed job open after its group has moved to a replica that lacks it.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::ListedCause;
use callboard_diagnosis::checkup::causes::{IdleJob, Stage, jobs_stopped_on_primaries, keys};
use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::server_object::Cost;

use super::row::Row;
use super::stored::EarlierRow;
use crate::answer::checkup::{entries, lost_jobs};
use crate::answer::{Statement, unquote};
use crate::json::accepted::OfferedEntryV1;
use crate::json::checkup::StatusV1;
use crate::json::fleet::{CauseStateV1, ClusterCauseV1, ClusterRowV1};
use crate::json::parts::LabelV1;

impl Row {
    /// Notes the needed jobs that do not run, because a primary lacks them or has disabled them.
    pub(super) fn mark_stopped_jobs(&mut self, checkup: &Checkup) {
        let estate = &checkup.exam.estate;
        let missing = jobs_stopped_on_primaries(estate, Cost::NotWorking);
        let missing = BTreeSet::from_iter(missing.map(|job| CauseId::from_gap(&job)));
        for cause in &mut self.json.causes {
            cause.is_on_primary = cause.id().is_some_and(|id| missing.contains(&id));
        }
        self.notes.disabled_jobs = jobs_stopped_on_primaries(estate, Cost::ManualStep).collect();
    }
}

/// Makes a job new if the replica that lacks it has become the primary.
pub(super) fn reopen_stopped(row: &mut ClusterRowV1, before: &EarlierRow) {
    for cause in
        row.causes.iter_mut().filter(|cause| cause.is_on_primary && cause.state == CauseStateV1::Same)
    {
        if cause.id().is_some_and(|id| before.was_only_on_secondaries(&id)) {
            cause.state = CauseStateV1::New;
        }
    }
    row.causes.sort_by_key(|cause| cause.state);
}

/// Adds a cause for each idle job that the earlier report shows to be needed.
pub(super) fn add_lost(row: &mut Row, before: &EarlierRow) {
    for job in std::mem::take(&mut row.idle_jobs) {
        let id = job.id();
        let is_open = before.find_unfixed_job(&id).is_some_and(|old| job.is_on_primary || old.runs_nowhere);
        let mut acknowledged = before.json.acknowledged_problems().iter();
        let is_acknowledged = acknowledged.any(|cause| cause.id().as_ref() == Some(&id));
        if (is_open || job.is_lost(&before.json.needed_jobs))
            && !is_acknowledged
            && row.json.find_cause(&id).is_none()
        {
            add_cause(row, &job);
        }
    }

    // A week in which the jobs were not compared must not erase what is known of them.
    if row.json.lacks_comparison || !row.json.unknown.is_empty() {
        for (group, jobs) in &before.json.needed_jobs {
            row.json.needed_jobs.entry(group.clone()).or_default().extend(jobs.iter().cloned());
        }
    }
}

fn add_cause(row: &mut Row, job: &IdleJob) {
    let id = job.id();
    let text = unquote(&lost_jobs::describe(job));
    let mut all_accepted = row.json.acceptances.iter().flat_map(|all| &all.causes);
    let accepted = all_accepted
        .find(|cause| cause.fact.to_id().as_ref() == Some(&id))
        .map(|cause| cause.accepted.clone());

    if accepted.is_none() {
        row.json.status = row.json.status.min(StatusV1::Mistakes);
        row.notes.lost_jobs.push(job.clone());
        let statements = [Statement::new(LabelV1::Problem, text.clone()), lost_jobs::advise(&job.gap)];
        row.json.lines.splice(..0, statements.iter().flat_map(Statement::to_lines));

        let lines = entries::write(&ListedCause::of_idle_job(job), &row.acceptances);
        row.offered_entries.retain(|entry| entry.lines != lines);
        row.offered_entries.push(OfferedEntryV1 { text: text.clone(), lines });
    }

    row.json.causes.push(ClusterCauseV1 {
        fact: Some((&id).into()),
        stage: Some(Stage::of_gap(&job.gap).keyword().to_owned()),
        first_seen: row.json.read_at.clone(),
        runs_nowhere: true,
        is_on_primary: job.is_on_primary,
        accepted,
        ..ClusterCauseV1::new(keys::of_id(&id), text)
    });
}
