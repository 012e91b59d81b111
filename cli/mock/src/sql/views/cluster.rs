//! The views of the Windows cluster: quorum, nodes, networks and listeners.

use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::cluster::WitnessKind;
use callboard_sim::model::network::NetworkRole;
use callboard_sim::model::states::NodeState;
use callboard_sim::world::ResourceState;
use callboard_validator::change::{Kind, ListenerResources};
use callboard_validator::tsql::Table;

use super::{Viewer, code};
use crate::objects::object_guid;
use crate::sql::state::Member;
use crate::sql::subnets::{adapter_subnet, address_subnet};

const QUORUM_TYPES: [&str; 6] = [
    "NODE_MAJORITY",
    "NODE_AND_DISK_MAJORITY",
    "NODE_AND_FILE_SHARE_MAJORITY",
    "NO_MAJORITY:_DISK_ONLY",
    "UNKNOWN_QUORUM",
    "CLOUD_WITNESS",
];
const MEMBER_TYPES: [&str; 4] = ["CLUSTER_NODE", "DISK_WITNESS", "FILE_SHARE_WITNESS", "CLOUD_WITNESS"];
const ADDRESS_STATES: [&str; 4] = ["OFFLINE", "ONLINE", "ONLINE_PENDING", "FAILED"];

fn all_listeners(viewer: Viewer<'_>) -> impl Iterator<Item = (Member<'_>, String, ListenerResources)> {
    viewer.locals_with_quorum().flat_map(|local| {
        let all = local.cluster.listeners(local.group()).into_iter();
        all.map(move |listener| {
            (local, object_guid(local.cluster, Kind::Resource, &listener.resource), listener)
        })
    })
}

pub(super) fn listeners(viewer: Viewer<'_>) -> Table {
    let configuration = |listener: &ListenerResources| {
        let parts: Vec<_> =
            listener.spec.addresses.iter().map(|one| format!("'IP Address: {}'", one.address)).collect();
        format!("({})", parts.join(" or "))
    };
    table!(all_listeners(viewer), |(it, id, listener)| {
        group_id: it.group_id(),
        listener_id: id,
        dns_name: &*listener.spec.name,
        port: i64::from(listener.spec.port),
        is_conformant: true,
        ip_configuration_string_from_cluster: configuration(&listener),
    })
}

pub(super) fn listener_addresses(viewer: Viewer<'_>) -> Table {
    let cluster = viewer.cluster;
    let state = |resource: &str| match cluster
        .resource(resource)
        .map(|id| cluster.simulation().world().resources[id].state)
    {
        Ok(ResourceState::Online) => "ONLINE",
        Ok(ResourceState::OnlinePending) => "ONLINE_PENDING",
        Ok(ResourceState::Failed) => "FAILED",
        _ => "OFFLINE",
    };
    let rows = all_listeners(viewer).flat_map(|(_, id, listener)| {
        let all = listener.spec.addresses.into_iter().zip(listener.address_resources);
        all.map(move |(address, resource)| {
            (id.clone(), address_subnet(cluster, &address), address, state(&resource))
        })
    });
    table!(rows, |(id, subnet, it, state)| {
        listener_id: id,
        ip_address: (!it.address.is_empty()).then_some(it.address),
        ip_subnet_mask: it.mask,
        is_dhcp: false,
        network_subnet_ip: subnet.map(|subnet| subnet.network_address.to_string()),
        network_subnet_prefix_length: subnet.map(|subnet| i64::from(subnet.prefix_length)),
        network_subnet_ipv4_mask: subnet.map(|subnet| subnet.mask().to_string()),
        state: code(state, &ADDRESS_STATES),
        state_desc: state,
    })
}

pub(super) fn replica_nodes(viewer: Viewer<'_>) -> Table {
    let estate = viewer.cluster.estate();
    let rows = viewer
        .replicas_of_all_groups()
        .flat_map(|it| estate.replica_nodes(it.id).iter().map(move |node| (it, node)));
    table!(rows, |(it, node)| {
        group_name: it.group(),
        replica_server_name: it.server(),
        node_name: &*estate.cluster.nodes[node].name,
    })
}

pub(super) fn instance_nodes(viewer: Viewer<'_>) -> Table {
    table!(viewer.replicas_of_all_groups(), |it| {
        ag_resource_id: object_guid(it.cluster, Kind::Resource, it.group()),
        instance_name: it.server(),
        node_name: &*it.view.estate.cluster.nodes[it.view.replica_node(it.id)].name,
    })
}

pub(super) fn quorum(viewer: Viewer<'_>) -> Table {
    let (estate, is_forced) = (viewer.cluster.estate(), viewer.cluster.simulation().world().forced);
    let kind: usize = match estate.cluster.witness.map(|witness| witness.kind) {
        None => 0,
        Some(WitnessKind::Disk) if estate.cluster.disk_only => 3,
        Some(WitnessKind::Disk) => 1,
        Some(WitnessKind::FileShare) => 2,
        Some(WitnessKind::Cloud) => 5,
    };
    table!(viewer.has_quorum().then_some(&estate.cluster), |it| {
        cluster_name: if it.name.is_empty() { &*estate.name } else { &*it.name },
        quorum_type: kind,
        quorum_type_desc: QUORUM_TYPES[kind],
        quorum_state: 1 + i64::from(is_forced),
        quorum_state_desc: if is_forced { "FORCED_QUORUM" } else { "NORMAL_QUORUM" },
    })
}

pub(super) fn members(viewer: Viewer<'_>) -> Table {
    let (estate, world) = (viewer.cluster.estate(), viewer.cluster.simulation().world());
    let nodes = estate.cluster.nodes.pairs().map(|(id, node)| {
        let is_up = matches!(world.node_state(id), NodeState::Up | NodeState::Paused);
        (&*node.name, 0, is_up, node.node_weight, world.votes.nodes.contains(id))
    });
    let witness = estate.cluster.witness.map(|witness| {
        let is_up = world.resources[witness.resource].state == ResourceState::Online;
        (
            &*estate.resources[witness.resource].name,
            1 + witness.kind as usize,
            is_up,
            true,
            world.votes.witness,
        )
    });
    let has_quorum = viewer.has_quorum();
    table!(nodes.chain(witness).filter(|_| has_quorum), |(name, kind, is_up, weight, vote)| {
        member_name: name,
        member_type: kind,
        member_type_desc: MEMBER_TYPES[kind],
        member_state: i64::from(is_up),
        member_state_desc: if is_up { "UP" } else { "DOWN" },
        number_of_quorum_votes: i64::from(weight),
        number_of_current_votes: i64::from(vote),
    })
}

/// A network whose subnet the estate does not state has no row.
pub(super) fn networks(viewer: Viewer<'_>) -> Table {
    let (cluster, has_quorum) = (&viewer.cluster.estate().cluster, viewer.has_quorum());
    let rows = cluster.networks.pairs().filter(|_| has_quorum).flat_map(|(id, network)| {
        network
            .nodes
            .iter()
            .filter_map(move |node| Some((node, network, adapter_subnet(viewer.cluster, node, id)?)))
    });
    table!(rows, |(node, network, subnet)| {
        member_name: &*cluster.nodes[node].name,
        network_subnet_ip: subnet.network_address.to_string(),
        network_subnet_ipv4_mask: subnet.mask().to_string(),
        network_subnet_prefix_length: i64::from(subnet.prefix_length),
        is_public: network.role == NetworkRole::ClusterAndClient,
        is_ipv4: true,
    })
}

/// Only a failover cluster instance has rows here.
pub(super) fn owner_nodes(viewer: Viewer<'_>) -> Table {
    let (estate, world) = (viewer.cluster.estate(), viewer.cluster.simulation().world());
    let nodes = match viewer.instance.stated(estate) {
        Some(ReplicaInstance::Clustered(id)) => estate.resources[id].possible_owners.iter().collect(),
        _ => Vec::new(),
    };
    let status = |node| world.node_state(node).name().to_lowercase();
    table!(nodes, |node| {
        NodeName: &*estate.cluster.nodes[node].name,
        status: code(&*status(node), &["up", "down", "paused", "joining"]),
        status_description: status(node),
        is_current_owner: viewer.instance.node(viewer.cluster) == Some(node),
    })
}
