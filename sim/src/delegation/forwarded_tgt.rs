//! Unconstrained delegation, in which the client sends a copy of its ticket-granting ticket (TGT) to the
//! middle service (`delegation:D-04`).

use super::hop::{ClientSettings, ImpersonationLevel};
use super::kdc::{Kdc, Reply};
use super::refusal::{KrbError, Refusal};
use super::ticket::{Ticket, TicketFlags, TicketTarget};

/// The services to which a client program sends its TGT.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TgtForwarding {
    /// The client sends its TGT to services that are trusted for delegation, as Windows does.
    IfTrusted,
    /// The client never sends its TGT, like Edge without a policy and some client libraries (`chains:C-14`,
    /// `C-54`).
    Never,
    /// The client sends its TGT to every service, like MIT Kerberos when it is told to delegate
    /// (`chains:C-52`).
    Always,
}

impl TgtForwarding {
    /// Each setting for forwarding the client's TGT, with its keyword in estate files, in declaration order.
    pub const NAMED: [(&'static str, TgtForwarding); 3] = [
        ("if-trusted", TgtForwarding::IfTrusted),
        ("never", TgtForwarding::Never),
        ("always", TgtForwarding::Always),
    ];

    /// Returns the keyword in estate files for this setting of TGT forwarding.
    pub fn name(self) -> &'static str {
        Self::NAMED[self as usize].0
    }
}

/// The reason why a client does not forward its ticket-granting ticket (TGT) to a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TgtWithheldReason {
    /// The service ticket lacks the flag ok-as-delegate, because the owner of the SPN is not trusted for
    /// delegation.
    NotOkAsDelegate,
    /// The client's TGT cannot be forwarded.
    NotForwardable,
    /// The client program requests an impersonation level below Delegate.
    LevelBelowDelegate,
    /// Credential Guard prevents the client from forwarding its TGT.
    CredentialGuard,
    /// The client program never forwards a TGT.
    NeverForwards,
    /// The ticket lost the flag ok-as-delegate on its way over a trust between forests.
    StopsAtTrust,
}

impl TgtWithheldReason {
    /// Returns the reason why `client` keeps `tgt` when it presents `ticket`; `None` if it forwards the TGT.
    pub fn for_request(client: &ClientSettings, tgt: &Ticket, ticket: &Ticket) -> Option<TgtWithheldReason> {
        if !ticket.flags.ok_as_delegate && client.tgt_forwarding != TgtForwarding::Always {
            Some(TgtWithheldReason::NotOkAsDelegate)
        } else if !tgt.flags.forwardable {
            Some(TgtWithheldReason::NotForwardable)
        } else if client.tgt_forwarding == TgtForwarding::Never {
            Some(TgtWithheldReason::NeverForwards)
        } else if client.level < ImpersonationLevel::Delegate {
            Some(TgtWithheldReason::LevelBelowDelegate)
        } else {
            client.credential_guard.then_some(TgtWithheldReason::CredentialGuard)
        }
    }

    /// Returns the ids of the rules that keep the client from forwarding its TGT.
    pub fn rules(self) -> &'static [&'static str] {
        match self {
            TgtWithheldReason::NotOkAsDelegate => &["delegation:D-04", "delegation:D-08"],
            TgtWithheldReason::NotForwardable => &["delegation:D-05"],
            TgtWithheldReason::LevelBelowDelegate => &["delegation:D-50", "delegation:D-51"],
            TgtWithheldReason::CredentialGuard => &["delegation:D-62"],
            TgtWithheldReason::NeverForwards => &["chains:C-14", "chains:C-54"],
            TgtWithheldReason::StopsAtTrust => &["chains:T-11"],
        }
    }
}

impl Kdc<'_> {
    /// Answers a client's request for a copy of its TGT to forward to a service.
    pub(crate) fn forwarded_tgt(self, tgt: &Ticket) -> Reply {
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
            target: TicketTarget::Krbtgt,
            flags,
        };
        Reply::from_ticket(ticket, &["delegation:D-04"])
    }
}
