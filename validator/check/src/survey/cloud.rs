//! Finds the network names that a cloud network does not follow from node to node (`cloud:SC-60` to `SC-63`).

use callboard_sim::model::platform::Platform;

use super::unknown::EstateTableRef;
use super::{ResourceType, Survey, same_name};
use crate::words::names::split_endpoint_url;

const DEFAULT_LISTENER_PORT: u32 = 1433;

/// A network name that has fewer addresses in a subnet than nodes that may own it, and no load balancer.
pub(crate) struct UnroutedName {
    pub(crate) name: usize,
    /// One of the addresses that the nodes share.
    pub(crate) address: usize,
    /// The nodes on which clients do not reach the name. It is taken to work on the present owner node.
    pub(crate) nodes: Vec<usize>,
    /// Whether the address may have a probe port that was not read.
    pub(crate) may_be_probed: bool,
    /// The probe port of the address, if SQL Server listens on it.
    pub(crate) taken_probe_port: Option<u16>,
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
                || usable
                    .iter()
                    .any(|one| self.probe_port(*one).is_some_and(|port| !self.is_taken(name, port)));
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
        // SQL Server does not show probe ports.
        let is_from_sql_server = self.document.only_availability_groups.value().is_some_and(|flag| flag.0);
        Some(UnroutedName {
            name,
            address,
            nodes: unrouted.iter().map(|(node, _)| *node).collect(),
            may_be_probed: self.platform == Platform::Azure
                && self.document.resource[address].value.probe_port.value().is_none()
                && (is_unread("probe-port") || is_unread("network") || is_from_sql_server),
            taken_probe_port: self.probe_port(address),
        })
    }

    /// Lists the addresses of a name that can be online on a node.
    fn addresses_on(&self, name: usize, node: usize) -> Vec<usize> {
        let fits = |address: &usize| {
            self.resources[*address].kind == ResourceType::IpAddress && self.address_fits_node(*address, node)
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

    /// Returns the port on which a load balancer can probe an address.
    fn probe_port(&self, address: usize) -> Option<u16> {
        let port = self.document.resource[address].value.probe_port.value().copied();
        port.filter(|port| *port != 0 && self.platform == Platform::Azure)
    }

    /// Whether a port is that of a listener, or of an endpoint of its group. SQL Server has it open, so that a
    /// probe of it does not show which node owns the address.
    fn is_taken(&self, name: usize, port: u16) -> bool {
        let Some(role) = self.resources[name].group.filter(|role| self.has_availability_group(*role)) else {
            return false;
        };
        let listener =
            self.document.resource[name].value.port.value().copied().unwrap_or(DEFAULT_LISTENER_PORT);
        let replicas =
            self.availability_group_in_role(role).into_iter().flat_map(|group| self.replicas_of(group));
        let mut endpoints = replicas.filter_map(|replica| {
            split_endpoint_url(self.document.replica[replica.document_index].value.endpoint_url.text()?)
        });
        u32::from(port) == listener || endpoints.any(|(_, endpoint)| endpoint == port)
    }
}
