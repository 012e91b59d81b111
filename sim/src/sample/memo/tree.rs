//! A decision tree that maps the random draws after a failure or repair to its cached outcome.

use rand::RngExt;
use rand_chacha::ChaCha12Rng;

use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::time::Millis;
use crate::sample::memo::StateId;
use crate::sample::package_runs::PackageServiceChange;
use crate::sample::watch::AvailabilityLevel;
use crate::world::MoveCause;
use crate::world::choices::{QUANTILES, exponential};
use crate::world::event::Event;

/// The most values that a random draw can have and still branch the outcome tree. A draw from more is *wide*:
/// it may only set the time of one event.
pub(super) const MAX_BRANCHES_PER_DRAW: u64 = 4096;

/// A random draw and the value that it gave.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) struct RecordedDraw {
    pub(in crate::sample) distribution: DrawDistribution,
    /// The option index, duration in milliseconds or quantile that was drawn.
    pub(in crate::sample) value: u64,
}

/// The distribution of one random draw.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) enum DrawDistribution {
    /// A choice among options with these weights.
    WeightedChoice(Box<[u32]>),
    /// A uniformly distributed duration between two inclusive bounds, in milliseconds.
    UniformDuration(u64, u64),
    /// An exponential duration with this mean. The drawn value is its quantile.
    Exponential(Millis),
}

impl DrawDistribution {
    /// Draws a value, using the generator exactly as [`crate::world::choices::BorrowedRngChoices`] does.
    pub(in crate::sample) fn sample(&self, random: &mut ChaCha12Rng) -> u64 {
        match self {
            DrawDistribution::WeightedChoice(weights) => {
                let total: u64 = weights.iter().map(|weight| u64::from(*weight)).sum();
                let mut draw = random.random_range(0..total);
                let mut option = 0;
                while let Some(rest) = draw.checked_sub(u64::from(weights[option])) {
                    draw = rest;
                    option += 1;
                }
                option as u64
            }
            DrawDistribution::UniformDuration(low, high) => random.random_range(*low..=*high),
            DrawDistribution::Exponential(_) => random.random_range(QUANTILES.start().0..=QUANTILES.end().0),
        }
    }

    /// Converts a value drawn from this distribution to the duration that it stands for.
    pub(in crate::sample) fn to_duration(&self, value: u64) -> Millis {
        match self {
            DrawDistribution::Exponential(mean) => exponential(*mean, Millis(value)),
            _ => Millis(value),
        }
    }

    /// Returns the smallest and the largest value that can be drawn.
    pub(in crate::sample) fn bounds(&self) -> (u64, u64) {
        match self {
            DrawDistribution::WeightedChoice(weights) => (0, weights.len() as u64 - 1),
            DrawDistribution::UniformDuration(low, high) => (*low, *high),
            DrawDistribution::Exponential(_) => (QUANTILES.start().0, QUANTILES.end().0),
        }
    }

    /// Returns whether the distribution has too many values to give each a branch in the outcome tree.
    pub(in crate::sample) fn is_too_wide_to_branch(&self) -> bool {
        match self {
            DrawDistribution::WeightedChoice(_) => false,
            DrawDistribution::UniformDuration(low, high) => high - low >= MAX_BRANCHES_PER_DRAW,
            DrawDistribution::Exponential(_) => true,
        }
    }

    /// Returns the index of the outcome tree's branch for a drawn value.
    fn branch_index(&self, value: u64) -> usize {
        match self {
            _ if self.is_too_wide_to_branch() => 0,
            DrawDistribution::WeightedChoice(_) => value as usize,
            DrawDistribution::UniformDuration(low, _) => (value - low) as usize,
            DrawDistribution::Exponential(_) => 0,
        }
    }

    fn branch_count(&self) -> usize {
        match self {
            _ if self.is_too_wide_to_branch() => 1,
            DrawDistribution::WeightedChoice(weights) => weights.len(),
            DrawDistribution::UniformDuration(low, high) => (high - low) as usize + 1,
            DrawDistribution::Exponential(_) => 1,
        }
    }
}

/// An event in a cached outcome whose time is drawn from a wide range, and so differs with each use.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sample) struct RandomlyTimedEvent {
    pub(in crate::sample) event: Event,
    /// The time from the failure or repair to the start of the random delay after which the event happens.
    pub(in crate::sample) delay_start_offset: Millis,
    /// The index of this event's delay in the list of random delays that are drawn afresh whenever the cached
    /// outcome is reused.
    pub(in crate::sample) draw_index: usize,
}

/// The cached effects of a failure, repair or pending event, up to the next settled state. All times are
/// offsets from that trigger.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) struct CachedOutcome {
    /// The state in which the cluster settles.
    pub(in crate::sample) end_state: StateId,
    /// The time from the failure, repair or timed event to the last event that it causes.
    pub(in crate::sample) duration: Millis,
    /// The changes of the cluster's availability, each with its time offset.
    pub(in crate::sample) availability_changes: Box<[(Millis, AvailabilityLevel)]>,
    /// The service changes that affect running SSIS packages, each with its time offset.
    pub(in crate::sample) package_changes: Box<[(Millis, PackageServiceChange)]>,
    /// For each resource whose state changed, the time from the failure or repair until it entered its final
    /// state.
    pub(in crate::sample) resource_state_changes: Box<[(ResourceId, Millis)]>,
    /// The changes of a role's owner node, each with its time offset and cause.
    pub(in crate::sample) failovers: Box<[(GroupId, Millis, MoveCause)]>,
    /// The nodes that lost cluster membership, each with the time offset.
    pub(in crate::sample) membership_losses: Box<[(NodeId, Millis)]>,
    /// The randomly timed events that the outcome schedules.
    pub(in crate::sample) randomly_timed_events: Box<[RandomlyTimedEvent]>,
    /// The events that were already scheduled when the failure or repair happened, and that it cancels.
    pub(in crate::sample) cancelled_events: Box<[Event]>,
    /// The number of simulation steps from the failure or repair until the cluster settled.
    pub(in crate::sample) step_count: u64,
    /// Whether the outcome consulted earlier failovers or membership losses. If so, it applies only to runs
    /// in which all of those have expired.
    pub(in crate::sample) used_failure_history: bool,
}

impl CachedOutcome {
    fn memory_bytes(&self) -> usize {
        size_of::<CachedOutcome>()
            + size_of_val(&*self.availability_changes)
            + size_of_val(&*self.package_changes)
            + size_of_val(&*self.resource_state_changes)
            + size_of_val(&*self.failovers)
            + size_of_val(&*self.membership_losses)
            + size_of_val(&*self.randomly_timed_events)
            + size_of_val(&*self.cancelled_events)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
enum OutcomeTreeNode {
    #[default]
    Unexplored,
    Branch(DrawDistribution, Box<[u32]>),
    CachedOutcome(Box<CachedOutcome>),
}

/// A decision tree from random draws to cached outcomes, stored in a vector with the root at index 0.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) struct OutcomeTree(Vec<OutcomeTreeNode>);

impl Default for OutcomeTree {
    fn default() -> Self {
        OutcomeTree(vec![OutcomeTreeNode::Unexplored])
    }
}

impl OutcomeTree {
    /// Draws random values along the tree to a cached outcome, and collects the durations of wide-range draws
    /// in `wide_draws`. Returns `None` if that path is not cached.
    pub(in crate::sample) fn draw_outcome(
        &self,
        random: &mut ChaCha12Rng,
        wide_draws: &mut Vec<Millis>,
    ) -> Option<&CachedOutcome> {
        let mut node = &self.0[0];
        loop {
            match node {
                OutcomeTreeNode::Unexplored => return None,
                OutcomeTreeNode::CachedOutcome(outcome) => return Some(outcome),
                OutcomeTreeNode::Branch(draw, branches) => {
                    let value = draw.sample(random);
                    if draw.is_too_wide_to_branch() {
                        wide_draws.push(draw.to_duration(value));
                    }
                    node = match branches[draw.branch_index(value)] {
                        0 => return None,
                        next => &self.0[next as usize],
                    };
                }
            }
        }
    }

    /// Stores an outcome under its sequence of draws. Returns the added memory in bytes.
    pub(in crate::sample) fn insert(&mut self, path: &[RecordedDraw], outcome: CachedOutcome) -> usize {
        let (mut node, mut bytes) = (0, outcome.memory_bytes());
        for choice in path {
            if let OutcomeTreeNode::Unexplored = self.0[node] {
                let branches = choice.distribution.branch_count();
                bytes += branches * size_of::<u32>();
                self.0[node] = OutcomeTreeNode::Branch(choice.distribution.clone(), vec![0; branches].into());
            }
            let next = self.0.len() as u32;
            let OutcomeTreeNode::Branch(draw, branches) = &mut self.0[node] else { return bytes };
            assert_eq!(*draw, choice.distribution, "the same is drawn after the same");
            let branch = &mut branches[choice.distribution.branch_index(choice.value)];
            if *branch == 0 {
                *branch = next;
                node = next as usize;
                self.0.push(OutcomeTreeNode::Unexplored);
                bytes += size_of::<OutcomeTreeNode>();
            } else {
                node = *branch as usize;
            }
        }
        self.0[node] = OutcomeTreeNode::CachedOutcome(Box::new(outcome));
        bytes
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    /// One branch too few would panic, and one too many would waste memory at every node.
    #[test]
    fn every_value_of_a_draw_has_a_branch_of_its_own() {
        for draw in [
            DrawDistribution::WeightedChoice([3, 1, 2].into()),
            DrawDistribution::UniformDuration(5, 9),
            DrawDistribution::UniformDuration(7, 7 + MAX_BRANCHES_PER_DRAW - 1),
        ] {
            let (low, high) = draw.bounds();
            let branches: Vec<usize> = (low..=high).map(|value| draw.branch_index(value)).collect();
            assert_eq!(branches, (0..draw.branch_count()).collect::<Vec<_>>(), "{draw:?}");
        }
        for wide in [
            DrawDistribution::UniformDuration(7, 7 + MAX_BRANCHES_PER_DRAW),
            DrawDistribution::Exponential(Millis(1)),
        ] {
            assert_eq!((wide.branch_index(9), wide.branch_count()), (0, 1), "{wide:?}");
        }
    }
}
