//! Differences become tasks. A task waits only for what must come first by its nature; `order` finds the rest by simulating.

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
use super::step::{Tie, holder_of};

/// What tasks bring about for the thing of some name. It is reached when all of them are done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Milestone {
    NetworksConnected,
    NodeJoined,
    /// The new nodes have joined, and can run what they are to run.
    NodesAdded,
    /// Nothing needs the nodes that leave.
    NodesFree,
    /// SQL Server Setup has removed the node.
    InstancesRemoved,
    NodesRemoved,
    WitnessSet,
    RoleCreated,
    /// No more resources come to the role or leave it.
    RoleRegrouped,
    /// The role is on its last node.
    RolePlaced,
    RoleEmptied,
    Created,
    /// SQL Server depends on its new disks too.
    DisksAdded,
    /// All that has to precede the stop of the resource is done.
    Prepared,
    Stopped,
    FilesMoved,
    LetterSet,
    /// The resource has lost the dependencies that would take others along.
    Detached,
    /// The resource no longer depends on what it is not to depend on.
    DependenciesRemoved,
    /// The resource is in its last role.
    Regrouped,
    /// Each resource may run on every node that its role passes.
    OwnersWidened,
    CheckpointRemoved,
    Configured,
    Started,
    /// Nothing refers to a resource that goes.
    Released,
    Removed,
    ServicesInstalled,
    ServiceStopped,
    ServiceConfigured,
    FolderCreated,
    FolderEmptied,
    RegistryEdited,
    /// One of several tasks that keep their sequence.
    Turn,
}

#[derive(Debug, Clone)]
pub(super) struct Task {
    pub(super) title: String,
    pub(super) writes: Vec<(Setting, Value, Tie)>,
    /// Settings that change with a write, by its position.
    pub(super) implied: BTreeMap<usize, Vec<(Setting, Value)>>,
    pub(super) gives: Vec<(Milestone, String)>,
    pub(super) awaits: Vec<(Milestone, String)>,
    /// What makes it needless.
    pub(super) unless: Option<(Setting, Value)>,
}

impl Task {
    fn new(title: String) -> Task {
        Task {
            title,
            writes: Vec::new(),
            implied: BTreeMap::new(),
            gives: Vec::new(),
            awaits: Vec::new(),
            unless: None,
        }
    }

    /// A task without work, through which one milestone waits for others.
    fn barrier() -> Task {
        Task::new(String::new())
    }

    /// Adds settings that change with the last write.
    fn implying(mut self, settings: Vec<(Setting, Value)>) -> Task {
        self.implied.insert(self.writes.len() - 1, settings);
        self
    }

    fn set(self, setting: Setting, to: Value) -> Task {
        self.set_all(vec![(setting, to)], Tie::None)
    }

    fn set_all(mut self, writes: Vec<(Setting, Value)>, tie: Tie) -> Task {
        self.writes.extend(writes.into_iter().map(|(setting, to)| (setting, to, tie)));
        self
    }

    fn gives(mut self, milestone: Milestone, name: &str) -> Task {
        self.gives.push((milestone, folded(name)));
        self
    }

    fn after(mut self, milestone: Milestone, name: &str) -> Task {
        self.awaits.push((milestone, folded(name)));
        self
    }

    fn gives_all(self, milestone: Milestone, names: &[String]) -> Task {
        names.iter().fold(self, |task, name| task.gives(milestone, name))
    }

    fn after_all(self, milestone: Milestone, names: &[String]) -> Task {
        names.iter().fold(self, |task, name| task.after(milestone, name))
    }
}

/// In the order in which they are tried. What ends an outage comes first; the rest is as in Microsoft's procedure for SSIS:
/// the resource, its checkpoint, folders and files, the registry.
pub(super) fn of(differences: &Differences<'_>) -> Vec<Task> {
    let disks = DiskWork::of(differences);
    let stopped = resources::to_stop(differences, &disks);
    let mut tasks = [
        resources::starts(differences, &stopped),
        machines::service_starts(differences),
        cluster::additions(differences, &disks),
        instances::tasks(differences),
        resources::creations(differences, &disks),
        cluster::settings(differences),
        resources::settings(differences),
        resources::checkpoints(differences, &stopped),
        machines::contents(differences),
        machines::services(differences),
        machines::registries(differences),
        disks.tasks(differences),
        resources::stops(differences, &stopped),
        regrouping::tasks(differences, &disks),
        cluster::moves(differences),
        replicas::tasks(differences),
        resources::removals(differences),
        cluster::removals(differences),
    ]
    .concat();
    tasks.retain(|task| !task.writes.is_empty() || task.title.is_empty());

    tasks.sort_by_key(|task| {
        task.writes.last().is_some_and(|(setting, to, _)| differences.should_defer(setting, to))
    });
    tasks
}

/// Node after node, those with the fewest resources first, so that most move once and to a node that is updated.
/// Replicas have an order of their own.
pub(super) fn of_patching(cluster: &LiveCluster) -> Vec<Task> {
    if !cluster.estate().availability_groups.is_empty() {
        return in_sequence("patch", replicas::of_rolling_upgrade(cluster));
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

/// A node that is down has no tasks.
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
            task.after(Milestone::Turn, &format!("{name} {}", turn - 1))
                .gives(Milestone::Turn, &format!("{name} {turn}"))
        })
        .collect()
}

impl Differences<'_> {
    /// What is wanted of one thing.
    fn wanted_of(&self, kind: Kind, name: &str, fits: &dyn Fn(&Setting) -> bool) -> Vec<(Setting, Value)> {
        let is_its = |setting| {
            let (of, holder) = holder_of(setting);
            of == kind && same_name(holder, name)
        };
        self.wanted.iter().filter(|(setting, _)| fits(setting) && is_its(setting)).cloned().collect()
    }

    /// What an undo would have to set again of a thing that goes, last first.
    fn lost_with(&self, kind: Kind, name: &str) -> Vec<(Setting, Value)> {
        let all = self.current.settings_of(kind, name).into_iter().rev();
        all.filter(|setting| is_plain(setting) || matches!(setting, Setting::Owner(_)))
            .map(|setting| (setting, Value::None))
            .collect()
    }

    /// What is given up stays for as long as it can, and prolongs no outage. A new alternative starts after its dependent names it,
    /// because the undo can take it out again only while it is offline.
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

/// A setting that is only stored.
fn is_plain(setting: &Setting) -> bool {
    matches!(
        setting,
        Setting::Property(..)
            | Setting::PreferredOwners(_)
            | Setting::PossibleOwners(_)
            | Setting::Dependencies(_)
    )
}

/// Settings of one thing as one task.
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
    .set_all(writes, Tie::None)
}
