//! Alternative values for the unknown settings of an estate.
//!
//! The simulation uses the default for an unknown setting. An [`UnknownSettingVariant`] gives it another
//! value that Windows allows, so that a caller can simulate again and compare. A key of roles or resources is
//! varied for all of them at once, because roles rarely affect each other. A key of nodes is varied node by
//! node, and for several nodes together. [`combinations`] varies several keys at once.

pub(in crate::verdict) mod combinations;
pub(in crate::verdict) mod idle;

use std::collections::BTreeSet;

use super::unknown_settings_with_replica_states;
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
use crate::verdict::availability::SYNCHRONIZATION_STATE_KEY;

/// Values to try instead of the defaults, for some settings that were not imported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::verdict) struct UnknownSettingVariant {
    /// The settings that get another value, grouped by their key in the estate file; never empty.
    varied_keys: Vec<VariedKey>,
}

/// A value to try for one estate key that was not imported, and the cluster objects that get this value.
#[derive(Debug, Clone, PartialEq, Eq)]
struct VariedKey {
    settings: Vec<UnknownFact>,
    value: UnknownSettingValue,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum UnknownSettingValue {
    /// The resource can run only on its present owner and on these nodes.
    PossibleOwnersLimitedTo(NodeSet),
    /// An IP address whose network is unknown is taken to be in this network, provided that its owner node
    /// is.
    AddressInNetwork(NetworkId),
    /// The IP addresses in a network whose nodes are unknown can come online only on their present owner
    /// node.
    AddressesStayOnOwner,
    NetworkRoleNone,
    /// Assumes the widest dependencies: a service depends on every other resource of its role, and a network
    /// name on every IP address that is online.
    DependsOnWholeRole,
    ResourceLocked,
    ResourceVetoesMoves,
    ZeroRestartThreshold,
    WitnessOffline,
    /// The replicas of unknown synchronization state have not caught up, except on these nodes.
    ReplicasSynchronizedOnlyOn(NodeSet),
    OwnerNode(NodeId),
    PreferredOwner(NodeId),
    ZeroFailoverThreshold,
    InAllAntiAffinityClasses,
    NodeDown,
    NodePaused,
    NodeWithoutVote,
    ServicesNotInstalled,
    ClusterHasWitness,
    ClusterHasOfflineWitness,
    DiskOnlyQuorum,
    DynamicQuorumOff,
    NoDrainOnShutdown,
    EnforcedAntiAffinity,
}

/// Lists the alternative values of unknown settings that are worth simulating, one key at a time and the
/// simplest of each key first. Nodes in `varied_nodes` are tried one by one. The state of those in
/// `fixed_nodes` is not varied, because the what-if takes it for granted.
pub(in crate::verdict) fn list_setting_variants(
    estate: &Estate,
    varied_nodes: NodeSet,
    fixed_nodes: NodeSet,
) -> Vec<UnknownSettingVariant> {
    let all = alternative_values_by_key(estate, varied_nodes, fixed_nodes).into_iter().flatten();
    all.filter(|one| one.value.has_effect_alone(estate))
        .map(|one| UnknownSettingVariant { varied_keys: vec![one] })
        .collect()
}

/// Returns, for each unknown key, every way to vary it that is consistent with the estate.
fn alternative_values_by_key(
    estate: &Estate,
    varied_nodes: NodeSet,
    fixed_nodes: NodeSet,
) -> Vec<Vec<VariedKey>> {
    let mut by_key: Vec<Vec<UnknownFact>> = Vec::new();
    for fact in &unknown_settings_with_replica_states(estate) {
        let is_alike = |other: &UnknownFact| {
            other.key == fact.key && std::mem::discriminant(&other.of) == std::mem::discriminant(&fact.of)
        };
        match by_key.iter_mut().find(|facts| is_alike(&facts[0])) {
            Some(facts) => facts.push(*fact),
            None => by_key.push(vec![*fact]),
        }
    }
    let alternatives = |facts: Vec<UnknownFact>| {
        let mut all = Vec::new();
        for value in alternative_values(estate, &facts[0], varied_nodes) {
            let facts: Vec<UnknownFact> = facts
                .iter()
                .copied()
                .filter(|fact| value.is_consistent_with(estate, fact.of, fixed_nodes))
                .collect();
            let subsets = setting_subsets_to_vary(&facts, varied_nodes);
            all.extend(subsets.into_iter().map(|settings| VariedKey { settings, value }));
        }
        all
    };
    by_key.into_iter().map(alternatives).collect()
}

/// Returns whether other values of an unknown setting are simulated. Times, names and rarely changed policies
/// are not.
pub(in crate::verdict) fn has_alternative_values(estate: &Estate, fact: &UnknownFact) -> bool {
    let nodes = estate.cluster.nodes.ids().take(1).collect();
    alternative_values(estate, fact, nodes).iter().any(|value| {
        value.has_effect_alone(estate) && value.is_consistent_with(estate, fact.of, NodeSet::EMPTY)
    })
}

/// Returns the alternative values to try for an unknown setting; empty for a key that cannot decide a
/// verdict.
fn alternative_values(estate: &Estate, fact: &UnknownFact, nodes: NodeSet) -> Vec<UnknownSettingValue> {
    let nowhere_else = UnknownSettingValue::PossibleOwnersLimitedTo(NodeSet::EMPTY);
    let each_node = |value: fn(NodeId) -> UnknownSettingValue| nodes.iter().map(value);
    let networks_were_read = !estate.is_unknown(Object::Cluster, "network");
    match (fact.of, fact.key) {
        (Object::Resource(_), "possible-owners") => {
            let but_one = nodes.iter().map(|node| estate.cluster.all_nodes().difference(NodeSet::of(node)));
            let one_more = nodes.iter().map(NodeSet::of);
            [NodeSet::EMPTY]
                .into_iter()
                .chain(one_more)
                .chain(but_one)
                .map(UnknownSettingValue::PossibleOwnersLimitedTo)
                .collect()
        }
        // The service behind it may be missing on the other nodes.
        (Object::Resource(_), "service-name" | "type") => vec![nowhere_else],
        (Object::Resource(_), "network") if networks_were_read => {
            estate.cluster.networks.ids().map(UnknownSettingValue::AddressInNetwork).collect()
        }
        (Object::Resource(_), "network") => vec![nowhere_else],
        (Object::Resource(_), "depends-on") => vec![UnknownSettingValue::DependsOnWholeRole],
        (Object::Resource(_), SYNCHRONIZATION_STATE_KEY) => {
            // The loss of a partner is a new risk only if it was the last one that had caught up.
            let unread: NodeSet = estate
                .replicas
                .ids()
                .filter(|one| is_synchronous_with_unknown_state(estate, *one))
                .flat_map(|one| estate.replica_nodes(one).iter())
                .collect();
            let last = nodes.intersection(unread).iter().filter(|_| unread.len() > 1).map(NodeSet::of);
            [NodeSet::EMPTY]
                .into_iter()
                .chain(last)
                .map(UnknownSettingValue::ReplicasSynchronizedOnlyOn)
                .collect()
        }
        (Object::Resource(_), "locked") => vec![UnknownSettingValue::ResourceLocked],
        (Object::Resource(_), "vetoes-moves") => vec![UnknownSettingValue::ResourceVetoesMoves],
        (Object::Resource(_), "restart-threshold") => vec![UnknownSettingValue::ZeroRestartThreshold],
        (Object::Resource(_), "state") => vec![UnknownSettingValue::WitnessOffline],
        (Object::Group(_), "owner-node") => each_node(UnknownSettingValue::OwnerNode).collect(),
        (Object::Group(_), "preferred-owners") => each_node(UnknownSettingValue::PreferredOwner).collect(),
        (Object::Group(_), "failover-threshold") => vec![UnknownSettingValue::ZeroFailoverThreshold],
        (Object::Group(_), "anti-affinity-class-names") => {
            vec![UnknownSettingValue::InAllAntiAffinityClasses]
        }
        (Object::Node(_), "state") => vec![UnknownSettingValue::NodeDown, UnknownSettingValue::NodePaused],
        (Object::Node(_), "node-weight") => vec![UnknownSettingValue::NodeWithoutVote],
        (Object::Node(_), "service") => vec![UnknownSettingValue::ServicesNotInstalled],
        (Object::Network(_), "nodes") => vec![UnknownSettingValue::AddressesStayOnOwner],
        (Object::Network(_), "role") => vec![UnknownSettingValue::NetworkRoleNone],
        (Object::Cluster, "quorum" | "quorum-resource" | "quorum-type") => {
            vec![
                UnknownSettingValue::ClusterHasWitness,
                UnknownSettingValue::ClusterHasOfflineWitness,
                UnknownSettingValue::DiskOnlyQuorum,
            ]
        }
        (Object::Cluster, "dynamic-quorum") => vec![UnknownSettingValue::DynamicQuorumOff],
        (Object::Cluster, "drain-on-shutdown") => vec![UnknownSettingValue::NoDrainOnShutdown],
        (Object::Cluster, "cluster-enforced-anti-affinity") => {
            vec![UnknownSettingValue::EnforcedAntiAffinity]
        }
        _ => Vec::new(),
    }
}

fn is_synchronous_with_unknown_state(estate: &Estate, id: ReplicaId) -> bool {
    estate.replicas[id].synchronization_state_is_unknown && estate.replicas[id].modes.is_synchronous()
}

/// Returns the subsets of unknown settings that get another value together. For node settings: each node
/// alone, all but each one, and all. For other objects: all.
fn setting_subsets_to_vary(facts: &[UnknownFact], varied_nodes: NodeSet) -> Vec<Vec<UnknownFact>> {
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

impl UnknownSettingVariant {
    /// Returns the unknown settings that get an alternative value.
    pub(in crate::verdict) fn varied_settings(&self) -> impl Iterator<Item = UnknownFact> {
        self.varied_keys.iter().flat_map(|key| key.settings.iter().copied())
    }

    /// Sets the alternative values in an estate, for the settings that are unknown there.
    pub(in crate::verdict) fn apply(&self, estate: &mut Estate) {
        let is_varied =
            |fact: &UnknownFact| self.varied_keys.iter().any(|one| one.settings[0].key == fact.key);
        let unread: BTreeSet<UnknownFact> =
            unknown_settings_with_replica_states(estate).into_iter().filter(is_varied).collect();
        for VariedKey { settings, value } in &self.varied_keys {
            for fact in settings.iter().filter(|fact| unread.contains(*fact)) {
                match fact.of {
                    Object::Resource(resource) => value.apply_to_resource(estate, resource),
                    Object::Group(role) => value.apply_to_role(estate, role),
                    Object::Node(node) => value.apply_to_node(estate, node),
                    Object::Network(network) => value.apply_to_network(estate, network),
                    _ => value.apply_to_cluster(estate),
                }
            }
        }
    }

    /// Returns the varied settings that belong to `roles`. For an estate key with none of those, returns all
    /// its varied settings.
    pub(in crate::verdict) fn settings_of_roles(
        &self,
        estate: &Estate,
        roles: &BTreeSet<GroupId>,
    ) -> Vec<UnknownFact> {
        let is_of_role = |fact: &UnknownFact| fact.role(estate).is_some_and(|role| roles.contains(&role));
        let of_key = |key: &VariedKey| {
            let own: Vec<UnknownFact> = key.settings.iter().copied().filter(is_of_role).collect();
            if own.is_empty() { key.settings.clone() } else { own }
        };
        self.varied_keys.iter().flat_map(of_key).collect()
    }

    /// Returns whether these trial values change a role's owner node or dependencies. That changes which
    /// services a fault interrupts, so an additional interruption counts as a worse result.
    pub(in crate::verdict) fn varies_owner_or_dependencies(&self) -> bool {
        self.varied_keys.iter().any(|key| {
            matches!(key.value, UnknownSettingValue::OwnerNode(_) | UnknownSettingValue::DependsOnWholeRole)
        })
    }
}

impl UnknownSettingValue {
    /// Returns whether this alternative value can change a result while all other settings keep their values.
    fn has_effect_alone(self, estate: &Estate) -> bool {
        let cluster = &estate.cluster;
        match self {
            // A dynamic witness loses its vote when it is offline, which is the same as having no witness.
            UnknownSettingValue::ClusterHasOfflineWitness => {
                !(cluster.dynamic_quorum && cluster.windows.has_dynamic_witness())
            }
            UnknownSettingValue::InAllAntiAffinityClasses => cluster.enforced_anti_affinity,
            _ => true,
        }
    }

    /// Returns whether this alternative value is consistent with the rest of the estate.
    fn is_consistent_with(self, estate: &Estate, object: Object, fixed_nodes: NodeSet) -> bool {
        let witness = estate.cluster.witness;
        match (self, object) {
            (UnknownSettingValue::WitnessOffline, Object::Resource(one)) => {
                witness.is_some_and(|witness| witness.resource == one)
            }
            (UnknownSettingValue::NodeDown, Object::Node(node)) => {
                !fixed_nodes.contains(node) && !is_node_known_to_run(estate, node)
            }
            (UnknownSettingValue::NodePaused, Object::Node(node)) => !fixed_nodes.contains(node),
            (UnknownSettingValue::ClusterHasWitness | UnknownSettingValue::ClusterHasOfflineWitness, _) => {
                witness.is_none() && can_add_witness(estate)
            }
            (UnknownSettingValue::DiskOnlyQuorum, _) => {
                witness.is_some_and(|witness| witness.kind == WitnessKind::Disk)
            }
            (UnknownSettingValue::NetworkRoleNone, Object::Network(network)) => {
                addresses_in_network(estate, network).is_empty()
            }
            // The cluster itself keeps all nodes as possible owners of the witness and of its own name.
            (UnknownSettingValue::PossibleOwnersLimitedTo(_), Object::Resource(one)) => {
                !estate.groups[estate.resources[one].group].core
            }
            (
                UnknownSettingValue::InAllAntiAffinityClasses | UnknownSettingValue::PreferredOwner(_),
                Object::Group(role),
            ) => !estate.groups[role].core,
            _ => true,
        }
    }

    fn apply_to_resource(self, estate: &mut Estate, id: ResourceId) {
        let owner = estate.groups[estate.resources[id].group].owner_node;
        let networks = &estate.cluster.networks;
        let resource = &mut estate.resources[id];
        match self {
            UnknownSettingValue::PossibleOwnersLimitedTo(nodes) => {
                resource.possible_owners =
                    resource.possible_owners.intersection(nodes.union(NodeSet::of(owner)));
            }
            UnknownSettingValue::AddressInNetwork(network)
                if matches!(resource.kind, ResourceKind::IpAddress { .. })
                    && networks[network].role == NetworkRole::ClusterAndClient
                    && networks[network].nodes.contains(owner) =>
            {
                resource.kind = ResourceKind::IpAddress { network: Some(network) };
            }
            UnknownSettingValue::ResourceLocked => resource.locked = true,
            UnknownSettingValue::ResourceVetoesMoves => resource.vetoes_moves = true,
            UnknownSettingValue::ZeroRestartThreshold => resource.restart_threshold = 0,
            UnknownSettingValue::WitnessOffline => {
                (resource.starts_online, resource.persistent_state) = (false, false);
            }
            UnknownSettingValue::ReplicasSynchronizedOnlyOn(nodes) => {
                for replica in estate.replicas.ids() {
                    if estate.replicas[replica].availability_group == id
                        && is_synchronous_with_unknown_state(estate, replica)
                        && estate.replica_nodes(replica).intersection(nodes).is_empty()
                    {
                        estate.replicas[replica].synchronization_state = SynchronizationState::Synchronizing;
                    }
                }
            }
            UnknownSettingValue::DependsOnWholeRole => add_dependencies_within_role(estate, id),
            _ => {}
        }
    }

    fn apply_to_role(self, estate: &mut Estate, id: GroupId) {
        match self {
            UnknownSettingValue::OwnerNode(node) => {
                let is_possible = possible_owners(estate, id).contains(node);
                if is_possible && estate.cluster.nodes[node].starts_up {
                    estate.groups[id].owner_node = node;
                }
            }
            UnknownSettingValue::PreferredOwner(node) => estate.groups[id].preferred_owners = vec![node],
            UnknownSettingValue::ZeroFailoverThreshold => estate.groups[id].failover_threshold = Some(0),
            UnknownSettingValue::InAllAntiAffinityClasses => {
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
            UnknownSettingValue::NodeDown => estate.cluster.nodes[id].starts_up = false,
            UnknownSettingValue::NodePaused => estate.cluster.nodes[id].starts_paused = true,
            UnknownSettingValue::NodeWithoutVote => estate.cluster.nodes[id].node_weight = false,
            UnknownSettingValue::ServicesNotInstalled => {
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
            UnknownSettingValue::NetworkRoleNone => estate.cluster.networks[id].role = NetworkRole::None,
            _ => {
                for address in addresses_in_network(estate, id) {
                    UnknownSettingValue::PossibleOwnersLimitedTo(NodeSet::EMPTY)
                        .apply_to_resource(estate, address);
                }
            }
        }
    }

    fn apply_to_cluster(self, estate: &mut Estate) {
        match self {
            UnknownSettingValue::ClusterHasWitness if estate.cluster.witness.is_none() => {
                add_witness(estate, true);
            }
            UnknownSettingValue::ClusterHasOfflineWitness if estate.cluster.witness.is_none() => {
                add_witness(estate, false);
            }
            UnknownSettingValue::DiskOnlyQuorum => estate.cluster.disk_only = true,
            UnknownSettingValue::DynamicQuorumOff => estate.cluster.dynamic_quorum = false,
            UnknownSettingValue::NoDrainOnShutdown => estate.cluster.drain_on_shutdown = false,
            UnknownSettingValue::EnforcedAntiAffinity => estate.cluster.enforced_anti_affinity = true,
            _ => {}
        }
    }
}

/// Returns whether a node owns a resource that was imported as Online, so that it can't be Down.
fn is_node_known_to_run(estate: &Estate, node: NodeId) -> bool {
    let owned = estate
        .groups
        .pairs()
        .filter(|(id, role)| role.owner_node == node && !estate.is_unknown(Object::Group(*id), "owner-node"));
    owned.flat_map(|(_, role)| &role.resources).any(|one| {
        estate.resources[*one].starts_online && !estate.is_unknown(Object::Resource(*one), "state")
    })
}

fn addresses_in_network(estate: &Estate, id: NetworkId) -> Vec<ResourceId> {
    let is_in =
        |one: &ResourceId| estate.resources[*one].kind == ResourceKind::IpAddress { network: Some(id) };
    estate.resources.ids().filter(is_in).collect()
}

/// Makes a resource depend on every suitable resource of its role. Its own dependents are left out, so that
/// no cycle can arise.
fn add_dependencies_within_role(estate: &mut Estate, dependent: ResourceId) {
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
                    && impact::is_needed_by_clients(estate, *one)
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
pub(in crate::verdict) fn can_add_witness(estate: &Estate) -> bool {
    estate.core_group().is_some() && !estate.resources.is_empty()
}

fn add_witness(estate: &mut Estate, is_online: bool) {
    const WITNESS_ARBITRATION_TIME: Millis = Millis(6_000);
    let Some((core, template)) = estate.core_group().zip(estate.resources.iter().next()) else { return };
    let witness = Resource {
        name: String::from("Witness"),
        kind: ResourceKind::Other,
        group: core,
        possible_owners: estate.cluster.all_nodes(),
        depends_on: DependencyExpression::default(),
        dependents: Vec::new(),
        starts_online: is_online,
        persistent_state: is_online,
        locked: false,
        vetoes_moves: false,
        checkpoints: Vec::new(),
        lease_timeout: None,
        unreachable_on: NodeSet::EMPTY,
        load: Default::default(),
        ..template.clone()
    };
    let resource = estate.resources.push(witness);
    estate.groups[core].resources.push(resource);
    estate.cluster.witness =
        Some(Witness { resource, kind: WitnessKind::Cloud, challenge: WITNESS_ARBITRATION_TIME });
}
