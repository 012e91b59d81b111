//! A key distribution center: a directory, and whose rules are applied to it. Each exchange has its own module.

use super::account::Account;
use super::directory::{Directory, Owner};
use super::mode::Mode;
use super::policy::DomainPolicy;
use super::refusal::{KrbError, Refusal};
use super::ticket::Ticket;

/// The KDC of a domain.
#[derive(Debug, Clone, Copy)]
pub struct Kdc<'a> {
    /// The accounts of the domain.
    pub directory: &'a Directory,
    /// The implementation to simulate.
    pub mode: Mode,
    /// The domain-wide settings.
    pub policy: DomainPolicy,
}

/// The answer of an exchange.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reply {
    /// A ticket.
    Ticket {
        /// The issued ticket.
        ticket: Ticket,
        /// The rules that gave it these flags.
        rules: Vec<&'static str>,
    },
    /// A refusal.
    Refused(Refusal),
}

impl Reply {
    pub(super) fn ticket(ticket: Ticket, rules: &[&'static str]) -> Reply {
        Reply::Ticket { ticket, rules: rules.to_vec() }
    }
}

impl From<Refusal> for Reply {
    fn from(refusal: Refusal) -> Reply {
        Reply::Refused(refusal)
    }
}

impl<'a> Kdc<'a> {
    /// A KDC with the default policy.
    pub fn new(directory: &'a Directory, mode: Mode) -> Self {
        Kdc { directory, mode, policy: DomainPolicy::default() }
    }

    /// The account that a ticket for `name` is issued for.
    pub fn service(self, name: &str) -> Result<&'a Account, Refusal> {
        let unknown = |why, rules| Err(Refusal::kerberos(KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN, why, rules));
        match self.directory.owner(name, self.mode) {
            Owner::One(account) | Owner::ByHost(account) => Ok(account),
            Owner::Nobody => {
                unknown("the SPN is not registered for any account", &["delegation:D-30", "delegation:D-31"])
            }
            Owner::Several => {
                unknown("the SPN is registered for more than one account", &["delegation:D-33"])
            }
        }
    }

    /// Whether tickets *to* this account may be forwardable. Samba withholds the flag when the service itself is
    /// sensitive; [MS-SFU] speaks of the client only, and Windows' practice is not established (`delegation:D-65`).
    pub fn lets_tickets_to_be_forwardable(self, service: &Account) -> bool {
        !(self.mode.is_samba() && service.is_sensitive())
    }
}
