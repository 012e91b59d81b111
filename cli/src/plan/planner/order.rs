//! The order of the tasks, found by simulating them.
//!
//! Of the tasks that may come next, the first is taken that the cluster accepts and that interrupts nothing. If there is none,
//! the one after which the fewest roles are interrupted. So all preparation precedes an outage, and one outage ends before the
//! next begins. An order that loses an edit is simulated again with the two tasks that conflict the other way round.

use std::collections::BTreeSet;

use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::scenario::Action;
use callboard_validator::change::{LiveCluster, Refusal, Setting, Value};
use callboard_validator::words::names::folded;

use super::step::{Change, Step, Tie, settle};
use super::tasks::{Milestone, Task};
use super::workloads::Workloads;

pub(super) struct Order {
    pub(super) steps: Vec<Step>,
    /// The task that can't be done, and why.
    pub(super) stuck: Option<(String, Refusal)>,
    pub(super) lost_edits: Vec<LostEdit>,
}

/// What happens if a checkpoint is added before its key is edited.
pub(crate) struct LostEdit {
    pub(crate) resource: String,
    pub(crate) node: String,
    /// What the registry holds again.
    pub(crate) restored: Value,
    /// Whether the edit lasts if it is made while the resource is online.
    pub(crate) lasts_when_online: bool,
}

pub(super) fn find(start: &LiveCluster, mut tasks: Vec<Task>, workloads: &Workloads) -> Order {
    let mut lost_edits = Vec::new();
    loop {
        let (steps, stuck) = play_all(start, &tasks, workloads);
        let known = lost_edits.len();
        for task in &mut tasks {
            let [(Setting::Checkpoint { resource, key }, to, _)] = &task.writes[..] else { continue };
            let edited = (Milestone::RegistryEdited, folded(resource));
            if *to == Value::PRESENT
                && !task.awaits.contains(&edited)
                && let Some(lost) = lost_edit(&steps, resource, key)
            {
                lost_edits.push(lost);
                task.awaits.push(edited);
            }
        }
        if lost_edits.len() == known {
            return Order { steps, stuck, lost_edits };
        }
    }
}

/// Starts the resource once more at the end, and looks at what was written below its key.
fn lost_edit(steps: &[Step], resource: &str, root: &str) -> Option<LostEdit> {
    let restart = |cluster: &mut LiveCluster| {
        cluster.order(&Action::Restart(cluster.resource(resource).ok()?)).ok()?;
        settle(cluster);
        Some(())
    };
    let mut cluster = steps.last()?.after().clone();
    restart(&mut cluster)?;
    let (node, edit) =
        steps.iter().flat_map(|step| &step.changes).find_map(|change| match &change.setting {
            Setting::RegistryValue { node, key, .. }
                if is_at_or_below(key, root) && !cluster.read(&change.setting).means(&change.to) =>
            {
                Some((node, change))
            }
            _ => None,
        })?;
    let restored = cluster.read(&edit.setting);
    let lasts_when_online = edit.redo(&mut cluster).is_ok()
        && restart(&mut cluster).is_some()
        && cluster.read(&edit.setting).means(&edit.to);
    Some(LostEdit { resource: resource.to_owned(), node: node.clone(), restored, lasts_when_online })
}

struct Pending<'a> {
    task: &'a Task,
    was_postponed: bool,
}

fn play_all(
    start: &LiveCluster,
    tasks: &[Task],
    workloads: &Workloads,
) -> (Vec<Step>, Option<(String, Refusal)>) {
    let mut pending: Vec<Pending<'_>> =
        tasks.iter().map(|task| Pending { task, was_postponed: false }).collect();
    let mut steps: Vec<Step> = Vec::new();
    while !pending.is_empty() {
        match next(start, steps.last().map_or(start, Step::after), &mut pending, workloads) {
            Ok((at, changes)) => {
                let title = pending.remove(at).task.title.clone();
                steps.extend((!changes.is_empty()).then_some(Step { title, changes, is_simulated: false }));
            }
            Err(stuck) => return (steps, Some(stuck)),
        }
    }
    (steps, None)
}

fn next(
    start: &LiveCluster,
    cluster: &LiveCluster,
    pending: &mut [Pending<'_>],
    workloads: &Workloads,
) -> Result<(usize, Vec<Change>), (String, Refusal)> {
    let to_come: BTreeSet<_> = pending.iter().flat_map(|one| &one.task.gives).collect();
    let mut ready: Vec<usize> = (0..pending.len())
        .filter(|at| !pending[*at].task.awaits.iter().any(|milestone| to_come.contains(milestone)))
        .collect();
    ready.sort_by_key(|at| pending[*at].was_postponed);
    let offline = workloads.main_interruptions(cluster, cluster);
    let (mut costly, mut refused) = (Vec::new(), None);
    for at in ready {
        let changes = match play(start, cluster, pending[at].task) {
            Ok(changes) => changes,
            Err(why) => {
                refused.get_or_insert((pending[at].task.title.clone(), why));
                continue;
            }
        };
        let interrupted =
            workloads.main_interruptions(cluster, changes.last().map_or(cluster, |last| &last.after));
        if interrupted.keys().all(|name| offline.contains_key(name)) {
            return Ok((at, changes));
        }
        let roles =
            interrupted.keys().map(|name| cluster.description().role_of(name)).collect::<BTreeSet<_>>().len();
        costly.push((roles, at, changes));
        // Only tasks that interrupt are left, and none can do better.
        if std::mem::replace(&mut pending[at].was_postponed, true) && roles == 1 {
            break;
        }
    }
    let cheapest =
        costly.into_iter().min_by_key(|(roles, at, _)| (*roles, *at)).map(|(_, at, changes)| (at, changes));
    cheapest.ok_or_else(|| {
        refused.unwrap_or_else(|| {
            (
                pending[0].task.title.clone(),
                Refusal("it and other steps wait for each other; make two plans".to_owned()),
            )
        })
    })
}

/// The changes of a task that change something.
fn play(start: &LiveCluster, cluster: &LiveCluster, task: &Task) -> Result<Vec<Change>, Refusal> {
    if task.unless.as_ref().is_some_and(|(setting, value)| cluster.read(setting).means(value)) {
        return Ok(Vec::new());
    }
    // Nobody knows which node Windows gives a new role, or what holds where nothing was read.
    let is_certain = |setting: &Setting, tie| {
        if tie == Tie::None { start.knows(setting) } else { !matches!(setting, Setting::Owner(_)) }
    };
    let (mut cluster, mut changes) = (cluster.clone(), Vec::new());
    for (at, (setting, to, tie)) in task.writes.iter().enumerate() {
        if cluster.read(setting).means(to) && is_certain(setting, *tie) {
            continue;
        }
        let change =
            Change::make(&cluster, setting, to, *tie, task.implied.get(&at).map_or(&[], Vec::as_slice))?;
        cluster = change.after.clone();
        changes.push(change);
    }
    // The undo need not set what the object has by default when it is made again.
    if changes.iter().any(|change| change.tie == Tie::Removal)
        && changes
            .iter()
            .find(|change| change.tie == Tie::None)
            .is_some_and(|removal| removal.undo(&mut cluster).is_ok())
    {
        changes.retain(|change| {
            change.tie != Tie::Removal
                || !is_certain(&change.setting, change.tie)
                || !cluster.read(&change.setting).means(&change.from)
        });
    }
    Ok(changes)
}
