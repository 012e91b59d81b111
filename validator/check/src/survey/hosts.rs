//! Finds the part of the cluster that answers at a host name or an IP address.

use std::collections::HashMap;
use std::net::IpAddr;

use super::server_names::{LOCAL_HOST_NAMES, split_server_name};
use super::witness::ShareServer;
use super::{ResourceType, Survey, folded};

/// The nodes and access points of the cluster, by [`host_key`].
pub(super) type HostIndex = HashMap<String, ShareServer>;

/// Returns one spelling for all forms of a host: its short name in lower case, or its normalized address.
fn host_key(host: &str) -> String {
    host.trim()
        .parse::<IpAddr>()
        .map_or_else(|_| folded(&split_server_name(host).0), |address| address.to_string())
}

impl Survey {
    /// Finds a server among the nodes, network names and IP addresses of the cluster. A DNS suffix is ignored.
    pub(crate) fn find_share_server(&self, server: &str) -> Option<ShareServer> {
        self.host_index.get_or_init(|| self.index_hosts()).get(&host_key(server)).copied()
    }

    /// Returns the name or address at which a resource answers; `None` if it is no access point.
    pub(crate) fn host_name_of(&self, resource: usize) -> Option<&str> {
        let document = &self.document.resource[resource].value;
        match self.resources[resource].kind {
            ResourceType::NetworkName | ResourceType::DistributedNetworkName => {
                Some(document.dns_name.text().unwrap_or(&self.resources[resource].name.value))
            }
            ResourceType::IpAddress => document.address.text(),
            _ => None,
        }
    }

    /// Whether a host name ends in another DNS domain than the cluster's, as `sql1.test.example` does in `corp.example`.
    pub(super) fn is_in_other_domain(&self, host: &str) -> bool {
        let host = folded(host);
        let suffix = host.trim_end_matches('.').split_once('.').map(|(_, suffix)| suffix);
        let Some((suffix, domain)) = suffix.zip(self.document.directory.domain.text()) else { return false };

        // A resolver completes `sql1.corp`, and an estate may give only `CORP` as its domain.
        let domain = folded(domain);
        let differs = suffix.split('.').zip(domain.split('.')).any(|(written, own)| written != own);
        let is_suffix_of_node = || self.nodes.iter().any(|node| folded(&node.name.value).ends_with(suffix));
        differs && host.parse::<IpAddr>().is_err() && !is_suffix_of_node()
    }

    /// Whether a host that matches nothing could still be a part of the cluster whose name was not collected.
    pub(super) fn may_be_unread_host(&self, host: &str) -> bool {
        let needed = if host.parse::<IpAddr>().is_ok() { "address" } else { "dns-name" };
        self.keys_listed_as_unknown.iter().any(|(_, key)| *key == needed || *key == "resource")
    }

    fn index_hosts(&self) -> HostIndex {
        let mut index = HostIndex::new();
        let mut add = |host: &str, server| {
            index.entry(host_key(host)).or_insert(server);
        };

        for (node, facts) in self.nodes.iter().enumerate() {
            add(&facts.name.value, ShareServer::Node(node));
        }
        for (node, address) in self.node_addresses() {
            add(&address.to_string(), ShareServer::Node(node));
        }
        for resource in 0..self.resources.len() {
            if let Some(host) = self.host_name_of(resource) {
                add(host, ShareServer::ClientAccessPoint(resource));
            }
        }
        for host in LOCAL_HOST_NAMES {
            add(host, ShareServer::Localhost);
        }
        if let Some(cluster) = self.document.cluster.name.text() {
            let is_core =
                |name: &usize| self.resources[*name].group.is_some_and(|role| self.groups[role].is_core());
            let core_name = self.resources_of_type(ResourceType::NetworkName).find(is_core);
            add(cluster, core_name.map_or(ShareServer::ClusterName, ShareServer::ClientAccessPoint));
        }
        index
    }
}
