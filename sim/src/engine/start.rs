//! Builds the initial simulation state from an estate.

use crate::engine::resources::health;
use std::collections::BTreeSet;
use std::sync::Arc;

use crate::containers::sparse::SparseIdMap;
use crate::decisions::polls::{HealthCheckMode, HealthCheckResults};
use crate::decisions::{quorum, ssis};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::network::NetworkRole;
use crate::model::resource::{Resource, ResourceKind, RestartAction};
use crate::model::scenario::{Scenario, StartKind};
use crate::model::service::StartType;
use crate::model::states::NodeStatus;
use crate::model::time::{Millis, SimTime};
use crate::world::diagnostics::{Diagnostics, ServerDiagnosticsResult};
use crate::world::event::Event;
use crate::world::links::{Links, NetworkState};
use crate::world::loops::LoopWatch;
use crate::world::queue::Queue;
use crate::world::*;

/// The initial simulation state of an estate, for callers that simulate it many times. Building it takes
/// longer than a short run of a large cluster, and a copy is cheap.
#[derive(Debug, Clone)]
pub(crate) struct InitialState(World);

impl InitialState {
    /// Builds the initial simulation state of a scenario's estate. The script is not read.
    pub(crate) fn new(scenario: &Scenario) -> InitialState {
        InitialState(World::unscripted(scenario))
    }

    /// Returns the simulation state with a scenario's script scheduled. The scenario must have the estate
    /// that this state was built from.
    pub(crate) fn into_world_with_script(self, scenario: &Scenario) -> World {
        let InitialState(mut world) = self;
        world.schedule_script(scenario);
        world
    }
}

impl World {
    /// Creates the initial simulation state of a scenario, with every script step scheduled.
    pub fn new(scenario: &Scenario) -> World {
        InitialState::new(scenario).into_world_with_script(scenario)
    }

    /// Creates the initial simulation state of a scenario, without scheduling its script. The caller
    /// schedules steps as needed.
    pub fn unscripted(scenario: &Scenario) -> World {
        let mut world = World::without_health_checks(scenario);
        schedule_health_checks(&scenario.estate, &mut world);
        world
    }

    /// Creates the initial state of a scenario like [`World::new`], but simulates every health check, even
    /// those that can detect nothing. Tests compare it with a normal run, which skips those.
    pub fn with_every_health_check(scenario: &Scenario) -> World {
        let mut world = World::without_health_checks(scenario);
        world.schedule_script(scenario);
        let seen = |resource| HealthCheckResults {
            result: initial_diagnostics_result(&scenario.estate, resource),
            stuck_since: None,
        };
        world.polls = HealthCheckMode::Every(world.resources.ids().map(seen).collect());
        schedule_health_checks(&scenario.estate, &mut world);
        world
    }

    fn without_health_checks(scenario: &Scenario) -> World {
        let estate = &scenario.estate;
        let mut world = World {
            now: SimTime::START,
            estate: EstateId::from_index(0),
            nodes: estate.cluster.nodes.iter().map(initial_node_state).collect(),
            groups: estate.groups.iter().map(initial_group_state).collect(),
            resources: estate.resources.iter().map(initial_resource_state).collect(),
            services: estate.services.iter().map(|_| None).collect(),
            view: estate.cluster.nodes.ids().filter(|node| estate.cluster.nodes[*node].starts_up).collect(),
            alive: NodeSet::EMPTY,
            forced: false,
            before_force: None,
            loops: LoopWatch::default(),
            forming: false,
            others: Vec::new(),
            missed: SparseIdMap::default(),
            drains: SparseIdMap::default(),
            waiting: SparseIdMap::default(),
            blocked: SparseIdMap::default(),
            failbacks: SparseIdMap::default(),
            failovers: SparseIdMap::default(),
            restarts: SparseIdMap::default(),
            links: Links::default(),
            networks: estate.cluster.networks.iter().map(|_| initial_network_state()).collect(),
            leaving: NodeSet::EMPTY,
            waited_for: NodeSet::EMPTY,
            database: NodeSet::EMPTY,
            votes: Votes::default(),
            witness_lost_at: None,
            witness_reachable: true,
            files: estate.file_contents.iter().copied().collect(),
            checkpoints: estate.checkpoints.iter().map(|_| None).collect(),
            packages: Arc::new(initial_packages(estate)),
            running: Vec::new(),
            dns_lost: false,
            ad_lost: false,
            polls: HealthCheckMode::Skipped,
            group_sets: estate.group_sets.iter().map(|_| GroupSetWorld::default()).collect(),
            clock: Millis::ZERO,
            queue: Queue::default(),
            replication: Default::default(),
        };
        for node in world.nodes.ids() {
            world.set_cluster_service(node, world.nodes[node].cluster);
        }
        let without_quorum = estate.nodes_without_quorum();
        for node in without_quorum.iter() {
            world.nodes[node].machine = Machine::On;
        }
        if world.view.is_empty() {
            // The cluster start that these resources wait for has not happened yet.
            world.resources.ids().for_each(|resource| world.resources[resource].parked = false);
        }
        world.forced = estate.cluster.starts_forced && !world.view.is_empty();
        world.database = if world.view.is_empty() { estate.cluster.all_nodes() } else { world.view };
        start_automatic_services(estate, &mut world);
        let lost_witness = mark_witness_initially_lost(estate, &mut world);
        // A node without quorum has not seen the witness, so nothing may count on it.
        world.witness_reachable &= without_quorum.is_empty() || estate.cluster.witness.is_none();
        adopt_roles_of_lost_primaries(estate, &mut world);
        mark_initially_failed_resources(estate, &mut world, lost_witness);
        start_initially_online_resources(estate, &mut world);
        crate::engine::resources::replicas::start::initialize_replicas(estate, &mut world);
        register_checkpoints(estate, &mut world);
        for node in estate.cluster.all_nodes().difference(world.database).iter() {
            world.nodes[node].old_copies = Some(world.checkpoints.clone());
        }
        crate::engine::groups::group_sets::mark_running_sets_ready(estate, &mut world);
        world.queue.schedule(SimTime::START, Event::ScenarioStarted);
        world
    }

    fn schedule_script(&mut self, scenario: &Scenario) {
        for (line, step) in scenario.script.iter().enumerate() {
            let line = u16::try_from(line).expect("lowering refuses scripts with more than 65 535 lines");
            self.queue.schedule(step.at, Event::ScriptStepDue(line));
        }
    }
}

fn initial_packages(estate: &Estate) -> BTreeSet<(StoreId, PackageId)> {
    let stores = estate.stores.pairs();
    stores.flat_map(|(store, info)| info.packages.iter().map(move |package| (store, *package))).collect()
}

fn initial_node_state(node: &crate::model::cluster::Node) -> NodeWorld {
    let (machine, cluster) = match node.starts_up {
        true => (Machine::On, ClusterService::Member),
        false => (Machine::Off, ClusterService::Stopped),
    };
    NodeWorld {
        machine,
        cluster,
        registry: node.registry.iter().copied().collect(),
        old_copies: None,
        old_settings: (!node.starts_up).then(|| EstateId::from_index(0)),
        dropped: false,
        cut_off: false,
        stale_roles: Vec::new(),
        start: StartKind::Normal,
        hung: false,
        prevent_quorum: false,
        losses: Vec::new(),
        quarantined_until: None,
        paused: node.starts_paused,
        status: NodeStatus::Normal,
    }
}

fn initial_network_state() -> NetworkWorld {
    NetworkWorld { state: NetworkState::Up, failed: NodeSet::EMPTY }
}

/// An estate names the last primary as the owner of a group's role. If that node is down, the cluster has given the
/// role to a member, where it is offline (`wsfc:W-PLC-07`).
fn adopt_roles_of_lost_primaries(estate: &Estate, world: &mut World) {
    let Some(member) = world.view.iter().next() else { return };
    for group in &estate.availability_groups {
        let resource = &estate.resources[group.resource];
        if !resource.starts_online && !world.view.contains(world.groups[resource.group].owner) {
            world.groups[resource.group].owner = member;
        }
    }
}

fn initial_group_state(group: &crate::model::group::Group) -> GroupWorld {
    GroupWorld {
        owner: group.owner_node,
        moving: None,
        arriving: false,
        default_owner: group.default_owner,
        persistent: group.persistent_state,
        queued: false,
        drained_from: None,
        unmonitored: false,
        stopped_unseen: false,
    }
}

/// Returns the initial state of a resource. One that is meant to be online but is not waits for the next
/// start of the Cluster service (`wsfc:W-RES-11`).
fn initial_resource_state(info: &Resource) -> ResourceWorld {
    let components = info.sql_health().map_or_default(|health| health.components);
    ResourceWorld {
        state: ResourceState::Offline,
        wanted: info.persistent_state,
        since: SimTime::START,
        broken: false,
        stalled: false,
        diagnostics: Diagnostics::started(SimTime::START, components),
        faults: Default::default(),
        maintenance: info.maintenance_mode,
        own_monitor: info.separate_monitor,
        deadlocked: false,
        going_down: false,
        parked: info.persistent_state && !info.starts_online,
        held: false,
        seized: false,
        retried: false,
        is_looping: false,
        timer: None,
    }
}

/// Starts the services with the startup type Automatic. They started at boot, before the cluster brought any
/// disk online.
fn start_automatic_services(estate: &Estate, world: &mut World) {
    for (service, info) in estate.services.pairs() {
        if info.start_type == StartType::Automatic && world.nodes[info.node].machine == Machine::On {
            let loaded =
                estate.is_ssis(service).then(|| ssis::config_if_started_now(estate, world, service).0);
            world.services[service] = Some(RunningService { by: None, loaded, hung: false });
        }
    }
}

/// Marks the witness as lost from the start if the host of its share is down, or if the estate gives its
/// state as Failed. In that case the fault lasts until `witness-return`. Returns the witness if it is lost.
fn mark_witness_initially_lost(estate: &Estate, world: &mut World) -> Option<ResourceId> {
    let witness = estate.cluster.witness?.resource;
    let is_host_down = estate.cluster.witness_share_host().is_some() && {
        let mut running = world.clone();
        start_initially_online_resources(estate, &mut running);
        quorum::is_witness_share_host_down(estate, &running)
    };
    world.witness_reachable = is_host_down || !estate.resources[witness].starts_failed;
    world.witness_lost_at = (is_host_down || !world.witness_reachable).then_some(SimTime::START);
    world.witness_lost_at.map(|_| witness)
}

/// Fails the resources that are Failed according to the estate, as if they had just reached their restart
/// threshold, and schedules their retries (`wsfc:W-RST-09`).
fn mark_initially_failed_resources(estate: &Estate, world: &mut World, lost_witness: Option<ResourceId>) {
    for (resource, info) in estate.resources.pairs() {
        let is_lost = lost_witness == Some(resource);
        let is_failed = info.starts_failed || is_lost && info.starts_online;
        if !is_failed || !world.view.contains(world.owner_of(estate, resource)) {
            continue;
        }
        let is_retried =
            info.persistent_state && info.restart_action != RestartAction::DontRestart && !is_lost;
        let retry = info.retry_period_on_failure.filter(|_| is_retried);
        let timer =
            retry.map(|period| world.queue.schedule(SimTime::START + period, Event::RetryDue(resource)));
        let state = &mut world.resources[resource];
        (state.state, state.parked, state.timer) = (ResourceState::Failed, true, timer);
    }
}

/// Starts the resources that are online according to the estate, dependencies first, where that is possible.
/// A service that could not have started is Failed instead.
fn start_initially_online_resources(estate: &Estate, world: &mut World) {
    let mut waiting: IdVec<ResourceId, bool> =
        estate.resources.iter().map(|info| info.starts_online).collect();
    let mut next_round = BTreeSet::new();
    for resource in world.resources.ids() {
        if waiting[resource] {
            start_resource_and_queue_dependents(estate, world, resource, &mut waiting, &mut next_round);
        }
    }
    // A resource that is listed before its dependency waits for the next pass.
    while !next_round.is_empty() {
        let mut this_round = std::mem::take(&mut next_round);
        while let Some(resource) = this_round.pop_first() {
            let settled =
                start_resource_and_queue_dependents(estate, world, resource, &mut waiting, &mut next_round);
            let dependents = estate.resources[resource].dependents.iter().copied();
            let ready_this_round =
                dependents.filter(|dependent| settled && *dependent > resource && waiting[*dependent]);
            this_round.extend(ready_this_round);
        }
    }
}

/// Sets the initial state of a resource that starts online; returns `false` if it must wait for its
/// dependencies. The caller loops over all resources repeatedly: waiting dependents that the current loop has
/// already passed are queued for the next one.
fn start_resource_and_queue_dependents(
    estate: &Estate,
    world: &mut World,
    resource: ResourceId,
    waiting: &mut IdVec<ResourceId, bool>,
    next_round: &mut BTreeSet<ResourceId>,
) -> bool {
    if !try_start_initially_online(estate, world, resource) {
        return false;
    }
    waiting[resource] = false;
    let dependents = estate.resources[resource].dependents.iter().copied();
    next_round.extend(dependents.filter(|dependent| *dependent < resource && waiting[*dependent]));
    true
}

/// Returns whether a resource is an IP address that can't be online on a node, because the node is not in its
/// network or the network is not for clients (`wsfc:W-IP-01`).
pub(crate) fn is_unusable_address(estate: &Estate, resource: ResourceId, node: NodeId) -> bool {
    let ResourceKind::IpAddress { network } = estate.resources[resource].kind else { return false };
    estate.is_outside_subnet(resource, node)
        || network.is_some_and(|one| estate.cluster.networks[one].role != NetworkRole::ClusterAndClient)
}

/// Sets the initial state of a resource that is online according to the estate. Returns `false` if it must
/// wait for its dependencies.
fn try_start_initially_online(estate: &Estate, world: &mut World, resource: ResourceId) -> bool {
    let node = world.owner_of(estate, resource);
    let info = &estate.resources[resource];
    let has_failed = world.resources[resource].state == ResourceState::Failed;
    if has_failed || !world.view.contains(node) || estate.bars_role(resource, node) {
        return true;
    }
    if !world.are_dependencies_online(estate, resource) {
        return false;
    }
    if is_unusable_address(estate, resource, node) || !info.possible_owners.contains(node) {
        let state = &mut world.resources[resource];
        state.parked = true;
        let alternative = estate.is_alternative(resource);
        state.state = if alternative { ResourceState::Offline } else { ResourceState::Failed };
        return true;
    }
    let state = &mut world.resources[resource];
    if matches!(info.kind, ResourceKind::GenericService { .. }) {
        let free = |service: ServiceId| world.services[service].is_none_or(|running| running.by.is_none());
        match estate.service_of(resource, node).filter(|service| free(*service)) {
            Some(service) => {
                state.state = ResourceState::Online;
                let loaded =
                    estate.is_ssis(service).then(|| ssis::config_if_started_now(estate, world, service).0);
                world.services[service] = Some(RunningService { by: Some(resource), loaded, hung: false });
            }
            None => {
                state.state = ResourceState::Failed;
                state.parked = true;
            }
        }
    } else if estate.availability_group(resource).is_some_and(|group| group.is_primary_stopped()) {
        state.state = ResourceState::Failed;
        state.parked = true;
    } else {
        state.state = ResourceState::Online;
    }
    true
}

fn schedule_health_checks(estate: &Estate, world: &mut World) {
    for resource in world.resources.ids() {
        health::schedule_next_check(estate, world, resource);
    }
}

fn initial_diagnostics_result(estate: &Estate, resource: ResourceId) -> ServerDiagnosticsResult {
    let components = estate.resources[resource].sql_health().map(|health| health.components);
    ServerDiagnosticsResult { at: SimTime::START, components: components.unwrap_or_default() }
}

fn register_checkpoints(estate: &Estate, world: &mut World) {
    for (resource, info) in estate.resources.pairs() {
        let registry = &world.nodes[world.groups[estate.resources[resource].group].owner].registry;
        for checkpoint in &info.checkpoints {
            let stated = &estate.checkpoints[*checkpoint];
            let owners = || stated.covers.iter().map(|entry| registry[*entry]).collect();
            world.checkpoints[*checkpoint] = Some(stated.copy.clone().unwrap_or_else(owners));
        }
    }
}
