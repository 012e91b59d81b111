//! The keys of `[[service]]` and `[[call]]` in an estate file. The doc comments become the descriptions in
//! the JSON Schema.

use schemars::JsonSchema;
use serde::Deserialize;

use super::values::Flag;
use crate::syntax::field::Field;

/// A service that clients or other services call.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct CalledServiceDocument {
    /// A name for the service, by which calls refer to it.
    pub name: Field<String>,
    /// The kind of service: "iis", "aspnet-core", "winrm", "sql-server", "ssis-catalog", "file-share",
    /// "report-server", "analysis-services", "reverse-proxy", "ldap" or "other".
    pub kind: Field<String>,
    /// The computer that runs the service. Give either this or `resource`.
    pub computer: Field<String>,
    /// The cluster resource that runs the service. Callers reach it by the network name of its role, or by
    /// the listener of an availability group.
    pub resource: Field<String>,
    /// The account that the service runs as. Default: the computer's own identity; for a `resource`, the
    /// account of its service or replica.
    pub account: Field<String>,
    /// The authentication protocols that the service accepts: "negotiate", "kerberos", "ntlm", or "none" for
    /// a form, a certificate or a token. Default "negotiate"; "none" for a reverse proxy; "ntlm" for a report
    /// server under a domain account.
    pub authentication: Field<String>,
    /// The TCP port of the service. Default 1433 for SQL Server without `instance`, 5985 for WinRM, 80 for a
    /// web server.
    pub port: Field<u16>,
    /// The instance name, if the service is SQL Server or Analysis Services. Default: the default instance.
    pub instance: Field<String>,
    /// The service class, which is the part of the service principal name (SPN) before the slash. Required
    /// for the kind "other".
    pub service_class: Field<String>,
    /// useKernelMode of IIS: whether the computer's key decrypts tickets. Default 1.
    pub use_kernel_mode: Field<Flag>,
    /// useAppPoolCredentials of IIS: whether the key of the pool's account decrypts tickets in kernel mode.
    /// Default 0.
    pub use_app_pool_credentials: Field<Flag>,
}

/// A connection from a client or a service to a service.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct CallDocument {
    /// The client or service that makes the call.
    pub from: Field<String>,
    /// The service that the call connects to.
    pub to: Field<String>,
    /// The host name that the caller uses, short or full, or an IP address. Default: the full name of the
    /// service's computer or network name.
    pub host: Field<String>,
    /// The DNS name that `host` points to, if `host` is a CNAME; for the address of a SQL Server, its name in
    /// reverse DNS. Default: `host` is an A record, and an address has no name.
    pub cname_of: Field<String>,
    /// The identity under which the call is made: "caller", "service", or "stored-login" with `login`.
    /// Default "caller"; "service" from ASP.NET Core.
    #[serde(rename = "as")]
    pub acts_as: Field<String>,
    /// The stored login with which the call connects: a SQL login, or `DOMAIN\user`.
    pub login: Field<String>,
    /// The authentication protocol that the caller offers: "negotiate", "kerberos", "ntlm" or "credssp".
    /// Default: that of the client; "negotiate" from a service.
    pub authentication: Field<String>,
    /// Whether the caller includes the port in the service principal name (SPN) of a web service. With the
    /// driver "sqlclient-linux", whether the connection string has the port. Default 0.
    pub include_port_in_spn: Field<Flag>,
    /// Whether a client's browser logs on to the web site by itself, because the site is in the zone Local
    /// intranet or in the browser's own list. Default 1.
    pub automatic_logon: Field<Flag>,
    /// Whether a package of the SSIS catalog is started by a T-SQL job step, or under EXECUTE AS. Default 0.
    pub execute_as: Field<Flag>,
    /// The protocol that `klist` or SQL Server's `auth_scheme` showed for the call: "kerberos" or "ntlm". If
    /// the other keys do not explain it, the result is unknown. Default: not observed.
    pub observed_authentication: Field<String>,
    /// The domain that issued the ticket for the call, as `klist` showed it. If neither the account of the service
    /// nor one with its SPN is in that domain, the result is unknown. Default: not observed.
    pub observed_realm: Field<String>,
    /// The driver of a call to SQL Server: "windows", "odbc-linux", "sqlclient-linux", or "jdbc" for JavaKerberos.
    /// Only the first falls back to NTLM. Default "windows"; "odbc-linux" from a client whose `system` is "linux".
    pub driver: Field<String>,
}

/// The result of a check that `callboard hop` prints. `import` writes it, and replaces it with a newer result.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct LogonCheckDocument {
    /// What was checked, such as "clock" or "secure-channel". Required.
    pub kind: Field<String>,
    /// The computer that was checked. Default: the result holds for all.
    pub computer: Field<String>,
    /// The host name or SPN that is called. Default: the result holds for all.
    pub target: Field<String>,
    /// The account that was checked. Default: the result holds for all.
    pub account: Field<String>,
    /// Whether the result was good. Required.
    pub passed: Field<Flag>,
    /// What was measured, which answers quote.
    pub detail: Field<String>,
}
