//! Compares a simulated chain with the protocols and tickets that were observed on its calls.

use super::doubts;
use super::fault::{ChainFault, FailureCause, NoKerberosReason, UnknownOutcomeReason};
use super::outcome::{CallChainOutcome, ChainVerdict, HopProtocol};
use super::route::CallRoute;
use crate::delegation::mode::KdcMode;
use crate::model::call::Authentication;
use crate::model::fact::{ChainFact, FactOwner};
use crate::second_hop::placement::RolePlacement;

/// Returns the outcome as `unknown` if an observation shows that the estate lacks a fact; `None` if none does.
pub(super) fn contradict(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
) -> Option<CallChainOutcome> {
    let (hop, reason) = route.legs.iter().enumerate().find_map(|(hop, leg)| {
        let realm =
            leg.call.observed_realm.as_ref().filter(|realm| !route.explains_realm(hop, placement, realm));
        if let Some(realm) = realm {
            return Some((hop, UnknownOutcomeReason::OtherRealmObserved(realm.clone())));
        }
        let observed = leg.call.observed_authentication?;
        is_contradicted(route, outcome, hop, observed)
            .then_some((hop, UnknownOutcomeReason::OtherProtocolObserved(observed)))
    })?;
    Some(with_observed_ntlm(route, unknown_from(outcome, hop, reason)))
}

/// Returns the failure of a contradicted chain, if it fails both as it is stated and as it was observed.
pub(super) fn fail_if_certain(
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
    contradicted: CallChainOutcome,
) -> CallChainOutcome {
    let mut outcome = doubts::resolve(route, placement, mode, &[], contradicted);
    // This setting only stands in for the unknown reason for NTLM.
    if let Some(hop_index) = outcome.unexplained_ntlm_hop() {
        let supposed =
            FailureCause { hop_index, fault: ChainFault::NoKerberos(NoKerberosReason::CallerOffersOnlyNtlm) };
        outcome.failure_causes.retain(|cause| *cause != supposed);
        outcome.hops[hop_index].ntlm_reason = None;
    }
    with_observed_ntlm(route, outcome)
}

/// Shows NTLM, without the simulated tickets, for each call that was seen to use it.
pub(super) fn with_observed_ntlm(route: &CallRoute, mut outcome: CallChainOutcome) -> CallChainOutcome {
    for (leg, hop) in route.legs.iter().zip(&mut outcome.hops) {
        if leg.call.observed_authentication == Some(Authentication::Ntlm)
            && matches!(hop.protocol, HopProtocol::Kerberos | HopProtocol::Unknown)
        {
            hop.protocol = HopProtocol::Ntlm;
            hop.auth_steps.clear();
        }
    }
    outcome
}

impl CallChainOutcome {
    /// Returns the call that was seen to use NTLM, for no reason that the estate shows.
    pub fn unexplained_ntlm_hop(&self) -> Option<usize> {
        let fault =
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::OtherProtocolObserved(Authentication::Ntlm));
        self.failure_causes.iter().find(|cause| cause.fault == fault).map(|cause| cause.hop_index)
    }
}

/// Returns an outcome of which nothing is known from one call on.
pub(super) fn unknown_from(
    outcome: &CallChainOutcome,
    hop: usize,
    reason: UnknownOutcomeReason,
) -> CallChainOutcome {
    let mut hops = outcome.hops.clone();
    for later in &mut hops[hop..] {
        (later.protocol, later.authenticated_account) = (HopProtocol::Unknown, None);
        later.auth_steps.clear();
    }
    let fault = ChainFault::OutcomeUnknown(reason);
    CallChainOutcome {
        verdict: ChainVerdict::Unknown,
        hops,
        stopped_at_hop: Some(hop),
        failure_causes: vec![FailureCause { hop_index: hop, fault }],
        error_message: None,
        assumptions: outcome.assumptions.clone(),
        branches: Vec::new(),
    }
}

fn is_contradicted(
    route: &CallRoute,
    outcome: &CallChainOutcome,
    hop: usize,
    observed: Authentication,
) -> bool {
    let simulated = &outcome.hops[hop];
    if observed == Authentication::Ntlm {
        return simulated.protocol == HopProtocol::Kerberos;
    }
    // A ticket can be older than the directory, so it counts only where nobody has searched for the SPN.
    let was_searched = |spn: &String| {
        route.context.stated_facts.contains(&FactOwner::Spn(spn.clone()), ChainFact::SpnHolders)
    };
    let lacks_spn =
        FailureCause { hop_index: hop, fault: ChainFault::NoKerberos(NoKerberosReason::SpnNotRegistered) };
    outcome.failure_causes.contains(&lacks_spn) && !simulated.spn.as_ref().is_some_and(was_searched)
}
