//! What one file says about a chain of calls. The field names are those of `chain-facts/1`, which
//! `collect-chain.ps1` writes. `None` is a fact that was not read.

use serde::Deserialize;

use super::measurement::Measurement;

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Facts {
    pub(super) computer: Computer,
    pub(super) not_read: Vec<Gap>,
    pub(super) domains: Vec<Domain>,
    pub(super) trusts: Vec<Trust>,
    pub(super) accounts: Vec<Account>,
    pub(super) spn_searches: Vec<SpnSearch>,
    pub(super) services: Option<Vec<WindowsService>>,
    pub(super) sql_ports: Vec<SqlPorts>,
    pub(super) report_servers: Vec<ReportServer>,
    pub(super) web_applications: Option<Vec<WebApplication>>,
    pub(super) sql_aliases: Vec<SqlAlias>,
    pub(super) dns: Vec<DnsName>,
    pub(super) zones: Vec<Zone>,
    pub(super) browser_policies: Option<Vec<BrowserPolicy>>,
    pub(super) credential_guard: Vec<CredentialGuard>,
    /// The lines that `klist` printed.
    pub(super) tickets: Vec<String>,
    /// SPNs that an account has which the file does not name.
    #[serde(skip)]
    pub(super) spns_of_others: Vec<String>,
    /// The rows of `sys.dm_exec_connections`.
    #[serde(skip)]
    pub(super) connections: Vec<Connection>,
    /// What the answers to the questions of `hop --error` say about single calls.
    #[serde(skip)]
    pub(super) calls: Vec<CallFacts>,
    /// The results of commands that read one thing.
    #[serde(skip)]
    pub(super) lookups: Vec<Lookup>,
    /// The clock and the connection to the domain, in the lines that the questions print too.
    pub(super) health: Vec<String>,
    #[serde(skip)]
    pub(super) measurements: Vec<Measurement>,
    /// Whether the file has all findings of SQLCHECK about its computer.
    #[serde(skip)]
    pub(super) is_whole_sqlcheck: bool,
}

impl Facts {
    /// `chain-facts/1` has no field for this, so the collector's own words are part of the format.
    pub(super) const NOT_FOUND: &str = " has no account with this logon name";

    /// Lists the accounts that the collector searched for in vain, each with the domain that it asked.
    pub(super) fn missing_accounts(&self) -> impl Iterator<Item = String> {
        self.not_read.iter().filter_map(|gap| {
            let domain = gap.reason.trim_end_matches('.').strip_suffix(Self::NOT_FOUND)?;
            Some(format!(r"{domain}\{}", callboard_check::words::accounts::Account::of(&gap.subject).name))
        })
    }

    /// Whether nothing was refused to the collector in a part of its file.
    pub(super) fn is_complete(&self, part: &str) -> bool {
        self.not_read.iter().all(|gap| gap.part != part)
    }
}

/// The computer on which the file was written. Each field is empty if the file lacks it.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub(super) struct Computer {
    pub(super) name: String,
    pub(super) user: String,
    pub(super) domain: String,
    /// The time in UTC, in a form that sorts.
    pub(super) time: String,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Gap {
    pub(super) part: String,
    pub(super) subject: String,
    pub(super) reason: String,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Domain {
    pub(super) name: String,
    pub(super) netbios_name: String,
    pub(super) forest: String,
}

/// A `trustedDomain` object in `domain` (MS-ADTS 6.1.6.7).
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Trust {
    pub(super) domain: String,
    pub(super) partner: String,
    /// The short name of the partner.
    #[serde(default)]
    pub(super) netbios_name: String,
    pub(super) direction: u32,
    pub(super) r#type: u32,
    pub(super) attributes: u32,
    /// The bytes of `msDS-TrustForestTrustInfo`, as numbers with spaces between them.
    pub(super) routing: String,
}

/// An account. Its name, and those in its lists, have the form `domain\name`.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Account {
    pub(super) name: String,
    pub(super) class: String,
    pub(super) control: Option<u32>,
    pub(super) spns: Option<Vec<String>>,
    pub(super) delegates_to: Option<Vec<String>>,
    pub(super) accepts_delegation_from: Option<Vec<String>>,
    pub(super) allowed_to_authenticate: Option<Vec<String>>,
    pub(super) groups: Option<Vec<String>>,
    pub(super) encryption_types: Option<u32>,
    pub(super) password_is_older_than_aes: bool,
    /// `msDS-User-Account-Control-Computed`, which has the lockout and the expiry of the password.
    pub(super) computed_control: Option<u32>,
    pub(super) is_expired: Option<bool>,
}

/// A search of a forest that found every account with an SPN that begins with a class and a short host name.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct SpnSearch {
    pub(super) forest: String,
    pub(super) starts: Vec<String>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct WindowsService {
    pub(super) name: String,
    pub(super) account: String,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct SqlPorts {
    pub(super) instance: String,
    pub(super) tcp_enabled: bool,
    /// The ports, with commas between them.
    pub(super) ports: String,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct ReportServer {
    pub(super) service: String,
    /// The elements below `AuthenticationTypes` in `rsreportserver.config`.
    pub(super) types: Vec<String>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct WebApplication {
    /// The site, and the path in it.
    pub(super) path: String,
    /// Each binding as `address:port:host`.
    pub(super) bindings: Vec<String>,
    pub(super) account: String,
    pub(super) windows_authentication: bool,
    pub(super) use_kernel_mode: bool,
    pub(super) use_app_pool_credentials: bool,
    pub(super) providers: Vec<String>,
    pub(super) impersonate: bool,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct SqlAlias {
    pub(super) name: String,
    /// The value in the registry, such as `DBMSSOCN,host,port`.
    pub(super) target: String,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct DnsName {
    pub(super) name: String,
    /// Empty for an A record.
    pub(super) cname_of: String,
    #[serde(default)]
    pub(super) is_missing: bool,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Zone {
    pub(super) host: String,
    pub(super) zone: String,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct BrowserPolicy {
    pub(super) browser: String,
    pub(super) name: String,
    pub(super) value: String,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct CredentialGuard {
    pub(super) is_running: bool,
}

/// One connection to SQL Server.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Connection {
    /// `auth_scheme`, in upper case.
    pub(super) scheme: String,
    /// Whether the row shows that the client is on the server itself, where NTLM is normal.
    pub(super) is_local: bool,
    /// Whether it uses named pipes, if the query selected `net_transport`.
    pub(super) is_over_pipe: Option<bool>,
    /// The instance, if the query selected `@@SERVERNAME AS server_name`.
    pub(super) server: Option<String>,
}

/// The facts about one call, and about the service that it goes to.
#[derive(Debug, Clone, Default)]
pub(super) struct CallFacts {
    /// The position of the `[[call]]`, from 0.
    pub(super) index: usize,
    /// The server name, URL or path as the caller has it.
    pub(super) typed: String,
    /// The name that DNS gives for its host.
    pub(super) canonical_host: Option<String>,
    pub(super) port: Option<u16>,
    pub(super) scheme: Option<String>,
    pub(super) mapping: Option<LoginMapping>,
    pub(super) providers: Vec<String>,
    pub(super) use_kernel_mode: Option<bool>,
    pub(super) use_app_pool_credentials: Option<bool>,
}

/// The security context that a linked server uses for the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum LoginMapping {
    Caller,
    RemoteLogin(String),
    Missing,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Lookup {
    List {
        account: String,
        key: &'static str,
        items: Vec<String>,
    },
    EncryptionTypes {
        account: String,
        bits: u32,
    },
    PasswordDate {
        account: String,
    },
    Trust {
        trusted: String,
        trusting: String,
        key: &'static str,
        value: bool,
    },
    /// All accounts that have an SPN.
    Holders {
        spn: String,
        accounts: Vec<String>,
    },
    /// An SPN whose holders are among the accounts of the same file.
    SearchedSpn(String),
    /// The same for an SPN with any port. Holds the part before the colon.
    SearchedPorts(String),
    NameSuffixes {
        trusted: String,
        trusting: String,
        suffixes: Vec<String>,
    },
}

/// Returns the value of `authentication` for the providers of a web server.
pub(super) fn protocols(negotiate: bool, kerberos: bool, ntlm: bool) -> &'static str {
    match (negotiate, kerberos, ntlm) {
        (true, ..) | (_, true, true) => "negotiate",
        (_, true, _) => "kerberos",
        (_, _, true) => "ntlm",
        _ => "none",
    }
}

/// Whether IIS offers Kerberos, but NTLM first. Some clients take the first provider that they know.
pub(super) fn prefers_ntlm<'a>(providers: impl IntoIterator<Item = &'a str>) -> bool {
    let mut names = providers.into_iter().filter(|name| !name.is_empty());
    names.next().is_some_and(|first| first.eq_ignore_ascii_case("NTLM"))
        && names.any(|name| name.to_lowercase().starts_with("negotiate"))
}
