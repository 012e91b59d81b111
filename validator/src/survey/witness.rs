//! The computer that serves the share of a file share witness.

use std::net::IpAddr;

use super::paths::unc_host;
use super::server_names::{Host, split_server_name};
use super::{ResourceType, Survey, same_name};

/// A part of the cluster that hosts a file share, so that the share fails with it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ShareServer {
    Node(usize),
    /// The file share is reached through the Network Name or IP Address resource with this index.
    ClientAccessPoint(usize),
    /// The file share is reached through the cluster's own name, for which the estate lists no Network Name
    /// resource.
    ClusterName,
    /// The node that accesses the share, whichever it is, as with `\\localhost\witness`.
    Localhost,
}

/// Returns the server of a UNC path: its address, or its name without the DNS suffix.
pub(crate) fn unc_server_name(path: &str) -> Option<String> {
    let path = path.trim();
    let long_form = path.get(..8).filter(|start| start.eq_ignore_ascii_case(r"\\?\UNC\"));
    let host = unc_host(&long_form.map_or(path.to_owned(), |start| format!(r"\\{}", &path[start.len()..])))?;
    // A UNC path cannot hold colons, so Windows spells an IPv6 address as a name.
    Some(match host.strip_suffix(".ipv6-literal.net") {
        Some(address) => address.replace('-', ":"),
        None => split_server_name(&host).0,
    })
}

impl Survey {
    /// Finds a file server, named as by [`unc_server_name`], among the nodes, network names and IP addresses
    /// of the cluster.
    pub(crate) fn find_share_server(&self, server: &str) -> Option<ShareServer> {
        let address = server.parse::<IpAddr>().ok();
        let answers = |resource: &usize| {
            let document = &self.document.resource[*resource].value;
            let is_named = |name: &str| same_name(&split_server_name(name).0, server);
            match self.resources[*resource].kind {
                ResourceType::NetworkName | ResourceType::DistributedNetworkName => {
                    is_named(document.dns_name.text().unwrap_or(&self.resources[*resource].name.value))
                }
                ResourceType::IpAddress => {
                    address.is_some()
                        && document.address.text().and_then(|own| own.trim().parse().ok()) == address
                }
                _ => false,
            }
        };
        let is_node = |node: &usize| same_name(&split_server_name(&self.nodes[*node].name.value).0, server);
        let by_address =
            || self.node_addresses().find(|(_, own)| Some(*own) == address).map(|(node, _)| node);
        if let Some(node) = (0..self.nodes.len()).find(is_node).or_else(by_address) {
            return Some(ShareServer::Node(node));
        }
        if let Some(resource) = (0..self.resources.len()).find(answers) {
            return Some(ShareServer::ClientAccessPoint(resource));
        }
        let is_core =
            |name: &usize| self.resources[*name].group.is_some_and(|role| self.groups[role].is_core());
        match self.host(server) {
            Host::Here => Some(ShareServer::Localhost),
            Host::Cluster => Some(
                self.resources_of_type(ResourceType::NetworkName)
                    .find(is_core)
                    .map_or(ShareServer::ClusterName, ShareServer::ClientAccessPoint),
            ),
            Host::Node(_) | Host::Address(_) | Host::Other => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spelling_of_a_path_gives_the_same_server() {
        for path in [r"\\N1\w", r" \\n1.contoso.com\w$\", "//N1/w", r"\\?\UNC\N1\w", r"\\n1.contoso.com.\w"] {
            assert_eq!(unc_server_name(path).as_deref(), Some("n1"), "{path}");
        }
        assert_eq!(unc_server_name(r"\\192.0.2.7\w").as_deref(), Some("192.0.2.7"));
        assert_eq!(unc_server_name(r"\\2001-db8--7.ipv6-literal.net\w").as_deref(), Some("2001:db8::7"));
        assert_eq!(unc_server_name(r"C:\witness"), None);
    }
}
