//! Writes the current states and owner nodes of a simulated cluster into its description.

use callboard_check::document::keys::Key;
use callboard_sim::model::ids::{GroupId, Id, NodeId, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::{agent_service_name, engine_service_name};
use callboard_sim::model::states::{NodeState, ResourceState};
use serde_json::Value as Json;

use super::cluster::LiveCluster;
use super::description::{ClusterDescription, Kind};

/// The value of a key. Most are only compared, so it borrows its text.
#[derive(Clone, Copy, PartialEq)]
enum State<'a> {
    Omitted,
    Text(&'a str),
    Flag(bool),
}

impl State<'_> {
    fn equals(self, stated: &Json) -> bool {
        match self {
            State::Omitted => stated.is_null(),
            State::Text(text) => stated.as_str() == Some(text),
            State::Flag(flag) => stated.as_u64() == Some(flag.into()),
        }
    }

    fn to_json(self) -> Json {
        match self {
            State::Omitted => Json::Null,
            State::Text(text) => text.into(),
            State::Flag(flag) => u8::from(flag).into(),
        }
    }
}

/// One object of a snapshot, with its table in the description.
struct StateWriter<'a> {
    snapshot: &'a mut ClusterDescription,
    kind: Kind,
    name: &'a str,
    stated: &'a Json,
}

impl StateWriter<'_> {
    /// Sets a key. Its default is left out unless the estate states it.
    fn set(&mut self, key: Key, value: State<'_>, default: State<'_>) {
        let stated = &self.stated[key];
        let value = if value != default || default.equals(stated) { value } else { State::Omitted };
        if !value.equals(stated) {
            self.snapshot.table_mut(self.kind, self.name)[key] = value.to_json();
        }
    }
}

impl LiveCluster {
    /// Returns a description whose initial states and owner nodes are the cluster's current ones.
    pub fn snapshot(&self) -> ClusterDescription {
        let mut snapshot = ClusterDescription::clone(&self.description);
        // Both maps are sorted alike, so one pass finds the tables of all objects.
        let mut described = self.description.objects.iter().peekable();
        for (id @ (kind, name), &index) in self.index_by_name.iter() {
            let mut object = described.next_if(|(other, _)| *other == id);
            while object.is_none() && described.next_if(|(other, _)| *other < id).is_some() {
                object = described.next_if(|(other, _)| *other == id);
            }
            let stated = object.map_or(&Json::Null, |(_, object)| &object.estate_table);
            let mut writer = StateWriter { snapshot: &mut snapshot, kind: *kind, name, stated };
            match kind {
                Kind::Node => self.write_node_state(Id::from_index(index), &mut writer),
                Kind::Role => self.write_role_state(Id::from_index(index), &mut writer),
                Kind::Resource => self.write_resource_state(Id::from_index(index), &mut writer),
                Kind::Estate | Kind::Cluster | Kind::Quorum | Kind::Network => {}
            }
        }
        self.drop_overwritten_owner_lists(&mut snapshot);
        self.deferred_modes.apply_to(&mut snapshot);
        snapshot
    }

    /// Like [`LiveCluster::snapshot`], but also records the stand-alone instances and their Agents that are stopped.
    #[doc(hidden)]
    pub fn snapshot_with_stopped_instances(&self) -> ClusterDescription {
        let estate = self.estate();
        let world = self.simulation.world();
        let mut snapshot = self.snapshot();

        let instances = estate.replicas.ids().filter_map(|id| estate.stand_alone_instance(id));
        for (node, instance) in
            instances.filter(|(node, _)| matches!(world.node_state(*node), NodeState::Up | NodeState::Paused))
        {
            let host = &estate.cluster.nodes[node].name;
            for name in [engine_service_name(instance), agent_service_name(instance)] {
                if self.service(host, &name).is_ok_and(|id| world.services[id].is_none()) {
                    snapshot.service_table(host, &name)[Key::Stopped] = true.into();
                }
            }
        }
        snapshot
    }

    fn write_node_state(&self, id: NodeId, writer: &mut StateWriter<'_>) {
        let world = self.simulation.world();
        let state = match world.node_state(id) {
            NodeState::Up => "Up",
            NodeState::Paused => "Paused",
            _ => "Down",
        };
        writer.set(Key::NodeState, State::Text(state), State::Text("Up"));
        if self.estate().cluster.nodes[id].starts_without_vote && world.votes.nodes.contains(id) {
            writer.set(Key::DynamicWeight, State::Flag(true), State::Flag(true));
        }
    }

    fn write_role_state(&self, id: GroupId, writer: &mut StateWriter<'_>) {
        let estate = self.estate();
        let world = self.simulation.world();
        let role = &world.groups[id];
        let owner = match world.node_state(role.owner) {
            NodeState::Up | NodeState::Paused => State::Text(&estate.cluster.nodes[role.owner].name),
            _ => State::Omitted,
        };
        writer.set(Key::OwnerNode, owner, State::Omitted);
        let resources = &estate.groups[id].resources;
        let runs = resources.is_empty()
            || resources.iter().any(|one| world.resources[*one].state == ResourceState::Online);
        writer.set(Key::RolePersistentState, State::Flag(role.persistent), State::Flag(runs));
    }

    fn write_resource_state(&self, id: ResourceId, writer: &mut StateWriter<'_>) {
        let estate = self.estate();
        let world = self.simulation.world();
        let resource = &estate.resources[id];
        let wanted = world.resources[id].wanted;
        let online = world.resources[id].state == ResourceState::Online
            || wanted && resource.starts_online && estate.is_alternative(id);
        // A witness that is only Offline would come back, with its vote, at the next move of the core role.
        let is_unreachable = resource.starts_failed
            && !world.witness_reachable
            && estate.cluster.witness.is_some_and(|witness| witness.resource == id);
        let state = if online {
            "Online"
        } else if is_unreachable {
            "Failed"
        } else {
            "Offline"
        };
        writer.set(Key::ResourceState, State::Text(state), State::Text("Online"));
        // The default persistent state of an address in another subnet depends on the rest of its role, so it
        // is always written.
        let may_stand_by = match resource.kind {
            ResourceKind::IpAddress { network: Some(network) } => {
                !estate.cluster.networks[network].nodes.contains(world.owner_of(estate, id))
            }
            _ => false,
        };
        let default =
            if may_stand_by && !online { State::Omitted } else { State::Flag(online || is_unreachable) };
        writer.set(Key::ResourcePersistentState, State::Flag(wanted), default);
    }
}
