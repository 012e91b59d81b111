//! Orders the tasks by simulating them.
//!
//! Among the tasks whose prerequisites are met, it picks the first that the cluster accepts and that
//! interrupts nothing. If there is none, it picks the one that interrupts the fewest roles. So all
//! preparation precedes an outage, and one outage ends before the next begins. If a checkpoint would
//! overwrite a registry edit, the two tasks are swapped and the order is simulated again.

use std::collections::BTreeSet;

use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::scenario::Action;
use callboard_validator::change::{LiveCluster, Refusal, Setting, Value};
use callboard_validator::words::names::folded;

use super::step::{ObjectLifecycleEffect, PlanStep, SettingChange, run_until_stable};
use super::tasks::{PlanMilestone, PlanTask};
use super::workloads::WorkloadIndex;

/// The simulated steps of a change plan, in their final order.
pub(super) struct OrderedSteps {
    pub(super) steps: Vec<PlanStep>,
    /// The title of the plan task that the simulated cluster refused, and the reason; `None` if all tasks
    /// were done.
    pub(super) blocked_task: Option<(String, Refusal)>,
    pub(super) overwritten_registry_edits: Vec<OverwrittenRegistryEdit>,
}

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

pub(super) fn order_tasks(
    start: &LiveCluster,
    mut tasks: Vec<PlanTask>,
    workloads: &WorkloadIndex,
) -> OrderedSteps {
    let mut lost_edits = Vec::new();
    loop {
        let (steps, stuck) = simulate_tasks(start, &tasks, workloads);
        let known = lost_edits.len();
        for task in &mut tasks {
            let [(Setting::Checkpoint { resource, key }, to, _)] = &task.setting_writes[..] else { continue };
            let edited = (PlanMilestone::RegistryEdited, folded(resource));
            if *to == Value::PRESENT
                && !task.required_milestones.contains(&edited)
                && let Some(lost) = find_overwritten_edit(&steps, resource, key)
            {
                lost_edits.push(lost);
                task.required_milestones.push(edited);
            }
        }
        if lost_edits.len() == known {
            return OrderedSteps { steps, blocked_task: stuck, overwritten_registry_edits: lost_edits };
        }
    }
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

struct PendingTask<'a> {
    task: &'a PlanTask,
    was_postponed: bool,
}

fn simulate_tasks(
    start: &LiveCluster,
    tasks: &[PlanTask],
    workloads: &WorkloadIndex,
) -> (Vec<PlanStep>, Option<(String, Refusal)>) {
    let mut pending: Vec<PendingTask<'_>> =
        tasks.iter().map(|task| PendingTask { task, was_postponed: false }).collect();
    let mut steps: Vec<PlanStep> = Vec::new();
    while !pending.is_empty() {
        match choose_next_task(
            start,
            steps.last().map_or(start, PlanStep::cluster_after),
            &mut pending,
            workloads,
        ) {
            Ok((at, changes)) => {
                let title = pending.remove(at).task.title.clone();
                steps.extend((!changes.is_empty()).then_some(PlanStep {
                    title,
                    changes,
                    is_simulated: false,
                }));
            }
            Err(stuck) => return (steps, Some(stuck)),
        }
    }
    (steps, None)
}

fn choose_next_task(
    start: &LiveCluster,
    cluster: &LiveCluster,
    pending: &mut [PendingTask<'_>],
    workloads: &WorkloadIndex,
) -> Result<(usize, Vec<SettingChange>), (String, Refusal)> {
    let unreached: BTreeSet<_> =
        pending.iter().flat_map(|pending_task| &pending_task.task.provided_milestones).collect();
    let mut ready: Vec<usize> = (0..pending.len())
        .filter(|at| {
            !pending[*at].task.required_milestones.iter().any(|milestone| unreached.contains(milestone))
        })
        .collect();
    ready.sort_by_key(|at| pending[*at].was_postponed);
    let offline = workloads.outage_times_except_auxiliary(cluster, cluster);
    let (mut disruptive, mut refused) = (Vec::new(), None);
    for at in ready {
        let changes = match simulate_task(start, cluster, pending[at].task) {
            Ok(changes) => changes,
            Err(why) => {
                refused.get_or_insert((pending[at].task.title.clone(), why));
                continue;
            }
        };
        let interrupted = workloads.outage_times_except_auxiliary(
            cluster,
            changes.last().map_or(cluster, |last| &last.cluster_after),
        );
        if interrupted.keys().all(|name| offline.contains_key(name)) {
            return Ok((at, changes));
        }
        let roles =
            interrupted.keys().map(|name| cluster.description().role_of(name)).collect::<BTreeSet<_>>().len();
        disruptive.push((roles, at, changes));
        // All remaining tasks were postponed for interrupting something, and none can interrupt fewer than
        // one role.
        if std::mem::replace(&mut pending[at].was_postponed, true) && roles == 1 {
            break;
        }
    }
    let cheapest = disruptive
        .into_iter()
        .min_by_key(|(roles, at, _)| (*roles, *at))
        .map(|(_, at, changes)| (at, changes));
    cheapest.ok_or_else(|| {
        refused.unwrap_or_else(|| {
            (
                pending[0].task.title.clone(),
                Refusal("it and other steps wait for each other; make two plans".to_owned()),
            )
        })
    })
}

/// Simulates a plan task, and returns its setting changes, omitting those that change nothing.
fn simulate_task(
    start: &LiveCluster,
    cluster: &LiveCluster,
    task: &PlanTask,
) -> Result<Vec<SettingChange>, Refusal> {
    if task
        .skip_if_already_set
        .as_ref()
        .is_some_and(|(setting, value)| cluster.read(setting).is_equivalent_to(value))
    {
        return Ok(Vec::new());
    }
    // A write is never skipped if its old value is a guess: the owner of a new role, or a missing fact.
    let is_certain = |setting: &Setting, lifecycle| {
        if lifecycle == ObjectLifecycleEffect::Kept {
            start.is_known(setting)
        } else {
            !matches!(setting, Setting::Owner(_))
        }
    };
    let (mut cluster, mut changes) = (cluster.clone(), Vec::new());
    for (at, (setting, to, lifecycle)) in task.setting_writes.iter().enumerate() {
        if cluster.read(setting).is_equivalent_to(to) && is_certain(setting, *lifecycle) {
            continue;
        }
        let change = SettingChange::simulate(
            &cluster,
            setting,
            to,
            *lifecycle,
            task.implied_setting_changes.get(&at).map_or(&[], Vec::as_slice),
        )?;
        cluster = change.cluster_after.clone();
        changes.push(change);
    }
    // The undo need not restore the values that a re-created object has by default.
    if changes.iter().any(|change| change.effect_on_object == ObjectLifecycleEffect::Removed)
        && changes
            .iter()
            .find(|change| change.effect_on_object == ObjectLifecycleEffect::Kept)
            .is_some_and(|removal| removal.undo(&mut cluster).is_ok())
    {
        changes.retain(|change| {
            change.effect_on_object != ObjectLifecycleEffect::Removed
                || !is_certain(&change.setting, change.effect_on_object)
                || !cluster.read(&change.setting).is_equivalent_to(&change.from)
        });
    }
    Ok(changes)
}
