//! The drawing of a cluster: sites, nodes, roles on their owner nodes, replicas and the witness.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact;
use callboard_sim::model::availability_group::{ReplicaInstance, SynchronizationState};
use callboard_sim::model::cluster::WitnessKind;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, Id, NodeId, NodeSet, ReplicaId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::world::World;
use schemars::JsonSchema;
use serde::Serialize;

use super::lanes::{LabeledState, UserVisibleState};
use super::replica_states::ReplicaState;
use super::roles;

/// Maximum roles, and maximum replicas, that are drawn on one node.
const MAX_DRAWN_ITEMS_PER_NODE: usize = 6;

/// The diagram of a cluster at one moment: its sites, nodes, roles and witness.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "DrawingV1")]
pub(super) struct ClusterDrawingV1 {
    /// The sites with their nodes. Nodes without a site are grouped in a site that has no name.
    sites: Vec<DrawnSiteV1>,
    /// The quorum witness; null if the estate states none.
    witness: Option<DrawnWitnessV1>,
    /// Whether the quorum settings were not imported, so that a witness may exist that is not drawn.
    votes_are_unknown: bool,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "SiteV1")]
struct DrawnSiteV1 {
    name: Option<String>,
    nodes: Vec<DrawnNodeV1>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "NodeV1")]
struct DrawnNodeV1 {
    name: String,
    status: LabeledState,
    /// Whether the node has a quorum vote (`NodeWeight`).
    has_vote: bool,
    /// The first few roles that the node owns.
    roles: Vec<OwnedRoleV1>,
    /// The first few availability replicas that the node hosts.
    replicas: Vec<DrawnReplicaV1>,
    /// The number of the node's roles and replicas that are not listed.
    more: usize,
}

#[derive(Serialize, JsonSchema)]
struct OwnedRoleV1 {
    name: String,
    /// The purpose of the role, such as `file server`.
    kind: String,
    status: LabeledState,
    /// The DNS names of its listeners, if it has an availability group.
    #[schemars(default)]
    listeners: Vec<String>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "ReplicaV1")]
struct DrawnReplicaV1 {
    /// The name of the cluster role of the replica's availability group.
    role: String,
    is_synchronous: bool,
    /// Whether the replica's failover mode is automatic.
    is_automatic: bool,
    /// Whether the estate states that it gets no data from the primary.
    gets_no_data: bool,
    #[schemars(default)]
    is_primary: bool,
    /// The number by which a replay refers to the replica.
    #[schemars(default)]
    number: usize,
    /// Its role and its modes, in words.
    #[schemars(default)]
    label: String,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "WitnessV1")]
struct DrawnWitnessV1 {
    /// The kind of witness: `disk`, `file share` or `cloud`.
    kind: &'static str,
    /// The site that holds the witness, if the estate names one.
    site: Option<String>,
    status: LabeledState,
}

impl ClusterDrawingV1 {
    pub(super) fn from_cluster_state(estate: &Estate, world: &World) -> ClusterDrawingV1 {
        let (cluster, roles) = (&estate.cluster, roles::reported_roles(estate));
        let site = |name: Option<&String>, nodes: NodeSet| DrawnSiteV1 {
            name: name.cloned(),
            nodes: nodes.iter().map(|one| draw_node(estate, world, &roles, one)).collect(),
        };
        let mut sites: Vec<_> = cluster.stated_sites().map(|(_, one)| (Some(&one.name), one.nodes)).collect();
        sites
            .push((None, sites.iter().fold(cluster.all_nodes(), |rest, (_, nodes)| rest.difference(*nodes))));
        sites.retain(|(_, nodes)| !nodes.is_empty());
        sites.sort_by_key(|(_, nodes)| nodes.iter().next());
        ClusterDrawingV1 {
            sites: sites.into_iter().map(|(name, nodes)| site(name, nodes)).collect(),
            witness: cluster.witness.map(|witness| DrawnWitnessV1 {
                kind: match witness.kind {
                    WitnessKind::Disk => "disk",
                    WitnessKind::FileShare => "file share",
                    WitnessKind::Cloud => "cloud",
                },
                site: cluster
                    .sites
                    .iter()
                    .find(|one| one.hosts_witness_share == Some(true))
                    .map(|one| one.name.clone()),
                status: LabeledState::from_witness(world),
            }),
            votes_are_unknown: estate.unknown.iter().any(UnknownFact::is_about_votes),
        }
    }
}

/// Lists the replicas that the drawing of a cluster shows.
pub(super) fn drawn_replicas(estate: &Estate, world: &World) -> Vec<ReplicaId> {
    let nodes = estate.cluster.nodes.ids();
    nodes.flat_map(|node| hosted_replicas(estate, world, node).take(MAX_DRAWN_ITEMS_PER_NODE)).collect()
}

fn hosted_replicas(estate: &Estate, world: &World, node: NodeId) -> impl Iterator<Item = ReplicaId> {
    estate.replicas.ids().filter(move |replica| match estate.replicas[*replica].instance {
        ReplicaInstance::StandAlone(service) => estate.services[service].node == node,
        ReplicaInstance::Clustered(instance) => world.owner_of(estate, instance) == node,
    })
}

fn draw_node(estate: &Estate, world: &World, roles: &[GroupId], node: NodeId) -> DrawnNodeV1 {
    let owned: Vec<GroupId> =
        roles.iter().copied().filter(|role| world.groups[*role].owner == node).collect();
    let hosted = hosted_replicas(estate, world, node).map(|id| (id, &estate.replicas[id]));
    let mut replicas: Vec<DrawnReplicaV1> = hosted
        .map(|(id, replica)| DrawnReplicaV1 {
            role: estate.groups[estate.resources[replica.availability_group].group].name.clone(),
            is_primary: estate
                .availability_group(replica.availability_group)
                .is_some_and(|group| AvailabilityGroupView { estate, world, group }.primary() == id),
            number: id.index(),
            label: ReplicaState::of(estate, world, id).map_or_default(ReplicaState::label),
            is_synchronous: world.replica(id).modes.is_synchronous(),
            is_automatic: world.replica(id).modes.is_automatic(),
            gets_no_data: replica.synchronization_state == SynchronizationState::NotSynchronizing,
        })
        .collect();
    let more = owned.len().saturating_sub(MAX_DRAWN_ITEMS_PER_NODE)
        + replicas.len().saturating_sub(MAX_DRAWN_ITEMS_PER_NODE);
    replicas.truncate(MAX_DRAWN_ITEMS_PER_NODE);
    DrawnNodeV1 {
        name: estate.cluster.nodes[node].name.clone(),
        status: LabeledState::from_node(world, node),
        has_vote: estate.cluster.nodes[node].node_weight,
        roles: owned
            .iter()
            .take(MAX_DRAWN_ITEMS_PER_NODE)
            .map(|role| draw_owned_role(estate, world, *role))
            .collect(),
        replicas,
        more,
    }
}

fn draw_owned_role(estate: &Estate, world: &World, role: GroupId) -> OwnedRoleV1 {
    let services = impact::services(estate, role);
    let is_owner_unread = |fact: &UnknownFact| fact.key == "owner-node" && fact.role(estate) == Some(role);
    let status = if services.is_empty() && !estate.unknown.is_empty() {
        LabeledState::new(UserVisibleState::Unknown, "resources not read")
    } else if estate.unknown.iter().any(is_owner_unread) {
        LabeledState::new(UserVisibleState::Unknown, "owner not read")
    } else {
        LabeledState::from_role(estate, world, role, &services)
    };
    let listeners = estate.listeners.iter().map(|listener| &estate.resources[listener.resource]);
    let listeners = listeners.filter_map(|resource| match &resource.kind {
        ResourceKind::NetworkName { dns_name } if resource.group == role => Some(dns_name.clone()),
        _ => None,
    });
    OwnedRoleV1 {
        listeners: listeners.collect(),
        name: estate.groups[role].name.clone(),
        kind: roles::describe_role_purpose(estate, role),
        status,
    }
}
