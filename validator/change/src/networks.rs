//! Relates cluster networks to their subnets, nodes and IP addresses.

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_check::words::subnets::Subnet;
use callboard_sim::model::resource::ResourceKind;

use super::cluster::LiveCluster;
use super::description::Kind;
use super::setting::Setting;

impl LiveCluster {
    /// Returns the name of the first cluster network whose stated subnet contains an IPv4 address.
    pub fn network_containing(&self, address: &str) -> Option<String> {
        let address = address.trim().parse().ok()?;
        let contains = |name: &String| self.parse_subnet(name).is_some_and(|subnet| subnet.contains(address));
        self.description.names(Kind::Network).into_iter().find(contains)
    }

    /// Returns the stated subnet of a cluster network, such as `192.0.2.0/24`.
    pub fn subnet_of(&self, network: &str) -> Option<String> {
        self.parse_subnet(network).map(|subnet| subnet.to_string())
    }

    fn parse_subnet(&self, network: &str) -> Option<Subnet> {
        let [first, mask] = [Key::NetworkAddress, Key::NetworkMask]
            .map(|key| self.read(&Setting::from_key(network, key)).to_string());
        Subnet::parse(&first, Some(&mask)).or_else(|| Subnet::parse(&first, None))
    }

    /// Returns the cluster network of an IP Address resource: the stated one, the only one, or the one whose
    /// subnet contains it.
    pub fn network_of_address(&self, address: &str) -> Option<String> {
        let estate = self.estate();
        let ResourceKind::IpAddress { network } = estate.resources[self.resource(address).ok()?].kind else {
            return None;
        };
        let stated = network.map(|network| estate.cluster.networks[network].name.clone());
        stated.or_else(|| {
            self.network_containing(&self.read(&Setting::from_key(address, Key::Address)).to_string())
        })
    }

    /// Lists the nodes that have an adapter in a cluster network.
    pub fn nodes_of_network(&self, network: &str) -> Vec<String> {
        let all = &self.estate().cluster;
        let nodes =
            all.networks.iter().filter(|one| same_name(&one.name, network)).flat_map(|one| one.nodes.iter());
        nodes.map(|node| all.nodes[node].name.clone()).collect()
    }
}
