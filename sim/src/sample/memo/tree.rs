//! A decision tree that maps the random draws after a trigger to its cached outcome.

use rand::RngExt;
use rand_chacha::ChaCha12Rng;

use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::time::Millis;
use crate::sample::memo::StateId;
use crate::sample::package_runs::PackageChange;
use crate::sample::watch::Level;
use crate::world::MoveCause;
use crate::world::choices::{QUANTILES, exponential};
use crate::world::event::Event;

/// A draw from more values than this is *wide*. It does not branch the tree, and only sets the time of one
/// event.
pub(super) const MAX_BRANCHING_VALUES: u64 = 4096;

/// A random draw and the value that it gave.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) struct RecordedDraw {
    pub(in crate::sample) draw: Draw,
    /// The option index, duration in milliseconds or quantile that was drawn.
    pub(in crate::sample) value: u64,
}

/// The distribution of one random draw.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) enum Draw {
    /// A pick among options with these weights.
    Pick(Box<[u32]>),
    /// A uniform duration between two bounds, inclusive.
    Length(u64, u64),
    /// An exponential duration with this mean. The drawn value is its quantile.
    Exponential(Millis),
}

impl Draw {
    /// Draws a value, using the generator exactly as [`crate::world::choices::Drawn`] does.
    pub(in crate::sample) fn draw(&self, random: &mut ChaCha12Rng) -> u64 {
        match self {
            Draw::Pick(weights) => {
                let total: u64 = weights.iter().map(|weight| u64::from(*weight)).sum();
                let mut draw = random.random_range(0..total);
                let mut option = 0;
                while let Some(rest) = draw.checked_sub(u64::from(weights[option])) {
                    draw = rest;
                    option += 1;
                }
                option as u64
            }
            Draw::Length(low, high) => random.random_range(*low..=*high),
            Draw::Exponential(_) => random.random_range(QUANTILES.start().0..=QUANTILES.end().0),
        }
    }

    /// Converts a drawn value to a duration.
    pub(in crate::sample) fn length(&self, value: u64) -> Millis {
        match self {
            Draw::Exponential(mean) => exponential(*mean, Millis(value)),
            _ => Millis(value),
        }
    }

    /// The smallest and the largest value that can be drawn.
    pub(in crate::sample) fn ends(&self) -> (u64, u64) {
        match self {
            Draw::Pick(weights) => (0, weights.len() as u64 - 1),
            Draw::Length(low, high) => (*low, *high),
            Draw::Exponential(_) => (QUANTILES.start().0, QUANTILES.end().0),
        }
    }

    pub(in crate::sample) fn is_wide(&self) -> bool {
        match self {
            Draw::Pick(_) => false,
            Draw::Length(low, high) => high - low >= MAX_BRANCHING_VALUES,
            Draw::Exponential(_) => true,
        }
    }

    /// The index of the tree branch for a drawn value.
    fn branch(&self, value: u64) -> usize {
        match self {
            _ if self.is_wide() => 0,
            Draw::Pick(_) => value as usize,
            Draw::Length(low, _) => (value - low) as usize,
            Draw::Exponential(_) => 0,
        }
    }

    fn branches(&self) -> usize {
        match self {
            _ if self.is_wide() => 1,
            Draw::Pick(weights) => weights.len(),
            Draw::Length(low, high) => (high - low) as usize + 1,
            Draw::Exponential(_) => 1,
        }
    }
}

/// An event in a cached outcome whose time comes from a wide draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sample) struct DrawnEvent {
    pub(in crate::sample) event: Event,
    /// The offset from the trigger at which the drawn duration starts.
    pub(in crate::sample) from: Millis,
    /// The index of its draw among the wide draws of the outcome.
    pub(in crate::sample) draw: usize,
}

/// The cached effects of a trigger, up to the next settled state. All times are offsets from the trigger.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) struct CachedOutcome {
    /// The state in which the cluster settles.
    pub(in crate::sample) to: StateId,
    /// The offset of the last event.
    pub(in crate::sample) lasts: Millis,
    /// The changes of the availability level.
    pub(in crate::sample) levels: Box<[(Millis, Level)]>,
    /// The changes that affect running packages.
    pub(in crate::sample) changes: Box<[(Millis, PackageChange)]>,
    /// The offset at which each changed resource entered its state.
    pub(in crate::sample) since: Box<[(ResourceId, Millis)]>,
    /// The owner changes of groups.
    pub(in crate::sample) failovers: Box<[(GroupId, Millis, MoveCause)]>,
    /// The membership losses of nodes.
    pub(in crate::sample) losses: Box<[(NodeId, Millis)]>,
    /// The randomly timed events that the outcome schedules.
    pub(in crate::sample) opened: Box<[DrawnEvent]>,
    /// The previously pending events that the outcome cancels.
    pub(in crate::sample) closed: Box<[Event]>,
    /// The number of engine steps that the outcome took.
    pub(in crate::sample) steps: u64,
    /// Whether the outcome consulted earlier failovers or losses. If so, it applies only when all of those
    /// have expired.
    pub(in crate::sample) used_history: bool,
}

impl CachedOutcome {
    fn bytes(&self) -> usize {
        size_of::<CachedOutcome>()
            + size_of_val(&*self.levels)
            + size_of_val(&*self.changes)
            + size_of_val(&*self.since)
            + size_of_val(&*self.failovers)
            + size_of_val(&*self.losses)
            + size_of_val(&*self.opened)
            + size_of_val(&*self.closed)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
enum TreeNode {
    #[default]
    Unknown,
    Branch(Draw, Box<[u32]>),
    CachedOutcome(Box<CachedOutcome>),
}

/// A decision tree over random draws, stored in a vector with the root at index 0.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::sample) struct Tree(Vec<TreeNode>);

impl Default for Tree {
    fn default() -> Self {
        Tree(vec![TreeNode::Unknown])
    }
}

impl Tree {
    /// Draws random values along the tree to a cached outcome, and collects the wide draws in `wide`. `None`
    /// if that path is not cached.
    pub(in crate::sample) fn find(
        &self,
        random: &mut ChaCha12Rng,
        wide: &mut Vec<Millis>,
    ) -> Option<&CachedOutcome> {
        let mut place = &self.0[0];
        loop {
            match place {
                TreeNode::Unknown => return None,
                TreeNode::CachedOutcome(end) => return Some(end),
                TreeNode::Branch(draw, branches) => {
                    let value = draw.draw(random);
                    if draw.is_wide() {
                        wide.push(draw.length(value));
                    }
                    place = match branches[draw.branch(value)] {
                        0 => return None,
                        next => &self.0[next as usize],
                    };
                }
            }
        }
    }

    /// Stores an outcome under its sequence of draws. Returns the added memory in bytes.
    pub(in crate::sample) fn add(&mut self, path: &[RecordedDraw], end: CachedOutcome) -> usize {
        let (mut place, mut bytes) = (0, end.bytes());
        for choice in path {
            if let TreeNode::Unknown = self.0[place] {
                let branches = choice.draw.branches();
                bytes += branches * size_of::<u32>();
                self.0[place] = TreeNode::Branch(choice.draw.clone(), vec![0; branches].into());
            }
            let next = self.0.len() as u32;
            let TreeNode::Branch(draw, branches) = &mut self.0[place] else { return bytes };
            assert_eq!(*draw, choice.draw, "the same is drawn after the same");
            let branch = &mut branches[choice.draw.branch(choice.value)];
            if *branch == 0 {
                *branch = next;
                place = next as usize;
                self.0.push(TreeNode::Unknown);
                bytes += size_of::<TreeNode>();
            } else {
                place = *branch as usize;
            }
        }
        self.0[place] = TreeNode::CachedOutcome(Box::new(end));
        bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One branch too few would panic, and one too many would waste memory at every node.
    #[test]
    fn every_value_of_a_draw_has_a_branch_of_its_own() {
        for draw in
            [Draw::Pick([3, 1, 2].into()), Draw::Length(5, 9), Draw::Length(7, 7 + MAX_BRANCHING_VALUES - 1)]
        {
            let (low, high) = draw.ends();
            let branches: Vec<usize> = (low..=high).map(|value| draw.branch(value)).collect();
            assert_eq!(branches, (0..draw.branches()).collect::<Vec<_>>(), "{draw:?}");
        }
        for wide in [Draw::Length(7, 7 + MAX_BRANCHING_VALUES), Draw::Exponential(Millis(1))] {
            assert_eq!((wide.branch(9), wide.branches()), (0, 1), "{wide:?}");
        }
    }
}
