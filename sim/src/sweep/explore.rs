//! The breadth-first search of a sweep. Each level adds one fault, and each state is visited once.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::exhaustive::Exhaustive;
use super::fault_injection::keep_earliest;
use super::fault_injection::{InjectionPoint, JobResult, ReachedState, inject_fault, is_visited, tag};
use super::limits::JobBudget;
use super::outcome_cache::{HistoryFreeState, OutcomeCache};
use super::path::{Path, Point, starts_up_to};
use super::promise_checker::Breach;
use super::replayer::PathReplayer;
use super::sweep_run::SweepRun;
use super::visited::Visited;
use super::weak_points::keep_worst;
use super::{Broken, Exploration, ResultScope, Sweep, interchangeable};
use crate::model::scenario::Scenario;
use crate::world::World;

/// The number of jobs per batch. Their results are merged in job order, so that the number of threads changes
/// nothing.
const BATCH_SIZE: usize = 64;
/// The smaller batch size for levels that find new states, which stay in memory until the batch is merged.
const STATE_FINDING_BATCH_SIZE: usize = 8;

/// The maximum number of initial states of an estate.
const MAX_STARTS: usize = 10_000;
/// The number of faults that one job tries at one state.
const FAULTS_PER_JOB: usize = 32;

/// A unit of work for one thread: some faults to try at one state.
struct Job {
    point: u32,
    faults: Vec<u16>,
}

/// Runs the whole search and returns its results.
pub(super) fn explore(sweep: &mut Sweep<'_>) -> Exploration {
    let mut search = SweepSearch::default();
    search.start(sweep);
    let scenario = sweep.scenario;
    let mut workers: Vec<Worker<'_>> = (0..sweep.settings.threads.clamp(1, BATCH_SIZE))
        .map(|_| Worker::new(scenario, sweep.settings.textbook))
        .collect();
    let mut level = 0..search.points.len();
    for faults in 0..sweep.settings.faults {
        let next = search.points.len();
        search.search_level(sweep, &mut workers, level, faults);
        for broken in &search.result.broken {
            sweep.open[broken.breach.promise] = false;
        }
        level = next..search.points.len();
    }
    search.conclude(sweep)
}

#[derive(Default)]
struct SweepSearch {
    points: Vec<Point>,
    visited: Visited,
    cache: OutcomeCache,
    result: Exploration,
    /// The work units used so far.
    work: u64,
    /// The memory used by `points`, in bytes.
    points_memory: usize,
}

impl SweepSearch {
    /// Computes the initial states of the estate, one for each random outcome.
    fn start(&mut self, sweep: &mut Sweep<'_>) {
        let most = sweep
            .settings
            .most_states
            .min(MAX_STARTS)
            .min(1 + sweep.limits.starts / World::unscripted(sweep.scenario).size());
        let (starts, restless, are_more) = starts_up_to(sweep.scenario, sweep.settings.textbook, most);
        (sweep.starts, self.result.restless) = (starts, restless);
        self.result.unvisited += u64::from(are_more);
        let numbers = (0..sweep.starts.len()).map(|number| u16::try_from(number).expect("there are few"));
        self.points = numbers.map(Point::start).collect();
        self.points_memory = size_of_val(self.points.as_slice());
    }

    fn search_level<'a>(
        &mut self,
        sweep: &Sweep<'a>,
        workers: &mut [Worker<'a>],
        level: std::ops::Range<usize>,
        faults: usize,
    ) {
        let mut broken = Vec::new();
        let is_last = faults + 1 == sweep.settings.faults;
        let batch_size = if is_last { BATCH_SIZE } else { STATE_FINDING_BATCH_SIZE };
        // A single worker merges after each job, so that the next job can use the cached outcomes.
        let together = if is_last && workers.len() == 1 { 1 } else { batch_size };
        // Further faults get at least half of the work.
        let most_work = self.work + sweep.limits.work.saturating_sub(self.work) / if is_last { 1 } else { 2 };
        let mut jobs_left = level.len() * sweep.scenario.script.len().div_ceil(FAULTS_PER_JOB);
        let mut faults_left = level.len() * sweep.scenario.script.len();
        let mut jobs = level.flat_map(|point| jobs_of(sweep, point));
        while jobs_left > 0 && self.work < most_work && !sweep.is_stopped() {
            if sweep.wanted == ResultScope::CompleteResult && !self.result.is_complete() {
                break;
            }
            let batch: Vec<Job> = jobs.by_ref().take(batch_size).collect();
            let mut budget = JobBudget::of(&sweep.limits, most_work - self.work, batch.len(), jobs_left);
            if sweep.wanted == ResultScope::Promises && self.is_full(sweep) && !self.result.is_complete() {
                // Further states would be encoded only to be counted.
                budget.memory = 0;
            }

            for jobs in batch.chunks(together) {
                let known =
                    SharedResults { points: &self.points, visited: &self.visited, cache: &self.cache };
                let found = in_parallel(workers, jobs, |worker, job| {
                    worker.run_job(sweep, known, job, faults, budget)
                });
                for (job, found) in jobs.iter().zip(found) {
                    self.take(sweep, job, found, &mut broken);
                    faults_left -= job.faults.len();
                }
            }
            jobs_left -= batch.len();
            if faults == 0 {
                keep_worst(&mut self.result.weak_points);
            }
        }
        self.result.unvisited += faults_left as u64;
        self.result.add_broken(broken.into_iter().map(|(breach, path)| Broken { breach, path }).collect());
    }

    /// Merges the results of one job into the search. Jobs must be merged in order.
    fn take(&mut self, sweep: &Sweep<'_>, job: &Job, found: JobResult, broken: &mut Vec<(Breach, Path)>) {
        self.work += found.work;
        let result = &mut self.result;
        result.sequences += found.strikes;
        result.courses += found.courses;
        result.restless += found.restless;
        result.cut += found.cut;
        result.coupled.extend(found.coupled);
        result.unvisited += found.unvisited;
        result.folded += found.folded;
        result.merged += found.merged;
        result.knobs.extend(found.knobs);
        result.weak_points.extend(found.weak_points);
        for (breach, link) in found.breaches {
            let mut path = Path::to(&self.points, job.point);
            path.links.push(link);
            keep_earliest(broken, breach, || path);
        }
        for (fault, outcome) in &found.outcomes {
            if self.cache.bytes() < sweep.limits.cache {
                self.cache.add(&self.points[job.point as usize], *fault, *outcome);
            }
        }
        for ReachedState { link, only_losses, state, present } in found.states {
            if sweep.settings.merge && is_visited(&self.visited, &state, link.stage, only_losses) {
                self.result.merged += 1;
            } else if self.is_full(sweep) {
                self.result.unvisited += 1;
            } else {
                self.points_memory += size_of::<Point>() + size_of_val(&*link.options);
                self.visited.insert(&state, tag(link.stage, only_losses));
                let present = present.map(|present| HistoryFreeState(self.visited.number(&present)));
                self.points.push(Point { before: Some(job.point), link, only_losses, present });
            }
        }
    }

    fn is_full(&self, sweep: &Sweep<'_>) -> bool {
        self.visited.len() >= sweep.settings.most_states
            || self.visited.bytes() + self.points_memory > sweep.limits.visited
    }

    fn conclude(mut self, sweep: &mut Sweep<'_>) -> Exploration {
        self.result.states = self.points.len();
        self.result.memory = self.visited.bytes() + self.cache.bytes() + self.points_memory;
        self.result.interrupted |= sweep.is_stopped();
        self.result.rank_weak_points();
        self.result.starts = std::mem::take(&mut sweep.starts);
        self.result
    }
}

/// Splits the faults to try at one state into jobs.
fn jobs_of(sweep: &Sweep<'_>, point: usize) -> impl Iterator<Item = Job> + use<> {
    let point = u32::try_from(point).expect("memory ends before 32 bits do");
    let faults = sweep.scenario.script.len();
    let pieces = (0..faults).step_by(FAULTS_PER_JOB);
    pieces.map(move |from| {
        let to = (from + FAULTS_PER_JOB).min(faults);
        let faults = (from..to).map(|fault| u16::try_from(fault).expect("a script has as many lines"));
        Job { point, faults: faults.collect() }
    })
}

/// The workspace of one thread: the path to its last point, and a reusable run.
struct Worker<'a> {
    replayer: PathReplayer<'a>,
    run: SweepRun<'a>,
}

impl<'a> Worker<'a> {
    fn new(scenario: &'a Scenario, textbook: bool) -> Worker<'a> {
        let run = SweepRun::new(scenario, World::unscripted(scenario), Exhaustive::default());
        Worker { replayer: PathReplayer::new(scenario, textbook), run }
    }

    fn run_job(
        &mut self,
        sweep: &Sweep<'a>,
        known: SharedResults<'_>,
        job: &Job,
        faults: usize,
        budget: JobBudget,
    ) -> JobResult {
        let mut found = JobResult::default();
        // Charge for replaying the path to the point, even if this worker is already there.
        found.work = 16 * sweep.scenario.estate.resources.len() as u64;
        let point = &known.points[job.point as usize];
        let outcome = |fault: &u16| known.cache.outcome(point, *fault);
        if sweep.interchangeable.are_none() && job.faults.iter().all(|fault| outcome(fault).is_some()) {
            for outcome in job.faults.iter().filter_map(outcome) {
                if found.work > budget.work {
                    found.unvisited += 1;
                } else {
                    found.take(outcome);
                }
            }
            return found;
        }
        if sweep.is_stopped() {
            found.unvisited += job.faults.len() as u64;
            return found;
        }
        let (world, strikes) = self.replayer.go_to(known.points, &sweep.starts, job.point);
        let classes =
            interchangeable::Classes::of(&sweep.scenario.estate, &sweep.interchangeable, strikes, world);
        for fault in &job.faults {
            let action = &sweep.scenario.script[usize::from(*fault)].action;
            if !classes.stands_for_itself(action) {
                found.folded += 1;
            } else if found.work > budget.work {
                found.unvisited += 1;
            } else if let Some(outcome) = outcome(fault) {
                found.take(outcome);
            } else {
                let (alike, only_losses) = (classes.stands_for(action), point.only_losses);
                let place = InjectionPoint { world, strikes, faults, only_losses, alike, budget };
                let outcome = inject_fault(sweep, &place, *fault, known.visited, &mut self.run, &mut found);
                found.outcomes.extend(outcome.map(|outcome| (*fault, outcome)));
            }
        }
        found
    }
}

/// A read-only view of the results of earlier batches.
#[derive(Clone, Copy)]
struct SharedResults<'a> {
    points: &'a [Point],
    visited: &'a Visited,
    cache: &'a OutcomeCache,
}

/// Maps `each` over `work`, with one thread per worker. The results are in the order of `work`.
fn in_parallel<W: Send, T: Sync, R: Send>(
    workers: &mut [W],
    work: &[T],
    each: impl Fn(&mut W, &T) -> R + Sync,
) -> Vec<R> {
    if let [worker] = workers {
        return work.iter().map(|piece| each(worker, piece)).collect();
    }
    let next = AtomicUsize::new(0);
    let done = Mutex::new(Vec::new());
    let take_work = &|worker: &mut W| loop {
        let index = next.fetch_add(1, Ordering::Relaxed);
        let Some(piece) = work.get(index) else { return };
        let result = each(worker, piece);
        done.lock().expect("no thread panics with it").push((index, result));
    };
    std::thread::scope(|scope| {
        let (own, others) = workers.split_first_mut().expect("there is a worker");
        for worker in others.iter_mut().take(work.len() - 1) {
            // If the system cannot start more threads, the existing ones do the work.
            if std::thread::Builder::new().spawn_scoped(scope, move || take_work(worker)).is_err() {
                break;
            }
        }
        take_work(own);
    });
    let mut done = done.into_inner().expect("no thread panics with it");
    done.sort_by_key(|(index, _)| *index);
    done.into_iter().map(|(_, result)| result).collect()
}
