//! Why the cluster lists a node as Down. The simulation treats all reasons alike, but each has its own repair.

use super::estate::Estate;
use super::ids::{NodeId, NodeSet};
use super::replica_health::ReportedRole;
use super::service::CLUSTER_SERVICE;
use super::unknown::WarningKind;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DownState {
    /// Nothing shows that the server runs.
    ServerDown,
    Quarantined,
    Isolated,
    ClusterServiceStopped,
    /// SQL Server has answered there, without a connection to the cluster.
    OutOfCluster,
}

impl DownState {
    /// Returns what the estate shows of a node. One that goes down only in a run is [`DownState::ServerDown`].
    pub fn of(estate: &Estate, node: NodeId) -> DownState {
        let stated = &estate.cluster.nodes[node];
        if stated.starts_up {
            return DownState::ServerDown;
        }

        let states = estate.import_warnings.iter().filter_map(|warning| warning.state.as_ref());
        let mut own = states.filter(|state| state.object.eq_ignore_ascii_case(&stated.name));
        let reported = own.find_map(|state| match state.kind {
            WarningKind::Quarantined => Some(DownState::Quarantined),
            WarningKind::Isolated => Some(DownState::Isolated),
            WarningKind::Down
            | WarningKind::Disconnected
            | WarningKind::Suspended
            | WarningKind::Stalled
            | WarningKind::Stopped
            | WarningKind::Unasked
            | WarningKind::NoConnectGrant => None,
        });
        let is_service_stopped = estate.services.iter().any(|service| {
            service.node == node && service.was_stopped && service.name.eq_ignore_ascii_case(CLUSTER_SERVICE)
        });
        let has_answered = estate.replicas.pairs().any(|(id, replica)| {
            replica.health.reported_role == Some(ReportedRole::Resolving)
                && estate.replica_nodes(id) == NodeSet::of(node)
        });

        match reported {
            Some(state) => state,
            None if is_service_stopped => DownState::ClusterServiceStopped,
            None if has_answered => DownState::OutOfCluster,
            None => DownState::ServerDown,
        }
    }

    /// Returns the words that follow the name of the node.
    pub fn predicate(self) -> &'static str {
        match self {
            DownState::ServerDown => "is down",
            DownState::Quarantined => "is quarantined",
            DownState::Isolated => "is isolated from the cluster",
            DownState::ClusterServiceStopped => "runs, but its Cluster service is stopped",
            DownState::OutOfCluster => "runs, but the cluster lists it as Down",
        }
    }
}
