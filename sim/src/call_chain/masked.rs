//! Finds the faults and doubts of a chain that an earlier fault hides, and those of them that can give a message.

use super::answer::ChainAnswer;
use super::fault::{ChainFault, FailureCause, MissingTicketReason, NoKerberosReason, UnknownOutcomeReason};
use super::follow::follow_calls;
use super::outcome::CallChainOutcome;
use super::remedies::{CandidateRemedy, FixApproach, propose_remedies};
use super::route::CallRoute;
use super::symptom::ReportedError;
use crate::delegation::mode::KdcMode;

/// The maximum number of faults that are repaired in order to get to a later one.
pub(super) const MAX_REPAIRS: usize = 6;

/// A chain that gives a message once the faults that stop it earlier are out of the way.
#[derive(Debug, Clone)]
#[doc(hidden)]
pub struct UnmaskedChain {
    pub route: CallRoute,
    pub outcome: CallChainOutcome,
    /// The call that gives the message.
    pub hop: usize,
}

/// A fault or a doubtful trust that a chain meets once its earlier faults are repaired.
#[derive(Debug, Clone)]
#[doc(hidden)]
pub struct LaterFault {
    pub route: CallRoute,
    pub outcome: CallChainOutcome,
    pub cause: FailureCause,
}

/// Repairs one fault after the other, and yields each remedy with the chain and the result that it leads to.
fn repairs(
    answer: &ChainAnswer,
    mode: KdcMode,
) -> impl Iterator<Item = (CandidateRemedy, CallRoute, CallChainOutcome)> {
    let placement = &answer.role_placement;
    let mut route = answer.route.clone();
    let mut outcome = answer.outcome.clone();
    (0..MAX_REPAIRS).map_while(move |_| {
        let remedy = propose_remedies(&route, placement, &outcome).into_iter().find(|remedy| {
            remedy.approach <= FixApproach::ResourceBasedDelegation
                || remedy.approach == FixApproach::RemoveAccountProtection
        })?;
        remedy.changes.iter().for_each(|change| change.apply(&mut route));
        outcome = follow_calls(&route, placement, mode);
        Some((remedy, route.clone(), outcome.clone()))
    })
}

pub(super) fn find_later_faults(answer: &ChainAnswer, mode: KdcMode) -> Vec<LaterFault> {
    let mut found: Vec<LaterFault> = Vec::new();
    for (_, route, outcome) in repairs(answer, mode) {
        for cause in &outcome.failure_causes {
            let is_new = !answer.outcome.failure_causes.contains(cause)
                && found.iter().all(|known| known.cause != *cause);
            let is_same_call = outcome.hops[cause.hop_index].spn == answer.outcome.hops[cause.hop_index].spn;
            if is_new && is_same_call && is_in_estate(answer, &route, cause) {
                found.push(LaterFault {
                    route: route.clone(),
                    outcome: outcome.clone(),
                    cause: cause.clone(),
                });
            }
        }
    }
    found
}

/// Whether a cause of the `repaired` chain was there before, and does not come from a repair that is half done.
fn is_in_estate(answer: &ChainAnswer, repaired: &CallRoute, cause: &FailureCause) -> bool {
    let stated = &answer.route;
    let spn = answer.outcome.hops[cause.hop_index].spn.as_deref().unwrap_or_default();
    let key =
        |route: &CallRoute| route.endpoint(cause.hop_index, &answer.role_placement).decrypting_account();
    let rights = |route: &CallRoute, name: &str| {
        route.directory.account(name).map(|account| (account.flags, account.allowed_to_delegate_to.clone()))
    };

    match &cause.fault {
        ChainFault::WrongDecryptionKey { .. }
        | ChainFault::NoKerberos(NoKerberosReason::SpnNotRegistered | NoKerberosReason::SpnDuplicate(_)) => {
            stated.spn_owners(spn) == repaired.spn_owners(spn) && key(stated) == key(repaired)
        }
        ChainFault::NoProtocolTransition { reason: MissingTicketReason::CallerUsedNtlm(_), .. } => false,
        ChainFault::NotAllowedToDelegate { account, .. }
        | ChainFault::NoProtocolTransition { account, .. }
        | ChainFault::TgtWithheld { account, .. } => {
            stated.trusts == repaired.trusts && rights(stated, account) == rights(repaired, account)
        }
        ChainFault::OutcomeUnknown(reason) => {
            matches!(reason, UnknownOutcomeReason::AcrossTrust(_) | UnknownOutcomeReason::TrustNotStated(_))
        }
        fault => !matches!(
            fault,
            ChainFault::NtlmBarred(_) | ChainFault::AccountWithoutSpn { .. } | ChainFault::OtherKdcRefusal(_)
        ),
    }
}

/// Repairs one fault after the other, until the chain gives the message. For example, ANONYMOUS LOGON shows that the
/// first hop works, whatever the estate says about it.
pub(super) fn unmask(error: &ReportedError, answer: &ChainAnswer, mode: KdcMode) -> Option<UnmaskedChain> {
    let first_fault = answer.outcome.failure_causes.first().filter(|cause| !cause.is_doubt())?;
    let first_stop = answer.outcome.stopped_at_hop.unwrap_or(first_fault.hop_index);
    // If the chain gives the message as it is, only the defaults of an earlier call can mask a better cause.
    let is_simulated = error.hop_in(&answer.route, &answer.outcome).is_some();
    if is_simulated && first_fault.hop_index == first_stop {
        return None;
    }

    for (remedy, route, outcome) in repairs(answer, mode) {
        if is_simulated && !remedy.changes.iter().all(|change| change.may_be_in_place(&answer.route)) {
            return None;
        }

        // A repair that is half done can break an earlier call, which is no fault of the estate.
        if let Some(hop) = error.hop_in(&route, &outcome).filter(|hop| *hop >= first_stop.max(1)) {
            return Some(UnmaskedChain { route, outcome, hop });
        }
    }
    None
}

/// Lists the doubts that give a message if they turn out badly, each with the call that then gives it.
pub(super) fn doubts_behind(error: &ReportedError, answer: &ChainAnswer) -> Vec<(usize, FailureCause)> {
    let is_simulated = error.hop_in(&answer.route, &answer.outcome).is_some();
    let mut found: Vec<(usize, FailureCause)> = Vec::new();
    for branch in &answer.outcome.branches {
        let Some(hop) = branch.outcome.failing_hop() else { continue };
        // Where a fault gives the message in any case, the doubt adds nothing.
        let is_explained = is_simulated && branch.outcome.faults().next().is_some();
        if is_explained || error.hop_in(&answer.route, &branch.outcome) != Some(hop) {
            continue;
        }
        for doubt in &branch.doubts {
            if !found.iter().any(|(_, known)| known == doubt) {
                found.push((hop, doubt.clone()));
            }
        }
    }
    found
}
