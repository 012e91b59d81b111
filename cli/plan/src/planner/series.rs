//! Finds the consecutive steps that do the same to one availability group after the other.

use std::collections::BTreeSet;
use std::ops::Range;

use callboard_sim::model::availability_group::ModeChange;
use callboard_text::like_groups::MIN_FOLDED_GROUPS;
use callboard_validator::change::{ClusterDescription, Key, LiveCluster, ReplicaOperation, Setting, Value};
use serde_json::Value as Json;

use super::services::availability_group_name;
use super::step::{Lifecycle, PlanStep, SettingChange};

/// With fewer groups, each step is simulated in full.
const MIN_GROUPS_FOR_SHORTCUTS: usize = 6;

/// The order in which a plan takes the availability groups.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum GroupOrder {
    /// That of the model.
    OneByOne,
    /// Groups with the same work follow each other, and G2 comes before G10.
    ByWork,
}

impl GroupOrder {
    /// Chooses the order for a cluster. Two groups have nothing to gain from another.
    pub(crate) fn choose(current: &ClusterDescription) -> GroupOrder {
        let replicas = current.value("", Key::Replicas).as_array().into_iter().flatten();
        let groups = BTreeSet::from_iter(replicas.map(|table| table[Key::ReplicaGroup].as_str()));
        if groups.len() < MIN_FOLDED_GROUPS { GroupOrder::OneByOne } else { GroupOrder::ByWork }
    }
}

/// What one step does to a group.
#[derive(Clone, PartialEq)]
pub(crate) enum Work {
    SetMode { replica: String, to: ModeChange },
    FailOver { node: String },
}

/// What one step does to a group that gets other replicas.
#[derive(PartialEq)]
pub(super) enum MigrationWork {
    /// The table of the replica, without the name of its group.
    Add(Json),
    Remove(Json),
    Other(Work),
}

/// The steps for one group.
pub(crate) struct Turn<W = Work> {
    pub(crate) role: String,
    pub(crate) group: String,
    /// Their positions in the plan.
    pub(crate) steps: Range<usize>,
    pub(crate) work: Vec<W>,
}

/// Whether the states within a series need no model of their own. Objectives and clients are tested on that.
pub(super) fn allows_shortcuts(cluster: &LiveCluster) -> bool {
    let estate = cluster.estate();
    estate.availability_groups.len() >= MIN_GROUPS_FOR_SHORTCUTS
        && estate.promises.is_empty()
        && estate.affinity_rules.is_empty()
        && estate.allows_shortcuts
}

pub(crate) fn work_of(setting: &Setting) -> Option<Work> {
    let Setting::ReplicaTaskDone(task) = setting else { return None };
    let ReplicaOperation::SetMode { to, .. } = task.operation else { return None };
    Some(Work::SetMode { replica: task.replica.clone(), to })
}

/// Like [`work_of`], and takes a new owner for a failover.
pub(super) fn work_of_write(setting: &Setting, to: &Value) -> Option<Work> {
    if matches!(setting, Setting::Owner(_)) {
        Some(Work::FailOver { node: to.to_string() })
    } else {
        work_of(setting)
    }
}

fn migration_work_of(change: &SettingChange) -> Option<MigrationWork> {
    let without_group = |table: &Json| {
        let mut table = table.clone();
        table[Key::ReplicaGroup] = Json::Null;
        table
    };
    match &change.setting {
        Setting::ReplicaTaskDone(task) if let ReplicaOperation::Add(table) = &task.operation => {
            Some(MigrationWork::Add(without_group(table)))
        }
        Setting::ReplicaTaskDone(task) if let ReplicaOperation::Remove(table) = &task.operation => {
            Some(MigrationWork::Remove(without_group(table)))
        }
        setting => work_of_write(setting, &change.to).map(MigrationWork::Other),
    }
}

fn turn_of<W>(at: usize, step: &PlanStep, work_of: impl Fn(&SettingChange) -> Option<W>) -> Option<Turn<W>> {
    let [change] = &step.changes[..] else { return None };
    let work = work_of(change)?;
    let role = change.role().filter(|_| change.lifecycle == Lifecycle::Kept)?;
    let group = availability_group_name(change.cluster_before.availability_group_in_role(role)?);
    Some(Turn { role: role.to_owned(), group: group.to_owned(), steps: at..at + 1, work: vec![work] })
}

/// Returns each series of failovers or of new modes as its turns, which have the same work. A series may have only one.
pub(crate) fn find<'a>(steps: impl IntoIterator<Item = &'a PlanStep>) -> Vec<Vec<Turn>> {
    let reversible = steps.into_iter().enumerate().filter(|(_, step)| step.point_of_no_return.is_none());
    let turns =
        reversible.filter_map(|(at, step)| turn_of(at, step, |one| work_of_write(&one.setting, &one.to)));
    to_series(turns, |work| matches!(work, Work::SetMode { .. }))
}

/// Returns each series that adds or removes replicas. A turn has all consecutive steps of its group, also its failover.
pub(super) fn find_migrations(steps: &[PlanStep]) -> Vec<Vec<Turn<MigrationWork>>> {
    let turns = steps.iter().enumerate().filter_map(|(at, step)| turn_of(at, step, migration_work_of));
    let mut all = to_series(turns, |_| true);
    all.retain(|turns| turns[0].work.iter().any(|work| !matches!(work, MigrationWork::Other(_))));
    all
}

/// Joins the turns of single steps. Consecutive work on one group is one turn if `can_join` accepts all of it.
fn to_series<W: PartialEq>(
    single: impl Iterator<Item = Turn<W>>,
    can_join: fn(&W) -> bool,
) -> Vec<Vec<Turn<W>>> {
    let mut turns: Vec<Turn<W>> = Vec::new();
    for turn in single {
        match turns.last_mut() {
            Some(last)
                if last.steps.end == turn.steps.start
                    && last.role == turn.role
                    && can_join(&last.work[0])
                    && can_join(&turn.work[0]) =>
            {
                last.steps.end = turn.steps.end;
                last.work.extend(turn.work);
            }
            _ => turns.push(turn),
        }
    }

    let mut all: Vec<Vec<Turn<W>>> = Vec::new();
    for turn in turns {
        match all.last_mut() {
            Some(series)
                if series
                    .last()
                    .is_some_and(|last| last.steps.end == turn.steps.start && last.work == turn.work) =>
            {
                series.push(turn);
            }
            _ => all.push(vec![turn]),
        }
    }
    all
}
