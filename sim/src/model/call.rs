//! Clients, services, and the calls between them.

use std::collections::BTreeSet;

use super::ids::{GroupId, Id, NodeId, ResourceId};
use super::service_type::{Accepts, ServiceType};
use crate::delegation::hop;

/// The most calls in one chain.
pub const MAX_CHAIN_LENGTH: usize = 64;
/// The most chains in one estate.
pub const MAX_CHAINS: usize = 5_000;

/// The calls of an estate. They form no circle, and stay within [`MAX_CHAIN_LENGTH`] and [`MAX_CHAINS`].
#[derive(Debug, Clone, Default)]
pub struct CallGraph {
    /// The clients that make a call, sorted by name.
    pub clients: Vec<Caller>,
    /// The services, sorted by name.
    pub services: Vec<CalledService>,
    /// The calls, sorted by origin and target.
    pub calls: Vec<Call>,
    /// The NetBIOS name of the domain, if the estate shows it.
    pub netbios_name: Option<String>,
}

/// A user who starts a chain of calls.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Caller {
    /// The name of the client in the estate.
    pub name: String,
    /// The client computer.
    pub computer: String,
    /// The user's account.
    pub user: Identity,
    /// Whether the client's `groups` include Protected Users.
    pub is_protected: bool,
    /// The settings that decide which credentials leave the computer.
    pub credentials: hop::Client,
}

/// The account of a process.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Identity {
    /// A domain account.
    Domain {
        /// `sAMAccountName`.
        name: String,
        /// The NetBIOS name of its domain, if that was written with it.
        domain: Option<String>,
    },
    /// LocalSystem, NETWORK SERVICE or a virtual account: other computers see the computer account
    /// (`chains:C-02`).
    Computer {
        /// The name that services on the same computer see, if it was written.
        local_name: Option<String>,
    },
    /// LocalService, which is anonymous on the network.
    LocalService,
    /// A user account of one computer, as it was written.
    Local(String),
    /// The account of a clustered SQL Server that the estate does not state, under a placeholder name.
    NotStated(String),
}

impl Identity {
    /// The computer's own identity.
    pub const COMPUTER: Identity = Identity::Computer { local_name: None };

    /// The account in the directory of a process on `computer`; `None` for a process without one.
    pub fn account_on(&self, computer: &str) -> Option<String> {
        match self {
            Identity::Domain { name, .. } | Identity::NotStated(name) => Some(name.clone()),
            Identity::Computer { .. } => Some(computer_account(computer)),
            Identity::LocalService | Identity::Local(_) => None,
        }
    }
}

/// The first label of a host name.
pub fn short_name(host: &str) -> &str {
    host.split('.').next().unwrap_or(host)
}

/// The `sAMAccountName` of a computer or network name.
pub fn computer_account(host: &str) -> String {
    format!("{}$", short_name(host))
}

/// A service that clients or other services call. `None` in a setting stands for the default of its type.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CalledService {
    /// Its name in the estate.
    pub name: String,
    /// Its row in the table of service types.
    pub service_type: ServiceType,
    /// Its computer, or the network name of its role.
    pub host: String,
    /// The role that it runs in, if it is clustered.
    pub role: Option<GroupId>,
    /// The resource that runs it, if it is clustered.
    pub resource: Option<ResourceId>,
    /// Whether `host` is the listener of an availability group, whose SPNs nobody registers automatically.
    pub is_listener: bool,
    /// Its account on each node, in the order of their ids; a single entry holds for every computer.
    pub identities: Vec<Identity>,
    /// Whether `identities` is only the default.
    pub identity_is_assumed: bool,
    /// The protocols that it accepts.
    pub accepts: Option<Accepts>,
    /// Its TCP port.
    pub port: Option<u16>,
    /// The name of its instance, unless that is the default instance.
    pub instance: Option<String>,
    /// The class of its SPN.
    pub service_class: String,
    /// `useKernelMode` of IIS.
    pub use_kernel_mode: Option<bool>,
    /// `useAppPoolCredentials` of IIS.
    pub use_app_pool_credentials: Option<bool>,
}

impl CalledService {
    /// Its account while it runs on a node, or on its own computer.
    pub fn identity(&self, node: Option<NodeId>) -> &Identity {
        node.and_then(|node| self.identities.get(node.index())).unwrap_or(&self.identities[0])
    }
}

/// The start of a call, as an index into the lists of a [`CallGraph`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Origin {
    /// An index into [`CallGraph::clients`].
    Client(usize),
    /// An index into [`CallGraph::services`].
    Service(usize),
}

/// A connection from a client or service to a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Call {
    /// Its position among the `[[call]]` tables of the file, from 0.
    pub position: usize,
    /// The client or service that connects.
    pub from: Origin,
    /// An index into [`CallGraph::services`].
    pub to: usize,
    /// The name or address that is typed; `None` is the full name of the service's host.
    pub host: Option<String>,
    /// The canonical name, if `host` is a CNAME.
    pub cname_of: Option<String>,
    /// The account that connects; `None` is the default of the origin.
    pub acts_as: Option<ActsAs>,
    /// The protocol that is offered; `None` is that of the client, or Negotiate from a service.
    pub authentication: Option<Authentication>,
    /// Whether the port is part of an `HTTP` SPN (`chains:C-10`, `C-41`).
    pub include_port_in_spn: bool,
}

/// The account under which a call is made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ActsAs {
    /// The user of a client, or whoever called the service.
    Caller,
    /// The service's own account.
    Service,
    /// A Windows account whose password is stored or typed in.
    WindowsLogin(Identity),
    /// A login that only the target knows.
    SqlLogin(String),
}

/// The protocol that a caller offers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Authentication {
    /// Kerberos, else NTLM.
    Negotiate,
    /// Kerberos without a fallback.
    Kerberos,
    /// NTLM only.
    Ntlm,
    /// CredSSP, which sends the password (`chains:C-45`).
    CredSsp,
}

impl Authentication {
    /// The words of an estate, in the order of the variants.
    pub const NAMED: [(&'static str, Authentication); 4] = [
        ("negotiate", Authentication::Negotiate),
        ("kerberos", Authentication::Kerberos),
        ("ntlm", Authentication::Ntlm),
        ("credssp", Authentication::CredSsp),
    ];

    /// Its word in an estate.
    pub fn name(self) -> &'static str {
        Self::NAMED[self as usize].0
    }
}

impl CallGraph {
    /// The calls that a client or service makes.
    pub fn calls_from(&self, origin: Origin) -> &[Call] {
        let start = self.calls.partition_point(|call| call.from < origin);
        &self.calls[start..self.calls.partition_point(|call| call.from <= origin)]
    }

    /// For each clustered service, its role and those of all services that it calls, directly or not.
    pub fn roles_on_one_chain(&self) -> impl Iterator<Item = Vec<GroupId>> {
        let downstream = |start: usize| {
            let (mut reached, mut open) = (BTreeSet::from([start]), vec![start]);
            while let Some(service) = open.pop() {
                let targets = self.calls_from(Origin::Service(service)).iter().map(|call| call.to);
                open.extend(targets.filter(|target| reached.insert(*target)));
            }
            reached.into_iter().filter_map(|service| self.services[service].role).collect()
        };
        (0..self.services.len()).filter(|service| self.services[*service].role.is_some()).map(downstream)
    }

    /// The roles that run a service, possibly repeated.
    pub fn roles(&self) -> impl Iterator<Item = GroupId> {
        self.services.iter().filter_map(|service| service.role)
    }
}
