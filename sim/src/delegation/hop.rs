//! A double hop that is to be tried: who comes from where, over which service, to what.

use super::forwarded_tgt::Forwarding;
use super::policy::DomainPolicy;

/// The protocol with which the client logs on to the middle service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FirstHop {
    /// Kerberos only. Without a ticket the logon fails.
    Kerberos,
    /// The client has logged on with NTLM.
    Ntlm,
    /// The Windows default: Kerberos, with a fallback to NTLM if the KDC does not know the SPN (`delegation:D-40`).
    Negotiate,
}

/// The level at which a DCOM client allows the server to use its identity (`delegation:D-50`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the words are DCOM's")]
pub enum ImpersonationLevel {
    /// Raised to identify over a network.
    Anonymous,
    /// The machine-wide default of Windows.
    Identify,
    Impersonate,
    Delegate,
}

/// A user on a computer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Client {
    /// The user's account.
    pub user: String,
    /// The protocol of the first hop.
    pub first_hop: FirstHop,
    /// Whether it asks for a forwardable TGT (`delegation:D-05`). Windows does.
    pub asks_forwardable: bool,
    /// Whether it asks for a forwardable ticket to the front service; without a word, as the TGT is.
    pub asks_forwardable_ticket: Option<bool>,
    /// The impersonation level that the client grants.
    pub level: ImpersonationLevel,
    /// Whether Credential Guard is on (`delegation:D-62`).
    pub credential_guard: bool,
    /// The services to which the client program sends the TGT.
    pub forwarding: Forwarding,
}

impl Client {
    /// A Windows client that asks for everything it may ask for.
    pub fn new(user: impl Into<String>) -> Self {
        Client {
            user: user.into(),
            first_hop: FirstHop::Negotiate,
            asks_forwardable: true,
            asks_forwardable_ticket: None,
            level: ImpersonationLevel::Delegate,
            credential_guard: false,
            forwarding: Forwarding::IfTrusted,
        }
    }
}

/// The service in the middle.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MiddleService {
    /// The account its process runs as. LocalSystem and NETWORK SERVICE are the node's computer account
    /// (`delegation:D-37`).
    pub account: String,
    /// The SPN the client asks for, made of the name the user typed (`delegation:D-38`).
    pub spn: String,
    /// The accounts whose keys its process can use.
    pub keys: Vec<String>,
    /// The account whose TGT it uses for the next connection.
    pub acts_as: String,
    /// The name that it requests in S4U2Self; `None` for its own account name.
    pub s4u2self_spn: Option<String>,
    /// Whether it announces resource-based delegation (`delegation:D-24`).
    pub resource_based: bool,
    /// Whether DCOM lets the client in (`delegation:D-54`).
    pub lets_in: bool,
    /// Whether it uses the client's identity for the next connection (`delegation:D-53`).
    pub impersonates: bool,
    /// Whether its account has an identity in the domain. Without one it can neither open a ticket nor get one.
    pub in_domain: bool,
}

impl MiddleService {
    /// A service whose process runs as `account`, addressed by `spn`.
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

    /// On a node whose process acts with the machine's account, which also holds the keys of the network names that
    /// are online there (`delegation:D-36`, `D-37`).
    pub fn on_node(node: &str, network_names: &[&str], spn: impl Into<String>) -> Self {
        let mut front = MiddleService::new(node, spn);
        front.keys.extend(network_names.iter().map(|name| (*name).to_owned()));
        front
    }
}

/// The details of a connection within one computer (`delegation:D-01`, `D-03`, `D-61`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct SameMachine {
    /// Whether it uses a protocol that never leaves the computer, such as shared memory.
    pub local_protocol: bool,
    /// Whether it uses the computer's own name, and not a network name or an alias.
    pub own_name: bool,
    /// Whether the loopback check refuses NTLM to names that are not the machine's own: it is on, and the name is not
    /// in `BackConnectionHostNames`.
    pub loopback_check: bool,
}

/// The service at the end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TargetService {
    /// The account its process runs as.
    pub account: String,
    /// The SPN the front service asks for, made of the name in its configuration.
    pub spn: String,
    /// Set when the front service runs on the same machine at this moment (`delegation:D-01`, `D-02`).
    pub same_machine: Option<SameMachine>,
    /// Whether it is SQL Server; else a file server.
    pub is_sql_server: bool,
}

impl TargetService {
    /// SQL Server under `account`, addressed by `spn`, on another machine.
    pub fn sql_server(account: impl Into<String>, spn: impl Into<String>) -> Self {
        TargetService { account: account.into(), spn: spn.into(), same_machine: None, is_sql_server: true }
    }

    /// A file server, on another machine.
    pub fn file_server(account: impl Into<String>, spn: impl Into<String>) -> Self {
        TargetService { is_sql_server: false, ..TargetService::sql_server(account, spn) }
    }
}

/// The mechanism by which the middle service delegates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Mechanism {
    /// The service uses the TGT that the client forwarded.
    ForwardedTgt,
    /// The service exchanges the client's service ticket.
    S4u2Proxy,
    /// The service gets a ticket by S4U2Self and exchanges that.
    S4u2SelfS4u2Proxy,
    /// The service only requests a ticket to itself.
    S4u2Self,
}

impl Mechanism {
    /// Every mechanism.
    pub const ALL: [Mechanism; 4] =
        [Mechanism::ForwardedTgt, Mechanism::S4u2Proxy, Mechanism::S4u2SelfS4u2Proxy, Mechanism::S4u2Self];

    /// The name that files and outputs use.
    pub fn name(self) -> &'static str {
        match self {
            Mechanism::ForwardedTgt => "forwarded-tgt",
            Mechanism::S4u2Proxy => "s4u2proxy",
            Mechanism::S4u2SelfS4u2Proxy => "s4u2self+s4u2proxy",
            Mechanism::S4u2Self => "s4u2self",
        }
    }

    /// The mechanism of that name.
    pub fn named(name: &str) -> Option<Mechanism> {
        Mechanism::ALL.into_iter().find(|mechanism| mechanism.name() == name)
    }
}

/// A double hop.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hop {
    /// The user and the settings of the client program.
    pub client: Client,
    /// The service in the middle.
    pub front: MiddleService,
    /// The service at the end.
    pub back: TargetService,
    /// The delegation mechanism; `None` chooses the one that Windows would.
    pub method: Option<Mechanism>,
    /// Whether NTLM is used where Windows would use it, however the client comes (`delegation:D-41`, `D-64`). Recorded
    /// cases simulate the exchanges alone.
    pub negotiates: bool,
    /// The settings of the domain in which the hop is made.
    pub policy: DomainPolicy,
}

impl Hop {
    /// Creates a hop with the behavior of Windows and the default domain policy.
    pub fn new(client: Client, front: MiddleService, back: TargetService) -> Self {
        Hop { client, front, back, method: None, negotiates: true, policy: DomainPolicy::default() }
    }

    /// Straight to a service with the user's own credentials: what is in front of the user's computer is the service.
    pub fn single(client: Client, back: TargetService) -> Self {
        let front = MiddleService::new(back.account.as_str(), back.spn.as_str());
        Hop::new(client, front, back)
    }
}

/// [`MiddleService`].
#[deprecated(note = "renamed: `MiddleService`")]
pub type Front = MiddleService;

/// [`TargetService`].
#[deprecated(note = "renamed: `TargetService`")]
pub type Back = TargetService;
