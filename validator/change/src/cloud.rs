//! What a load balancer or a cloud network must have for a cluster. Only a person changes that, and no cmdlet
//! shows it (`cloud:SC-60` to `SC-63`).

use std::fmt;

use callboard_check::document::keys::Key;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::platform::Platform;

use super::cluster::LiveCluster;

/// Something outside the cluster without which clients or nodes do not reach it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the fields are names, addresses and ports")]
pub enum CloudNeed {
    /// The network's rules let a node talk to the others.
    Node(String),
    /// The network's rules let a TCP port pass.
    Port(u16),
    /// The address belongs to the network interface of a node. `None` if several nodes may use it.
    Address { address: String, node: Option<String> },
    /// The load balancer has this address.
    FrontEnd(String),
    /// The load balancer probes this port to find the owner of an address.
    Probe { address: String, port: u16 },
    /// The load balancer of a role sends to this node.
    PoolMember { role: String, node: String },
    /// The load balancer forwards a port of an address. `None` if the estate does not have the port.
    Rule { address: String, port: Option<u16> },
}

/// A person's task outside the cluster. Only its completion is tracked.
#[derive(Debug, Clone)]
pub struct CloudTask {
    /// Where the task is done.
    pub platform: Platform,
    /// What the task takes away, and its undo adds again.
    pub removed: Vec<CloudNeed>,
    /// What the task adds, and its undo takes away.
    pub added: Vec<CloudNeed>,
}

impl LiveCluster {
    pub(super) fn perform_cloud_task(&mut self, task: &CloudTask, is_undo: bool) {
        let [removed, added] =
            if is_undo { [&task.added, &task.removed] } else { [&task.removed, &task.added] };
        self.cloud_additions.retain(|need| !removed.contains(need));
        self.cloud_additions.extend(added.iter().cloned());
        self.route_addresses();
    }

    pub(super) fn route_addresses(&mut self) {
        for (role, node) in self.routed_roles() {
            self.simulate(|simulation| simulation.route_role_to(role, node));
        }
    }

    /// Lists each role of which a task has given an address to a node, with that node.
    #[doc(hidden)]
    pub fn routed_roles(&self) -> Vec<(GroupId, NodeId)> {
        self.cloud_additions.iter().filter_map(|need| self.route_of(need)).collect()
    }

    fn route_of(&self, need: &CloudNeed) -> Option<(GroupId, NodeId)> {
        let CloudNeed::Address { address, node: Some(node) } = need else { return None };
        let holder = self.estate().resources.iter().find(|resource| {
            self.description().text_value(&resource.name, Key::Address).unwrap_or(&resource.name) == address
        })?;
        Some((holder.group, self.node(node).ok()?))
    }
}

impl CloudNeed {
    /// Returns true for a part of a load balancer.
    pub fn is_of_load_balancer(&self) -> bool {
        match self {
            Self::Node(_) | Self::Port(_) | Self::Address { .. } => false,
            Self::FrontEnd(_) | Self::Probe { .. } | Self::Rule { .. } | Self::PoolMember { .. } => true,
        }
    }
}

impl fmt::Display for CloudNeed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(f, "network rules for {node}"),
            Self::Port(port) => write!(f, "a network rule for port {port}"),
            Self::Address { address, node: Some(node) } => write!(f, "the address {address} on {node}"),
            Self::Address { address, node: None } => write!(f, "the address {address}"),
            Self::FrontEnd(address) => write!(f, "the front end {address}"),
            Self::Probe { address, port } => write!(f, "a probe of port {port} for {address}"),
            Self::Rule { address, port: Some(port) } => write!(f, "a rule for {address}:{port}"),
            Self::Rule { address, port: None } => write!(f, "a rule for {address}"),
            Self::PoolMember { role, node } => write!(f, "{node} in the back-end pool of {role}"),
        }
    }
}

impl fmt::Display for CloudTask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |needs: &[CloudNeed]| Vec::from_iter(needs.iter().map(CloudNeed::to_string)).join(", ");
        match (&self.removed[..], &self.added[..]) {
            ([], added) => write!(f, "Addition of {}", list(added)),
            (removed, []) => write!(f, "Removal of {}", list(removed)),
            (removed, added) => write!(f, "Change from {} to {}", list(removed), list(added)),
        }
    }
}
