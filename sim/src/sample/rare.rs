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
use crate::history::record::{StepOutput, TraceDetailLevel};
use crate::model::time::{Millis, Timing};
use crate::sample::memo::OutcomeMemo;
use crate::sample::sampled_estate::{CannotSample, SampledEstate};
use crate::sample::simulated_run::SimulatedRun;
use crate::world::World;
use crate::world::queue;

/// The number of failure-and-repair cycles per importance-sampled run, unless it reaches its time limit
/// first.
pub(crate) const CYCLES: u64 = 1000;
/// The fixed-point scale of weighted milliseconds, so that the squares of a million runs add up exactly.
const FIXED_POINT_SCALE: f64 = 1024.0;
/// The number of steps after which a failure-and-repair cycle is aborted as endless.
const MAX_STEPS_PER_CYCLE: u64 = 100_000;
/// The time limit of an importance-sampled run: the longest that the event queue allows. It is hardly ever
/// reached.
pub const RUN_TIME_LIMIT: Millis = Millis(queue::MAX_EVENT_TIME.0 - 1);

/// A simulator that estimates rare outages of one estate, by importance sampling of failure-and-repair
/// cycles.
pub struct RareOutageSimulator<'a> {
    sampled_estate: &'a SampledEstate,
    initial_world: World,
    outcome_memo: Option<OutcomeMemo>,
    step_output: StepOutput,
    failure_rate_factor: f64,
}

/// The totals of runs that estimate rare outages by importance sampling. They are integers, so that they add
/// up exactly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct RareTally {
    /// The number of sampled runs, each of at most `CYCLES` failure-and-repair cycles.
    pub runs: u64,
    /// The number of failure-and-repair cycles in all runs.
    pub cycles: u64,
    /// The number of cycles with accelerated failure rates in which service was lost.
    pub hits: u64,
    /// The number of failure-and-repair cycles that were aborted before the cluster had recovered.
    pub given_up: u64,
    weighted_downtime: u128,
    simulated_time: u128,
    squared_downtime_sum: u128,
    squared_time_sum: u128,
    downtime_time_product_sum: u128,
}

impl<'a> RareOutageSimulator<'a> {
    /// Prepares importance sampling of an estate. Fails unless all failure times are exponential and nothing
    /// depends on the time of day.
    pub fn of(sampled: &'a SampledEstate) -> Result<RareOutageSimulator<'a>, CannotSample> {
        let estate = &sampled.scenario.estate;
        if canonical::depends_on_time_of_day(estate) {
            return Err(CannotSample::TellsTime);
        }
        let failures = &estate.rates.failures;
        let is_not_exponential = |timing: Timing| !matches!(timing, Timing::Exponential(_));
        if let Some(number) = failures.iter().position(|failure| is_not_exponential(failure.mttf)) {
            return Err(CannotSample::NotMemoryless(number));
        }
        let start = sampled.initial_world();
        let output = StepOutput::with_detail(TraceDetailLevel::Nothing);
        Ok(RareOutageSimulator {
            sampled_estate: sampled,
            initial_world: start,
            outcome_memo: Some(OutcomeMemo::default()),
            step_output: output,
            failure_rate_factor: acceleration_factor(sampled),
        })
    }

    /// Returns an upper bound on the memory used by the cache, in bytes.
    pub fn memory(&self) -> usize {
        self.outcome_memo.as_ref().map_or(0, OutcomeMemo::memory_bytes)
    }

    /// Simulates one importance-sampled run. `seed` and the run's index `number` determine its random
    /// numbers. Returns `None` once `stop` is set.
    pub fn run_unless_stopped(&mut self, seed: u64, number: u64, stop: &AtomicBool) -> Option<RareTally> {
        let mut run = SimulatedRun::new(self.sampled_estate, self.initial_world.clone(), seed, number, stop);
        let mut tally = RareTally { runs: 1, ..RareTally::default() };
        let mut downtime = 0.0;
        let mut continues = self.run_until_settled(&mut run);
        let begins = run.now;
        // Stop at half the time limit: a run that long has enough data.
        while continues && tally.cycles < CYCLES && run.now.0 < RUN_TIME_LIMIT.0 / 2 {
            tally.cycles += 1;
            let mut accelerated = run.clone();
            downtime += self.simulate_accelerated_cycle(&mut accelerated, &mut tally);
            // Continue the random stream, so that the two cycles draw different numbers.
            run.rng = accelerated.rng;
            continues = self.simulate_cycle(&mut run, |_, _| {});
        }
        tally.given_up += u64::from(!continues);
        tally.set_run_totals(
            (downtime * FIXED_POINT_SCALE).round() as u128,
            u128::from(run.now.since(begins).0),
        );
        (!run.is_cancelled()).then_some(tally)
    }

    /// Simulates until the cluster is first stable with nothing broken. Returns whether it got there.
    fn run_until_settled(&mut self, run: &mut SimulatedRun<'_>) -> bool {
        let mut turns = 0..MAX_STEPS_PER_CYCLE;
        turns
            .by_ref()
            .any(|_| is_fully_recovered(run) || !run.advance(&mut self.outcome_memo, &mut self.step_output));
        is_fully_recovered(run)
    }

    /// Simulates until something has failed, everything is repaired and the cluster is stable again. Returns
    /// whether it got there.
    fn simulate_cycle<'b>(
        &mut self,
        run: &mut SimulatedRun<'b>,
        mut after_step: impl FnMut(&mut SimulatedRun<'b>, bool),
    ) -> bool {
        let mut broken = false;
        for _ in 0..MAX_STEPS_PER_CYCLE {
            if !run.advance(&mut self.outcome_memo, &mut self.step_output) {
                return false;
            }
            broken |= !run.failure_schedule.is_all_repaired();
            if broken && is_fully_recovered(run) {
                return true;
            }
            after_step(run, broken);
        }
        false
    }

    /// Simulates one failure-and-repair cycle with raised failure rates, and returns its downtime weighted by
    /// the likelihood ratio (importance sampling).
    fn simulate_accelerated_cycle(&mut self, run: &mut SimulatedRun<'_>, tally: &mut RareTally) -> f64 {
        let before = run.outage_recorder.downtime_until(run.now);
        let weight_before = run.failure_schedule.likelihood_ratio_at(run.now);
        let (factor, mut phase) = (self.failure_rate_factor, FailureAccelerationPhase::BeforeFirstFailure);
        let ended = self.simulate_cycle(run, |run, broken| {
            // Nothing else may be drawn between a failure and its effects, because the draws of a cache
            // lookup are repeated.
            if run.is_in_cached_state() && broken {
                phase = phase.advance(run, factor);
            }
        });
        tally.given_up += u64::from(!ended);
        let lost = run.outage_recorder.downtime_until(run.now) - before;
        tally.hits += u64::from(lost > 0);
        lost as f64 * run.failure_schedule.likelihood_ratio_at(run.now) / weight_before
    }
}

/// Returns whether nothing is broken and the cluster has settled.
fn is_fully_recovered(run: &SimulatedRun<'_>) -> bool {
    run.is_idle() && run.failure_schedule.is_all_repaired()
}

/// The phase of a failure-and-repair cycle whose failure rates are accelerated for importance sampling.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FailureAccelerationPhase {
    /// Nothing has failed yet, and the true failure rates apply.
    BeforeFirstFailure,
    /// The failure rates are raised for importance sampling. `was_up` is whether the service has been
    /// available at any time since they were raised.
    Accelerated { was_up: bool },
    /// Service was lost, and the true failure rates apply again.
    AfterOutage,
}

impl FailureAccelerationPhase {
    /// Moves a failure-and-repair cycle to its next phase of importance sampling, and sets the failure rates
    /// for it. They are raised after the first failure, and restored when the service goes from up to down.
    fn advance(self, run: &mut SimulatedRun<'_>, factor: f64) -> FailureAccelerationPhase {
        let is_down = run.outage_recorder.is_service_down();
        match self {
            FailureAccelerationPhase::BeforeFirstFailure => {
                run.failure_schedule.accelerate_failure_rates(run.now, factor, &mut run.rng);
                FailureAccelerationPhase::Accelerated { was_up: !is_down }
            }
            FailureAccelerationPhase::Accelerated { was_up: true } if is_down => {
                run.failure_schedule.accelerate_failure_rates(run.now, 1.0, &mut run.rng);
                FailureAccelerationPhase::AfterOutage
            }
            FailureAccelerationPhase::Accelerated { was_up } => {
                FailureAccelerationPhase::Accelerated { was_up: was_up || !is_down }
            }
            FailureAccelerationPhase::AfterOutage => FailureAccelerationPhase::AfterOutage,
        }
    }
}

/// Returns the factor on failure rates that makes a failure and a repair equally likely to come next.
fn acceleration_factor(sampled: &SampledEstate) -> f64 {
    let failures = &sampled.scenario.estate.rates.failures;
    let all: f64 = failures.iter().map(|failure| 1.0 / failure.mttf.nominal().0 as f64).sum();
    let repair_times = failures.iter().filter_map(|failure| failure.mttr);
    let repairs = repair_times.map(|mttr| 1.0 / mttr.nominal().0.max(1) as f64);
    (repairs.fold(0.0, f64::max) / all).max(1.0)
}

impl RareTally {
    /// Sets the totals of one run from its downtime, scaled by [`FIXED_POINT_SCALE`], and its length.
    fn set_run_totals(&mut self, down: u128, time: u128) {
        (self.weighted_downtime, self.simulated_time) = (down, time);
        (self.squared_downtime_sum, self.squared_time_sum, self.downtime_time_product_sum) =
            (down * down, time * time, down * time);
    }

    /// Adds the totals of other importance-sampled runs.
    pub fn merge(&mut self, other: &RareTally) {
        self.runs += other.runs;
        self.cycles += other.cycles;
        self.hits += other.hits;
        self.given_up += other.given_up;
        self.weighted_downtime += other.weighted_downtime;
        self.simulated_time += other.simulated_time;
        self.squared_downtime_sum += other.squared_downtime_sum;
        self.squared_time_sum += other.squared_time_sum;
        self.downtime_time_product_sum += other.downtime_time_product_sum;
    }

    /// Returns the estimated unavailability and its standard error; `None` with fewer than two runs.
    pub fn unavailability(&self, parts: u16) -> Option<(f64, f64)> {
        if self.runs < 2 || self.simulated_time == 0 {
            return None;
        }
        let whole = FIXED_POINT_SCALE * f64::from(parts);
        let (runs, time) = (self.runs as f64, self.simulated_time as f64);
        let share = self.weighted_downtime as f64 / time;
        let squares = self.squared_downtime_sum as f64 - 2.0 * share * self.downtime_time_product_sum as f64
            + share * share * self.squared_time_sum as f64;
        let error = (squares.max(0.0) / (runs - 1.0) * runs).sqrt() / time;
        Some((share / whole, error / whole))
    }
}
