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
    /// The nodes that have an adapter in it.
    pub nodes: NodeSet,
}

/// The `Role` of a cluster network: the traffic that it carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NetworkRole {
    /// 0: the cluster does not use it.
    None,
    /// 1: heartbeats and cluster traffic only.
    ClusterOnly,
    /// 3: cluster traffic and clients.
    ClusterAndClient,
}

/// A heartbeat route between two nodes: over a shared network, or routed if they share none (`wsfc:W-HB-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Route {
    /// The shared network; `None` for a routed connection.
    pub via: Option<NetworkId>,
    /// The node with the lower id.
    pub a: NodeId,
    /// The node with the higher id.
    pub b: NodeId,
}

/// The links that `network-cut` disconnects or `network-heal` reconnects.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reach {
    /// Every link that is cut. It applies only to healing.
    Everything,
    /// A whole network, as when a switch fails.
    Network(NetworkId),
    /// The adapters of one node, as when its cables are pulled.
    Adapters {
        /// The node whose adapters are affected.
        node: NodeId,
        /// The network; `None` for all.
        on: Option<NetworkId>,
    },
    /// The links between two sets of nodes.
    Between {
        /// The nodes of one side.
        these: NodeSet,
        /// The nodes of the other side.
        those: NodeSet,
        /// The network; `None` for every route between them.
        on: Option<NetworkId>,
    },
}

impl Reach {
    /// The network, node or pair of node sets that the cut applies to.
    pub fn object(&self) -> Object {
        match *self {
            Reach::Network(network) | Reach::Between { on: Some(network), .. } => Object::Network(network),
            Reach::Adapters { node, .. } => Object::Node(node),
            Reach::Between { these, those, on: None } => Object::Between(these, those),
            Reach::Everything => Object::Cluster,
        }
    }
}
