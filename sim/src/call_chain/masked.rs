//! Finds the faults and doubts of a chain that can give a message, although its simulation does not end with them.

use super::answer::ChainAnswer;
use super::fault::FailureCause;
use super::follow::follow_calls;
use super::outcome::CallChainOutcome;
use super::remedies::{FixApproach, propose_remedies};
use super::route::CallRoute;
use super::symptom::ReportedError;
use crate::delegation::mode::KdcMode;

/// The maximum number of faults that are repaired in order to get to a later one.
const MAX_REPAIRS: usize = 6;

/// A chain that gives a message once the faults that stop it earlier are out of the way.
#[derive(Debug, Clone)]
#[doc(hidden)]
pub struct UnmaskedChain {
    pub route: CallRoute,
    pub outcome: CallChainOutcome,
    /// The call that gives the message.
    pub hop: usize,
}

/// Repairs one fault after the other, until the chain gives the message. For example, ANONYMOUS LOGON shows that the
/// first hop works, whatever the estate says about it.
pub(super) fn unmask(error: &ReportedError, answer: &ChainAnswer, mode: KdcMode) -> Option<UnmaskedChain> {
    let placement = &answer.role_placement;
    let first_fault = answer.outcome.failure_causes.first().filter(|cause| !cause.is_doubt())?;
    let first_stop = answer.outcome.stopped_at_hop.unwrap_or(first_fault.hop_index);
    // If the chain gives the message as it is, only the defaults of an earlier call can mask a better cause.
    let is_simulated = error.hop_in(&answer.route, &answer.outcome).is_some();
    if is_simulated && first_fault.hop_index == first_stop {
        return None;
    }

    let mut route = answer.route.clone();
    let mut outcome = answer.outcome.clone();
    for _ in 0..MAX_REPAIRS {
        let remedy = propose_remedies(&route, placement, &outcome).into_iter().find(|remedy| {
            remedy.approach <= FixApproach::ResourceBasedDelegation
                || remedy.approach == FixApproach::RemoveAccountProtection
        })?;
        if is_simulated && !remedy.changes.iter().all(|change| change.may_be_in_place(&answer.route)) {
            return None;
        }
        remedy.changes.iter().for_each(|change| change.apply(&mut route));
        outcome = follow_calls(&route, placement, mode);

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
