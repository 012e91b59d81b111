//! The types of service that a chain of calls can pass through. All that differs between them is in one
//! table.

/// The `kind` of a `[[service]]`.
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
}

/// The protocols that a service accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Accepts {
    /// Kerberos or NTLM.
    Negotiate,
    /// Kerberos only.
    Kerberos,
    /// NTLM only.
    Ntlm,
    /// No Windows authentication: a form, a certificate or a token (`chains:C-70`).
    None,
}

impl Accepts {
    /// The words of an estate.
    pub const NAMED: [(&'static str, Accepts); 4] = [
        ("negotiate", Accepts::Negotiate),
        ("kerberos", Accepts::Kerberos),
        ("ntlm", Accepts::Ntlm),
        ("none", Accepts::None),
    ];
}

/// The account whose key decrypts the tickets for a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TicketKey {
    /// The account that the service runs as.
    ServiceAccount,
    /// The computer account: the service is part of Windows.
    Computer,
    /// The computer account in kernel mode, unless `useAppPoolCredentials` is set (`chains:C-12`).
    KernelMode,
}

/// The part of an SPN that follows the host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpnSuffix {
    /// Nothing.
    Never,
    /// The port, by default this one, if the caller asks for it (`chains:C-10`).
    PortOnRequest(u16),
    /// The port, else the instance, else the default port, if there is one (`delegation:D-35`).
    PortOrInstance(Option<u16>),
    /// The name of the instance (`chains:C-62`).
    Instance,
}

/// The host that a client puts into the SPN.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpnHost {
    /// The name as it is typed (`chains:C-40`).
    AsTyped,
    /// The same, but for a CNAME the name that it points to (`chains:C-11`).
    Canonical,
    /// The full DNS name, and for a CNAME that of its target (`chains:C-32`).
    FullName,
}

/// A limit on Kerberos delegation from one type of service to another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DelegationLimit {
    /// Microsoft says that no kind of Kerberos delegation works (`chains:C-43`).
    Unsupported,
    /// No source says whether constrained delegation works (`chains:C-44`).
    ConstrainedUndocumented,
}

/// The error messages of a type of service. `{host}` stands for the name under which it was called.
#[derive(Debug, Clone, Copy)]
pub struct Messages {
    /// A caller arrives as ANONYMOUS LOGON.
    pub anonymous: &'static str,
    /// The service cannot decrypt the ticket.
    pub wrong_key: &'static str,
    /// NTLM is needed and not allowed.
    pub no_ntlm: &'static str,
    /// Any other refusal.
    pub denied: &'static str,
    /// An account that has no permission arrives; `{account}` stands for it.
    pub no_permission: &'static str,
}

/// The facts about one type of service.
#[derive(Debug, Clone, Copy)]
#[allow(clippy::struct_excessive_bools, reason = "the columns of a table are independent")]
pub struct ServiceTypeRow {
    /// The type.
    pub service_type: ServiceType,
    /// Its word in an estate.
    pub name: &'static str,
    /// The class of its SPN (`chains:C-01`); `None` if the estate must state it.
    pub spn_class: Option<&'static str>,
    /// The host part of its SPN.
    pub spn_host: SpnHost,
    /// The end of its SPN.
    pub spn_suffix: SpnSuffix,
    /// The class of the SPNs that it registers itself, and that are therefore assumed.
    pub registers: Option<&'static str>,
    /// The class of the SPN that CredSSP asks for, if the type offers CredSSP (`chains:C-46`).
    pub credssp_class: Option<&'static str>,
    /// The class of the SPN of the browser service that finds a named instance (`chains:C-62`).
    pub browser_class: Option<&'static str>,
    /// The key that decrypts its tickets.
    pub key: TicketKey,
    /// Whether the caller's computer account requests delegated tickets for it, whatever program calls
    /// (`chains:C-20`).
    pub is_called_by_system: bool,
    /// Whether, in a cluster, it exists only under the network name of its role (`chains:C-23`).
    pub is_scoped_to_network_name: bool,
    /// The default protocols.
    pub accepts: Accepts,
    /// The default protocols under a domain account, if they differ (`chains:C-60`).
    pub accepts_under_domain_account: Option<Accepts>,
    /// Whether it makes its own calls as its caller by default (`chains:C-16`).
    pub impersonates: bool,
    /// Whether it connects anonymously when it gets no ticket for its caller (`delegation:D-41`,
    /// `chains:C-73`).
    pub falls_back_to_ntlm: bool,
    /// Whether a caller without credentials gets as far as a logon, as ANONYMOUS LOGON.
    pub sees_anonymous_logon: bool,
    /// Whether it can be set up to make a call under its own account.
    pub can_call_as_itself: bool,
    /// Whether it can be set up to make a call with a stored login.
    pub can_store_login: bool,
    /// Whether it has SQL logins (`chains:C-30`, `C-31`).
    pub has_sql_logins: bool,
    /// The limits on its delegation, by the type of the target.
    pub limits: &'static [(ServiceType, DelegationLimit)],
    /// The messages when it refuses a caller.
    pub messages: Messages,
    /// The messages with which it reports that it could not act as its caller, by the type of the target.
    /// `None` matches every type, and `{message}` stands for the message of the target.
    pub reports: &'static [(Option<ServiceType>, &'static str)],
    /// The part of it to restart after a change; `None` for the whole service.
    pub restart: Option<&'static str>,
    /// The rules that describe it.
    pub rules: &'static [&'static str],
}

impl ServiceType {
    /// The facts about the type.
    pub fn row(self) -> &'static ServiceTypeRow {
        &SERVICE_TYPES[self as usize]
    }
}

const ACCESS_DENIED: &str = "Access is denied.";
const UNAUTHORIZED: &str = "HTTP Error 401.1 - Unauthorized";

const OTHER: ServiceTypeRow = ServiceTypeRow {
    service_type: ServiceType::Other,
    name: "other",
    spn_class: None,
    spn_host: SpnHost::Canonical,
    spn_suffix: SpnSuffix::PortOrInstance(None),
    registers: None,
    credssp_class: None,
    browser_class: None,
    key: TicketKey::ServiceAccount,
    is_called_by_system: false,
    is_scoped_to_network_name: false,
    accepts: Accepts::Negotiate,
    accepts_under_domain_account: None,
    impersonates: true,
    falls_back_to_ntlm: true,
    sees_anonymous_logon: true,
    can_call_as_itself: true,
    can_store_login: true,
    has_sql_logins: false,
    limits: &[],
    messages: Messages {
        anonymous: ACCESS_DENIED,
        wrong_key: "The target principal name is incorrect.",
        no_ntlm: ACCESS_DENIED,
        denied: ACCESS_DENIED,
        no_permission: ACCESS_DENIED,
    },
    reports: &[],
    restart: None,
    rules: &["chains:C-01"],
};

const WEB_SERVER: ServiceTypeRow = ServiceTypeRow {
    spn_class: Some("HTTP"),
    spn_suffix: SpnSuffix::PortOnRequest(80),
    messages: Messages {
        anonymous: "The remote server returned an error: (401) Unauthorized.",
        wrong_key: UNAUTHORIZED,
        no_ntlm: UNAUTHORIZED,
        denied: UNAUTHORIZED,
        no_permission: "The remote server returned an error: (401) Unauthorized.",
    },
    ..OTHER
};

/// Every type, in the order of the variants of [`ServiceType`].
pub static SERVICE_TYPES: &[ServiceTypeRow] = &[
    ServiceTypeRow {
        service_type: ServiceType::Iis,
        name: "iis",
        key: TicketKey::KernelMode,
        restart: Some("the application pool"),
        rules: &["chains:C-10", "chains:C-12"],
        ..WEB_SERVER
    },
    ServiceTypeRow {
        service_type: ServiceType::AspNetCore,
        name: "aspnet-core",
        key: TicketKey::KernelMode,
        impersonates: false,
        restart: Some("the application pool"),
        rules: &["chains:C-10", "chains:C-12"],
        ..WEB_SERVER
    },
    ServiceTypeRow {
        service_type: ServiceType::WinRm,
        name: "winrm",
        spn_class: Some("HTTP"),
        spn_host: SpnHost::AsTyped,
        spn_suffix: SpnSuffix::PortOnRequest(5985),
        registers: Some("WSMAN"),
        credssp_class: Some("WSMAN"),
        sees_anonymous_logon: false,
        key: TicketKey::Computer,
        can_call_as_itself: false,
        limits: &[
            (ServiceType::WinRm, DelegationLimit::Unsupported),
            (ServiceType::SqlServer, DelegationLimit::ConstrainedUndocumented),
        ],
        messages: Messages {
            anonymous: "Connecting to remote server {host} failed with the following error message : WinRM cannot process the request. The following error with errorcode 0x8009030e occurred while using Kerberos authentication: A specified logon session does not exist.",
            wrong_key: "Connecting to remote server {host} failed with the following error message : WinRM cannot process the request. The following error with errorcode 0x80090322 occurred while using Kerberos authentication: An unknown security error occurred.",
            no_ntlm: "Connecting to remote server {host} failed with the following error message : Access is denied.",
            denied: "Connecting to remote server {host} failed with the following error message : Access is denied.",
            no_permission: "Connecting to remote server {host} failed with the following error message : Access is denied.",
        },
        reports: &[
            (Some(ServiceType::FileShare), r"Access to the path '\\{host}\...' is denied."),
            (
                Some(ServiceType::Ldap),
                "Unable to contact the server. This may be because this server does not exist, it is currently down, or it does not have the Active Directory Web Services running.",
            ),
        ],
        restart: Some("the sessions"),
        rules: &["chains:C-40"],
        ..OTHER
    },
    ServiceTypeRow {
        service_type: ServiceType::SqlServer,
        name: "sql-server",
        spn_class: Some("MSSQLSvc"),
        spn_host: SpnHost::FullName,
        spn_suffix: SpnSuffix::PortOrInstance(Some(1433)),
        registers: Some("MSSQLSvc"),
        can_call_as_itself: false,
        has_sql_logins: true,
        messages: Messages {
            anonymous: r"Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'.",
            wrong_key: "The target principal name is incorrect. Cannot generate SSPI context.",
            no_ntlm: "Login failed. The login is from an untrusted domain and cannot be used with Integrated authentication.",
            denied: "Cannot generate SSPI context.",
            no_permission: "Login failed for user '{account}'.",
        },
        reports: &[(
            Some(ServiceType::FileShare),
            r#"Cannot bulk load because the file "\\{host}\..." could not be opened. Operating system error code 5(Access is denied.)."#,
        )],
        rules: &["chains:C-32", "delegation:D-35"],
        ..OTHER
    },
    ServiceTypeRow {
        service_type: ServiceType::FileShare,
        name: "file-share",
        spn_class: Some("cifs"),
        spn_host: SpnHost::AsTyped,
        spn_suffix: SpnSuffix::Never,
        key: TicketKey::Computer,
        is_called_by_system: true,
        is_scoped_to_network_name: true,
        messages: Messages { wrong_key: "The target account name is incorrect.", ..OTHER.messages },
        ..OTHER
    },
    ServiceTypeRow {
        service_type: ServiceType::ReportServer,
        name: "report-server",
        accepts_under_domain_account: Some(Accepts::Ntlm),
        can_call_as_itself: false,
        reports: &[
            (
                Some(ServiceType::AnalysisServices),
                "We couldn't connect to the Analysis Services server. The server forcibly closed the connection. To connect as the user viewing the report, your organization must have configured Kerberos constrained delegation.",
            ),
            (None, "(rsErrorOpeningConnection) {message}"),
        ],
        rules: &["chains:C-61"],
        ..WEB_SERVER
    },
    ServiceTypeRow {
        service_type: ServiceType::AnalysisServices,
        name: "analysis-services",
        spn_class: Some("MSOLAPSvc.3"),
        spn_suffix: SpnSuffix::Instance,
        browser_class: Some("MSOLAPDisco.3"),
        messages: Messages {
            anonymous: "An existing connection was forcibly closed by the remote host.",
            ..OTHER.messages
        },
        rules: &["chains:C-62"],
        ..OTHER
    },
    ServiceTypeRow {
        service_type: ServiceType::ReverseProxy,
        name: "reverse-proxy",
        accepts: Accepts::None,
        falls_back_to_ntlm: false,
        can_call_as_itself: false,
        can_store_login: false,
        reports: &[(None, "Incorrect Kerberos constrained delegation configuration.")],
        rules: &["chains:C-70"],
        ..WEB_SERVER
    },
    ServiceTypeRow {
        service_type: ServiceType::Ldap,
        name: "ldap",
        spn_class: Some("ldap"),
        spn_suffix: SpnSuffix::Never,
        registers: Some("ldap"),
        key: TicketKey::Computer,
        messages: Messages { anonymous: "An operations error occurred.", ..OTHER.messages },
        ..OTHER
    },
    OTHER,
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_type_finds_its_own_row() {
        for row in SERVICE_TYPES {
            assert_eq!(row.service_type.row().name, row.name);
        }
    }
}
