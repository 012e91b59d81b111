//! The results of checks of what a logon needs beyond the directory: clocks, domain controllers, names and policies.

/// The largest difference between two clocks that Kerberos accepts by default, in seconds.
pub const MAX_CLOCK_SKEW: u32 = 300;

const ONLINE_LABEL: &str = "online: ";

/// What a failed check means wherever no source says that it stops the logon.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Concern {
    /// The logon is in doubt.
    MayStop,
    /// Many sound servers have it too.
    Remark,
}

macro_rules! check_kinds {
    ($($kind:ident $name:literal $concern:ident,)+) => {
        /// What a check measures. `docs/reference/logon-checks.md` says when each passes.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum CheckKind {
            $($kind,)+
        }

        impl CheckKind {
            pub const NAMED: &[(&str, CheckKind)] = &[$(($name, CheckKind::$kind),)+];

            pub fn name(self) -> &'static str {
                Self::NAMED[self as usize].0
            }

            pub fn concern(self) -> Concern {
                match self {
                    $(CheckKind::$kind => Concern::$concern,)+
                }
            }
        }
    };
}

check_kinds! {
    Clock "clock" MayStop,
    ControllerClocks "controller-clocks" MayStop,
    SecureChannel "secure-channel" MayStop,
    DomainController "domain-controller" MayStop,
    KerberosPort "kerberos-port" MayStop,
    LdapPort "ldap-port" MayStop,
    Lsass "lsass" MayStop,
    NameResolution "name-resolution" MayStop,
    Address "address" MayStop,
    HostsFile "hosts-file" Remark,
    SqlAlias "sql-alias" MayStop,
    Loopback "loopback" MayStop,
    SecurityLog "security-log" MayStop,
    NetworkLogon "network-logon" MayStop,
    ExtendedProtection "extended-protection" Remark,
    EncryptionTypes "encryption-types" MayStop,
    WindowsAuthentication "windows-authentication" MayStop,
    CertificateName "certificate-name" MayStop,
    CertificateIssuer "certificate-issuer" MayStop,
    Credssp "credssp" MayStop,
    Tgt "tgt" MayStop,
    TgtLifetime "tgt-lifetime" MayStop,
    Ticket "ticket" MayStop,
    TicketAge "ticket-age" MayStop,
    Realm "realm" MayStop,
    SpnForm "spn-form" MayStop,
    DomainUser "domain-user" MayStop,
    OwnCredentials "own-credentials" MayStop,
    Password "password" MayStop,
    ServicePassword "service-password" MayStop,
    AccountEnabled "account-enabled" MayStop,
    ExpirationDate "expiration-date" MayStop,
    DesOnly "des-only" MayStop,
    ConnectionString "connection-string" MayStop,
    Driver "driver" MayStop,
    Impersonation "impersonation" Remark,
    RemoteQuery "remote-query" Remark,
    Transport "transport" Remark,
    LoginMapping "login-mapping" MayStop,
    Login "login" Remark,
    SqlLogin "sql-login" MayStop,
    DatabaseState "database-state" Remark,
    Permission "permission" MayStop,
    Share "share" MayStop,
    TrustEncryption "trust-encryption" MayStop,
    TrustAuthentication "trust-authentication" MayStop,
    SqlcheckWarning "sqlcheck-warning" Remark,
    SqlcheckCritical "sqlcheck-critical" MayStop,
    ProviderOrder "provider-order" Remark,
}

/// One of the two computers of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CallEnd {
    Caller,
    Server,
}

/// The result of one check. It holds for each computer, target and account that it does not narrow down.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogonCheck {
    pub kind: CheckKind,
    pub computer: Option<String>,
    /// The host name or SPN that is called.
    pub target: Option<String>,
    pub account: Option<String>,
    pub passed: bool,
    /// What was measured.
    pub detail: Option<String>,
}

impl LogonCheck {
    pub fn new(kind: CheckKind, passed: bool) -> LogonCheck {
        LogonCheck { kind, computer: None, target: None, account: None, passed, detail: None }
    }

    /// Judges the offset of a clock from that of a domain controller, in seconds.
    pub fn of_clock(kind: CheckKind, offset: i32) -> LogonCheck {
        LogonCheck::new(kind, offset.unsigned_abs() <= MAX_CLOCK_SKEW).showing(&format!("{offset:+} s"))
    }

    /// Judges the databases of an instance. Only a message says which of them a call asks for.
    pub fn of_databases(offline: &[String], online: &[String]) -> LogonCheck {
        let detail = format!("{}; {ONLINE_LABEL}{}", offline.join(", "), online.join(", "));
        LogonCheck::new(CheckKind::DatabaseState, offline.is_empty()).showing(detail.trim_start_matches("; "))
    }

    /// Returns `None` if the check has not seen the database. A result without a detail holds for all.
    pub fn is_database_online(&self, name: &str) -> Option<bool> {
        let Some(detail) = &self.detail else { return Some(self.passed) };
        let (offline, online) = detail.split_once(ONLINE_LABEL).unwrap_or((detail, ""));
        let has = |list: &str| list.split([',', ';']).any(|one| one.trim().eq_ignore_ascii_case(name));
        if has(offline) { Some(self.passed) } else { has(online).then_some(true) }
    }

    pub fn clock_offset(&self) -> Option<i32> {
        self.detail.as_ref()?.strip_suffix(" s")?.parse().ok()
    }

    #[must_use]
    pub fn showing(self, detail: &str) -> LogonCheck {
        LogonCheck { detail: (!detail.is_empty()).then(|| detail.to_owned()), ..self }
    }

    #[must_use]
    pub fn for_target(self, target: &str) -> LogonCheck {
        LogonCheck { target: Some(target.to_owned()), ..self }
    }

    #[must_use]
    pub fn for_account(self, account: &str) -> LogonCheck {
        LogonCheck { account: Some(account.to_owned()), ..self }
    }
}
