//! With an even number of votes the cluster takes one away at random (`wsfc:W-Q-10`). The other ways that could have gone.

use crate::model::decision::{Chosen, Decision, Site};
use crate::model::time::Millis;
use crate::world::choices::Choices;
use std::ops::RangeInclusive;

/// Of more voters than these only some are tried, spread over all.
const MOST_VOTERS: usize = 8;
const MOST_OUTCOMES: usize = 16;

/// Passes decisions through, and notes how each toss could have fallen otherwise.
pub(super) struct Tosses<'a, C> {
    inner: &'a mut C,
    so_far: Vec<Chosen>,
    /// For each other outcome: the number of voters, and the decisions that lead to it.
    pub(super) otherwise: Vec<(usize, Vec<Chosen>)>,
}

impl<'a, C> Tosses<'a, C> {
    pub(super) fn of(inner: &'a mut C) -> Self {
        Tosses { inner, so_far: Vec::new(), otherwise: Vec::new() }
    }
}

impl<C: Choices> Choices for Tosses<'_, C> {
    fn pick(&mut self, site: Site, weights: &[u32]) -> usize {
        let (taken, number) = (self.inner.pick(site, weights), self.so_far.len());
        let chosen = |option| Chosen { number, decision: Decision::Picked(site, option) };
        if site == Site::TieBreakerVote {
            for other in (0..weights.len())
                .rev()
                .step_by(weights.len().div_ceil(MOST_VOTERS))
                .filter(|other| *other != taken)
            {
                self.otherwise.push((weights.len(), [&self.so_far[..], &[chosen(other)]].concat()));
            }
            // The latest tosses are those still in force.
            self.otherwise.drain(..self.otherwise.len().saturating_sub(MOST_OUTCOMES));
        }
        self.so_far.push(chosen(taken));
        taken
    }

    fn duration(&mut self, site: Site, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        let lasted = self.inner.duration(site, nominal, range);
        self.so_far.push(Chosen { number: self.so_far.len(), decision: Decision::Lasted(site, lasted) });
        lasted
    }
}

/// One vote decides only where half of the voters are lost, one further failure included. A large cluster that has lost
/// nearly all is beyond that, unless nodes are started again.
pub(super) fn may_decide(voters: usize, lost: usize, any_returns: bool) -> bool {
    voters <= 2 * (lost + 1) && (voters <= MOST_VOTERS || lost < voters || any_returns)
}
