//! Alternative values for the unknown settings of an estate.
//!
//! The simulation uses the default for an unknown setting. A [`SettingVariant`] gives it another value that
//! Windows allows, so that a caller can simulate again and compare. A key of roles or resources is varied for
//! all of them at once, because roles rarely affect each other. A key of nodes is varied node by node, and
//! for several nodes together.

use std::collections::BTreeSet;

use super::availability::{SYNCHRONIZATION_STATE, unknown_facts};
use crate::decisions::placement::possible_owners;
use crate::engine::start::is_unusable_address;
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

/// An alternative value for one unknown key of some objects.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct SettingVariant {
    /// The unknown settings that get the alternative value. All have the same key.
    pub(super) facts: Vec<UnknownFact>,
    value: AlternativeValue,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum AlternativeValue {
    /// The resource can run only on its present owner and on these nodes.
    RunsOnlyOn(NodeSet),
    /// The IP address is in this network, provided that its owner node is.
    InNetwork(NetworkId),
    /// The addresses of the network can't come online on another node.
    AddressesStayOnOwner,
    NetworkUnused,
    /// A service depends on every other resource of its role, and a name on every address that is online.
    DependsOnAll,
    Locked,
    VetoesMoves,
    NoRestarts,
    WitnessOffline,
    /// The replicas of unknown synchronization state have not caught up, except on these nodes.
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

/// Lists the alternative values of unknown settings that are worth simulating, the simplest of each key
/// first. Nodes in `varied_nodes` are tried one by one. The state of those in `fixed_nodes` is not varied,
/// because the what-if takes it for granted.
pub(super) fn list_variants(
    estate: &Estate,
    varied_nodes: NodeSet,
    fixed_nodes: NodeSet,
) -> Vec<SettingVariant> {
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
        for value in alternative_values(estate, &facts[0], varied_nodes) {
            let facts: Vec<UnknownFact> = facts
                .iter()
                .copied()
                .filter(|fact| value.is_consistent_with(estate, fact.of, fixed_nodes))
                .collect();
            all.extend(
                subsets_to_vary(&facts, varied_nodes)
                    .into_iter()
                    .map(|facts| SettingVariant { facts, value }),
            );
        }
    }
    all
}

/// Returns whether other values of an unknown setting are simulated. Times, names and rarely changed policies
/// are not.
pub(super) fn is_varied(estate: &Estate, fact: &UnknownFact) -> bool {
    let nodes = estate.cluster.nodes.ids().take(1).collect();
    alternative_values(estate, fact, nodes)
        .iter()
        .any(|value| value.is_consistent_with(estate, fact.of, NodeSet::EMPTY))
}

/// Returns the alternative values to try for an unknown setting; empty for a key that cannot decide a
/// verdict.
fn alternative_values(estate: &Estate, fact: &UnknownFact, nodes: NodeSet) -> Vec<AlternativeValue> {
    let nowhere_else = AlternativeValue::RunsOnlyOn(NodeSet::EMPTY);
    let each_node = |value: fn(NodeId) -> AlternativeValue| nodes.iter().map(value);
    let networks_were_read = !is_unread(estate, Object::Cluster, "network");
    match (fact.of, fact.key) {
        (Object::Resource(_), "possible-owners") => {
            let but_one = nodes.iter().map(|node| estate.cluster.all_nodes().difference(NodeSet::of(node)));
            let one_more = nodes.iter().map(NodeSet::of);
            [NodeSet::EMPTY]
                .into_iter()
                .chain(one_more)
                .chain(but_one)
                .map(AlternativeValue::RunsOnlyOn)
                .collect()
        }
        // The service behind it may be missing on the other nodes.
        (Object::Resource(_), "service-name" | "type") => vec![nowhere_else],
        (Object::Resource(_), "network") if networks_were_read => {
            estate.cluster.networks.ids().map(AlternativeValue::InNetwork).collect()
        }
        (Object::Resource(_), "network") => vec![nowhere_else],
        (Object::Resource(_), "depends-on") => vec![AlternativeValue::DependsOnAll],
        (Object::Resource(_), SYNCHRONIZATION_STATE) => {
            // The loss of a partner is a new risk only if it was the last one that had caught up.
            let unread: NodeSet = estate
                .replicas
                .ids()
                .filter(|one| is_unread_synchronous_replica(estate, *one))
                .flat_map(|one| estate.replica_nodes(one).iter())
                .collect();
            let last = nodes.intersection(unread).iter().filter(|_| unread.len() > 1).map(NodeSet::of);
            [NodeSet::EMPTY].into_iter().chain(last).map(AlternativeValue::SynchronizedOnlyOn).collect()
        }
        (Object::Resource(_), "locked") => vec![AlternativeValue::Locked],
        (Object::Resource(_), "vetoes-moves") => vec![AlternativeValue::VetoesMoves],
        (Object::Resource(_), "restart-threshold") => vec![AlternativeValue::NoRestarts],
        (Object::Resource(_), "state") => vec![AlternativeValue::WitnessOffline],
        (Object::Group(_), "owner-node") => each_node(AlternativeValue::OwnedBy).collect(),
        (Object::Group(_), "preferred-owners") => each_node(AlternativeValue::Prefers).collect(),
        (Object::Group(_), "failover-threshold") => vec![AlternativeValue::NoFailovers],
        (Object::Group(_), "anti-affinity-class-names") if estate.cluster.enforced_anti_affinity => {
            vec![AlternativeValue::KeptApart]
        }
        (Object::Node(_), "state") => vec![AlternativeValue::NodeDown, AlternativeValue::NodePaused],
        (Object::Node(_), "node-weight") => vec![AlternativeValue::NoVote],
        (Object::Node(_), "service") => vec![AlternativeValue::ServicesMissing],
        (Object::Network(_), "nodes") => vec![AlternativeValue::AddressesStayOnOwner],
        (Object::Network(_), "role") => vec![AlternativeValue::NetworkUnused],
        (Object::Cluster, "quorum" | "quorum-resource" | "quorum-type") => {
            vec![AlternativeValue::WithWitness, AlternativeValue::DiskOnly]
        }
        (Object::Cluster, "dynamic-quorum") => vec![AlternativeValue::StaticQuorum],
        (Object::Cluster, "drain-on-shutdown") => vec![AlternativeValue::NoDrainOnShutdown],
        (Object::Cluster, "cluster-enforced-anti-affinity") => vec![AlternativeValue::EnforcedAntiAffinity],
        _ => Vec::new(),
    }
}

fn is_unread_synchronous_replica(estate: &Estate, id: ReplicaId) -> bool {
    estate.replicas[id].state_is_unknown && estate.replicas[id].modes.is_synchronous()
}

pub(super) fn is_unread(estate: &Estate, of: Object, key: &'static str) -> bool {
    estate.unknown.contains(&UnknownFact { of, key })
}

/// Returns the sets of objects to vary together. For nodes: each one, all but each one, and all. For other
/// objects: all.
fn subsets_to_vary(facts: &[UnknownFact], varied_nodes: NodeSet) -> Vec<Vec<UnknownFact>> {
    let single =
        facts.iter().filter(|fact| matches!(fact.of, Object::Node(node) if varied_nodes.contains(node)));
    let all_except = |one: &UnknownFact| facts.iter().copied().filter(|fact| fact != one).collect();
    let mut all: Vec<Vec<UnknownFact>> = Vec::new();
    for subset in single.clone().map(|one| vec![*one]).chain(single.map(all_except)).chain([facts.to_vec()]) {
        if !subset.is_empty() && !all.contains(&subset) {
            all.push(subset);
        }
    }
    all
}

impl SettingVariant {
    /// Sets the alternative value in an estate, for the settings that are unknown there.
    pub(super) fn apply(&self, estate: &mut Estate) {
        let unread: BTreeSet<UnknownFact> = unknown_facts(estate).into_iter().collect();
        let objects: Vec<Object> =
            self.facts.iter().filter(|fact| unread.contains(*fact)).map(|fact| fact.of).collect();
        for object in objects {
            match object {
                Object::Resource(resource) => self.value.apply_to_resource(estate, resource),
                Object::Group(role) => self.value.apply_to_role(estate, role),
                Object::Node(node) => self.value.apply_to_node(estate, node),
                Object::Network(network) => self.value.apply_to_network(estate, network),
                _ => self.value.apply_to_cluster(estate),
            }
        }
    }

    /// Returns the varied settings that belong to `roles`, or all of them if none does.
    pub(super) fn facts_for_roles(&self, estate: &Estate, roles: &BTreeSet<GroupId>) -> Vec<UnknownFact> {
        let is_of_role = |fact: &UnknownFact| fact.role(estate).is_some_and(|role| roles.contains(&role));
        let own: Vec<UnknownFact> = self.facts.iter().copied().filter(is_of_role).collect();
        if own.is_empty() { self.facts.clone() } else { own }
    }

    /// Returns whether the value changes which services a fault interrupts at all, so that an additional
    /// interruption counts as worse.
    pub(super) fn changes_affected_services(&self) -> bool {
        matches!(self.value, AlternativeValue::OwnedBy(_) | AlternativeValue::DependsOnAll)
    }
}

impl AlternativeValue {
    /// Returns whether this alternative value is consistent with the rest of the estate.
    fn is_consistent_with(self, estate: &Estate, object: Object, fixed_nodes: NodeSet) -> bool {
        let witness = estate.cluster.witness;
        match (self, object) {
            (AlternativeValue::WitnessOffline, Object::Resource(one)) => {
                witness.is_some_and(|witness| witness.resource == one)
            }
            (AlternativeValue::NodeDown, Object::Node(node)) => {
                !fixed_nodes.contains(node) && !is_known_to_run(estate, node)
            }
            (AlternativeValue::NodePaused, Object::Node(node)) => !fixed_nodes.contains(node),
            (AlternativeValue::WithWitness, _) => witness.is_none() && can_add_witness(estate),
            (AlternativeValue::DiskOnly, _) => {
                witness.is_some_and(|witness| witness.kind == WitnessKind::Disk)
            }
            (AlternativeValue::NetworkUnused, Object::Network(network)) => {
                addresses_in_network(estate, network).is_empty()
            }
            // The cluster itself keeps all nodes as possible owners of the witness and of its own name.
            (AlternativeValue::RunsOnlyOn(_), Object::Resource(one)) => {
                !estate.groups[estate.resources[one].group].core
            }
            (AlternativeValue::KeptApart | AlternativeValue::Prefers(_), Object::Group(role)) => {
                !estate.groups[role].core
            }
            _ => true,
        }
    }

    fn apply_to_resource(self, estate: &mut Estate, id: ResourceId) {
        let owner = estate.groups[estate.resources[id].group].owner_node;
        let networks = &estate.cluster.networks;
        let resource = &mut estate.resources[id];
        match self {
            AlternativeValue::RunsOnlyOn(nodes) => {
                resource.possible_owners =
                    resource.possible_owners.intersection(nodes.union(NodeSet::of(owner)));
            }
            AlternativeValue::InNetwork(network)
                if matches!(resource.kind, ResourceKind::IpAddress { .. })
                    && networks[network].role == NetworkRole::ClusterAndClient
                    && networks[network].nodes.contains(owner) =>
            {
                resource.kind = ResourceKind::IpAddress { network: Some(network) };
            }
            AlternativeValue::Locked => resource.locked = true,
            AlternativeValue::VetoesMoves => resource.vetoes_moves = true,
            AlternativeValue::NoRestarts => resource.restart_threshold = 0,
            AlternativeValue::WitnessOffline => {
                (resource.starts_online, resource.persistent_state) = (false, false);
            }
            AlternativeValue::SynchronizedOnlyOn(nodes) => {
                for replica in estate.replicas.ids() {
                    if estate.replicas[replica].availability_group == id
                        && is_unread_synchronous_replica(estate, replica)
                        && estate.replica_nodes(replica).intersection(nodes).is_empty()
                    {
                        estate.replicas[replica].synchronization_state = SynchronizationState::Synchronizing;
                    }
                }
            }
            AlternativeValue::DependsOnAll => depend_on_all(estate, id),
            _ => {}
        }
    }

    fn apply_to_role(self, estate: &mut Estate, id: GroupId) {
        match self {
            AlternativeValue::OwnedBy(node) => {
                let is_possible = possible_owners(estate, id).contains(node);
                if is_possible && estate.cluster.nodes[node].starts_up {
                    estate.groups[id].owner_node = node;
                }
            }
            AlternativeValue::Prefers(node) => estate.groups[id].preferred_owners = vec![node],
            AlternativeValue::NoFailovers => estate.groups[id].failover_threshold = Some(0),
            AlternativeValue::KeptApart => {
                let stated =
                    estate.groups.iter().flat_map(|role| role.anti_affinity_class_names.iter().cloned());
                let classes: BTreeSet<String> = stated.chain([String::from("unread")]).collect();
                estate.groups[id].anti_affinity_class_names = classes.into_iter().collect();
            }
            _ => {}
        }
    }

    fn apply_to_node(self, estate: &mut Estate, id: NodeId) {
        match self {
            AlternativeValue::NodeDown => estate.cluster.nodes[id].starts_up = false,
            AlternativeValue::NodePaused => estate.cluster.nodes[id].starts_paused = true,
            AlternativeValue::NoVote => estate.cluster.nodes[id].node_weight = false,
            AlternativeValue::ServicesMissing => {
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

    fn apply_to_network(self, estate: &mut Estate, id: NetworkId) {
        match self {
            AlternativeValue::NetworkUnused => estate.cluster.networks[id].role = NetworkRole::None,
            _ => {
                for address in addresses_in_network(estate, id) {
                    AlternativeValue::RunsOnlyOn(NodeSet::EMPTY).apply_to_resource(estate, address);
                }
            }
        }
    }

    fn apply_to_cluster(self, estate: &mut Estate) {
        match self {
            AlternativeValue::WithWitness if estate.cluster.witness.is_none() => add_witness(estate),
            AlternativeValue::DiskOnly => estate.cluster.disk_only = true,
            AlternativeValue::StaticQuorum => estate.cluster.dynamic_quorum = false,
            AlternativeValue::NoDrainOnShutdown => estate.cluster.drain_on_shutdown = false,
            AlternativeValue::EnforcedAntiAffinity => estate.cluster.enforced_anti_affinity = true,
            _ => {}
        }
    }
}

/// Returns whether a node owns a resource that was imported as Online, so that it can't be Down.
fn is_known_to_run(estate: &Estate, node: NodeId) -> bool {
    let owned = estate
        .groups
        .pairs()
        .filter(|(id, role)| role.owner_node == node && !is_unread(estate, Object::Group(*id), "owner-node"));
    owned.flat_map(|(_, role)| &role.resources).any(|one| {
        estate.resources[*one].starts_online && !is_unread(estate, Object::Resource(*one), "state")
    })
}

fn addresses_in_network(estate: &Estate, id: NetworkId) -> Vec<ResourceId> {
    let is_in =
        |one: &ResourceId| estate.resources[*one].kind == ResourceKind::IpAddress { network: Some(id) };
    estate.resources.ids().filter(is_in).collect()
}

/// Makes a resource depend on every suitable resource of its role. Its own dependents are left out, so that
/// no cycle can arise.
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
            && !is_unusable_address(estate, *one, estate.groups[role].owner_node)
            && estate.dependency_path(*one, dependent).is_empty()
    };
    let providers: Vec<ResourceId> =
        estate.groups[role].resources.iter().copied().filter(is_provider).collect();
    for provider in providers {
        estate.resources[dependent].depends_on.parts.push(DependencyPart { any_of: vec![provider] });
        estate.resources[provider].dependents.push(dependent);
    }
}

/// Returns whether a witness can be added to the estate. That needs the core group, and some resource to copy
/// policies from.
pub(super) fn can_add_witness(estate: &Estate) -> bool {
    estate.core_group().is_some() && !estate.resources.is_empty()
}

fn add_witness(estate: &mut Estate) {
    const ARBITRATION_TIME: Millis = Millis(6_000);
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
    estate.cluster.witness =
        Some(Witness { resource, kind: WitnessKind::Cloud, challenge: ARBITRATION_TIME });
}
