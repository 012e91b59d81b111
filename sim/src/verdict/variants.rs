//! Other values that the unread facts of an estate could have.
//!
//! The simulation takes an unread key as left out. A [`Variant`] gives it another value that Windows allows, so that a
//! driver can simulate again and compare. A key of roles or resources is varied for all of them at once, because roles
//! rarely affect each other; a key of nodes is varied node by node, and for several nodes together.

use std::collections::BTreeSet;

use super::availability::{SYNCHRONIZATION_STATE, unknown_facts};
use crate::decisions::placement::possible_owners;
use crate::engine::start::is_out_of_place;
use crate::impact;
use crate::model::availability_group::SynchronizationState;
use crate::model::cluster::{Witness, WitnessKind};
use crate::model::dependency::{DependencyExpression, DependencyPart};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NetworkId, NodeId, NodeSet, ReplicaId, ResourceId};
use crate::model::network::NetworkRole;
use crate::model::object::Object;
use crate::model::resource::{Resource, ResourceKind};
use crate::model::time::Millis;
use crate::model::unknown::UnknownFact;

/// Another value for one unread key of some objects.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Variant {
    /// The facts that get the value. All have the same key.
    pub(super) facts: Vec<UnknownFact>,
    value: Value,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Value {
    /// The resource can run only on its present owner and on these nodes.
    RunsOnlyOn(NodeSet),
    /// An address is in this network, if its owner is.
    InNetwork(NetworkId),
    /// The addresses of the network can't come online on another node.
    NetworkOfOwners,
    NetworkUnused,
    /// A service depends on every other resource of its role, and a name on every address that is online.
    DependsOnAll,
    Locked,
    VetoesMoves,
    NoRestarts,
    WitnessOffline,
    /// The replicas of an availability group whose state was not read have not caught up, except on these nodes.
    SynchronizedOnlyOn(NodeSet),
    OwnedBy(NodeId),
    Prefers(NodeId),
    NoFailovers,
    KeptApart,
    NodeDown,
    NodePaused,
    NoVote,
    ServicesMissing,
    WithWitness,
    DiskOnly,
    StaticQuorum,
    NoDrainOnShutdown,
    EnforcedAntiAffinity,
}

/// The variants that are worth simulating, the simplest of each key first.
///
/// Nodes in `singled_out` are tried one by one. The state of those in `presumed` is not varied, because the question
/// takes it for granted.
pub(super) fn variants(estate: &Estate, singled_out: NodeSet, presumed: NodeSet) -> Vec<Variant> {
    let mut by_key: Vec<Vec<UnknownFact>> = Vec::new();
    for fact in &unknown_facts(estate) {
        let is_alike = |other: &UnknownFact| {
            other.key == fact.key && std::mem::discriminant(&other.of) == std::mem::discriminant(&fact.of)
        };
        match by_key.iter_mut().find(|facts| is_alike(&facts[0])) {
            Some(facts) => facts.push(*fact),
            None => by_key.push(vec![*fact]),
        }
    }
    let mut all = Vec::new();
    for facts in by_key {
        for value in values(estate, &facts[0], singled_out) {
            let facts: Vec<UnknownFact> =
                facts.iter().copied().filter(|fact| value.fits(estate, fact.of, presumed)).collect();
            all.extend(subsets(&facts, singled_out).into_iter().map(|facts| Variant { facts, value }));
        }
    }
    all
}

/// Whether other values of a fact are simulated. The others are times, names, and policies whose default few change.
pub(super) fn is_varied(estate: &Estate, fact: &UnknownFact) -> bool {
    let nodes = estate.cluster.nodes.ids().take(1).collect();
    values(estate, fact, nodes).iter().any(|value| value.fits(estate, fact.of, NodeSet::EMPTY))
}

/// The table of keys that can decide a verdict.
fn values(estate: &Estate, fact: &UnknownFact, nodes: NodeSet) -> Vec<Value> {
    let nowhere_else = Value::RunsOnlyOn(NodeSet::EMPTY);
    let each_node = |value: fn(NodeId) -> Value| nodes.iter().map(value);
    let networks_were_read = !is_unread(estate, Object::Cluster, "network");
    match (fact.of, fact.key) {
        (Object::Resource(_), "possible-owners") => {
            let but_one = nodes.iter().map(|node| estate.cluster.all_nodes().difference(NodeSet::of(node)));
            let one_more = nodes.iter().map(NodeSet::of);
            [NodeSet::EMPTY].into_iter().chain(one_more).chain(but_one).map(Value::RunsOnlyOn).collect()
        }
        // The service behind it may be missing on the other nodes.
        (Object::Resource(_), "service-name" | "type") => vec![nowhere_else],
        (Object::Resource(_), "network") if networks_were_read => {
            estate.cluster.networks.ids().map(Value::InNetwork).collect()
        }
        (Object::Resource(_), "network") => vec![nowhere_else],
        (Object::Resource(_), "depends-on") => vec![Value::DependsOnAll],
        (Object::Resource(_), SYNCHRONIZATION_STATE) => {
            // The loss of a partner is a new risk only if it was the last one that had caught up.
            let unread: NodeSet = estate
                .replicas
                .ids()
                .filter(|one| is_unread_partner(estate, *one))
                .flat_map(|one| estate.replica_nodes(one).iter())
                .collect();
            let last = nodes.intersection(unread).iter().filter(|_| unread.len() > 1).map(NodeSet::of);
            [NodeSet::EMPTY].into_iter().chain(last).map(Value::SynchronizedOnlyOn).collect()
        }
        (Object::Resource(_), "locked") => vec![Value::Locked],
        (Object::Resource(_), "vetoes-moves") => vec![Value::VetoesMoves],
        (Object::Resource(_), "restart-threshold") => vec![Value::NoRestarts],
        (Object::Resource(_), "state") => vec![Value::WitnessOffline],
        (Object::Group(_), "owner-node") => each_node(Value::OwnedBy).collect(),
        (Object::Group(_), "preferred-owners") => each_node(Value::Prefers).collect(),
        (Object::Group(_), "failover-threshold") => vec![Value::NoFailovers],
        (Object::Group(_), "anti-affinity-class-names") if estate.cluster.enforced_anti_affinity => {
            vec![Value::KeptApart]
        }
        (Object::Node(_), "state") => vec![Value::NodeDown, Value::NodePaused],
        (Object::Node(_), "node-weight") => vec![Value::NoVote],
        (Object::Node(_), "service") => vec![Value::ServicesMissing],
        (Object::Network(_), "nodes") => vec![Value::NetworkOfOwners],
        (Object::Network(_), "role") => vec![Value::NetworkUnused],
        (Object::Cluster, "quorum" | "quorum-resource" | "quorum-type") => {
            vec![Value::WithWitness, Value::DiskOnly]
        }
        (Object::Cluster, "dynamic-quorum") => vec![Value::StaticQuorum],
        (Object::Cluster, "drain-on-shutdown") => vec![Value::NoDrainOnShutdown],
        (Object::Cluster, "cluster-enforced-anti-affinity") => vec![Value::EnforcedAntiAffinity],
        _ => Vec::new(),
    }
}

fn is_unread_partner(estate: &Estate, id: ReplicaId) -> bool {
    estate.replicas[id].state_is_unknown && estate.replicas[id].modes.is_synchronous()
}

pub(super) fn is_unread(estate: &Estate, of: Object, key: &'static str) -> bool {
    estate.unknown.contains(&UnknownFact { of, key })
}

/// For nodes: each one, all but each one, and all. For other objects: all.
fn subsets(facts: &[UnknownFact], singled_out: NodeSet) -> Vec<Vec<UnknownFact>> {
    let single =
        facts.iter().filter(|fact| matches!(fact.of, Object::Node(node) if singled_out.contains(node)));
    let but = |one: &UnknownFact| facts.iter().copied().filter(|fact| fact != one).collect();
    let mut all: Vec<Vec<UnknownFact>> = Vec::new();
    for subset in single.clone().map(|one| vec![*one]).chain(single.map(but)).chain([facts.to_vec()]) {
        if !subset.is_empty() && !all.contains(&subset) {
            all.push(subset);
        }
    }
    all
}

impl Variant {
    /// Gives the facts their value, as far as this estate lacks them.
    pub(super) fn apply(&self, estate: &mut Estate) {
        let unread: BTreeSet<UnknownFact> = unknown_facts(estate).into_iter().collect();
        let objects: Vec<Object> =
            self.facts.iter().filter(|fact| unread.contains(*fact)).map(|fact| fact.of).collect();
        for object in objects {
            match object {
                Object::Resource(resource) => self.value.set_of_resource(estate, resource),
                Object::Group(role) => self.value.set_of_role(estate, role),
                Object::Node(node) => self.value.set_of_node(estate, node),
                Object::Network(network) => self.value.set_of_network(estate, network),
                _ => self.value.set_of_cluster(estate),
            }
        }
    }

    /// The facts that belong to some roles; all of them if none does.
    pub(super) fn facts_of(&self, estate: &Estate, roles: &BTreeSet<GroupId>) -> Vec<UnknownFact> {
        let is_of_role = |fact: &UnknownFact| fact.role(estate).is_some_and(|role| roles.contains(&role));
        let own: Vec<UnknownFact> = self.facts.iter().copied().filter(is_of_role).collect();
        if own.is_empty() { self.facts.clone() } else { own }
    }

    /// Whether the value decides which services a fault interrupts at all, so that a further interruption counts.
    pub(super) fn changes_who_is_hit(&self) -> bool {
        matches!(self.value, Value::OwnedBy(_) | Value::DependsOnAll)
    }
}

impl Value {
    /// Whether the rest of the estate leaves room for this value.
    fn fits(self, estate: &Estate, object: Object, presumed: NodeSet) -> bool {
        let witness = estate.cluster.witness;
        match (self, object) {
            (Value::WitnessOffline, Object::Resource(one)) => {
                witness.is_some_and(|witness| witness.resource == one)
            }
            (Value::NodeDown, Object::Node(node)) => {
                !presumed.contains(node) && !is_known_to_run(estate, node)
            }
            (Value::NodePaused, Object::Node(node)) => !presumed.contains(node),
            (Value::WithWitness, _) => witness.is_none() && can_add_witness(estate),
            (Value::DiskOnly, _) => witness.is_some_and(|witness| witness.kind == WitnessKind::Disk),
            (Value::NetworkUnused, Object::Network(network)) => addresses_in(estate, network).is_empty(),
            // The cluster itself keeps the owners of the witness and of its own name complete.
            (Value::RunsOnlyOn(_), Object::Resource(one)) => !estate.groups[estate.resources[one].group].core,
            (Value::KeptApart | Value::Prefers(_), Object::Group(role)) => !estate.groups[role].core,
            _ => true,
        }
    }

    fn set_of_resource(self, estate: &mut Estate, id: ResourceId) {
        let owner = estate.groups[estate.resources[id].group].owner_node;
        let networks = &estate.cluster.networks;
        let resource = &mut estate.resources[id];
        match self {
            Value::RunsOnlyOn(nodes) => {
                resource.possible_owners =
                    resource.possible_owners.intersection(nodes.union(NodeSet::of(owner)));
            }
            Value::InNetwork(network)
                if matches!(resource.kind, ResourceKind::IpAddress { .. })
                    && networks[network].role == NetworkRole::ClusterAndClient
                    && networks[network].nodes.contains(owner) =>
            {
                resource.kind = ResourceKind::IpAddress { network: Some(network) };
            }
            Value::Locked => resource.locked = true,
            Value::VetoesMoves => resource.vetoes_moves = true,
            Value::NoRestarts => resource.restart_threshold = 0,
            Value::WitnessOffline => (resource.starts_online, resource.persistent_state) = (false, false),
            Value::SynchronizedOnlyOn(nodes) => {
                for replica in estate.replicas.ids() {
                    if estate.replicas[replica].availability_group == id
                        && is_unread_partner(estate, replica)
                        && estate.replica_nodes(replica).intersection(nodes).is_empty()
                    {
                        estate.replicas[replica].synchronization_state = SynchronizationState::Synchronizing;
                    }
                }
            }
            Value::DependsOnAll => depend_on_all(estate, id),
            _ => {}
        }
    }

    fn set_of_role(self, estate: &mut Estate, id: GroupId) {
        match self {
            Value::OwnedBy(node) => {
                let is_possible = possible_owners(estate, id).contains(node);
                if is_possible && estate.cluster.nodes[node].starts_up {
                    estate.groups[id].owner_node = node;
                }
            }
            Value::Prefers(node) => estate.groups[id].preferred_owners = vec![node],
            Value::NoFailovers => estate.groups[id].failover_threshold = Some(0),
            Value::KeptApart => {
                let stated =
                    estate.groups.iter().flat_map(|role| role.anti_affinity_class_names.iter().cloned());
                let classes: BTreeSet<String> = stated.chain([String::from("unread")]).collect();
                estate.groups[id].anti_affinity_class_names = classes.into_iter().collect();
            }
            _ => {}
        }
    }

    fn set_of_node(self, estate: &mut Estate, id: NodeId) {
        match self {
            Value::NodeDown => estate.cluster.nodes[id].starts_up = false,
            Value::NodePaused => estate.cluster.nodes[id].starts_paused = true,
            Value::NoVote => estate.cluster.nodes[id].node_weight = false,
            Value::ServicesMissing => {
                for resource in estate.resources.iter_mut() {
                    let runs_here = resource.starts_online && estate.groups[resource.group].owner_node == id;
                    if let ResourceKind::GenericService { installed, .. } = &mut resource.kind
                        && !runs_here
                    {
                        installed[id] = installed[id].filter(|service| !estate.services[*service].is_assumed);
                    }
                }
            }
            _ => {}
        }
    }

    fn set_of_network(self, estate: &mut Estate, id: NetworkId) {
        match self {
            Value::NetworkUnused => estate.cluster.networks[id].role = NetworkRole::None,
            _ => {
                for address in addresses_in(estate, id) {
                    Value::RunsOnlyOn(NodeSet::EMPTY).set_of_resource(estate, address);
                }
            }
        }
    }

    fn set_of_cluster(self, estate: &mut Estate) {
        match self {
            Value::WithWitness if estate.cluster.witness.is_none() => add_witness(estate),
            Value::DiskOnly => estate.cluster.disk_only = true,
            Value::StaticQuorum => estate.cluster.dynamic_quorum = false,
            Value::NoDrainOnShutdown => estate.cluster.drain_on_shutdown = false,
            Value::EnforcedAntiAffinity => estate.cluster.enforced_anti_affinity = true,
            _ => {}
        }
    }
}

/// A node that owns a resource which was read as Online is not Down.
fn is_known_to_run(estate: &Estate, node: NodeId) -> bool {
    let owned = estate
        .groups
        .pairs()
        .filter(|(id, role)| role.owner_node == node && !is_unread(estate, Object::Group(*id), "owner-node"));
    owned.flat_map(|(_, role)| &role.resources).any(|one| {
        estate.resources[*one].starts_online && !is_unread(estate, Object::Resource(*one), "state")
    })
}

fn addresses_in(estate: &Estate, id: NetworkId) -> Vec<ResourceId> {
    let is_in =
        |one: &ResourceId| estate.resources[*one].kind == ResourceKind::IpAddress { network: Some(id) };
    estate.resources.ids().filter(is_in).collect()
}

/// A provider that depends on the resource itself is left out, so no cycle can arise.
fn depend_on_all(estate: &mut Estate, dependent: ResourceId) {
    let role = estate.resources[dependent].group;
    let services = impact::services(estate, role);
    let is_provider = |one: &ResourceId| {
        let kind = &estate.resources[*one].kind;
        let fits = match estate.resources[dependent].kind {
            ResourceKind::NetworkName { .. } => matches!(kind, ResourceKind::IpAddress { .. }),
            _ => {
                services.contains(&dependent)
                    && !services.contains(one)
                    && *kind != ResourceKind::SqlServerAgent
                    && impact::is_used(estate, *one)
            }
        };
        fits && estate.resources[*one].starts_online
            && !is_out_of_place(estate, *one, estate.groups[role].owner_node)
            && estate.requirement(*one, dependent).is_empty()
    };
    let providers: Vec<ResourceId> =
        estate.groups[role].resources.iter().copied().filter(is_provider).collect();
    for provider in providers {
        estate.resources[dependent].depends_on.parts.push(DependencyPart { any_of: vec![provider] });
        estate.resources[provider].dependents.push(dependent);
    }
}

/// A witness needs the core group, and takes its policies from some resource.
pub(super) fn can_add_witness(estate: &Estate) -> bool {
    estate.core_group().is_some() && !estate.resources.is_empty()
}

fn add_witness(estate: &mut Estate) {
    const ARBITRATION: Millis = Millis(6_000);
    let Some((core, template)) = estate.core_group().zip(estate.resources.iter().next()) else { return };
    let witness = Resource {
        name: String::from("Witness"),
        kind: ResourceKind::Other,
        group: core,
        possible_owners: estate.cluster.all_nodes(),
        depends_on: DependencyExpression::default(),
        dependents: Vec::new(),
        starts_online: true,
        persistent_state: true,
        locked: false,
        vetoes_moves: false,
        checkpoints: Vec::new(),
        lease_timeout: None,
        load: Default::default(),
        ..template.clone()
    };
    let resource = estate.resources.push(witness);
    estate.groups[core].resources.push(resource);
    estate.cluster.witness = Some(Witness { resource, kind: WitnessKind::Cloud, challenge: ARBITRATION });
}
