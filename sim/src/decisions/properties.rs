//! Invariants that every simulation state must satisfy. A violation is a bug in callboard.

use super::quiescence::{self, Quiescence};
use super::quorum;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::world::event::Event;
use crate::world::{ClusterService, ResourceState, World};

/// An invariant of the simulation state.
#[derive(Debug, Clone, Copy)]
pub struct Invariant {
    /// A sentence that states the invariant of the simulation state.
    pub name: &'static str,
    /// The function that returns the names of the objects that violate the invariant.
    pub violations: fn(&Estate, &World) -> Vec<String>,
}

/// All invariants that can be checked on a single simulation state.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "nothing runs on a node outside possible owners",
        violations: find_resources_on_disallowed_owner,
    },
    Invariant {
        name: "nothing stays online after the cluster lost quorum",
        violations: find_resources_on_non_member,
    },
    Invariant {
        name: "every cluster member has quorum, or is losing it",
        violations: find_membership_without_quorum,
    },
    Invariant {
        name: "a member that cannot reach another is about to remove it from cluster membership",
        violations: find_members_missing_regroup,
    },
    Invariant {
        name: "a stable cluster holds a majority of the votes in force",
        violations: find_cluster_running_without_majority,
    },
    Invariant {
        name: "a pending resource has a scheduled event",
        violations: find_pending_resources_without_timer,
    },
    Invariant {
        name: "the state of the Cluster service is known for every node",
        violations: find_inconsistent_alive_flags,
    },
    Invariant {
        name: "a service runs for at most one resource, on the owner node of its role",
        violations: find_services_on_wrong_node,
    },
];

fn is_online_or_pending(state: ResourceState) -> bool {
    matches!(state, ResourceState::Online | ResourceState::OnlinePending | ResourceState::OfflinePending)
}

fn find_resources_on_disallowed_owner(estate: &Estate, world: &World) -> Vec<String> {
    let outside = |resource: &ResourceId| {
        is_online_or_pending(world.resources[*resource].state)
            && !estate.resources[*resource].possible_owners.contains(world.owner_of(estate, *resource))
    };
    world.resources.ids().filter(outside).map(|resource| estate.resources[resource].name.clone()).collect()
}

fn find_resources_on_non_member(estate: &Estate, world: &World) -> Vec<String> {
    let orphan = |resource: &ResourceId| {
        let group = &world.groups[estate.resources[*resource].group];
        is_online_or_pending(world.resources[*resource].state)
            && !world.view.contains(group.owner)
            && !group.unmonitored
    };
    world.resources.ids().filter(orphan).map(|resource| estate.resources[resource].name.clone()).collect()
}

fn find_membership_without_quorum(_: &Estate, world: &World) -> Vec<String> {
    let counted = !world.queue.has(|event| event == Event::ScenarioStarted);
    let settled = counted && world.working_members() == world.view && are_all_members_connected(world);
    match settled
        && !world.forced
        && !world.view.is_empty()
        && world.votes.held_by(world.view, true) < world.votes.needed()
    {
        true => vec![format!("{} of {} votes", world.votes.held_by(world.view, true), world.votes.total())],
        false => Vec::new(),
    }
}

fn find_cluster_running_without_majority(estate: &Estate, world: &World) -> Vec<String> {
    let held = world.votes.held_by(world.view, quorum::holds_witness(estate, world, world.view));
    let runs = !world.forced && !world.working_members().difference(world.links.frozen_nodes).is_empty();
    match runs && held < world.votes.needed() && quiescence::remaining_activity(world) < Quiescence::UnderWay
    {
        true => vec![format!("{held} of {} votes", world.votes.total())],
        false => Vec::new(),
    }
}

fn are_all_members_connected(world: &World) -> bool {
    world.view.iter().all(|node| world.peers_with_missed_heartbeats(node).intersection(world.view).is_empty())
}

fn find_members_missing_regroup(estate: &Estate, world: &World) -> Vec<String> {
    let under_way =
        world.queue.has(|event| matches!(event, Event::RegroupSettled(_) | Event::WitnessArbitrated(_)));
    let misses = |node: &NodeId| {
        let view = world.partition_of(*node).map_or(NodeSet::EMPTY, |partition| partition.view);
        !world.peers_with_missed_heartbeats(*node).intersection(view).is_empty()
    };
    let stuck = world.alive().iter().filter(misses).filter(|_| !under_way);
    stuck.map(|node| estate.cluster.nodes[node].name.clone()).collect()
}

fn find_pending_resources_without_timer(estate: &Estate, world: &World) -> Vec<String> {
    let stuck = |resource: &ResourceId| {
        let state = &world.resources[*resource];
        let alive = world.is_alive(world.owner_of(estate, *resource));
        alive && state.state.is_pending() && state.timer.is_none()
    };
    world.resources.ids().filter(stuck).map(|resource| estate.resources[resource].name.clone()).collect()
}

fn find_inconsistent_alive_flags(estate: &Estate, world: &World) -> Vec<String> {
    let works = |node: NodeId| {
        matches!(world.nodes[node].cluster, ClusterService::Member | ClusterService::Stopping(_))
    };
    let misjudged = world.nodes.ids().filter(|node| works(*node) != world.is_alive(*node));
    misjudged.map(|node| estate.cluster.nodes[node].name.clone()).collect()
}

fn find_services_on_wrong_node(estate: &Estate, world: &World) -> Vec<String> {
    let stray = |service: &ServiceId| match world.services[*service].and_then(|running| running.by) {
        // A node that was removed from membership keeps its services until it finds out.
        Some(_) if !world.nodes[estate.services[*service].node].stale_roles.is_empty() => false,
        Some(resource) => {
            world.owner_of(estate, resource) != estate.services[*service].node
                || !is_online_or_pending(world.resources[resource].state)
        }
        None => false,
    };
    world.services.ids().filter(stray).map(|service| estate.services[service].name.clone()).collect()
}

/// Asserts that a starting or online resource is on a member that is a possible owner, and that an online one
/// has its dependencies.
pub(crate) fn assert_resource_may_run(estate: &Estate, world: &World, resource: ResourceId) {
    let name = || &estate.resources[resource].name;
    let owner = world.owner_of(estate, resource);
    let is_possible = estate.resources[resource].possible_owners.contains(owner);
    assert!(is_possible, "`{}` runs on a node that is not a possible owner", name());
    assert!(world.view.contains(owner), "`{}` runs on a node that is not a cluster member", name());
    let has_dependencies = world.resources[resource].state != ResourceState::Online
        || world.are_dependencies_online(estate, resource);
    assert!(has_dependencies, "`{}` came online before its dependencies", name());
}
