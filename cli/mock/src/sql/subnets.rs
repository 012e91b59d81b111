//! The subnets of nodes and addresses, as far as an estate states them.

use callboard_sim::model::ids::{NetworkId, NodeId};
use callboard_sim::model::network::NetworkRole;
use callboard_validator::change::{AddressSpec, Key, LiveCluster};
use callboard_validator::words::subnets::Subnet;

fn network_subnet(cluster: &LiveCluster, network: &str) -> Option<Subnet> {
    Subnet::parse(&cluster.subnet_of(network)?, None)
}

/// Returns the subnet of a node's adapter: that of its network, or else that of the node.
pub(super) fn adapter_subnet(cluster: &LiveCluster, node: NodeId, network: NetworkId) -> Option<Subnet> {
    let model = &cluster.estate().cluster;
    let of_node =
        || Subnet::parse(cluster.description().text_value(&model.nodes[node].name, Key::Subnet)?, None);
    network_subnet(cluster, &model.networks[network].name).or_else(of_node)
}

pub(super) fn address_subnet(cluster: &LiveCluster, address: &AddressSpec) -> Option<Subnet> {
    let of_network = address.network.as_ref().and_then(|network| network_subnet(cluster, network));
    of_network.or_else(|| Subnet::parse(&address.address, address.mask.as_deref()))
}

/// Whether a node can host an address. It can if the subnet of one of its client networks is unknown.
pub(super) fn may_host(cluster: &LiveCluster, node: NodeId, address: &str) -> bool {
    let networks = cluster.estate().cluster.networks.pairs();
    let own =
        networks.filter(|(_, one)| one.role == NetworkRole::ClusterAndClient && one.nodes.contains(node));
    let subnets: Option<Vec<Subnet>> = own.map(|(id, _)| adapter_subnet(cluster, node, id)).collect();
    subnets.is_none_or(|all| {
        all.is_empty() || all.iter().any(|one| address.parse().is_ok_and(|it| one.contains(it)))
    })
}
