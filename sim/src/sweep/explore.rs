//! Level by level, one more fault each: every state at which a fault may happen, once.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::course::Course;
use super::exhaustive::Exhaustive;
use super::fault_injection::keep_earliest;
use super::fault_injection::{FaultSetting, Found, ReachedState, beside, inject_fault, is_visited};
use super::judging::Breach;
use super::limits::Allowance;
use super::outcome_cache::{OutcomeCache, Present};
use super::path::{Path, Point, first_starts};
use super::trail::Trail;
use super::visited::Visited;
use super::weak_points::keep_worst;
use super::{Broken, Exploration, Sweep, Wanted, interchangeable};
use crate::model::scenario::Scenario;
use crate::world::World;

/// How many pieces of work are handed out at a time; what they found is put together in their order, so that the
/// number of threads changes nothing.
const AT_A_TIME: usize = 64;
/// The same where they find states, which wait in memory until then.
const AT_A_TIME_FINDING: usize = 8;

/// The most states in which an estate can start.
const MOST_STARTS: usize = 10_000;
/// How many faults a piece of work tries at one state.
const FAULTS_EACH: usize = 32;

/// A piece of work: some faults at one point.
struct Job {
    point: u32,
    faults: Vec<u16>,
}

/// Simulates everything.
pub(super) fn explore(sweep: &mut Sweep<'_>) -> Exploration {
    let mut search = Search::default();
    search.start(sweep);
    let scenario = sweep.scenario;
    let mut workers: Vec<Worker<'_>> = (0..sweep.settings.threads.clamp(1, AT_A_TIME))
        .map(|_| Worker::new(scenario, sweep.settings.textbook))
        .collect();
    let mut level = 0..search.points.len();
    for faults in 0..sweep.settings.faults {
        let next = search.points.len();
        search.play_level(sweep, &mut workers, level, faults);
        for broken in &search.told.broken {
            sweep.open[broken.breach.promise] = false;
        }
        level = next..search.points.len();
    }
    search.conclude(sweep)
}

#[derive(Default)]
struct Search {
    points: Vec<Point>,
    visited: Visited,
    remembered: OutcomeCache,
    told: Exploration,
    /// The work that was done.
    work: u64,
    /// What `points` take of memory.
    points_memory: usize,
}

impl Search {
    /// Every way in which the estate can start.
    fn start(&mut self, sweep: &mut Sweep<'_>) {
        let most = sweep
            .settings
            .most_states
            .min(MOST_STARTS)
            .min(1 + sweep.limits.starts / World::unscripted(sweep.scenario).size());
        let (starts, restless, are_more) = first_starts(sweep.scenario, sweep.settings.textbook, most);
        (sweep.starts, self.told.restless) = (starts, restless);
        self.told.unvisited += u64::from(are_more);
        let numbers = (0..sweep.starts.len()).map(|number| u16::try_from(number).expect("there are few"));
        self.points = numbers.map(Point::start).collect();
        self.points_memory = size_of_val(self.points.as_slice());
    }

    fn play_level<'a>(
        &mut self,
        sweep: &Sweep<'a>,
        workers: &mut [Worker<'a>],
        level: std::ops::Range<usize>,
        faults: usize,
    ) {
        let mut broken = Vec::new();
        let is_last = faults + 1 == sweep.settings.faults;
        let at_a_time = if is_last { AT_A_TIME } else { AT_A_TIME_FINDING };
        // One worker finds what the job before has left to be remembered.
        let together = if is_last && workers.len() == 1 { 1 } else { at_a_time };
        // Further faults get at least half of the work.
        let most_work = self.work + sweep.limits.work.saturating_sub(self.work) / if is_last { 1 } else { 2 };
        let mut jobs_left = level.len() * sweep.scenario.script.len().div_ceil(FAULTS_EACH);
        let mut faults_left = level.len() * sweep.scenario.script.len();
        let mut jobs = level.flat_map(|point| jobs_of(sweep, point));
        while jobs_left > 0 && self.work < most_work && !sweep.is_stopped() {
            if sweep.wanted == Wanted::CompleteResult && !self.told.is_complete() {
                break;
            }
            let batch: Vec<Job> = jobs.by_ref().take(at_a_time).collect();
            let mut allowance = Allowance::of(&sweep.limits, most_work - self.work, batch.len(), jobs_left);
            if sweep.wanted == Wanted::Promises && self.is_full(sweep) && !self.told.is_complete() {
                // Further states would be written down only to be counted.
                allowance.memory = 0;
            }

            for jobs in batch.chunks(together) {
                let known =
                    Known { points: &self.points, visited: &self.visited, remembered: &self.remembered };
                let found = in_parallel(workers, jobs, |worker, job| {
                    worker.play(sweep, known, job, faults, allowance)
                });
                for (job, found) in jobs.iter().zip(found) {
                    self.take(sweep, job, found, &mut broken);
                    faults_left -= job.faults.len();
                }
            }
            jobs_left -= batch.len();
            if faults == 0 {
                keep_worst(&mut self.told.weak_points);
            }
        }
        self.told.unvisited += faults_left as u64;
        self.told.add_broken(broken.into_iter().map(|(breach, path)| Broken { breach, path }).collect());
    }

    /// Takes what was found at one point over, in the order of the points.
    fn take(&mut self, sweep: &Sweep<'_>, job: &Job, found: Found, broken: &mut Vec<(Breach, Path)>) {
        self.work += found.work;
        let told = &mut self.told;
        told.sequences += found.strikes;
        told.courses += found.courses;
        told.restless += found.restless;
        told.cut += found.cut;
        told.coupled.extend(found.coupled);
        told.unvisited += found.unvisited;
        told.folded += found.folded;
        told.merged += found.merged;
        told.knobs.extend(found.knobs);
        told.weak_points.extend(found.weak_points);
        for (breach, link) in found.breaches {
            let mut path = Path::to(&self.points, job.point);
            path.links.push(link);
            keep_earliest(broken, breach, || path);
        }
        for (fault, outcome) in &found.outcomes {
            if self.remembered.bytes() < sweep.limits.cache {
                self.remembered.add(&self.points[job.point as usize], *fault, *outcome);
            }
        }
        for ReachedState { link, only_losses, state, present } in found.states {
            if sweep.settings.merge && is_visited(&self.visited, &state, link.stage, only_losses) {
                self.told.merged += 1;
            } else if self.is_full(sweep) {
                self.told.unvisited += 1;
            } else {
                self.points_memory += size_of::<Point>() + size_of_val(&*link.options);
                self.visited.insert(&state, beside(link.stage, only_losses));
                let present = present.map(|present| Present(self.visited.number(&present)));
                self.points.push(Point { before: Some(job.point), link, only_losses, present });
            }
        }
    }

    fn is_full(&self, sweep: &Sweep<'_>) -> bool {
        self.visited.len() >= sweep.settings.most_states
            || self.visited.bytes() + self.points_memory > sweep.limits.visited
    }

    fn conclude(mut self, sweep: &mut Sweep<'_>) -> Exploration {
        self.told.states = self.points.len();
        self.told.memory = self.visited.bytes() + self.remembered.bytes() + self.points_memory;
        self.told.interrupted |= sweep.is_stopped();
        self.told.rank_weak_points();
        self.told.starts = std::mem::take(&mut sweep.starts);
        self.told
    }
}

/// The faults of a point, in pieces.
fn jobs_of(sweep: &Sweep<'_>, point: usize) -> impl Iterator<Item = Job> + use<> {
    let point = u32::try_from(point).expect("memory ends before 32 bits do");
    let faults = sweep.scenario.script.len();
    let pieces = (0..faults).step_by(FAULTS_EACH);
    pieces.map(move |from| {
        let to = (from + FAULTS_EACH).min(faults);
        let faults = (from..to).map(|fault| u16::try_from(fault).expect("a script has as many lines"));
        Job { point, faults: faults.collect() }
    })
}

/// The workspace of one thread: the path to its last point, and a reusable run.
struct Worker<'a> {
    trail: Trail<'a>,
    course: Course<'a>,
}

impl<'a> Worker<'a> {
    fn new(scenario: &'a Scenario, textbook: bool) -> Worker<'a> {
        let course = Course::new(scenario, World::unscripted(scenario), Exhaustive::default());
        Worker { trail: Trail::new(scenario, textbook), course }
    }

    fn play(
        &mut self,
        sweep: &Sweep<'a>,
        known: Known<'_>,
        job: &Job,
        faults: usize,
        allowance: Allowance,
    ) -> Found {
        let mut found = Found::default();
        // For the way to the point, whether or not this worker is there already.
        found.work = 16 * sweep.scenario.estate.resources.len() as u64;
        let point = &known.points[job.point as usize];
        let outcome = |fault: &u16| known.remembered.outcome(point, *fault);
        if sweep.twins.are_none() && job.faults.iter().all(|fault| outcome(fault).is_some()) {
            for outcome in job.faults.iter().filter_map(outcome) {
                if found.work > allowance.work {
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
        let (world, strikes) = self.trail.go_to(known.points, &sweep.starts, job.point);
        let classes = interchangeable::Classes::of(&sweep.scenario.estate, &sweep.twins, strikes, world);
        for fault in &job.faults {
            let action = &sweep.scenario.script[usize::from(*fault)].action;
            if !classes.stands_for_itself(action) {
                found.folded += 1;
            } else if found.work > allowance.work {
                found.unvisited += 1;
            } else if let Some(outcome) = outcome(fault) {
                found.take(outcome);
            } else {
                let (alike, only_losses) = (classes.stands_for(action), point.only_losses);
                let place = FaultSetting { world, strikes, faults, only_losses, alike, allowance };
                let outcome =
                    inject_fault(sweep, &place, *fault, known.visited, &mut self.course, &mut found);
                found.outcomes.extend(outcome.map(|outcome| (*fault, outcome)));
            }
        }
        found
    }
}

/// What the pieces of work before have found.
#[derive(Clone, Copy)]
struct Known<'a> {
    points: &'a [Point],
    visited: &'a Visited,
    remembered: &'a OutcomeCache,
}

/// Has each piece of work done by one of some workers, each in a thread of its own; the results are in the order of
/// the work.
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
