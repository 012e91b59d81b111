//! A simulated Kerberos key distribution center (KDC). Each of its exchanges has its own module.

use super::account::Account;
use super::account_state::AccountState;
use super::directory::{Directory, SpnOwner};
use super::mode::KdcMode;
use super::policy::DomainPolicy;
use super::refusal::{KrbError, Refusal};
use super::ticket::Ticket;
use super::trust::{ONE_DOMAIN, Trusts};

/// The Kerberos key distribution center (KDC) of a domain, together with those that it refers to.
#[derive(Debug, Clone, Copy)]
pub struct Kdc<'a> {
    /// The accounts of the domain.
    pub directory: &'a Directory,
    /// The KDC implementation to simulate: Windows or a release of Samba.
    pub mode: KdcMode,
    /// The domain-wide Kerberos and NTLM settings.
    pub policy: DomainPolicy,
    /// The other domains, and the trusts with them.
    pub trusts: &'a Trusts,
}

/// The KDC's reply to a ticket request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Reply {
    /// The KDC issued a ticket.
    Ticket {
        /// The issued ticket.
        ticket: Ticket,
        /// The ids of the documented delegation rules that decided the Kerberos ticket's flags.
        rules: Vec<&'static str>,
    },
    /// The KDC refused the request.
    Refused(Refusal),
}

impl Reply {
    pub(super) fn from_ticket(ticket: Ticket, rules: &[&'static str]) -> Reply {
        Reply::Ticket { ticket, rules: rules.to_vec() }
    }
}

impl From<Refusal> for Reply {
    fn from(refusal: Refusal) -> Reply {
        Reply::Refused(refusal)
    }
}

impl<'a> Kdc<'a> {
    /// Creates a KDC with the default domain policy.
    pub fn new(directory: &'a Directory, mode: KdcMode) -> Self {
        Kdc { directory, mode, policy: DomainPolicy::default(), trusts: &ONE_DOMAIN }
    }

    /// Looks up the account that owns the SPN `name`, or returns the KDC's refusal.
    pub fn service(self, name: &str) -> Result<&'a Account, Refusal> {
        Self::require_one_owner(self.directory.owner(name, self.mode))
    }

    /// Looks up the account to which a request of `requester` for an SPN is referred.
    pub(crate) fn service_for(self, requester: &str, spn: &str) -> Result<&'a Account, Refusal> {
        let owner = Self::require_one_owner(self.owner_for(requester, spn))?;
        // No source says whether Windows does this too.
        if self.mode.is_samba() && owner.states.contains(&AccountState::LockedOut) {
            let why = "the account that has the SPN is locked out";
            return Err(Refusal::kerberos(KrbError::KDC_ERR_SERVICE_REVOKED, why, &["chains:Y-13"]));
        }
        Ok(owner)
    }

    fn require_one_owner(owner: SpnOwner<'a>) -> Result<&'a Account, Refusal> {
        let unknown = |why, rules| Err(Refusal::kerberos(KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN, why, rules));
        match owner {
            SpnOwner::One(account) | SpnOwner::ByHost(account) => Ok(account),
            SpnOwner::Nobody => {
                unknown("the SPN is not registered for any account", &["delegation:D-30", "delegation:D-31"])
            }
            SpnOwner::Several => {
                unknown("the SPN is registered for more than one account", &["delegation:D-33"])
            }
        }
    }

    /// Whether tickets *to* a service account may be forwardable. Samba withholds the flag if that account is
    /// sensitive. [MS-SFU] mentions only the client, and Windows' behavior is unknown (`delegation:D-65`).
    pub(crate) fn allows_forwardable_tickets_to(self, service: &Account) -> bool {
        !(self.mode.is_samba() && service.is_sensitive())
    }
}
