//! Windows services on a node, clustered or not.

use super::ids::NodeId;
use super::version::SqlVersion;

/// The short name of the Cluster service.
pub const CLUSTER_SERVICE: &str = "ClusSvc";

/// A Windows service installed on one node.
#[derive(Debug, Clone)]
pub struct Service {
    /// The node that the service is installed on.
    pub node: NodeId,
    /// The short name of the Windows service, not its display name.
    pub name: String,
    /// Whether the service is SSIS, SQL Server or something else.
    pub kind: ServiceKind,
    /// The startup type of the Windows service.
    pub start_type: StartType,
    /// The account that the service runs under, as written in the estate, or else Microsoft's default.
    pub account: String,
    /// The delay of the Service Control Manager's recovery action "restart the service", if it is set
    /// (`wsfc:W-GS-08`).
    pub recovery: Option<super::time::Millis>,
    /// Whether the service is only assumed to be installed, because the services of its node were not
    /// imported.
    pub is_assumed: bool,
    /// The flaw that keeps the stand-alone instance of a replica from starting again.
    pub start_blocker: Option<super::flaw::FlawKind>,
    /// Whether the service was seen to be stopped.
    pub was_stopped: bool,
    /// Whether the service is the SSIS of another version, which nobody is known to use.
    pub is_idle: bool,
}

/// The identity that a service has on the network (`delegation:D-37`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NetworkIdentity {
    /// The computer account of the node that the service runs on.
    Machine,
    /// A domain account, identified by its `sAMAccountName`.
    Account(String),
}

impl NetworkIdentity {
    /// Derives a service's network identity from a Windows account name. LocalSystem, NETWORK SERVICE and
    /// local accounts such as `NT SERVICE\...` map to the computer account.
    pub fn of(account: &str) -> Self {
        let account = account.trim();
        let (domain, name) = match account.split_once('\\') {
            Some((domain, name)) => (domain.trim(), name.trim()),
            None => ("", account.split('@').next().unwrap_or(account)),
        };
        let local_domains = ["NT SERVICE", "NT AUTHORITY", "BUILTIN", "."];
        let built_in = ["", "LocalSystem", "SYSTEM", "NetworkService", "LocalService", "NETWORK SERVICE"];
        let is_local = local_domains.iter().any(|local| local.eq_ignore_ascii_case(domain))
            || (domain.is_empty() && built_in.iter().any(|local| local.eq_ignore_ascii_case(name)));
        if is_local { NetworkIdentity::Machine } else { NetworkIdentity::Account(name.to_owned()) }
    }

    /// Returns whether an account has no identity in the domain, not even the machine's. LocalService is
    /// anonymous on the network (learn.microsoft.com/windows/win32/services/localservice-account), and a
    /// local user is known to its own node only.
    pub fn is_outside_domain(account: &str) -> bool {
        let account = account.replace(' ', "").to_ascii_lowercase();
        let (domain, name) = account.split_once('\\').unwrap_or(("", &account));
        match domain {
            "" | "ntauthority" => name == "localservice",
            "." => !["localsystem", "system", "networkservice"].contains(&name),
            _ => false,
        }
    }

    /// Returns the name of the Active Directory account that a service with this identity uses on `node`.
    pub fn on(&self, node: &str) -> String {
        match self {
            NetworkIdentity::Machine => format!("{node}$"),
            NetworkIdentity::Account(account) => account.clone(),
        }
    }
}

/// The kind of a Windows service, derived from its name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ServiceKind {
    /// The SQL Server Integration Services (SSIS) service of this SQL Server release.
    Ssis(SqlVersion),
    /// A stand-alone database engine; `MSSQLSERVER` is the default instance.
    SqlServer {
        /// The name of the SQL Server instance.
        instance: String,
    },
    /// A Windows service that is neither SSIS nor a database engine.
    Other,
}

/// The startup type of a Windows service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StartType {
    /// The service starts when Windows boots.
    Automatic,
    /// The service starts only on request.
    Manual,
    /// The service cannot be started.
    Disabled,
}

impl StartType {
    /// Returns the word that Windows and an estate use for it.
    pub fn name(self) -> &'static str {
        match self {
            StartType::Automatic => "Automatic",
            StartType::Manual => "Manual",
            StartType::Disabled => "Disabled",
        }
    }
}

/// Returns the name of the database engine service of a SQL Server instance.
pub fn engine_service_name(instance: &str) -> String {
    if is_default_instance(instance) { "MSSQLSERVER".to_owned() } else { format!("MSSQL${instance}") }
}

/// Returns the instance whose database engine has this service name; `None` for any other service.
pub fn instance_of_engine_service(name: &str) -> Option<&str> {
    match name.split_once('$') {
        Some((prefix, instance)) => prefix.eq_ignore_ascii_case("MSSQL").then_some(instance),
        None => name.eq_ignore_ascii_case("MSSQLSERVER").then_some(name),
    }
}

/// Returns the name of the Agent service of a SQL Server instance.
pub fn agent_service_name(instance: &str) -> String {
    if is_default_instance(instance) { "SQLSERVERAGENT".to_owned() } else { format!("SQLAgent${instance}") }
}

/// Returns whether a service is the SQL Server Agent of any instance.
pub fn is_agent_service(name: &str) -> bool {
    let name = name.to_lowercase();
    name == "sqlserveragent" || name.starts_with("sqlagent$")
}

/// Returns the name to which clients of an instance connect: `HOST`, or `HOST\INSTANCE` for a named instance.
pub fn server_name_of(host: &str, instance: &str) -> String {
    if is_default_instance(instance) { host.to_owned() } else { format!(r"{host}\{instance}") }
}

fn is_default_instance(instance: &str) -> bool {
    instance.trim().eq_ignore_ascii_case("MSSQLSERVER")
}

/// Returns whether a Generic Service resource only sends usage data to Microsoft.
pub fn is_telemetry(resource: &str, service: &str) -> bool {
    let starts_like =
        |prefix: &str| service.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix));
    resource.split(' ').any(|word| word == "CEIP") || TELEMETRY_SERVICES.into_iter().any(starts_like)
}

/// The names of the telemetry services, without an instance or a version.
pub const TELEMETRY_SERVICES: [&str; 3] = ["SQLTELEMETRY", "SSASTELEMETRY", "SSISTELEMETRY"];
