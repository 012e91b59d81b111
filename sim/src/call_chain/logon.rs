//! The state that travels along a chain: who is logged on at a service, and which credentials the service
//! holds.

use super::fault::MissingTicket;
use super::outcome::ChainVerdict;
use super::route::Route;
use crate::delegation::forwarded_tgt::Withheld;
use crate::delegation::hop;
use crate::delegation::ntlm::ANONYMOUS_LOGON;
use crate::delegation::ticket::Ticket;
use crate::model::call::{Identity, computer_account};

/// A logon session on a client or at a service.
#[derive(Debug, Clone)]
pub(super) struct Logon {
    pub(super) principal: Principal,
    pub(super) credential: Credential,
    /// False if the client allows only identification (`delegation:D-52`).
    pub(super) may_impersonate: bool,
}

/// The account of a logon session.
#[derive(Debug, Clone)]
pub(super) struct Principal {
    /// The verdict if this account arrives at the end.
    pub(super) verdict: ChainVerdict,
    pub(super) account: PrincipalAccount,
    /// The name that other computers see.
    pub(super) name: String,
    /// The name that services on the same computer see, if it differs.
    pub(super) local_name: Option<String>,
}

/// The authority that can authenticate a principal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum PrincipalAccount {
    /// The domain, under this `sAMAccountName`.
    Domain(String),
    /// The called service itself.
    SqlLogin,
    /// Only the computer that has the account.
    LocalUser,
    /// None: LocalService has no credentials for the network.
    LocalService,
}

/// The credentials that a logon session holds for further calls.
#[derive(Debug, Clone)]
pub(super) enum Credential {
    /// The password or key of the account, with the settings of the program that uses it.
    Password(hop::Client),
    /// A TGT that the caller sent along.
    ForwardedTgt(Ticket),
    /// The caller's ticket for this service, and the reason why no TGT came with it.
    ServiceTicket(Ticket, Option<Withheld>),
    /// Nothing that a domain controller accepts.
    Nothing(MissingTicket),
}

impl Logon {
    /// The session of a process that has its own credentials.
    pub(super) fn with_password(principal: Principal) -> Logon {
        let account = match &principal.account {
            PrincipalAccount::Domain(account) => account.as_str(),
            _ => "",
        };
        Logon {
            credential: Credential::Password(hop::Client::new(account)),
            principal,
            may_impersonate: true,
        }
    }

    /// The session of the same principal at the next service.
    pub(super) fn holding(&self, credential: Credential) -> Logon {
        let may_impersonate = match &self.credential {
            Credential::Password(client) => client.level >= hop::ImpersonationLevel::Impersonate,
            _ => true,
        };
        Logon {
            principal: Principal { local_name: None, ..self.principal.clone() },
            credential,
            may_impersonate,
        }
    }
}

impl Principal {
    /// The principal of a process on `computer`.
    pub(super) fn of(route: &Route, identity: &Identity, computer: &str, verdict: ChainVerdict) -> Principal {
        let in_domain = |name: &str| (PrincipalAccount::Domain(name.to_owned()), route.qualified(name));
        let (account, name) = match identity {
            Identity::Domain { name, domain: Some(domain) } => {
                (PrincipalAccount::Domain(name.clone()), format!(r"{domain}\{name}"))
            }
            Identity::Domain { name, domain: None } => in_domain(name),
            Identity::NotStated(name) => (PrincipalAccount::Domain(name.clone()), name.clone()),
            Identity::Computer { .. } => in_domain(&computer_account(computer)),
            Identity::LocalService => (PrincipalAccount::LocalService, ANONYMOUS_LOGON.to_owned()),
            Identity::Local(name) => (PrincipalAccount::LocalUser, name.clone()),
        };
        let local_name = match identity {
            Identity::Computer { local_name } => local_name.clone(),
            Identity::LocalService => Some(r"NT AUTHORITY\LOCAL SERVICE".to_owned()),
            _ => None,
        };
        Principal { verdict, account, name, local_name }
    }

    pub(super) fn sql_login(name: &str) -> Principal {
        let (verdict, account) = (ChainVerdict::AsStoredLogin, PrincipalAccount::SqlLogin);
        Principal { verdict, account, name: name.to_owned(), local_name: None }
    }
}
