//! The reasons why a replica cannot take over its availability group (`ag:AG-10`).

use crate::decisions::availability::{GroupView, listener};
use crate::model::ids::{NodeId, ReplicaId};
use crate::world::Machine;

/// A reason why a replica cannot take over its group, ordered from easiest to hardest to fix.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Obstacle {
    /// `NT AUTHORITY\SYSTEM` lacks permissions on its instance (`ag:AG-90`).
    SystemLacksPermissions,
    /// The listener has no address for its subnet (`ag:AG-80`).
    NoListenerAddress,
    /// Its node is paused.
    NodePaused,
    /// The possible owners were set by hand, and lack its node (`ag:AG-41`).
    NotAPossibleOwner,
    /// Its failover mode is `MANUAL` (`ag:AG-04`).
    ManualFailover,
    /// The failover mode of the primary is `MANUAL` (`ag:AG-04`).
    ManualPrimary,
    /// It has not caught up (`ag:AG-05`, `AG-12`).
    NotSynchronized,
    /// Data movement to it is suspended (`ag:AG-07`).
    Suspended,
    /// Its instance does not run.
    InstanceStopped,
    /// Its instance does not respond.
    InstanceHangs,
    /// Its node runs, but is no member of a cluster with quorum (`ag:AG-60`).
    NotInCluster,
    /// Its node is down.
    NodeDown,
    /// The primary is asynchronous (`ag:AG-03`).
    AsynchronousPrimary,
    /// It is asynchronous (`ag:AG-05`).
    Asynchronous,
}

impl Obstacle {
    /// The name used in output.
    pub fn name(self) -> &'static str {
        match self {
            Obstacle::SystemLacksPermissions => "system-lacks-permissions",
            Obstacle::NoListenerAddress => "no-address-in-subnet",
            Obstacle::NodePaused => "nodes-paused",
            Obstacle::NotAPossibleOwner => "no-possible-owner",
            Obstacle::ManualFailover | Obstacle::ManualPrimary => "manual-failover",
            Obstacle::NotSynchronized => "not-synchronized",
            Obstacle::Suspended => "suspended",
            Obstacle::InstanceStopped | Obstacle::InstanceHangs => "instance-not-running",
            Obstacle::NotInCluster | Obstacle::NodeDown => "replica-down",
            Obstacle::AsynchronousPrimary | Obstacle::Asynchronous => "asynchronous",
        }
    }

    /// Whether the obstacle is that the replica's instance or node is unavailable.
    pub fn is_absence(self) -> bool {
        (Obstacle::InstanceStopped..=Obstacle::NodeDown).contains(&self)
    }
}

/// A replica that can't take over its group, with the reason.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnfitReplica {
    /// The first reason why it can't take over.
    pub obstacle: Obstacle,
    /// The replica that can't take over.
    pub replica: ReplicaId,
    /// The node of that replica.
    pub node: NodeId,
}

/// The component that would fail the group over to a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FailoverInitiator {
    /// The cluster, by itself or through its tools.
    Cluster,
    /// A planned failover in SQL Server, for which failover modes and owners do not matter.
    SqlServer,
}

/// The obstacle of a replica, if it has one.
pub(super) fn of(
    view: GroupView<'_>,
    replica: ReplicaId,
    initiator: FailoverInitiator,
) -> Option<UnfitReplica> {
    let (node, state) = (view.node_of(replica), view.world.replica(replica));
    let is_behind = !view.has_all_commits(replica);
    let needs_partner = initiator == FailoverInitiator::Cluster && replica != view.primary();
    let checks = [
        (view.world.nodes[node].machine != Machine::On, Obstacle::NodeDown),
        (!view.runs(replica), Obstacle::InstanceStopped),
        (!view.responds(replica), Obstacle::InstanceHangs),
        (!view.is_up(replica), Obstacle::NotInCluster),
        (is_behind && !state.modes.is_synchronous(), Obstacle::Asynchronous),
        (is_behind && !view.is_synchronous(replica), Obstacle::AsynchronousPrimary),
        (is_behind && state.is_suspended, Obstacle::Suspended),
        (is_behind, Obstacle::NotSynchronized),
        (
            !view.estate.replicas[replica].admits_cluster(&view.estate.assumptions),
            Obstacle::SystemLacksPermissions,
        ),
        (!listener::has_address_on(view.estate, view.group.resource, node), Obstacle::NoListenerAddress),
        (view.world.nodes[node].paused && node != view.owner(), Obstacle::NodePaused),
        (needs_partner && !state.modes.is_automatic(), Obstacle::ManualFailover),
        (needs_partner && !view.is_automatic_partner(replica), Obstacle::ManualPrimary),
        (needs_partner && !view.possible_owners().contains(node), Obstacle::NotAPossibleOwner),
    ];
    checks.into_iter().find(|(applies, _)| *applies).map(|(_, obstacle)| UnfitReplica {
        obstacle,
        replica,
        node,
    })
}

/// The obstacles of the secondaries, the easiest first; `None` if one of them has none.
pub(super) fn of_all_secondaries(
    view: GroupView<'_>,
    initiator: FailoverInitiator,
) -> Option<Vec<UnfitReplica>> {
    let mut all: Vec<UnfitReplica> =
        view.secondaries().map(|one| of(view, one, initiator)).collect::<Option<_>>()?;
    all.sort_unstable();
    Some(all)
}
