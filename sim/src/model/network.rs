//! Cluster networks, which carry heartbeats and client traffic (`wsfc:W-HB-01`, `W-IP-01`).

use super::ids::{NetworkId, NodeId, NodeSet};
use super::object::Object;

/// A cluster network.
#[derive(Debug, Clone)]
pub struct Network {
    /// The name of the network.
    pub name: String,
    /// `Role`: the traffic that the network carries (`wsfc:W-IP-01`).
    pub role: NetworkRole,
    /// The nodes that have an adapter in the network.
    pub nodes: NodeSet,
    /// The nodes whose adapter has failed when a scenario starts.
    pub failed_adapters: NodeSet,
}

/// The `Role` of a cluster network: the traffic that it carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NetworkRole {
    /// Role 0: the cluster does not use the network.
    None,
    /// Role 1: the network carries only heartbeats and other cluster traffic.
    ClusterOnly,
    /// Role 3: the network carries cluster traffic and client connections.
    ClusterAndClient,
}

/// A heartbeat route between two nodes: over a shared network, or routed if they share none (`wsfc:W-HB-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Route {
    /// The network that both nodes of the route are in; `None` for a routed connection.
    pub(crate) via: Option<NetworkId>,
    /// The node at one end of the heartbeat route: the one with the lower id.
    pub(crate) a: NodeId,
    /// The node at the other end of the heartbeat route: the one with the higher id.
    pub(crate) b: NodeId,
}

/// The network links that `network-cut` disconnects or `network-heal` reconnects.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LinkSelection {
    /// Every network link that is currently cut. Only the script command `network-heal` accepts this
    /// selection.
    Everything,
    /// All links of one network, as when a switch fails.
    Network(NetworkId),
    /// The network adapters of one node, as when its cables are pulled.
    Adapters {
        /// The node whose network adapters are disconnected or reconnected.
        node: NodeId,
        /// The network whose adapter is affected; `None` for all of the node's networks.
        on: Option<NetworkId>,
    },
    /// The network links between two sets of nodes.
    Between {
        /// The first of the two sets of nodes between which links are cut or restored.
        these: NodeSet,
        /// The second of the two sets of nodes between which links are cut or restored.
        those: NodeSet,
        /// The network whose links are affected; `None` for every route between the two sides.
        on: Option<NetworkId>,
    },
}

impl LinkSelection {
    /// Returns the network, node or pair of node sets whose links are cut or restored.
    pub(crate) fn object(&self) -> Object {
        match *self {
            LinkSelection::Network(network) | LinkSelection::Between { on: Some(network), .. } => {
                Object::Network(network)
            }
            LinkSelection::Adapters { node, .. } => Object::Node(node),
            LinkSelection::Between { these, those, on: None } => Object::Between(these, those),
            LinkSelection::Everything => Object::Cluster,
        }
    }
}
