//! The runs in which msdb access, node load and package traffic are measured: one without faults, and one for
//! the loss of each node.

use std::collections::BTreeSet;

use super::single_action_scenario;
use super::subject::MeasuredPair;
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::ids::NodeId;
use crate::model::scenario::Action;
use crate::model::time::SimTime;
use crate::run;
use crate::world::World;
use crate::world::choices::Nominal;

/// A run with at most one node loss, and its final state.
#[derive(Debug, Clone)]
pub struct MeasuredRun {
    /// The node that loses power at the start; `None` when nothing happens.
    pub lost: Option<NodeId>,
    /// The simulation state after the cluster has settled.
    pub last: World,
    /// The first time at which SSIS and SQL Server changed from separate nodes to the same node, or the
    /// reverse.
    pub turned_at: Option<SimTime>,
    /// The assumptions that affected the run.
    pub knobs: BTreeSet<Assumption>,
    /// Whether the run was aborted at the step limit.
    pub given_up: bool,
}

impl MeasuredRun {
    /// Simulates one run without faults, then one for the loss of each node that is up.
    pub(crate) fn all(estate: &Estate, subject: &MeasuredPair) -> Vec<MeasuredRun> {
        let before = MeasuredRun::simulate(estate, subject, None);
        let losses: Vec<NodeId> = before.last.view.iter().collect();
        let after = losses.into_iter().map(|node| MeasuredRun::simulate(estate, subject, Some(node)));
        std::iter::once(before).chain(after).collect()
    }

    fn simulate(estate: &Estate, subject: &MeasuredPair, lost: Option<NodeId>) -> MeasuredRun {
        let scenario = single_action_scenario(estate, lost.map(Action::NodePowerOff));
        let (mut at_start, mut turned_at) = (None, None);
        let run = run::observe(&scenario, &mut Nominal, |world| {
            let now = subject.share_a_node(estate, world);
            // `None` means that one of the two is down, which is neither together nor apart.
            if at_start.is_none() {
                at_start = now;
            }
            if turned_at.is_none() && now.is_some() && now != at_start {
                turned_at = Some(world.now);
            }
        });
        MeasuredRun { lost, last: run.last, turned_at, knobs: run.assumptions, given_up: run.given_up }
    }
}
