//! The record of each exchange in a simulated hop.

use super::refusal::Refusal;
use super::ticket::Ticket;

/// A step, named after who does what.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum StepKind {
    /// DCOM lets the client in, or not.
    ClientDcom,
    /// The client gets its TGT.
    ClientAs,
    /// The client gets a ticket to the front service.
    ClientTgs,
    /// The front service opens it.
    FrontAccept,
    /// The client comes by NTLM instead.
    ClientNtlm,
    /// The front service takes on the client's identity.
    FrontImpersonate,
    /// The connection stays on the machine.
    BackLocal,
    /// The client has its TGT forwarded.
    ClientForward,
    /// The front service asks for a ticket with the forwarded TGT.
    ForwardedTgs,
    /// The front service gets its own TGT.
    FrontAs,
    /// The front service asks for a ticket to the back service in its own name.
    FrontTgs,
    /// The front service asks for a ticket to itself in the user's name.
    S4u2Self,
    /// The front service asks for a ticket to the back service in the user's name.
    S4u2Proxy,
    /// The back service opens the ticket.
    BackAccept,
    /// The middle service falls back to NTLM.
    BackNtlm,
}

impl StepKind {
    /// Every kind, in the order in which they can occur.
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

    /// The name that files and outputs use.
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

    /// The kind of that name.
    pub fn named(name: &str) -> Option<StepKind> {
        StepKind::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// The exchange, as the protocol calls it.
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

    /// The protocol that the step uses.
    pub fn protocol(self) -> Protocol {
        match self {
            StepKind::ClientDcom | StepKind::FrontImpersonate => Protocol::Dcom,
            StepKind::ClientNtlm | StepKind::BackNtlm => Protocol::Ntlm,
            StepKind::BackLocal => Protocol::Local,
            _ => Protocol::Kerberos,
        }
    }
}

/// The protocol of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the words say it")]
pub enum Protocol {
    Kerberos,
    Ntlm,
    Dcom,
    Local,
}

impl Protocol {
    /// The name that outputs use.
    pub fn name(self) -> &'static str {
        match self {
            Protocol::Kerberos => "kerberos",
            Protocol::Ntlm => "ntlm",
            Protocol::Dcom => "dcom",
            Protocol::Local => "local",
        }
    }
}

/// The result of a step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StepResult {
    /// The KDC issued a ticket.
    Ticket(Ticket),
    /// The step succeeded without issuing a ticket.
    Accepted,
    /// The step was refused.
    Refused(Refusal),
}

/// A step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HopStep {
    /// The kind of exchange.
    pub kind: StepKind,
    /// The account that sends the request.
    pub from: String,
    /// The recipient: `krbtgt` for the KDC, an SPN or an account.
    pub to: String,
    /// The account in whose name the request is made.
    pub acting_as: String,
    /// The ticket, acceptance or refusal.
    pub result: StepResult,
    /// The rules that decided, with their sheet; never empty.
    pub rules: Vec<&'static str>,
}

impl HopStep {
    /// Whether it went well.
    pub fn is_allowed(&self) -> bool {
        self.refusal().is_none()
    }

    /// The refusal, if the step failed.
    pub fn refusal(&self) -> Option<&Refusal> {
        match &self.result {
            StepResult::Refused(refusal) => Some(refusal),
            _ => None,
        }
    }

    /// The ticket it gave.
    pub fn ticket(&self) -> Option<&Ticket> {
        match &self.result {
            StepResult::Ticket(ticket) => Some(ticket),
            _ => None,
        }
    }
}

/// [`HopStep`].
#[deprecated(note = "renamed: `HopStep`")]
pub type Step = HopStep;
