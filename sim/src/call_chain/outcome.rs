//! The result of following one chain.

use super::assumption::ChainAssumption;
use super::fault::Cause;
use crate::delegation::hop::Mechanism;
use crate::delegation::step::HopStep;

/// The account that arrives at the end of a chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChainVerdict {
    /// The client's user.
    AsUser,
    /// The account or the computer of a service of the chain.
    AsService,
    /// A login that is stored somewhere in the chain.
    AsStoredLogin,
    /// No source settles it, or a fact is missing.
    Unknown,
    /// ANONYMOUS LOGON.
    Anonymous,
    /// Nobody.
    Refused,
}

impl ChainVerdict {
    /// Its name in outputs.
    pub fn name(self) -> &'static str {
        match self {
            ChainVerdict::AsUser => "as-user",
            ChainVerdict::AsService => "as-service",
            ChainVerdict::AsStoredLogin => "as-stored-login",
            ChainVerdict::Unknown => "unknown",
            ChainVerdict::Anonymous => "anonymous",
            ChainVerdict::Refused => "refused",
        }
    }

    /// Whether an authenticated account arrives.
    pub fn works(self) -> bool {
        self < ChainVerdict::Unknown
    }

    /// Whether it is certain that no authenticated account arrives.
    pub fn is_broken(self) -> bool {
        self > ChainVerdict::Unknown
    }
}

/// The authentication protocol of a hop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are protocol names")]
pub enum HopProtocol {
    Kerberos,
    Ntlm,
    CredSsp,
    /// A form or a SQL login, or a call that is never made.
    None,
}

impl HopProtocol {
    /// Its name in outputs.
    pub fn name(self) -> &'static str {
        match self {
            HopProtocol::Kerberos => "kerberos",
            HopProtocol::Ntlm => "ntlm",
            HopProtocol::CredSsp => "credssp",
            HopProtocol::None => "none",
        }
    }
}

/// The result of one call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HopOutcome {
    /// The computer that calls.
    pub from_computer: String,
    /// The computer that is called; for a clustered service, the owner node.
    pub to_computer: String,
    /// The SPN that the caller asks for; `None` if the call needs none.
    pub spn: Option<String>,
    /// The protocol that is used, or tried last.
    pub protocol: HopProtocol,
    /// Whether the call stays within one computer.
    pub is_local: bool,
    /// The kind of delegation that the caller uses or tries.
    pub mechanism: Option<Mechanism>,
    /// The account or login that the service sees; `None` if nobody arrives, or if that is unknown.
    pub arrives_as: Option<String>,
    /// The rules that decide the hop.
    pub rules: Vec<&'static str>,
    /// The exchanges, in order.
    pub steps: Vec<HopStep>,
}

/// The result of a chain in one placement of its roles. Hops are counted from 0.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChainOutcome {
    /// The account that arrives at the end.
    pub verdict: ChainVerdict,
    /// One entry for each call.
    pub hops: Vec<HopOutcome>,
    /// The hop at which the chain fails or becomes unknown.
    pub ends_at: Option<usize>,
    /// The reasons why the user does not arrive, the first to repair first. Empty if the chain works as the
    /// estate states.
    pub causes: Vec<Cause>,
    /// The error message that people see. If a service's account arrives, it appears only if that has no
    /// permission.
    pub message: Option<String>,
    /// The defaults that decide the result.
    pub assumptions: Vec<ChainAssumption>,
}

impl ChainOutcome {
    /// The first hop at which nobody or ANONYMOUS LOGON arrives.
    pub fn failing_hop(&self) -> Option<usize> {
        self.ends_at.filter(|_| self.verdict.is_broken())
    }

    /// The first hop to repair in a broken chain.
    pub fn cause_hop(&self) -> Option<usize> {
        self.causes.first().map(|cause| cause.hop).filter(|_| self.verdict.is_broken())
    }

    /// The account or login that the last service sees.
    pub fn arrives_as(&self) -> Option<&str> {
        self.hops.last()?.arrives_as.as_deref()
    }

    /// Whether a service holds a TGT of its caller and uses it.
    pub fn uses_forwarded_tgt(&self) -> bool {
        self.hops.iter().any(|hop| hop.mechanism == Some(Mechanism::ForwardedTgt))
    }

    /// Whether the verdict and the protocol of each hop are the same.
    pub fn behaves_like(&self, other: &ChainOutcome) -> bool {
        self.verdict == other.verdict
            && self.hops.iter().map(|hop| hop.protocol).eq(other.hops.iter().map(|hop| hop.protocol))
    }

    /// Whether the two differ at most in the nodes on which they happen.
    pub(super) fn is_same_result(&self, other: &ChainOutcome) -> bool {
        let same_arrival = |(one, other): (&HopOutcome, &HopOutcome)| {
            one.arrives_as == other.arrives_as && one.is_local == other.is_local
        };
        self.behaves_like(other)
            && self.causes == other.causes
            && self.hops.iter().zip(&other.hops).all(same_arrival)
    }
}
