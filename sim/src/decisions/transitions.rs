//! The legal state transitions of a resource (`wsfc:W-RES-01`, `W-RES-02`). Any other transition is a bug in
//! callboard.

use crate::world::ResourceState::{self, *};
use crate::world::reason::Reason;

/// The condition under which a change of a resource's state is legal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ResourceTransitionRule {
    /// The resource may make this state change for any reason.
    LegalForAnyReason,
    /// The resource may make this state change only after it has lost a dependency or its node, in which case
    /// the cluster skips its Offline call.
    OnlyAfterDependencyOrNodeLoss,
}

fn transition_rule(from: ResourceState, to: ResourceState) -> Option<ResourceTransitionRule> {
    match (from, to) {
        // The resource is brought online.
        (Offline, OnlinePending) => Some(ResourceTransitionRule::LegalForAnyReason),
        // The resource is restarted, retried or brought online.
        (Failed, OnlinePending) => Some(ResourceTransitionRule::LegalForAnyReason),
        // The DLL reports success or failure, or the call times out.
        (OnlinePending, Online | Failed) => Some(ResourceTransitionRule::LegalForAnyReason),
        // The resource is taken offline, which terminates the Online call first.
        (OnlinePending, OfflinePending) => Some(ResourceTransitionRule::LegalForAnyReason),
        // A health check fails, the DLL reports a failure, or the monitor process ends.
        (Online, Failed) => Some(ResourceTransitionRule::LegalForAnyReason),
        (Online, OfflinePending) => Some(ResourceTransitionRule::LegalForAnyReason),
        (Online | OnlinePending, Offline) => Some(ResourceTransitionRule::OnlyAfterDependencyOrNodeLoss),
        // The DLL reports offline, the call times out, or the node is lost.
        (OfflinePending, Offline) => Some(ResourceTransitionRule::LegalForAnyReason),
        // The call times out, with `offline-timeout-result = "failed"`.
        (OfflinePending, Failed) => Some(ResourceTransitionRule::LegalForAnyReason),
        // The resource is taken offline or moved, or the node is lost.
        (Failed, Offline) => Some(ResourceTransitionRule::LegalForAnyReason),
        _ => None,
    }
}

/// Returns whether Windows allows a resource to change from one state to another for the given reason.
pub(crate) fn is_legal_transition(from: ResourceState, to: ResourceState, reason: Reason) -> bool {
    transition_rule(from, to).is_some_and(|rule| {
        rule == ResourceTransitionRule::LegalForAnyReason || is_dependency_or_node_loss(reason)
    })
}

fn is_dependency_or_node_loss(reason: Reason) -> bool {
    matches!(
        reason,
        Reason::ProviderLost
            | Reason::NodeLost
            | Reason::NoMajority
            | Reason::WitnessDefended
            | Reason::ArbitrationTooSlow
            | Reason::ForcedPartitionWins
    )
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn every_pair_is_decided_and_only_a_loss_skips_the_offline_call() {
        let all = [Offline, OnlinePending, Online, OfflinePending, Failed];
        let to = |from, reason| {
            all.into_iter().filter(move |to| is_legal_transition(from, *to, reason)).collect::<Vec<_>>()
        };
        let expected = [
            (Offline, vec![OnlinePending], vec![]),
            (OnlinePending, vec![Online, OfflinePending, Failed], vec![Offline]),
            (Online, vec![OfflinePending, Failed], vec![Offline]),
            (OfflinePending, vec![Offline, Failed], vec![]),
            (Failed, vec![Offline, OnlinePending], vec![]),
        ];
        for (from, open, lost) in expected {
            assert_eq!(to(from, Reason::Script), open, "{from:?}");
            for reason in [Reason::ProviderLost, Reason::NodeLost, Reason::NoMajority] {
                let mut all: Vec<_> = [open.clone(), lost.clone()].concat();
                all.sort();
                let mut seen = to(from, reason);
                seen.sort();
                assert_eq!(seen, all, "{from:?} {reason:?}");
            }
        }
    }
}
