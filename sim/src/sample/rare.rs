//! Estimates very small unavailability by importance sampling, where plain runs would hardly ever show an
//! outage.
//!
//! A cycle lasts from one moment at which nothing is broken and the cluster is settled to the next.
//! Unavailability is the downtime per cycle divided by the length of a cycle. Cycles follow each other as in
//! a normal run. For each, a second cycle from the same start accelerates the failure rates after the first
//! failure until service is lost, so that further failures come before the repair. Its downtime is weighted
//! by its likelihood under the true rates over that under the accelerated ones, which keeps the estimate
//! unbiased.

use std::sync::atomic::AtomicBool;

use crate::engine::canonical;
use crate::history::record::{Detail, Step};
use crate::model::time::{Millis, Timing};
use crate::sample::memo::Memo;
use crate::sample::sampled_estate::{CannotSample, SampledEstate};
use crate::sample::simulated_run::SimulatedRun;
use crate::world::World;
use crate::world::queue;

/// The number of cycles per run, unless the run reaches its time limit first.
pub const CYCLES: u64 = 1000;
/// The fixed-point scale of weighted milliseconds, so that the squares of a million runs add up exactly.
const FIXED_POINT_SCALE: f64 = 1024.0;
/// The number of steps after which a cycle is aborted as endless.
const MAX_STEPS_PER_CYCLE: u64 = 100_000;
/// The time limit of a run of cycles: the longest that the event queue allows. It is hardly ever reached.
pub const LENGTH: Millis = Millis(queue::LAST.0 - 1);

/// Simulates runs of importance-sampled cycles for one estate.
pub struct Cycles<'a> {
    sampled: &'a SampledEstate,
    start: World,
    memo: Option<Memo>,
    output: Step,
    factor: f64,
}

/// The integer totals of importance-sampled runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct RareTally {
    /// The number of runs, each of at most [`CYCLES`] cycles.
    pub runs: u64,
    /// The number of cycles in all runs.
    pub cycles: u64,
    /// The number of accelerated cycles in which service was lost.
    pub hits: u64,
    /// The number of cycles that were aborted.
    pub given_up: u64,
    down: u128,
    time: u128,
    down_squares: u128,
    time_squares: u128,
    products: u128,
}

impl<'a> Cycles<'a> {
    /// Prepares the sampling. It fails unless all failure times are exponential and nothing depends on the
    /// time of day.
    pub fn of(sampled: &'a SampledEstate) -> Result<Cycles<'a>, CannotSample> {
        let estate = &sampled.scenario.estate;
        if canonical::depends_on_time_of_day(estate) {
            return Err(CannotSample::TellsTime);
        }
        let failures = &estate.rates.failures;
        let spread = |timing: Timing| !matches!(timing, Timing::Exponential(_));
        if let Some(number) = failures.iter().position(|failure| spread(failure.mttf)) {
            return Err(CannotSample::NotMemoryless(number));
        }
        let start = World::unscripted(&sampled.scenario);
        let output = Step::with_detail(Detail::Nothing);
        Ok(Cycles {
            sampled,
            start,
            memo: Some(Memo::default()),
            output,
            factor: acceleration_factor(sampled),
        })
    }

    /// An upper bound on the memory used by the cache, in bytes.
    pub fn memory(&self) -> usize {
        self.memo.as_ref().map_or(0, Memo::bytes)
    }

    /// Simulates the run with index `number` in the series given by `seed`.
    pub fn run(&mut self, seed: u64, number: u64) -> RareTally {
        self.run_unless_stopped(seed, number, &AtomicBool::new(false)).expect("nobody stops it")
    }

    /// Like [`Cycles::run`], but returns `None` once `stop` is set.
    pub fn run_unless_stopped(&mut self, seed: u64, number: u64, stop: &AtomicBool) -> Option<RareTally> {
        let mut run = SimulatedRun::begin(self.sampled, self.start.clone(), seed, number, stop);
        let mut tally = RareTally { runs: 1, ..RareTally::default() };
        let mut lost = 0.0;
        let mut continues = self.run_until_settled(&mut run);
        let begins = run.now;
        // Stop at half the time limit: a run that long has enough data.
        while continues && tally.cycles < CYCLES && run.now.0 < LENGTH.0 / 2 {
            tally.cycles += 1;
            let mut accelerated = run.clone();
            lost += self.simulate_accelerated_cycle(&mut accelerated, &mut tally);
            // Continue the random stream, so that the two cycles draw different numbers.
            run.random = accelerated.random;
            continues = self.simulate_cycle(&mut run, |_, _| {});
        }
        tally.given_up += u64::from(!continues);
        tally.add_up((lost * FIXED_POINT_SCALE).round() as u128, u128::from(run.now.since(begins).0));
        (!run.is_stopped()).then_some(tally)
    }

    /// Runs until the cluster is first stable. Returns whether it got there.
    fn run_until_settled(&mut self, run: &mut SimulatedRun<'_>) -> bool {
        let mut turns = 0..MAX_STEPS_PER_CYCLE;
        turns.by_ref().any(|_| is_fully_recovered(run) || !run.advance(&mut self.memo, &mut self.output));
        is_fully_recovered(run)
    }

    /// Runs until something has failed, everything is repaired and the cluster is stable. Returns whether it got there.
    fn simulate_cycle<'b>(
        &mut self,
        run: &mut SimulatedRun<'b>,
        mut each: impl FnMut(&mut SimulatedRun<'b>, bool),
    ) -> bool {
        let mut broken = false;
        for _ in 0..MAX_STEPS_PER_CYCLE {
            if !run.advance(&mut self.memo, &mut self.output) {
                return false;
            }
            broken |= !run.schedule.all_repaired();
            if broken && is_fully_recovered(run) {
                return true;
            }
            each(run, broken);
        }
        false
    }

    /// Simulates an accelerated cycle, and returns its downtime weighted by the likelihood ratio.
    fn simulate_accelerated_cycle(&mut self, run: &mut SimulatedRun<'_>, tally: &mut RareTally) -> f64 {
        let before = run.log.down(run.now);
        let weight_before = run.schedule.weight(run.now);
        let (factor, mut phase) = (self.factor, Phase::BeforeFirstFailure);
        let ended = self.simulate_cycle(run, |run, broken| {
            // Nothing else may be drawn between a trigger and its effects: the draws of a cache lookup are repeated.
            if run.is_cached() && broken {
                phase = phase.after(run, factor);
            }
        });
        tally.given_up += u64::from(!ended);
        let lost = run.log.down(run.now) - before;
        tally.hits += u64::from(lost > 0);
        lost as f64 * run.schedule.weight(run.now) / weight_before
    }
}

/// Whether nothing is broken and the cluster has settled.
fn is_fully_recovered(run: &SimulatedRun<'_>) -> bool {
    run.is_at_rest() && run.schedule.all_repaired()
}

/// The phase of an accelerated cycle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Nothing has failed yet, and the true rates apply.
    BeforeFirstFailure,
    /// Failures are accelerated. `was_up` is whether the service has been available since that began.
    Accelerated { was_up: bool },
    /// Service was lost, and the true rates apply again.
    Over,
}

impl Phase {
    /// Moves to the next phase. Acceleration starts after the first failure, and ends when the service goes
    /// from up to down.
    fn after(self, run: &mut SimulatedRun<'_>, factor: f64) -> Phase {
        let is_down = run.log.is_down();
        match self {
            Phase::BeforeFirstFailure => {
                run.schedule.accelerate(run.now, factor, &mut run.random);
                Phase::Accelerated { was_up: !is_down }
            }
            Phase::Accelerated { was_up: true } if is_down => {
                run.schedule.accelerate(run.now, 1.0, &mut run.random);
                Phase::Over
            }
            Phase::Accelerated { was_up } => Phase::Accelerated { was_up: was_up || !is_down },
            Phase::Over => Phase::Over,
        }
    }
}

/// The acceleration factor that makes a failure and a repair equally likely to come next.
fn acceleration_factor(sampled: &SampledEstate) -> f64 {
    let failures = &sampled.scenario.estate.rates.failures;
    let all: f64 = failures.iter().map(|failure| 1.0 / failure.mttf.nominal().0 as f64).sum();
    let repair_times = failures.iter().filter_map(|failure| failure.mttr);
    let repairs = repair_times.map(|mttr| 1.0 / mttr.nominal().0.max(1) as f64);
    (repairs.fold(0.0, f64::max) / all).max(1.0)
}

impl RareTally {
    /// Sets the totals of one run from its downtime, scaled by [`FIXED_POINT_SCALE`], and its length.
    fn add_up(&mut self, down: u128, time: u128) {
        (self.down, self.time) = (down, time);
        (self.down_squares, self.time_squares, self.products) = (down * down, time * time, down * time);
    }

    /// Adds the totals of other runs.
    pub fn merge(&mut self, other: &RareTally) {
        self.runs += other.runs;
        self.cycles += other.cycles;
        self.hits += other.hits;
        self.given_up += other.given_up;
        self.down += other.down;
        self.time += other.time;
        self.down_squares += other.down_squares;
        self.time_squares += other.time_squares;
        self.products += other.products;
    }

    /// The estimated unavailability and its standard error; `None` with fewer than two runs.
    pub fn share(&self, parts: u16) -> Option<(f64, f64)> {
        if self.runs < 2 || self.time == 0 {
            return None;
        }
        let whole = FIXED_POINT_SCALE * f64::from(parts);
        let (runs, time) = (self.runs as f64, self.time as f64);
        let share = self.down as f64 / time;
        let squares = self.down_squares as f64 - 2.0 * share * self.products as f64
            + share * share * self.time_squares as f64;
        let error = (squares.max(0.0) / (runs - 1.0) * runs).sqrt() / time;
        Some((share / whole, error / whole))
    }
}
