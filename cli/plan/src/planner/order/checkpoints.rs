//! Finds registry edits that a new checkpoint would overwrite.

use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::scenario::Action;
use callboard_validator::change::{LiveCluster, Setting, Value};
use callboard_validator::words::names::folded;

use crate::planner::step::{PlanStep, run_until_stable};
use crate::planner::tasks::{Milestone, Task};

/// A registry edit that would be overwritten if the plan added the resource's registry checkpoint before
/// making the edit.
pub(crate) struct OverwrittenRegistryEdit {
    pub(crate) resource: String,
    pub(crate) node: String,
    /// The old registry value that the resource's checkpoint restores.
    pub(crate) restored_value: Value,
    /// Whether the registry edit survives a restart if it is made while the resource is online.
    pub(crate) persists_if_made_online: bool,
}

/// Makes a task that adds a checkpoint wait for the registry edits, if it overwrites one of them in `steps`.
/// Returns that edit. A task is postponed at most once.
pub(super) fn postpone_if_harmful(task: &mut Task, steps: &[PlanStep]) -> Option<OverwrittenRegistryEdit> {
    let [(Setting::Checkpoint { resource, key }, to, _)] = &task.writes[..] else { return None };
    let edited = (Milestone::RegistryEdited, folded(resource));
    if *to != Value::PRESENT || task.required.contains(&edited) {
        return None;
    }
    find_overwritten_edit(steps, resource, key).inspect(|_| task.required.push(edited))
}

/// Restarts the resource in the simulation after the plan's last step, and returns the first registry edit
/// below the checkpoint key `root` that the restart reverts.
fn find_overwritten_edit(steps: &[PlanStep], resource: &str, root: &str) -> Option<OverwrittenRegistryEdit> {
    let restart = |cluster: &mut LiveCluster| {
        cluster.start_action(&Action::Restart(cluster.resource(resource).ok()?)).ok()?;
        run_until_stable(cluster);
        Some(())
    };
    let mut cluster = steps.last()?.cluster_after().clone();
    restart(&mut cluster)?;
    let (node, edit) =
        steps.iter().flat_map(|step| &step.changes).find_map(|change| match &change.setting {
            Setting::RegistryValue { node, key, .. }
                if is_at_or_below(key, root)
                    && !cluster.read(&change.setting).is_equivalent_to(&change.to) =>
            {
                Some((node, change))
            }
            _ => None,
        })?;
    let restored = cluster.read(&edit.setting);
    let lasts_when_online = edit.redo(&mut cluster).is_ok()
        && restart(&mut cluster).is_some()
        && cluster.read(&edit.setting).is_equivalent_to(&edit.to);
    Some(OverwrittenRegistryEdit {
        resource: resource.to_owned(),
        node: node.clone(),
        restored_value: restored,
        persists_if_made_online: lasts_when_online,
    })
}
