//! Plan tasks for whole availability groups, and the order of everything that SQL Server does for them.

use std::cmp::Ordering;

use callboard_validator::change::{
    GroupOperation, GroupTask, Key, Kind, LiveCluster, Setting, SqlOption, Value,
};

use super::Milestone::*;
use super::server_objects::supply_tasks;
use super::{Task, is_plain_stored_setting, listeners, order_sequentially, replicas};
use crate::planner::differences::Differences;
use crate::planner::differences::database_turns::Turn;
use crate::planner::differences::groups::GroupChange;
use crate::planner::step::Lifecycle;

/// The keys of a group's or a listener's resources whose values SQL Server gives them.
const KEYS_SET_BY_SQL_SERVER: [Key; 8] = [
    Key::DependsOn,
    Key::PreferredOwners,
    Key::Address,
    Key::SubnetMask,
    Key::Network,
    Key::DnsName,
    Key::HealthCheckTimeout,
    Key::FailureConditionLevel,
];

/// A role or resource that SQL Server creates or removes.
pub(super) struct MadeObject<'a> {
    pub(super) kind: Kind,
    /// The name that SQL Server gives it.
    pub(super) given_name: String,
    /// Its name in the estate.
    pub(super) name: &'a str,
}

pub(super) fn group_task(group: &str, operation: GroupOperation) -> Task {
    use GroupOperation::*;
    let title = match &operation {
        Create(spec) => format!("Create the availability group {group} on {}", spec.primary),
        Drop(_) => format!("Drop the availability group {group}"),
        AddDatabase(name) => format!("Add the database {name} to {group}"),
        RemoveDatabase(name) => format!("Remove the database {name} from {group}"),
        SetOption { key, to, .. } => {
            format!(
                "Set {key} of {group} to {}",
                SqlOption::of(*key).and_then(|one| one.value(to)).unwrap_or_default()
            )
        }
        AddListener(spec) => format!("Add the listener {} to {group}", spec.name),
        RemoveListener(spec) => format!("Remove the listener {} from {group}", spec.name),
        AddAddress { listener, address } => format!("Add {} to the listener {listener}", address.address),
        RemoveAddress { listener, address } => {
            format!("Remove {} from the listener {listener}", address.address)
        }
        SetPort { listener, to, .. } => {
            format!("Set the port of the listener {listener} to {}", to.unwrap_or_default())
        }
    };
    let work = GroupTask { availability_group: group.to_owned(), operation };
    Task::new(title).with_write(Setting::GroupTaskDone(Box::new(work)), Value::DONE)
}

impl MadeObject<'_> {
    /// Returns the setting for the object's name, if the estate has another than SQL Server gives it.
    fn name_setting(&self) -> Option<Setting> {
        let (old, new) = (self.given_name.clone(), self.name.to_owned());
        (!old.eq_ignore_ascii_case(&new)).then_some(Setting::ObjectName { kind: self.kind, old, new })
    }

    /// Returns the stated settings of the object that no statement carries.
    fn stated_settings(&self, cluster: &LiveCluster) -> Vec<Setting> {
        let is_group = self.kind == Kind::Resource && cluster.availability_group(self.name).is_some();
        let is_stated = |key: Key| {
            cluster.description().has_explicit_value(self.name, key)
                && !KEYS_SET_BY_SQL_SERVER.contains(&key)
                && !(is_group && key == Key::PossibleOwners)
        };
        let mut all = cluster.settings_of(self.kind, self.name);
        all.retain(|setting| is_plain_stored_setting(setting) && setting.key().is_some_and(is_stated));
        all
    }
}

impl Task {
    /// Lets the task give the objects that its statement creates their desired names and settings.
    pub(super) fn creating(mut self, objects: &[MadeObject<'_>], desired: &LiveCluster) -> Task {
        for object in objects {
            let name = object.name_setting().map(|setting| (setting, Value::Text(object.name.to_owned())));
            let settings =
                object.stated_settings(desired).into_iter().map(|one| (one.clone(), desired.read(&one)));
            self = self.with_writes(name.into_iter().chain(settings).collect(), Lifecycle::Created);
        }
        self
    }

    /// Lets the undo of the task give the objects that its statement removes their names and settings again.
    pub(super) fn removing(mut self, objects: &[MadeObject<'_>], current: &LiveCluster) -> Task {
        let statement = std::mem::take(&mut self.writes);
        for object in objects {
            let settings = object.stated_settings(current).into_iter().rev().map(|one| (one, Value::None));
            let name = object.name_setting().map(|setting| (setting, Value::Text(object.given_name.clone())));
            self = self.with_writes(settings.chain(name).collect(), Lifecycle::Removed);
        }
        self.writes.extend(statement);
        self.provides(NodesReadyForDrainOrEviction, "")
    }
}

/// Builds the tasks for all availability groups, as one sequence. Whatever frees a database, a name or an
/// address comes first, because another group may take it.
pub(super) fn availability_group_tasks(differences: &Differences) -> Vec<Task> {
    let all = &differences.groups.changes;
    let kept = || all.iter().filter(|group| !group.is_new && !group.is_dropped);
    let mut tasks = Vec::new();
    tasks
        .extend(all.iter().filter(|group| group.is_dropped).flat_map(|group| drop_tasks(differences, group)));
    for group in kept() {
        tasks.extend(database_tasks(differences, group, Turn::BeforeFailover, Way::Leaves));
        tasks.extend(listeners::final_removal_task(differences, group));
    }

    let restarts = replicas::account_tasks(differences);
    let (mut changes, mut irreversible, mut last) = (Vec::new(), Vec::new(), Vec::new());
    for group in kept() {
        let mut own = change_tasks(differences, group);
        // Commits stop if more synchronized secondaries are required than there are, so the number rises last.
        let list = if restarts.is_empty() { &mut own } else { &mut last };
        list.extend(operation_tasks(group, requires_more));

        // Every group is seeded before the first one passes the point of no return.
        if is_upgraded(differences, &group.name)
            && let Some(at) = find_cutover(&own)
        {
            irreversible.extend(own.drain(at..));
        }
        changes.extend(own);
    }
    tasks.extend(differences.group_order.arrange(&differences.current, [changes, irreversible].concat()));

    tasks.extend(database_tasks_in(Turn::AfterFailover, differences));
    tasks
        .extend(all.iter().filter(|group| group.is_new).flat_map(|group| creation_tasks(differences, group)));
    // The restarts and their failovers still have the votes of the nodes that leave.
    tasks.extend(restarts.into_iter().map(|restart| restart.provides(NodesReadyForDrainOrEviction, "")));
    tasks.extend(last);
    let ports = all.iter().flat_map(|group| listeners::port_tasks(differences, group));
    order_sequentially("replicas", tasks).into_iter().chain(ports).collect()
}

fn find_failover(tasks: &[Task]) -> Option<usize> {
    tasks.iter().position(|task| matches!(task.writes[..], [(Setting::Owner(_), ..)]))
}

/// Returns the position of the failover, or of the removal of a listener before it.
fn find_cutover(tasks: &[Task]) -> Option<usize> {
    let failover = find_failover(tasks)?;
    let removal = tasks[..failover].iter().position(|task| {
        matches!(task.writes.last(), Some((Setting::GroupTaskDone(work), ..)) if matches!(work.operation, GroupOperation::RemoveListener(_)))
    });
    removal.or(Some(failover))
}

fn is_upgraded(differences: &Differences, group: &str) -> bool {
    let [old, new] = [&differences.current, &differences.desired]
        .map(|cluster| cluster.availability_group(group).and_then(|view| view.release(view.primary())));
    old.is_some() && new > old
}

/// Compares the new number of required secondaries with the old one, if the operation sets it.
fn compare_required(operation: &GroupOperation) -> Option<Ordering> {
    let GroupOperation::SetOption { key: key @ Key::RequiredSynchronizedSecondaries, from, to } = operation
    else {
        return None;
    };
    Some(key.to_windows_number(to).cmp(&key.to_windows_number(from)))
}

fn requires_more(operation: &GroupOperation) -> bool {
    compare_required(operation) == Some(Ordering::Greater)
}

/// Builds the tasks that need today's primary, and those that the failovers and restarts of an upgrade rely on.
pub(super) fn tasks_before_node_work(differences: &Differences) -> Vec<Task> {
    if !differences.has_node_work() {
        return Vec::new();
    }

    let mut tasks = Vec::new();
    for group in differences.groups.changes.iter().filter(|group| !group.is_dropped) {
        let Some(view) = differences.current.availability_group(&group.name) else { continue };
        tasks.extend(operation_tasks(group, |operation| compare_required(operation) == Some(Ordering::Less)));
        tasks.extend(supply_tasks(differences, view));
    }
    [tasks, database_tasks_in(Turn::BeforeNodeWork, differences)].concat()
}

#[derive(Clone, Copy, PartialEq)]
enum Way {
    Leaves,
    Joins,
}

fn database_tasks_in(turn: Turn, differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for way in [Way::Leaves, Way::Joins] {
        tasks.extend(
            differences.groups.changes.iter().flat_map(|group| database_tasks(differences, group, turn, way)),
        );
    }
    tasks
}

fn database_tasks(differences: &Differences, group: &GroupChange, turn: Turn, way: Way) -> Vec<Task> {
    operation_tasks(group, |operation| {
        differences.database_turns.of(&group.name, operation) == Some(turn)
            && matches!(operation, GroupOperation::AddDatabase(_)) == (way == Way::Joins)
    })
}

fn operation_tasks(group: &GroupChange, is_due: impl Fn(&GroupOperation) -> bool) -> Vec<Task> {
    group
        .operations
        .iter()
        .filter(|one| is_due(one))
        .map(|one| group_task(&group.name, one.clone()))
        .collect()
}

/// Orders the tasks of a group that stays.
fn change_tasks(differences: &Differences, group: &GroupChange) -> Vec<Task> {
    let Some(replicas) = replicas::ReplicaTasks::of(differences, &group.name) else { return Vec::new() };
    let listener = listeners::change_tasks(differences, group, replicas.may_reach_new_subnet);
    let (seeding, rest) = replicas.changes.split_at(find_failover(&replicas.changes).unwrap_or_default());
    [
        operation_tasks(group, |one| matches!(one, GroupOperation::SetOption { .. }) && !requires_more(one)),
        replicas.preparations,
        database_tasks(differences, group, Turn::BeforeFailover, Way::Joins),
        listener.early,
        seeding.to_vec(),
        listener.before_failover,
        rest.to_vec(),
        listener.late,
    ]
    .concat()
}

fn group_objects<'a>(cluster: &'a LiveCluster, group: &'a str) -> [MadeObject<'a>; 2] {
    [(Kind::Role, cluster.description().role_of(group)), (Kind::Resource, group)]
        .map(|(kind, name)| MadeObject { kind, given_name: group.to_owned(), name })
}

fn creation_tasks(differences: &Differences, group: &GroupChange) -> Vec<Task> {
    let (desired, name) = (&differences.desired, &group.name);
    let create = desired.group_spec(name).map(|spec| {
        group_task(name, GroupOperation::Create(spec))
            .creating(&group_objects(desired, name), desired)
            .requires(NodesAdded, "")
            .requires(ServicesInstalled, "")
            .provides(RoleCreated, desired.description().role_of(name))
            .provides(ResourceCreated, name)
            .provides(ResourceStarted, name)
    });
    let listener = listeners::change_tasks(differences, group, false).late;
    create.into_iter().chain(listener).chain(listeners::dependency_task(differences, group)).collect()
}

/// Builds the tasks that drop a group. The statement would take the listener along, but with a step of its
/// own the listener can be put back.
fn drop_tasks(differences: &Differences, group: &GroupChange) -> Vec<Task> {
    let (current, name) = (&differences.current, &group.name);
    let drop = current.group_spec(name).map(|spec| {
        group_task(name, GroupOperation::Drop(spec))
            .removing(&group_objects(current, name), current)
            .requires(RoleEmptied, current.description().role_of(name))
    });
    let listener = listeners::final_removal_task(differences, group);
    listener.into_iter().chain(listeners::dependency_task(differences, group)).chain(drop).collect()
}
