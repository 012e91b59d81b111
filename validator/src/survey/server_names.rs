//! Parses and resolves SQL Server names, as in the `ServerName` of an SSIS configuration file.

use super::{ResourceType, Survey, same_name};

/// The machine or address that the host part of a server name refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Host {
    /// The local computer, as with `.` or `localhost`.
    Here,
    /// The server name refers to the cluster node with this index.
    Node(usize),
    /// The cluster's own network name, which leads to the node that owns the core role `Cluster Group`.
    Cluster,
    /// The address of the IP Address resource with this index.
    Address(usize),
    /// A host that is none of the local computer, a node, the cluster or an IP Address resource. The network
    /// names of roles count as such.
    Other,
}

impl Survey {
    /// Returns what a short host name or IP address refers to: a node, the cluster, an IP Address resource,
    /// the local computer or another host.
    pub fn host(&self, host: &str) -> Host {
        const LOCAL_HOST_NAMES: [&str; 5] = [".", "(local)", "localhost", "127.0.0.1", "::1"];
        let cluster = self.document.cluster.name.text();
        let has_address = |resource: &usize| {
            let address = self.document.resource[*resource].value.address.text();
            address.is_some_and(|address| same_name(address, host))
        };
        match (self.node(host), self.resources_of_type(ResourceType::IpAddress).find(has_address)) {
            _ if LOCAL_HOST_NAMES.iter().any(|name| same_name(name, host)) => Host::Here,
            (Some(node), _) => Host::Node(node),
            _ if cluster.is_some_and(|name| same_name(name, host)) => Host::Cluster,
            (None, Some(address)) => Host::Address(address),
            (None, None) => Host::Other,
        }
    }
}

/// Splits a server name into short host name and instance. The protocol prefix, port and DNS suffix are
/// dropped.
pub fn split_server_name(server_name: &str) -> (String, Option<String>) {
    let trimmed = server_name.trim();
    let without_protocol = ["tcp:", "np:", "lpc:", "admin:"]
        .iter()
        .find_map(|prefix| {
            trimmed
                .get(..prefix.len())
                .filter(|start| start.eq_ignore_ascii_case(prefix))
                .map(|_| &trimmed[prefix.len()..])
        })
        .unwrap_or(trimmed);
    let without_port = without_protocol.split(',').next().unwrap_or(without_protocol);
    let (host, instance) = match without_port.split_once('\\') {
        Some((host, instance)) => (host, Some(instance.trim().to_owned())),
        None => (without_port, None),
    };
    let host = host.trim();
    let is_address = host.parse::<std::net::IpAddr>().is_ok();
    let short = if is_address || host == "." { host } else { host.split('.').next().unwrap_or(host) };
    (short.to_owned(), instance)
}

/// Whether `server_name` refers to the SQL Server instance `instance` at the network name `name`.
pub fn server_name_matches(server_name: &str, name: &str, instance: &str) -> bool {
    let (host, wanted) = split_server_name(server_name);
    let has_port = server_name.contains(',');
    let same_instance = match wanted {
        Some(wanted) => same_name(&wanted, instance),
        None => has_port || instance.eq_ignore_ascii_case("MSSQLSERVER"),
    };
    !name.is_empty() && same_name(&host, name) && same_instance
}

renamed! { server_name_means => server_name_matches }

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn protocol_port_and_domain_of_a_server_name_are_ignored() {
        assert!(server_name_matches("SQLV1", "sqlv1", "MSSQLSERVER"));
        assert!(server_name_matches("tcp:sqlv1.contoso.com,1433", "SQLV1", "MSSQLSERVER"));
        assert!(server_name_matches(r"SQLV1\INST1", "SQLV1", "inst1"));
        assert!(!server_name_matches("SQLV1", "SQLV1", "INST1"), "a named instance needs its name");
        assert!(!server_name_matches("SQLV2", "SQLV1", "MSSQLSERVER"));
        assert!(!server_name_matches("", "", "MSSQLSERVER"));
        assert_eq!(split_server_name("."), (".".to_owned(), None));
        assert_eq!(split_server_name("10.0.0.5").0, "10.0.0.5");
    }
}
