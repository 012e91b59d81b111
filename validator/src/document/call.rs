//! `[[service]]` and `[[call]]` of an estate. The comments are the descriptions of the JSON Schema.

use schemars::JsonSchema;
use serde::Deserialize;

use super::values::Flag;
use crate::syntax::field::Field;

/// A service that clients or other services call.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct CalledServiceDocument {
    /// A name for the service.
    pub name: Field<String>,
    /// "iis", "aspnet-core", "winrm", "sql-server", "file-share", "report-server", "analysis-services",
    /// "reverse-proxy", "ldap" or "other".
    pub kind: Field<String>,
    /// The computer that runs it. Give either this or `resource`.
    pub computer: Field<String>,
    /// The cluster resource that runs it. It is reached by the network name of the role; for an availability
    /// group, by the listener.
    pub resource: Field<String>,
    /// The account that it runs as. Default: the computer's own identity; for a `resource`, the account of
    /// its service or replica.
    pub account: Field<String>,
    /// The protocols that it accepts: "negotiate", "kerberos", "ntlm", or "none" for a form, a certificate or
    /// a token. Default "negotiate"; "none" for a reverse proxy; "ntlm" for a report server under a domain
    /// account.
    pub authentication: Field<String>,
    /// Its TCP port. Default 1433 for SQL Server without `instance`, 5985 for WinRM, 80 for a web server.
    pub port: Field<u16>,
    /// The name of its instance of SQL Server or Analysis Services. Default: the default instance.
    pub instance: Field<String>,
    /// The class of its SPN. Required for the kind "other".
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
    /// The client or service that connects.
    pub from: Field<String>,
    /// The service that it connects to.
    pub to: Field<String>,
    /// The name as it is typed, short or full, or an IP address. Default: the full name of the service's
    /// computer or network name.
    pub host: Field<String>,
    /// The name that `host` points to, if it is a CNAME. Default: `host` is an A record.
    pub cname_of: Field<String>,
    /// The account that connects: "caller", "service", or "stored-login" with `login`. Default "caller";
    /// "service" from ASP.NET Core.
    #[serde(rename = "as")]
    pub acts_as: Field<String>,
    /// The stored login: a SQL login, or `DOMAIN\user`.
    pub login: Field<String>,
    /// The protocol that is offered: "negotiate", "kerberos", "ntlm" or "credssp". Default: that of the
    /// client; "negotiate" from a service.
    pub authentication: Field<String>,
    /// Whether the port is part of an HTTP SPN. Default 0.
    pub include_port_in_spn: Field<Flag>,
}
