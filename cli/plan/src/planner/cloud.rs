//! Derives what a load balancer or a cloud network must have for a cluster in a given state.

use std::collections::BTreeSet;

use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::platform::Platform;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_validator::change::{CloudNeed, Key, LiveCluster, Setting};
use callboard_validator::words::resource_types::ResourceType;

use super::addresses::{LOAD_BALANCER_SUBNET_MASK, subnet_mask};
use super::seeding::{endpoint_port, endpoint_url};
use super::services::{availability_group_name, availability_groups};

/// An IP Address resource, with the nodes on which its role uses it.
pub(crate) struct ClusterAddress<'a> {
    cluster: &'a LiveCluster,
    resource: &'a Resource,
    pub(crate) address: &'a str,
    pub(crate) nodes: Vec<&'a str>,
}

impl<'a> ClusterAddress<'a> {
    pub(crate) fn all(cluster: &'a LiveCluster) -> impl Iterator<Item = ClusterAddress<'a>> {
        cluster.estate().resources.ids().filter_map(|id| ClusterAddress::of(cluster, id))
    }

    fn of(cluster: &'a LiveCluster, id: ResourceId) -> Option<ClusterAddress<'a>> {
        let estate = cluster.estate();
        let resource = &estate.resources[id];
        let ResourceKind::IpAddress { network } = resource.kind else { return None };
        let is_host = |node: NodeId| {
            let mut needed =
                estate.groups[resource.group].resources.iter().filter(|one| !estate.is_alternative(**one));
            match estate.availability_group_in_role(resource.group) {
                Some(group) => estate.replica_able_to_run_on(group, node).is_some(),
                None => needed.all(|one| estate.resources[*one].possible_owners.contains(node)),
            }
        };
        let nodes = estate.cluster.nodes.pairs().filter(|(node, _)| {
            is_host(*node)
                && resource.possible_owners.contains(*node)
                && network.is_none_or(|network| estate.cluster.networks[network].nodes.contains(*node))
        });
        Some(ClusterAddress {
            cluster,
            resource,
            // An address from DHCP is known only by its resource.
            address: cluster.description().text_value(&resource.name, Key::Address).unwrap_or(&resource.name),
            nodes: nodes.map(|(_, node)| node.name.as_str()).collect(),
        })
    }

    pub(crate) fn role(&self) -> &'a str {
        &self.cluster.estate().groups[self.resource.group].name
    }

    /// Returns true if only a load balancer explains the address in Azure, and its probe port was not read.
    fn may_have_unread_probe(&self, platform: Platform) -> bool {
        let (estate, name) = (self.cluster.estate(), &self.resource.name);
        let described = self.cluster.description();
        let is_unread = described.is_from_sql_server()
            || !self.cluster.is_known(&Setting::from_key(name, Key::ProbePort));
        let is_shared = self.nodes.len() > 1 && !estate.groups[self.resource.group].core;
        let has_host_mask = subnet_mask(self.cluster, name).as_deref() == Some(LOAD_BALANCER_SUBNET_MASK);
        !described.has_explicit_value(name, Key::ProbePort)
            && is_unread
            && (has_host_mask || platform == Platform::Azure && is_shared)
    }

    /// Returns the port on which clients connect to the address; `None` unless the estate shows it.
    fn client_port(&self) -> Option<u16> {
        let Some(group) = self.cluster.availability_group_in_role(self.role()) else {
            let estate = self.cluster.estate();
            let mut members = estate.groups[self.resource.group].resources.iter();
            return members.find_map(|id| stated_port(&estate.resources[*id]));
        };
        let listeners = self.cluster.listeners(availability_group_name(group));
        let listener = listeners.iter().find(|one| one.address_resources.contains(&self.resource.name))?;
        Some(listener.spec.port)
    }

    fn needs(&self, platform: Platform) -> Vec<CloudNeed> {
        let address = self.address.to_owned();
        let is_probed = self.resource.probe_port != 0 && platform != Platform::Aws;
        if is_probed || self.may_have_unread_probe(platform) {
            let pool = (self.nodes.iter())
                .map(|node| CloudNeed::PoolMember { role: self.role().to_owned(), node: (*node).to_owned() });
            let mut needs: Vec<CloudNeed> = pool.collect();
            if is_probed {
                needs.push(CloudNeed::Probe { address: address.clone(), port: self.resource.probe_port });
            }
            needs.push(CloudNeed::Rule { address: address.clone(), port: self.client_port() });
            needs.push(CloudNeed::FrontEnd(address));
            return needs;
        }
        match (platform, &self.nodes[..]) {
            (Platform::OnPremises, _) | (_, []) => Vec::new(),
            (_, [only]) => vec![CloudNeed::Address { address, node: Some((*only).to_owned()) }],
            _ => vec![CloudNeed::Address { address, node: None }],
        }
    }
}

/// Returns true if a resource is an address that may have a probe port which the estate does not show.
pub(crate) fn may_have_unread_probe(cluster: &LiveCluster, resource: &str) -> bool {
    let address = cluster.resource(resource).ok().and_then(|id| ClusterAddress::of(cluster, id));
    address.is_some_and(|one| one.may_have_unread_probe(cluster.estate().cluster.platform))
}

/// Returns the `tcp-port` of a failover cluster instance.
pub(crate) fn stated_port(resource: &Resource) -> Option<u16> {
    match resource.kind {
        ResourceKind::SqlServer { tcp_port, .. } => tcp_port,
        _ => None,
    }
}

/// What listens on a TCP port of the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PortUse {
    Listener,
    DistributedName,
    Probe,
    Endpoint,
    DefaultInstance,
}

/// Returns the ports of the listeners, of the distributed names, and of the endpoints.
pub(crate) fn sql_server_ports(cluster: &LiveCluster) -> Vec<(u16, PortUse)> {
    let mut ports = Vec::new();
    for group in availability_groups(cluster) {
        let (estate, name) = (group.estate, availability_group_name(group));
        ports.extend(cluster.listeners(name).iter().map(|one| (one.spec.port, PortUse::Listener)));
        // A distributed name is named as its port (`cloud:SC-61`).
        let providers = cluster.description().dependencies(name).concat();
        let distributed = providers.iter().filter(|one| {
            ResourceType::named(cluster.description().type_of(one)) == ResourceType::DistributedNetworkName
        });
        ports
            .extend(distributed.filter_map(|one| Some((one.parse::<u16>().ok()?, PortUse::DistributedName))));
        let servers = group.group.replicas.iter().map(|id| &estate.replicas[*id].server_name);
        let endpoints = servers.filter_map(|server| endpoint_port(&endpoint_url(cluster, name, server)));
        ports.extend(endpoints.map(|port| (port, PortUse::Endpoint)));
    }
    ports
}

/// Returns all that a cluster needs outside itself. On premises that is at most a load balancer.
pub(crate) fn needs(cluster: &LiveCluster, platform: Platform) -> BTreeSet<CloudNeed> {
    let mut needs: BTreeSet<CloudNeed> =
        ClusterAddress::all(cluster).flat_map(|one| one.needs(platform)).collect();
    if platform != Platform::OnPremises {
        needs.extend(cluster.estate().cluster.nodes.iter().map(|node| CloudNeed::Node(node.name.clone())));
        needs.extend(cluster.estate().resources.iter().filter_map(stated_port).map(CloudNeed::Port));
        needs.extend(sql_server_ports(cluster).into_iter().map(|(port, _)| CloudNeed::Port(port)));
    }
    needs
}
