//! Finds the defaults that decide the result of a chain: each fact that the estate leaves out is given its other
//! values in turn, and the chain is simulated again.

mod accounts;
mod programs;
mod unread;

use std::cmp::Reverse;
use std::mem::discriminant;

pub use accounts::OTHER_ACCOUNT;
pub(super) use unread::doubt_unread_lists;

use super::fault::FailureCause;
use super::follow::follow_calls;
use super::outcome::{CallChainOutcome, ChainVerdict};
use super::route::CallRoute;
use crate::delegation::mode::KdcMode;
use crate::model::fact::{ChainFact, FactOwner};
use crate::second_hop::placement::RolePlacement;

/// A fact that the estate leaves out, and of which another value would change the result of a chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DecidingDefault {
    /// The object that the fact is about.
    pub owner: FactOwner,
    /// The fact.
    pub fact: ChainFact,
    /// The verdict with the likeliest such value.
    pub otherwise: ChainVerdict,
    /// Whether some value changes the verdict. If not, it removes a cause, or changes a protocol of a chain that
    /// works.
    pub changes_verdict: bool,
    /// Whether the fact is a list that was read in part.
    pub is_partly_read: bool,
    /// Whether the default is often wrong, in a way that bears on the result.
    pub is_doubtful: bool,
}

/// How often a value is found in practice, as callboard estimates it from public reports.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants are the steps of a scale")]
pub enum Odds {
    Remote,
    Rare,
    Occasional,
    Common,
    Usual,
    Expected,
}

/// A chain with another value of one fact that the estate leaves out.
#[derive(Debug, Clone)]
pub struct Variant {
    /// The object that the fact is about.
    pub owner: FactOwner,
    /// The fact.
    pub fact: ChainFact,
    /// The odds of the value.
    pub odds: Odds,
    /// The chain with the value.
    pub route: CallRoute,
    /// Its result.
    pub outcome: CallChainOutcome,
}

/// A search among the variants of a chain.
pub(super) trait Judge {
    /// Whether a further value of a fact could add nothing, so that it need not be simulated.
    fn is_settled(&self, _owner: &FactOwner, _fact: ChainFact, _odds: Odds) -> bool {
        false
    }

    /// Whether another account of a service is also tried with a fault of its own, which changes two facts at once.
    fn tries_faults_of_other_accounts(&self) -> bool {
        false
    }

    fn judge(&mut self, variant: Variant);
}

/// How closely another value bears on the result that people ask about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Bearing {
    /// The chain fails already, and would also fail in another way.
    AddsFailure,
    /// A cause of the failure would be gone, or a chain that works would differ.
    Differs,
    /// The user would arrive after all.
    Cures,
}

type Rank = (Bearing, Odds);

struct Trials<'a> {
    route: &'a CallRoute,
    placement: &'a RolePlacement,
    mode: KdcMode,
    outcome: &'a CallChainOutcome,
    judge: &'a mut dyn Judge,
}

/// The search for the defaults that decide an outcome.
struct Deciding<'a> {
    outcome: &'a CallChainOutcome,
    found: Vec<(Rank, DecidingDefault)>,
}

/// Lists the deciding defaults of a chain, likeliest first. If it fails, those that would explain the failure away
/// come before those that would only add another.
pub(super) fn find_deciding_defaults(
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
) -> Vec<DecidingDefault> {
    let outcome = follow_calls(route, placement, mode);
    let mut search = Deciding { outcome: &outcome, found: Vec::new() };
    try_other_values(route, placement, mode, &outcome, &mut search);
    search.found.sort_by_key(|(rank, _)| Reverse(*rank));
    let ranked = search.found.into_iter().map(|((bearing, odds), default)| DecidingDefault {
        is_doubtful: bearing > Bearing::AddsFailure && odds >= Odds::Usual,
        ..default
    });
    ranked.collect()
}

/// Shows `judge` the chain with each other value of each fact that the estate leaves out.
pub(super) fn try_other_values(
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
    outcome: &CallChainOutcome,
    judge: &mut dyn Judge,
) {
    let last_hop = outcome.stopped_at_hop.unwrap_or(route.legs.len() - 1);
    let mut trials = Trials { route, placement, mode, outcome, judge };
    for hop in 0..=last_hop {
        trials.try_call(hop);
        trials.try_accounts_of_service(hop);
        trials.try_service(hop);
    }
    trials.try_client();
    trials.try_users();
    trials.try_trusts();
    trials.try_domain_policy();
}

impl Trials<'_> {
    /// Simulates the chain with another value of a fact, unless the estate states it.
    fn try_value(
        &mut self,
        owner: &FactOwner,
        fact: ChainFact,
        odds: Odds,
        set: impl FnOnce(&mut CallRoute),
    ) {
        if self.route.states(owner, fact) || self.judge.is_settled(owner, fact, odds) {
            return;
        }
        let mut route = self.route.clone();
        set(&mut route);
        let outcome = follow_calls(&route, self.placement, self.mode);
        self.judge.judge(Variant { owner: owner.clone(), fact, odds, route, outcome });
    }
}

impl Judge for Deciding<'_> {
    fn is_settled(&self, owner: &FactOwner, fact: ChainFact, odds: Odds) -> bool {
        self.position(owner, fact).is_some_and(|at| {
            let (rank, known) = &self.found[at];
            *rank >= (self.closest_bearing(), odds) && known.changes_verdict
        })
    }

    fn judge(&mut self, Variant { owner, fact, odds, route, outcome: other }: Variant) {
        let known = self.position(&owner, fact);
        let (changes_verdict, bears) = (other.verdict != self.outcome.verdict, self.bears_on_result(&other));
        if !changes_verdict && !bears {
            return;
        }
        let bears = match bears {
            false => Bearing::AddsFailure,
            true if other.verdict == ChainVerdict::AsUser && odds >= Odds::Occasional => {
                self.closest_bearing()
            }
            true => Bearing::Differs,
        };
        let is_partly_read = route.context.unread_facts.contains(&owner, fact);
        let default = DecidingDefault {
            owner,
            is_doubtful: false,
            fact,
            otherwise: other.verdict,
            changes_verdict,
            is_partly_read,
        };
        let Some(at) = known else { return self.found.push(((bears, odds), default)) };
        let (rank, known) = &mut self.found[at];
        if changes_verdict && (!known.changes_verdict || (bears, odds) > *rank) {
            *known = default;
        }
        *rank = (bears, odds).max(*rank);
    }
}

impl Deciding<'_> {
    fn position(&self, owner: &FactOwner, fact: ChainFact) -> Option<usize> {
        self.found.iter().position(|(_, known)| known.fact == fact && known.owner == *owner)
    }

    fn closest_bearing(&self) -> Bearing {
        if self.outcome.stopped_at_hop.is_some() { Bearing::Cures } else { Bearing::Differs }
    }

    /// Whether another outcome lacks a cause of the failure without failing earlier or, if the chain works,
    /// differs from it at all.
    fn bears_on_result(&self, other: &CallChainOutcome) -> bool {
        let Some(stop) = self.outcome.stopped_at_hop else {
            return !other.same_verdict_and_protocols(self.outcome);
        };
        let remains = |cause: &FailureCause| {
            let is_like = |one: &FailureCause| discriminant(&one.fault) == discriminant(&cause.fault);
            other.failure_causes.iter().any(is_like)
        };
        let is_new = |one: &FailureCause| {
            !self
                .outcome
                .failure_causes
                .iter()
                .any(|cause| discriminant(&one.fault) == discriminant(&cause.fault))
        };
        match other.stopped_at_hop {
            Some(hop) if hop < stop => false,
            // At the same call, a new cause can hide the old ones without removing them.
            Some(hop) if hop == stop && other.verdict.is_broken() => {
                !self.outcome.failure_causes.iter().all(remains)
                    && (other.verdict < self.outcome.verdict || !other.failure_causes.iter().any(is_new))
            }
            Some(hop) if hop == stop => other.failure_causes != self.outcome.failure_causes,
            _ => true,
        }
    }
}
