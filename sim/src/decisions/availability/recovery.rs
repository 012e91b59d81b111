//! Manual recovery of an availability group that is down (`ag:AG-13`, `AG-32`, `AG-50`, `AG-51`, `AG-61` to
//! `AG-63`).

use super::AvailabilityGroupView;
use crate::model::availability_group::{FailoverKind, ReplicaInstance};
use crate::model::ids::{NodeId, ReplicaId};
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
        (
            replica != self.primary(),
            !self.has_all_commits(replica),
            gets_no_data,
            !self.must_confirm_commits(replica),
            lag.is_none(),
            lag,
        )
    }

    /// Returns whether the primary cannot commit without a secondary, which therefore misses little while it is away.
    fn must_confirm_commits(self, replica: ReplicaId) -> bool {
        let required = usize::from(self.group.required_synchronized_secondaries);
        required > 0
            && self.is_synchronous(replica)
            && self.secondaries().filter(|other| self.is_synchronous(*other)).count() <= required
    }

    /// Returns whether a node with the data of a replica is on, and has a network.
    #[doc(hidden)]
    pub fn has_node_left(self, replica: ReplicaId) -> bool {
        self.running_nodes_with_data(replica)
            .any(|node| self.world.links.reaches_outside(&self.estate.cluster, node))
    }

    fn running_nodes_with_data(self, replica: ReplicaId) -> impl Iterator<Item = NodeId> {
        let mut nodes = self.estate.replica_nodes(replica);
        // A recovery can add a node to the possible owners.
        if let ReplicaInstance::Clustered(instance) = self.estate.replicas[replica].instance {
            nodes = nodes.union(self.estate.resources[instance].checked_on.folders);
        }
        nodes.iter().filter(move |node| self.world.nodes[*node].machine == Machine::On)
    }

    /// Returns whether no replica can take over, unless a lost server returns. No failover loses data then, because
    /// there is none.
    pub(crate) fn is_stranded(self) -> bool {
        let replicas = self.group.replicas.iter().copied();
        let mut left = replicas.filter(|one| self.running_nodes_with_data(*one).next().is_some()).peekable();
        if left.peek().is_none() {
            return self.needed_failover().is_none();
        }
        // A recovery fixes any other unfitness.
        left.all(|one| self.has_unusable_copy(one) || !self.has_listener_address(one))
    }

    /// Returns the node of a primary whose commits are at stake because the other of two clusters was forced. The
    /// running cluster's primary counts only once the forced side has a primary too.
    pub(crate) fn rival_primary_node(self) -> Option<NodeId> {
        let second = self.world.second_owner(self.estate.resources[self.group.resource].group)?;
        if self.world.split()?.yielding.contains(second) {
            Some(second)
        } else {
            self.has_active_primary().then(|| self.owner_node())
        }
    }

    /// Returns the failover that an offline group needs if no failed server returns.
    pub(crate) fn needed_failover(self) -> Option<(ReplicaId, FailoverKind)> {
        if self.runs_on_owner() {
            return None;
        }
        let procedure = self.recovery_procedure();

        // A complete replica without a network saves nothing, and an instance that is only stopped can be started.
        let left = self
            .group
            .replicas
            .iter()
            .copied()
            .filter(|replica| self.has_node_left(*replica) && !self.has_unusable_copy(*replica));
        if procedure.is_none_or(|procedure| !procedure.can_lose_data)
            && let Some(best) = left
                .min_by_key(|replica| self.risk_of_going_on_with(*replica))
                .or_else(|| self.best_lost_secondary())
            && !self.has_all_commits(best)
        {
            return Some((best, FailoverKind::Forced));
        }

        let RecoveryProcedure { replica, action, .. } = procedure?;
        match action {
            RecoveryAction::StartRole => None,
            RecoveryAction::PlannedFailover => Some((replica, FailoverKind::Planned)),
            RecoveryAction::ForcedFailover => Some((replica, FailoverKind::Forced)),
        }
    }

    /// With every server lost, the last commits are still at stake if only the stopped primary has them.
    fn best_lost_secondary(self) -> Option<ReplicaId> {
        let usable = self.secondaries().filter(|replica| !self.has_unusable_copy(*replica));
        usable
            .min_by_key(|replica| self.risk_of_going_on_with(*replica))
            .filter(|_| !self.is_instance_running(self.primary()))
    }

    fn runs_on_owner(self) -> bool {
        self.world.resources[self.group.resource].state == ResourceState::Online
            && self.world.is_alive(self.owner_node())
    }

    /// Returns the manual steps that bring the availability group online; `None` if it is online already, or
    /// if no instance could take it.
    pub fn recovery_procedure(self) -> Option<RecoveryProcedure> {
        if self.runs_on_owner() {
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
