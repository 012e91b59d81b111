//! Orders the tasks of many availability groups so that like work comes together, and is shown and rehearsed as one.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use callboard_text::phrases::natural_key;
use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, ReplicaTask, Setting};
use callboard_validator::words::names::folded;

use super::Task;
use crate::planner::series::{self, GroupOrder, Work};
use crate::planner::step::owning_object;

/// Consecutive tasks of one kind can change places, unless they are for the same group.
#[derive(PartialEq)]
enum TaskKind {
    ReplicaSetting,
    Failover,
}

impl GroupOrder {
    /// Arranges tasks that are to be done one after the other.
    pub(super) fn arrange(self, cluster: &LiveCluster, tasks: Vec<Task>) -> Vec<Task> {
        if self == GroupOrder::OneByOne {
            return tasks;
        }
        let runs = tasks.chunk_by(|one, next| kind_of(cluster, one) == kind_of(cluster, next));
        runs.flat_map(|run| if kind_of(cluster, &run[0]).is_some() { arrange_run(run) } else { run.to_vec() })
            .collect()
    }
}

fn replica_task(task: &Task) -> Option<&ReplicaTask> {
    if let [(Setting::ReplicaTaskDone(work), ..)] = &task.writes[..] { Some(work) } else { None }
}

fn kind_of(cluster: &LiveCluster, task: &Task) -> Option<TaskKind> {
    if let [(Setting::Owner(role), ..)] = &task.writes[..] {
        return cluster.availability_group_in_role(role).map(|_| TaskKind::Failover);
    }
    let operation = &replica_task(task)?.operation;
    // A new account restarts the instance of all groups.
    let is_setting = matches!(operation, ReplicaOperation::SetMode { .. } | ReplicaOperation::Supply(_))
        || matches!(operation, ReplicaOperation::SetEstateKey { key, .. } if *key != Key::ReplicaAccount);
    is_setting.then_some(TaskKind::ReplicaSetting)
}

fn work_of(task: &Task) -> Option<Work> {
    series::work_of_write(&task.writes[0].0, &task.writes[0].1)
}

/// Puts the logins and jobs first, then what each group needs before its modes change, and then the modes.
fn arrange_run(run: &[Task]) -> Vec<Task> {
    let mut arranged: Vec<Task> = Vec::new();
    let mut by_group: BTreeMap<(Vec<u8>, &str), Vec<&Task>> = BTreeMap::new();
    for task in run {
        let setting = &task.writes[0].0;
        if replica_task(task).is_some_and(|work| matches!(work.operation, ReplicaOperation::Supply(_))) {
            arranged.push(task.clone());
        } else {
            let name = owning_object(setting).1;
            by_group.entry((natural_key(&name.to_lowercase()), name)).or_default().push(task);
        }
    }
    join_logins(&mut arranged);
    let mut by_work: Vec<(Vec<Option<Work>>, Vec<&Task>)> = Vec::new();
    for mut tasks in by_group.into_values() {
        let rest = tasks.split_off(tasks.iter().take_while(|task| work_of(task).is_none()).count());
        arranged.extend(tasks.into_iter().cloned());
        let work = Vec::from_iter(rest.iter().map(|task| work_of(task)));
        match by_work.iter_mut().find(|(known, _)| *known == work) {
            Some((_, alike)) => alike.extend(rest),
            None => by_work.push((work, rest)),
        }
    }
    arranged.extend(by_work.into_iter().flat_map(|(_, alike)| alike).cloned());
    arranged
}

/// Lets the logins that different groups need on one instance be one series, as those of one group are.
fn join_logins(tasks: &mut [Task]) {
    let mut seen = BTreeSet::new();
    // A second copy of a login may be dropped later, so no series can end with it.
    let servers = Vec::from_iter(tasks.iter().map(|task| {
        let work = replica_task(task)?;
        let ReplicaOperation::Supply(gap) = &work.operation else { return None };
        let is_login = gap.kind == ServerObjectKind::Login && gap.difference != Difference::Disabled;
        (is_login && seen.insert((folded(&gap.name), folded(&gap.replica))))
            .then(|| (folded(&gap.replica), work.availability_group.clone()))
    }));
    for (task, pair) in tasks.iter_mut().zip(servers.windows(2)) {
        if let [Some((server, group)), Some((next_server, next_group))] = pair {
            task.precedes_like_login |= server == next_server && group != next_group;
        }
    }
}
