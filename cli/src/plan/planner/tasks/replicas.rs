//! Plan tasks for availability groups with replicas: rolling upgrades, mode changes and failovers.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::{
    AvailabilityMode, FailoverMode, ModeChange, ReplicaInstance, ReplicaLimits, ReplicaModes,
};
use callboard_sim::model::ids::ReplicaId;
use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, ReplicaTask, Setting, Value};

use super::Milestone::*;
use super::{Task, order_sequentially};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::differences::replicas::{
    availability_group_name, availability_groups, group_role_name, manually_changed_replica_keys,
    matching_replica,
};

const TO_SYNCHRONOUS_COMMIT: ModeChange = ModeChange::Availability(AvailabilityMode::SynchronousCommit);
const TO_ASYNCHRONOUS_COMMIT: ModeChange = ModeChange::Availability(AvailabilityMode::AsynchronousCommit);
const TO_AUTOMATIC_FAILOVER: ModeChange = ModeChange::Failover(FailoverMode::Automatic);
const TO_MANUAL_FAILOVER: ModeChange = ModeChange::Failover(FailoverMode::Manual);

pub(super) fn replica_task(
    group: AvailabilityGroupView<'_>,
    replica: ReplicaId,
    operation: ReplicaOperation,
) -> Task {
    let (replica, group) =
        (group.estate.replicas[replica].server_name.clone(), availability_group_name(group).to_owned());
    let title = match &operation {
        ReplicaOperation::SetMode { to, .. } => {
            format!("Set the replica {replica} of {group} to {}", to.key_and_value().1)
        }
        ReplicaOperation::Synchronize(_) => {
            format!("Wait until the replica {replica} of {group} is synchronized")
        }
        ReplicaOperation::SetEstateKey { key, .. } => {
            format!("Change {} of the replica {replica} of {group}", key.name())
        }
        ReplicaOperation::Add(_) => format!("Add the replica {replica} to {group}"),
        ReplicaOperation::Remove(_) => format!("Remove the replica {replica} from {group}"),
    };
    Task::new(title).with_write(
        Setting::ReplicaTaskDone(Box::new(ReplicaTask { availability_group: group, replica, operation })),
        Value::DONE,
    )
}

pub(super) fn set_mode_task(group: AvailabilityGroupView<'_>, replica: ReplicaId, to: ModeChange) -> Task {
    let from = match to {
        TO_SYNCHRONOUS_COMMIT => TO_ASYNCHRONOUS_COMMIT,
        TO_ASYNCHRONOUS_COMMIT => TO_SYNCHRONOUS_COMMIT,
        TO_AUTOMATIC_FAILOVER => TO_MANUAL_FAILOVER,
        TO_MANUAL_FAILOVER => TO_AUTOMATIC_FAILOVER,
    };
    replica_task(group, replica, ReplicaOperation::SetMode { from, to })
}

pub(super) fn failover_task(group: AvailabilityGroupView<'_>, node: &str) -> Task {
    Task::new(format!("Fail {} over to {node}", availability_group_name(group)))
        .with_write(Setting::Owner(group_role_name(group).to_owned()), Value::Text(node.to_owned()))
}

/// Builds the tasks for all availability groups, as one sequence.
pub(super) fn availability_group_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for old in availability_groups(&differences.current) {
        if differences.desired.resource(availability_group_name(old)).is_ok() {
            tasks.extend(AvailabilityGroupChange::new(differences, old).build_tasks());
        } else {
            tasks.extend(
                old.secondaries().chain([old.primary()]).map(|id| remove_replica_task(differences, old, id)),
            );
        }
    }
    for new in availability_groups(&differences.desired)
        .filter(|new| differences.current.resource(availability_group_name(*new)).is_err())
    {
        tasks.extend(
            [new.primary()]
                .into_iter()
                .chain(new.secondaries())
                .map(|id| add_replica_task(differences, new, id)),
        );
    }
    order_sequentially("replicas", tasks)
}

fn replica_settings(
    cluster: &LiveCluster,
    group: AvailabilityGroupView<'_>,
    replica: ReplicaId,
) -> serde_json::Value {
    cluster
        .description()
        .replica_table(availability_group_name(group), &group.estate.replicas[replica].server_name)
        .clone()
}

fn add_replica_task(differences: &Differences, new: AvailabilityGroupView<'_>, replica: ReplicaId) -> Task {
    replica_task(new, replica, ReplicaOperation::Add(replica_settings(&differences.desired, new, replica)))
        .requires(NodesAdded, "")
        .requires(ResourceCreated, availability_group_name(new))
}

fn remove_replica_task(
    differences: &Differences,
    old: AvailabilityGroupView<'_>,
    replica: ReplicaId,
) -> Task {
    replica_task(old, replica, ReplicaOperation::Remove(replica_settings(&differences.current, old, replica)))
        .provides(NodesReadyForDrainOrEviction, "")
}

/// The planned change of one replica, which may also be new or removed.
#[derive(Clone, Copy)]
struct ReplicaChange<'a> {
    /// The availability group in which this replica's `id` is valid: the group in the current estate, or in
    /// the desired estate if the replica is new.
    group: AvailabilityGroupView<'a>,
    id: ReplicaId,
    is_new: bool,
    is_removed: bool,
    old_modes: ReplicaModes,
    new_modes: ReplicaModes,
    /// Whether the replica is the old or the new primary of a planned failover.
    is_in_failover: bool,
}

impl ReplicaChange<'_> {
    /// Returns true if the replica is synchronous at any point of the plan.
    fn is_ever_synchronous(&self) -> bool {
        self.old_modes.is_synchronous() || self.new_modes.is_synchronous() || self.is_in_failover
    }
}

/// The planned changes of an availability group that exists in both estates.
struct AvailabilityGroupChange<'a> {
    differences: &'a Differences,
    current_group: AvailabilityGroupView<'a>,
    replicas: Vec<ReplicaChange<'a>>,
    /// The new owner node of the availability group's role; `None` if it does not change.
    new_owner: Option<String>,
    /// The index in `replicas` of the replica that becomes the primary; `None` if the primary does not
    /// change.
    new_primary_index: Option<usize>,
}

impl<'a> AvailabilityGroupChange<'a> {
    fn new(differences: &'a Differences, old: AvailabilityGroupView<'a>) -> Self {
        let new = differences.desired.availability_group(availability_group_name(old));
        let unchanged = |group: AvailabilityGroupView<'a>, id: ReplicaId| {
            let modes = group.estate.replicas[id].modes;
            ReplicaChange {
                group,
                id,
                is_new: false,
                is_removed: false,
                old_modes: modes,
                new_modes: modes,
                is_in_failover: false,
            }
        };
        let mut replicas: Vec<_> = old.group.replicas.iter().map(|id| unchanged(old, *id)).collect();
        if let Some(new) = new {
            for one in &mut replicas {
                match matching_replica(old, one.id, &differences.desired) {
                    Some(id) => one.new_modes = new.estate.replicas[id].modes,
                    None => one.is_removed = true,
                }
            }
            let added = new
                .group
                .replicas
                .iter()
                .filter(|id| matching_replica(new, **id, &differences.current).is_none());
            replicas.extend(added.map(|id| ReplicaChange { is_new: true, ..unchanged(new, *id) }));
        }
        let owner =
            differences.desired_value(&Setting::Owner(group_role_name(old).to_owned())).map(Value::to_string);
        let is_primary = |one: &ReplicaChange<'_>| !one.is_new && one.id == old.primary();
        let is_desired_primary = |one: &ReplicaChange<'_>, node: &str| match new {
            Some(new) => matching_replica(one.group, one.id, &differences.desired) == Some(new.primary()),
            None => {
                differences
                    .current
                    .node(node)
                    .ok()
                    .and_then(|node| old.estate.replica_able_to_run_on(old.group, node))
                    == Some(one.id)
            }
        };
        let target = owner.as_ref().and_then(|node| {
            replicas.iter().position(|replica| is_desired_primary(replica, node) && !is_primary(replica))
        });
        for (at, one) in replicas.iter_mut().enumerate() {
            one.is_in_failover = target.is_some_and(|target| at == target || is_primary(one));
        }
        AvailabilityGroupChange {
            differences,
            current_group: old,
            replicas,
            new_owner: owner,
            new_primary_index: target,
        }
    }

    /// Returns true if the old and the new replicas together are more than SQL Server accepts (`ag:AG-02`).
    fn exceeds_replica_limits(&self) -> bool {
        let limits = ReplicaLimits::for_release(self.current_group.estate.sql_server);
        let count = |counts: fn(&&ReplicaChange<'_>) -> bool| self.replicas.iter().filter(counts).count();
        self.replicas.len() > limits.max_replicas
            || count(|one| one.is_ever_synchronous()) > limits.max_synchronous_replicas
            || count(|one| one.new_modes.is_automatic()) > limits.max_automatic_failover_replicas
    }

    /// Orders the group's tasks. Only a synchronous replica can be AUTOMATIC (`ag:AG-04`), so MANUAL is set
    /// first and AUTOMATIC last. An old synchronous replica is dropped after the new ones are added, unless
    /// the replica limits forbid having both.
    fn build_tasks(&self) -> Vec<Task> {
        let is_full = self.exceeds_replica_limits();
        let goes_first = |one: &ReplicaChange<'_>| is_full && !one.is_in_failover;
        let set = |to: ModeChange, is_due: fn(&ReplicaChange<'_>) -> bool| -> Vec<Task> {
            self.replicas
                .iter()
                .filter(|replica| is_due(replica))
                .map(|replica| set_mode_task(replica.group, replica.id, to))
                .collect()
        };
        let demote_or_remove = |is_early: bool| -> Vec<Task> {
            let task = |one: &ReplicaChange<'_>| match one.is_removed {
                true => Some(remove_replica_task(self.differences, one.group, one.id)),
                false => (one.is_ever_synchronous() && !one.new_modes.is_synchronous())
                    .then(|| set_mode_task(one.group, one.id, TO_ASYNCHRONOUS_COMMIT)),
            };
            self.replicas.iter().filter(|replica| goes_first(replica) == is_early).filter_map(task).collect()
        };
        [
            set(TO_MANUAL_FAILOVER, |one| one.old_modes.is_automatic() && !one.new_modes.is_automatic()),
            demote_or_remove(true),
            self.replicas
                .iter()
                .filter(|replica| replica.is_new)
                .map(|replica| add_replica_task(self.differences, replica.group, replica.id))
                .collect(),
            self.current_group.group.replicas.iter().flat_map(|id| self.replica_setting_tasks(*id)).collect(),
            set(TO_SYNCHRONOUS_COMMIT, |one| one.is_ever_synchronous() && !one.old_modes.is_synchronous()),
            self.failover_tasks(),
            demote_or_remove(false),
            set(TO_AUTOMATIC_FAILOVER, |one| !one.old_modes.is_automatic() && one.new_modes.is_automatic()),
        ]
        .concat()
    }

    fn replica_setting_tasks(&self, replica: ReplicaId) -> Vec<Task> {
        let (old, desired) = (self.current_group, &self.differences.desired);
        let Some(id) = matching_replica(old, replica, desired) else { return Vec::new() };
        let (from, to) = (
            replica_settings(&self.differences.current, old, replica),
            replica_settings(desired, old, replica),
        );
        manually_changed_replica_keys(&old.estate.replicas[replica], &desired.estate().replicas[id])
            .into_iter()
            // If the replica states no account, it uses that of its service, which has its own task.
            .filter(|key| *key != Key::ReplicaAccount || !to[*key].is_null())
            .map(|key| ReplicaOperation::SetEstateKey { key, from: from[key].clone(), to: to[key].clone() })
            .map(|operation| replica_task(old, replica, operation))
            .collect()
    }

    /// Builds the failover tasks. They wait for the moves of failover cluster instances, because the group
    /// follows its instance automatically (`ag:AG-92`).
    fn failover_tasks(&self) -> Vec<Task> {
        let Some(node) = &self.new_owner else { return Vec::new() };
        let (estate, role) = (self.current_group.estate, group_role_name(self.current_group));
        let role_of_instance = |id: &ReplicaId| match estate.replicas[*id].instance {
            ReplicaInstance::Clustered(sql) => Some(estate.groups[estate.resources[sql].group].name.clone()),
            ReplicaInstance::StandAlone(_) => None,
        };
        let instances: Vec<String> =
            self.current_group.group.replicas.iter().filter_map(role_of_instance).collect();
        let target = self.new_primary_index.map(|at| self.replicas[at]);
        target
            .map(|one| replica_task(one.group, one.id, ReplicaOperation::Synchronize(1)))
            .into_iter()
            .chain([failover_task(self.current_group, node)
                .provides(RoleOnFinalNode, role)
                .provides(NodesReadyForDrainOrEviction, "")])
            .map(|task| task.requires_each(RoleOnFinalNode, &instances))
            .collect()
    }
}
