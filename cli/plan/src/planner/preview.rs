//! Finds the steps of a fix without the rehearsal of failures, for answers that give them as advice.

use callboard_validator::change::{ClusterDescription, LiveCluster};

use super::differences::Differences;
use super::differences::packages::describe_rescue;
use super::step::PlanStep;
use super::{order, tasks};

/// The work of a fix.
pub struct Preview {
    /// A clause for each store whose packages a person must copy first.
    pub rescues: Vec<String>,
    pub steps: Vec<PlanStep>,
}

/// Returns the simulated steps that a new plan would have; `None` if there are none, or one of them cannot be done.
pub fn ordered_steps(current: &ClusterDescription, desired: &ClusterDescription) -> Option<Preview> {
    let start = LiveCluster::new(current.clone(), desired.clone()).ok()?;
    let end = LiveCluster::new(desired.clone(), ClusterDescription::default()).ok()?;
    let mut differences = Differences::between(&start, &end, &[]).ok()?;
    differences.leave_copies_to_script();

    let tasks = tasks::tasks_in_phases(&differences, order::complete_steps, false).ok()?;
    let steps = order::complete_steps(tasks, &differences)?;

    let end = steps.last()?.cluster_after();
    let rescues = differences.lost_stores(end).iter().map(|store| describe_rescue(store, end)).collect();
    Some(Preview { rescues, steps })
}
