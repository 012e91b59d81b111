//! Decides whether a doubt changes the result of a chain, by following each way in which it can turn out.
//!
//! A simulation stops at the first doubt for which it has no [`Supposition`]. It is then repeated with each
//! alternative. The result stays unknown only if these branches end differently.

mod alternatives;
mod best_case;

use std::cmp::Reverse;

use self::alternatives::{Alternative, alternatives};
pub(super) use self::best_case::in_one_forest;
use super::fault::{ChainFault, FailureCause, UnknownOutcomeReason};
use super::follow::follow_until_doubt;
use super::outcome::{CallChainOutcome, ChainVerdict};
use super::route::CallRoute;
use crate::delegation::mode::KdcMode;
use crate::second_hop::placement::RolePlacement;

/// The maximum number of doubts that one branch passes. Each can double the work.
const MAX_SUPPOSITIONS: usize = 5;

/// One way in which a doubt can turn out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Behavior {
    /// The doubtful step works.
    Works,
    /// The doubtful step does not work, and the call goes on without it.
    FallsBack,
    /// In IIS kernel mode, the rights of the application pool's account count.
    PoolDelegates,
    /// In IIS kernel mode, the rights of the computer count.
    ComputerDelegates,
}

/// A doubt, and the behavior with which one branch passes it at every call.
pub(super) type Supposition = (UnknownOutcomeReason, Behavior);

/// The result of a chain if its doubts turn out in one way.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(hidden)]
pub struct ChainBranch {
    /// The doubts that may be to blame if the branch fails, because they could have turned out better.
    pub doubts: Vec<FailureCause>,
    pub outcome: CallChainOutcome,
}

/// Follows the alternatives of the doubt at which `open` stops. Any other outcome is returned as it is.
pub(super) fn resolve(
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
    supposed: &[Supposition],
    open: CallChainOutcome,
) -> CallChainOutcome {
    if open.verdict != ChainVerdict::Unknown || supposed.len() == MAX_SUPPOSITIONS {
        return open;
    }
    let doubt = &open.failure_causes[0];
    let ChainFault::OutcomeUnknown(reason) = &doubt.fault else { return open };
    let follow = |route: &CallRoute, behavior| {
        let supposed = [supposed, &[(reason.clone(), behavior)]].concat();
        resolve(route, placement, mode, &supposed, follow_until_doubt(route, placement, mode, &supposed))
    };

    let mut branches = Vec::new();
    for alternative in alternatives(route, placement, &open, doubt.hop_index, reason) {
        let is_best = matches!(alternative, Alternative::BestCase(_));
        let outcome = match alternative {
            Alternative::BestCase(changed) | Alternative::Changed(changed) => {
                follow(&changed, Behavior::Works)
            }
            Alternative::Behaves(behavior) => follow(route, behavior),
            Alternative::Ends(verdict) => CallChainOutcome { verdict, ..open.clone() },
        };
        let doubts = if is_best { Vec::new() } else { vec![doubt.clone()] };
        branches.push(ChainBranch { doubts, outcome });
    }
    merge(open, branches)
}

/// Returns the result on which the branches of an unknown outcome agree, or else that outcome.
pub(super) fn merge(open: CallChainOutcome, mut branches: Vec<ChainBranch>) -> CallChainOutcome {
    let Some(first) = branches.first().map(|branch| &branch.outcome) else { return open };
    let ends_alike = |branch: &ChainBranch| {
        branch.outcome.verdict == first.verdict && branch.outcome.failure_causes == first.failure_causes
    };

    let merged = if branches.iter().all(|branch| branch.outcome.verdict.is_broken()) {
        branches.sort_by_key(|branch| Reverse(progress(&branch.outcome)));
        certain_failure(&open.failure_causes[0], &branches)
    } else if branches.iter().all(ends_alike) {
        return branches.swap_remove(0).outcome;
    } else {
        open
    };
    CallChainOutcome { branches: branches.into_iter().flat_map(ChainBranch::into_leaves).collect(), ..merged }
}

/// Orders failures by how close the chain comes to working. A refused ticket was at least issued.
fn progress(outcome: &CallChainOutcome) -> impl Ord + use<> {
    let faults = outcome.faults().count();
    (faults > 0, outcome.stopped_at_hop, outcome.verdict, Reverse(faults))
}

/// Returns the failure of the first branch. If another fails alike for other reasons, these are causes too: neither
/// the pool's account nor the computer may delegate. The doubt comes last, because a fix must still get past it.
fn certain_failure(doubt: &FailureCause, branches: &[ChainBranch]) -> CallChainOutcome {
    let mut failure = branches[0].outcome.clone();
    let mut further = Vec::new();
    for ChainBranch { outcome, .. } in &branches[1..] {
        let fails_alike =
            outcome.verdict == failure.verdict && outcome.stopped_at_hop == failure.stopped_at_hop;
        let is_explained = outcome.faults().any(|cause| {
            failure.failure_causes.contains(cause) && !matches!(cause.fault, ChainFault::NtlmBarred(_))
        });
        if fails_alike && !is_explained {
            further.extend(outcome.faults());
        }
    }

    for cause in further.into_iter().chain([doubt]) {
        if !failure.failure_causes.contains(cause) {
            failure.failure_causes.push(cause.clone());
        }
    }
    failure.failure_causes.sort_by_key(FailureCause::is_doubt);
    failure.cite_rules_of_causes();
    failure
}

impl ChainBranch {
    /// Replaces a branch that meets further doubts with its own branches.
    fn into_leaves(self) -> Vec<ChainBranch> {
        if self.outcome.branches.is_empty() {
            return vec![self];
        }
        let mut leaves = self.outcome.branches;
        for leaf in &mut leaves {
            leaf.doubts.splice(..0, self.doubts.iter().cloned());
        }
        leaves
    }
}
