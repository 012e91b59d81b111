//! Keeps an editable cluster description and its running simulation in sync.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use callboard_check::document::keys::{ChangedBy, Key};
use callboard_check::finding::Severity;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::decisions::placement::possible_owners;
use callboard_sim::live::Simulation;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{DataId, EntryId, GroupId, Id, NodeId, ResourceId, ServiceId};
use callboard_sim::model::time::SimTime;
use callboard_sim::world::reason::Reason;
use serde_json::{Value as Json, json};

use super::cloud::CloudNeed;
use super::deferred_modes::DeferredModes;
use super::description::{ClusterDescription, Kind};
use super::manual::ManualTaskStatuses;
use super::object::{ObjectMetadata, UnsimulatedState, list_items, list_items_mut, text_or_empty};
use super::registry::{Registry, RegistryData};
use super::server_objects::DeferredLogins;
use super::setting::{Setting, Value};
use super::unread::is_search_record;

/// The error message with which the simulated cluster rejects a command.
#[derive(Debug, Clone, PartialEq)]
pub struct Refusal(pub String);

impl From<Reason> for Refusal {
    fn from(reason: Reason) -> Self {
        Refusal(reason.to_string())
    }
}

impl From<String> for Refusal {
    fn from(why: String) -> Self {
        Refusal(why)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Refusal {}

/// A simulated cluster with [`read`](LiveCluster::read) and [`write`](LiveCluster::write). A clone is cheap.
#[derive(Debug, Clone)]
pub struct LiveCluster {
    pub(super) description: Arc<ClusterDescription>,
    pub(super) simulation: Simulation,
    /// Nodes and resources outside the cluster, which serve as templates when objects of those names are
    /// added.
    pub(super) spare: Arc<ClusterDescription>,
    /// The registry keys whose checkpoints stopped saving because the key was deleted, each with the time at
    /// which the checkpoint's resource came online.
    pub(super) stalled_checkpoints: Vec<(String, SimTime)>,
    pub(super) manual_work: ManualTaskStatuses,
    /// The databases that secondaries keep in the state RESTORING since they left a group, as folded names of
    /// instance and database.
    pub(super) old_copies: BTreeSet<(String, String)>,
    /// What a person has added in the cloud network, and no estate states.
    pub(super) cloud_additions: Vec<CloudNeed>,
    pub(super) deferred_logins: DeferredLogins,
    pub(super) deferred_modes: DeferredModes,
    pub(super) index_by_name: Arc<BTreeMap<(Kind, String), usize>>,
}

fn build_model(description: &ClusterDescription) -> Result<Estate, Refusal> {
    let report = super::last_model::build(description);
    let mut errors: Vec<_> =
        report.findings.iter().filter(|finding| finding.severity == Severity::Error).collect();
    errors.retain(|finding| finding.code.starts_with("SYN") || ["CLU001", "CLU011"].contains(&finding.code));
    let why = errors.first().map(|finding| {
        [Some(finding.message.as_str()), finding.help.as_deref()]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join("; ")
    });
    report
        .estate
        .map(|estate| *estate)
        .ok_or_else(|| Refusal(why.unwrap_or_else(|| "the cluster would be invalid".to_owned())))
}

fn build_name_index(estate: &Estate) -> Arc<BTreeMap<(Kind, String), usize>> {
    let mut index = BTreeMap::new();
    let mut add = |kind, names: Vec<&str>| {
        for (at, name) in names.into_iter().enumerate() {
            index.insert((kind, folded(name)), at);
        }
    };
    add(Kind::Node, estate.cluster.nodes.iter().map(|object| &*object.name).collect());
    add(Kind::Role, estate.groups.iter().map(|object| &*object.name).collect());
    add(Kind::Resource, estate.resources.iter().map(|object| &*object.name).collect());
    Arc::new(index)
}

impl LiveCluster {
    /// Starts simulating the cluster in `description`. A node or resource that is added later is copied from
    /// `spare`, if that describes one of the same name.
    pub fn new(
        mut description: ClusterDescription,
        spare: ClusterDescription,
    ) -> Result<LiveCluster, Refusal> {
        description.file_contents.extend(spare.file_contents.clone());
        let estate = build_model(&description)?;
        let mut cluster = LiveCluster {
            index_by_name: build_name_index(&estate),
            manual_work: ManualTaskStatuses::new(&estate),
            simulation: Simulation::new(estate),
            spare: Arc::new(spare.with_releases_stated_for(&description)),
            description: Arc::new(description),
            stalled_checkpoints: Vec::new(),
            deferred_logins: DeferredLogins::default(),
            deferred_modes: DeferredModes::default(),
            old_copies: BTreeSet::new(),
            cloud_additions: Vec::new(),
        };
        cluster.copy_registries_from_simulation();
        Ok(cluster)
    }

    /// Returns the configuration. Its states and owner nodes date from the last change;
    /// [`LiveCluster::snapshot`] has the current ones.
    pub fn description(&self) -> &ClusterDescription {
        &self.description
    }

    /// Returns the nodes and resources that are outside the cluster and can be added.
    pub fn addable_objects(&self) -> &ClusterDescription {
        &self.spare
    }

    /// Returns the running simulation, for reading its state.
    pub fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    /// Returns the simulator's model of the current configuration.
    pub fn estate(&self) -> &Estate {
        self.simulation.estate()
    }

    /// Runs `act` on the simulation, for example to inject a fault or advance time, and syncs registry
    /// changes back.
    pub fn simulate<T>(&mut self, act: impl FnOnce(&mut Simulation) -> T) -> T {
        let before = self.simulation.transitions();
        let result = act(&mut self.simulation);
        if self.simulation.transitions() != before {
            self.copy_registries_from_simulation();
        }
        result
    }

    /// Returns the Windows state of an object that commands can set but that the simulation ignores, for
    /// modification.
    pub fn unsimulated_state_mut(
        &mut self,
        kind: Kind,
        name: &str,
    ) -> Result<&mut UnsimulatedState, Refusal> {
        self.require_object(kind, name)?;
        Ok(&mut self.metadata_mut(kind, name).unsimulated_state)
    }

    pub(super) fn metadata_mut(&mut self, kind: Kind, name: &str) -> &mut ObjectMetadata {
        Arc::make_mut(&mut self.description).metadata_mut(kind, name)
    }

    pub(super) fn require_object(&self, kind: Kind, name: &str) -> Result<(), Refusal> {
        self.description
            .has(kind, name)
            .then_some(())
            .ok_or_else(|| Refusal(format!("there is no {} {name}", kind.display_name())))
    }

    fn find_object_index(&self, kind: Kind, name: &str) -> Result<usize, Refusal> {
        self.index_by_name
            .get(&(kind, folded(name)))
            .copied()
            .ok_or_else(|| Refusal(format!("there is no {} {name}", kind.display_name())))
    }

    /// Finds the id of a node by name.
    pub fn node(&self, name: &str) -> Result<NodeId, Refusal> {
        self.find_object_index(Kind::Node, name).map(Id::from_index)
    }

    /// Finds the id of a role by name.
    pub fn role(&self, name: &str) -> Result<GroupId, Refusal> {
        self.find_object_index(Kind::Role, name).map(Id::from_index)
    }

    /// Finds the id of a resource by name.
    pub fn resource(&self, name: &str) -> Result<ResourceId, Refusal> {
        self.find_object_index(Kind::Resource, name).map(Id::from_index)
    }

    /// Finds the id of a service on a node by name.
    pub fn service(&self, node: &str, name: &str) -> Result<ServiceId, Refusal> {
        self.estate()
            .services_on(self.node(node)?)
            .find(|service| same_name(&self.estate().services[*service].name, name))
            .ok_or_else(|| Refusal(format!("the service {name} is not installed on {node}")))
    }

    /// Returns the name of the node that owns a role.
    pub fn owner(&self, role: &str) -> Option<&str> {
        Some(&self.estate().cluster.nodes[self.simulation.world().groups[self.role(role).ok()?].owner].name)
    }

    /// Returns whether [`LiveCluster::with_owner_nodes_from`] can change anything.
    #[doc(hidden)]
    pub fn needs_placement(&self) -> bool {
        let estate = self.estate();
        estate.groups.iter().any(|role| !self.description.has_explicit_value(&role.name, Key::OwnerNode))
            || estate.resources.iter().any(|resource| !resource.starts_online)
    }

    /// Returns a copy in which each role without a stated owner runs on the same node as in `other`, or else
    /// on its first possible owner. [`ClusterDescription::has_assumed_owner`] identifies those roles.
    pub fn with_owner_nodes_from(&self, other: &LiveCluster) -> Result<LiveCluster, Refusal> {
        let (estate, mut placed) = (self.estate(), ClusterDescription::clone(&self.description));
        for (id, role) in estate
            .groups
            .pairs()
            .filter(|(_, role)| !self.description.has_explicit_value(&role.name, Key::OwnerNode))
        {
            let takes_roles = |node: &NodeId| {
                let state = Setting::Node(estate.cluster.nodes[*node].name.clone());
                self.read(&state) == Value::UP
                    || self.read(&state) == Value::PAUSED && other.read(&state) == Value::PAUSED
            };
            let present = other.owner(&role.name).and_then(|node| self.node(node).ok());
            let may_own = possible_owners(estate, id);
            // A role that already runs on a node that is not a possible owner stays there.
            let was_out_of_place = other.role(&role.name).is_ok_and(|id| {
                !possible_owners(other.estate(), id).contains(other.simulation.world().groups[id].owner)
            });
            let node = present
                .filter(|node| was_out_of_place || may_own.contains(*node))
                .into_iter()
                .chain(may_own.iter())
                .find(takes_roles);
            placed.set_value(
                &role.name,
                Key::OwnerNode,
                json!(node.map(|node| &estate.cluster.nodes[node].name)),
            );
            placed.metadata_mut(Kind::Role, &role.name).has_assumed_owner = true;
        }
        self.forget_standby_states(other, &mut placed);
        LiveCluster::new(placed, ClusterDescription::clone(&self.spare))
    }

    /// An address that is offline in `other` because its role is in another subnet was only observed to be so.
    /// Once the role is in its subnet, it is meant to start. So is a new address that is a copy of such a table.
    fn forget_standby_states(&self, other: &LiveCluster, placed: &mut ClusterDescription) {
        for (id, address) in self.estate().resources.pairs().filter(|(_, one)| !one.starts_online) {
            let is_wanted = *self.description.value(&address.name, Key::ResourcePersistentState) == json!(1);
            let was_standby = match other.resource(&address.name) {
                Ok(id) => other.estate().is_standby_address(id),
                Err(_) => is_wanted && self.estate().is_alternative(id),
            };
            let owner =
                placed.text_value(placed.role_of(&address.name), Key::OwnerNode).map(|name| self.node(name));
            if was_standby && matches!(owner, Some(Ok(node)) if !self.estate().is_outside_subnet(id, node)) {
                placed.set_value(&address.name, Key::ResourceState, Json::Null);
                placed.set_value(&address.name, Key::ResourcePersistentState, Json::Null);
            }
        }
    }

    /// Copies the estate keys that are not Windows settings, such as timings, loads and clients, from
    /// `other`. The promises of both are merged.
    pub fn copy_annotations_from(&mut self, other: &ClusterDescription) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        let mut promises = list_items(next.value("", Key::Promises)).to_vec();
        for ((kind, name), source) in
            other.objects.iter().filter(|(id, _)| self.description.objects.contains_key(id))
        {
            let source = &source.estate_table;
            for key in kind
                .keys_changed_by(ChangedBy::Nobody)
                .filter(|key| !is_search_record(*key) && (!source[*key].is_null() || *key == Key::Ssis))
            {
                next.set_value(name, key, source[key].clone());
            }
            let folders = if *kind == Kind::Node { Key::NodeFolders } else { Key::DiskFolders };
            for folder in list_items(&source[folders]) {
                let own = next.table_mut(*kind, name)[folders].as_array_mut().into_iter().flatten();
                for own in own.filter(|own| {
                    same_name(text_or_empty(&own[Key::FolderPath]), text_or_empty(&folder[Key::FolderPath]))
                }) {
                    own[Key::FolderPackages] = folder[Key::FolderPackages].clone();
                }
            }
        }
        let all = list_items_mut(&mut next.table_mut(Kind::Estate, "")[Key::Promises]);
        promises.retain(|promise| !all.contains(promise));
        all.extend(promises);
        self.commit_description(next)
    }

    /// Applies a change of several steps to a copy, so that a refusal leaves the cluster as it was.
    pub(super) fn change_atomically(
        &mut self,
        change: impl FnOnce(&mut LiveCluster) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let mut changed = self.clone();
        change(&mut changed)?;
        *self = changed;
        Ok(())
    }

    /// Makes `next`, an edited copy of the cluster description, the current configuration, or fails if it is
    /// invalid.
    pub(super) fn commit_description(&mut self, mut next: ClusterDescription) -> Result<(), Refusal> {
        self.deferred_logins.apply_to(&mut next);
        let estate = build_model(&next)?;
        self.deferred_logins.clear();
        self.deferred_modes.clear();
        (self.description, self.index_by_name) = (Arc::new(next), build_name_index(&estate));
        self.simulate(|simulation| simulation.reconfigure(estate));
        self.route_addresses();
        Ok(())
    }

    /// Copies the registry values that checkpoints have saved or restored from the simulation into the
    /// cluster description. The simulation changes nothing else in the description.
    fn copy_registries_from_simulation(&mut self) {
        let (estate, world) = (self.simulation.estate(), self.simulation.world());
        let before = Arc::clone(&self.description);
        let differs = |registry: Option<&Registry>, entry: EntryId, data: Option<DataId>| {
            let entry = &estate.entries[entry];
            registry.and_then(|all| all.get(&entry.key, &entry.value)).map(|data| &data.text)
                != data.map(|data| &estate.data[data])
        };
        let copy = |to: &mut Registry, entry: EntryId, data: Option<DataId>| {
            let (entry, text) = (&estate.entries[entry], data.map(|data| &estate.data[data]));
            // The simulation stores no registry types, so the typed value is looked up among the existing
            // ones.
            let sources = before
                .registries
                .values()
                .map(|all| &**all)
                .chain(before.checkpoints.iter().filter_map(|stored| stored.saved_values.as_ref()));
            let data: Option<&RegistryData> = sources
                .filter_map(|all| all.get(&entry.key, &entry.value))
                .find(|data| Some(&data.text) == text);
            to.set_value(&entry.key, &entry.value, data.cloned());
        };
        for (id, checkpoint) in estate.checkpoints.pairs() {
            let resource = &estate.resources[checkpoint.resource].name;
            let at = before
                .checkpoints
                .iter()
                .position(|stored| stored.resource == *resource && same_name(&stored.key, &checkpoint.key));
            let Some((at, saved)) = at.zip(world.checkpoints[id].as_ref()) else { continue };
            if before.checkpoints[at].saved_values.is_none() {
                Arc::make_mut(&mut self.description).checkpoints[at].saved_values = Some(Registry::default());
            }
            for (&entry, &data) in checkpoint.covers.iter().zip(saved) {
                if differs(before.checkpoints[at].saved_values.as_ref(), entry, data) {
                    copy(
                        Arc::make_mut(&mut self.description).checkpoints[at]
                            .saved_values
                            .get_or_insert_default(),
                        entry,
                        data,
                    );
                }
                for (node, state) in estate.cluster.nodes.iter().zip(world.nodes.iter()) {
                    if differs(before.registry(&node.name), entry, state.registry[entry]) {
                        copy(
                            Arc::make_mut(&mut self.description).registry_mut(&node.name),
                            entry,
                            state.registry[entry],
                        );
                    }
                }
            }
        }
    }
}
