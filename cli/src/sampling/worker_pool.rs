//! A thread pool that simulates runs in blocks. The result does not depend on which thread simulates which
//! run.

use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;
use std::time::Duration;

/// The number of runs that a thread claims at a time.
const RUNS_PER_BLOCK: u64 = 16;
/// The number of runs before the pool first checks whether its result is precise enough to stop. The number
/// doubles for each further check.
const RUNS_BEFORE_PRECISION_CHECK: u64 = 256;
/// The longest time between two progress reports.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(250);

/// The runs that a worker pool should simulate, and on how many threads.
#[derive(Debug, Clone)]
pub(crate) struct RunBatchRequest {
    /// The numbers of the runs to simulate.
    pub lives: Range<u64>,
    /// The number of worker threads.
    pub threads: usize,
    /// Whether the pool may stop early, once its result is precise enough.
    pub may_end: bool,
}

/// The accumulated result of a worker pool.
#[derive(Debug, Clone)]
pub(crate) struct PoolResult<S> {
    /// The totals over all simulated runs.
    pub sum: S,
    /// Whether the pool finished: it simulated all requested runs, or its result became precise enough.
    pub complete: bool,
    /// The peak memory of the workers' caches. The pool leaves it 0 for the caller to fill in.
    pub cache_bytes: usize,
}

/// An accumulator of run results. Merging must give the same result in any order.
pub(crate) trait RunAccumulator: Clone + Send {
    /// Adds the totals of `other` to this accumulator.
    fn merge(&mut self, other: &Self);
    /// Returns the number of accumulated runs.
    fn lives(&self) -> u64;
}

/// A closure that simulates the run with the given number, and adds its result to the accumulator.
pub(crate) type Worker<'a, S> = Box<dyn FnMut(u64, &mut S) + 'a>;

/// Threads that simulate runs and add them up.
pub(crate) struct WorkerPool<'a, 'w, S> {
    /// An accumulator with no runs in it, which each worker thread clones to start its own totals.
    pub nothing: S,
    /// The factory that creates one [`Worker`] for each thread.
    pub worker: &'a (dyn Fn() -> Worker<'w, S> + Sync),
    /// The stopping rule: returns true if the totals so far are precise enough.
    pub is_enough: &'a dyn Fn(&S) -> bool,
    /// The flag that tells the workers to stop early; Ctrl-C sets it.
    pub stop: &'a AtomicBool,
}

impl<S: RunAccumulator> WorkerPool<'_, '_, S> {
    /// Simulates until all requested runs are done, the stopping rule is met, or the user interrupts. Calls
    /// `on_progress` with the run count a few times per second.
    pub(crate) fn run(&self, request: &RunBatchRequest, mut on_progress: impl FnMut(u64)) -> PoolResult<S> {
        let mut sum = self.nothing.clone();
        let mut next = request.lives.start;
        while next < request.lives.end {
            // Precision is checked at fixed counts and never by time, so that the number of threads cannot
            // change where sampling stops.
            let check = request.lives.start + (sum.lives() * 2).max(RUNS_BEFORE_PRECISION_CHECK);
            let end = if request.may_end { check.min(request.lives.end) } else { request.lives.end };
            sum.merge(&self.simulate_range(request.threads, next..end, &mut on_progress));
            next = end;
            if self.stop.load(Ordering::Relaxed) || (request.may_end && (self.is_enough)(&sum)) {
                break;
            }
        }
        let enough = next == request.lives.end || (request.may_end && (self.is_enough)(&sum));
        // An interrupted range lacks some runs, even if it was the last.
        PoolResult { complete: enough && sum.lives() == next - request.lives.start, sum, cache_bytes: 0 }
    }

    fn simulate_range(&self, threads: usize, runs: Range<u64>, on_progress: &mut impl FnMut(u64)) -> S {
        let sum = Mutex::new(self.nothing.clone());
        let (next, simulated) = (AtomicU64::new(runs.start), AtomicU64::new(0));
        let worker = self.worker;
        // The mutex lets threads clone an accumulator that is not `Sync`.
        let (empty, stop) = (Mutex::new(self.nothing.clone()), self.stop);
        thread::scope(|scope| {
            let work = || {
                let mut thread_sum = empty.lock().expect("no thread panics while it copies").clone();
                let mut simulate = worker();
                loop {
                    let from = next.fetch_add(RUNS_PER_BLOCK, Ordering::Relaxed);
                    if from >= runs.end || stop.load(Ordering::Relaxed) {
                        break;
                    }
                    let to = from.saturating_add(RUNS_PER_BLOCK).min(runs.end);
                    (from..to)
                        .take_while(|_| !stop.load(Ordering::Relaxed))
                        .for_each(|number| simulate(number, &mut thread_sum));
                    simulated.fetch_add(to - from, Ordering::Relaxed);
                }
                sum.lock().expect("no thread panics while it adds").merge(&thread_sum);
            };
            let useful =
                usize::try_from((runs.end - runs.start).div_ceil(RUNS_PER_BLOCK)).unwrap_or(usize::MAX);
            // If the system refuses to spawn more threads, the existing ones do all the work.
            let workers: Vec<_> = (0..threads.max(1).min(useful))
                .map_while(|_| thread::Builder::new().spawn_scoped(scope, work).ok())
                .collect();
            if workers.is_empty() {
                work();
            }
            while workers.iter().any(|worker| !worker.is_finished()) {
                let so_far = simulated.load(Ordering::Relaxed);
                // The first waits are short, so that a small sample does not take a whole interval.
                thread::park_timeout(PROGRESS_INTERVAL.min(Duration::from_millis(1 + so_far / 4)));
                on_progress(runs.start + so_far);
            }
        });
        sum.into_inner().expect("no thread panics while it adds")
    }
}
