//! Conclusions from a simulated chain of calls: the causes of a message, what else to suspect, and what a fix
//! needs in order to take effect.

mod basis;
pub mod causes;
pub mod conditions;
pub mod cures;
pub mod guesses;
pub mod questions;
pub mod readings;
mod reason;
pub mod refresh;
pub mod suspects;
#[cfg(test)]
mod thorough_tests;
pub mod warnings;

use callboard_sim::call_chain::{CallChainOutcome, CallRoute, ChainAnswer, CheckedCall, FailureCause};
use callboard_sim::delegation::account::AccountKind;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::second_hop::placement::RolePlacement;

use crate::reference::symptoms::Situation;

/// A chain of calls with one of its outcomes.
#[derive(Clone, Copy)]
pub struct SimulatedChain<'a> {
    pub call_route: &'a CallRoute,
    pub role_placement: &'a RolePlacement,
    pub outcome: &'a CallChainOutcome,
    /// The default on which it rests that an SPN is in the wrong place.
    pub needed_fact: Option<&'a (FactOwner, ChainFact)>,
}

impl<'a> SimulatedChain<'a> {
    pub(crate) fn situation(self, hop: usize) -> Situation<'a> {
        Situation::without_message(CheckedCall::new(self.call_route, self.role_placement, self.outcome, hop))
    }

    fn of(answer: &'a ChainAnswer) -> Self {
        SimulatedChain {
            call_route: &answer.route,
            role_placement: &answer.role_placement,
            outcome: &answer.outcome,
            needed_fact: answer.needed_fact.as_ref(),
        }
    }
}

/// Lists the stated faults and the doubtful trusts that an earlier fault hides, each with the chain that meets it.
/// The states of accounts are among the warnings.
pub fn later_faults(answer: &ChainAnswer) -> impl Iterator<Item = (SimulatedChain<'_>, &FailureCause)> {
    let all = answer.later_faults.iter().map(|later| {
        (
            SimulatedChain {
                call_route: &later.route,
                outcome: &later.outcome,
                ..SimulatedChain::of(answer)
            },
            &later.cause,
        )
    });
    all.filter(|(chain, cause)| {
        (cause.is_doubt() || chain.is_read(cause)) && cause.fault.blocked_account().is_none()
    })
}

/// Whether a chain has an open point that the question about the directory cannot settle, and the collector can.
pub fn needs_collector(answer: &ChainAnswer) -> bool {
    answer.outcome.failure_causes.iter().any(|cause| SimulatedChain::of(answer).needs_collector(cause))
        || later_faults(answer).any(|(chain, cause)| chain.needs_collector(cause))
}

pub fn is_computer_account(route: &CallRoute, account: &str) -> bool {
    let kind = route.directory.account(account).map(|account| account.kind);
    matches!(kind, Some(AccountKind::Computer | AccountKind::VirtualComputerObject))
}

/// Keeps the first of equal items, in their order.
pub fn without_repeats<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for item in items {
        if !distinct.contains(&item) {
            distinct.push(item);
        }
    }
    distinct
}
