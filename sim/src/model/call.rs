//! Clients, services, and the calls between them.

use super::service::NetworkIdentity;
use crate::delegation::trust::Trusts;
use std::collections::BTreeSet;

use super::fact::FactSet;
use super::ids::{GroupId, Id, NodeId, ResourceId};
use super::service_type::{AcceptedProtocols, ServiceType};
use crate::delegation::forwarded_tgt::TgtForwarding;
use crate::delegation::hop;

/// The maximum number of calls in one chain from a client to a final service.
pub const MAX_CHAIN_LENGTH: usize = 64;
/// The maximum number of call chains in one estate.
pub const MAX_CHAINS: usize = 5_000;

/// The clients and services of an estate, and the calls between them. The calls form no cycle, and stay
/// within [`MAX_CHAIN_LENGTH`] and [`MAX_CHAINS`].
#[derive(Debug, Clone, Default)]
pub struct CallGraph {
    /// The clients that call a service, sorted by name.
    pub clients: Vec<Caller>,
    /// The services that take part in calls, sorted by name.
    pub services: Vec<CalledService>,
    /// The calls between clients and services, sorted by origin and target.
    pub calls: Vec<Call>,
    /// The NetBIOS name of the domain, if the estate shows it.
    pub netbios_name: Option<String>,
    /// The facts that the estate states in full. All others have their defaults.
    pub stated_facts: FactSet,
    /// The lists of accounts that were read only in part, or not at all.
    pub unread_facts: FactSet,
    /// The results of checks on the computers of the calls.
    pub checks: Vec<super::logon_check::LogonCheck>,
    /// The accounts whose names do not identify them for certain.
    pub doubtful_names: Vec<(String, NameDoubt)>,
}

/// The reason why a name may stand for another account than it seems to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum NameDoubt {
    /// It is a common name (CN), and the logon name was not read.
    CommonName,
    /// It is written with a prefix or a UPN suffix that is only assumed to mean the estate's domain.
    OtherDomain,
}

/// A user who starts a chain of calls.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Caller {
    /// The name of the client in the estate.
    pub name: String,
    /// The name of the client computer.
    pub computer: String,
    /// The Windows account of the user who starts the calls.
    pub user: ProcessIdentity,
    /// Whether the user is a member of the Active Directory group Protected Users.
    pub is_protected_user: bool,
    /// The authentication settings that decide which credentials leave the client computer.
    pub credentials: hop::ClientSettings,
    /// The groups of the user that the client lists.
    pub groups: Vec<String>,
    /// The operating system of the client computer, if the estate states it.
    pub system: Option<ClientSystem>,
    /// The role with which the client moves, if its computer is a network name, as for the job of a clustered Agent.
    pub role: Option<GroupId>,
}

/// The operating system of a client computer, which decides the commands that it has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientSystem {
    /// Windows.
    Windows,
    /// Linux, or another system with MIT Kerberos.
    Linux,
}

impl ClientSystem {
    /// Each system with its keyword in estate files.
    pub const NAMED: [(&'static str, ClientSystem); 2] =
        [("windows", ClientSystem::Windows), ("linux", ClientSystem::Linux)];
}

impl Caller {
    /// Whether the client runs Linux: as stated, or because it has settings that Windows does not have
    /// (`chains:C-51`, `C-52`).
    pub fn runs_linux(&self) -> bool {
        let client = &self.credentials;
        let is_like_mit = match client.tgt_forwarding {
            TgtForwarding::Always => true,
            TgtForwarding::Never => client.first_hop == hop::FirstHop::Kerberos,
            TgtForwarding::IfTrusted => false,
        };
        self.system.map_or(is_like_mit || !client.asks_forwardable, |system| system == ClientSystem::Linux)
    }
}

/// The Windows account that a process runs under.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProcessIdentity {
    /// An Active Directory domain account.
    DomainAccount {
        /// `sAMAccountName`: the logon name of the domain account. In another domain than the estate's, it
        /// begins with the prefix of that domain, and `domain` is `None`.
        name: String,
        /// The NetBIOS name of the account's domain, if the account was written as `DOMAIN\name`.
        domain: Option<String>,
    },
    /// LocalSystem, NETWORK SERVICE or a virtual account: other computers see the computer account
    /// (`chains:C-02`).
    ComputerAccount {
        /// The account name that services on the same computer see, if the estate gives it.
        local_name: Option<String>,
    },
    /// The LocalService account, which is anonymous on the network.
    LocalService,
    /// A local user account of one computer, as written in the estate.
    LocalUser(String),
    /// A placeholder name for the account of a clustered SQL Server, where the estate gives none.
    UnknownSqlAccount(String),
}

impl ProcessIdentity {
    /// The computer account as an identity, without a local account name.
    pub const COMPUTER_ACCOUNT: ProcessIdentity = ProcessIdentity::ComputerAccount { local_name: None };

    /// Returns the Active Directory account that a process with this identity uses on `computer`; `None` if
    /// it has no such account.
    pub fn directory_account_on(&self, computer: &str) -> Option<String> {
        match self {
            ProcessIdentity::DomainAccount { name, .. } | ProcessIdentity::UnknownSqlAccount(name) => {
                Some(name.clone())
            }
            ProcessIdentity::ComputerAccount { .. } => Some(computer_account(computer)),
            ProcessIdentity::LocalService | ProcessIdentity::LocalUser(_) => None,
        }
    }
}

/// Returns the part of a host name before the first dot.
pub fn short_host_name(host: &str) -> &str {
    host.split('.').next().unwrap_or(host)
}

/// Returns the `sAMAccountName` of a computer or network name.
pub fn computer_account(host: &str) -> String {
    format!("{}$", short_host_name(host))
}

/// A service that clients or other services call. A setting that is `None` takes the default of the service's
/// type.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CalledService {
    /// The name of the service in the estate.
    pub name: String,
    /// The kind of service, such as IIS or SQL Server.
    pub service_type: ServiceType,
    /// The computer that runs the service, or the network name of its role if it is clustered.
    pub host: String,
    /// The role that the service runs in, if it is clustered.
    pub role: Option<GroupId>,
    /// The cluster resource that runs the service, if it is clustered.
    pub resource: Option<ResourceId>,
    /// Whether the service's host is an availability group listener, whose service principal names (SPNs) are
    /// not registered automatically.
    pub is_listener: bool,
    /// The name of `resource`, if the estate names a computer instead and only shows that it means a listener.
    pub inferred_resource: Option<String>,
    /// The service's account on each node, in the order of node ids. A single entry applies to every
    /// computer.
    pub identity_per_node: Vec<ProcessIdentity>,
    /// Whether the service's account is a default, because the estate gives none.
    pub identity_is_assumed: bool,
    /// The authentication protocols that the service accepts.
    pub accepted_protocols: Option<AcceptedProtocols>,
    /// The TCP port of the service.
    pub port: Option<u16>,
    /// The instance name of the service, unless it is the default instance.
    pub instance_name: Option<String>,
    /// The first part of the service principal name (SPN), such as `HTTP` or `MSSQLSvc`.
    pub service_class: String,
    /// `useKernelMode`: whether IIS authenticates callers in kernel mode.
    pub use_kernel_mode: Option<bool>,
    /// `useAppPoolCredentials`: whether IIS decrypts Kerberos tickets with the application pool's account.
    pub use_app_pool_credentials: Option<bool>,
}

impl CalledService {
    /// Returns the service's account on a node, or on its own computer if `node` is `None`.
    pub fn identity(&self, node: Option<NodeId>) -> &ProcessIdentity {
        node.and_then(|node| self.identity_per_node.get(node.index())).unwrap_or(&self.identity_per_node[0])
    }
}

/// The client or service that makes a call, as an index into the lists of a [`CallGraph`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CallOrigin {
    /// A calling client, as an index into [`CallGraph::clients`].
    Client(usize),
    /// A calling service, as an index into [`CallGraph::services`].
    Service(usize),
}

/// A connection from a client or service to a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Call {
    /// The zero-based position of the call among the `[[call]]` tables of the estate file.
    pub index_in_file: usize,
    /// The client or service that makes the call.
    pub origin: CallOrigin,
    /// The called service, as an index into [`CallGraph::services`].
    pub target_service_index: usize,
    /// The host name or address that the caller connects to; `None` is the full name of the service's host.
    pub target_host: Option<String>,
    /// The canonical DNS name, if the caller connects to an alias (CNAME).
    pub cname_target: Option<String>,
    /// The account under which the call is made; `None` is the default for the calling client or service.
    pub calling_account: Option<CallAccount>,
    /// The authentication protocol that the caller offers; `None` is the client's own setting, or Negotiate
    /// for a service.
    pub authentication: Option<Authentication>,
    /// Whether the caller includes the port in an `HTTP` service principal name (`chains:C-10`, `C-41`).
    pub include_port_in_spn: bool,
    /// Whether a browser logs on to the site by itself, if the estate says so (`chains:T-36`).
    pub automatic_logon: Option<bool>,
    /// Whether a package is started by a T-SQL job step or under EXECUTE AS (`chains:T-34`).
    pub execute_as: bool,
    /// The protocol that the call was seen to use: Kerberos or NTLM.
    pub observed_authentication: Option<Authentication>,
    /// The DNS name of the domain that was seen to issue the ticket for the call.
    pub observed_realm: Option<String>,
    /// The driver of a call to SQL Server. Any other call has the default.
    pub driver: SqlDriver,
}

/// A family of SQL Server drivers that ask for the same SPN.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum SqlDriver {
    /// Any driver that leaves the logon to Windows (`chains:Y-30`).
    #[default]
    Windows,
    /// ODBC on Linux or macOS, and so `sqlcmd` there (`chains:Y-34`).
    OdbcOnLinux,
    /// .NET on Linux or macOS, which asks for a port only if the connection string has one (`chains:Y-32`).
    SqlClientOnLinux,
    /// JDBC with `JavaKerberos`, which does not resolve the host name (`chains:Y-35`).
    Jdbc,
}

impl SqlDriver {
    /// Each driver with its keyword in estate files.
    pub const NAMED: [(&'static str, SqlDriver); 4] = [
        ("windows", SqlDriver::Windows),
        ("odbc-linux", SqlDriver::OdbcOnLinux),
        ("sqlclient-linux", SqlDriver::SqlClientOnLinux),
        ("jdbc", SqlDriver::Jdbc),
    ];

    /// Whether it tries NTLM when it gets no ticket. The others have no password for that.
    pub fn falls_back_to_ntlm(self) -> bool {
        self == SqlDriver::Windows
    }
}

/// The account under which a call is made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CallAccount {
    /// The call is made as the client's user, or as whoever called the calling service.
    OriginalCaller,
    /// The call is made under the calling service's own account.
    OwnServiceAccount,
    /// A Windows account whose password is stored or typed in.
    WindowsLogin(ProcessIdentity),
    /// A SQL Server login, which only the called service knows.
    SqlLogin(String),
}

/// The authentication protocol that a caller offers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Authentication {
    /// Kerberos authentication, with a fallback to NTLM.
    Negotiate,
    /// Kerberos authentication, without a fallback to NTLM.
    Kerberos,
    /// NTLM authentication only.
    Ntlm,
    /// CredSSP authentication, which sends the password to the service (`chains:C-45`).
    CredSsp,
}

impl Authentication {
    /// Every authentication protocol with its keyword in estate files, in variant order.
    pub const NAMED: [(&'static str, Authentication); 4] = [
        ("negotiate", Authentication::Negotiate),
        ("kerberos", Authentication::Kerberos),
        ("ntlm", Authentication::Ntlm),
        ("credssp", Authentication::CredSsp),
    ];

    /// Returns the protocol's keyword in estate files.
    pub fn name(self) -> &'static str {
        Self::NAMED[self as usize].0
    }
}

impl CallGraph {
    /// Returns the calls that a client or service makes.
    pub fn calls_from(&self, origin: CallOrigin) -> &[Call] {
        let start = self.calls.partition_point(|call| call.origin < origin);
        &self.calls[start..self.calls.partition_point(|call| call.origin <= origin)]
    }

    /// Returns one list for each clustered client or service: its own role, and the roles of all services that it
    /// calls directly or indirectly.
    pub(crate) fn roles_per_call_chain(&self) -> impl Iterator<Item = Vec<GroupId>> {
        self.clustered_parties().map(|(start, role)| {
            let mut reached = BTreeSet::new();
            let mut to_visit = vec![start];
            while let Some(origin) = to_visit.pop() {
                let targets = self.calls_from(origin).iter().map(|call| call.target_service_index);
                to_visit.extend(targets.filter(|target| reached.insert(*target)).map(CallOrigin::Service));
            }
            reached.into_iter().filter_map(|service| self.services[service].role).chain([role]).collect()
        })
    }

    /// Returns the role of each clustered client or service. A role can occur more than once.
    pub fn service_roles(&self) -> impl Iterator<Item = GroupId> {
        self.clustered_parties().map(|(_, role)| role)
    }

    fn clustered_parties(&self) -> impl Iterator<Item = (CallOrigin, GroupId)> {
        let clients = self.clients.iter().enumerate().map(|(at, one)| (CallOrigin::Client(at), one.role));
        let services = self.services.iter().enumerate().map(|(at, one)| (CallOrigin::Service(at), one.role));
        clients.chain(services).filter_map(|(party, role)| Some((party, role?)))
    }
}

impl Trusts {
    /// Derives the network identity of a service from its account, as written in an estate.
    pub fn identity_of(&self, written: &str) -> NetworkIdentity {
        let NetworkIdentity::Account(name) = NetworkIdentity::of(written) else {
            return NetworkIdentity::Machine;
        };
        let prefix = written.split_once('\\').map(|(prefix, _)| prefix);
        let domain = prefix.or_else(|| Some(written.split_once('@')?.1)).unwrap_or_default();
        NetworkIdentity::Account(self.account_in(domain.trim(), &name))
    }

    /// Returns the account of a computer or network name, in the domain that its DNS suffix shows.
    pub fn computer_account(&self, host: &str) -> String {
        self.qualify(self.position_of_host(host), &computer_account(host))
    }

    /// Returns the account that a process uses on `computer`; `None` if it has none in any domain.
    pub fn account_of(&self, identity: &ProcessIdentity, computer: &str) -> Option<String> {
        match identity {
            ProcessIdentity::ComputerAccount { .. } => Some(self.computer_account(computer)),
            _ => identity.directory_account_on(computer),
        }
    }
}
