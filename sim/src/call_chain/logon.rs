//! The state that travels along a chain: who is logged on at a service, and which credentials the service
//! holds.

use super::across::SessionDoubts;
use super::fault::MissingTicketReason;
use super::outcome::ChainVerdict;
use super::route::CallRoute;
use crate::delegation::forwarded_tgt::TgtWithheldReason;
use crate::delegation::hop;
use crate::delegation::ntlm::ANONYMOUS_LOGON;
use crate::delegation::ticket::Ticket;
use crate::model::call::ProcessIdentity;

/// A logon session on a client or at a service.
#[derive(Debug, Clone)]
pub(super) struct Logon {
    pub(super) principal: Principal,
    pub(super) credential: SessionCredential,
    /// Whether the service may impersonate the user. It may not if the client allows only identification
    /// (`delegation:D-52`).
    pub(super) may_impersonate: bool,
    pub(super) doubts: SessionDoubts,
}

/// The account of a logon session.
#[derive(Debug, Clone)]
pub(super) struct Principal {
    /// The overall result that the call chain has if its last service sees this account, such as "as the
    /// user".
    pub(super) verdict_at_last_service: ChainVerdict,
    pub(super) account: PrincipalAccount,
    /// The account name that other computers see.
    pub(super) name: String,
    /// The account name that services on the same computer see, if it differs from the name on the network.
    pub(super) local_name: Option<String>,
}

/// The kind of account behind a logon session, which decides who can authenticate it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum PrincipalAccount {
    /// A domain account with this `sAMAccountName`.
    Domain(String),
    /// A SQL login, which the called SQL Server authenticates itself.
    SqlLogin,
    /// A local user, which only its own computer can authenticate.
    LocalUser,
    /// The LocalService account, which has no credentials on the network.
    LocalService,
}

/// The credentials that a logon session holds for further calls.
#[derive(Debug, Clone)]
pub(super) enum SessionCredential {
    /// The password or key of the account, with the settings of the program that uses it.
    Password(hop::ClientSettings),
    /// A ticket-granting ticket (TGT) that the caller forwarded.
    ForwardedTgt(Ticket),
    /// The caller's ticket for this service, and the reason why no TGT came with it.
    ServiceTicket(Ticket, Option<TgtWithheldReason>),
    /// The logon session has no credentials that a domain controller accepts, for the given reason.
    Unusable(MissingTicketReason),
}

impl Logon {
    /// Creates the logon session of a process that has its own credentials.
    pub(super) fn with_password(principal: Principal) -> Logon {
        let account = match &principal.account {
            PrincipalAccount::Domain(account) => account.as_str(),
            _ => "",
        };
        Logon {
            credential: SessionCredential::Password(hop::ClientSettings::new(account)),
            principal,
            may_impersonate: true,
            doubts: SessionDoubts::default(),
        }
    }

    /// Creates the logon session of the same account at the next service, which holds `credential`.
    pub(super) fn at_next_service(&self, credential: SessionCredential) -> Logon {
        let may_impersonate = match &self.credential {
            SessionCredential::Password(client) => client.level >= hop::ImpersonationLevel::Impersonate,
            _ => true,
        };
        Logon {
            principal: Principal { local_name: None, ..self.principal.clone() },
            credential,
            may_impersonate,
            doubts: self.doubts,
        }
    }
}

impl Principal {
    /// Creates the principal of a process that runs as `identity` on `computer`.
    pub(super) fn from_identity(
        route: &CallRoute,
        identity: &ProcessIdentity,
        computer: &str,
        verdict: ChainVerdict,
    ) -> Principal {
        let in_domain =
            |name: &str| (PrincipalAccount::Domain(name.to_owned()), route.qualified_account_name(name));
        let (account, name) = match identity {
            ProcessIdentity::DomainAccount { name, domain: Some(domain) } => {
                (PrincipalAccount::Domain(name.clone()), format!(r"{domain}\{name}"))
            }
            ProcessIdentity::DomainAccount { name, domain: None } => in_domain(name),
            ProcessIdentity::UnknownSqlAccount(name) => {
                (PrincipalAccount::Domain(name.clone()), name.clone())
            }
            ProcessIdentity::ComputerAccount { .. } => in_domain(&route.trusts.computer_account(computer)),
            ProcessIdentity::LocalService => (PrincipalAccount::LocalService, ANONYMOUS_LOGON.to_owned()),
            ProcessIdentity::LocalUser(name) => (PrincipalAccount::LocalUser, name.clone()),
        };
        let local_name = match identity {
            ProcessIdentity::ComputerAccount { local_name } => local_name.clone(),
            ProcessIdentity::LocalService => Some(r"NT AUTHORITY\LOCAL SERVICE".to_owned()),
            _ => None,
        };
        Principal { verdict_at_last_service: verdict, account, name, local_name }
    }

    pub(super) fn sql_login(name: &str) -> Principal {
        let (verdict, account) = (ChainVerdict::AsStoredLogin, PrincipalAccount::SqlLogin);
        Principal { verdict_at_last_service: verdict, account, name: name.to_owned(), local_name: None }
    }
}
