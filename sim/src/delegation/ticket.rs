//! Kerberos tickets, reduced to the fields that can cause a refusal.

/// The flags of a Kerberos ticket that affect delegation (RFC 4120 2.1, 5.3).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
#[allow(missing_docs, reason = "the names are the RFC's")]
pub struct TicketFlags {
    pub forwardable: bool,
    pub forwarded: bool,
    pub initial: bool,
    pub pre_authent: bool,
    pub ok_as_delegate: bool,
}

impl TicketFlags {
    /// Returns the names of the flags that are set, in bit order.
    pub fn names(self) -> Vec<&'static str> {
        let all = [
            ("forwardable", self.forwardable),
            ("forwarded", self.forwarded),
            ("initial", self.initial),
            ("pre-authent", self.pre_authent),
            ("ok-as-delegate", self.ok_as_delegate),
        ];
        all.iter().filter(|(_, set)| *set).map(|(name, _)| *name).collect()
    }
}

/// The owner of the key that encrypts a ticket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TicketTarget {
    /// The ticket is a TGT, encrypted for the ticket-granting service.
    Krbtgt,
    /// The ticket is encrypted for this account, which owns the SPN.
    Account(String),
}

/// A Kerberos ticket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ticket {
    /// The account that the ticket identifies.
    pub client: String,
    /// The service name (SPN) for which the ticket was requested.
    pub service: String,
    /// The owner of the key that decrypts the ticket.
    pub target: TicketTarget,
    /// The flags that the KDC set.
    pub flags: TicketFlags,
}

impl Ticket {
    /// Whether the ticket is encrypted with the key of this account.
    pub(crate) fn is_issued_for(&self, account: &str) -> bool {
        matches!(&self.target, TicketTarget::Account(owner) if owner.eq_ignore_ascii_case(account))
    }
}
