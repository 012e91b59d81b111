//! Finds the network names that a cloud network does not follow from node to node (`cloud:SC-60` to `SC-63`).

use callboard_sim::model::platform::Platform;

use super::unknown::EstateTableRef;
use super::{ResourceType, Survey, same_name};

/// A network name that has fewer addresses in a subnet than nodes that may own it, and no load balancer.
pub(crate) struct UnroutedName {
    pub(crate) name: usize,
    /// One of the addresses that the nodes share.
    pub(crate) address: usize,
    /// The nodes on which clients do not reach the name. It is taken to work on the present owner node.
    pub(crate) nodes: Vec<usize>,
    /// Whether the address may have a probe port that was not read.
    pub(crate) may_be_probed: bool,
}

impl Survey {
    pub(crate) fn unrouted_names(&self) -> Vec<UnroutedName> {
        let names = self
            .resources_of_type(ResourceType::NetworkName)
            .filter(|_| self.platform != Platform::OnPremises);
        names.filter_map(|name| self.unrouted_name(name)).collect()
    }

    fn unrouted_name(&self, name: usize) -> Option<UnroutedName> {
        let role = self.resources[name].group.filter(|role| !self.groups[*role].is_core())?;
        // Clients use the distributed name. A failover cluster instance must keep its old name beside it.
        if self.resources_in(role).any(|one| self.resources[one].kind == ResourceType::DistributedNetworkName)
        {
            return None;
        }
        let hosts = self.failover_target_nodes(role);
        let owner = self.groups[role].owner.or_else(|| match self.availability_group_in_role(role) {
            Some(group) => self.initial_replica_node(self.initial_primary(group)?),
            None => hosts.first().copied(),
        });
        let shared_address = |node: usize| {
            let usable = self.addresses_on(name, node);
            let is_peer = |other: &&usize| {
                self.share_a_subnet(node, **other) && self.addresses_on(name, **other) == usable
            };
            let is_routed = hosts.iter().filter(is_peer).count() <= usable.len()
                || usable.iter().any(|one| self.is_probed(*one));
            usable.first().filter(|_| !is_routed).map(|address| (node, *address))
        };
        let unrouted: Vec<_> = hosts
            .iter()
            .filter(|node| Some(**node) != owner)
            .filter_map(|node| shared_address(*node))
            .collect();
        let address = unrouted.first()?.1;
        // The key `network` stands for all private properties of an address.
        let is_unread = |key| self.is_unknown(EstateTableRef::Resource(address), key);
        Some(UnroutedName {
            name,
            address,
            nodes: unrouted.iter().map(|(node, _)| *node).collect(),
            may_be_probed: self.platform == Platform::Azure
                && self.document.resource[address].value.probe_port.value().is_none()
                && (is_unread("probe-port") || is_unread("network")),
        })
    }

    /// Lists the addresses of a name that can be online on a node.
    fn addresses_on(&self, name: usize, node: usize) -> Vec<usize> {
        let fits = |address: &usize| {
            let network =
                self.document.resource[*address].value.network.text().and_then(|name| self.network(name));
            self.resources[*address].kind == ResourceType::IpAddress
                && network.is_none_or(|network| self.networks[network].nodes.contains(&node))
        };
        self.resources[name]
            .depends_on
            .providers()
            .filter_map(|provider| provider.resource)
            .filter(fits)
            .collect()
    }

    fn share_a_subnet(&self, one: usize, other: usize) -> bool {
        let subnet = |node: usize| self.document.node[node].value.subnet.text();
        subnet(one).zip(subnet(other)).is_none_or(|(one, other)| same_name(one, other))
    }

    fn is_probed(&self, address: usize) -> bool {
        self.platform == Platform::Azure
            && self.document.resource[address].value.probe_port.value().is_some_and(|port| *port != 0)
    }
}
