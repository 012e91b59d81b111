//! The network links that are cut, and the resulting connectivity between nodes (`wsfc:W-HB-01`).

use std::collections::BTreeSet;

use crate::model::cluster::Cluster;
use crate::model::ids::*;
use crate::model::network::{LinkSelection, NetworkRole, Route};

/// The networks, adapters and routes that are currently cut.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Links {
    cut_networks: BTreeSet<NetworkId>,
    cut_adapters: BTreeSet<(NetworkId, NodeId)>,
    cut_routes: BTreeSet<Route>,
    /// The frozen machines. Their links are up, but they send nothing.
    pub(crate) frozen_nodes: NodeSet,
}

impl Links {
    /// Whether no link is cut and no machine is frozen.
    pub(crate) fn is_intact(&self) -> bool {
        self.cut_networks.is_empty()
            && self.cut_adapters.is_empty()
            && self.cut_routes.is_empty()
            && self.frozen_nodes.is_empty()
    }

    /// Whether `self` and `other` have the same disconnected links within one cluster network.
    pub(crate) fn has_same_cuts_in(&self, other: &Links, network: NetworkId) -> bool {
        let of = |links: &Links| -> (bool, Vec<NodeId>, Vec<Route>) {
            let adapters = links.cut_adapters.iter().filter(|(of, _)| *of == network).map(|(_, node)| *node);
            let routes = links.cut_routes.iter().filter(|route| route.via == Some(network)).copied();
            (links.cut_networks.contains(&network), adapters.collect(), routes.collect())
        };
        of(self) == of(other)
    }

    /// Returns a set with at least one node of each pair whose connection differs between `self` and `other`.
    pub(crate) fn nodes_differing_from(&self, cluster: &Cluster, other: &Links) -> NodeSet {
        if self.cut_networks != other.cut_networks {
            return cluster.all_nodes();
        }
        let adapters = self.cut_adapters.symmetric_difference(&other.cut_adapters).map(|(_, node)| *node);
        let routes = self.cut_routes.symmetric_difference(&other.cut_routes).map(|route| route.a);
        let frozen = self.frozen_nodes.union(other.frozen_nodes);
        adapters.chain(routes).chain(frozen.iter()).collect()
    }

    /// Disconnects the network links within the scope `reach`, such as a whole network or one node's adapter.
    pub(crate) fn cut(&mut self, cluster: &Cluster, reach: &LinkSelection) {
        match *reach {
            LinkSelection::Everything => {}
            LinkSelection::Network(network) => drop(self.cut_networks.insert(network)),
            LinkSelection::Adapters { node, on } => {
                self.cut_adapters.extend(attached_networks(cluster, node, on).map(|network| (network, node)));
            }
            LinkSelection::Between { these, those, on } => {
                self.cut_routes.extend(routes_between(cluster, these, those, on));
            }
        }
    }

    /// Reconnects the network links within the scope `reach`, including those that were cut one by one.
    pub(crate) fn reconnect(&mut self, cluster: &Cluster, reach: &LinkSelection) {
        match *reach {
            LinkSelection::Everything => {
                *self = Links { frozen_nodes: self.frozen_nodes, ..Links::default() }
            }
            LinkSelection::Network(network) => {
                self.cut_networks.remove(&network);
                self.cut_adapters.retain(|(of, _)| *of != network);
                self.cut_routes.retain(|route| route.via != Some(network));
            }
            LinkSelection::Adapters { node, on } => {
                let within = |network| on.is_none_or(|on| on == network);
                self.cut_adapters.retain(|(network, of)| *of != node || !within(*network));
                let touches = |route: &Route| route.a == node || route.b == node;
                self.cut_routes.retain(|route| !touches(route) || !route.via.map_or(on.is_none(), within));
            }
            LinkSelection::Between { these, those, on } => {
                for route in routes_between(cluster, these, those, on) {
                    self.cut_routes.remove(&route);
                }
            }
        }
    }

    /// Whether a route carries heartbeats.
    fn carries_heartbeats(&self, cluster: &Cluster, route: Route) -> bool {
        let works = match route.via {
            Some(network) => self.is_attached(route.a, network) && self.is_attached(route.b, network),
            None => self.has_network(cluster, route.a) && self.has_network(cluster, route.b),
        };
        works && !self.cut_routes.contains(&route)
    }

    /// Whether two nodes can communicate, because some route between them carries heartbeats.
    pub(crate) fn can_communicate(&self, cluster: &Cluster, a: NodeId, b: NodeId) -> bool {
        if self.is_intact() || a == b {
            return true;
        }
        if self.frozen_nodes.contains(a) || self.frozen_nodes.contains(b) {
            return false;
        }
        let carries = |via| self.carries_heartbeats(cluster, Route { via, a: a.min(b), b: a.max(b) });
        let mut shared =
            cluster.networks_of(a).filter(|network| cluster.networks[*network].nodes.contains(b)).peekable();
        if shared.peek().is_none() { carries(None) } else { shared.any(|network| carries(Some(network))) }
    }

    /// Whether the link between a node and another site is cut. The adapters of that site's nodes do not
    /// matter to its other servers.
    pub(crate) fn is_cut_from_site(&self, cluster: &Cluster, node: NodeId, site: NodeSet) -> bool {
        !self.cut_routes.is_empty()
            && !site.contains(node)
            && routes_between(cluster, NodeSet::of(node), site, None)
                .iter()
                .all(|route| self.cut_routes.contains(route))
    }

    /// Returns the nodes in `among` that `from` can reach over the network, including itself.
    pub fn reachable_nodes(&self, cluster: &Cluster, from: NodeId, among: NodeSet) -> NodeSet {
        among.iter().filter(|node| self.can_communicate(cluster, from, *node)).collect()
    }

    /// Whether a node has a working adapter left (`wsfc:W-NODE-14`).
    pub(crate) fn has_adapter(&self, cluster: &Cluster, node: NodeId) -> bool {
        let mut networks = cluster.networks_of(node).peekable();
        networks.peek().is_none() || networks.any(|network| !self.cut_adapters.contains(&(network, node)))
    }

    /// Whether a node has a working adapter in a working network.
    fn has_network(&self, cluster: &Cluster, node: NodeId) -> bool {
        let mut networks = cluster.networks_of(node).peekable();
        networks.peek().is_none() || networks.any(|network| self.is_attached(node, network))
    }

    fn is_attached(&self, node: NodeId, network: NetworkId) -> bool {
        !self.cut_networks.contains(&network) && !self.cut_adapters.contains(&(network, node))
    }

    /// Whether a node can exchange packets with servers outside the cluster, such as the one of a witness.
    pub(crate) fn reaches_outside(&self, cluster: &Cluster, node: NodeId) -> bool {
        self.is_intact() || !self.frozen_nodes.contains(node) && self.has_network(cluster, node)
    }

    /// The nodes whose interface in a network has no link, because their cable or the whole network is cut.
    pub(crate) fn unplugged(&self, cluster: &Cluster, network: NetworkId) -> NodeSet {
        let nodes = cluster.networks[network].nodes;
        match self.cut_networks.contains(&network) {
            true => nodes,
            false => nodes.iter().filter(|node| self.cut_adapters.contains(&(network, *node))).collect(),
        }
    }

    /// The nodes whose interface in a network has failed: it has no link, or reaches none of the members that
    /// are reachable over other networks. If a peer in the same site loses its link, a node can tell that its
    /// own interface works; across sites it can't (`observed:O-041`).
    pub(crate) fn failed_interfaces(
        &self,
        cluster: &Cluster,
        network: NetworkId,
        members: NodeSet,
    ) -> NodeSet {
        let unplugged = self.unplugged(cluster, network);
        let is_lost = |one: NodeId, other: NodeId| {
            let (here, there) = (&cluster.nodes[one], &cluster.nodes[other]);
            self.cut_routes.contains(&Route { via: Some(network), a: one.min(other), b: one.max(other) })
                || unplugged.contains(other) && (&here.site, &here.subnet) != (&there.site, &there.subnet)
        };
        let nodes = cluster.networks[network].nodes.intersection(members);
        let alone = |node: &NodeId| {
            let mut peers = nodes
                .iter()
                .filter(|other| other != node && self.can_communicate(cluster, *node, *other))
                .peekable();
            peers.peek().is_some() && peers.all(|other| is_lost(*node, other))
        };
        let alone: NodeSet = nodes.difference(unplugged).iter().filter(alone).collect();
        alone.union(unplugged).union(self.sole_member_without_connectivity(cluster, network, members))
    }

    /// Returns the node that is the only cluster member in a client network, if its interface there has no
    /// connectivity; otherwise the empty set. Such a node has no peer in that network, so its interface is
    /// tested against the client networks of the members that it reaches over a private network between sites
    /// (`observed:O-041`).
    pub(crate) fn sole_member_without_connectivity(
        &self,
        cluster: &Cluster,
        network: NetworkId,
        members: NodeSet,
    ) -> NodeSet {
        let is_for_clients =
            |network: &NetworkId| cluster.networks[*network].role == NetworkRole::ClusterAndClient;
        let inside = cluster.networks[network].nodes.intersection(members);
        let Some(node) = inside.iter().next().filter(|_| inside.len() == 1 && is_for_clients(&network))
        else {
            return NodeSet::EMPTY;
        };
        let is_shared = |network: &NetworkId| cluster.networks[*network].nodes.contains(node);
        let heard = members.difference(inside).iter().filter(|peer| {
            cluster.networks_of(*peer).any(|network| is_shared(&network))
                && self.can_communicate(cluster, node, *peer)
        });
        let mut interfaces = heard
            .flat_map(|peer| {
                cluster.networks_of(peer).filter(is_for_clients).map(move |network| (network, peer))
            })
            .peekable();
        let is_isolated = interfaces.peek().is_some()
            && interfaces.all(|(network, peer)| {
                !is_shared(&network) && self.unplugged(cluster, network).contains(peer)
            });
        if is_isolated { inside } else { NodeSet::EMPTY }
    }

    /// Whether a node's own adapter in a network has lost its link, which the node knows at once.
    pub(crate) fn is_adapter_cut(&self, network: NetworkId, node: NodeId) -> bool {
        self.cut_adapters.contains(&(network, node))
    }

    /// The state of a network, derived from its interfaces.
    pub(crate) fn state(&self, cluster: &Cluster, network: NetworkId) -> NetworkState {
        let nodes = cluster.networks[network].nodes;
        if !nodes.is_empty() && self.unplugged(cluster, network) == nodes {
            NetworkState::Down
        } else if self.cut_routes.iter().any(|route| route.via == Some(network)) {
            NetworkState::Partitioned
        } else {
            NetworkState::Up
        }
    }
}

/// The state of a cluster network.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the variants are Microsoft's names")]
pub enum NetworkState {
    Up,
    Partitioned,
    Down,
}

impl NetworkState {
    /// The state's name in Windows.
    pub fn name(self) -> &'static str {
        match self {
            NetworkState::Up => "Up",
            NetworkState::Partitioned => "Partitioned",
            NetworkState::Down => "Down",
        }
    }
}

fn attached_networks(
    cluster: &Cluster,
    node: NodeId,
    on: Option<NetworkId>,
) -> impl Iterator<Item = NetworkId> {
    cluster.networks.ids().filter(move |network| {
        on.is_none_or(|on| on == *network) && cluster.networks[*network].nodes.contains(node)
    })
}

fn routes_between(cluster: &Cluster, these: NodeSet, those: NodeSet, on: Option<NetworkId>) -> Vec<Route> {
    let pairs = these.iter().flat_map(|a| those.iter().map(move |b| (a, b))).filter(|(a, b)| a != b);
    let wanted = |route: &Route| on.is_none() || route.via == on;
    pairs.flat_map(|(a, b)| cluster.routes(a, b)).filter(wanted).collect()
}
