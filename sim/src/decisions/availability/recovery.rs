//! Manual recovery of an availability group that is down (`ag:AG-13`, `AG-32`, `AG-50`, `AG-51`, `AG-61` to
//! `AG-63`).

use super::AvailabilityGroupView;
use crate::model::availability_group::ReplicaInstance;
use crate::model::ids::ReplicaId;
use crate::world::{Machine, ResourceState};

/// The manual steps that bring an availability group online with the SQL Server instances that are running
/// now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RecoveryProcedure {
    /// The replica to make primary: one without data loss, if there is one. It may need a fix first.
    pub replica: ReplicaId,
    /// Whether quorum must first be forced on the node of the new primary replica.
    pub forces_quorum: bool,
    /// The command that brings the availability group online.
    pub action: RecoveryAction,
    /// Whether the recovery can lose committed transactions. Bringing the old primary back instead loses
    /// none.
    pub can_lose_data: bool,
}

/// The command that brings an availability group online.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecoveryAction {
    /// Starting the availability group's role on the node of its primary replica.
    StartRole,
    /// A failover without data loss: `ALTER AVAILABILITY GROUP ... FAILOVER`.
    PlannedFailover,
    /// A failover that may lose data: `ALTER AVAILABILITY GROUP ... FORCE_FAILOVER_ALLOW_DATA_LOSS`.
    ForcedFailover,
}

impl AvailabilityGroupView<'_> {
    /// Ranks a replica as the next primary: the lower, the less data can be lost.
    pub(crate) fn risk_of_going_on_with(self, replica: ReplicaId) -> impl Ord + use<> {
        let lag = self.estate.replicas[replica].estimated_data_loss;
        let gets_no_data = self.world.replica(replica).is_suspended || self.is_older_than_primary(replica);
        (replica != self.primary(), !self.has_all_commits(replica), gets_no_data, lag.is_none(), lag)
    }

    /// Returns whether a node with the data of a replica is on, and has a network.
    #[doc(hidden)]
    pub fn has_node_left(self, replica: ReplicaId) -> bool {
        let mut nodes = self.estate.replica_nodes(replica);
        // A recovery can add a node to the possible owners.
        if let ReplicaInstance::Clustered(instance) = self.estate.replicas[replica].instance {
            nodes = nodes.union(self.estate.resources[instance].checked_on.folders);
        }
        nodes.iter().any(|node| {
            self.world.nodes[node].machine == Machine::On
                && self.world.links.reaches_outside(&self.estate.cluster, node)
        })
    }

    /// Returns the manual steps that bring the availability group online; `None` if it is online already, or
    /// if no instance could take it.
    pub fn recovery_procedure(self) -> Option<RecoveryProcedure> {
        let is_online = self.world.resources[self.group.resource].state == ResourceState::Online;
        if is_online && self.world.is_alive(self.owner_node()) {
            return None;
        }
        let forces_quorum = self.world.working_members().is_empty();
        let is_usable = |replica: &ReplicaId| {
            let node = self.replica_node(*replica);
            let has_quorum =
                if forces_quorum { !self.world.nodes[node].cut_off } else { self.is_replica_up(*replica) };
            self.is_instance_responding(*replica)
                && has_quorum
                && !self.has_unusable_copy(*replica)
                && super::listener::has_listener_address_on(self.estate, self.group.resource, node)
        };
        let usable = self.group.replicas.iter().copied().filter(is_usable);
        // Clients can't reach a replica whose network is down, however complete its data is.
        let is_unreachable =
            |replica| self.world.lacks_client_interface(self.estate, self.replica_node(replica));
        // A GRANT is a smaller price than any loss of data.
        let needs_grant = |replica: ReplicaId| {
            !self.estate.replicas[replica].grants_cluster_permissions(&self.estate.assumptions)
        };
        let replica = usable.min_by_key(|&one| {
            (
                is_unreachable(one),
                !self.has_all_commits(one),
                self.has_all_commits(one) && self.release(one) > self.release(self.primary()),
                self.has_all_commits(one) && needs_grant(one),
                self.risk_of_going_on_with(one),
                needs_grant(one),
            )
        })?;
        let can_lose_data = !self.has_all_commits(replica);
        let was_forced = self.state().needs_forced_failover;
        let action = if forces_quorum || was_forced || can_lose_data {
            RecoveryAction::ForcedFailover
        } else if replica == self.primary() && self.replica_node(replica) == self.owner_node() {
            RecoveryAction::StartRole
        } else {
            RecoveryAction::PlannedFailover
        };
        Some(RecoveryProcedure { replica, forces_quorum, action, can_lose_data })
    }
}
