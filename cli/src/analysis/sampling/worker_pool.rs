//! Many simulated runs, shared among threads in blocks. No result depends on which thread simulated which.

use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;
use std::time::Duration;

/// Runs that a thread takes at once.
const BLOCK: u64 = 16;
/// Runs after which it is first checked whether they are enough; each further check is at twice as many.
const FIRST_CHECK: u64 = 256;
/// How often progress is reported.
const REPORT_INTERVAL: Duration = Duration::from_millis(250);

// Earlier names.
#[deprecated(note = "renamed to `PoolResult`")]
pub use PoolResult as Drawn;
#[deprecated(note = "renamed to `Request`")]
pub use Request as Asked;
#[deprecated(note = "renamed to `WorkerPool`")]
pub use WorkerPool as Crowd;

/// What a pool is to simulate.
#[derive(Debug, Clone)]
pub struct Request {
    /// The runs, by number.
    pub lives: Range<u64>,
    /// How many threads.
    pub threads: usize,
    /// Whether fewer runs may be enough.
    pub may_end: bool,
}

/// What the runs of a pool add up to.
#[derive(Debug, Clone)]
pub struct PoolResult<S> {
    /// The sums.
    pub sum: S,
    /// Whether every run that was asked for was simulated, or fewer were enough.
    pub complete: bool,
    /// What the caches of the workers took, where their maker counts it.
    pub cache_bytes: usize,
}

/// What is added up: in whatever order, to the same.
pub trait Sum: Clone + Send {
    /// Adds another.
    fn merge(&mut self, other: &Self);
    /// How many runs are in it.
    fn lives(&self) -> u64;
}

/// Simulates one run after another, each by its number, and adds it.
pub type Worker<'a, S> = Box<dyn FnMut(u64, &mut S) + 'a>;

/// Threads that simulate runs and add them up.
pub struct WorkerPool<'a, 'w, S> {
    /// Nothing added up yet.
    pub nothing: S,
    /// Makes a worker for a thread.
    pub worker: &'a (dyn Fn() -> Worker<'w, S> + Sync),
    /// Whether what was added up is enough.
    pub is_enough: &'a dyn Fn(&S) -> bool,
    /// Set when somebody interrupts.
    pub stop: &'a AtomicBool,
}

impl<S: Sum> WorkerPool<'_, '_, S> {
    /// Simulates until there are as many runs as asked for, until they are enough, or until somebody interrupts. `tell`
    /// hears how many there are, a few times a second.
    pub fn draw(&self, request: &Request, mut tell: impl FnMut(u64)) -> PoolResult<S> {
        let mut sum = self.nothing.clone();
        let mut next = request.lives.start;
        while next < request.lives.end {
            let check = request.lives.start + (sum.lives() * 2).max(FIRST_CHECK);
            let end = if request.may_end { check.min(request.lives.end) } else { request.lives.end };
            sum.merge(&self.round(request.threads, next..end, &mut tell));
            next = end;
            if self.stop.load(Ordering::Relaxed) || (request.may_end && (self.is_enough)(&sum)) {
                break;
            }
        }
        let enough = next == request.lives.end || (request.may_end && (self.is_enough)(&sum));
        PoolResult { complete: enough && sum.lives() == next - request.lives.start, sum, cache_bytes: 0 }
    }

    fn round(&self, threads: usize, lives: Range<u64>, tell: &mut impl FnMut(u64)) -> S {
        let sum = Mutex::new(self.nothing.clone());
        let (next, simulated) = (AtomicU64::new(lives.start), AtomicU64::new(0));
        let worker = self.worker;
        let (nothing, stop) = (Mutex::new(self.nothing.clone()), self.stop);
        thread::scope(|scope| {
            let work = || {
                let mut own = nothing.lock().expect("no thread panics while it copies").clone();
                let mut simulate = worker();
                loop {
                    let from = next.fetch_add(BLOCK, Ordering::Relaxed);
                    if from >= lives.end || stop.load(Ordering::Relaxed) {
                        break;
                    }
                    let to = from.saturating_add(BLOCK).min(lives.end);
                    (from..to)
                        .take_while(|_| !stop.load(Ordering::Relaxed))
                        .for_each(|number| simulate(number, &mut own));
                    simulated.fetch_add(to - from, Ordering::Relaxed);
                }
                sum.lock().expect("no thread panics while it adds").merge(&own);
            };
            let useful = usize::try_from((lives.end - lives.start).div_ceil(BLOCK)).unwrap_or(usize::MAX);
            // Where the system has no more threads to give, those that there are do the work.
            let workers: Vec<_> = (0..threads.max(1).min(useful))
                .map_while(|_| thread::Builder::new().spawn_scoped(scope, work).ok())
                .collect();
            if workers.is_empty() {
                work();
            }
            while workers.iter().any(|worker| !worker.is_finished()) {
                let so_far = simulated.load(Ordering::Relaxed);
                thread::park_timeout(REPORT_INTERVAL.min(Duration::from_millis(1 + so_far / 4)));
                tell(lives.start + so_far);
            }
        });
        sum.into_inner().expect("no thread panics while it adds")
    }
}
