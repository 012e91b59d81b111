//! Service principal names: `class/host`, `class/host:port`, `class/host:instance`.

/// The service classes that a `HOST/` SPN covers: the default value of `sPNMappings` (`delegation:D-34`).
pub const ALIASES_OF_HOST: [&str; 53] = [
    "alerter",
    "appmgmt",
    "cisvc",
    "clipsrv",
    "browser",
    "dhcp",
    "dnscache",
    "replicator",
    "eventlog",
    "eventsystem",
    "policyagent",
    "oakley",
    "dmserver",
    "dns",
    "mcsvc",
    "fax",
    "msiserver",
    "ias",
    "messenger",
    "netlogon",
    "netman",
    "netdde",
    "netddedsm",
    "nmagent",
    "plugplay",
    "protectedstorage",
    "rasman",
    "rpclocator",
    "rpc",
    "rpcss",
    "remoteaccess",
    "rsvp",
    "samss",
    "scardsvr",
    "scesrv",
    "seclogon",
    "scm",
    "dcom",
    "cifs",
    "spooler",
    "snmp",
    "schedule",
    "tapisrv",
    "trksvr",
    "trkwks",
    "ups",
    "time",
    "wins",
    "www",
    "http",
    "w3svc",
    "iisadmin",
    "msdtc",
];

/// The parts of a service principal name (SPN).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SpnParts<'a> {
    /// The service class, such as `HTTP`.
    pub class: &'a str,
    /// The short or full host name.
    pub host: &'a str,
    /// The TCP port or the SQL Server instance name that follows the host in the SPN.
    pub port_or_instance: Option<&'a str>,
}

impl<'a> SpnParts<'a> {
    /// Splits `class/host:endpoint`. A third part after another slash is ignored.
    pub fn parse(spn: &'a str) -> Option<Self> {
        let mut parts = spn.split('/');
        let (class, target) = (parts.next()?, parts.next()?);
        let (host, endpoint) =
            target.split_once(':').map_or((target, None), |(host, rest)| (host, Some(rest)));
        Some(SpnParts { class, host, port_or_instance: endpoint })
    }

    /// The host name without its domain.
    pub fn short_host(self) -> &'a str {
        self.host.split('.').next().unwrap_or(self.host)
    }

    /// Whether the SPN's host can be in the given DNS domain. It counts as a match if the host or the domain
    /// has no DNS domain name.
    pub fn is_in_domain(self, domain: Option<&str>) -> bool {
        let suffix = self.host.split_once('.').map(|(_, suffix)| suffix);
        suffix
            .zip(domain)
            .is_none_or(|(suffix, domain)| suffix.eq_ignore_ascii_case(domain.trim().trim_matches('.')))
    }
}

/// Whether two SPNs are equal, ignoring case (`delegation:D-27`).
pub fn same(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other)
}

/// Returns the `HOST/` SPN that would cover `spn`; `None` if `HOST/` does not cover its service class
/// (`delegation:D-34`).
pub fn covering_host_spn(spn: &str) -> Option<String> {
    let (class, rest) = spn.split_once('/')?;
    let known = ALIASES_OF_HOST.iter().any(|alias| alias.eq_ignore_ascii_case(class));
    known.then(|| format!("HOST/{rest}"))
}

/// The SPN that a DCOM client requests for a typed server name (`delegation:D-38`).
pub(crate) fn dcom_spn(typed: &str) -> String {
    format!("RPCSS/{typed}")
}

/// The SPN that a client of a file share requests.
pub(crate) fn file_server_spn(host: &str) -> String {
    format!("cifs/{host}")
}

/// The way in which a client addresses an instance of SQL Server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SqlEndpoint<'a> {
    /// The client connects to this TCP port.
    Tcp(u16),
    /// The client connects to the default instance without TCP.
    DefaultInstance,
    /// The client connects to this named instance without TCP.
    NamedInstance(&'a str),
}

/// Returns the SPN that a SQL Server client requests (`delegation:D-35`). For a failover cluster instance,
/// `fqdn` is its network name, never a node's name.
pub(crate) fn sql_server_spn(fqdn: &str, endpoint: SqlEndpoint<'_>) -> String {
    match endpoint {
        SqlEndpoint::Tcp(port) => format!("MSSQLSvc/{fqdn}:{port}"),
        SqlEndpoint::DefaultInstance => format!("MSSQLSvc/{fqdn}"),
        SqlEndpoint::NamedInstance(instance) => format!("MSSQLSvc/{fqdn}:{instance}"),
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn d_34_host_stands_in_for_the_classes_of_the_attribute_only() {
        assert_eq!(covering_host_spn("RPCSS/ssisvirt").as_deref(), Some("HOST/ssisvirt"));
        assert_eq!(covering_host_spn("CIFS/a.b:1").as_deref(), Some("HOST/a.b:1"));
        for other in ["MSSQLSvc/a", "MsDtsServer/a", "HOST/a", "rpcss", ""] {
            assert_eq!(covering_host_spn(other), None, "{other}");
        }
    }

    #[test]
    fn d_27_names_are_whole_strings() {
        assert!(same("mssqlsvc/A.b:1433", "MSSQLSvc/a.B:1433"));
        assert!(!same("MSSQLSvc/a.b:1433", "MSSQLSvc/a.b"));
        assert!(!same("MSSQLSvc/a", "MSSQLSvc/a.b"));
    }
}
