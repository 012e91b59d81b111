//! The causes of logon errors that the simulation cannot try, because no key of an estate states them, or because
//! they need two faults. `docs/double-hop.md` has the sources. No source counts causes, so the odds are estimates.

use callboard_sim::call_chain::Odds::{self, *};
use callboard_sim::call_chain::Symptom::{self, *};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::service_type::ServiceType;

use super::Situation;

/// Reads the state of a computer's secure channel. `/sc_verify` would rebuild a broken one, and the user may be
/// in another domain than the computer.
const READ_SECURE_CHANNEL: &str = r#"nltest "/sc_query:$((Get-CimInstance Win32_ComputerSystem).Domain)""#;

pub(crate) const READ_IIS_AUTHENTICATION: &str = r"Select-String -Path $env:windir\system32\inetsrv\config\applicationHost.config -Pattern '<windowsAuthentication' -Context 0, 4";
/// Shows each SPN that a program on Linux asks for.
pub(crate) const TRACE_KERBEROS: &str = "env KRB5_TRACE=/dev/stderr PROGRAM";
const READ_REFUSED_LOGONS: &str =
    "Get-WinEvent -FilterHashtable @{ LogName = 'Security'; Id = 4625 } -MaxEvents 5 | Format-List Message";
const READ_ALLOWED_CIPHERS: &str =
    r"Get-ItemProperty HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System\Kerberos\Parameters";
const READ_LOGINS: &str =
    "sqlcmd -S {instance} -E -C -Q 'SELECT name, is_disabled FROM sys.server_principals'";
const READ_CONNECTIONS: &str = "sqlcmd -S {instance} -E -C -Q 'SELECT client_net_address, net_transport, auth_scheme FROM sys.dm_exec_connections'";

/// The computer on which a command runs.
#[derive(Clone, Copy)]
pub(crate) enum Place {
    Caller,
    Server,
    Anywhere,
}

/// One cause. `answer::chains::error` fills in the `{placeholders}`.
pub(crate) struct Cause {
    pub(crate) id: &'static str,
    /// The messages that it can give, each with the odds that it is behind that one.
    gives: &'static [(Symptom, Odds)],
    pub(crate) applies: fn(&Situation<'_>) -> bool,
    /// The circumstance that it needs, for a reader without a chain; empty if it is the usual one.
    pub(crate) only: &'static str,
    pub(crate) text: &'static str,
    /// The one command that confirms it.
    pub(crate) check: (Place, &'static str),
    /// The output of that command which confirms it.
    pub(crate) sign: &'static str,
    pub(crate) cure: &'static str,
}

impl Cause {
    pub(crate) fn odds(&self, symptom: Symptom) -> Option<Odds> {
        self.gives.iter().find(|(one, _)| *one == symptom).map(|(_, odds)| *odds)
    }
}

/// A fault that the directory has proved, and that gives a message only together with a fact that was not read.
pub(crate) static MISSING_SPN: Cause = Cause {
    id: "missing-spn",
    gives: &[
        (UntrustedDomain, Expected),
        (Unauthorized, Expected),
        (SspiContext, Expected),
        (WrongKey, Expected),
    ],
    applies: |call| call.is_remote() && call.is_spn_proved_missing(),
    only: "",
    text: "the directory shows that {key} lacks the SPN {spn}, so Kerberos cannot work",
    check: (Place::Anywhere, "setspn -F -Q {spn}"),
    sign: "No such SPN found",
    cure: "register the SPN; `callboard hop` without --error gives the steps and their risks",
};

/// Of two causes with the same odds, the earlier is listed first.
pub(crate) const CAUSES: &[Cause] = &[
    Cause {
        id: "integrated-security",
        gives: &[
            (SspiContext, Expected),
            (UntrustedDomain, Expected),
            (Anonymous, Expected),
            (UnknownSpn, Expected),
        ],
        applies: |call| call.has_sql_login(),
        only: "with a SQL login",
        text: "the connection string also has Integrated Security or Trusted_Connection, which overrides the SQL login",
        check: (
            Place::Caller,
            "Get-ChildItem -Recurse -Include *.config, *.json | Select-String 'Integrated Security|Trusted_Connection'",
        ),
        sign: "True, Yes or SSPI",
        cure: "remove that keyword from the connection string",
    },
    Cause {
        id: "server-outside-domain",
        gives: &[(SspiContext, Expected), (UntrustedDomain, Expected), (UnknownSpn, Expected)],
        applies: |call| call.goes_to_sql() && call.is_remote() && call.may_be_outside_domain(),
        only: "at a hosted server",
        text: "{host} is outside the domain, so it cannot check a Windows account",
        check: (Place::Anywhere, "setspn -F -Q {host-spn}"),
        sign: "No such SPN found",
        cure: "use a SQL login, and remove Integrated Security from the connection string, because it overrides the login",
    },
    Cause {
        id: "spn-without-port",
        gives: &[(SspiContext, Expected), (UnknownSpn, Expected)],
        applies: |call| call.may_lack_spn_without_port(),
        only: "from .NET on Linux",
        text: "the driver asks for {spn-without-port}, without the port, and no account has that",
        check: (Place::Caller, TRACE_KERBEROS),
        sign: "an SPN without a port",
        cure: "write the server as HOST,PORT in the connection string",
    },
    Cause {
        id: "loopback-check",
        gives: &[
            (UntrustedDomain, Expected),
            (Unauthorized, Expected),
            (Anonymous, Common),
            (AccessDenied, Common),
        ],
        applies: |call| call.is_loopback(),
        only: "on the server itself",
        text: "the loopback check refuses a call from {server} to itself by an alias or a listener",
        check: (
            Place::Server,
            r"(Get-ItemProperty HKLM:\SYSTEM\CurrentControlSet\Control\Lsa\MSV1_0).BackConnectionHostNames",
        ),
        sign: "a list without that name",
        cure: "add the name to the registry value BackConnectionHostNames",
    },
    Cause {
        id: "other-server-answers",
        gives: &[(WrongKey, Expected)],
        applies: |call| call.was_answered_by_stranger(),
        only: "if event 4 names another computer",
        text: "DNS or a hosts file leads {host} to another computer",
        check: (Place::Caller, "{resolve} {host}"),
        sign: "another computer's address",
        cure: "correct the record in DNS, or the line in the hosts file",
    },
    Cause {
        id: "certificate",
        gives: &[(Certificate, Expected)],
        applies: |_| true,
        only: "",
        text: "the certificate of {server} lacks the name that is called, or {caller} does not trust its issuer",
        check: (
            Place::Server,
            r"Get-ChildItem Cert:\LocalMachine\My | Format-List Subject, DnsNameList, Issuer",
        ),
        sign: "a missing name or an unknown issuer",
        cure: "connect with a name that the certificate has, or install a trusted one for {host}",
    },
    Cause {
        id: "no-tgt",
        gives: &[(NoTgt, Expected), (SspiContext, Usual), (Unauthorized, Common)],
        applies: |call| call.has_password() && (call.is_on_linux() || call.error.symptom == NoTgt),
        only: "on Linux",
        text: "{user} has no ticket on {caller}, or it has expired (kinit)",
        check: (Place::Caller, "klist"),
        sign: "no valid krbtgt ticket",
        cure: "run kinit as the account of the program, and renew the ticket before it expires",
    },
    Cause {
        id: "caller-password",
        gives: &[(UntrustedDomain, Usual), (Unauthorized, Common), (AccessDenied, Occasional)],
        applies: |call| call.has_password() && !call.is_on_linux(),
        only: "",
        text: "the password of {user} has changed or expired while a session stayed open, or the account is locked",
        check: (Place::Anywhere, "{get-user} -Properties PasswordLastSet, PasswordExpired, LockedOut"),
        sign: "True, or a date after the sign-in",
        cure: "unlock the account, and sign out of {caller} and in again; a service needs the new password",
    },
    Cause {
        id: "service-password",
        gives: &[(SspiContext, Common), (WrongKey, Common), (Unauthorized, Rare)],
        applies: |call| call.is_windows_logon() && call.has_service_password(),
        only: "",
        text: "the password of {key} was changed without a restart of the service, or the account is locked",
        check: (Place::Anywhere, "{get-key} -Properties PasswordLastSet, LockedOut"),
        sign: "a lockout, or a date after the service started",
        cure: "unlock the account, give the service its new password, and restart it",
    },
    Cause {
        id: "name-leads-elsewhere",
        gives: &[
            (SspiContext, Common),
            (WrongKey, Common),
            (UsesNtlm, Occasional),
            (UnknownSpn, Common),
            (Unauthorized, Rare),
        ],
        applies: |call| call.is_windows_logon() && !call.was_answered_by_stranger(),
        only: "",
        text: "DNS, reverse DNS or a hosts file leads {host} to another name or server",
        check: (Place::Caller, "{resolve} {host}"),
        sign: "another name or address",
        cure: "correct the record in DNS, or the line in the hosts file",
    },
    Cause {
        id: "sql-alias",
        gives: &[(SspiContext, Occasional), (UsesNtlm, Occasional), (Anonymous, Rare), (LoginFailed, Rare)],
        applies: |call| call.goes_to_sql() && call.is_remote_from_windows(),
        only: "",
        text: "a SQL alias on {caller} leads to another server or port",
        check: (Place::Caller, r"Get-ItemProperty HKLM:\SOFTWARE\Microsoft\MSSQLServer\Client\ConnectTo"),
        sign: "an entry with the server's name",
        cure: "remove or correct the alias, also the one for 32-bit programs",
    },
    Cause {
        id: "computer-password",
        gives: &[(WrongKey, Occasional), (SspiContext, Rare)],
        applies: |call| call.is_remote() && !call.has_service_password() && !call.may_be_outside_domain(),
        only: "",
        text: "the password of {key} differs between {server} and a domain controller, as after a restore",
        check: (Place::Server, READ_SECURE_CHANNEL),
        sign: "a status other than 0",
        cure: "repair the replication of the domain, or the computer's secure channel",
    },
    Cause {
        id: "user-outside-domain",
        gives: &[(UntrustedDomain, Common)],
        applies: |call| {
            call.hop == 0 && call.has_password() && call.lacks_fact_of_user(ChainFact::AccountControl)
        },
        only: "",
        text: "the program runs as a local user, or as one of a domain that {server} does not trust",
        check: (Place::Caller, "whoami"),
        sign: "a local or untrusted account",
        cure: "run it under an account of a trusted domain, or use a SQL login",
    },
    Cause {
        id: "server-without-controller",
        gives: &[(NoController, Expected), (UntrustedDomain, Common)],
        applies: |call| !call.has_sql_login(),
        only: "",
        text: "{server} reaches no domain controller, or its LSASS hangs",
        check: (Place::Server, READ_SECURE_CHANNEL),
        sign: "a status other than 0",
        cure: "repair DNS or the network between {server} and the domain controllers",
    },
    Cause {
        id: "caller-without-controller",
        gives: &[(NoController, Usual), (SspiContext, Occasional), (UntrustedDomain, Rare), (UsesNtlm, Rare)],
        applies: |call| call.is_windows_logon(),
        only: "",
        text: "{caller} reaches no domain controller of the server's domain, or a trust is broken",
        check: (Place::Caller, "{get-ticket} {spn}"),
        sign: "error 0xc000005e or an unreachable KDC",
        cure: "repair DNS or the network between {caller} and the domain controllers",
    },
    Cause {
        id: "clock",
        gives: &[(ClockSkew, Expected), (SspiContext, Rare)],
        applies: |call| call.is_windows_logon(),
        only: "",
        text: "the clocks of {caller}, {server} and the domain controllers differ by more than 5 minutes",
        check: (Place::Server, "w32tm /monitor"),
        sign: "an offset above 300 s",
        cure: "let all of them take their time from the domain",
    },
    Cause {
        id: "ntlm-refused",
        gives: &[(UntrustedDomain, Occasional)],
        applies: |call| {
            let may_be_blocked = !call.route.states(&FactOwner::Directory, ChainFact::Ntlm);
            call.has_ticket() && (may_be_blocked || call.lacks_fact_of_user(ChainFact::MemberOf))
        },
        only: "",
        text: "the call falls back to NTLM, which is blocked or which {user} may not use (Protected Users)",
        check: (Place::Caller, "{get-ticket} {spn}"),
        sign: "an error instead of a ticket",
        cure: "make Kerberos work for {spn}",
    },
    Cause {
        id: "network-logon-denied",
        gives: &[(UntrustedDomain, Rare), (Unauthorized, Rare)],
        applies: |call| call.is_remote(),
        only: "",
        text: "a policy of {server} denies the logon from the network, or its Security log is full",
        check: (Place::Server, READ_REFUSED_LOGONS),
        sign: "status 0xC000015B",
        cure: "correct the right \"Access this computer from the network\", or archive the log",
    },
    Cause {
        id: "no-login",
        gives: &[(LoginFailed, Common)],
        applies: |call| !call.names_sql_login(),
        only: "",
        text: "{arrived} has no login on {server}, or no permission in the database",
        check: (Place::Server, READ_LOGINS),
        sign: "no enabled login for the account or its groups",
        cure: "if this account is meant to connect, create its login, and its user in the database",
    },
    Cause {
        id: "sql-login",
        gives: &[(LoginFailed, Expected)],
        applies: |call| call.names_sql_login(),
        only: "with a SQL login",
        text: "the login is missing or disabled on {server}, its password is wrong, or only Windows logins are allowed",
        check: (
            Place::Server,
            "sqlcmd -S {instance} -E -C -Q 'EXEC xp_readerrorlog 0, 1, N''Login failed'''",
        ),
        sign: "an entry for this login",
        cure: "correct what the error log gives as the reason",
    },
    Cause {
        id: "no-database-access",
        gives: &[(Forbidden, Expected)],
        applies: |call| call.goes_to_sql(),
        only: "in SQL Server",
        text: "{arrived} has no permission in the database, or that is missing or offline on {server}",
        check: (Place::Server, "sqlcmd -S {instance} -E -C -Q 'SELECT name, state_desc FROM sys.databases'"),
        sign: "a database that is missing or not ONLINE",
        cure: "if the database is online, create a user for the login in it",
    },
    Cause {
        id: "no-file-permission",
        gives: &[(Forbidden, Expected), (AccessDenied, Usual), (Unauthorized, Rare)],
        applies: |call| call.goes_to(ServiceType::FileShare) || call.to.service.service_type.is_web_site(),
        only: "for a file",
        text: "{arrived} has no permission on the folder or its share",
        check: (Place::Server, "Get-Acl 'FOLDER' | Format-List"),
        sign: "no entry for the account or its groups",
        cure: "grant it access to the folder, and to the share if there is one",
    },
    Cause {
        id: "no-remoting-permission",
        gives: &[(AccessDenied, Usual), (Unauthorized, Common)],
        applies: |call| call.goes_to(ServiceType::WinRm),
        only: "in remoting",
        text: "{arrived} has no permission for remoting on {server}",
        check: (Place::Server, "Get-PSSessionConfiguration"),
        sign: "no entry for the account or its groups",
        cure: "add it to the local group Remote Management Users",
    },
    Cause {
        id: "windows-authentication-off",
        gives: &[(Unauthorized, Occasional)],
        applies: |call| {
            call.to.service.service_type.is_web_site()
                && !call.goes_to(ServiceType::ReportServer)
                && call.to.service.accepted_protocols.is_none()
        },
        only: "",
        text: "Windows authentication is off for the site",
        check: (Place::Server, READ_IIS_AUTHENTICATION),
        sign: "enabled=false",
        cure: "install and enable Windows Authentication in IIS",
    },
    Cause {
        id: "local-driver-uses-ntlm",
        gives: &[(Anonymous, Occasional), (AccessDenied, Occasional)],
        applies: |call| call.follows_local_sql_client(),
        only: "on the server itself",
        text: "the program's driver logs on to {caller} with NTLM and a password, which leaves no credentials to pass on",
        check: (
            Place::Caller,
            "Get-ChildItem -Recurse -Include *.config, *.json, *.js, *.properties | Select-String 'ntlm|domain'",
        ),
        sign: "a connection with a domain, a user and a password",
        cure: "use a driver with integrated security, and run the program as that user",
    },
    Cause {
        id: "login-mapping",
        gives: &[(NoLoginMapping, Expected), (Anonymous, Occasional)],
        applies: |call| call.may_lack_login_mapping(),
        only: "with a linked server",
        text: "the linked server on {caller} has no login mapping for this login, so it connects without a security context",
        check: (Place::Caller, "sqlcmd -S {calling-instance} -E -C -Q 'EXEC sp_helplinkedsrvlogin'"),
        sign: "neither a self mapping nor a remote login",
        cure: "map the login with sp_addlinkedsrvlogin; a job whose owner is not a sysadmin needs a remote login",
    },
    Cause {
        id: "old-tickets",
        gives: &[
            (Anonymous, Occasional),
            (AccessDenied, Occasional),
            (Unauthorized, Rare),
            (ProxyWithoutTicket, Occasional),
        ],
        applies: |call| call.is_delegated(),
        only: "",
        text: "a ticket is older than the last change, or has expired in a session of more than 10 hours",
        check: (Place::Caller, "klist sessions"),
        sign: "a session of the user that predates the change",
        cure: "run klist purge on the client, and connect again",
    },
    Cause {
        id: "caller-without-credentials",
        gives: &[(Anonymous, Usual)],
        applies: |call| call.hop == 0 && call.is_remote(),
        only: "with one hop",
        text: "the program runs as LocalService, as the computer over NTLM, or inside a remote session",
        check: (Place::Caller, "whoami /all"),
        sign: "LOCAL SERVICE, SYSTEM or the group NETWORK",
        cure: "run it under a domain account; if it acts for a remote user, add that first call to the file",
    },
    Cause {
        id: "query-on-server",
        gives: &[(UsesNtlm, Expected)],
        applies: |call| call.goes_to_sql() && (call.outcome.is_local || !call.error.is_over_tcp),
        only: "",
        text: "the query ran on {server} itself, where NTLM is normal",
        check: (Place::Server, READ_CONNECTIONS),
        sign: "Shared memory or the server's own address",
        cure: "run the query from another computer",
    },
    Cause {
        id: "named-pipes",
        gives: &[(UsesNtlm, Occasional), (Anonymous, Rare)],
        applies: |call| call.goes_to_sql() && call.is_remote_from_windows() && !call.error.is_over_tcp,
        only: "",
        text: "an old driver on {caller} connects over named pipes, and then never uses Kerberos",
        check: (Place::Server, READ_CONNECTIONS),
        sign: "Named pipe",
        cure: "write tcp: before the server's name, or use a current driver",
    },
    Cause {
        id: "wrong-realm",
        gives: &[(UnknownSpn, Occasional), (SspiContext, Occasional)],
        applies: |call| call.is_remote() && call.is_on_linux(),
        only: "on Linux",
        text: "krb5.conf puts {host} into the wrong realm",
        check: (Place::Caller, "{get-ticket} {spn}"),
        sign: "another realm after the @",
        cure: "correct default_realm or [domain_realm] in krb5.conf",
    },
    Cause {
        id: "wsman-class",
        gives: &[(UnknownSpn, Occasional)],
        applies: |call| call.goes_to(ServiceType::WinRm),
        only: "in remoting",
        text: "the library asks for an SPN of the class WSMAN, which {server} has not registered",
        check: (Place::Caller, TRACE_KERBEROS),
        sign: "an SPN that starts with WSMAN/",
        cure: "let the library ask for the class HTTP or HOST",
    },
    Cause {
        id: "callers-ciphers",
        gives: &[(EncryptionType, Rare)],
        applies: |call| call.is_remote(),
        only: "",
        text: "{key} allows only RC4, and the policy of {caller} only AES, or the other way round",
        check: (Place::Anywhere, "{get-key} -Properties KerberosEncryptionType"),
        sign: "only RC4, or only AES",
        cure: "allow AES for the account and in the policy",
    },
    Cause {
        id: "servers-ciphers",
        gives: &[(WrongKey, Rare)],
        applies: |call| call.is_remote(),
        only: "",
        text: "the policy of {server} forbids the encryption type of the ticket",
        check: (Place::Server, READ_ALLOWED_CIPHERS),
        sign: "SupportedEncryptionTypes without RC4 (4) or AES (24)",
        cure: "allow AES for {key}",
    },
    Cause {
        id: "trust-without-aes",
        gives: &[(EncryptionType, Common)],
        applies: |call| !call.route.trusts.is_one_domain(),
        only: "across domains",
        text: "a trust does not allow AES",
        check: (Place::Anywhere, "Get-ADTrust -Filter * -Properties msDS-SupportedEncryptionTypes"),
        sign: "no value, or 4",
        cure: "allow AES on both sides of the trust",
    },
    Cause {
        id: "namesake",
        gives: &[(WrongKey, Rare)],
        applies: |call| !call.route.trusts.is_one_domain(),
        only: "across domains",
        text: "another domain has a computer with the name of {server}",
        check: (Place::Caller, "{get-ticket} {spn}"),
        sign: "a ticket from another domain",
        cure: "call the server by its full name",
    },
    Cause {
        id: "selective-authentication",
        gives: &[(AuthenticationFirewall, Usual)],
        applies: |call| call.is_remote(),
        only: "",
        text: "a trust has selective authentication, and {user} is not \"Allowed to authenticate\" on {server}",
        check: (Place::Anywhere, "Get-ADTrust -Filter * | Format-Table Name, SelectiveAuthentication"),
        sign: "True",
        cure: "grant that right on {key}",
    },
    Cause {
        id: "credssp-not-allowed",
        gives: &[(CredSspPolicy, Usual)],
        applies: |_| true,
        only: "",
        text: "the policy of {caller} does not list {host} for CredSSP",
        check: (Place::Caller, "Get-WSManCredSSP"),
        sign: "a list without the server",
        cure: "add the server with Enable-WSManCredSSP; it then gets the user's password",
    },
    Cause {
        id: "no-such-share",
        gives: &[(ShareNotFound, Usual)],
        applies: |_| true,
        only: "",
        text: "the share is misspelled, or exists only under another name of {server}",
        check: (Place::Server, "Get-SmbShare"),
        sign: "no such share, or another ScopeName",
        cure: "correct the path; a clustered share needs the network name of its role",
    },
];
