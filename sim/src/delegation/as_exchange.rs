//! The Kerberos AS exchange, in which a client logs on and gets its ticket-granting ticket (TGT; RFC 4120
//! 3.1).

use super::account::Account;
use super::kdc::{Kdc, Reply};
use super::refusal::{KrbError, Refusal};
use super::ticket::{Ticket, TicketFlags, TicketTarget};

/// Whether a ticket-granting ticket (TGT) is forwardable and, if not, why.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TgtForwardability {
    /// The TGT is forwardable.
    Yes,
    /// The client did not request a forwardable TGT.
    NotAsked,
    /// The client's account is marked "sensitive and cannot be delegated".
    Sensitive,
    /// The client's account is in the Protected Users group.
    Protected,
}

impl TgtForwardability {
    /// Returns the ids of the rules that decide whether the TGT is forwardable.
    pub(crate) fn rules(self) -> &'static [&'static str] {
        match self {
            TgtForwardability::Yes | TgtForwardability::NotAsked => &["delegation:D-05"],
            TgtForwardability::Sensitive => &["delegation:D-05", "delegation:D-60"],
            TgtForwardability::Protected => &["delegation:D-05", "delegation:D-64"],
        }
    }
}

/// Decides whether a TGT is forwardable (`delegation:D-05`). The domain is assumed to be at functional level
/// 2012 R2 or later, which Windows needs to enforce Protected Users. Samba always enforces it.
pub(crate) fn forwardable(client: &Account, asks: bool) -> TgtForwardability {
    match (asks, client.is_sensitive(), client.protected) {
        (false, ..) => TgtForwardability::NotAsked,
        (true, true, _) => TgtForwardability::Sensitive,
        (true, false, true) => TgtForwardability::Protected,
        (true, false, false) => TgtForwardability::Yes,
    }
}

impl Kdc<'_> {
    /// Answers a client's request for a ticket-granting ticket (TGT).
    pub(crate) fn as_exchange(self, client: &str, asks_forwardable: bool) -> Reply {
        let Some(account) = self.directory.account(client) else {
            let why = "no account has this name";
            return Refusal::kerberos(KrbError::KDC_ERR_C_PRINCIPAL_UNKNOWN, why, &["delegation:D-14"])
                .into();
        };
        if let Some(state) = account.blocking_states().next() {
            return state.logon_refusal(self.mode).into();
        }
        if let Err(refusal) = self.check_client_has_allowed_key(account) {
            return refusal.into();
        }
        let decision = forwardable(account, asks_forwardable);
        let flags = TicketFlags {
            forwardable: decision == TgtForwardability::Yes,
            initial: true,
            pre_authent: true,
            ..TicketFlags::default()
        };
        let ticket = Ticket {
            client: account.name.clone(),
            service: "krbtgt".to_owned(),
            target: TicketTarget::Krbtgt,
            flags,
        };
        Reply::from_ticket(ticket, decision.rules())
    }
}
