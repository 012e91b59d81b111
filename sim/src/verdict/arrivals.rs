//! Asks the readiness of each node that a run takes a role to, or restarts.

use super::completed_run::CompletedRun;
use crate::impact::readiness::{MetObjection, Occasion};
use crate::impact::{RunConsequences, services};
use crate::model::fault_class::FaultClass;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::verb::Action;
use crate::world::World;

/// Lists the objections that a run meets. `states` are those before each step, and the last.
pub(super) fn find_objections(
    run: &CompletedRun<'_>,
    consequences: &RunConsequences,
    states: &[World],
) -> Vec<MetObjection> {
    let estate = run.estate();
    let start = run.initial_world();
    let is_maintenance = run.steps().iter().all(|step| is_planned(&step.action));
    let mut all = Vec::new();
    for (&role, owners) in &consequences.owners {
        for node in owners.difference(NodeSet::of(start.groups[role].owner)).iter() {
            // A node on which the start fails is never the owner between two steps.
            let step = states.iter().skip(1).position(|after| after.groups[role].owner == node);
            let before = step.map_or(start, |step| &states[step]);
            let action = step.and_then(|step| run.steps().get(step)).map(|step| &step.action);
            let is_ordered = is_maintenance || action.is_some_and(is_planned) && is_online(run, before, role);
            let occasion = if is_ordered { Occasion::PlannedMove } else { Occasion::Failure };
            all.extend(MetObjection::find(estate, before, role, node, occasion));
        }
    }
    for step in run.steps() {
        if let Action::NodeReboot(node) = step.action {
            all.extend(MetObjection::on_restart(estate, start, node));
        }
    }
    all
}

/// Returns whether somebody chooses the time of an action. Sweeps count a clean stop among the faults.
fn is_planned(action: &Action) -> bool {
    matches!(action, Action::NodeReboot(_) | Action::NodeStop { .. })
        || FaultClass::of(action).is_none() && !matches!(action, Action::DatabaseLoss { .. })
}

/// The move of a role that is offline is a recovery, which cannot wait.
fn is_online(run: &CompletedRun<'_>, world: &World, role: GroupId) -> bool {
    services(run.estate(), role).into_iter().all(|service| world.serving(run.estate(), service))
}
