//! Adds and removes nodes, roles, resources and the witness.

use std::sync::Arc;

use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::scenario::{Action, ResumeFailback, StartKind, StopKind};
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::{AVAILABLE_STORAGE, CORE_ROLE, Description, Kind};
use super::object::{ClusterObject, table, text};
use super::setting::{Setting, Value, Witness};
use super::write::json_of;
use crate::document::keys::{ChangedBy, Form, Key, Meaning};
use crate::words::names::{folded, same_name};

impl LiveCluster {
    fn order_and_settle(&mut self, action: &Action) -> Result<(), Refusal> {
        self.order(action)?;
        self.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
        Ok(())
    }

    pub(super) fn set_node(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
        let Ok(node) = self.node(name) else {
            return if *to == Value::None { Ok(()) } else { self.add_node(name) };
        };
        let action = match to {
            Value::None => return self.evict(name),
            _ if *to == Value::DOWN => Action::NodeStop { node, how: StopKind::ClusterService },
            _ if !self.simulation.world().is_alive(node) => {
                Action::NodeStart { node, how: StartKind::Normal }
            }
            _ if *to == Value::PAUSED => Action::Drain { node, to: None, force: false },
            _ => Action::Resume { node, failback: Some(ResumeFailback::No) },
        };
        self.order(&action)
    }

    /// Adds a node. If there is no spare of that name, it is assumed to be set up like the first node.
    fn add_node(&mut self, name: &str) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        let first = self.estate().cluster.nodes.as_slice()[0].name.as_str();
        let (source, like) =
            if self.spare.has(Kind::Node, name) { (&self.spare, name) } else { (&self.description, first) };
        let mut node = source.object(Kind::Node, like).cloned().unwrap_or_default();
        let is_free =
            |number: &u64| self.estate().cluster.nodes.iter().all(|other| u64::from(other.number) != *number);
        node.notes.node_id = node.notes.node_id.into_iter().chain(1..).find(is_free);
        if !node.keys[Key::NodeId].is_null() {
            node.keys[Key::NodeId] = json!(node.notes.node_id);
        }
        (node.keys[Key::NodeName], node.keys[Key::NodeState], node.keys[Key::NodeWeight]) =
            (json!(name), Json::Null, Json::Null);
        for network in next.names(Kind::Network) {
            let is_attached = match &node.notes.networks {
                Some(earlier) => earlier.contains(&network),
                None => {
                    !source.states(&network, Key::NetworkNodes)
                        || source.texts(&network, Key::NetworkNodes).iter().any(|one| same_name(one, like))
                }
            };
            match &mut next.edit(Kind::Network, &network)[Key::NetworkNodes] {
                Json::Array(members) if is_attached => members.push(json!(name)),
                all @ Json::Null if !is_attached => *all = json!(self.description.names(Kind::Node)),
                _ => {}
            }
        }
        next.registries.extend(
            source.registries.get(&folded(like)).map(|registry| (folded(name), Arc::clone(registry))),
        );
        next.insert(Kind::Node, node);
        self.commit(next)
    }

    fn evict(&mut self, name: &str) -> Result<(), Refusal> {
        let node = self.node(name)?;
        if let Some(tied) =
            self.estate().resources.iter().find(|resource| resource.possible_owners.iter().eq([node]))
        {
            return Err(Refusal(format!("{name} is the only possible owner of {}", tied.name)));
        }
        if self.simulation.world().is_alive(node) {
            self.order_and_settle(&Action::NodeStop { node, how: StopKind::ClusterService })?;
        }
        let mut next = self.snapshot();
        let mut machine = next.remove(Kind::Node, name);
        let networks = self.estate().cluster.networks.iter().filter(|network| network.nodes.contains(node));
        machine.notes.networks = Some(networks.map(|network| network.name.clone()).collect());
        let is_meant = |one: &Json| same_name(text(one), name) || *one == json!(machine.notes.node_id);
        let names_node =
            |key: &Key| key.row().form == Form::NodeId || key.row().form.meaning() == Some(Meaning::Node);
        for kind in [Kind::Cluster, Kind::Network, Kind::Role, Kind::Resource] {
            let holders = next.names(kind);
            for (key, holder) in
                kind.keys().filter(names_node).flat_map(|key| holders.iter().map(move |holder| (key, holder)))
            {
                match &mut next.edit(kind, holder)[key] {
                    Json::Array(nodes) => nodes.retain(|one| !is_meant(one)),
                    one if is_meant(one) => *one = Json::Null,
                    _ => {}
                }
            }
        }
        let spare = Arc::make_mut(&mut self.spare);
        spare.registries.extend(next.registries.remove_entry(&folded(name)));
        spare.insert(Kind::Node, machine);
        self.commit(next)
    }

    pub(super) fn set_presence(&mut self, kind: Kind, name: &str, exists: bool) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        match (exists, self.spare.object(kind, name)) {
            (true, None) => next.add(kind, name),
            (true, Some(spare)) => next.insert(kind, spare.clone()),
            (false, _) => Arc::make_mut(&mut self.spare).insert(kind, next.remove(kind, name)),
        }
        self.commit(next)
    }

    pub(super) fn set_role(&mut self, name: &str, exists: bool) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        if exists {
            if next.has(Kind::Role, name) {
                return Err(Refusal(format!("the role {name} already exists")));
            }
            next.add(Kind::Role, name);
        } else {
            if !self.estate().groups[self.role(name)?].resources.is_empty() {
                return Err(Refusal(format!("the role {name} still has resources")));
            }
            next.remove(Kind::Role, name);
        }
        self.commit(next)
    }

    pub(super) fn set_resource(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
        if matches!(self.read(&Setting::Witness), Value::Witness(_, witness) if same_name(&witness, name)) {
            return Err(Refusal(format!("{name} is the witness")));
        }
        match (self.resource(name), to) {
            (Err(_), Value::Resource { kind, role }) => self.add_resource(name, kind, role),
            (Ok(resource), Value::Resource { kind, role })
                if same_name(kind, self.description.type_of(name)) =>
            {
                self.move_resource(resource, role)
            }
            (Ok(_), Value::Resource { .. }) => Err(Refusal(format!("the resource {name} already exists"))),
            (resource, _) => {
                self.order_and_settle(&Action::OfflineResource(resource?))?;
                let mut next = self.snapshot();
                Arc::make_mut(&mut self.spare).insert(Kind::Resource, remove_resource(&mut next, name));
                self.commit(next)
            }
        }
    }

    fn add_resource(&mut self, name: &str, kind: &str, role: &str) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        let mut resource = ClusterObject::new(table([
            (Key::ResourceName, json!(name)),
            (Key::Type, json!(kind)),
            (Key::OwnerGroup, json!(self.role_for_resource(&mut next, role)?)),
            (Key::ResourceState, json!("Offline")),
        ]));
        if let Some(spare) =
            self.spare.object(Kind::Resource, name).filter(|_| same_name(self.spare.type_of(name), kind))
        {
            let kept = [ChangedBy::Nobody, ChangedBy::Person]
                .into_iter()
                .flat_map(|who| Kind::Resource.keys_changed_by(who));
            // A disk that was taken out of the cluster still has its files.
            let contents = [Key::DiskFiles, Key::DiskFolders].into_iter().filter(|_| spare.notes.was_removed);
            for key in kept.chain(contents) {
                resource.keys[key] = spare.keys[key].clone();
            }
            resource.notes.new_folders.clone_from(&spare.notes.new_folders);
        }
        next.insert(Kind::Resource, resource);
        self.commit(next)
    }

    /// Returns the exact name of a role. Adds one of the two built-in roles to the description if it is
    /// missing.
    fn role_for_resource(&self, next: &mut Description, role: &str) -> Result<String, Refusal> {
        match (self.role(role), [CORE_ROLE, AVAILABLE_STORAGE].into_iter().find(|name| same_name(name, role)))
        {
            (Err(_), Some(name)) => {
                next.add(Kind::Role, name);
                next.notes_mut(Kind::Role, name).is_implied = name == AVAILABLE_STORAGE;
                Ok(name.to_owned())
            }
            (role, _) => Ok(self.estate().groups[role?].name.clone()),
        }
    }

    /// Moves a resource to another role, with all resources connected to it by dependencies
    /// (`wsfc:W-GRP-06`).
    fn move_resource(&mut self, resource: ResourceId, role: &str) -> Result<(), Refusal> {
        let (estate, mut next) = (self.estate(), self.snapshot());
        let (from, to) =
            (&estate.groups[estate.resources[resource].group].name, self.role_for_resource(&mut next, role)?);
        let may_run = self.owner(from) == self.owner(&to)
            || same_name(from, AVAILABLE_STORAGE)
            || same_name(&to, AVAILABLE_STORAGE);
        let mut connected = vec![resource];
        while let Some(one) = connected.pop().map(|id| &estate.resources[id]) {
            if next.role_of(&one.name) == to {
                continue;
            }
            if !may_run && self.read(&Setting::State(one.name.clone())) != Value::OFFLINE {
                return Err(Refusal(format!(
                    "{} is online, and the roles {from} and {to} are on different nodes (error 5019)",
                    one.name
                )));
            }
            next.put(&one.name, Key::OwnerGroup, json!(to));
            connected.extend(one.depends_on.providers().chain(one.dependents.iter().copied()));
        }
        self.commit(next)
    }

    /// Changes the witness as `Set-ClusterQuorum` does: creates or removes a share resource, and moves a disk
    /// from or to Available Storage.
    pub(super) fn set_witness(&mut self, to: &Value) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        match (self.read(&Setting::Witness), to) {
            (Value::Witness(Witness::Share(_), old), Value::Witness(Witness::Share(_), new))
                if same_name(&old, new) => {}
            (Value::Witness(Witness::Disk | Witness::DiskOnly, disk), _) => {
                let role = self.role_for_resource(&mut next, AVAILABLE_STORAGE)?;
                next.put(&disk, Key::OwnerGroup, json!(role));
            }
            (Value::Witness(_, old), _) => drop(remove_resource(&mut next, &old)),
            _ => {}
        }
        let (quorum_type, resource) = match to {
            Value::Witness(witness, name) => (self.place_witness(&mut next, witness, name)?, json!(name)),
            _ => ("NodeMajority", Json::Null),
        };
        if quorum_type == "DiskOnly" || next.states("", Key::QuorumType) {
            next.put("", Key::QuorumType, json!(quorum_type));
        }
        next.state("", Key::QuorumResource, resource);
        self.commit(next)
    }

    /// Puts the witness resource into the core role, and returns the matching quorum type.
    fn place_witness(
        &self,
        next: &mut Description,
        witness: &Witness,
        name: &str,
    ) -> Result<&'static str, Refusal> {
        let (quorum_type, kind) = match witness {
            Witness::Disk => ("NodeAndDiskMajority", "Physical Disk"),
            Witness::DiskOnly => ("DiskOnly", "Physical Disk"),
            Witness::Share(_) => ("NodeAndFileShareMajority", "File Share Witness"),
            Witness::Cloud => ("NodeAndCloudMajority", "Cloud Witness"),
        };
        if next.has(Kind::Resource, name) && next.type_of(name) != kind {
            return Err(Refusal(format!("the resource {name} is no {kind}")));
        }
        if matches!(witness, Witness::Disk | Witness::DiskOnly)
            && self.read(&Setting::State(name.to_owned())) != Value::ONLINE
        {
            return Err(Refusal(format!("the disk {name} is not online")));
        }
        if !next.has(Kind::Resource, name) {
            next.add(Kind::Resource, name);
            next.put(name, Key::Type, json!(kind));
        }
        let role = self.role_for_resource(next, CORE_ROLE)?;
        next.put(name, Key::OwnerGroup, json!(role));
        if let Witness::Share(path) = witness {
            // `Set-ClusterQuorum` brings the resource online with its new share.
            if next.text(name, Key::SharePath) != path.as_deref() {
                next.put(name, Key::ResourceState, Json::Null);
                next.put(name, Key::ResourcePersistentState, Json::Null);
            }
            next.state(name, Key::SharePath, json!(path));
        }
        Ok(quorum_type)
    }
}

/// Removes a resource, its checkpoints, and all dependencies on it.
fn remove_resource(next: &mut Description, name: &str) -> ClusterObject {
    for other in next.names(Kind::Resource) {
        let mut parts = next.dependencies(&other);
        if parts.iter().flatten().any(|provider| same_name(provider, name)) {
            parts.iter_mut().for_each(|any| any.retain(|provider| !same_name(provider, name)));
            parts.retain(|any| !any.is_empty());
            next.put(&other, Key::DependsOn, json_of(&Value::Dependencies(parts)));
        }
    }
    next.checkpoints.retain(|checkpoint| !same_name(&checkpoint.resource, name));
    let mut removed = next.remove(Kind::Resource, name);
    removed.notes.was_removed = true;
    removed
}
