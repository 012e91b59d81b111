//! Simulates the runs of a sample on all cores, and shows the progress on a terminal.

use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};

use callboard_sim::sample::estimate::{self, Confidence};
use callboard_sim::sample::rare::{Cycles, RareTally};
use callboard_sim::sample::sampled_estate::{CannotSample, SampledEstate};
use callboard_sim::sample::simulated_run::RunSimulator;
use callboard_sim::sample::tally::Tally;

use super::worker_pool::{PoolResult, Request, Sum, Worker, WorkerPool};
use crate::error::Error;
use crate::io::Io;
use crate::progress::Progress;

// Earlier names.
#[deprecated(note = "renamed to `SamplingOptions`")]
pub use SamplingOptions as Terms;
#[deprecated(note = "renamed to `runs`")]
pub use runs as lives;

/// Each thread has a cache of its own: more than this would cost memory and gain nothing.
const THREADS_PER_CORE: usize = 4;

/// How many runs, and how they are drawn.
#[derive(Debug, Clone)]
pub struct SamplingOptions {
    /// The runs, by number.
    pub lives: Range<u64>,
    /// Seed for random times and choices.
    pub seed: u64,
    /// Number of threads; the result is the same (default: one per core).
    pub threads: Option<usize>,
    /// The half-width of the interval, as a share of the unavailability, at which it is enough.
    pub precision: Option<f64>,
    /// How sure the interval is to be.
    pub confidence: Confidence,
}

impl SamplingOptions {
    fn are_met_by(&self, half: f64, mean: f64) -> bool {
        mean > 0.0 && self.precision.is_some_and(|wanted| half <= wanted * mean)
    }
}

/// Simulates runs of the length that the study says.
pub fn runs(
    options: &SamplingOptions,
    study: &SampledEstate,
    io: &mut Io<'_>,
) -> Result<PoolResult<Tally>, Error> {
    let parts = study.watch.parts(&study.scenario.estate);
    let is_enough = |tally: &Tally| {
        let found = estimate::unavailability(tally, study.length(), parts, options.confidence);
        found.is_some_and(|found| options.are_met_by(found.high - found.mean, found.mean))
    };
    let (cache, stop) = (&CacheSize::default(), &*io.stop.clone());
    let worker = || -> Worker<'_, Tally> {
        let (mut runs, mut own) = (RunSimulator::of(study), 0);
        Box::new(move |number, tally| {
            runs.add_unless_stopped(options.seed, number, tally, stop);
            cache.update(&mut own, runs.memory());
        })
    };
    let nothing = Tally::of_nothing(study.causes().count(), study.scenario.estate.rates.package_runs.len());
    draw(options, &WorkerPool { nothing, worker: &worker, is_enough: &is_enough, stop }, cache, io)
}

/// Simulates cycles from recovery to recovery, with failures more frequent than they are.
pub fn cycles(
    options: &SamplingOptions,
    study: &SampledEstate,
    io: &mut Io<'_>,
) -> Result<Result<PoolResult<RareTally>, Error>, CannotSample> {
    Cycles::of(study)?;
    let parts = study.watch.parts(&study.scenario.estate);
    let is_enough = |tally: &RareTally| {
        let found = tally.share(parts);
        found.is_some_and(|(share, error)| options.are_met_by(options.confidence.normal() * error, share))
    };
    let (cache, stop) = (&CacheSize::default(), &*io.stop.clone());
    let worker = || -> Worker<'_, RareTally> {
        let (mut cycles, mut own) = (Cycles::of(study).expect("it was fit a moment ago"), 0);
        Box::new(move |number, tally| {
            if let Some(run) = cycles.run_unless_stopped(options.seed, number, stop) {
                tally.merge(&run);
            }
            cache.update(&mut own, cycles.memory());
        })
    };
    let nothing = RareTally::default();
    let pool = WorkerPool { nothing, worker: &worker, is_enough: &is_enough, stop };
    Ok(draw(options, &pool, cache, io))
}

/// The most that the caches of all threads have taken, in bytes.
#[derive(Default)]
struct CacheSize(AtomicUsize);

impl CacheSize {
    /// The cache of one thread takes so much by now. One that is of no use is dropped, and then takes nothing.
    fn update(&self, own: &mut usize, now: usize) {
        self.0.fetch_add(now.saturating_sub(*own), Ordering::Relaxed);
        *own = now.max(*own);
    }
}

fn draw<S: Sum>(
    options: &SamplingOptions,
    pool: &WorkerPool<'_, '_, S>,
    cache: &CacheSize,
    io: &mut Io<'_>,
) -> Result<PoolResult<S>, Error> {
    io.stop_when_interrupted();
    let cores = || std::thread::available_parallelism().map_or(1, usize::from);
    let request = Request {
        lives: options.lives.clone(),
        threads: options.threads.map_or_else(cores, |threads| threads.min(THREADS_PER_CORE * cores())),
        may_end: options.precision.is_some(),
    };
    let progress = Progress::start("simulating runs", io);
    let Range { start, end } = options.lives;
    let drawn = pool.draw(&request, |simulated| progress.at(simulated - start, end - start));
    Ok(PoolResult { cache_bytes: cache.0.load(Ordering::Relaxed), ..drawn })
}
