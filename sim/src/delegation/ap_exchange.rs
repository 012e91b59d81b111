//! The AP exchange: a service opens a ticket with a key it holds (RFC 4120 3.2).

use super::refusal::{KrbError, Refusal};
use super::ticket::Ticket;

/// The result of presenting a ticket to a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ApReply {
    /// The key of this account decrypts the ticket.
    OpenedWith(String),
    /// No key of the service decrypts the ticket, because the SPN is on another account (`delegation:D-32`).
    Refused(Refusal),
}

/// Presents a ticket to a service that holds the keys of the accounts in `keys`. A cluster node holds its own
/// key and those of the network names that are online on it (`delegation:D-36`).
pub(crate) fn ap_exchange(ticket: &Ticket, keys: &[String]) -> ApReply {
    match keys.iter().find(|key| ticket.is_issued_for(key)) {
        Some(key) => ApReply::OpenedWith(key.clone()),
        None => ApReply::Refused(Refusal::kerberos(
            KrbError::KRB_AP_ERR_MODIFIED,
            "the service cannot decrypt the ticket because its SPN belongs to another account",
            &["delegation:D-32"],
        )),
    }
}
