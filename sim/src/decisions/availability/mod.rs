//! Read-only queries about availability groups with replicas (`ag:AG-01` to `AG-135`).

pub mod catalog;
pub mod duties;
pub(crate) mod failover;
pub mod fitness;
pub mod listener;
pub(crate) mod owners;
pub mod recovery;
pub mod upgrade;

use crate::decisions::quorum;
use crate::model::availability_group::{
    AvailabilityGroup, ReplicaInstance, ReplicaRole, SynchronizationState,
};
use crate::model::estate::Estate;
use crate::model::ids::{NodeId, ReplicaId, ResourceId};
use crate::model::stall::Stall;
use crate::model::version::SqlVersion;
use crate::world::replicas::{AvailabilityGroupWorld, ReplicaSessionState};
use crate::world::{ClusterService, ResourceState, World};

/// A read-only view of one availability group in a simulation state.
#[derive(Debug, Clone, Copy)]
pub struct AvailabilityGroupView<'a> {
    /// The estate (the description of the cluster), with all property changes so far.
    pub estate: &'a Estate,
    /// The simulation state in which the availability group is viewed.
    pub world: &'a World,
    /// The availability group that is viewed.
    pub group: &'a AvailabilityGroup,
}

impl<'a> AvailabilityGroupView<'a> {
    /// Returns a view of every availability group whose replicas the estate lists.
    pub fn all(estate: &'a Estate, world: &'a World) -> impl Iterator<Item = AvailabilityGroupView<'a>> {
        estate.availability_groups.iter().map(move |group| AvailabilityGroupView { estate, world, group })
    }

    /// Returns the primary replica, or the most recent primary while the availability group is not online.
    #[inline]
    pub fn primary(self) -> ReplicaId {
        self.state().primary
    }

    /// Returns the present state of the availability group.
    #[inline]
    pub(crate) fn state(self) -> &'a AvailabilityGroupWorld {
        // The world has the groups in the order of the estate, so the position in one spares a search in the other.
        let offset = std::ptr::from_ref(self.group)
            .addr()
            .wrapping_sub(self.estate.availability_groups.as_ptr().addr());
        let states = &self.world.replication.availability_groups;
        match states.get_at(offset / size_of::<AvailabilityGroup>(), self.group.resource) {
            Some(state) => state,
            None => self.search_state(),
        }
    }

    #[cold]
    #[inline(never)]
    fn search_state(self) -> &'a AvailabilityGroupWorld {
        self.world.availability_group(self.group.resource)
    }

    /// Returns the replicas other than the primary, in the order in which they were added.
    pub fn secondaries(self) -> impl Iterator<Item = ReplicaId> + use<'a> {
        let primary = self.primary();
        self.group.replicas.iter().copied().filter(move |replica| *replica != primary)
    }

    /// Returns the node that owns the availability group's role.
    #[inline]
    pub fn owner_node(self) -> NodeId {
        self.world.owner_of(self.estate, self.group.resource)
    }

    /// Returns the node of a replica. For a failover cluster instance, that is its active node (`ag:AG-91`).
    #[inline]
    pub fn replica_node(self, replica: ReplicaId) -> NodeId {
        match self.estate.replicas[replica].instance {
            ReplicaInstance::StandAlone(service) => self.estate.services[service].node,
            ReplicaInstance::Clustered(instance) => self.world.owner_of(self.estate, instance),
        }
    }

    /// Returns the replica that is on a node now. If a failover cluster instance has moved to the node of
    /// another replica, the primary is preferred, unless it only lies there offline for lack of a possible owner.
    pub fn replica_on_node(self, node: NodeId) -> Option<ReplicaId> {
        let replicas = std::iter::once(self.primary()).chain(self.secondaries());
        let mut here = replicas.filter(|replica| self.replica_node(*replica) == node);
        let (first, second) = (here.next()?, here.next());
        second.filter(|_| !self.estate.replica_nodes(first).contains(node)).or(Some(first))
    }

    /// Returns the failover cluster instance that is the primary replica, if it is one. The group then moves
    /// with that instance (`ag:AG-92`).
    pub fn clustered_primary(self) -> Option<ResourceId> {
        match self.estate.replicas[self.primary()].instance {
            ReplicaInstance::Clustered(instance) => Some(instance),
            ReplicaInstance::StandAlone(_) => None,
        }
    }

    /// Returns whether the process of a replica's SQL Server instance is running.
    #[inline]
    pub fn is_instance_running(self, replica: ReplicaId) -> bool {
        match self.estate.replicas[replica].instance {
            ReplicaInstance::StandAlone(service) => self.world.services[service].is_some(),
            ReplicaInstance::Clustered(instance) => {
                let state = &self.world.resources[instance];
                state.state == ResourceState::Online
                    && !state.broken
                    && self.world.is_alive(self.replica_node(replica))
            }
        }
    }

    /// Returns whether the process of a replica's SQL Server instance is running but not responding.
    pub fn is_instance_hung(self, replica: ReplicaId) -> bool {
        match self.estate.replicas[replica].instance {
            ReplicaInstance::StandAlone(service) => {
                self.world.services[service].is_some_and(|running| running.hung)
            }
            ReplicaInstance::Clustered(instance) => self.world.is_hung(self.estate, instance),
        }
    }

    /// Returns whether a replica's SQL Server instance is running and responds.
    pub fn is_instance_responding(self, replica: ReplicaId) -> bool {
        self.is_instance_running(replica)
            && !self.is_instance_hung(replica)
            && !self.world.links.frozen_nodes.contains(self.replica_node(replica))
    }

    /// Returns whether a replica's SQL Server instance responds, and its node is a running member of the
    /// cluster (`ag:AG-60`).
    pub fn is_replica_up(self, replica: ReplicaId) -> bool {
        let node = self.replica_node(replica);
        self.is_instance_responding(replica) && self.world.is_alive(node) && self.world.view.contains(node)
    }

    /// Returns whether the primary replica has its databases open and sends their transaction log to the
    /// secondaries.
    pub fn has_active_primary(self) -> bool {
        let resource = &self.world.resources[self.group.resource];
        resource.state == ResourceState::Online
            && !resource.broken
            && self.replica_node(self.primary()) == self.owner_node()
            && self.is_replica_up(self.primary())
    }

    /// Returns the release of a replica's SQL Server instance, if the estate states it.
    pub fn release(self, replica: ReplicaId) -> Option<SqlVersion> {
        self.estate.release_of_replica(replica, self.replica_node(replica))
    }

    /// Returns whether a secondary has a fault that `SET HADR RESUME` does not end.
    #[doc(hidden)]
    pub fn needs_more_than_resume(self, replica: ReplicaId) -> bool {
        self.estate.stalls_under(self.primary(), replica).into_iter().any(|stall| stall.outlasts_resume())
    }

    /// Returns whether a secondary has a database that would not start, even after a forced failover.
    #[doc(hidden)]
    pub fn has_unusable_copy(self, replica: ReplicaId) -> bool {
        replica != self.primary() && !self.estate.replicas[replica].health.unusable_databases.is_empty()
    }

    /// Returns whether a database of a replica has lost its files, or would not start.
    #[doc(hidden)]
    pub fn has_damaged_database(self, replica: ReplicaId) -> bool {
        let health = &self.estate.replicas[replica].health;
        // The databases of a primary wait for their offline group in RECOVERY_PENDING.
        let may_only_wait = replica == self.group.initial_primary
            && !self.estate.resources[self.group.resource].starts_online
            && !health.suspect_states.is_empty();
        self.world.replica(replica).has_lost_database
            || !health.unusable_databases.is_empty() && !may_only_wait
    }

    /// Returns whether a replica can have commits that another one lacks. Only one that had stopped getting data,
    /// while the other went on, is known to be behind.
    pub(crate) fn may_be_ahead(self, replica: ReplicaId, other: ReplicaId) -> bool {
        let gets_no_data = |one| self.world.replica(one).is_suspended || self.is_older_than_primary(one);
        // An export shows a replica as NOT SYNCHRONIZING also if its server went down only with the primary.
        let has_stopped_earlier =
            gets_no_data(replica) && !self.estate.stalls(replica).contains(&Stall::ServerDown);
        replica != other && (!has_stopped_earlier || gets_no_data(other))
    }

    /// Returns the oldest release among the replicas, which limits the options of the group.
    pub fn oldest_release(self) -> Option<SqlVersion> {
        self.group.replicas.iter().filter_map(|replica| self.release(*replica)).min()
    }

    /// Returns whether a replica has an older release than the primary, whose log it then cannot read
    /// (`ag:AG-101`).
    pub fn is_older_than_primary(self, replica: ReplicaId) -> bool {
        self.release(replica).is_some_and(|own| Some(own) < self.release(self.primary()))
    }

    /// Returns whether a secondary replica is up, has a network route to the primary, and can read its log.
    pub fn reaches_primary(self, replica: ReplicaId) -> bool {
        let (from, to) = (self.replica_node(replica), self.replica_node(self.primary()));
        self.is_replica_up(replica)
            && !self.is_older_than_primary(replica)
            && !self.world.replica(replica).has_lost_database
            && (from == to || self.world.links.can_communicate(&self.estate.cluster, from, to))
    }

    /// Returns whether commits wait for a replica: both it and the primary are synchronous (`ag:AG-03`).
    pub fn is_synchronous(self, replica: ReplicaId) -> bool {
        [replica, self.primary()].iter().all(|one| self.world.replica(*one).modes.is_synchronous())
    }

    /// Returns whether the cluster may fail over to a replica: both it and the primary are `AUTOMATIC`
    /// (`ag:AG-04`).
    pub fn is_automatic_failover_partner(self, replica: ReplicaId) -> bool {
        [replica, self.primary()].iter().all(|one| self.world.replica(*one).modes.is_automatic())
    }

    /// Returns whether a replica has every committed transaction.
    pub fn has_all_commits(self, replica: ReplicaId) -> bool {
        replica == self.primary()
            || self.world.replica(replica).is_failover_ready && !self.is_older_than_primary(replica)
    }

    /// Returns whether the availability group is online but cannot commit, because too few secondaries are
    /// synchronized (`ag:AG-09`).
    pub(crate) fn blocks_commits(self) -> bool {
        let confirms = |replica: &ReplicaId| {
            let state = self.world.replica(*replica);
            state.is_failover_ready && state.session == ReplicaSessionState::Connected
        };
        let required = usize::from(self.group.required_synchronized_secondaries);
        required > 0
            && self.world.resources[self.group.resource].state == ResourceState::Online
            && self.secondaries().filter(confirms).count() < required
    }

    /// Returns whether the primary replica's node has the quorum to change the cluster database (`ag:AG-06`).
    pub(crate) fn can_write_to_cluster(self) -> bool {
        quorum::can_write_to_cluster(self.estate, self.world, self.owner_node())
    }

    /// Returns whether the primary replica's SQL Server instance runs on a cluster member that is not paused
    /// or stopping.
    pub(crate) fn is_primary_available(self) -> bool {
        let node = self.replica_node(self.primary());
        let state = &self.world.nodes[node];
        self.is_instance_running(self.primary())
            && self.world.view.contains(node)
            && state.cluster == ClusterService::Member
            && !state.paused
    }

    /// Returns whether a replica is primary, secondary or resolving; `None` while its SQL Server instance is
    /// not running (`ag:AG-70` to `AG-72`).
    pub fn replica_role(self, replica: ReplicaId) -> Option<ReplicaRole> {
        let (node, role) = (self.replica_node(replica), self.estate.resources[self.group.resource].group);
        let resource = &self.world.resources[self.group.resource];
        let is_online = resource.state == ResourceState::Online && self.world.view.contains(node);
        self.is_instance_running(replica).then_some(match replica == self.primary() {
            _ if !self.world.is_alive(node) => ReplicaRole::Resolving,
            _ if self.world.nodes[node].stale_roles.contains(&role) => ReplicaRole::Primary,
            true if is_online && !resource.broken && !resource.faults.lease_expired => ReplicaRole::Primary,
            false if is_online => ReplicaRole::Secondary,
            _ => ReplicaRole::Resolving,
        })
    }

    /// Returns the synchronization state of a replica, as the primary shows it (`ag:AG-05`, `AG-06`).
    pub fn synchronization_state(self, replica: ReplicaId) -> SynchronizationState {
        let state = self.world.replica(replica);
        match state.session {
            _ if !self.has_active_primary() => SynchronizationState::NotSynchronizing,
            _ if replica == self.primary() => SynchronizationState::Synchronized,
            ReplicaSessionState::Disconnected => SynchronizationState::NotSynchronizing,
            _ if state.is_failover_ready => SynchronizationState::Synchronized,
            _ => SynchronizationState::Synchronizing,
        }
    }
}
