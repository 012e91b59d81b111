//! Simulated plan steps. Each change keeps the cluster's state before and after it.

use callboard_sim::impact::fix::Repair;
use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::Millis;
use callboard_text::takeover::describe_flaw;
use callboard_validator::change::{
    GroupOperation, Kind, LiveCluster, Refusal, ReplicaOperation, ReplicaTask, Setting, Value,
};

use super::health;

/// The assumed duration of one command of the change script.
pub const ASSUMED_COMMAND_DURATION: Millis = Millis::seconds(1);
/// The assumed time to start or stop a service outside the cluster.
pub const SERVICE_START_STOP_TIME: Millis = Millis::seconds(5);

/// Whether the object whose setting changes is kept, created or removed by the step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Lifecycle {
    /// The object that owns the setting exists both before and after the plan step.
    Kept,
    /// The plan step has just created the object that has the setting. The setting's old value is a Windows
    /// default, so there is nothing to undo.
    Created,
    /// The plan step removes the object that has the setting. The setting needs no command of its own, but
    /// the undo must restore its value.
    Removed,
}

/// The simulated change of one cluster setting, with the cluster's state before and after it.
#[derive(Clone)]
pub struct SettingChange {
    pub setting: Setting,
    pub from: Value,
    pub to: Value,
    pub(crate) lifecycle: Lifecycle,
    /// The settings that the same command also changes, with old and new value. They have no command of their
    /// own.
    pub(crate) implied_changes: Vec<(Setting, Value, Value)>,
    /// The other planned settings that change as a side effect, with old and new value.
    pub(crate) side_effects: Vec<(Setting, Value, Value)>,
    pub cluster_before: LiveCluster,
    pub cluster_after: LiveCluster,
}

/// One step of a change plan: one or more setting changes that must be made together.
#[derive(Clone)]
pub struct PlanStep {
    pub title: String,
    pub changes: Vec<SettingChange>,
    /// Whether the simulation covers the effect of every change in the step. If not, a person does the step.
    pub(crate) is_simulated: bool,
    /// Why nothing can be taken back once this step is made, if that is so.
    pub(crate) point_of_no_return: Option<String>,
}

/// Returns the kind and name of the object that a setting belongs to.
pub(crate) fn owning_object(setting: &Setting) -> (Kind, &str) {
    match setting {
        Setting::Node(node)
        | Setting::Update(node)
        | Setting::InstanceSetupOnNode { node, .. }
        | Setting::StartType { node, .. }
        | Setting::ServiceAccount { node, .. }
        | Setting::Service { node, .. }
        | Setting::RegistryValue { node, .. } => (Kind::Node, node),
        Setting::Role(role) | Setting::Owner(role) | Setting::PreferredOwners(role) => (Kind::Role, role),
        Setting::Resource(resource)
        | Setting::State(resource)
        | Setting::PossibleOwners(resource)
        | Setting::Dependencies(resource)
        | Setting::DiskFilesMoved { from: resource, .. }
        | Setting::SqlFilePathsUpdated(resource)
        | Setting::Checkpoint { resource, .. } => (Kind::Resource, resource),
        Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } => {
            (volume.kind(), volume.name())
        }
        Setting::ReplicaTaskDone(work) => (Kind::Resource, &work.availability_group),
        Setting::GroupTaskDone(work) => (Kind::Resource, &work.availability_group),
        Setting::Property(name, property) => (property.of, name),
        Setting::Adapter(adapter) => (Kind::Node, &adapter.node),
        Setting::Release(software) => software.node().map_or((Kind::Cluster, ""), |node| (Kind::Node, node)),
        Setting::Repair(repair) => match &**repair {
            Repair::ResumeDatabases { group, .. } => (Kind::Resource, group),
            // An instance is no object of the cluster.
            _ if repair.is_in_sql_server() => (Kind::Estate, ""),
            _ => (Kind::Node, repair.place()),
        },
        Setting::Witness => (Kind::Quorum, ""),
        Setting::PackagesCopied(moved) => {
            moved.to.volume.as_ref().map_or((Kind::Estate, ""), |at| (at.kind(), at.name()))
        }
        Setting::DirectoryTaskDone(_) | Setting::CloudTaskDone(_) | Setting::ApplicationTest => {
            (Kind::Estate, "")
        }
        Setting::Other { kind, name, .. } | Setting::ObjectName { kind, new: name, .. } => (*kind, name),
    }
}

/// Returns whether a setting is a task on a replica, such as the copy of a login. A plan with hundreds of them need
/// not read each after every step.
pub(super) fn is_set_only_by_its_step(setting: &Setting) -> bool {
    matches!(setting, Setting::DirectoryTaskDone(_) | Setting::ReplicaTaskDone(_) | Setting::Repair(_))
}

pub(super) fn run_until_stable(cluster: &mut LiveCluster) {
    cluster.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
}

/// Returns the planned failover if the change moves an availability group's role. A plan never moves such a
/// role through the cluster.
pub(super) fn planned_failover(cluster: &LiveCluster, setting: &Setting, to: &Value) -> Option<Action> {
    let Setting::Owner(role) = setting else { return None };
    Some(Action::Failover {
        availability_group: cluster.availability_group_in_role(role)?.group.resource,
        to: Some(cluster.node(&to.to_string()).ok()?),
        allow_data_loss: false,
    })
}

/// Starts a change in the simulated cluster, without waiting for it to finish.
fn begin_setting_change(cluster: &mut LiveCluster, setting: &Setting, to: &Value) -> Result<(), Refusal> {
    let Some(failover) = planned_failover(cluster, setting, to) else { return cluster.write(setting, to) };
    // SQL Server would accept the statement, and the group would then fail on its target.
    let group =
        cluster.availability_group_in_role(owning_object(setting).1).zip(cluster.node(&to.to_string()).ok());
    match group.and_then(|(group, node)| group.unfitness(group.replica_on_node(node)?)) {
        Some(why) => Err(Refusal(why.to_string())),
        None => cluster.start_action(&failover),
    }
}

/// Refuses a planned failover, with the cause, if its target never becomes ready.
fn await_failover_target(cluster: &mut LiveCluster, setting: &Setting, to: &Value) -> Result<(), Refusal> {
    let Some(Action::Failover { availability_group, to: Some(node), .. }) =
        planned_failover(cluster, setting, to)
    else {
        return Ok(());
    };
    let estate = cluster.estate();
    let group = estate.availability_group(availability_group);
    let Some(target) = group.and_then(|group| estate.replica_able_to_run_on(group, node)) else {
        return Ok(());
    };
    let wait = ReplicaTask {
        availability_group: estate.resources[availability_group].name.clone(),
        replica: estate.replicas[target].server_name.clone(),
        operation: ReplicaOperation::Synchronize(1),
    };
    cluster.write(&Setting::ReplicaTaskDone(Box::new(wait)), &Value::DONE)
}

/// Returns whether a setting has a value, and would keep it at the coming functional level.
pub(super) fn needs_no_write(cluster: &LiveCluster, setting: &Setting, to: &Value) -> bool {
    cluster.read(setting).is_equivalent_to(to) && !cluster.will_get_other_default(setting)
}

/// Simulates what the script does for one change: read, write, wait, and verify.
fn apply_and_verify(
    cluster: &mut LiveCluster,
    setting: &Setting,
    to: &Value,
    implied: &[(Setting, Value)],
) -> Result<(), Refusal> {
    if needs_no_write(cluster, setting, to) {
        return Ok(());
    }
    let healthy = health::healthy_replicas_around(cluster, setting);
    let needed = health::needed_before(cluster, setting, to);
    health::wait_for(cluster, &needed);
    await_failover_target(cluster, setting, to)?;
    // The wait comes before a start and after a stop, because a service is unusable during both.
    let wait = |cluster: &mut LiveCluster, time| cluster.simulate(|simulation| simulation.wait(time));
    wait(cluster, if *to == Value::RUNNING { SERVICE_START_STOP_TIME } else { ASSUMED_COMMAND_DURATION });
    write_with_implied_settings(cluster, setting, to, implied)?;
    if *to == Value::STOPPED {
        wait(cluster, SERVICE_START_STOP_TIME);
    }
    cluster.simulate(|simulation| simulation.settle_except_replicas(SETTLE_TIMEOUT));
    let disturbed = health::disturbed_by(setting, to, &healthy, cluster);
    health::wait_for(cluster, &disturbed);
    let found = cluster.read(setting);
    if found.is_equivalent_to(to) {
        Ok(())
    } else {
        Err(find_start_blocker(cluster, setting, to)
            .unwrap_or_else(|| Refusal(format!("{setting} should be {to}, but is {found}"))))
    }
}

/// Explains a move that ends elsewhere, if a resource of the role cannot start on its target.
fn find_start_blocker(cluster: &LiveCluster, setting: &Setting, to: &Value) -> Option<Refusal> {
    let Setting::Owner(role) = setting else { return None };
    let estate = cluster.estate();
    let node = cluster.node(&to.to_string()).ok()?;
    let mut resources = estate.groups[cluster.role(role).ok()?].resources.iter();
    let flaw = resources.find_map(|id| estate.resources[*id].start_blocker(node))?;
    Some(Refusal(describe_flaw(estate, flaw)))
}

/// Changes a setting in the simulated cluster, together with the settings that the same command changes.
/// Those go first if the cluster accepts that, but a network is removed only after its last node.
fn write_with_implied_settings(
    cluster: &mut LiveCluster,
    setting: &Setting,
    to: &Value,
    implied: &[(Setting, Value)],
) -> Result<(), Refusal> {
    let write_once = |cluster: &mut LiveCluster, (setting, to): &(Setting, Value)| match cluster
        .read(setting)
        .is_equivalent_to(to)
    {
        true => Ok(()),
        false => cluster.write(setting, to),
    };
    for one in implied.iter().filter(|(setting, value)| !(setting.is_existence() && *value == Value::None)) {
        let _ = write_once(cluster, one);
    }
    begin_setting_change(cluster, setting, to)?;
    implied.iter().try_for_each(|one| write_once(cluster, one))
}

impl SettingChange {
    /// Simulates a change on a copy of the cluster, and records both states.
    pub(super) fn simulate(
        before: &LiveCluster,
        setting: &Setting,
        to: &Value,
        lifecycle: Lifecycle,
        implied: &[(Setting, Value)],
    ) -> Result<SettingChange, Refusal> {
        let mut after = before.clone();
        if lifecycle != Lifecycle::Removed {
            apply_and_verify(&mut after, setting, to, implied)?;
        }
        Ok(SettingChange {
            setting: setting.clone(),
            from: before.read(setting),
            to: to.clone(),
            lifecycle,
            implied_changes: implied
                .iter()
                .map(|(setting, to)| (setting.clone(), before.read(setting), to.clone()))
                .collect(),
            side_effects: Vec::new(),
            cluster_before: before.clone(),
            cluster_after: after,
        })
    }

    /// Returns the settings that the same command changes, with their new values.
    pub(super) fn implied_writes(&self) -> Vec<(Setting, Value)> {
        self.implied_changes.iter().map(|(setting, _, to)| (setting.clone(), to.clone())).collect()
    }

    /// Starts the change in another state of the cluster, without waiting for it to finish.
    pub(super) fn begin(&self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        write_with_implied_settings(cluster, &self.setting, &self.to, &self.implied_writes())
    }

    pub(super) fn redo(&self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        let implied = self.implied_writes();
        if self.lifecycle == Lifecycle::Removed {
            Ok(())
        } else {
            apply_and_verify(cluster, &self.setting, &self.to, &implied)
        }
    }

    pub(super) fn undo(&self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        let implied: Vec<_> = self
            .implied_changes
            .iter()
            .rev()
            .map(|(setting, from, _)| (setting.clone(), from.clone()))
            .collect();
        if self.lifecycle == Lifecycle::Created {
            Ok(())
        } else {
            apply_and_verify(cluster, &self.setting, &self.from, &implied)
        }
    }

    /// Returns whether the change writes today's default, so that a new functional level does not replace it.
    pub(crate) fn pins_default(&self) -> bool {
        self.from.is_equivalent_to(&self.to) && self.cluster_before.will_get_other_default(&self.setting)
    }

    /// Returns true if secondaries get copies of databases, which takes as long as their size demands.
    pub(crate) fn copies_databases(&self) -> bool {
        match &self.setting {
            Setting::GroupTaskDone(task) => {
                matches!(task.operation, GroupOperation::Create(_) | GroupOperation::AddDatabase(_))
            }
            Setting::ReplicaTaskDone(task) => matches!(task.operation, ReplicaOperation::Add(_)),
            _ => false,
        }
    }

    /// Returns the cluster role that a setting change affects, if any.
    pub fn role(&self) -> Option<&str> {
        match owning_object(&self.setting) {
            (Kind::Role, role) => Some(role),
            (Kind::Resource, name) => [&self.cluster_after, &self.cluster_before]
                .into_iter()
                .map(|cluster| cluster.description().role_of(name))
                .find(|role| !role.is_empty()),
            _ => None,
        }
    }
}

pub(crate) fn time_between(before: &LiveCluster, after: &LiveCluster) -> Millis {
    after.simulation().world().since(before.simulation().world().now)
}

impl PlanStep {
    /// Returns true if the step lasts as long as an update or a person's work.
    pub(crate) fn is_open_ended(&self) -> bool {
        let is_long = |setting: &Setting| {
            setting.serviced_node().is_some()
                || matches!(setting, Setting::PackagesCopied(moved) if !moved.is_scripted)
                || matches!(
                    setting,
                    Setting::InstanceSetupOnNode { .. }
                        | Setting::DiskFilesMoved { .. }
                        | Setting::ApplicationTest
                )
        };
        self.changes.iter().any(|change| is_long(&change.setting) || change.copies_databases())
            || !self.database_upgrades().is_empty()
    }

    pub(crate) fn copies_packages(&self) -> bool {
        let mut settings = self.changes.iter().map(|change| &change.setting);
        settings.any(|setting| matches!(setting, Setting::PackagesCopied(moved) if moved.is_scripted))
    }

    pub(crate) fn cluster_before(&self) -> &LiveCluster {
        &self.changes[0].cluster_before
    }

    pub fn last_change(&self) -> &SettingChange {
        &self.changes[self.changes.len() - 1]
    }

    pub(crate) fn cluster_after(&self) -> &LiveCluster {
        &self.last_change().cluster_after
    }
}
