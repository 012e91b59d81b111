//! Unconstrained delegation: the client has its TGT forwarded and hands it to the front service (`delegation:D-04`).

use super::hop::{Client, ImpersonationLevel};
use super::kdc::{Kdc, Reply};
use super::refusal::{KrbError, Refusal};
use super::ticket::{Target, Ticket, TicketFlags};

/// The services to which a client program sends its TGT.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Forwarding {
    /// Those whose account is trusted for delegation, as Windows does.
    IfTrusted,
    /// None, like Edge without a policy and some client libraries (`chains:C-14`, `C-54`).
    Never,
    /// All, like MIT Kerberos when it is told to delegate (`chains:C-52`).
    Always,
}

impl Forwarding {
    /// The words of an estate, in the order of the variants.
    pub const NAMED: [(&'static str, Forwarding); 3] =
        [("if-trusted", Forwarding::IfTrusted), ("never", Forwarding::Never), ("always", Forwarding::Always)];

    /// Its word in an estate.
    pub fn name(self) -> &'static str {
        Self::NAMED[self as usize].0
    }
}

/// Why a client does not send a forwarded TGT along.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Withheld {
    /// The ticket does not say ok-as-delegate: the account that owns the SPN is not trusted for delegation.
    NotOkAsDelegate,
    /// The client's TGT cannot be forwarded.
    NotForwardable,
    /// The client program asks for less than level delegate.
    LevelBelowDelegate,
    /// Credential Guard keeps the TGT in.
    CredentialGuard,
    /// The client program never forwards a TGT.
    NeverForwards,
}

impl Withheld {
    /// The reason why `client` keeps `tgt` when it presents `ticket`; `None` if it sends the TGT along.
    pub fn of(client: &Client, tgt: &Ticket, ticket: &Ticket) -> Option<Withheld> {
        if !ticket.flags.ok_as_delegate && client.forwarding != Forwarding::Always {
            Some(Withheld::NotOkAsDelegate)
        } else if !tgt.flags.forwardable {
            Some(Withheld::NotForwardable)
        } else if client.forwarding == Forwarding::Never {
            Some(Withheld::NeverForwards)
        } else if client.level < ImpersonationLevel::Delegate {
            Some(Withheld::LevelBelowDelegate)
        } else {
            client.credential_guard.then_some(Withheld::CredentialGuard)
        }
    }

    /// The rules behind it.
    pub fn rules(self) -> &'static [&'static str] {
        match self {
            Withheld::NotOkAsDelegate => &["delegation:D-04", "delegation:D-08"],
            Withheld::NotForwardable => &["delegation:D-05"],
            Withheld::LevelBelowDelegate => &["delegation:D-50", "delegation:D-51"],
            Withheld::CredentialGuard => &["delegation:D-62"],
            Withheld::NeverForwards => &["chains:C-14", "chains:C-54"],
        }
    }
}

impl Kdc<'_> {
    /// The client asks for a forwarded TGT.
    pub fn forwarded_tgt(self, tgt: &Ticket) -> Reply {
        if !tgt.flags.forwardable {
            let why = "the user's TGT is not forwardable";
            let rules = &["delegation:D-05", "delegation:D-06"];
            return Refusal::kerberos(KrbError::KDC_ERR_BADOPTION, why, rules).into();
        }
        // The ticket-granting service is a domain controller's, and those are trusted for delegation.
        let flags = TicketFlags {
            forwardable: true,
            forwarded: true,
            initial: false,
            pre_authent: true,
            ok_as_delegate: true,
        };
        let ticket = Ticket {
            client: tgt.client.clone(),
            service: "krbtgt".to_owned(),
            target: Target::Krbtgt,
            flags,
        };
        Reply::ticket(ticket, &["delegation:D-04"])
    }
}
