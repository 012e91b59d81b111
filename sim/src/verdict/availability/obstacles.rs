//! The reasons why a replica cannot take over its availability group (`ag:AG-10`).

use crate::decisions::availability::{AvailabilityGroupView, listener};
use crate::model::ids::{NodeId, ReplicaId};
use crate::world::Machine;

/// A reason why a replica cannot take over its availability group, ordered from easiest to hardest to fix.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum FailoverObstacle {
    /// `NT AUTHORITY\SYSTEM` lacks permissions on the replica's instance (`ag:AG-90`).
    SystemAccountLacksPermissions,
    /// The listener has no address in the replica's subnet (`ag:AG-80`).
    NoListenerAddress,
    /// The replica's node is paused.
    NodePaused,
    /// The possible owners were set by hand, and lack the replica's node (`ag:AG-41`).
    NotAPossibleOwner,
    /// The replica's failover mode is `MANUAL` (`ag:AG-04`).
    ManualFailoverMode,
    /// The failover mode of the primary replica is `MANUAL` (`ag:AG-04`).
    ManualFailoverModeOnPrimary,
    /// The replica has not caught up with the primary (`ag:AG-05`, `AG-12`).
    NotSynchronized,
    /// A database of the replica has lost its files (`ag:AG-17`).
    DatabaseLost,
    /// Data movement to the replica is suspended (`ag:AG-07`).
    DataMovementSuspended,
    /// The replica's SQL Server instance does not run.
    InstanceStopped,
    /// The replica's SQL Server instance does not respond.
    InstanceHangs,
    /// The replica's node runs, but is not a member of a cluster with quorum (`ag:AG-60`).
    NotInCluster,
    /// The replica's node is down.
    NodeDown,
    /// The primary replica uses asynchronous commit (`ag:AG-03`).
    AsynchronousCommitOnPrimary,
    /// The replica uses asynchronous commit (`ag:AG-05`).
    AsynchronousCommit,
    /// The replica has an older release of SQL Server than the primary (`ag:AG-101`).
    OlderRelease,
}

impl FailoverObstacle {
    /// Returns the kebab-case name of the failover obstacle, for output.
    pub fn name(self) -> &'static str {
        match self {
            FailoverObstacle::SystemAccountLacksPermissions => "system-lacks-permissions",
            FailoverObstacle::NoListenerAddress => "no-address-in-subnet",
            FailoverObstacle::NodePaused => "nodes-paused",
            FailoverObstacle::NotAPossibleOwner => "no-possible-owner",
            FailoverObstacle::ManualFailoverMode | FailoverObstacle::ManualFailoverModeOnPrimary => {
                "manual-failover"
            }
            FailoverObstacle::OlderRelease => "older-release",
            FailoverObstacle::NotSynchronized | FailoverObstacle::DatabaseLost => "not-synchronized",
            FailoverObstacle::DataMovementSuspended => "suspended",
            FailoverObstacle::InstanceStopped | FailoverObstacle::InstanceHangs => "instance-not-running",
            FailoverObstacle::NotInCluster | FailoverObstacle::NodeDown => "replica-down",
            FailoverObstacle::AsynchronousCommitOnPrimary | FailoverObstacle::AsynchronousCommit => {
                "asynchronous"
            }
        }
    }

    /// Returns the error that SQL Server gives for this obstacle alone, if it has one of its own.
    pub fn sql_error(self) -> Option<u16> {
        match self {
            FailoverObstacle::SystemAccountLacksPermissions => Some(41131),
            FailoverObstacle::NoListenerAddress => Some(19456),
            _ => None,
        }
    }

    /// Returns whether the obstacle is that the replica's instance or node is unavailable.
    pub fn is_replica_unavailable(self) -> bool {
        (FailoverObstacle::InstanceStopped..=FailoverObstacle::NodeDown).contains(&self)
    }
}

/// A replica that can't take over its availability group, with the reason.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct IneligibleReplica {
    /// The first reason why the replica can't take over.
    pub obstacle: FailoverObstacle,
    /// The replica that can't take over its availability group.
    pub replica: ReplicaId,
    /// The node on which the replica runs.
    pub node: NodeId,
}

/// The component that would fail an availability group over to a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FailoverInitiator {
    /// The cluster starts the failover, by itself or through its tools.
    Cluster,
    /// A planned failover in SQL Server, for which failover modes and owners do not matter.
    SqlServer,
    /// A forced failover in SQL Server, for which it does not matter either how far the replica is behind.
    Forced,
}

/// Returns the first reason why a replica cannot take over its availability group; `None` if it can.
pub(super) fn find_obstacle(
    view: AvailabilityGroupView<'_>,
    replica: ReplicaId,
    initiator: FailoverInitiator,
) -> Option<IneligibleReplica> {
    let (node, state) = (view.replica_node(replica), view.world.replica(replica));
    let is_behind = initiator != FailoverInitiator::Forced && !view.has_all_commits(replica);
    let needs_partner = initiator == FailoverInitiator::Cluster && replica != view.primary();
    let checks = [
        (view.world.nodes[node].machine != Machine::On, FailoverObstacle::NodeDown),
        (!view.is_instance_running(replica), FailoverObstacle::InstanceStopped),
        (!view.is_instance_responding(replica), FailoverObstacle::InstanceHangs),
        (!view.is_replica_up(replica), FailoverObstacle::NotInCluster),
        (view.is_older_than_primary(replica), FailoverObstacle::OlderRelease),
        (is_behind && state.has_lost_database, FailoverObstacle::DatabaseLost),
        (is_behind && !state.modes.is_synchronous(), FailoverObstacle::AsynchronousCommit),
        (is_behind && !view.is_synchronous(replica), FailoverObstacle::AsynchronousCommitOnPrimary),
        (is_behind && state.is_suspended, FailoverObstacle::DataMovementSuspended),
        (is_behind, FailoverObstacle::NotSynchronized),
        (
            !view.estate.replicas[replica].grants_cluster_permissions(&view.estate.assumptions),
            FailoverObstacle::SystemAccountLacksPermissions,
        ),
        (
            !listener::has_listener_address_on(view.estate, view.group.resource, node),
            FailoverObstacle::NoListenerAddress,
        ),
        (view.world.nodes[node].paused && node != view.owner_node(), FailoverObstacle::NodePaused),
        (needs_partner && !state.modes.is_automatic(), FailoverObstacle::ManualFailoverMode),
        (
            needs_partner && !view.is_automatic_failover_partner(replica),
            FailoverObstacle::ManualFailoverModeOnPrimary,
        ),
        (needs_partner && !view.possible_owners().contains(node), FailoverObstacle::NotAPossibleOwner),
        // A role that can run nowhere is left offline on any node, even a paused one.
        (needs_partner && view.world.nodes[node].paused, FailoverObstacle::NodePaused),
    ];
    checks.into_iter().find(|(applies, _)| *applies).map(|(_, obstacle)| IneligibleReplica {
        obstacle,
        replica,
        node,
    })
}

/// Returns why each secondary replica cannot take over, the easiest to fix first; `None` if one of them can.
pub(super) fn obstacles_of_all_secondaries(
    view: AvailabilityGroupView<'_>,
    initiator: FailoverInitiator,
) -> Option<Vec<IneligibleReplica>> {
    let mut all: Vec<IneligibleReplica> =
        view.secondaries().map(|one| find_obstacle(view, one, initiator)).collect::<Option<_>>()?;
    all.sort_unstable();
    Some(all)
}
