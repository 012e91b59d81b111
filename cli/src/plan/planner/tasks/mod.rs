//! Turns differences into tasks. A task declares only its hard prerequisites; `order` decides the rest by
//! simulating.

mod cluster;
pub(super) mod disks;
mod instances;
mod machines;
mod regrouping;
mod replicas;
mod resources;

use std::collections::BTreeMap;

use callboard_validator::change::{Kind, LiveCluster, Setting, Value};
use callboard_validator::words::names::folded;
use callboard_validator::words::names::same_name;

use self::disks::DiskWork;
use super::differences::Differences;
use super::step::{Lifecycle, object_of};

/// A kind of prerequisite. For a given object name, it is reached when all tasks that provide it are done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Milestone {
    NetworksConnected,
    NodeJoined,
    /// The new nodes have joined, and have the software for their roles.
    NodesAdded,
    /// Nothing depends on the departing nodes any more.
    NodesFree,
    /// SQL Server Setup has removed the node.
    InstancesRemoved,
    NodesRemoved,
    WitnessSet,
    RoleCreated,
    /// All resources that move into or out of the role have moved.
    RoleRegrouped,
    /// The role is on its final node.
    RolePlaced,
    RoleEmptied,
    Created,
    /// The SQL Server resource now also depends on its new disks.
    DisksAdded,
    /// Everything that must happen before the resource stops is done.
    Prepared,
    Stopped,
    FilesMoved,
    LetterSet,
    /// The dependencies that would drag other resources into another role are removed.
    Detached,
    /// The resource's unwanted dependencies are removed.
    DependenciesRemoved,
    /// The resource is in its final role.
    Regrouped,
    /// Each resource has as possible owners all nodes that its role will visit.
    OwnersWidened,
    CheckpointRemoved,
    Configured,
    Started,
    /// Nothing refers to the resource any more, so it can be removed.
    Released,
    Removed,
    ServicesInstalled,
    ServiceStopped,
    ServiceConfigured,
    FolderCreated,
    FolderEmptied,
    RegistryEdited,
    /// A position in a fixed sequence of tasks.
    SequencePosition,
}

/// A future step: the settings that it writes, and the milestones that it requires and provides.
#[derive(Debug, Clone)]
pub(super) struct Task {
    pub(super) title: String,
    pub(super) writes: Vec<(Setting, Value, Lifecycle)>,
    /// The settings that change implicitly, keyed by the index of the write that causes them.
    pub(super) implied: BTreeMap<usize, Vec<(Setting, Value)>>,
    pub(super) provides: Vec<(Milestone, String)>,
    pub(super) requires: Vec<(Milestone, String)>,
    /// The task is skipped if this setting already has this value.
    pub(super) unless: Option<(Setting, Value)>,
}

impl Task {
    fn new(title: String) -> Task {
        Task {
            title,
            writes: Vec::new(),
            implied: BTreeMap::new(),
            provides: Vec::new(),
            requires: Vec::new(),
            unless: None,
        }
    }

    /// Creates an empty task that only makes one milestone wait for others.
    fn barrier() -> Task {
        Task::new(String::new())
    }

    /// Adds settings that the last write changes implicitly.
    fn implying(mut self, settings: Vec<(Setting, Value)>) -> Task {
        self.implied.insert(self.writes.len() - 1, settings);
        self
    }

    fn set(self, setting: Setting, to: Value) -> Task {
        self.set_all(vec![(setting, to)], Lifecycle::Kept)
    }

    fn set_all(mut self, writes: Vec<(Setting, Value)>, lifecycle: Lifecycle) -> Task {
        self.writes.extend(writes.into_iter().map(|(setting, to)| (setting, to, lifecycle)));
        self
    }

    fn provides(mut self, milestone: Milestone, name: &str) -> Task {
        self.provides.push((milestone, folded(name)));
        self
    }

    fn after(mut self, milestone: Milestone, name: &str) -> Task {
        self.requires.push((milestone, folded(name)));
        self
    }

    fn provides_all(self, milestone: Milestone, names: &[String]) -> Task {
        names.iter().fold(self, |task, name| task.provides(milestone, name))
    }

    fn after_all(self, milestone: Milestone, names: &[String]) -> Task {
        names.iter().fold(self, |task, name| task.after(milestone, name))
    }
}

/// Builds all tasks, in order of preference. Tasks that end an outage come first. The rest follows
/// Microsoft's SSIS procedure: the resource, its checkpoint, folders and files, then the registry.
pub(super) fn of(differences: &Differences<'_>) -> Vec<Task> {
    let disks = DiskWork::of(differences);
    let stopped = resources::to_stop(differences, &disks);
    let mut tasks = [
        resources::start_tasks(differences, &stopped),
        machines::service_starts(differences),
        cluster::addition_tasks(differences, &disks),
        instances::tasks(differences),
        resources::creation_tasks(differences, &disks),
        cluster::setting_tasks(differences),
        resources::setting_tasks(differences),
        resources::checkpoint_tasks(differences, &stopped),
        machines::file_tasks(differences),
        machines::service_tasks(differences),
        machines::registry_tasks(differences),
        disks.tasks(differences),
        resources::stop_tasks(differences, &stopped),
        regrouping::tasks(differences, &disks),
        cluster::move_tasks(differences),
        replicas::tasks(differences),
        resources::removal_tasks(differences),
        cluster::removal_tasks(differences),
    ]
    .concat();
    tasks.retain(|task| !task.writes.is_empty() || task.title.is_empty());

    tasks.sort_by_key(|task| {
        task.writes.last().is_some_and(|(setting, to, _)| differences.should_defer(setting, to))
    });
    tasks
}

/// Builds the tasks that patch one node after the other. Nodes with the fewest resources go first, so that
/// most resources move only once, to an updated node. Availability groups use the rolling upgrade order
/// instead.
pub(super) fn patch_tasks(cluster: &LiveCluster) -> Vec<Task> {
    if !cluster.estate().availability_groups.is_empty() {
        return in_sequence("patch", replicas::rolling_upgrade_tasks(cluster));
    }
    let roles = cluster.estate().groups.iter().filter(|role| !role.core && !role.resources.is_empty());
    let mut nodes = cluster.description().names(Kind::Node);
    nodes.sort_by_key(|node| {
        roles
            .clone()
            .filter(|role| cluster.owner(&role.name) == Some(node))
            .map(|role| role.resources.len())
            .sum::<usize>()
    });
    in_sequence("patch", nodes.iter().flat_map(|node| patch_node(cluster, node)).collect())
}

/// Builds the drain, update and resume tasks for one node; none if the node is down.
fn patch_node(cluster: &LiveCluster, node: &str) -> Vec<Task> {
    let state = Setting::Node(node.to_owned());
    match cluster.read(&state) {
        was if was == Value::DOWN => Vec::new(),
        was => vec![
            Task::new(format!("Drain {node}")).set(state.clone(), Value::PAUSED),
            Task::new(format!("Update and restart {node}"))
                .set(Setting::Update(node.to_owned()), Value::DONE),
            Task::new(format!("Resume {node}")).set(state, was),
        ],
    }
}

/// Makes each task wait for the one before it. Sequences of different names are independent.
fn in_sequence(name: &str, tasks: Vec<Task>) -> Vec<Task> {
    tasks
        .into_iter()
        .zip(1..)
        .map(|(task, turn)| {
            task.after(Milestone::SequencePosition, &format!("{name} {}", turn - 1))
                .provides(Milestone::SequencePosition, &format!("{name} {turn}"))
        })
        .collect()
}

impl Differences<'_> {
    /// Returns the desired changes to one object's settings that `fits` accepts.
    fn changes_of(&self, kind: Kind, name: &str, fits: &dyn Fn(&Setting) -> bool) -> Vec<(Setting, Value)> {
        let is_its = |setting| {
            let (of, holder) = object_of(setting);
            of == kind && same_name(holder, name)
        };
        self.wanted.iter().filter(|(setting, _)| fits(setting) && is_its(setting)).cloned().collect()
    }

    /// Returns the settings that are lost when an object is removed and that the undo must restore, in
    /// reverse order.
    fn settings_lost_with(&self, kind: Kind, name: &str) -> Vec<(Setting, Value)> {
        let all = self.current.settings_of(kind, name).into_iter().rev();
        all.filter(|setting| is_simple_setting(setting) || matches!(setting, Setting::Owner(_)))
            .map(|setting| (setting, Value::None))
            .collect()
    }

    /// Returns true if a change should happen as late as possible.
    ///
    /// Removals are deferred so that they do not prolong an outage. A new OR dependency starts only after its
    /// dependent refers to it, because the undo can remove it only while it is offline.
    fn should_defer(&self, setting: &Setting, to: &Value) -> bool {
        match setting {
            Setting::State(name) if *to == Value::ONLINE => {
                self.target(setting).is_some()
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

/// Returns true for properties, owner lists and dependencies, which are simply stored.
fn is_simple_setting(setting: &Setting) -> bool {
    matches!(
        setting,
        Setting::Property(..)
            | Setting::PreferredOwners(_)
            | Setting::PossibleOwners(_)
            | Setting::Dependencies(_)
    )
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
    .set_all(writes, Lifecycle::Kept)
}
