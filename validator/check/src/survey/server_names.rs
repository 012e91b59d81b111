//! Parses and resolves SQL Server names, as in the `ServerName` of an SSIS configuration file.

use callboard_sim::model::service::{instance_of_engine_service, server_name_of};

use super::{ResourceType, Survey, folded, same_name};
use crate::words::names::{DEFAULT_INSTANCE, strip_prefix_ignore_case};

/// The names by which a computer refers to itself.
pub(super) const LOCAL_HOST_NAMES: [&str; 5] = [".", "(local)", "localhost", "127.0.0.1", "::1"];

/// The machine or address that the host part of a server name refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Host {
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
    pub(crate) fn host(&self, host: &str) -> Host {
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

    /// Returns the network name that a service depends on, or else one in its role.
    pub(crate) fn network_name_for(&self, service: usize) -> Option<usize> {
        let is_name = |resource: &usize| self.resources[*resource].kind == ResourceType::NetworkName;
        let required =
            self.resources_of_type(ResourceType::NetworkName).find(|name| self.requires(service, *name));
        let group = self.resources[service].group?;
        required.or_else(|| self.resources_in(group).find(is_name))
    }
}

/// The parts of a server name such as `tcp:sql1.contoso.com\SALES,1433`.
#[derive(Debug, Clone, Copy)]
pub(super) struct ServerName<'a> {
    /// The host with its DNS suffix, or an IP address.
    pub(super) host: &'a str,
    pub(super) instance: Option<&'a str>,
    pub(super) port: Option<u16>,
}

impl<'a> ServerName<'a> {
    pub(super) fn parse(written: &'a str) -> ServerName<'a> {
        let written = written.trim();
        let mut protocols = ["tcp:", "np:", "lpc:", "admin:"].into_iter();
        let name = protocols.find_map(|prefix| strip_prefix_ignore_case(written, prefix)).unwrap_or(written);

        // A named pipe looks like `\\HOST\pipe\MSSQL$INSTANCE\sql\query`.
        if let Some((host, pipe)) = name.strip_prefix(r"\\").and_then(|path| path.split_once('\\'))
            && strip_prefix_ignore_case(pipe, r"pipe\").is_some()
        {
            return ServerName {
                host,
                instance: pipe.split('\\').find_map(instance_of_engine_service),
                port: None,
            };
        }

        let (name, port) =
            name.split_once(',').map_or((name, None), |(name, port)| (name, port.trim().parse().ok()));
        let (host, instance) =
            name.split_once('\\').map_or((name, None), |(host, instance)| (host, Some(instance.trim())));
        ServerName { host: host.trim(), instance, port }
    }

    /// Returns the host without its DNS suffix.
    pub(super) fn short_host(self) -> &'a str {
        let is_whole = self.host == "." || self.host.parse::<std::net::IpAddr>().is_ok();
        self.host.split('.').next().filter(|_| !is_whole).unwrap_or(self.host)
    }

    pub(super) fn instance_or_default(self) -> &'a str {
        self.instance.unwrap_or(DEFAULT_INSTANCE)
    }
}

/// Splits a server name into short host name and instance. The protocol prefix, port and DNS suffix are
/// dropped.
pub fn split_server_name(server_name: &str) -> (String, Option<String>) {
    let name = ServerName::parse(server_name);
    (name.short_host().to_owned(), name.instance.map(str::to_owned))
}

/// Whether a server name means the computer that reads it, as `.` and `localhost\SALES` do.
pub fn is_local_server_name(server_name: &str) -> bool {
    let host = ServerName::parse(server_name).short_host();
    LOCAL_HOST_NAMES.iter().any(|local| same_name(local, host))
}

/// Returns one spelling for the forms of a server name that mean the same in any estate.
pub(crate) fn comparable_server_name(server_name: &str) -> String {
    let name = ServerName::parse(server_name);
    let host = if is_local_server_name(server_name) { "." } else { name.short_host() };
    folded(&server_name_of(host, name.instance_or_default()))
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

#[cfg(test)]
mod thorough_tests {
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
