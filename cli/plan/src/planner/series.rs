//! Finds the consecutive steps that do the same to one availability group after the other.

use std::collections::BTreeSet;
use std::ops::Range;

use callboard_sim::model::availability_group::ModeChange;
use callboard_text::like_groups::MIN_FOLDED_GROUPS;
use callboard_validator::change::{ClusterDescription, Key, LiveCluster, ReplicaOperation, Setting, Value};

use super::services::availability_group_name;
use super::step::{Lifecycle, PlanStep};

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

/// The steps for one group.
pub(crate) struct Turn {
    pub(crate) role: String,
    pub(crate) group: String,
    /// Their positions in the plan.
    pub(crate) steps: Range<usize>,
    pub(crate) work: Vec<Work>,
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

fn turn_of(at: usize, step: &PlanStep) -> Option<Turn> {
    let [change] = &step.changes[..] else { return None };
    let work = work_of_write(&change.setting, &change.to)?;
    let role =
        change.role().filter(|_| change.lifecycle == Lifecycle::Kept && step.point_of_no_return.is_none())?;
    let group = availability_group_name(change.cluster_before.availability_group_in_role(role)?);
    Some(Turn { role: role.to_owned(), group: group.to_owned(), steps: at..at + 1, work: vec![work] })
}

/// Returns each series as its turns, which have the same work. A series may have only one.
pub(crate) fn find<'a>(steps: impl IntoIterator<Item = &'a PlanStep>) -> Vec<Vec<Turn>> {
    let sets_mode = |turn: &Turn| matches!(turn.work[0], Work::SetMode { .. });
    let mut turns: Vec<Turn> = Vec::new();
    for turn in steps.into_iter().enumerate().filter_map(|(at, step)| turn_of(at, step)) {
        match turns.last_mut() {
            Some(last)
                if last.steps.end == turn.steps.start
                    && last.role == turn.role
                    && sets_mode(last)
                    && sets_mode(&turn) =>
            {
                last.steps.end = turn.steps.end;
                last.work.extend(turn.work);
            }
            _ => turns.push(turn),
        }
    }
    let mut all: Vec<Vec<Turn>> = Vec::new();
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
