//! The initial state of availability groups.

use crate::decisions::availability::AvailabilityGroupView;
use crate::model::availability_group::{AvailabilityGroup, Replica, ReplicaInstance, SynchronizationState};
use crate::model::estate::Estate;
use crate::model::ids::ReplicaId;
use crate::model::object::Object;
use crate::model::replica_health::SuspendCause;
use crate::model::service::StartType;
use crate::model::stall::Stall;
use crate::world::replicas::{AvailabilityGroupWorld, ReplicaSessionState, ReplicaWorld};
use crate::world::{Machine, RunningService, World};

/// Initializes each availability group and replica. The states of the resources must be initialized already.
pub(crate) fn initialize_replicas(estate: &Estate, world: &mut World) {
    estate.replicas.iter().for_each(|replica| mark_instance_running(estate, world, replica));
    for stopped in estate.availability_groups.iter().flat_map(|group| &group.stopped_instances) {
        if let ReplicaInstance::StandAlone(service) = estate.replicas[*stopped].instance {
            world.services[service] = None;
        }
    }

    for group in &estate.availability_groups {
        world.replication.availability_groups.set(group.resource, initial_group_state(estate, group));
        let primary = &estate.replicas[group.initial_primary];
        for replica in &group.replicas {
            world.replication.replicas.set(*replica, initial_replica_state(estate, group, *replica));
        }
        // Where the owner was not read, the primary is a guess, and may be a secondary that is behind.
        let role = Object::Group(estate.resources[group.resource].group);
        if group.replicas.len() > 1
            && primary.synchronization_state_is_unknown
            && estate.is_unknown(role, "owner-node")
        {
            world.replica_mut(group.initial_primary).sync_state_is_unknown = true;
        }
        let view = AvailabilityGroupView { estate, world, group };
        let is_disconnected = |replica: &_| view.has_active_primary() && !view.reaches_primary(*replica);
        for replica in view.secondaries().filter(is_disconnected).collect::<Vec<_>>() {
            let state = world.replica_mut(replica);
            (state.session, state.is_failover_ready, state.sync_state_is_unknown) =
                (ReplicaSessionState::Disconnected, false, false);
        }
        let view = AvailabilityGroupView { estate, world, group };
        let (is_available, is_blocked) = (view.is_primary_available(), view.blocks_commits());
        world.availability_group_mut(group.resource).primary_was_available = is_available;
        world.resources[group.resource].faults.is_commit_blocked = is_blocked;
    }
}

fn initial_group_state(estate: &Estate, group: &AvailabilityGroup) -> AvailabilityGroupWorld {
    let role = &estate.groups[estate.resources[group.resource].group];
    AvailabilityGroupWorld {
        primary: group.initial_primary,
        keeps_stated_possible_owners: group.initial_possible_owners.is_some(),
        keeps_stated_preferred_owners: !role.preferred_owners.is_empty(),
        needs_forced_failover: estate.cluster.starts_forced
            && !estate.resources[group.resource].starts_online,
        failover_request: None,
        primary_was_available: false,
        is_move_to_primary_pending: false,
    }
}

/// Marks a replica's instance as running even if its startup type is Manual.
fn mark_instance_running(estate: &Estate, world: &mut World, replica: &Replica) {
    let ReplicaInstance::StandAlone(service) = replica.instance else { return };
    let info = &estate.services[service];
    if info.start_type == StartType::Manual && world.nodes[info.node].machine == Machine::On {
        world.services[service] = Some(RunningService { by: None, loaded: None, hung: false });
    }
}

fn initial_replica_state(estate: &Estate, group: &AvailabilityGroup, id: ReplicaId) -> ReplicaWorld {
    let (replica, primary) = (&estate.replicas[id], &estate.replicas[group.initial_primary]);
    let is_primary = id == group.initial_primary;
    let is_synchronous = !is_primary && replica.modes.is_synchronous() && primary.modes.is_synchronous();
    let state = replica.synchronization_state;
    let gets_no_data = !is_primary && state == SynchronizationState::NotSynchronizing;
    let is_suspended = gets_no_data && !catches_up_by_itself(estate, group, id);
    ReplicaWorld {
        modes: replica.modes,
        session: if gets_no_data {
            ReplicaSessionState::Disconnected
        } else {
            ReplicaSessionState::Connected
        },
        is_failover_ready: is_synchronous && state == SynchronizationState::Synchronized,
        is_suspended,
        never_synchronizes: is_synchronous && state == SynchronizationState::Synchronizing,
        sync_state_is_unknown: is_synchronous && replica.synchronization_state_is_unknown,
        has_diverged: is_suspended && replica.health.suspend_cause() == SuspendCause::ForcedFailover,
        is_excluded_from_owners: false,
        stopped_since_last_session: false,
        hung_as_primary: false,
        has_lost_database: false,
    }
}

/// Returns whether a secondary only waits for its instance to start, or for a primary.
fn catches_up_by_itself(estate: &Estate, group: &AvailabilityGroup, id: ReplicaId) -> bool {
    let stalls = estate.stalls_under(group.initial_primary, id);
    let is_wait = |stall: &Stall<'_>| {
        *stall == Stall::NoPrimary
            || *stall == Stall::InstanceStopped && group.stopped_instances.contains(&id)
    };
    !stalls.is_empty() && stalls.iter().all(is_wait)
}
