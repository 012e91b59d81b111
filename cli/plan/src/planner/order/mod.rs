//! Stage 3: turns the tasks into steps in their final order, by simulating them. `queue` has the rule that
//! picks the next task.

pub(crate) mod checkpoints;
mod effect;
mod queue;

use std::collections::{BTreeMap, BTreeSet};

use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting};
use callboard_validator::words::names::same_name;

use self::checkpoints::OverwrittenRegistryEdit;
pub(super) use self::queue::Blocked;
use self::queue::Queue;
use super::changed;
use super::databases::DatabaseUpgrade;
use super::differences::Differences;
use super::series;
use super::step::{Lifecycle, PlanStep, SettingChange, is_set_only_by_its_step, needs_no_write};
use super::tasks::Task;
use super::workloads::WorkloadIndex;

/// The steps of a plan in their final order, renames first.
pub(super) struct Order {
    pub(super) steps: Vec<PlanStep>,
    /// The task that could not follow the last step; `None` if all tasks are done.
    pub(super) blocked: Option<Blocked>,
    /// Every setting that a step changes, without duplicates.
    pub(super) changed_settings: Vec<Setting>,
    pub(super) workloads: WorkloadIndex,
    pub(super) overwritten_edits: Vec<OverwrittenRegistryEdit>,
}

impl Order {
    pub(super) fn of(mut tasks: Vec<Task>, differences: &Differences) -> Order {
        let Differences { renames, current, desired, .. } = differences;
        let written = tasks.iter().flat_map(|task| &task.writes).map(|(setting, ..)| setting);
        let workloads = WorkloadIndex::new([current, desired], renames, written);
        let mut overwritten_edits = Vec::new();
        // Only a finished order shows whether a checkpoint overwrites an edit, so it is then made again.
        let (mut steps, blocked) = loop {
            let (steps, blocked) = simulate_tasks(current, &tasks, &workloads);
            let known = overwritten_edits.len();
            overwritten_edits
                .extend(tasks.iter_mut().filter_map(|task| checkpoints::postpone_if_harmful(task, &steps)));
            if overwritten_edits.len() == known {
                break (steps, blocked);
            }
        };
        for step in &mut steps {
            add_moved_resources_to_title(step);
            if let Some(DatabaseUpgrade { resource, from, .. }) = step.database_upgrades().first() {
                step.point_of_no_return =
                    Some(format!("SQL Server {from} cannot open the upgraded databases of {resource}"));
            }
            step.is_simulated = step.changes.iter().all(|change| effect::is_simulated(change, differences));
        }
        steps.splice(..0, renames.iter().cloned());
        let changed_settings = record_side_effects(&mut steps);
        Order { steps, blocked, changed_settings, workloads, overwritten_edits }
    }

    /// Takes steps that are simulated and in their final order already.
    pub(super) fn from_steps(
        mut steps: Vec<PlanStep>,
        blocked: Option<Blocked>,
        differences: &Differences,
    ) -> Order {
        let Differences { renames, current, desired, .. } = differences;
        let changed_settings = record_side_effects(&mut steps);
        let workloads = WorkloadIndex::new([current, desired], renames, changed_settings.iter());
        Order { steps, blocked, changed_settings, workloads, overwritten_edits: Vec::new() }
    }
}

/// Returns the steps of some tasks in their order; `None` if one of the tasks cannot be done.
pub(super) fn complete_steps(tasks: Vec<Task>, differences: &Differences) -> Option<Vec<PlanStep>> {
    let order = Order::of(tasks, differences);
    order.blocked.is_none().then_some(order.steps)
}

fn simulate_tasks(
    start: &LiveCluster,
    tasks: &[Task],
    workloads: &WorkloadIndex,
) -> (Vec<PlanStep>, Option<Blocked>) {
    let (mut queue, mut steps) = (Queue::new(tasks), Vec::<PlanStep>::new());
    while !queue.is_empty() {
        let cluster = steps.last().map_or(start, PlanStep::cluster_after);
        let offline = workloads.outage_times_except_auxiliary(cluster, cluster);
        let next = queue.pop(|task| {
            let changes = simulate_task(start, cluster, task)?;
            let after = changes.last().map_or(cluster, |last| &last.cluster_after);
            let interrupted = workloads.outage_times_except_auxiliary(cluster, after);
            // Work during an outage is free. A task that adds to it pays for every role that is then offline.
            let is_free = interrupted.keys().all(|name| offline.contains_key(name));
            let roles: BTreeSet<_> =
                interrupted.keys().map(|name| cluster.description().role_of(name)).collect();
            Ok((if is_free { 0 } else { roles.len() }, changes))
        });
        match next {
            Ok((_, changes)) if changes.is_empty() => {}
            Ok((task, changes)) => {
                // The task has brought the model up to date, which the checks of the step before it must see too.
                if let Some(last) =
                    steps.last_mut().and_then(|step| step.changes.last_mut()).filter(|_| start.defers_modes())
                {
                    last.cluster_after = changes[0].cluster_before.clone();
                }
                steps.push(PlanStep {
                    title: task.title.clone(),
                    changes,
                    is_simulated: false,
                    point_of_no_return: task.point_of_no_return.clone(),
                });
            }
            Err(blocked) => return (steps, Some(blocked)),
        }
    }
    // The safety checks compare the last model with the desired one, and report it if it could not be built.
    if let Some(last) = steps.last_mut().and_then(|step| step.changes.last_mut()) {
        let _ = last.cluster_after.apply_deferred_modes();
    }
    (steps, None)
}

/// Simulates a plan task, and returns its setting changes, omitting those that change nothing.
fn simulate_task(
    start: &LiveCluster,
    cluster: &LiveCluster,
    task: &Task,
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
        if lifecycle == Lifecycle::Kept {
            start.is_known_or_checked(setting)
        } else {
            !matches!(setting, Setting::Owner(_))
        }
    };
    let (mut cluster, mut changes) = (cluster.clone(), Vec::new());
    for (at, (setting, to, lifecycle)) in task.writes.iter().enumerate() {
        if needs_no_write(&cluster, setting, to) && is_certain(setting, *lifecycle) {
            continue;
        }
        if series::work_of(setting).is_none() {
            cluster.apply_deferred_modes()?;
        }
        if let (true, Setting::ReplicaTaskDone(login)) = (task.precedes_like_login, setting) {
            cluster.defer_login(login);
        }
        let change = SettingChange::simulate(
            &cluster,
            setting,
            to,
            *lifecycle,
            task.implied.get(&at).map_or(&[], Vec::as_slice),
        )?;
        cluster = change.cluster_after.clone();
        changes.push(change);
    }
    // The undo need not restore the values that a re-created object has by default.
    if changes.iter().any(|change| change.lifecycle == Lifecycle::Removed)
        && changes
            .iter()
            .find(|change| change.lifecycle == Lifecycle::Kept)
            .is_some_and(|removal| removal.undo(&mut cluster).is_ok())
    {
        changes.retain(|change| {
            change.lifecycle != Lifecycle::Removed
                || !is_certain(&change.setting, change.lifecycle)
                || !cluster.read(&change.setting).is_equivalent_to(&change.from)
        });
    }
    Ok(changes)
}

/// Appends to the plan step's title the other resources that move with the step's resource to another
/// role, because of dependencies.
fn add_moved_resources_to_title(step: &mut PlanStep) {
    let Setting::Resource(moved) = &step.last_change().setting else { return };
    let (before, after) = (step.cluster_before().description(), step.cluster_after().description());
    let mut others = before.names(Kind::Resource);
    others.retain(|name| {
        !same_name(name, moved)
            && after.has(Kind::Resource, name)
            && before.role_of(name) != after.role_of(name)
    });
    if !others.is_empty() {
        step.title += &format!(", and with it {}", others.join(", "));
    }
}

/// Records each change's side effects on the other planned settings, which the script reads to infer its
/// progress. Returns all planned settings. Names that differ only in case are given the same spelling.
fn record_side_effects(steps: &mut [PlanStep]) -> Vec<Setting> {
    let mut settings = BTreeMap::new();
    for change in steps.iter_mut().flat_map(|step| &mut step.changes) {
        change.setting =
            settings.entry(change.setting.identity()).or_insert_with(|| change.setting.clone()).clone();
    }
    let affected: Vec<_> = settings.iter().filter(|(_, setting)| !is_set_only_by_its_step(setting)).collect();
    for step in steps {
        let created_or_removed: Vec<String> = step
            .changes
            .iter()
            .filter(|change| change.lifecycle != Lifecycle::Kept)
            .map(|change| change.setting.identity())
            .collect();
        for change in &mut step.changes {
            let can_differ = changed::settings(&change.cluster_before, &change.cluster_after);
            for &(identity, setting) in affected.iter().filter(|(_, setting)| can_differ(setting)) {
                let (from, to) = (change.cluster_before.read(setting), change.cluster_after.read(setting));
                if !from.is_equivalent_to(&to)
                    && *identity != change.setting.identity()
                    && !created_or_removed.contains(identity)
                {
                    change.side_effects.push((setting.clone(), from, to));
                }
            }
        }
    }
    settings.into_values().collect()
}
