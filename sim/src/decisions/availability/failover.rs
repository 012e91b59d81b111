//! The conditions of automatic, planned and forced failover (`ag:AG-10`, `AG-50` to `AG-52`, `AG-62`).

use super::AvailabilityGroupView;
use crate::decisions::eligibility::Eligibility;
use crate::model::availability_group::{
    FailoverKind, ModeChange, ReplicaInstance, ReplicaLimits, ReplicaModes,
};
use crate::model::ids::{NodeId, ReplicaId};
use crate::world::reason::Reason;
use crate::world::replicas::FailoverRequest;

impl AvailabilityGroupView<'_> {
    fn failover_request_for(self, replica: ReplicaId) -> Option<FailoverRequest> {
        self.world
            .availability_group(self.group.resource)
            .failover_request
            .filter(|request| request.target_replica == replica)
    }

    /// Returns the kind of failover that brings a replica online; `None` if it is already the primary.
    pub(crate) fn failover_kind(self, replica: ReplicaId) -> Option<FailoverKind> {
        match self.failover_request_for(replica) {
            Some(request) if request.is_forced => Some(FailoverKind::Forced),
            _ if replica == self.primary() => None,
            Some(_) => Some(FailoverKind::Planned),
            None => Some(FailoverKind::Automatic),
        }
    }

    /// Checks whether SQL Server lets the cluster bring the availability group online on a node, and returns
    /// the replica there.
    pub(crate) fn check_may_come_online(self, node: NodeId) -> Result<ReplicaId, Reason> {
        let replica = self.replica_on_node(node).ok_or(Reason::NoReplica)?;
        if !self.is_instance_running(replica) {
            return Err(Reason::InstanceDoesNotRun);
        }
        if !self.estate.replicas[replica].grants_cluster_permissions(&self.estate.assumptions) {
            return Err(Reason::SystemLacksPermissions);
        }
        if self.gives_way_for_lost_database(replica) {
            return Err(Reason::DatabaseNotOnline);
        }
        let kind = self.failover_kind(replica);
        self.check_can_become_primary(replica, kind)?;
        match kind == Some(FailoverKind::Automatic) && !self.is_automatic_failover_partner(replica) {
            true => Err(Reason::FailoverModeIsManual),
            false => Ok(replica),
        }
    }

    /// Returns whether a replica has lost a database, and `DB_FAILOVER` finds a partner to take over from it
    /// (`ag:AG-17`).
    pub(crate) fn gives_way_for_lost_database(self, replica: ReplicaId) -> bool {
        let is_ready = |partner: ReplicaId| {
            partner != replica
                && self.is_automatic_failover_partner(partner)
                && self.has_all_commits(partner)
                && self.is_replica_up(partner)
        };
        self.world.replica(replica).has_lost_database
            && self.group.db_failover
            && self.secondaries().any(is_ready)
    }

    /// Checks the quorum and synchronization conditions for a replica to become primary. Only a forced
    /// failover skips them.
    fn check_can_become_primary(self, replica: ReplicaId, kind: Option<FailoverKind>) -> Result<(), Reason> {
        match kind {
            // SQL Server would accept a forced failover, but the group would not work afterwards.
            _ if self.has_unusable_copy(replica) => Err(Reason::DatabaseWouldNotStart),
            Some(FailoverKind::Forced) => Ok(()),
            _ if self.state().needs_forced_failover => Err(Reason::QuorumWasForced),
            _ if self.has_all_commits(replica) => Ok(()),
            _ if self.is_older_than_primary(replica) => Err(Reason::ReplicaIsOlder),
            _ if !self.is_synchronous(replica) => Err(Reason::ReplicaIsAsynchronous),
            _ if self.world.replica(replica).is_suspended => Err(Reason::ReplicaIsSuspended),
            _ => Err(Reason::ReplicaIsNotSynchronized),
        }
    }

    /// Checks whether SQL Server accepts a manual failover that is run on a replica.
    pub fn check_manual_failover(self, replica: ReplicaId, is_forced: bool) -> Result<(), Reason> {
        let (node, role) = (self.replica_node(replica), self.estate.resources[self.group.resource].group);
        if !self.is_instance_responding(replica) {
            return Err(Reason::InstanceDoesNotRun);
        }
        if self.is_in_second_cluster(replica) {
            return if is_forced { Ok(()) } else { Err(Reason::QuorumWasForced) };
        }
        if !self.is_replica_up(replica) {
            return Err(Reason::ReplicaLacksQuorum);
        }
        if replica == self.primary() && self.has_active_primary() {
            return Err(Reason::AlreadyPrimary);
        }
        self.check_can_become_primary(
            replica,
            Some(if is_forced { FailoverKind::Forced } else { FailoverKind::Planned }),
        )?;
        if self.world.nodes[node].paused {
            return Err(Reason::NodeIsPaused);
        }
        if self.world.groups[role].moving.is_some() {
            return Err(Reason::AlreadyMoving);
        }
        if !self.has_listener_address(replica) {
            return Err(Reason::NoListenerAddress);
        }
        match Eligibility::for_sql_server_failover(self.estate, self.world, role).nodes().contains(node) {
            true => Ok(()),
            false => Err(Reason::TargetNotEligible),
        }
    }

    /// Checks whether SQL Server allows the modes that the group has after `changes` of each of `replicas`.
    #[doc(hidden)]
    pub fn check_mode_changes(self, replicas: &[ReplicaId], changes: &[ModeChange]) -> Result<(), Reason> {
        let mut all: Vec<ReplicaModes> = Vec::new();
        let mut changed = Vec::new();
        for &replica in &self.group.replicas {
            let mut modes = self.world.replica(replica).modes;
            if replicas.contains(&replica) {
                modes = changes.iter().fold(modes, |modes, change| change.apply_to(modes));
                if !modes.is_valid() {
                    return Err(Reason::AutomaticNeedsSynchronous);
                }
                if modes.is_automatic()
                    && matches!(self.estate.replicas[replica].instance, ReplicaInstance::Clustered(_))
                {
                    return Err(Reason::ClusteredInstanceIsManual);
                }
                changed.push(modes);
            }
            all.push(modes);
        }

        let limits = ReplicaLimits::for_release(self.oldest_release());
        for change in changes {
            let (has_mode, limit): (fn(ReplicaModes) -> bool, usize) = match change {
                ModeChange::Availability(_) => {
                    (ReplicaModes::is_synchronous, limits.max_synchronous_replicas)
                }
                ModeChange::Failover(_) => {
                    (ReplicaModes::is_automatic, limits.max_automatic_failover_replicas)
                }
            };
            if changed.iter().copied().any(has_mode)
                && all.iter().filter(|modes| has_mode(**modes)).count() > limit
            {
                return Err(Reason::TooManyReplicasInMode);
            }
        }
        Ok(())
    }

    /// Returns whether each listener has an address in the subnet of a replica (`ag:AG-80`).
    pub fn has_listener_address(self, replica: ReplicaId) -> bool {
        super::listener::has_listener_address_on(self.estate, self.group.resource, self.replica_node(replica))
    }

    /// Returns whether a replica is on a node that was started with forced quorum while the cluster runs
    /// elsewhere (`wsfc:W-Q-21`).
    pub(crate) fn is_in_second_cluster(self, replica: ReplicaId) -> bool {
        let node = self.replica_node(replica);
        self.world.others.iter().any(|side| side.forced && side.nodes.contains(node))
    }

    /// Returns the default target of a planned failover: the first ready secondary, preferring automatic
    /// ones.
    pub(crate) fn default_failover_target(self) -> Option<ReplicaId> {
        let ready = self.secondaries().filter(|replica| self.check_manual_failover(*replica, false).is_ok());
        ready.min_by_key(|replica| !self.world.replica(*replica).modes.is_automatic())
    }
}
