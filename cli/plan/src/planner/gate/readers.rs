//! Finds the readers that lose their secondary in a step.

use callboard_diagnosis::readers::LostReaders;

use crate::planner::health::ends_sessions;
use crate::planner::step::PlanStep;

pub(super) fn lost_in(step: &PlanStep) -> Vec<LostReaders> {
    let [before, after] =
        [step.cluster_before(), step.cluster_after()].map(|one| (one.estate(), one.simulation().world()));
    LostReaders::find(before, after, |view, replica| {
        step.changes.iter().any(|change| ends_sessions(view, replica, &change.setting, &change.to))
    })
}
