//! The initial state of availability groups.

use crate::decisions::availability::GroupView;
use crate::model::availability_group::{AvailabilityGroup, Instance, Replica, SynchronizationState};
use crate::model::estate::Estate;
use crate::model::service::StartType;
use crate::world::replicas::{AvailabilityGroupWorld, ReplicaWorld, Session};
use crate::world::{Machine, RunningService, World};

/// Initializes each availability group and replica. The world's resources must be initialized already.
pub(crate) fn initialize(estate: &Estate, world: &mut World) {
    for group in &estate.availability_groups {
        world.replication.groups.set(group.resource, group_at_start(estate, group));
        let primary = &estate.replicas[group.primary];
        for replica in &group.replicas {
            start_instance(estate, world, &estate.replicas[*replica]);
            let state = replica_at_start(&estate.replicas[*replica], primary, *replica == group.primary);
            world.replication.replicas.set(*replica, state);
        }
        let view = GroupView { estate, world, group };
        let is_away = |replica: &_| view.has_active_primary() && !view.reaches_primary(*replica);
        for replica in view.secondaries().filter(is_away).collect::<Vec<_>>() {
            let state = world.replica_mut(replica);
            (state.session, state.is_failover_ready, state.state_is_unknown) =
                (Session::Disconnected, false, false);
        }
        let view = GroupView { estate, world, group };
        let (is_available, is_blocked) = (view.is_primary_available(), view.blocks_commits());
        world.availability_group_mut(group.resource).primary_was_available = is_available;
        world.resources[group.resource].faults.blocks_commits = is_blocked;
    }
}

fn group_at_start(estate: &Estate, group: &AvailabilityGroup) -> AvailabilityGroupWorld {
    let role = &estate.groups[estate.resources[group.resource].group];
    AvailabilityGroupWorld {
        primary: group.primary,
        keeps_stated_possible_owners: group.stated_possible_owners.is_some(),
        keeps_stated_preferred_owners: !role.preferred_owners.is_empty(),
        needs_forced_failover: false,
        request: None,
        primary_was_available: false,
        returns_to_primary: false,
    }
}

/// Marks a replica's instance as running even if its startup type is Manual.
fn start_instance(estate: &Estate, world: &mut World, replica: &Replica) {
    let Instance::StandAlone(service) = replica.instance else { return };
    let info = &estate.services[service];
    if info.start_type == StartType::Manual && world.nodes[info.node].machine == Machine::On {
        world.services[service] = Some(RunningService { by: None, loaded: None, hung: false });
    }
}

fn replica_at_start(replica: &Replica, primary: &Replica, is_primary: bool) -> ReplicaWorld {
    let is_synchronous = !is_primary && replica.modes.is_synchronous() && primary.modes.is_synchronous();
    let state = replica.synchronization_state;
    let is_suspended = !is_primary && state == SynchronizationState::NotSynchronizing;
    ReplicaWorld {
        modes: replica.modes,
        session: if is_suspended { Session::Disconnected } else { Session::Connected },
        is_failover_ready: is_synchronous && state == SynchronizationState::Synchronized,
        is_suspended,
        stays_behind: is_synchronous && state == SynchronizationState::Synchronizing,
        state_is_unknown: is_synchronous && replica.state_is_unknown,
        has_diverged: false,
        is_withdrawn: false,
        was_stopped: false,
        hung_as_primary: false,
    }
}
