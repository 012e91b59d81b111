//! Finds the steps of a fix without the rehearsal of failures, for answers that give them as advice.

use callboard_validator::change::{ClusterDescription, LiveCluster};

use super::differences::Differences;
use super::step::PlanStep;
use super::{order, tasks};

/// Returns the simulated steps that a new plan would have; `None` if one of them cannot be done.
pub(crate) fn ordered_steps(
    current: &ClusterDescription,
    desired: &ClusterDescription,
) -> Option<Vec<PlanStep>> {
    let start = LiveCluster::new(current.clone(), desired.clone()).ok()?;
    let end = LiveCluster::new(desired.clone(), ClusterDescription::default()).ok()?;
    let mut differences = Differences::between(&start, &end, &[]).ok()?;
    differences.leave_copies_to_script();

    let tasks = tasks::tasks_in_phases(&differences, order::complete_steps, false).ok()?;
    order::complete_steps(tasks, &differences)
}
