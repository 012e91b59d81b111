//! Discounts results that differ only because what is down already, or has gone, cannot fail.

use callboard_sim::impact::cause::CauseKind;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::Repaired;

use super::causes::{CauseChanges, Side};
use super::comparison::Comparison;
use super::estates::compare_ignoring;
use super::partners::AfterFailover;
use super::summary::{ChangeDirection, ComparisonSummary};
use crate::checkup::Symptom;

/// Summarizes a comparison so that a repair is not for the worse, nor an outage for the better, unless the two estates
/// differ in that direction with everything running too.
pub fn summarize_beyond_states(
    comparison: &Comparison,
    causes @ CauseChanges { before: fixed, after: new, .. }: &CauseChanges,
    ignored: &[String],
    summarize: impl Fn(&Comparison) -> ComparisonSummary,
) -> ComparisonSummary {
    let mut summary = summarize(comparison);
    // A failover is faster without a listener, and loses less without a lagging replica.
    if !causes.gone.is_empty() && !causes.has_repair() {
        summary.discount(ChangeDirection::Better);
    }

    // No simulated case depends on a login or a job.
    let is_unchanged = |side: &Side| side.own.problems.keys().all(|id| matches!(id.kind, CauseKind::Gap(_)));
    let (changed, direction) = match (is_unchanged(fixed), is_unchanged(new)) {
        (false, true) => (fixed, ChangeDirection::Worse),
        (true, false) => (new, ChangeDirection::Better),
        (true, true) | (false, false) => return summary,
    };
    if summary.has(direction) && has_state(changed) {
        let [earlier, later] = [fixed, new].map(|side| with_everything_running(side.observation.estate()));
        let [earlier, later] = AfterFailover::of(&earlier, &later)
            .map_or([earlier, later], |moved| [moved.earlier, moved.later]);
        if compare_ignoring(earlier, later, ignored).is_ok_and(|running| !summarize(&running).has(direction))
        {
            summary.discount(direction);
        }
    }
    summary
}

fn has_state(side: &Side) -> bool {
    let all = side.observation.checkup.causes().all;
    all.iter().any(|one| matches!(one.symptom, Symptom::Defect(_)) && side.own.problems.contains_key(&one.id))
}

fn with_everything_running(estate: &Estate) -> Estate {
    let mut running = Repaired::of(estate).as_ref().map_or(estate, Repaired::estate).clone();
    for id in estate.resources.ids().filter(|id| !estate.is_alternative(*id)) {
        let resource = &mut running.resources[id];
        resource.starts_online = true;
        resource.starts_failed = false;
        resource.persistent_state = true;
    }
    running.groups.iter_mut().for_each(|group| group.persistent_state = true);
    running
}
