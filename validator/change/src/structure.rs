//! Adds and removes nodes, roles, resources and the witness.

use std::sync::Arc;

use callboard_check::document::keys::{ChangedBy, Key, StringKind, ValueType};
use callboard_check::words::names::{folded, same_name};
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::resource::MaintenanceMode;
use callboard_sim::model::scenario::{Action, ResumeFailback, StartKind, StopKind};
use callboard_sim::model::version::WindowsVersion;
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::{AVAILABLE_STORAGE, CORE_ROLE, ClusterDescription, Kind};
use super::object::{ClusterObject, json_table, text_or_empty};
use super::setting::{Setting, Value, Witness};
use super::write::value_to_json;

/// The name that an English Windows gives the resource with the cluster's name.
const CLUSTER_NAME_RESOURCE: &str = "Cluster Name";

impl LiveCluster {
    pub(super) fn run_action_until_stable(&mut self, action: &Action) -> Result<(), Refusal> {
        self.start_action(action)?;
        self.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
        Ok(())
    }

    pub(super) fn set_node_state(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
        let Ok(node) = self.node(name) else {
            return if *to == Value::None { Ok(()) } else { self.add_node(name) };
        };
        let action = match to {
            Value::None => return self.change_atomically(|cluster| cluster.evict_node(name)),
            _ if *to == Value::DOWN => Action::NodeStop { node, how: StopKind::ClusterService },
            _ if !self.simulation.world().is_alive(node) => {
                Action::NodeStart { node, how: StartKind::Normal }
            }
            _ if *to == Value::PAUSED => Action::Drain { node, to: None, force: false },
            _ => Action::Resume { node, failback: Some(ResumeFailback::No) },
        };
        self.start_action(&action)
    }

    /// Adds a node to the cluster. It is copied from the spare node of that name if there is one, and
    /// otherwise from the cluster's first node.
    fn add_node(&mut self, name: &str) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        let first = self.estate().cluster.nodes.as_slice()[0].name.as_str();
        let (source, template) =
            if self.spare.has(Kind::Node, name) { (&self.spare, name) } else { (&self.description, first) };
        let mut node = source.object(Kind::Node, template).cloned().unwrap_or_default();
        let stated = node.estate_table[Key::NodeWindowsServer].as_str().and_then(WindowsVersion::named);
        if let Some(release) = node.metadata.windows_before_eviction.take().or(stated) {
            self.require_admitted(release)?;
            let differs = release != self.estate().cluster.windows;
            node.estate_table[Key::NodeWindowsServer] = json!(differs.then(|| release.name()));
        }
        let is_free =
            |number: &u64| self.estate().cluster.nodes.iter().all(|other| u64::from(other.number) != *number);
        node.metadata.node_id = node.metadata.node_id.into_iter().chain(1..).find(is_free);
        if !node.estate_table[Key::NodeId].is_null() {
            node.estate_table[Key::NodeId] = json!(node.metadata.node_id);
        }
        (
            node.estate_table[Key::NodeName],
            node.estate_table[Key::NodeState],
            node.estate_table[Key::NodeWeight],
        ) = (json!(name), Json::Null, Json::Null);
        for network in next.names(Kind::Network) {
            let is_attached = match &node.metadata.networks_before_eviction {
                Some(earlier) => earlier.contains(&network),
                None => {
                    !source.has_explicit_value(&network, Key::NetworkNodes)
                        || source
                            .text_values(&network, Key::NetworkNodes)
                            .iter()
                            .any(|member| same_name(member, template))
                }
            };
            match &mut next.table_mut(Kind::Network, &network)[Key::NetworkNodes] {
                Json::Array(members) if is_attached => members.push(json!(name)),
                all @ Json::Null if !is_attached => *all = json!(self.description.names(Kind::Node)),
                _ => {}
            }
        }
        next.registries.extend(
            source.registries.get(&folded(template)).map(|registry| (folded(name), Arc::clone(registry))),
        );
        next.insert_object(Kind::Node, node);
        self.commit_description(next)
    }

    fn evict_node(&mut self, name: &str) -> Result<(), Refusal> {
        let node = self.node(name)?;
        if let Some(stranded) =
            self.estate().resources.iter().find(|resource| resource.possible_owners.iter().eq([node]))
        {
            return Err(Refusal(format!("{name} is the only possible owner of {}", stranded.name)));
        }
        if self.simulation.world().is_alive(node) {
            self.run_action_until_stable(&Action::NodeStop { node, how: StopKind::ClusterService })?;
        }
        let mut next = self.snapshot();
        let mut machine = next.remove_object(Kind::Node, name);
        let networks = self.estate().cluster.networks.iter().filter(|network| network.nodes.contains(node));
        machine.metadata.networks_before_eviction =
            Some(networks.map(|network| network.name.clone()).collect());
        machine.metadata.windows_before_eviction = Some(self.estate().cluster.nodes[node].windows);
        let is_evicted_node = |reference: &Json| {
            same_name(text_or_empty(reference), name) || *reference == json!(machine.metadata.node_id)
        };
        let names_node = |key: &Key| {
            key.row().value_type == ValueType::NodeId
                || key.row().value_type.string_kind() == Some(StringKind::Node)
        };
        for kind in [Kind::Cluster, Kind::Network, Kind::Role, Kind::Resource] {
            let holders = next.names(kind);
            for (key, holder) in
                kind.keys().filter(names_node).flat_map(|key| holders.iter().map(move |holder| (key, holder)))
            {
                match &mut next.table_mut(kind, holder)[key] {
                    Json::Array(nodes) => nodes.retain(|reference| !is_evicted_node(reference)),
                    reference if is_evicted_node(reference) => *reference = Json::Null,
                    _ => {}
                }
            }
        }
        let spare = Arc::make_mut(&mut self.spare);
        spare.registries.extend(next.registries.remove_entry(&folded(name)));
        spare.insert_object(Kind::Node, machine);
        self.commit_description(next)
    }

    pub(super) fn set_object_exists(&mut self, kind: Kind, name: &str, exists: bool) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        match (exists, self.spare.object(kind, name)) {
            (true, None) => next.add_empty_object(kind, name),
            (true, Some(spare)) => next.insert_object(kind, spare.clone()),
            (false, _) => {
                let removed = next.remove_object(kind, name);
                self.commit_description(next)?;
                Arc::make_mut(&mut self.spare).insert_object(kind, removed);
                return Ok(());
            }
        }
        self.commit_description(next)
    }

    pub(super) fn set_role_exists(&mut self, name: &str, exists: bool) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        if exists {
            if next.has(Kind::Role, name) {
                return Err(Refusal(format!("the role {name} already exists")));
            }
            next.add_empty_object(Kind::Role, name);
        } else {
            if !self.estate().groups[self.role(name)?].resources.is_empty() {
                return Err(Refusal(format!("the role {name} still has resources")));
            }
            next.remove_object(Kind::Role, name);
        }
        self.commit_description(next)
    }

    pub(super) fn add_move_or_remove_resource(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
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
            (Ok(resource), _) if self.cluster_name_resource() == Some(resource) => Err(Refusal(format!(
                "{name} is the cluster's own name, a core resource that Windows does not remove (error 5026)"
            ))),
            (resource, _) => self.change_atomically(|cluster| {
                cluster.run_action_until_stable(&Action::OfflineResource(resource?))?;
                let mut next = cluster.snapshot();
                Arc::make_mut(&mut cluster.spare)
                    .insert_object(Kind::Resource, remove_resource(&mut next, name));
                cluster.commit_description(next)
            }),
        }
    }

    /// Returns the core resource that holds the cluster's name. The core role can have other names besides it.
    #[doc(hidden)]
    pub fn cluster_name_resource(&self) -> Option<ResourceId> {
        let (estate, described) = (self.estate(), self.description());
        let names = estate.resources.pairs().filter(|(_, one)| {
            let kind = ResourceType::named(described.type_of(&one.name));
            estate.groups[one.group].core
                && matches!(kind, ResourceType::NetworkName | ResourceType::DistributedNetworkName)
                && !described.metadata(Kind::Resource, &one.name).was_added
        });
        let has_other_dns_name = |name: &str| {
            let dns_name = described.text_value(name, Key::DnsName).unwrap_or(name);
            !described.text_value("", Key::ClusterName).is_some_and(|cluster| same_name(cluster, dns_name))
        };
        let rank = |name: &str| (!same_name(name, CLUSTER_NAME_RESOURCE), has_other_dns_name(name));
        names.min_by_key(|(_, one)| rank(&one.name)).map(|(id, _)| id)
    }

    fn add_resource(&mut self, name: &str, kind: &str, role: &str) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        let mut resource = ClusterObject::new(json_table([
            (Key::ResourceName, json!(name)),
            (Key::Type, json!(kind)),
            (Key::OwnerGroup, json!(self.resolve_or_add_role(&mut next, role)?)),
            (Key::ResourceState, json!("Offline")),
        ]));
        resource.metadata.was_added = true;
        if let Some(spare) =
            self.spare.object(Kind::Resource, name).filter(|_| same_name(self.spare.type_of(name), kind))
        {
            let kept = [ChangedBy::Nobody, ChangedBy::Administrator]
                .into_iter()
                .flat_map(|who| Kind::Resource.keys_changed_by(who));
            // A disk that was taken out of the cluster still has its files.
            let contents =
                [Key::DiskFiles, Key::DiskFolders].into_iter().filter(|_| spare.metadata.was_removed);
            for key in kept.chain(contents) {
                resource.estate_table[key] = spare.estate_table[key].clone();
            }
            resource.metadata.new_folders.clone_from(&spare.metadata.new_folders);
        }
        next.insert_object(Kind::Resource, resource);
        self.commit_description(next)
    }

    /// Returns the exact name of a role. Adds one of the two built-in roles to the description if it is
    /// missing.
    fn resolve_or_add_role(&self, next: &mut ClusterDescription, role: &str) -> Result<String, Refusal> {
        match (self.role(role), [CORE_ROLE, AVAILABLE_STORAGE].into_iter().find(|name| same_name(name, role)))
        {
            (Err(_), Some(name)) => {
                next.add_empty_object(Kind::Role, name);
                next.metadata_mut(Kind::Role, name).is_omitted_while_empty = name == AVAILABLE_STORAGE;
                Ok(name.to_owned())
            }
            (role, _) => Ok(self.estate().groups[role?].name.clone()),
        }
    }

    /// Moves a resource to another role, with all resources connected to it by dependencies
    /// (`wsfc:W-GRP-06`).
    fn move_resource(&mut self, resource: ResourceId, role: &str) -> Result<(), Refusal> {
        let (estate, mut next) = (self.estate(), self.snapshot());
        let (from, to) = (
            &estate.groups[estate.resources[resource].group].name,
            self.resolve_or_add_role(&mut next, role)?,
        );
        let may_run = self.owner(from) == self.owner(&to)
            || same_name(from, AVAILABLE_STORAGE)
            || same_name(&to, AVAILABLE_STORAGE);
        let mut connected = vec![resource];
        while let Some(member) = connected.pop().map(|id| &estate.resources[id]) {
            if next.role_of(&member.name) == to {
                continue;
            }
            if !may_run && self.read(&Setting::State(member.name.clone())) != Value::OFFLINE {
                return Err(Refusal(format!(
                    "{} is online, and the roles {from} and {to} are on different nodes (error 5019)",
                    member.name
                )));
            }
            next.set_value(&member.name, Key::OwnerGroup, json!(to));
            connected.extend(member.depends_on.providers().chain(member.dependents.iter().copied()));
        }
        self.commit_description(next)
    }

    /// Changes the witness as `Set-ClusterQuorum` does: creates or removes a share resource, and moves a disk
    /// from or to Available Storage.
    pub(super) fn set_witness(&mut self, to: &Value) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        match (self.read(&Setting::Witness), to) {
            (Value::Witness(Witness::Share(_), old), Value::Witness(Witness::Share(_), new))
                if same_name(&old, new) => {}
            (Value::Witness(Witness::Disk | Witness::DiskOnly, disk), _) => {
                let role = self.resolve_or_add_role(&mut next, AVAILABLE_STORAGE)?;
                next.set_value(&disk, Key::OwnerGroup, json!(role));
            }
            (Value::Witness(_, old), _) => drop(remove_resource(&mut next, &old)),
            _ => {}
        }
        let (quorum_type, resource) = match to {
            Value::Witness(witness, name) => {
                (self.add_witness_resource(&mut next, witness, name)?, json!(name))
            }
            _ => ("NodeMajority", Json::Null),
        };
        if quorum_type == "DiskOnly" || next.has_explicit_value("", Key::QuorumType) {
            next.set_value("", Key::QuorumType, json!(quorum_type));
        }
        next.set_and_mark_known("", Key::QuorumResource, resource);
        self.commit_description(next)
    }

    /// Puts the witness resource into the core role, and returns the matching quorum type.
    fn add_witness_resource(
        &self,
        next: &mut ClusterDescription,
        witness: &Witness,
        name: &str,
    ) -> Result<&'static str, Refusal> {
        let (quorum_type, kind) = match witness {
            Witness::Disk => ("NodeAndDiskMajority", ResourceType::PhysicalDisk.name()),
            Witness::DiskOnly => ("DiskOnly", ResourceType::PhysicalDisk.name()),
            Witness::Share(_) => ("NodeAndFileShareMajority", ResourceType::FileShareWitness.name()),
            Witness::Cloud => ("NodeAndCloudMajority", ResourceType::CloudWitness.name()),
        };
        if next.has(Kind::Resource, name) && next.type_of(name) != kind {
            return Err(Refusal(format!("the resource {name} is no {kind}")));
        }
        if matches!(witness, Witness::Disk | Witness::DiskOnly)
            && self.read(&Setting::State(name.to_owned())) != Value::ONLINE
        {
            return Err(Refusal(format!("the disk {name} is not online")));
        }
        let is_in_maintenance = |id| self.estate().resources[id].maintenance_mode != MaintenanceMode::Off;
        if self.resource(name).is_ok_and(is_in_maintenance) {
            return Err(Refusal(format!("the disk {name} is in maintenance mode (error 5023)")));
        }
        if !next.has(Kind::Resource, name) {
            next.add_empty_object(Kind::Resource, name);
            next.set_value(name, Key::Type, json!(kind));
        }
        let role = self.resolve_or_add_role(next, CORE_ROLE)?;
        next.set_value(name, Key::OwnerGroup, json!(role));
        if let Witness::Share(path) = witness {
            // `Set-ClusterQuorum` brings the resource online with its new share.
            if next.text_value(name, Key::SharePath) != path.as_deref() {
                next.set_value(name, Key::ResourceState, Json::Null);
                next.set_value(name, Key::ResourcePersistentState, Json::Null);
            }
            next.set_and_mark_known(name, Key::SharePath, json!(path));
        }
        Ok(quorum_type)
    }
}

/// Removes a resource, its checkpoints, and all dependencies on it.
pub(super) fn remove_resource(next: &mut ClusterDescription, name: &str) -> ClusterObject {
    for other in next.names(Kind::Resource) {
        let mut parts = next.dependencies(&other);
        if parts.iter().flatten().any(|provider| same_name(provider, name)) {
            parts
                .iter_mut()
                .for_each(|alternatives| alternatives.retain(|provider| !same_name(provider, name)));
            parts.retain(|alternatives| !alternatives.is_empty());
            next.set_value(&other, Key::DependsOn, value_to_json(&Value::Dependencies(parts)));
        }
    }
    next.checkpoints.retain(|checkpoint| !same_name(&checkpoint.resource, name));
    let mut removed = next.remove_object(Kind::Resource, name);
    removed.metadata.was_removed = true;
    removed
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use callboard_check::source::files::MemoryFiles;

    #[test]
    fn a_refused_eviction_changes_nothing() {
        let estate = "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]\n";
        let files = MemoryFiles([("a.toml".to_owned(), estate.as_bytes().to_vec())].into());
        let description = ClusterDescription::read(&files, "a.toml").unwrap();
        let mut cluster = LiveCluster::new(description, ClusterDescription::default()).unwrap();
        // An invalid value makes the last step fail, after the node was stopped.
        Arc::make_mut(&mut cluster.description).set_value("N1", Key::NodeWeight, json!("heavy"));
        let node = Setting::Node("N3".to_owned());
        assert!(cluster.write(&node, &Value::None).is_err());
        assert!(!cluster.addable_objects().has(Kind::Node, "N3"));
        assert_eq!(cluster.read(&node), Value::UP);
    }
}
