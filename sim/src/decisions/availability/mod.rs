//! Read-only queries about availability groups with replicas (`ag:AG-01` to `AG-113`).

pub mod catalog;
pub mod failover;
pub mod listener;
pub mod owners;
pub mod recovery;
pub mod upgrade;

use crate::decisions::quorum;
use crate::model::availability_group::{AvailabilityGroup, Instance, ReplicaRole, SynchronizationState};
use crate::model::estate::Estate;
use crate::model::ids::{NodeId, NodeSet, ReplicaId};
use crate::world::replicas::Session;
use crate::world::{ClusterService, ResourceState, World};

/// A read-only view of one availability group in a simulation state.
#[derive(Debug, Clone, Copy)]
pub struct GroupView<'a> {
    /// The current estate.
    pub estate: &'a Estate,
    /// The simulation state.
    pub world: &'a World,
    /// The availability group.
    pub group: &'a AvailabilityGroup,
}

impl<'a> GroupView<'a> {
    /// Every availability group with replicas.
    pub fn all(estate: &'a Estate, world: &'a World) -> impl Iterator<Item = GroupView<'a>> {
        estate.availability_groups.iter().map(move |group| GroupView { estate, world, group })
    }

    /// The primary replica, or the last one while the group is not online.
    pub fn primary(self) -> ReplicaId {
        self.world.availability_group(self.group.resource).primary
    }

    /// The other replicas, in the order in which they were added.
    pub fn secondaries(self) -> impl Iterator<Item = ReplicaId> + use<'a> {
        let primary = self.primary();
        self.group.replicas.iter().copied().filter(move |replica| *replica != primary)
    }

    /// The node that owns the role.
    pub fn owner(self) -> NodeId {
        self.world.owner_of(self.estate, self.group.resource)
    }

    /// The node of a replica. For a failover cluster instance, that is its active node (`ag:AG-91`).
    pub fn node_of(self, replica: ReplicaId) -> NodeId {
        match self.estate.replicas[replica].instance {
            Instance::StandAlone(service) => self.estate.services[service].node,
            Instance::Clustered(instance) => self.world.owner_of(self.estate, instance),
        }
    }

    /// The replica on a node. If a failover cluster instance has moved to the node of another replica, the
    /// primary is preferred.
    pub fn replica_at(self, node: NodeId) -> Option<ReplicaId> {
        std::iter::once(self.primary())
            .chain(self.secondaries())
            .find(|replica| self.node_of(*replica) == node)
    }

    /// Whether the process of a replica's instance runs.
    pub fn runs(self, replica: ReplicaId) -> bool {
        match self.estate.replicas[replica].instance {
            Instance::StandAlone(service) => self.world.services[service].is_some(),
            Instance::Clustered(instance) => {
                let state = &self.world.resources[instance];
                state.state == ResourceState::Online
                    && !state.broken
                    && self.world.is_alive(self.node_of(replica))
            }
        }
    }

    /// Whether the process of a replica's instance runs without responding.
    pub fn hangs(self, replica: ReplicaId) -> bool {
        match self.estate.replicas[replica].instance {
            Instance::StandAlone(service) => self.world.services[service].is_some_and(|running| running.hung),
            Instance::Clustered(instance) => self.world.is_hung(self.estate, instance),
        }
    }

    /// Whether a replica's instance responds.
    pub fn responds(self, replica: ReplicaId) -> bool {
        self.runs(replica) && !self.hangs(replica) && !self.world.links.frozen.contains(self.node_of(replica))
    }

    /// Whether a replica's instance responds, on a working member of the running cluster (`ag:AG-60`).
    pub fn is_up(self, replica: ReplicaId) -> bool {
        let node = self.node_of(replica);
        self.responds(replica) && self.world.is_alive(node) && self.world.view.contains(node)
    }

    /// Whether the primary has the databases open and sends their log.
    pub fn has_active_primary(self) -> bool {
        let resource = &self.world.resources[self.group.resource];
        resource.state == ResourceState::Online
            && !resource.broken
            && self.node_of(self.primary()) == self.owner()
            && self.is_up(self.primary())
    }

    /// Whether a secondary is up and has a route to the primary.
    pub(crate) fn reaches_primary(self, replica: ReplicaId) -> bool {
        let (from, to) = (self.node_of(replica), self.node_of(self.primary()));
        self.is_up(replica) && (from == to || self.world.links.connect(&self.estate.cluster, from, to))
    }

    /// Whether commits wait for a replica: both it and the primary are synchronous (`ag:AG-03`).
    pub fn is_synchronous(self, replica: ReplicaId) -> bool {
        [replica, self.primary()].iter().all(|one| self.world.replica(*one).modes.is_synchronous())
    }

    /// Whether the cluster may fail over to a replica: both it and the primary are `AUTOMATIC` (`ag:AG-04`).
    pub fn is_automatic_partner(self, replica: ReplicaId) -> bool {
        [replica, self.primary()].iter().all(|one| self.world.replica(*one).modes.is_automatic())
    }

    /// Whether a replica has every committed transaction.
    pub fn has_all_commits(self, replica: ReplicaId) -> bool {
        replica == self.primary() || self.world.replica(replica).is_failover_ready
    }

    /// Whether the group is online, but too few secondaries confirm a commit (`ag:AG-09`).
    pub fn blocks_commits(self) -> bool {
        let confirms = |replica: &ReplicaId| {
            let state = self.world.replica(*replica);
            state.is_failover_ready && state.session == Session::Connected
        };
        self.world.resources[self.group.resource].state == ResourceState::Online
            && self.secondaries().filter(confirms).count()
                < usize::from(self.group.required_synchronized_secondaries)
    }

    /// Whether the primary can change the cluster database (`ag:AG-06`). The witness counts only while no other side
    /// can win it.
    pub(crate) fn can_write_to_cluster(self) -> bool {
        let (world, node) = (self.world, self.owner());
        let members = world.working_members().difference(world.links.frozen);
        let reached = world.links.reached(&self.estate.cluster, node, members).union(NodeSet::of(node));
        let has_witness = reached == members && quorum::reach_witness(self.estate, world, reached);
        world.view.difference(world.leaving).difference(reached).is_empty()
            || world.votes.held_by(reached, has_witness) >= world.votes.needed()
    }

    /// Whether the primary's instance runs on a cluster member that is not paused or stopping.
    pub(crate) fn is_primary_available(self) -> bool {
        let node = self.node_of(self.primary());
        let state = &self.world.nodes[node];
        self.runs(self.primary())
            && self.world.view.contains(node)
            && state.cluster == ClusterService::Member
            && !state.paused
    }

    /// The role of a replica; `None` while its instance does not run (`ag:AG-70` to `AG-72`).
    pub fn role(self, replica: ReplicaId) -> Option<ReplicaRole> {
        let (node, role) = (self.node_of(replica), self.estate.resources[self.group.resource].group);
        let resource = &self.world.resources[self.group.resource];
        let is_online = resource.state == ResourceState::Online && self.world.view.contains(node);
        self.runs(replica).then_some(match replica == self.primary() {
            _ if !self.world.is_alive(node) => ReplicaRole::Resolving,
            _ if self.world.nodes[node].stale_roles.contains(&role) => ReplicaRole::Primary,
            true if is_online && !resource.broken && !resource.faults.lease_expired => ReplicaRole::Primary,
            false if is_online => ReplicaRole::Secondary,
            _ => ReplicaRole::Resolving,
        })
    }

    /// The synchronization state of a replica, as the primary shows it (`ag:AG-05`, `AG-06`).
    pub fn synchronization_state(self, replica: ReplicaId) -> SynchronizationState {
        let state = self.world.replica(replica);
        match state.session {
            _ if !self.has_active_primary() => SynchronizationState::NotSynchronizing,
            _ if replica == self.primary() => SynchronizationState::Synchronized,
            Session::Disconnected => SynchronizationState::NotSynchronizing,
            _ if state.is_failover_ready => SynchronizationState::Synchronized,
            _ => SynchronizationState::Synchronizing,
        }
    }
}
