//! Simulates the runs of a sample on all cores, and shows the progress on a terminal.

use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};

use callboard_sim::sample::estimate::{self, Confidence};
use callboard_sim::sample::rare::{RareOutageSimulator, RareTally};
use callboard_sim::sample::sampled_estate::{CannotSample, SampledEstate};
use callboard_sim::sample::simulated_run::RunSimulator;
use callboard_sim::sample::tally::Tally;

use super::worker_pool::{PoolResult, RunAccumulator, RunBatchRequest, Worker, WorkerPool};
use crate::error::Error;
use crate::io::Io;
use crate::progress::ProgressLine;

/// Maximum threads per core. Each thread has its own cache, so more would only cost memory.
const THREADS_PER_CORE: usize = 4;

/// The number of runs, the seed and the target precision of a Monte Carlo estimate of availability.
#[derive(Debug, Clone)]
pub(crate) struct SamplingOptions {
    /// The range of run numbers to simulate. Each number selects its own random stream.
    pub lives: Range<u64>,
    /// Seed for random times and choices.
    pub seed: u64,
    /// The number of worker threads; `None` means one per core. It does not affect the result.
    pub threads: Option<usize>,
    /// The relative precision at which to stop early: the confidence interval's half-width divided by the
    /// mean unavailability.
    pub precision: Option<f64>,
    /// The confidence level of the interval around the estimated unavailability.
    pub confidence: Confidence,
}

impl SamplingOptions {
    fn is_precise_enough(&self, half_width: f64, mean: f64) -> bool {
        mean > 0.0 && self.precision.is_some_and(|wanted| half_width <= wanted * mean)
    }
}

/// Simulates fixed-length runs of the estate, and adds up their downtime.
pub(crate) fn runs(
    options: &SamplingOptions,
    sampled: &SampledEstate,
    io: &mut Io<'_>,
) -> Result<PoolResult<Tally>, Error> {
    let parts = sampled.watch.parts(&sampled.scenario.estate);
    let is_enough = |tally: &Tally| {
        let found = estimate::unavailability(tally, sampled.length(), parts, options.confidence);
        found.is_some_and(|found| options.is_precise_enough(found.high - found.mean, found.mean))
    };
    let (cache, stop) = (&CacheSize::default(), &*io.stop.clone());
    let worker = || -> Worker<'_, Tally> {
        let (mut runs, mut peak) = (RunSimulator::of(sampled), 0);
        Box::new(move |number, tally| {
            runs.add_unless_stopped(options.seed, number, tally, stop);
            cache.record_thread_size(&mut peak, runs.memory());
        })
    };
    let nothing =
        Tally::empty(sampled.failure_names().count(), sampled.scenario.estate.rates.package_runs.len());
    run_worker_pool(options, &WorkerPool { nothing, worker: &worker, is_enough: &is_enough, stop }, cache, io)
}

/// Estimates rare outages by importance sampling: simulates failure-and-repair cycles with raised failure
/// rates.
pub(crate) fn sample_rare_outages(
    options: &SamplingOptions,
    sampled: &SampledEstate,
    io: &mut Io<'_>,
) -> Result<Result<PoolResult<RareTally>, Error>, CannotSample> {
    RareOutageSimulator::of(sampled)?;
    let parts = sampled.watch.parts(&sampled.scenario.estate);
    let is_enough = |tally: &RareTally| {
        let found = tally.unavailability(parts);
        found.is_some_and(|(share, error)| {
            options.is_precise_enough(options.confidence.normal_critical_value() * error, share)
        })
    };
    let (cache, stop) = (&CacheSize::default(), &*io.stop.clone());
    let worker = || -> Worker<'_, RareTally> {
        let (mut cycles, mut peak) = (RareOutageSimulator::of(sampled).expect("it was fit a moment ago"), 0);
        Box::new(move |number, tally| {
            if let Some(run) = cycles.run_unless_stopped(options.seed, number, stop) {
                tally.merge(&run);
            }
            cache.record_thread_size(&mut peak, cycles.memory());
        })
    };
    let nothing = RareTally::default();
    let pool = WorkerPool { nothing, worker: &worker, is_enough: &is_enough, stop };
    Ok(run_worker_pool(options, &pool, cache, io))
}

/// The sum of the peak cache sizes of all threads, in bytes.
#[derive(Default)]
struct CacheSize(AtomicUsize);

impl CacheSize {
    /// Adds the growth of one thread's cache to the total. `peak` tracks that thread's largest size so far,
    /// because a cache that does not help is dropped.
    fn record_thread_size(&self, peak: &mut usize, now: usize) {
        self.0.fetch_add(now.saturating_sub(*peak), Ordering::Relaxed);
        *peak = now.max(*peak);
    }
}

fn run_worker_pool<S: RunAccumulator>(
    options: &SamplingOptions,
    pool: &WorkerPool<'_, '_, S>,
    cache: &CacheSize,
    io: &mut Io<'_>,
) -> Result<PoolResult<S>, Error> {
    io.stop_when_interrupted();
    let cores = || std::thread::available_parallelism().map_or(1, usize::from);
    let request = RunBatchRequest {
        lives: options.lives.clone(),
        threads: options.threads.map_or_else(cores, |threads| threads.min(THREADS_PER_CORE * cores())),
        may_end: options.precision.is_some(),
    };
    let progress = ProgressLine::start("simulating runs", &io.progress);
    let Range { start, end } = options.lives;
    let result = pool.run(&request, |simulated| progress.set_position(simulated - start, end - start));
    Ok(PoolResult { cache_bytes: cache.0.load(Ordering::Relaxed), ..result })
}
