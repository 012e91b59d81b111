//! The only source of randomness in the engine.
//!
//! Each random choice has a default, called its typical outcome: option 0, or the duration `nominal`. An
//! event handler cannot tell which implementation of [`Choices`] it is using.

use std::ops::RangeInclusive;

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha12Rng;

pub use crate::model::decision::{ChoicePoint, Decision, FixedRandomChoice};
use crate::model::ids::GroupId;
use crate::model::time::Millis;

/// A source of outcomes for the engine's random choices.
pub trait Choices {
    /// Picks the index of an option at random. `weights[i]` is the relative probability of option `i`; at
    /// least one weight is not zero.
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize;
    /// Picks a duration within `range`; `nominal` is the typical one.
    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis;

    /// Announces that the next random choice affects only the given role (resource group). Without this call,
    /// a choice counts as affecting the whole cluster.
    fn limit_next_choice_to_role(&mut self, _role: GroupId) {}

    /// Whether this source always returns the default outcome of a random choice. If so, a run uses the
    /// outcomes that its scenario fixes in `[[choice]]` entries instead.
    fn is_textbook(&self) -> bool {
        false
    }

    /// Picks an exponentially distributed duration, by drawing a quantile from `QUANTILES`.
    fn exponential(&mut self, site: ChoicePoint, mean: Millis) -> Millis {
        exponential(mean, self.duration(site, MEAN_QUANTILE, QUANTILES))
    }
}

/// The range of quantiles of an exponential distribution, in millionths.
pub(crate) const QUANTILES: RangeInclusive<Millis> = Millis(1)..=Millis(999_999);
/// The quantile at which an exponential distribution has its mean, in millionths.
const MEAN_QUANTILE: Millis = Millis(632_121);

/// The value of an exponential distribution at a quantile, which is given in millionths.
pub(crate) fn exponential(mean: Millis, quantile: Millis) -> Millis {
    if quantile == MEAN_QUANTILE {
        return mean;
    }
    let survival = 1.0 - quantile.0 as f64 / 1e6;
    Millis((-survival.ln() * mean.0 as f64).round() as u64)
}

/// A source of random choices that always returns the default outcome: the first option, or the typical
/// duration.
#[derive(Debug, Clone, Copy, Default)]
pub struct Nominal;

impl Choices for Nominal {
    fn pick(&mut self, _: ChoicePoint, _: &[u32]) -> usize {
        0
    }

    fn duration(&mut self, _: ChoicePoint, nominal: Millis, _: RangeInclusive<Millis>) -> Millis {
        nominal
    }

    fn is_textbook(&self) -> bool {
        true
    }
}

/// A source of random choices that draws from ChaCha12, seeded with one number: the same seed gives the same
/// run on every machine.
#[derive(Debug, Clone)]
pub struct Seeded(ChaCha12Rng);

impl Seeded {
    /// Creates a generator from a seed.
    pub fn new(seed: u64) -> Self {
        Seeded(ChaCha12Rng::seed_from_u64(seed))
    }
}

impl Choices for Seeded {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        BorrowedRngChoices(&mut self.0).pick(site, weights)
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        BorrowedRngChoices(&mut self.0).duration(site, nominal, range)
    }
}

/// A [`Choices`] that draws from a borrowed random number generator.
#[derive(Debug)]
pub(crate) struct BorrowedRngChoices<'a>(pub &'a mut ChaCha12Rng);

impl Choices for BorrowedRngChoices<'_> {
    fn pick(&mut self, _: ChoicePoint, weights: &[u32]) -> usize {
        let total: u64 = weights.iter().map(|weight| u64::from(*weight)).sum();
        let mut draw = self.0.random_range(0..total);
        for (option, weight) in weights.iter().enumerate() {
            match draw.checked_sub(u64::from(*weight)) {
                Some(rest) => draw = rest,
                None => return option,
            }
        }
        unreachable!("the draw is below the sum of the weights")
    }

    fn duration(&mut self, _: ChoicePoint, _: Millis, range: RangeInclusive<Millis>) -> Millis {
        Millis(self.0.random_range(range.start().0..=range.end().0))
    }
}

/// A wrapper around a source of random choices that records each outcome, so that a run can be replayed.
#[derive(Debug, Clone)]
pub struct Recording<C> {
    inner: C,
    /// The outcomes of the random choices made so far, in order.
    pub decisions: Vec<Decision>,
}

impl<C> Recording<C> {
    /// Wraps `inner`, so that its outcomes are recorded.
    pub fn new(inner: C) -> Self {
        Recording { inner, decisions: Vec::new() }
    }
}

impl<C: Choices> Choices for Recording<C> {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        let option = self.inner.pick(site, weights);
        self.decisions.push(Decision::Picked(site, option));
        option
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        let lasted = self.inner.duration(site, nominal, range);
        self.decisions.push(Decision::Lasted(site, lasted));
        lasted
    }

    fn limit_next_choice_to_role(&mut self, role: GroupId) {
        self.inner.limit_next_choice_to_role(role);
    }
}

/// A source of random choices that replays recorded outcomes. If they run out or do not match the run, it
/// returns the default outcome and sets [`Replay::diverged`].
#[derive(Debug, Clone)]
pub struct Replay {
    decisions: std::vec::IntoIter<Decision>,
    has_diverged: bool,
}

impl Replay {
    /// Creates a source of choices that replays `decisions` in order.
    pub fn new(decisions: Vec<Decision>) -> Self {
        Replay { decisions: decisions.into_iter(), has_diverged: false }
    }

    /// Whether the run made other random choices than the recorded ones.
    pub fn diverged(&self) -> bool {
        self.has_diverged || self.decisions.len() > 0
    }
}

impl Choices for Replay {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        match self.decisions.next() {
            Some(Decision::Picked(at, option)) if at == site && option < weights.len() => option,
            _ => {
                self.has_diverged = true;
                0
            }
        }
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        match self.decisions.next() {
            Some(Decision::Lasted(at, lasted)) if at == site && range.contains(&lasted) => lasted,
            _ => {
                self.has_diverged = true;
                nominal
            }
        }
    }
}

/// A source of random choices in which given choices, identified by their position in the run, have fixed
/// outcomes. All others have their default outcome.
#[derive(Debug, Clone)]
pub struct FixedChoices<'a> {
    fixed_outcomes: &'a [FixedRandomChoice],
    choices_made: usize,
}

impl<'a> FixedChoices<'a> {
    /// Creates a source of random choices with these fixed outcomes, which may be listed in any order.
    pub fn new(chosen: &'a [FixedRandomChoice]) -> Self {
        FixedChoices { fixed_outcomes: chosen, choices_made: 0 }
    }

    fn next_fixed_outcome(&mut self) -> Option<Decision> {
        let number = self.choices_made;
        self.choices_made += 1;
        // Fast path: if every choice is fixed, each one is at the index of its number.
        self.fixed_outcomes
            .get(number)
            .into_iter()
            .chain(self.fixed_outcomes)
            .find(|chosen| chosen.number == number)
            .map(|chosen| chosen.decision)
    }
}

impl Choices for FixedChoices<'_> {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        match self.next_fixed_outcome() {
            Some(Decision::Picked(at, option)) if at == site && option < weights.len() => option,
            _ => 0,
        }
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        match self.next_fixed_outcome() {
            Some(Decision::Lasted(at, lasted)) if at == site && range.contains(&lasted) => lasted,
            _ => nominal,
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_seeded_pick_never_takes_an_option_without_weight() {
        let mut choices = Seeded::new(7);
        for _ in 0..200 {
            assert_ne!(choices.pick(ChoicePoint::Placement, &[1, 0, 3]), 1);
        }
    }

    #[test]
    fn a_replay_repeats_and_reports_what_does_not_fit() {
        let mut recording = Recording::new(Seeded::new(3));
        let range = Millis(4001)..=Millis(5000);
        let picked = recording.pick(ChoicePoint::Placement, &[1, 1, 1]);
        let lasted = recording.duration(ChoicePoint::HeartbeatPhase, Millis(5000), range.clone());
        let mut replay = Replay::new(recording.decisions);
        assert_eq!(replay.pick(ChoicePoint::Placement, &[1, 1, 1]), picked);
        assert_eq!(replay.duration(ChoicePoint::HeartbeatPhase, Millis(5000), range), lasted);
        assert!(!replay.diverged());
        assert_eq!(replay.pick(ChoicePoint::Placement, &[1]), 0);
        assert!(replay.diverged());
    }
}
