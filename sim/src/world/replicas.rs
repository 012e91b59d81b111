//! The state of availability groups and their replicas.

use crate::containers::sparse::SparseIdMap;
use crate::model::availability_group::ReplicaModes;
use crate::model::ids::{Id, NodeSet, ReplicaId, ResourceId};
use crate::world::World;

/// The state of all availability groups. It is empty where the estate has none.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Replication {
    /// The state of each availability group with replicas, by its resource.
    pub availability_groups: SparseIdMap<ResourceId, AvailabilityGroupWorld>,
    /// The state of each replica.
    pub replicas: SparseIdMap<ReplicaId, ReplicaWorld>,
    /// The nodes on which SQL Server has crashed, for each availability group whose replicas are not stated.
    pub stopped_instances: SparseIdMap<ResourceId, NodeSet>,
}

impl Replication {
    /// Whether the estate has no availability group state to keep up to date.
    #[inline]
    pub(crate) fn is_empty(&self) -> bool {
        self.availability_groups.is_empty() && self.stopped_instances.is_empty()
    }
}

/// The runtime state of an availability group with replicas.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct AvailabilityGroupWorld {
    /// The primary replica, or the last one while the group is not online.
    pub primary: ReplicaId,
    /// Whether the possible owners from the estate still apply, because SQL Server has not overwritten them
    /// (`ag:AG-40`).
    pub keeps_stated_possible_owners: bool,
    /// Whether the role's preferred owners from the estate still apply.
    pub keeps_stated_preferred_owners: bool,
    /// Whether quorum was forced, so that only a forced failover brings the availability group online
    /// (`ag:AG-62`).
    pub needs_forced_failover: bool,
    /// The manual failover that is under way.
    pub failover_request: Option<FailoverRequest>,
    /// Whether the primary replica was able to run the availability group after the previous simulation step.
    pub(crate) primary_was_available: bool,
    /// Whether the primary replica is available again and the cluster role has yet to move back to its node
    /// (`ag:AG-13`).
    pub(crate) is_move_to_primary_pending: bool,
}

/// An `ALTER AVAILABILITY GROUP ... FAILOVER` that SQL Server has accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct FailoverRequest {
    /// The replica on which the failover command was run.
    pub target_replica: ReplicaId,
    /// Whether the command is a `FORCE_FAILOVER_ALLOW_DATA_LOSS`.
    pub is_forced: bool,
    /// Whether the cluster has begun to carry out the failover.
    pub(crate) has_begun: bool,
}

/// The runtime state of a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ReplicaWorld {
    /// The current availability and failover modes.
    pub modes: ReplicaModes,
    /// The state of the replica's session with the primary.
    pub session: ReplicaSessionState,
    /// Whether the cluster has stored that the replica has every committed transaction: `is_failover_ready`
    /// (`ag:AG-05`, `AG-12`).
    pub is_failover_ready: bool,
    /// Whether data movement to the replica is suspended (`ag:AG-07`, `AG-51`).
    pub is_suspended: bool,
    /// Whether the estate states that this synchronous replica never catches up.
    pub never_synchronizes: bool,
    /// Whether it is unknown if the replica is ready for failover, because its synchronization state was not
    /// imported from the real cluster.
    pub sync_state_is_unknown: bool,
    /// Whether the replica can have transactions that the primary lacks since a forced failover. A resume rolls
    /// them back, on a former secondary too (`ag:AG-64`).
    pub has_diverged: bool,
    /// Whether the replica failed as the primary, so that its node is not a possible owner until it is ready
    /// again (`ag:AG-42`).
    pub(crate) is_excluded_from_owners: bool,
    /// Whether the replica's SQL Server instance has stopped since it last had a session.
    pub(crate) stopped_since_last_session: bool,
    /// Whether this replica's SQL Server instance hangs because of a `service-hang` fault that was injected
    /// into the availability group.
    pub(crate) hung_as_primary: bool,
    /// Whether the replica's copy of a database has lost its files (`ag:AG-17`).
    pub has_lost_database: bool,
}

/// The session between a secondary replica and the primary (`ag:AG-06`, `AG-08`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ReplicaSessionState {
    /// The secondary receives the log as the primary writes it.
    Connected,
    /// The secondary does not respond, but the session has not timed out yet.
    Unresponsive,
    /// The primary continues without the secondary.
    Disconnected,
    /// The secondary is receiving the log that it missed.
    CatchingUp,
}

const MISSING_STATE_PANIC_MESSAGE: &str =
    "a world starts with a state for each availability group and replica";

impl World {
    /// The state of an availability group that has replicas.
    pub fn availability_group(&self, resource: ResourceId) -> &AvailabilityGroupWorld {
        self.replication.availability_groups.get(resource).expect(MISSING_STATE_PANIC_MESSAGE)
    }

    pub(crate) fn availability_group_mut(&mut self, resource: ResourceId) -> &mut AvailabilityGroupWorld {
        self.replication.availability_groups.get_mut(resource).expect(MISSING_STATE_PANIC_MESSAGE)
    }

    /// The state of a replica.
    #[inline]
    pub fn replica(&self, replica: ReplicaId) -> &ReplicaWorld {
        let replicas = &self.replication.replicas;
        match replicas.get_at(replica.index(), replica) {
            Some(state) => state,
            None => replicas.get(replica).expect(MISSING_STATE_PANIC_MESSAGE),
        }
    }

    pub(crate) fn replica_mut(&mut self, replica: ReplicaId) -> &mut ReplicaWorld {
        self.replication.replicas.get_mut(replica).expect(MISSING_STATE_PANIC_MESSAGE)
    }
}
