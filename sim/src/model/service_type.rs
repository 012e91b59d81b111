//! The types of service that a chain of calls can pass through. All that differs between them is in one
//! table.

/// The type of a service that takes part in calls: the `kind` of a `[[service]]` table in an estate file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are product names")]
pub enum ServiceType {
    Iis,
    AspNetCore,
    WinRm,
    SqlServer,
    FileShare,
    ReportServer,
    AnalysisServices,
    ReverseProxy,
    Ldap,
    Other,
    SsisCatalog,
}

/// The authentication protocols that a service accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AcceptedProtocols {
    /// The service accepts Kerberos and NTLM.
    Negotiate,
    /// The service accepts only Kerberos.
    Kerberos,
    /// The service accepts only NTLM.
    Ntlm,
    /// The service uses no Windows authentication, but a form, a certificate or a token (`chains:C-70`).
    None,
}

impl AcceptedProtocols {
    /// Every choice of accepted protocols, with its keyword in estate files.
    pub const NAMED: [(&'static str, AcceptedProtocols); 4] = [
        ("negotiate", AcceptedProtocols::Negotiate),
        ("kerberos", AcceptedProtocols::Kerberos),
        ("ntlm", AcceptedProtocols::Ntlm),
        ("none", AcceptedProtocols::None),
    ];
}

/// The account whose key decrypts the Kerberos tickets for a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TicketDecryptionAccount {
    /// The account that the service runs as decrypts its Kerberos tickets.
    ServiceAccount,
    /// The computer account decrypts the Kerberos tickets, because the service is part of Windows.
    Computer,
    /// In IIS kernel mode, the computer account decrypts the Kerberos tickets, unless `useAppPoolCredentials`
    /// is set (`chains:C-12`).
    KernelMode,
}

/// The part of a service principal name (SPN) that follows the host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpnSuffix {
    /// The service principal name has no suffix after the host.
    NoSuffix,
    /// The service principal name ends with the port only if the caller asks for that. The field is the
    /// default port (`chains:C-10`).
    PortOnRequest(u16),
    /// The service principal name ends with the port, else the instance name, else the default port that this
    /// variant holds, if any (`delegation:D-35`).
    PortOrInstance(Option<u16>),
    /// The service principal name ends with the instance name (`chains:C-62`).
    InstanceName,
}

/// The host name that a client puts into a service principal name (SPN).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SpnHost {
    /// The service principal name contains the host name as it was typed (`chains:C-40`).
    AsTyped,
    /// The service principal name contains the host name as it was typed, or its target if it is a DNS alias
    /// (`chains:C-11`).
    CnameTarget,
    /// The service principal name contains the fully qualified host name, or that of its target if it is a
    /// DNS alias (`chains:C-32`).
    FullyQualified,
}

/// A limit on Kerberos delegation from one type of service to another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DelegationLimit {
    /// Microsoft says that no kind of Kerberos delegation works between the two service types
    /// (`chains:C-43`).
    Unsupported,
    /// No source says whether Kerberos constrained delegation works between the two service types
    /// (`chains:C-44`).
    ConstrainedUndocumented,
}

/// The error messages with which a type of service refuses a caller. `{host}` stands for the name under which
/// it was called.
#[derive(Debug, Clone, Copy)]
pub struct RefusalMessages {
    /// The error message when a caller arrives as ANONYMOUS LOGON.
    pub anonymous_logon_message: &'static str,
    /// The error message when the service cannot decrypt the Kerberos ticket.
    pub wrong_ticket_key_message: &'static str,
    /// The error message when NTLM is needed but not allowed.
    pub(crate) ntlm_refused_message: &'static str,
    /// The error message for a refusal that has no more specific message.
    pub other_refusal_message: &'static str,
    /// The error message when the caller's account lacks permission; `{account}` stands for that account.
    pub(crate) no_permission_message: &'static str,
}

/// One row of the service type table: how a type of service authenticates callers and delegates their
/// credentials.
#[derive(Debug, Clone, Copy)]
#[allow(clippy::struct_excessive_bools, reason = "the columns of a table are independent")]
pub struct ServiceTypeProperties {
    /// The service type that this table row describes.
    pub service_type: ServiceType,
    /// The keyword of the service type in estate files.
    pub name: &'static str,
    /// The first part of the service principal name (SPN), such as `HTTP` (`chains:C-01`); `None` if the
    /// estate must give it.
    pub spn_class: Option<&'static str>,
    /// The form of the host name in the service principal name (SPN).
    pub(crate) spn_host: SpnHost,
    /// The port or instance name that follows the host in the service principal name (SPN).
    pub spn_suffix: SpnSuffix,
    /// The class of the service principal names (SPNs) that the service registers by itself, and that are
    /// therefore assumed to exist.
    pub self_registered_spn_class: Option<&'static str>,
    /// The class of the service principal name (SPN) that CredSSP asks for, if the service type offers
    /// CredSSP (`chains:C-46`).
    pub credssp_spn_class: Option<&'static str>,
    /// The class of the service principal name (SPN) of the browser service that finds a named instance
    /// (`chains:C-62`).
    pub sql_browser_spn_class: Option<&'static str>,
    /// The account whose key decrypts the service's Kerberos tickets.
    pub ticket_decryption_account: TicketDecryptionAccount,
    /// Whether Windows itself connects to this type of service, so that delegated Kerberos tickets for it are
    /// requested by the calling computer's account and not by the calling program's (`chains:C-20`).
    pub computer_account_requests_tickets: bool,
    /// Whether a clustered service of this type can be reached only under the network name of its role, and
    /// not under a node's name (`chains:C-23`).
    pub(crate) is_scoped_to_network_name: bool,
    /// The authentication protocols that the service type accepts by default.
    pub(crate) accepted_protocols: AcceptedProtocols,
    /// The authentication protocols that the service accepts by default when it runs under a domain account,
    /// if they differ (`chains:C-60`).
    pub(crate) protocols_under_domain_account: Option<AcceptedProtocols>,
    /// Whether the service, by default, impersonates its caller when it calls other services (`chains:C-16`).
    pub impersonates_caller: bool,
    /// Whether the service connects anonymously over NTLM when it gets no Kerberos ticket for its caller
    /// (`delegation:D-41`, `chains:C-73`).
    pub(crate) falls_back_to_ntlm: bool,
    /// Whether the service sees a caller without credentials as ANONYMOUS LOGON, instead of failing before
    /// the logon.
    pub sees_anonymous_logon: bool,
    /// Whether the service can be configured to make a call under its own account.
    pub(crate) can_call_with_own_account: bool,
    /// Whether the service can be configured to make a call with a stored login.
    pub(crate) can_store_login: bool,
    /// Whether the service accepts SQL Server logins (`chains:C-30`, `C-31`).
    pub has_sql_logins: bool,
    /// Whether the service runs its caller's package in a process of its own. That needs a Windows login, and
    /// passes the caller on only with a password or a forwarded TGT (`chains:T-30`, `T-35`).
    pub runs_packages: bool,
    /// The limits on Kerberos delegation from this service type, by the type of the called service.
    pub(crate) delegation_limits: &'static [(ServiceType, DelegationLimit)],
    /// The error messages with which the service refuses a caller.
    pub refusal_messages: RefusalMessages,
    /// The error messages with which the service reports that it could not act as its caller, by the type of
    /// the target. `None` matches every type, and `{message}` stands for the message of the target.
    pub delegation_failure_messages: &'static [(Option<ServiceType>, &'static str)],
    /// The part of the service to restart after a configuration change; `None` for the whole service.
    pub part_to_restart: Option<&'static str>,
    /// The ids of the documented rules that describe the service type.
    pub(crate) rule_ids: &'static [&'static str],
}

impl ServiceType {
    /// Returns the service type's row of [`SERVICE_TYPES`].
    pub fn properties(self) -> &'static ServiceTypeProperties {
        &SERVICE_TYPES[self as usize]
    }

    /// Whether people call this type of service with a browser.
    pub fn is_web_site(self) -> bool {
        self.properties().spn_suffix == WEB_SERVER_DEFAULTS.spn_suffix
    }
}

const ACCESS_DENIED_MESSAGE: &str = "Access is denied.";
const UNAUTHORIZED_MESSAGE: &str = "HTTP Error 401.1 - Unauthorized";

const GENERIC_SERVICE_DEFAULTS: ServiceTypeProperties = ServiceTypeProperties {
    service_type: ServiceType::Other,
    name: "other",
    spn_class: None,
    spn_host: SpnHost::CnameTarget,
    spn_suffix: SpnSuffix::PortOrInstance(None),
    self_registered_spn_class: None,
    credssp_spn_class: None,
    sql_browser_spn_class: None,
    ticket_decryption_account: TicketDecryptionAccount::ServiceAccount,
    computer_account_requests_tickets: false,
    is_scoped_to_network_name: false,
    accepted_protocols: AcceptedProtocols::Negotiate,
    protocols_under_domain_account: None,
    impersonates_caller: true,
    falls_back_to_ntlm: true,
    sees_anonymous_logon: true,
    can_call_with_own_account: true,
    can_store_login: true,
    has_sql_logins: false,
    runs_packages: false,
    delegation_limits: &[],
    refusal_messages: RefusalMessages {
        anonymous_logon_message: ACCESS_DENIED_MESSAGE,
        wrong_ticket_key_message: "The target principal name is incorrect.",
        ntlm_refused_message: ACCESS_DENIED_MESSAGE,
        other_refusal_message: ACCESS_DENIED_MESSAGE,
        no_permission_message: ACCESS_DENIED_MESSAGE,
    },
    delegation_failure_messages: &[],
    part_to_restart: None,
    rule_ids: &["chains:C-01"],
};

const WEB_SERVER_DEFAULTS: ServiceTypeProperties = ServiceTypeProperties {
    spn_class: Some("HTTP"),
    spn_suffix: SpnSuffix::PortOnRequest(80),
    refusal_messages: RefusalMessages {
        anonymous_logon_message: "The remote server returned an error: (401) Unauthorized.",
        wrong_ticket_key_message: UNAUTHORIZED_MESSAGE,
        ntlm_refused_message: UNAUTHORIZED_MESSAGE,
        other_refusal_message: UNAUTHORIZED_MESSAGE,
        no_permission_message: "The remote server returned an error: (401) Unauthorized.",
    },
    ..GENERIC_SERVICE_DEFAULTS
};

const SQL_SERVER: ServiceTypeProperties = ServiceTypeProperties {
    service_type: ServiceType::SqlServer,
    name: "sql-server",
    spn_class: Some("MSSQLSvc"),
    spn_host: SpnHost::FullyQualified,
    spn_suffix: SpnSuffix::PortOrInstance(Some(1433)),
    self_registered_spn_class: Some("MSSQLSvc"),
    can_call_with_own_account: false,
    has_sql_logins: true,
    refusal_messages: RefusalMessages {
        anonymous_logon_message: r"Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'.",
        wrong_ticket_key_message: "The target principal name is incorrect. Cannot generate SSPI context.",
        ntlm_refused_message: "Login failed. The login is from an untrusted domain and cannot be used with Integrated authentication.",
        other_refusal_message: "Cannot generate SSPI context.",
        no_permission_message: "Login failed for user '{account}'.",
    },
    delegation_failure_messages: &[(
        Some(ServiceType::FileShare),
        r#"Cannot bulk load because the file "\\{host}\..." could not be opened. Operating system error code 5(Access is denied.)."#,
    )],
    rule_ids: &["chains:C-32", "delegation:D-35"],
    ..GENERIC_SERVICE_DEFAULTS
};

/// The table of all service types, in the order of the variants of [`ServiceType`].
pub static SERVICE_TYPES: &[ServiceTypeProperties] = &[
    ServiceTypeProperties {
        service_type: ServiceType::Iis,
        name: "iis",
        ticket_decryption_account: TicketDecryptionAccount::KernelMode,
        part_to_restart: Some("the application pool"),
        rule_ids: &["chains:C-10", "chains:C-12"],
        ..WEB_SERVER_DEFAULTS
    },
    ServiceTypeProperties {
        service_type: ServiceType::AspNetCore,
        name: "aspnet-core",
        ticket_decryption_account: TicketDecryptionAccount::KernelMode,
        impersonates_caller: false,
        part_to_restart: Some("the application pool"),
        rule_ids: &["chains:C-10", "chains:C-12"],
        ..WEB_SERVER_DEFAULTS
    },
    ServiceTypeProperties {
        service_type: ServiceType::WinRm,
        name: "winrm",
        spn_class: Some("HTTP"),
        spn_host: SpnHost::AsTyped,
        spn_suffix: SpnSuffix::PortOnRequest(5985),
        self_registered_spn_class: Some("WSMAN"),
        credssp_spn_class: Some("WSMAN"),
        sees_anonymous_logon: false,
        ticket_decryption_account: TicketDecryptionAccount::Computer,
        can_call_with_own_account: false,
        delegation_limits: &[
            (ServiceType::WinRm, DelegationLimit::Unsupported),
            (ServiceType::SqlServer, DelegationLimit::ConstrainedUndocumented),
        ],
        refusal_messages: RefusalMessages {
            anonymous_logon_message: "Connecting to remote server {host} failed with the following error message : WinRM cannot process the request. The following error with errorcode 0x8009030e occurred while using Kerberos authentication: A specified logon session does not exist.",
            wrong_ticket_key_message: "Connecting to remote server {host} failed with the following error message : WinRM cannot process the request. The following error with errorcode 0x80090322 occurred while using Kerberos authentication: An unknown security error occurred.",
            ntlm_refused_message: "Connecting to remote server {host} failed with the following error message : Access is denied.",
            other_refusal_message: "Connecting to remote server {host} failed with the following error message : Access is denied.",
            no_permission_message: "Connecting to remote server {host} failed with the following error message : Access is denied.",
        },
        delegation_failure_messages: &[
            (Some(ServiceType::FileShare), r"Access to the path '\\{host}\...' is denied."),
            (
                Some(ServiceType::Ldap),
                "Unable to contact the server. This may be because this server does not exist, it is currently down, or it does not have the Active Directory Web Services running.",
            ),
        ],
        part_to_restart: Some("the sessions"),
        rule_ids: &["chains:C-40"],
        ..GENERIC_SERVICE_DEFAULTS
    },
    SQL_SERVER,
    ServiceTypeProperties {
        service_type: ServiceType::FileShare,
        name: "file-share",
        spn_class: Some("cifs"),
        spn_host: SpnHost::AsTyped,
        spn_suffix: SpnSuffix::NoSuffix,
        ticket_decryption_account: TicketDecryptionAccount::Computer,
        computer_account_requests_tickets: true,
        is_scoped_to_network_name: true,
        refusal_messages: RefusalMessages {
            wrong_ticket_key_message: "The target account name is incorrect.",
            ..GENERIC_SERVICE_DEFAULTS.refusal_messages
        },
        ..GENERIC_SERVICE_DEFAULTS
    },
    ServiceTypeProperties {
        service_type: ServiceType::ReportServer,
        name: "report-server",
        protocols_under_domain_account: Some(AcceptedProtocols::Ntlm),
        can_call_with_own_account: false,
        delegation_failure_messages: &[
            (
                Some(ServiceType::AnalysisServices),
                "We couldn't connect to the Analysis Services server. The server forcibly closed the connection. To connect as the user viewing the report, your organization must have configured Kerberos constrained delegation.",
            ),
            (None, "(rsErrorOpeningConnection) {message}"),
        ],
        rule_ids: &["chains:C-61"],
        ..WEB_SERVER_DEFAULTS
    },
    ServiceTypeProperties {
        service_type: ServiceType::AnalysisServices,
        name: "analysis-services",
        spn_class: Some("MSOLAPSvc.3"),
        spn_suffix: SpnSuffix::InstanceName,
        sql_browser_spn_class: Some("MSOLAPDisco.3"),
        refusal_messages: RefusalMessages {
            anonymous_logon_message: "An existing connection was forcibly closed by the remote host.",
            ..GENERIC_SERVICE_DEFAULTS.refusal_messages
        },
        rule_ids: &["chains:C-62"],
        ..GENERIC_SERVICE_DEFAULTS
    },
    ServiceTypeProperties {
        service_type: ServiceType::ReverseProxy,
        name: "reverse-proxy",
        accepted_protocols: AcceptedProtocols::None,
        falls_back_to_ntlm: false,
        can_call_with_own_account: false,
        can_store_login: false,
        delegation_failure_messages: &[(None, "Incorrect Kerberos constrained delegation configuration.")],
        rule_ids: &["chains:C-70"],
        ..WEB_SERVER_DEFAULTS
    },
    ServiceTypeProperties {
        service_type: ServiceType::Ldap,
        name: "ldap",
        spn_class: Some("ldap"),
        spn_suffix: SpnSuffix::NoSuffix,
        self_registered_spn_class: Some("ldap"),
        ticket_decryption_account: TicketDecryptionAccount::Computer,
        refusal_messages: RefusalMessages {
            anonymous_logon_message: "An operations error occurred.",
            ..GENERIC_SERVICE_DEFAULTS.refusal_messages
        },
        ..GENERIC_SERVICE_DEFAULTS
    },
    GENERIC_SERVICE_DEFAULTS,
    ServiceTypeProperties {
        service_type: ServiceType::SsisCatalog,
        name: "ssis-catalog",
        runs_packages: true,
        delegation_failure_messages: &[],
        ..SQL_SERVER
    },
];

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn each_type_finds_its_own_row() {
        for row in SERVICE_TYPES {
            assert_eq!(row.service_type.properties().name, row.name);
        }
    }
}
