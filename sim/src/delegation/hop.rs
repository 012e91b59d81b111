//! The inputs of a simulated double hop: a client, a middle service and a target service.

use std::sync::Arc;

use super::forwarded_tgt::TgtForwarding;
use super::policy::DomainPolicy;
use super::trust::Trusts;

/// The protocol with which the client logs on to the middle service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FirstHop {
    /// The client uses only Kerberos, so its logon fails without a ticket.
    Kerberos,
    /// The client has logged on with NTLM.
    Ntlm,
    /// The Windows default: Kerberos, with a fallback to NTLM if the KDC does not know the SPN
    /// (`delegation:D-40`).
    Negotiate,
}

/// The level at which a DCOM client allows the server to use its identity (`delegation:D-50`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the words are DCOM's")]
pub enum ImpersonationLevel {
    /// The server may not identify the client. Over a network, Windows raises this level to Identify.
    Anonymous,
    /// The server may identify the client, but not act as it. This is the default of Windows.
    Identify,
    Impersonate,
    Delegate,
}

/// A user, and the authentication settings of the user's client program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientSettings {
    /// The user's account.
    pub user: String,
    /// The protocol with which the client logs on to the middle service.
    pub first_hop: FirstHop,
    /// Whether the client requests a forwardable TGT, as Windows does (`delegation:D-05`).
    pub asks_forwardable: bool,
    /// Whether the client requests a forwardable ticket to the middle service. With `None`, it does so if its
    /// TGT is forwardable.
    pub asks_forwardable_ticket: Option<bool>,
    /// The impersonation level that the client grants.
    pub level: ImpersonationLevel,
    /// Whether Credential Guard is on (`delegation:D-62`).
    pub credential_guard: bool,
    /// The services to which the client program sends the TGT.
    pub tgt_forwarding: TgtForwarding,
}

impl ClientSettings {
    /// Creates the settings of a Windows client that allows every kind of delegation.
    pub fn new(user: impl Into<String>) -> Self {
        ClientSettings {
            user: user.into(),
            first_hop: FirstHop::Negotiate,
            asks_forwardable: true,
            asks_forwardable_ticket: None,
            level: ImpersonationLevel::Delegate,
            credential_guard: false,
            tgt_forwarding: TgtForwarding::IfTrusted,
        }
    }
}

/// The middle service of a double hop, which connects to another server on behalf of the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MiddleService {
    /// The account that the service runs as. For LocalSystem and NETWORK SERVICE, it is the node's computer
    /// account (`delegation:D-37`).
    pub account: String,
    /// The SPN that the client requests, built from the server name that the user typed (`delegation:D-38`).
    pub spn: String,
    /// The accounts whose keys the service can use to decrypt tickets.
    pub keys: Vec<String>,
    /// The account whose TGT the service uses to connect to the target.
    pub acts_as: String,
    /// The name for which the service requests an S4U2Self ticket; `None` for its own account name.
    pub s4u2self_spn: Option<String>,
    /// Whether the middle service tells the KDC that it supports resource-based constrained delegation
    /// (`delegation:D-24`).
    pub resource_based: bool,
    /// Whether the service's DCOM permissions admit the client (`delegation:D-54`).
    pub lets_in: bool,
    /// Whether the service connects to the target with the client's identity (`delegation:D-53`).
    pub impersonates: bool,
    /// Whether the service's account has an identity in the domain. Without one, it can neither decrypt nor
    /// request tickets.
    pub in_domain: bool,
}

impl MiddleService {
    /// Creates a service that runs as `account` and is addressed by `spn`.
    pub fn new(account: impl Into<String>, spn: impl Into<String>) -> Self {
        let account = account.into();
        MiddleService {
            spn: spn.into(),
            keys: vec![account.clone()],
            acts_as: account.clone(),
            account,
            s4u2self_spn: None,
            resource_based: true,
            lets_in: true,
            impersonates: true,
            in_domain: true,
        }
    }

    /// Creates a service that runs as a node's computer account. It also holds the keys of the network names
    /// that are online on the node (`delegation:D-36`, `D-37`).
    pub(crate) fn on_node(node: &str, network_names: &[&str], spn: impl Into<String>) -> Self {
        let mut front = MiddleService::new(node, spn);
        front.keys.extend(network_names.iter().map(|name| (*name).to_owned()));
        front
    }
}

/// The details of a connection within one computer (`delegation:D-01`, `D-03`, `D-61`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct SameMachine {
    /// Whether the connection uses a protocol that never leaves the computer, such as shared memory.
    pub local_protocol: bool,
    /// Whether the connection uses the computer's own name, rather than a network name or an alias.
    pub own_name: bool,
    /// Whether Windows' loopback check refuses NTLM for this name: the check is on, and the name is not in
    /// `BackConnectionHostNames`.
    pub loopback_check: bool,
}

/// The server at the end of a double hop: SQL Server or a file server.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TargetService {
    /// The account that the target service runs as.
    pub account: String,
    /// The SPN that the middle service requests, built from the server name in its configuration.
    pub spn: String,
    /// The details of the local connection, if the middle service currently runs on the same computer
    /// (`delegation:D-01`, `D-02`).
    pub same_machine: Option<SameMachine>,
    /// Whether the target is SQL Server rather than a file server.
    pub is_sql_server: bool,
}

impl TargetService {
    /// Creates a remote SQL Server that runs as `account` and is addressed by `spn`.
    pub fn sql_server(account: impl Into<String>, spn: impl Into<String>) -> Self {
        TargetService { account: account.into(), spn: spn.into(), same_machine: None, is_sql_server: true }
    }

    /// Creates a remote file server that runs as `account` and is addressed by `spn`.
    pub(crate) fn file_server(account: impl Into<String>, spn: impl Into<String>) -> Self {
        TargetService { is_sql_server: false, ..TargetService::sql_server(account, spn) }
    }
}

/// The mechanism by which the middle service delegates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Mechanism {
    /// The service uses the TGT that the client forwarded.
    ForwardedTgt,
    /// The service exchanges the client's service ticket for a ticket to the target (S4U2Proxy).
    S4u2Proxy,
    /// The service gets a ticket in the user's name by S4U2Self, and exchanges it for a ticket to the target.
    S4u2SelfS4u2Proxy,
    /// The middle service only requests a Kerberos ticket to itself in the user's name (S4U2Self).
    S4u2Self,
}

impl Mechanism {
    /// Every delegation mechanism.
    pub const ALL: [Mechanism; 4] =
        [Mechanism::ForwardedTgt, Mechanism::S4u2Proxy, Mechanism::S4u2SelfS4u2Proxy, Mechanism::S4u2Self];

    /// Returns the mechanism's name in files and outputs.
    pub fn name(self) -> &'static str {
        match self {
            Mechanism::ForwardedTgt => "forwarded-tgt",
            Mechanism::S4u2Proxy => "s4u2proxy",
            Mechanism::S4u2SelfS4u2Proxy => "s4u2self+s4u2proxy",
            Mechanism::S4u2Self => "s4u2self",
        }
    }
}

/// A double hop: a client connects to a middle service, which connects to a target on the user's behalf.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hop {
    /// The user and the settings of the client program.
    pub client: ClientSettings,
    /// The middle service, to which the client connects.
    pub front: MiddleService,
    /// The target service, to which the middle service connects.
    pub back: TargetService,
    /// The delegation mechanism; `None` chooses the one that Windows would.
    pub method: Option<Mechanism>,
    /// Whether to simulate NTLM wherever Windows would use it (`delegation:D-41`, `D-64`). Test cases that
    /// were recorded against a real KDC turn this off, because they cover only the Kerberos exchanges.
    pub negotiates: bool,
    /// The settings of the domain in which the hop is made.
    pub domain_policy: DomainPolicy,
    /// The other domains, and the trusts with them.
    pub trusts: Arc<Trusts>,
}

impl Hop {
    /// Creates a double hop with the behavior of Windows and the default domain policy.
    pub fn new(client: ClientSettings, front: MiddleService, back: TargetService) -> Self {
        Hop {
            client,
            front,
            back,
            method: None,
            negotiates: true,
            domain_policy: DomainPolicy::default(),
            trusts: Arc::default(),
        }
    }

    /// Creates a single hop, in which the client connects directly to the target service `back` with the
    /// user's own credentials.
    pub(crate) fn single(client: ClientSettings, back: TargetService) -> Self {
        let front = MiddleService::new(back.account.as_str(), back.spn.as_str());
        Hop::new(client, front, back)
    }
}
