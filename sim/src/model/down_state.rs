//! Why a node is Down in an estate. Each reason has its own repair. In the simulation, only the server of a node
//! without quorum runs.

use super::estate::Estate;
use super::ids::{NodeId, NodeSet};
use super::object::Object;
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
    /// The export was taken there, while the node had no quorum.
    WithoutQuorum,
    /// The export was taken on another node without quorum, so this one may well be running.
    Unseen,
}

impl Estate {
    /// Returns the nodes on which an export was taken without quorum. It is empty if the estate has a member.
    #[doc(hidden)]
    pub fn nodes_without_quorum(&self) -> NodeSet {
        if self.cluster.nodes.iter().any(|node| node.starts_up) {
            return NodeSet::EMPTY;
        }
        let nodes = self.cluster.nodes.ids();
        nodes.filter(|node| DownState::of(self, *node) == DownState::WithoutQuorum).collect()
    }

    /// Returns whether all that is known of the cluster comes from nodes without quorum.
    #[doc(hidden)]
    pub fn is_known_only_without_quorum(&self) -> bool {
        self.is_unknown(Object::Cluster, "node") && !self.nodes_without_quorum().is_empty()
    }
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
            WarningKind::NoQuorum => Some(DownState::WithoutQuorum),
            WarningKind::Unseen => Some(DownState::Unseen),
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
            DownState::WithoutQuorum => "runs, but has no quorum",
            DownState::Unseen => "was not reached",
        }
    }
}
