//! A step as it was simulated: its changes, each with the cluster before and after it.

use std::collections::BTreeMap;

use callboard_sim::live::PATIENCE;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting, Value};
use callboard_validator::words::names::same_name;

/// What a command takes, assumed.
pub(crate) const COMMAND_TIME: Millis = Millis::seconds(1);
/// What the start or stop of a service outside the cluster takes, assumed.
pub(crate) const SERVICE_TIME: Millis = Millis::seconds(5);

/// How a change relates to the life of its object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tie {
    /// The object is there before and after the step.
    None,
    /// The step has just made the object. The old value is a default of Windows, and the undo has nothing to do.
    Creation,
    /// The step removes the object. Nothing is done, but the undo has to set the value again.
    Removal,
}

pub(crate) struct Change {
    pub(crate) setting: Setting,
    pub(crate) from: Value,
    pub(crate) to: Value,
    pub(crate) tie: Tie,
    /// Settings that the same command or task changes, from and to. They have no command of their own.
    pub(crate) implied: Vec<(Setting, Value, Value)>,
    /// Other settings of the plan that change with it, from and to.
    pub(crate) side_effects: Vec<(Setting, Value, Value)>,
    pub(crate) before: LiveCluster,
    pub(crate) after: LiveCluster,
}

/// Changes between which the cluster should not be left. There is at least one.
pub(crate) struct Step {
    pub(crate) title: String,
    pub(crate) changes: Vec<Change>,
    /// Whether the effect of each change is known. Otherwise a person does the step.
    pub(crate) is_simulated: bool,
}

/// The thing that has a setting.
pub(crate) fn holder_of(setting: &Setting) -> (Kind, &str) {
    match setting {
        Setting::Node(node)
        | Setting::Update(node)
        | Setting::Instance { node, .. }
        | Setting::StartType { node, .. }
        | Setting::ServiceAccount { node, .. }
        | Setting::Service { node, .. }
        | Setting::RegistryValue { node, .. } => (Kind::Node, node),
        Setting::Role(role) | Setting::Owner(role) | Setting::PreferredOwners(role) => (Kind::Role, role),
        Setting::Resource(resource)
        | Setting::State(resource)
        | Setting::PossibleOwners(resource)
        | Setting::Dependencies(resource)
        | Setting::Files { from: resource, .. }
        | Setting::FilePaths(resource)
        | Setting::Checkpoint { resource, .. } => (Kind::Resource, resource),
        Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } => {
            (volume.kind(), volume.name())
        }
        Setting::Replica(work) => (Kind::Resource, &work.group),
        Setting::Property(name, property) => (property.of, name),
        Setting::Witness => (Kind::Quorum, ""),
        Setting::Other { kind, name, .. } | Setting::Name { kind, new: name, .. } => (*kind, name),
    }
}

pub(super) fn settle(cluster: &mut LiveCluster) {
    cluster.simulate(|simulation| simulation.settle(PATIENCE));
}

/// The planned failover that gives the role of an availability group another owner. A plan never lets the cluster move one.
pub(super) fn failover(cluster: &LiveCluster, setting: &Setting, to: &Value) -> Option<Action> {
    let Setting::Owner(role) = setting else { return None };
    Some(Action::Failover {
        availability_group: cluster.availability_group_in(role)?.group.resource,
        to: Some(cluster.node(&to.to_string()).ok()?),
        allow_data_loss: false,
    })
}

/// Begins a change.
pub(super) fn begin(cluster: &mut LiveCluster, setting: &Setting, to: &Value) -> Result<(), Refusal> {
    match failover(cluster, setting, to) {
        Some(failover) => cluster.order(&failover),
        None => cluster.write(setting, to),
    }
}

/// What the script does: read, write, wait, and read again.
fn make(
    cluster: &mut LiveCluster,
    setting: &Setting,
    to: &Value,
    implied: &[(Setting, Value)],
) -> Result<(), Refusal> {
    if cluster.read(setting).means(to) {
        return Ok(());
    }
    // A service is of no use while it starts or stops.
    let wait = |cluster: &mut LiveCluster, time| cluster.simulate(|simulation| simulation.wait(time));
    wait(cluster, if *to == Value::RUNNING { SERVICE_TIME } else { COMMAND_TIME });
    write(cluster, setting, to, implied)?;
    if *to == Value::STOPPED {
        wait(cluster, SERVICE_TIME);
    }
    settle(cluster);
    let found = cluster.read(setting);
    if found.means(to) { Ok(()) } else { Err(Refusal(format!("{setting} should be {to}, but is {found}"))) }
}

/// Implied settings are written first where the cluster accepts that, but a network goes only after its last node.
fn write(
    cluster: &mut LiveCluster,
    setting: &Setting,
    to: &Value,
    implied: &[(Setting, Value)],
) -> Result<(), Refusal> {
    let write_once =
        |cluster: &mut LiveCluster, (setting, to): &(Setting, Value)| match cluster.read(setting).means(to) {
            true => Ok(()),
            false => cluster.write(setting, to),
        };
    for one in implied.iter().filter(|one| !matches!(one, (Setting::Other { key: "", .. }, Value::None))) {
        let _ = write_once(cluster, one);
    }
    begin(cluster, setting, to)?;
    implied.iter().try_for_each(|one| write_once(cluster, one))
}

impl Change {
    /// Simulates a change.
    pub(super) fn make(
        before: &LiveCluster,
        setting: &Setting,
        to: &Value,
        tie: Tie,
        implied: &[(Setting, Value)],
    ) -> Result<Change, Refusal> {
        let mut after = before.clone();
        if tie != Tie::Removal {
            make(&mut after, setting, to, implied)?;
        }
        Ok(Change {
            setting: setting.clone(),
            from: before.read(setting),
            to: to.clone(),
            tie,
            implied: implied
                .iter()
                .map(|(setting, to)| (setting.clone(), before.read(setting), to.clone()))
                .collect(),
            side_effects: Vec::new(),
            before: before.clone(),
            after,
        })
    }

    pub(super) fn redo(&self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        let implied: Vec<_> =
            self.implied.iter().map(|(setting, _, to)| (setting.clone(), to.clone())).collect();
        if self.tie == Tie::Removal { Ok(()) } else { make(cluster, &self.setting, &self.to, &implied) }
    }

    pub(super) fn undo(&self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        let implied: Vec<_> =
            self.implied.iter().rev().map(|(setting, from, _)| (setting.clone(), from.clone())).collect();
        if self.tie == Tie::Creation { Ok(()) } else { make(cluster, &self.setting, &self.from, &implied) }
    }

    /// The role that it concerns.
    pub(crate) fn role(&self) -> Option<&str> {
        match holder_of(&self.setting) {
            (Kind::Role, role) => Some(role),
            (Kind::Resource, name) => [&self.after, &self.before]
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

impl Step {
    pub(crate) fn before(&self) -> &LiveCluster {
        &self.changes[0].before
    }

    pub(crate) fn last(&self) -> &Change {
        &self.changes[self.changes.len() - 1]
    }

    pub(crate) fn after(&self) -> &LiveCluster {
        &self.last().after
    }

    /// A resource takes all that dependencies tie to it into its new role.
    pub(super) fn name_companions(&mut self) {
        let Setting::Resource(moved) = &self.last().setting else { return };
        let (before, after) = (self.before().description(), self.after().description());
        let mut others = before.names(Kind::Resource);
        others.retain(|name| {
            !same_name(name, moved)
                && after.has(Kind::Resource, name)
                && before.role_of(name) != after.role_of(name)
        });
        if !others.is_empty() {
            self.title += &format!(", and with it {}", others.join(", "));
        }
    }
}

/// The script finds its place by reading every setting of the plan, so it must know all that a change does to them. Gives
/// those settings, and spells each in one way.
pub(super) fn note_side_effects(steps: &mut [Step]) -> Vec<Setting> {
    let mut settings = BTreeMap::new();
    for change in steps.iter_mut().flat_map(|step| &mut step.changes) {
        change.setting =
            settings.entry(change.setting.identity()).or_insert_with(|| change.setting.clone()).clone();
    }
    for step in steps {
        let tied: Vec<String> = step
            .changes
            .iter()
            .filter(|change| change.tie != Tie::None)
            .map(|change| change.setting.identity())
            .collect();
        for change in &mut step.changes {
            for (identity, setting) in &settings {
                let (from, to) = (change.before.read(setting), change.after.read(setting));
                if !from.means(&to) && *identity != change.setting.identity() && !tied.contains(identity) {
                    change.side_effects.push((setting.clone(), from, to));
                }
            }
        }
    }
    settings.into_values().collect()
}
