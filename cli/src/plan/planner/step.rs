//! A step as it was simulated: its changes, each with the cluster before and after it.

use std::collections::BTreeMap;

use callboard_sim::live::PATIENCE;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting, Value};
use callboard_validator::words::names::same_name;

use crate::text::phrases::list;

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
    /// Other settings of the plan that change with it, from and to.
    pub(crate) side_effects: Vec<(Setting, Value, Value)>,
    pub(crate) before: LiveCluster,
    pub(crate) after: LiveCluster,
}

/// Changes between which the cluster should not be left. There is at least one.
pub(crate) struct Step {
    pub(crate) title: String,
    pub(crate) changes: Vec<Change>,
}

/// The thing that has a setting.
pub(crate) fn holder_of(setting: &Setting) -> (Kind, &str) {
    match setting {
        Setting::Node(node)
        | Setting::Update(node)
        | Setting::StartType { node, .. }
        | Setting::ServiceAccount { node, .. }
        | Setting::Service { node, .. }
        | Setting::RegistryValue { node, .. } => (Kind::Node, node),
        Setting::Role(role) | Setting::Owner(role) | Setting::PreferredOwners(role) => (Kind::Role, role),
        Setting::Resource(resource)
        | Setting::State(resource)
        | Setting::PossibleOwners(resource)
        | Setting::Dependencies(resource)
        | Setting::Checkpoint { resource, .. } => (Kind::Resource, resource),
        Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } => {
            (volume.kind(), volume.name())
        }
        Setting::Property(name, property) => (property.of, name),
        Setting::Witness => (Kind::Quorum, ""),
        Setting::Other { kind, name, .. } => (*kind, name),
    }
}

pub(super) fn settle(cluster: &mut LiveCluster) {
    cluster.simulate(|simulation| simulation.settle(PATIENCE));
}

/// What the script does: read, write, wait, and read again.
pub(super) fn make(cluster: &mut LiveCluster, setting: &Setting, to: &Value) -> Result<(), Refusal> {
    if cluster.read(setting).means(to) {
        return Ok(());
    }
    // A service is of no use while it starts or stops.
    let wait = |cluster: &mut LiveCluster, time| cluster.simulate(|simulation| simulation.wait(time));
    wait(cluster, if *to == Value::RUNNING { SERVICE_TIME } else { COMMAND_TIME });
    cluster.write(setting, to)?;
    if *to == Value::STOPPED {
        wait(cluster, SERVICE_TIME);
    }
    settle(cluster);
    let found = cluster.read(setting);
    if found.means(to) { Ok(()) } else { Err(Refusal(format!("{setting} should be {to}, but is {found}"))) }
}

impl Change {
    pub(super) fn redo(&self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        if self.tie == Tie::Removal { Ok(()) } else { make(cluster, &self.setting, &self.to) }
    }

    pub(super) fn undo(&self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        if self.tie == Tie::Creation { Ok(()) } else { make(cluster, &self.setting, &self.from) }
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
            self.title += &format!(", and with it {}", list(others, "and"));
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
