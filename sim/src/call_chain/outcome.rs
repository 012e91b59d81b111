//! The result of simulating one call chain.

use super::assumption::ChainAssumption;
use super::doubts::ChainBranch;
use super::fault::{ChainFault, FailureCause, NoKerberosReason};
use crate::delegation::hop::Mechanism;
use crate::delegation::step::HopStep;

/// The overall result of a call chain: which kind of account its last service sees, if any.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChainVerdict {
    /// The last service in the call chain sees the user who is logged on at the client.
    AsUser,
    /// The last service sees the service account or computer account of an earlier service.
    AsServiceAccount,
    /// The last service sees a fixed login that an earlier service has stored, instead of the user.
    AsStoredLogin,
    /// The result is unknown, because no known documentation covers the case or the estate lacks a fact.
    Unknown,
    /// A service of the chain sees ANONYMOUS LOGON.
    Anonymous,
    /// A call of the chain is refused.
    Refused,
}

impl ChainVerdict {
    /// Returns the verdict's name in outputs.
    pub fn name(self) -> &'static str {
        match self {
            ChainVerdict::AsUser => "as-user",
            ChainVerdict::AsServiceAccount => "as-service",
            ChainVerdict::AsStoredLogin => "as-stored-login",
            ChainVerdict::Unknown => "unknown",
            ChainVerdict::Anonymous => "anonymous",
            ChainVerdict::Refused => "refused",
        }
    }

    /// Whether an authenticated account reaches the last service.
    pub fn is_success(self) -> bool {
        self < ChainVerdict::Unknown
    }

    /// Whether it is certain that no authenticated account reaches the last service.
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
    /// The hop uses no Windows authentication: it uses a form or a SQL login, or is never reached.
    None,
    /// The hop uses Kerberos or NTLM, and no source says which.
    Unknown,
}

impl HopProtocol {
    /// Returns the protocol's name in outputs.
    pub fn name(self) -> &'static str {
        match self {
            HopProtocol::Kerberos => "kerberos",
            HopProtocol::Ntlm => "ntlm",
            HopProtocol::CredSsp => "credssp",
            HopProtocol::None => "none",
            HopProtocol::Unknown => "unknown",
        }
    }
}

/// The result of one call in a call chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HopOutcome {
    /// The computer that makes the call.
    pub from_computer: String,
    /// The computer that is called; for a clustered service, the owner node.
    pub to_computer: String,
    /// The SPN that the caller asks for; `None` if the call needs none.
    pub spn: Option<String>,
    /// The authentication protocol that the call used, or tried last.
    pub protocol: HopProtocol,
    /// Whether the call stays within one computer.
    pub is_local: bool,
    /// The kind of delegation that the caller uses or tries.
    pub delegation_mechanism: Option<Mechanism>,
    /// The account or login that the called service sees; `None` if the logon fails, or if its result is
    /// unknown.
    pub authenticated_account: Option<String>,
    /// The ids of the documented or assumed Windows behaviors that decide this call, such as `chains:C-04`.
    pub rule_ids: Vec<&'static str>,
    /// The Kerberos and NTLM exchanges of the call, in order.
    pub auth_steps: Vec<HopStep>,
    /// The reason why the caller logs on with NTLM, if it does so from another computer.
    pub ntlm_reason: Option<NoKerberosReason>,
}

/// The result of a call chain for one assignment of its roles to owner nodes. Hops (calls) are counted from
/// 0.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CallChainOutcome {
    /// The kind of account that reaches the last service, if any does.
    pub verdict: ChainVerdict,
    /// The result of each call, in order.
    pub hops: Vec<HopOutcome>,
    /// The index of the call at which the chain fails, or from which its result is unknown.
    pub stopped_at_hop: Option<usize>,
    /// The reasons why the user's identity does not reach the last service, in the order in which to repair
    /// them. Empty if the chain works as the estate intends.
    pub failure_causes: Vec<FailureCause>,
    /// The error message that users see. If the last service sees a service account instead of the user, the
    /// message appears only if that account lacks permission.
    pub error_message: Option<String>,
    /// The default values that were assumed for facts missing from the estate, and that decide the call
    /// chain's result.
    pub assumptions: Vec<ChainAssumption>,
    /// The results for each way in which the doubts of the chain can turn out. If all fail, the first is the one
    /// that the other fields describe.
    pub branches: Vec<ChainBranch>,
}

impl CallChainOutcome {
    /// Iterates over the causes that are no doubts.
    pub fn faults(&self) -> impl Iterator<Item = &FailureCause> {
        self.failure_causes.iter().filter(|cause| !cause.is_doubt())
    }

    /// Iterates over the reasons why calls use NTLM, whether or not that does harm.
    pub fn ntlm_causes(&self) -> impl Iterator<Item = FailureCause> {
        self.hops.iter().enumerate().filter_map(|(hop_index, hop)| {
            Some(FailureCause { hop_index, fault: ChainFault::NoKerberos(hop.ntlm_reason.clone()?) })
        })
    }

    /// Returns the outcome without the causes that other branches have added to a certain failure.
    pub(super) fn leading_branch(&self) -> &CallChainOutcome {
        self.branches.first().filter(|_| self.verdict.is_broken()).map_or(self, |branch| &branch.outcome)
    }

    /// Adds the rules behind each cause to its call.
    pub(super) fn cite_rules_of_causes(&mut self) {
        for cause in &self.failure_causes {
            let rules = &mut self.hops[cause.hop_index].rule_ids;
            rules.extend(cause.fault.rules());
            rules.sort_unstable();
            rules.dedup();
        }
    }

    /// Returns the first hop that is refused or ends in an anonymous logon.
    pub fn failing_hop(&self) -> Option<usize> {
        self.stopped_at_hop.filter(|_| self.verdict.is_broken())
    }

    /// Returns the index of the first call whose configuration must be repaired in a broken call chain.
    pub fn first_hop_to_repair(&self) -> Option<usize> {
        self.failure_causes.first().map(|cause| cause.hop_index).filter(|_| self.verdict.is_broken())
    }

    /// The account or login that the last service sees.
    pub fn account_at_last_service(&self) -> Option<&str> {
        self.hops.last()?.authenticated_account.as_deref()
    }

    /// Whether any service in the call chain uses a ticket-granting ticket (TGT) that its caller forwarded.
    pub fn uses_forwarded_tgt(&self) -> bool {
        self.hops.iter().any(|hop| hop.delegation_mechanism == Some(Mechanism::ForwardedTgt))
    }

    /// Whether two outcomes have the same verdict and the same protocol at each hop.
    pub fn same_verdict_and_protocols(&self, other: &CallChainOutcome) -> bool {
        self.verdict == other.verdict
            && self.hops.iter().map(|hop| hop.protocol).eq(other.hops.iter().map(|hop| hop.protocol))
    }

    /// Whether the chain ends earlier than in another outcome, ends worse at the same call, or works with less
    /// Kerberos.
    pub(super) fn is_worse_than(&self, other: &CallChainOutcome) -> bool {
        let loses_kerberos = |(own, other): (&HopOutcome, &HopOutcome)| {
            own.protocol == HopProtocol::Ntlm && other.protocol == HopProtocol::Kerberos
        };
        match (self.stopped_at_hop, other.stopped_at_hop) {
            (None, None) => self.hops.iter().zip(&other.hops).any(loses_kerberos),
            (None, Some(_)) => false,
            (Some(_), None) => true,
            (Some(own), Some(others)) => own < others || own == others && self.verdict > other.verdict,
        }
    }

    /// Whether two outcomes differ at most in the nodes that run the services.
    pub(super) fn equals_ignoring_nodes(&self, other: &CallChainOutcome) -> bool {
        let same_arrival = |(one, other): (&HopOutcome, &HopOutcome)| {
            one.authenticated_account == other.authenticated_account && one.is_local == other.is_local
        };
        self.same_verdict_and_protocols(other)
            && self.failure_causes == other.failure_causes
            && self.hops.iter().zip(&other.hops).all(same_arrival)
    }
}
