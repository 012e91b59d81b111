//! Plan tasks for availability groups with replicas: rolling upgrades, mode changes and failovers.

use callboard_sim::decisions::availability::GroupView;
use callboard_sim::decisions::availability::upgrade::{UpgradeStep, rolling_upgrade};
use callboard_sim::model::availability_group::{
    AvailabilityMode, FailoverMode, Instance, ModeChange, ReplicaLimits, ReplicaModes,
};
use callboard_sim::model::ids::ReplicaId;
use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, ReplicaWork, Setting, Value};

use super::Milestone::*;
use super::{Task, in_sequence, patch_node};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::replicas::{counterpart, groups, keys_to_change, name_of, role_of};

const SYNCHRONOUS: ModeChange = ModeChange::Availability(AvailabilityMode::SynchronousCommit);
const ASYNCHRONOUS: ModeChange = ModeChange::Availability(AvailabilityMode::AsynchronousCommit);
const AUTOMATIC: ModeChange = ModeChange::Failover(FailoverMode::Automatic);
const MANUAL: ModeChange = ModeChange::Failover(FailoverMode::Manual);

fn replica_task(group: GroupView<'_>, replica: ReplicaId, operation: ReplicaOperation) -> Task {
    let (replica, group) = (group.estate.replicas[replica].server_name.clone(), name_of(group).to_owned());
    let title = match &operation {
        ReplicaOperation::SetMode { to, .. } => {
            format!("Set the replica {replica} of {group} to {}", to.key_and_value().1)
        }
        ReplicaOperation::Synchronize(_) => {
            format!("Wait until the replica {replica} of {group} is synchronized")
        }
        ReplicaOperation::SetKey { key, .. } => {
            format!("Change {} of the replica {replica} of {group}", key.name())
        }
        ReplicaOperation::Add(_) => format!("Add the replica {replica} to {group}"),
        ReplicaOperation::Remove(_) => format!("Remove the replica {replica} from {group}"),
    };
    Task::new(title).set(Setting::Replica(Box::new(ReplicaWork { group, replica, operation })), Value::DONE)
}

fn set_mode(group: GroupView<'_>, replica: ReplicaId, to: ModeChange) -> Task {
    let from = match to {
        SYNCHRONOUS => ASYNCHRONOUS,
        ASYNCHRONOUS => SYNCHRONOUS,
        AUTOMATIC => MANUAL,
        MANUAL => AUTOMATIC,
    };
    replica_task(group, replica, ReplicaOperation::SetMode { from, to })
}

fn fail_over(group: GroupView<'_>, node: &str) -> Task {
    Task::new(format!("Fail {} over to {node}", name_of(group)))
        .set(Setting::Owner(role_of(group).to_owned()), Value::Text(node.to_owned()))
}

fn node_of(group: GroupView<'_>, replica: ReplicaId) -> &str {
    &group.estate.cluster.nodes[group.node_of(replica)].name
}

/// Builds the tasks of a rolling upgrade, with the same steps as `what-if patch` (`ag:AG-100`).
pub(super) fn rolling_upgrade_tasks(cluster: &LiveCluster) -> Vec<Task> {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    let group_of = |replica: ReplicaId| {
        groups(cluster).find(|one| one.group.replicas.contains(&replica)).expect("a replica has a group")
    };
    let (mut tasks, mut failovers) = (Vec::new(), 0);
    for step in rolling_upgrade(estate, world, &[]) {
        match step {
            UpgradeStep::SetMode(replica, to) => tasks.push(set_mode(group_of(replica), replica, to)),
            UpgradeStep::FailOver(replica) => {
                let group = group_of(replica);
                failovers += 1;
                tasks.push(replica_task(group, replica, ReplicaOperation::Synchronize(failovers)));
                tasks.push(fail_over(group, node_of(group, replica)));
            }
            UpgradeStep::MoveInstance(role, node) => {
                let (role, node) = (&estate.groups[role].name, &estate.cluster.nodes[node].name);
                tasks.push(
                    Task::new(format!("Move the role {role} to {node}"))
                        .set(Setting::Owner(role.clone()), Value::Text(node.clone())),
                );
            }
            UpgradeStep::Patch(node) => tasks.extend(patch_node(cluster, &estate.cluster.nodes[node].name)),
        }
    }
    tasks
}

/// Builds the tasks for all availability groups, as one sequence.
pub(super) fn tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for old in groups(all.current) {
        if all.desired.resource(name_of(old)).is_ok() {
            tasks.extend(GroupChange::of(all, old).tasks());
        } else {
            tasks.extend(old.secondaries().chain([old.primary()]).map(|id| remove_replica(all, old, id)));
        }
    }
    for new in groups(&all.desired).filter(|new| all.current.resource(name_of(*new)).is_err()) {
        tasks
            .extend([new.primary()].into_iter().chain(new.secondaries()).map(|id| add_replica(all, new, id)));
    }
    in_sequence("replicas", tasks)
}

fn replica_settings(cluster: &LiveCluster, group: GroupView<'_>, replica: ReplicaId) -> serde_json::Value {
    cluster.description().replica(name_of(group), &group.estate.replicas[replica].server_name).clone()
}

fn add_replica(all: &Differences<'_>, new: GroupView<'_>, replica: ReplicaId) -> Task {
    replica_task(new, replica, ReplicaOperation::Add(replica_settings(&all.desired, new, replica)))
        .after(NodesAdded, "")
        .after(Created, name_of(new))
}

fn remove_replica(all: &Differences<'_>, old: GroupView<'_>, replica: ReplicaId) -> Task {
    replica_task(old, replica, ReplicaOperation::Remove(replica_settings(all.current, old, replica)))
        .provides(NodesFree, "")
}

/// The planned change of one replica, which may also be new or removed.
#[derive(Clone, Copy)]
struct ReplicaChange<'a> {
    /// The group in the estate that `id` belongs to: the current one, unless the replica is new.
    group: GroupView<'a>,
    id: ReplicaId,
    is_new: bool,
    is_removed: bool,
    from: ReplicaModes,
    to: ReplicaModes,
    /// Whether the replica is the source or the target of the failover.
    fails_over: bool,
}

impl ReplicaChange<'_> {
    /// Returns true if the replica is synchronous at any point of the plan.
    fn is_ever_synchronous(&self) -> bool {
        self.from.is_synchronous() || self.to.is_synchronous() || self.fails_over
    }
}

/// The planned changes of an availability group that exists in both estates.
struct GroupChange<'a> {
    all: &'a Differences<'a>,
    old: GroupView<'a>,
    replicas: Vec<ReplicaChange<'a>>,
    /// The new owner node of the group's role, if that changes.
    owner: Option<String>,
    /// The position in `replicas` of the new primary, if that changes.
    target: Option<usize>,
}

impl<'a> GroupChange<'a> {
    fn of(all: &'a Differences<'a>, old: GroupView<'a>) -> Self {
        let new = all.desired.availability_group(name_of(old));
        let unchanged = |group: GroupView<'a>, id: ReplicaId| {
            let modes = group.estate.replicas[id].modes;
            ReplicaChange {
                group,
                id,
                is_new: false,
                is_removed: false,
                from: modes,
                to: modes,
                fails_over: false,
            }
        };
        let mut replicas: Vec<_> = old.group.replicas.iter().map(|id| unchanged(old, *id)).collect();
        if let Some(new) = new {
            for one in &mut replicas {
                match counterpart(old, one.id, &all.desired) {
                    Some(id) => one.to = new.estate.replicas[id].modes,
                    None => one.is_removed = true,
                }
            }
            let added = new.group.replicas.iter().filter(|id| counterpart(new, **id, all.current).is_none());
            replicas.extend(added.map(|id| ReplicaChange { is_new: true, ..unchanged(new, *id) }));
        }
        let owner = all.target(&Setting::Owner(role_of(old).to_owned())).map(Value::to_string);
        let is_primary = |one: &ReplicaChange<'_>| !one.is_new && one.id == old.primary();
        let is_desired_primary = |one: &ReplicaChange<'_>, node: &str| match new {
            Some(new) => counterpart(one.group, one.id, &all.desired) == Some(new.primary()),
            None => {
                all.current.node(node).ok().and_then(|node| old.estate.replica_on(old.group, node))
                    == Some(one.id)
            }
        };
        let target = owner.as_ref().and_then(|node| {
            replicas.iter().position(|one| is_desired_primary(one, node) && !is_primary(one))
        });
        for (at, one) in replicas.iter_mut().enumerate() {
            one.fails_over = target.is_some_and(|target| at == target || is_primary(one));
        }
        GroupChange { all, old, replicas, owner, target }
    }

    /// Whether the old and the new replicas together are more than SQL Server accepts (`ag:AG-02`).
    fn exceeds_limits(&self) -> bool {
        let limits = ReplicaLimits::of(self.old.estate.sql_server);
        let count = |counts: fn(&&ReplicaChange<'_>) -> bool| self.replicas.iter().filter(counts).count();
        self.replicas.len() > limits.replicas
            || count(|one| one.is_ever_synchronous()) > limits.synchronous
            || count(|one| one.to.is_automatic()) > limits.automatic
    }

    /// Orders the group's tasks. Only a synchronous replica can be AUTOMATIC (`ag:AG-04`), so MANUAL is set
    /// first and AUTOMATIC last. An old synchronous replica is dropped after the new ones are added, unless
    /// the replica limits forbid having both.
    fn tasks(&self) -> Vec<Task> {
        let is_full = self.exceeds_limits();
        let yields_early = |one: &ReplicaChange<'_>| is_full && !one.fails_over;
        let set = |to: ModeChange, is_due: fn(&ReplicaChange<'_>) -> bool| -> Vec<Task> {
            self.replicas
                .iter()
                .filter(|one| is_due(one))
                .map(|one| set_mode(one.group, one.id, to))
                .collect()
        };
        let give_up = |is_early: bool| -> Vec<Task> {
            let task = |one: &ReplicaChange<'_>| match one.is_removed {
                true => Some(remove_replica(self.all, one.group, one.id)),
                false => (one.is_ever_synchronous() && !one.to.is_synchronous())
                    .then(|| set_mode(one.group, one.id, ASYNCHRONOUS)),
            };
            self.replicas.iter().filter(|one| yields_early(one) == is_early).filter_map(task).collect()
        };
        [
            set(MANUAL, |one| one.from.is_automatic() && !one.to.is_automatic()),
            give_up(true),
            self.replicas
                .iter()
                .filter(|one| one.is_new)
                .map(|one| add_replica(self.all, one.group, one.id))
                .collect(),
            self.old.group.replicas.iter().flat_map(|id| self.other_keys(*id)).collect(),
            set(SYNCHRONOUS, |one| one.is_ever_synchronous() && !one.from.is_synchronous()),
            self.failover(),
            give_up(false),
            set(AUTOMATIC, |one| !one.from.is_automatic() && one.to.is_automatic()),
        ]
        .concat()
    }

    fn other_keys(&self, replica: ReplicaId) -> Vec<Task> {
        let (old, desired) = (self.old, &self.all.desired);
        let Some(id) = counterpart(old, replica, desired) else { return Vec::new() };
        let (from, to) =
            (replica_settings(self.all.current, old, replica), replica_settings(desired, old, replica));
        keys_to_change(&old.estate.replicas[replica], &desired.estate().replicas[id])
            .into_iter()
            // If the replica states no account, it uses that of its service, which has its own task.
            .filter(|key| *key != Key::ReplicaAccount || !to[*key].is_null())
            .map(|key| ReplicaOperation::SetKey { key, from: from[key].clone(), to: to[key].clone() })
            .map(|operation| replica_task(old, replica, operation))
            .collect()
    }

    /// Builds the failover tasks. They wait for the moves of failover cluster instances, because the group
    /// follows its instance automatically (`ag:AG-92`).
    fn failover(&self) -> Vec<Task> {
        let Some(node) = &self.owner else { return Vec::new() };
        let (estate, role) = (self.old.estate, role_of(self.old));
        let role_of_instance = |id: &ReplicaId| match estate.replicas[*id].instance {
            Instance::Clustered(sql) => Some(estate.groups[estate.resources[sql].group].name.clone()),
            Instance::StandAlone(_) => None,
        };
        let instances: Vec<String> = self.old.group.replicas.iter().filter_map(role_of_instance).collect();
        let target = self.target.map(|at| self.replicas[at]);
        target
            .map(|one| replica_task(one.group, one.id, ReplicaOperation::Synchronize(1)))
            .into_iter()
            .chain([fail_over(self.old, node).provides(RolePlaced, role).provides(NodesFree, "")])
            .map(|task| task.after_all(RolePlaced, &instances))
            .collect()
    }
}
