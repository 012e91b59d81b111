//! Stage 2: turns the differences into tasks, the unordered steps of a plan. A task declares only its hard
//! prerequisites; the next stage decides the rest of the order by simulating.

mod cloud;
mod cluster;
mod directory;
pub(super) mod disks;
mod dr_test;
mod groups;
mod instances;
mod like_groups;
mod listeners;
mod machines;
mod patch;
mod phases;
mod regrouping;
mod releases;
mod repairs;
mod replicas;
mod resources;
mod routing;
mod server_objects;
mod spns;
mod subnets;

use std::collections::BTreeMap;

use callboard_text::edits::{edits_of_section, summarize_edit};
use callboard_text::phrases::{name_few, to_sentence};
use callboard_validator::change::{Kind, Setting, Value};
use callboard_validator::keys::ValueType;
use callboard_validator::words::names::folded;
use callboard_validator::words::names::same_name;

use self::disks::DiskChanges;
pub(super) use self::dr_test::dr_test_tasks;
pub(super) use self::patch::{rolling_patch_tasks, with_failback};
pub(super) use self::phases::tasks_in_phases;
use super::differences::Differences;
use super::step::{Lifecycle, owning_object};

/// A point of progress that a plan task can wait for. For a given object name, it is reached when all tasks
/// that provide it are done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Milestone {
    NetworksConnected,
    NodeJoined,
    /// Reached when the new nodes have joined the cluster, and have the software for their roles.
    NodesAdded,
    /// Reached when no role or resource needs the nodes that will be drained or evicted.
    NodesReadyForDrainOrEviction,
    /// Reached when SQL Server Setup has removed a node from its failover cluster instances.
    InstancesRemoved,
    NodesRemoved,
    WitnessSet,
    RoleCreated,
    /// Reached when all resources that move into or out of a role have moved.
    RoleResourcesMoved,
    /// Reached when a role is on the node where the plan leaves it.
    RoleOnFinalNode,
    RoleEmptied,
    ResourceCreated,
    /// Reached when a SQL Server resource depends on its new disks as well as its old ones.
    DisksAdded,
    /// Reached when all tasks are done that must precede taking a resource offline.
    ResourceReadyToStop,
    ResourceStopped,
    FilesMoved,
    DriveLetterSet,
    /// Reached when the dependencies are removed that would drag other resources along into another role.
    CrossRoleDependenciesRemoved,
    /// Reached when a resource has lost the dependencies that the desired estate does not have.
    DependenciesRemoved,
    /// Reached when a resource has moved into the role that the desired estate gives it.
    ResourceInFinalRole,
    /// Reached when each resource's possible owners include all nodes that its role moves to during the plan.
    PossibleOwnersExtended,
    CheckpointRemoved,
    ResourceConfigured,
    ResourceStarted,
    /// Reached when no other resource depends on a resource any more, so that it can be removed.
    ResourceUnreferenced,
    ResourceRemoved,
    ServicesInstalled,
    ServiceStopped,
    ServiceConfigured,
    FolderCreated,
    FolderEmptied,
    RegistryEdited,
    /// A plan milestone that is reached when one task of a fixed sequence is done, so that the next one can
    /// start.
    TaskInSequenceDone,
    /// Reached when all tasks of the named phase of a plan are done.
    PhaseDone,
}

/// A plan step that is not ordered yet: the settings that it writes, and the points of progress (milestones)
/// that it requires and provides.
#[derive(Debug, Clone)]
pub(super) struct Task {
    pub(super) title: String,
    /// Whether this task and the next supply logins whose lack has the same cost for the same replica. Nothing
    /// that is rehearsed changes between them.
    pub(super) precedes_like_login: bool,
    pub(super) writes: Vec<(Setting, Value, Lifecycle)>,
    /// The settings that change without a command of their own, keyed by the index in `writes` of the
    /// change that causes them.
    pub(super) implied: BTreeMap<usize, Vec<(Setting, Value)>>,
    pub(super) provided: Vec<(Milestone, String)>,
    pub(super) required: Vec<(Milestone, String)>,
    /// A setting and value that make the task unnecessary: it is skipped if the setting already has the
    /// value.
    pub(super) skip_if_already_set: Option<(Setting, Value)>,
    /// Why nothing can be taken back once this task is done, if that is so.
    pub(super) point_of_no_return: Option<String>,
}

impl Task {
    pub(super) fn new(title: String) -> Task {
        Task {
            title,
            precedes_like_login: false,
            writes: Vec::new(),
            implied: BTreeMap::new(),
            provided: Vec::new(),
            required: Vec::new(),
            skip_if_already_set: None,
            point_of_no_return: None,
        }
    }

    /// Marks the task as the one after which the script takes nothing back. `why` is a clause.
    fn point_of_no_return(self, why: &str) -> Task {
        Task { point_of_no_return: Some(why.to_owned()), ..self }
    }

    /// Creates a plan task that changes no setting. Its only purpose is to make one point of progress
    /// (milestone) wait for others.
    fn ordering_barrier() -> Task {
        Task::new(String::new())
    }

    /// Adds settings that change without a command of their own, as a result of the setting change that was
    /// last added to this plan task.
    fn with_implied_settings(mut self, settings: Vec<(Setting, Value)>) -> Task {
        self.implied.insert(self.writes.len() - 1, settings);
        self
    }

    fn followed_by(mut self, next: Task) -> Task {
        self.implied
            .extend(next.implied.into_iter().map(|(at, settings)| (at + self.writes.len(), settings)));
        self.writes.extend(next.writes);
        self
    }

    fn with_write(self, setting: Setting, to: Value) -> Task {
        self.with_writes(vec![(setting, to)], Lifecycle::Kept)
    }

    fn with_writes(mut self, writes: Vec<(Setting, Value)>, lifecycle: Lifecycle) -> Task {
        self.writes.extend(writes.into_iter().map(|(setting, to)| (setting, to, lifecycle)));
        self
    }

    pub(super) fn provides(mut self, milestone: Milestone, name: &str) -> Task {
        self.provided.push((milestone, folded(name)));
        self
    }

    pub(super) fn requires(mut self, milestone: Milestone, name: &str) -> Task {
        self.required.push((milestone, folded(name)));
        self
    }

    fn provides_each(self, milestone: Milestone, names: &[String]) -> Task {
        names.iter().fold(self, |task, name| task.provides(milestone, name))
    }

    fn requires_each(self, milestone: Milestone, names: &[String]) -> Task {
        names.iter().fold(self, |task, name| task.requires(milestone, name))
    }
}

/// Builds all tasks, in order of preference. Tasks that end an outage come first. The rest follows
/// Microsoft's SSIS procedure: the resource, its checkpoint, folders and files, then the registry.
fn build_tasks(differences: &Differences) -> Vec<Task> {
    let disks = DiskChanges::from_differences(differences);
    let stopped = resources::resources_to_stop(differences, &disks);
    let mut tasks = [
        resources::resource_start_tasks(differences, &stopped),
        machines::service_start_tasks(differences),
        cluster::object_addition_tasks(differences, &disks),
        instances::sql_setup_tasks(differences),
        resources::resource_creation_tasks(differences, &disks),
        cluster::cluster_setting_tasks(differences),
        resources::resource_setting_tasks(differences, &stopped),
        resources::checkpoint_tasks(differences, &stopped),
        machines::file_and_folder_tasks(differences),
        machines::package_copy_tasks(differences),
        machines::service_tasks(differences),
        machines::registry_tasks(differences),
        disks.build_tasks(differences),
        resources::resource_stop_tasks(differences, &stopped),
        regrouping::transfer_tasks(differences, &disks),
        cluster::role_move_tasks(differences),
        groups::availability_group_tasks(differences),
        resources::resource_removal_tasks(differences),
        cluster::object_removal_tasks(differences),
    ]
    .concat();
    tasks.retain(|task| !task.writes.is_empty() || task.title.is_empty());

    // Setup may restart a node, so it runs before anything is half done.
    tasks.sort_by_key(|task| {
        !task.provided.iter().any(|(milestone, _)| *milestone == Milestone::ServicesInstalled)
    });
    tasks.sort_by_key(|task| {
        task.writes.last().is_some_and(|(setting, to, _)| differences.should_defer_change(setting, to))
    });
    tasks
}

/// Chains plan tasks into a named sequence, in which each waits for the one before it. Sequences with
/// different names do not wait for each other.
fn order_sequentially(name: &str, tasks: Vec<Task>) -> Vec<Task> {
    tasks
        .into_iter()
        .zip(1..)
        .map(|(task, position)| {
            task.requires(Milestone::TaskInSequenceDone, &format!("{name} {}", position - 1))
                .provides(Milestone::TaskInSequenceDone, &format!("{name} {position}"))
        })
        .collect()
}

impl Differences {
    /// Returns the desired changes to those settings of one object that `filter` accepts.
    fn changes_of_object(
        &self,
        kind: Kind,
        name: &str,
        filter: &dyn Fn(&Setting) -> bool,
    ) -> Vec<(Setting, Value)> {
        let belongs_to_object = |setting| {
            let (owner_kind, holder) = owning_object(setting);
            owner_kind == kind && same_name(holder, name)
        };
        self.changes
            .iter()
            .filter(|(setting, _)| filter(setting) && belongs_to_object(setting))
            .cloned()
            .collect()
    }

    /// Returns the settings that are lost when an object is removed and that the undo must restore, in
    /// reverse order.
    fn settings_lost_on_removal(&self, kind: Kind, name: &str) -> Vec<(Setting, Value)> {
        let all = self.current.settings_of(kind, name).into_iter().rev();
        all.filter(|setting| is_plain_stored_setting(setting) || matches!(setting, Setting::Owner(_)))
            .map(|setting| (setting, Value::None))
            .collect()
    }

    /// Returns true if a change should happen as late as possible.
    ///
    /// Removals are deferred so that they do not prolong an outage. A new OR dependency starts only after its
    /// dependent refers to it, because the undo can remove it only while it is offline.
    fn should_defer_change(&self, setting: &Setting, to: &Value) -> bool {
        match setting {
            Setting::State(name) if *to == Value::ONLINE => {
                self.desired_value(setting).is_some()
                    && self.desired.resource(name).is_ok_and(|id| self.desired.estate().is_alternative(id))
            }
            Setting::State(name) => !self.desired.description().has(Kind::Resource, name),
            Setting::Node(_)
            | Setting::Role(_)
            | Setting::Resource(_)
            | Setting::File(..)
            | Setting::Folder(..) => *to == Value::None,
            _ => false,
        }
    }
}

/// Returns true for properties, owner lists and dependencies, which are values stored on a cluster object,
/// unlike its state or its owner node.
fn is_plain_stored_setting(setting: &Setting) -> bool {
    matches!(
        setting,
        Setting::Property(..)
            | Setting::PreferredOwners(_)
            | Setting::PossibleOwners(_)
            | Setting::Dependencies(_)
    )
}

/// Builds the task in which a person changes a key.
fn manual_task(differences: &Differences, setting: &Setting, to: &Value) -> Task {
    let (kind, name) = owning_object(setting);
    let object =
        if kind == Kind::Estate { "cluster".to_owned() } else { format!("{} {name}", kind.display_name()) };

    let title = match setting.key() {
        Some(key) if matches!(key.row().value_type, ValueType::Table(_)) => {
            let edits = edits_of_section(key, &differences.current, &differences.desired);
            let actions = name_few(edits.iter().map(summarize_edit).collect(), "and");
            if edits.is_empty() {
                format!("Check the {key} settings")
            } else {
                to_sentence(&actions).trim_end_matches('.').to_owned()
            }
        }
        Some(key) => format!("Set {key} of the {} to {to}", object.trim_end()),
        None => setting.to_string(),
    };
    Task::new(title).with_write(setting.clone(), to.clone())
}

/// Builds one task that changes several settings of one object.
fn setting_task(name: &str, writes: Vec<(Setting, Value)>) -> Task {
    let label = |(setting, _): &(Setting, Value)| match setting {
        Setting::Property(_, property) => property.name.to_owned(),
        Setting::PreferredOwners(_) => "the preferred owners".to_owned(),
        Setting::PossibleOwners(_) => "the possible owners".to_owned(),
        _ => "the dependencies".to_owned(),
    };
    let name = if name.is_empty() { "the cluster" } else { name };
    Task::new(match &writes[..] {
        [one @ (Setting::Property(_, property), _)] if property.may_hold_password() => {
            format!("Set {} of {name}", label(one))
        }
        [one] => format!("Set {} of {name} to {}", label(one), one.1),
        [one, other] => format!("Set {} and {} of {name}", label(one), label(other)),
        all => format!("Change {} settings of {name}", all.len()),
    })
    .with_writes(writes, Lifecycle::Kept)
}
