//! Manual recovery of an availability group that is down (`ag:AG-13`, `AG-32`, `AG-50`, `AG-51`, `AG-61` to
//! `AG-63`).

use super::GroupView;
use crate::model::ids::ReplicaId;
use crate::world::ResourceState;

/// The way to bring an availability group online with the instances that run now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Recovery {
    /// The replica to make primary: one without data loss, if there is one.
    pub replica: ReplicaId,
    /// Whether quorum must be forced on its node first.
    pub forces_quorum: bool,
    /// The command to run.
    pub action: RecoveryAction,
    /// Whether committed transactions can be lost. Bringing the primary back instead loses none.
    pub can_lose_data: bool,
}

/// The command that brings an availability group online.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecoveryAction {
    /// Start the role, on the node of its primary.
    StartRole,
    /// A failover without data loss: `ALTER AVAILABILITY GROUP ... FAILOVER`.
    PlannedFailover,
    /// A failover that may lose data: `ALTER AVAILABILITY GROUP ... FORCE_FAILOVER_ALLOW_DATA_LOSS`.
    ForcedFailover,
}

impl GroupView<'_> {
    /// The way to bring the group online; `None` if it is online already, or if no instance could take it.
    pub fn recovery(self) -> Option<Recovery> {
        let is_online = self.world.resources[self.group.resource].state == ResourceState::Online;
        if is_online && self.world.is_alive(self.owner()) {
            return None;
        }
        let forces_quorum = self.world.working_members().is_empty();
        let is_usable = |replica: &ReplicaId| {
            let (info, node) = (&self.estate.replicas[*replica], self.node_of(*replica));
            let has_quorum =
                if forces_quorum { !self.world.nodes[node].cut_off } else { self.is_up(*replica) };
            self.responds(*replica)
                && has_quorum
                && info.admits_cluster(&self.estate.assumptions)
                && super::listener::has_address_on(self.estate, self.group.resource, node)
        };
        let risk = |replica: &ReplicaId| {
            let lag = self.estate.replicas[*replica].estimated_data_loss;
            let is_suspended = self.world.replica(*replica).is_suspended;
            (*replica != self.primary(), !self.has_all_commits(*replica), is_suspended, lag.is_none(), lag)
        };
        let replica = self.group.replicas.iter().copied().filter(is_usable).min_by_key(risk)?;
        let can_lose_data = !self.has_all_commits(replica);
        let was_forced = self.world.availability_group(self.group.resource).needs_forced_failover;
        let action = if forces_quorum || was_forced || can_lose_data {
            RecoveryAction::ForcedFailover
        } else if replica == self.primary() && self.node_of(replica) == self.owner() {
            RecoveryAction::StartRole
        } else {
            RecoveryAction::PlannedFailover
        };
        Some(Recovery { replica, forces_quorum, action, can_lose_data })
    }
}
