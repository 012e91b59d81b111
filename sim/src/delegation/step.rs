//! The record of each Kerberos, NTLM or DCOM exchange in a simulated double hop.

use super::refusal::Refusal;
use super::ticket::Ticket;

/// The kind of protocol exchange in a double hop (client to middle service to target). In the variant names,
/// `Front` is the middle service, and `Back` is the target.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum StepKind {
    /// DCOM checks whether the client may use the service.
    ClientDcom,
    /// The client requests its ticket-granting ticket (TGT).
    ClientAs,
    /// The client requests a ticket to the middle service.
    ClientTgs,
    /// The middle service decrypts the client's ticket.
    FrontAccept,
    /// The client logs on to the middle service with NTLM.
    ClientNtlm,
    /// The middle service impersonates the client.
    FrontImpersonate,
    /// The middle service connects to a target on the same computer.
    BackLocal,
    /// The client requests a copy of its TGT to forward.
    ClientForward,
    /// The middle service requests a ticket to the target with the forwarded TGT.
    ForwardedTgs,
    /// The middle service requests its own TGT.
    FrontAs,
    /// The middle service requests a ticket to the target in its own name.
    FrontTgs,
    /// The middle service requests a ticket to itself in the user's name.
    S4u2Self,
    /// The middle service requests a ticket to the target in the user's name.
    S4u2Proxy,
    /// The target service decrypts the ticket.
    BackAccept,
    /// The middle service falls back to NTLM.
    BackNtlm,
}

impl StepKind {
    /// Every kind of protocol exchange in a double hop, in the order in which they can occur.
    pub const ALL: [StepKind; 15] = [
        StepKind::ClientDcom,
        StepKind::ClientAs,
        StepKind::ClientTgs,
        StepKind::FrontAccept,
        StepKind::ClientNtlm,
        StepKind::FrontImpersonate,
        StepKind::BackLocal,
        StepKind::ClientForward,
        StepKind::ForwardedTgs,
        StepKind::FrontAs,
        StepKind::FrontTgs,
        StepKind::S4u2Self,
        StepKind::S4u2Proxy,
        StepKind::BackAccept,
        StepKind::BackNtlm,
    ];

    /// Returns the name of this kind of protocol exchange in files and outputs.
    pub fn name(self) -> &'static str {
        match self {
            StepKind::ClientDcom => "client-dcom",
            StepKind::ClientAs => "client-as",
            StepKind::ClientTgs => "client-tgs",
            StepKind::FrontAccept => "front-accept",
            StepKind::ClientNtlm => "client-ntlm",
            StepKind::FrontImpersonate => "front-impersonate",
            StepKind::BackLocal => "back-local",
            StepKind::ClientForward => "client-forward",
            StepKind::ForwardedTgs => "forwarded-tgs",
            StepKind::FrontAs => "front-as",
            StepKind::FrontTgs => "front-tgs",
            StepKind::S4u2Self => "s4u2self",
            StepKind::S4u2Proxy => "s4u2proxy",
            StepKind::BackAccept => "back-accept",
            StepKind::BackNtlm => "back-ntlm",
        }
    }

    /// Returns the protocol's term for the exchange, such as `AS-REQ`.
    pub fn exchange(self) -> &'static str {
        match self {
            StepKind::ClientDcom => "DCOM activation",
            StepKind::FrontImpersonate => "impersonation",
            StepKind::ClientAs | StepKind::FrontAs => "AS-REQ",
            StepKind::ClientTgs | StepKind::FrontTgs | StepKind::ForwardedTgs => "TGS-REQ",
            StepKind::ClientForward => "TGS-REQ for a forwarded TGT",
            StepKind::S4u2Self => "TGS-REQ, S4U2Self",
            StepKind::S4u2Proxy => "TGS-REQ, S4U2Proxy",
            StepKind::FrontAccept | StepKind::BackAccept => "AP-REQ",
            StepKind::ClientNtlm | StepKind::BackNtlm => "NTLM logon",
            StepKind::BackLocal => "local connection",
        }
    }

    /// Returns the protocol, such as Kerberos or NTLM, that this kind of exchange uses.
    pub fn protocol(self) -> Protocol {
        match self {
            StepKind::ClientDcom | StepKind::FrontImpersonate => Protocol::Dcom,
            StepKind::ClientNtlm | StepKind::BackNtlm => Protocol::Ntlm,
            StepKind::BackLocal => Protocol::Local,
            _ => Protocol::Kerberos,
        }
    }
}

/// The protocol of one exchange in a double hop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the words say it")]
pub enum Protocol {
    Kerberos,
    Ntlm,
    Dcom,
    Local,
}

impl Protocol {
    /// Returns the protocol's name in outputs.
    pub fn name(self) -> &'static str {
        match self {
            Protocol::Kerberos => "kerberos",
            Protocol::Ntlm => "ntlm",
            Protocol::Dcom => "dcom",
            Protocol::Local => "local",
        }
    }
}

/// The result of one Kerberos, NTLM or DCOM exchange.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StepResult {
    /// The KDC issued a ticket.
    Ticket(Ticket),
    /// The exchange succeeded without issuing a Kerberos ticket.
    Accepted,
    /// The Kerberos, NTLM or DCOM exchange was refused.
    Refused(Refusal),
}

/// One Kerberos, NTLM or DCOM exchange in a simulated hop.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HopStep {
    /// The kind of Kerberos, NTLM or DCOM exchange.
    pub kind: StepKind,
    /// The account that sends the request.
    pub from: String,
    /// The recipient of the request: `krbtgt` for the KDC, an SPN or an account.
    pub to: String,
    /// The account in whose name the request is made.
    pub acting_as: String,
    /// The result of the exchange: a ticket, an acceptance or a refusal.
    pub result: StepResult,
    /// The ids of the documented delegation rules that decided this exchange; never empty.
    pub rules: Vec<&'static str>,
}

impl HopStep {
    /// Whether the Kerberos, NTLM or DCOM exchange succeeded.
    pub fn is_allowed(&self) -> bool {
        self.refusal().is_none()
    }

    /// Returns the error and its reason, if the exchange was refused.
    pub fn refusal(&self) -> Option<&Refusal> {
        match &self.result {
            StepResult::Refused(refusal) => Some(refusal),
            _ => None,
        }
    }

    /// Returns the Kerberos ticket that the exchange obtained, if any.
    pub fn ticket(&self) -> Option<&Ticket> {
        match &self.result {
            StepResult::Ticket(ticket) => Some(ticket),
            _ => None,
        }
    }
}
