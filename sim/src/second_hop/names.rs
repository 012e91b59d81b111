//! Builds the host names and service principal names (SPNs) of an estate's computers and SQL Server
//! instances.

use crate::delegation::spn::{self, SqlEndpoint};
use crate::model::resource::{Resource, ResourceKind};

/// The TCP port of a default SQL Server instance.
const DEFAULT_SQL_PORT: u16 = 1433;

/// Appends the DNS domain, if there is one, to a host name that has none.
pub fn full_name(host: &str, domain: Option<&str>) -> String {
    match domain {
        Some(domain) if !host.contains('.') => format!("{host}.{domain}"),
        _ => host.to_owned(),
    }
}

/// Returns the `HOST/` SPNs of a computer or a network name (`delegation:D-36`).
pub fn host_spns(host: &str, domain: Option<&str>) -> Vec<String> {
    let mut spns = vec![format!("HOST/{host}")];
    let full = format!("HOST/{}", full_name(host, domain));
    if !spns.contains(&full) {
        spns.push(full);
    }
    spns
}

/// Returns the SPNs of a SQL Server failover cluster instance, and none for other resources
/// (`delegation:D-35`).
pub(crate) fn instance_spns(resource: &Resource, domain: Option<&str>) -> Vec<String> {
    let ResourceKind::SqlServer { virtual_server_name, instance_name, tcp_port, .. } = &resource.kind else {
        return Vec::new();
    };
    let host = full_name(virtual_server_name, domain);
    let by_name = match is_default_instance(instance_name) {
        true => SqlEndpoint::DefaultInstance,
        false => SqlEndpoint::NamedInstance(instance_name),
    };
    let asked = requested_sql_spn(virtual_server_name, instance_name, *tcp_port, domain);
    let mut spns = vec![spn::sql_server_spn(&host, by_name)];
    if !spns.contains(&asked) {
        spns.push(asked);
    }
    spns
}

/// Returns the SPN that a client requests when it connects to a SQL Server instance.
pub(crate) fn requested_sql_spn(
    host: &str,
    instance: &str,
    port: Option<u16>,
    domain: Option<&str>,
) -> String {
    let host = full_name(host, domain);
    let endpoint = match (port, is_default_instance(instance)) {
        (Some(port), _) => SqlEndpoint::Tcp(port),
        (None, true) => SqlEndpoint::Tcp(DEFAULT_SQL_PORT),
        (None, false) => SqlEndpoint::NamedInstance(instance),
    };
    spn::sql_server_spn(&host, endpoint)
}

/// Returns the name of a host's computer account, such as `FS1$` for `FS1.contoso.com`.
pub(crate) fn computer_account(host: &str) -> String {
    let is_address = host.parse::<std::net::IpAddr>().is_ok();
    format!("{}$", host.split('.').next().filter(|_| !is_address).unwrap_or(host))
}

/// Returns the server name in a UNC path.
pub(crate) fn file_server(path: &str) -> Option<&str> {
    let rest = path.strip_prefix(r"\\")?;
    rest.split('\\').next().filter(|host| !host.is_empty())
}

fn is_default_instance(instance: &str) -> bool {
    instance.eq_ignore_ascii_case("MSSQLSERVER")
}
