//! The nodes on which an IP address can be online, by the networks and by the subnets of the nodes.

use std::net::Ipv4Addr;

use super::Survey;
use super::unknown::EstateTableRef;
use crate::document::values::Quantity;
use crate::words::subnets::Subnet;

impl Survey {
    /// Returns whether clients use a network (`wsfc:W-IP-01`).
    pub(crate) fn is_client_network(&self, network: usize) -> bool {
        const CLUSTER_AND_CLIENT: Quantity = Quantity::Number(3);
        let role = self.document.network.get(network).and_then(|stated| stated.value.role.value());
        role.is_none_or(|role| *role == CLUSTER_AND_CLIENT)
    }

    /// Returns the network that an IP Address resource names. SYN006 reports a name that no network has.
    pub(crate) fn network_of_address(&self, address: usize) -> Option<usize> {
        self.network(self.document.resource[address].value.network.text()?)
    }

    /// Returns whether an IP Address resource can be online on a node.
    pub(crate) fn address_fits_node(&self, address: usize, node: usize) -> bool {
        let has_network = match self.network_of_address(address) {
            Some(named) => self.client_networks_of(node).any(|one| one == named),
            None => self.client_networks_of(node).next().is_some(),
        };
        has_network && self.subnet_without_address(address, node).is_none()
    }

    /// Returns the subnet of a node, if it keeps an IP Address resource from coming online there (`ag:AG-80`).
    pub(crate) fn subnet_without_address(&self, address: usize, node: usize) -> Option<Subnet> {
        let own = self.node_subnet(node)?;
        let number = self.ipv4_address(address).filter(|number| !own.contains(*number))?;
        // `subnet` is that of one adapter. A network that lists the node knows of another.
        let has_other_adapter = self.client_networks_of(node).any(|network| {
            let lists_nodes = self.document.network.get(network).is_some_and(|it| it.value.nodes.0.is_some());
            lists_nodes
                && (self.network_of_address(address) == Some(network)
                    || self.network_subnet(network).is_some_and(|subnet| subnet.contains(number)))
        });
        if has_other_adapter || self.names_network_across_subnets(address, own) {
            return None;
        }
        let mut subnets = (0..self.nodes.len()).filter_map(|other| self.node_subnet(other));
        let is_of_other_node = subnets.any(|subnet| subnet.contains(number));
        let has_one_adapter = self.client_networks_of(node).count() == 1;
        let is_certain = is_of_other_node || has_one_adapter && !self.may_lie_outside_subnet(address, number);
        is_certain.then_some(own)
    }

    /// Returns whether an address names a network in which its role also has an address of `subnet`. The estate
    /// then states one network for several subnets, and is taken at its word.
    fn names_network_across_subnets(&self, address: usize, subnet: Subnet) -> bool {
        let Some((network, role)) = self.network_of_address(address).zip(self.resources[address].group)
        else {
            return false;
        };
        self.resources_in(role).any(|other| {
            self.network_of_address(other) == Some(network)
                && self.ipv4_address(other).is_some_and(|number| subnet.contains(number))
        })
    }

    fn client_networks_of(&self, node: usize) -> impl Iterator<Item = usize> {
        (0..self.networks.len())
            .filter(move |one| self.is_client_network(*one) && self.networks[*one].nodes.contains(&node))
    }

    /// Returns the subnet of a node, unless it is only a name.
    fn node_subnet(&self, node: usize) -> Option<Subnet> {
        let subnet = Subnet::parse(self.document.node[node].value.subnet.text()?, None)?;
        (!self.is_unknown(EstateTableRef::Node(node), "subnet")).then_some(subnet)
    }

    /// Returns the fixed IPv4 address of a resource. One from DHCP is 0.0.0.0.
    fn ipv4_address(&self, address: usize) -> Option<Ipv4Addr> {
        let number: Ipv4Addr = self.resource_key_text_if_known(address, "address")?.value.parse().ok()?;
        (!number.is_unspecified() && !number.is_link_local()).then_some(number)
    }
}
