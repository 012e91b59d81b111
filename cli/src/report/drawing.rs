//! The drawing of a cluster: sites, nodes, roles on their owner nodes, replicas and the witness.

use callboard_sim::impact;
use callboard_sim::model::availability_group::Instance;
use callboard_sim::model::cluster::WitnessKind;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet};
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::world::World;
use schemars::JsonSchema;
use serde::Serialize;

use super::lanes::{State, Status};
use super::roles;

/// Maximum roles, and maximum replicas, that are drawn on one node.
const MAX_PER_NODE: usize = 6;

/// A cluster at one moment.
#[derive(Serialize, JsonSchema)]
pub(super) struct DrawingV1 {
    /// The sites. Nodes without a site are in one that has no name.
    sites: Vec<SiteV1>,
    /// The witness; null if the estate states none.
    witness: Option<WitnessV1>,
    /// Whether facts about votes were not read, so that a witness may exist that is not drawn.
    votes_are_unknown: bool,
}

#[derive(Serialize, JsonSchema)]
struct SiteV1 {
    name: Option<String>,
    nodes: Vec<NodeV1>,
}

#[derive(Serialize, JsonSchema)]
struct NodeV1 {
    name: String,
    status: Status,
    /// `NodeWeight`.
    has_vote: bool,
    /// The first of the roles that it owns.
    roles: Vec<OwnedRoleV1>,
    /// The first of the replicas that it hosts.
    replicas: Vec<ReplicaV1>,
    /// The number of roles and replicas that are not listed.
    more: usize,
}

#[derive(Serialize, JsonSchema)]
struct OwnedRoleV1 {
    name: String,
    /// Its purpose, such as `file server`.
    kind: String,
    status: Status,
}

#[derive(Serialize, JsonSchema)]
struct ReplicaV1 {
    /// The role of its availability group.
    role: String,
    is_synchronous: bool,
    /// Whether its failover mode is automatic.
    is_automatic: bool,
}

#[derive(Serialize, JsonSchema)]
struct WitnessV1 {
    /// `disk`, `file share` or `cloud`.
    kind: &'static str,
    /// The site of a witness share, if that site has nodes too.
    site: Option<String>,
    status: Status,
}

impl DrawingV1 {
    pub(super) fn of(estate: &Estate, world: &World) -> DrawingV1 {
        let (cluster, roles) = (&estate.cluster, roles::listed(estate));
        let site = |name: Option<&String>, nodes: NodeSet| SiteV1 {
            name: name.cloned(),
            nodes: nodes.iter().map(|one| node(estate, world, &roles, one)).collect(),
        };
        let mut sites: Vec<_> = cluster.sites.iter().map(|one| (Some(&one.name), one.nodes)).collect();
        sites
            .push((None, sites.iter().fold(cluster.all_nodes(), |rest, (_, nodes)| rest.difference(*nodes))));
        sites.retain(|(_, nodes)| !nodes.is_empty());
        sites.sort_by_key(|(_, nodes)| nodes.iter().next());
        DrawingV1 {
            sites: sites.into_iter().map(|(name, nodes)| site(name, nodes)).collect(),
            witness: cluster.witness.map(|witness| WitnessV1 {
                kind: match witness.kind {
                    WitnessKind::Disk => "disk",
                    WitnessKind::FileShare => "file share",
                    WitnessKind::Cloud => "cloud",
                },
                site: cluster
                    .sites
                    .iter()
                    .find(|one| one.has_witness == Some(true))
                    .map(|one| one.name.clone()),
                status: Status::of_witness(world),
            }),
            votes_are_unknown: estate.unknown.iter().any(UnknownFact::is_about_votes),
        }
    }
}

fn node(estate: &Estate, world: &World, roles: &[GroupId], node: NodeId) -> NodeV1 {
    let owned: Vec<GroupId> =
        roles.iter().copied().filter(|role| world.groups[*role].owner == node).collect();
    let hosted = estate.replicas.pairs().filter(|(_, replica)| match replica.instance {
        Instance::StandAlone(service) => estate.services[service].node == node,
        Instance::Clustered(instance) => world.owner_of(estate, instance) == node,
    });
    let mut replicas: Vec<ReplicaV1> = hosted
        .map(|(id, replica)| ReplicaV1 {
            role: estate.groups[estate.resources[replica.availability_group].group].name.clone(),
            is_synchronous: world.replica(id).modes.is_synchronous(),
            is_automatic: world.replica(id).modes.is_automatic(),
        })
        .collect();
    let more = owned.len().saturating_sub(MAX_PER_NODE) + replicas.len().saturating_sub(MAX_PER_NODE);
    replicas.truncate(MAX_PER_NODE);
    NodeV1 {
        name: estate.cluster.nodes[node].name.clone(),
        status: Status::of_node(world, node),
        has_vote: estate.cluster.nodes[node].node_weight,
        roles: owned.iter().take(MAX_PER_NODE).map(|role| owned_role(estate, world, *role)).collect(),
        replicas,
        more,
    }
}

fn owned_role(estate: &Estate, world: &World, role: GroupId) -> OwnedRoleV1 {
    let services = impact::services(estate, role);
    let is_owner_unread = |fact: &UnknownFact| fact.key == "owner-node" && fact.role(estate) == Some(role);
    let status = if services.is_empty() && !estate.unknown.is_empty() {
        Status::new(State::Unknown, "resources not read")
    } else if estate.unknown.iter().any(is_owner_unread) {
        Status::new(State::Unknown, "owner not read")
    } else {
        Status::of_role(estate, world, role, &services)
    };
    OwnedRoleV1 { name: estate.groups[role].name.clone(), kind: roles::kind(estate, role), status }
}
