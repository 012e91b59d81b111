//! The breadth-first search over fault sequences. Each level adds one fault, and each simulation state is
//! visited once.

use std::cell::Cell;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::exhaustive::Exhaustive;
use super::fault_injection::keep_earliest_violation;
use super::fault_injection::{
    FaultInjectionContext, FaultInjectionResults, ReachedState, inject_fault, is_visited, visited_state_tag,
};
use super::interchangeable::like_faults::LikeFaults;
use super::limits::JobBudget;
use super::outcome_cache::{HistoryFreeStateId, OutcomeCache};
use super::path::{Path, SearchNode, initial_states_up_to};
use super::promise_checker::PromiseViolation;
use super::replayer::PathReplayer;
use super::sweep_run::SweepRun;
use super::visited::Visited;
use super::weak_points::{OutageWatch, keep_worst_weak_points};
use super::{BrokenPromise, Exploration, RequestedResults, Sweep, interchangeable};
use crate::model::scenario::Scenario;
use crate::world::World;

/// The number of jobs that the worker threads run before their results are merged. Merging follows job order,
/// so that the number of threads changes nothing.
const BATCH_SIZE: usize = 64;
/// The number of jobs that run between two merges of results, while further faults are still to follow. It is
/// small because the states that those jobs find stay in memory until the merge.
const NON_FINAL_LEVEL_BATCH_SIZE: usize = 8;

/// What a node of the search tree counts as. It is the size with 64 bits, so that a sweep ends alike with 32.
const SEARCH_NODE_BYTES: usize = 56;
const _: () = assert!(size_of::<SearchNode>() <= SEARCH_NODE_BYTES);

/// The maximum number of initial states of an estate.
const MAX_INITIAL_STATES: usize = 10_000;
/// The number of faults that one job tries at one state.
const FAULTS_PER_JOB: usize = 32;

/// A unit of work for one thread: some faults to try at one state.
struct FaultInjectionJob {
    search_node_index: u32,
    faults: Vec<u16>,
}

/// Runs the breadth-first search over fault sequences, and returns its results.
pub(super) fn run_search(sweep: &mut Sweep<'_>) -> Exploration {
    let mut search = SweepSearch::default();
    search.add_initial_states(sweep);
    let scenario = sweep.scenario;
    // A promise or a second fault tells like groups apart.
    if let [start] = &sweep.initial_states[..]
        && sweep.settings.remember
        && sweep.settings.faults == 1
        && scenario.estate.promises.is_empty()
    {
        let faults = scenario.script.iter().map(|step| &step.action);
        sweep.like_faults = LikeFaults::find(&scenario.estate, &start.world, faults);
    }
    let mut workers: Vec<SweepWorker<'_>> = (0..sweep.settings.threads.clamp(1, BATCH_SIZE))
        .map(|_| SweepWorker::new(scenario, sweep.settings.textbook))
        .collect();
    let mut level = 0..search.search_nodes.len();
    for faults in 0..sweep.settings.faults {
        let next = search.search_nodes.len();
        search.search_level(sweep, &mut workers, level, faults);
        for broken in &search.result.broken {
            sweep.unbroken_promise_flags[broken.breach.promise] = false;
        }
        level = next..search.search_nodes.len();
    }
    search.finish(sweep)
}

#[derive(Default)]
struct SweepSearch {
    /// The search tree: every state at which a fault may be injected.
    search_nodes: Vec<SearchNode>,
    visited_states: Visited,
    outcome_cache: OutcomeCache,
    result: Exploration,
    /// The computing effort that the search has used so far, in work units (about one per resource or event
    /// looked at).
    work_units_used: u64,
    /// The memory used by the search tree, in bytes.
    search_tree_bytes: usize,
}

impl SweepSearch {
    /// Computes the initial states of the estate, one for each random outcome.
    fn add_initial_states(&mut self, sweep: &mut Sweep<'_>) {
        let max_starts = sweep
            .settings
            .most_states
            .min(MAX_INITIAL_STATES)
            .min(1 + sweep.limits.max_initial_states_bytes / World::unscripted(sweep.scenario).size());
        let (starts, unsettled, are_more) =
            initial_states_up_to(sweep.scenario, sweep.settings.textbook, max_starts);
        (sweep.initial_states, self.result.restless) = (starts, unsettled);
        self.result.unvisited += u64::from(are_more);
        let numbers =
            (0..sweep.initial_states.len()).map(|number| u16::try_from(number).expect("there are few"));
        self.search_nodes = numbers.map(SearchNode::start).collect();
        self.search_tree_bytes = self.search_nodes.len() * SEARCH_NODE_BYTES;
    }

    fn search_level<'a>(
        &mut self,
        sweep: &Sweep<'a>,
        workers: &mut [SweepWorker<'a>],
        level: std::ops::Range<usize>,
        faults: usize,
    ) {
        let mut broken = Vec::new();
        let is_last = faults + 1 == sweep.settings.faults;
        let batch_size = if is_last { BATCH_SIZE } else { NON_FINAL_LEVEL_BATCH_SIZE };
        // A single worker merges after each job, so that the next job can use the cached outcomes.
        let jobs_per_merge = if is_last && workers.len() == 1 { 1 } else { batch_size };
        // Further faults get at least half of the work.
        let max_work = self.work_units_used
            + sweep.limits.max_work_units.saturating_sub(self.work_units_used) / if is_last { 1 } else { 2 };
        let mut jobs_left = level.len() * sweep.scenario.script.len().div_ceil(FAULTS_PER_JOB);
        let mut faults_left = level.len() * sweep.scenario.script.len();
        let mut jobs = level.flat_map(|point| split_into_jobs(sweep, point));
        while jobs_left > 0 && self.work_units_used < max_work && !sweep.is_cancelled() {
            if sweep.requested_results == RequestedResults::CompleteOrNothing && !self.result.is_complete() {
                break;
            }
            let batch: Vec<FaultInjectionJob> = jobs.by_ref().take(batch_size).collect();
            let mut budget =
                JobBudget::for_batch(&sweep.limits, max_work - self.work_units_used, batch.len(), jobs_left);
            if sweep.requested_results == RequestedResults::PromisesOnly
                && self.is_state_limit_reached(sweep)
                && !self.result.is_complete()
            {
                // Further states would be encoded only to be counted.
                budget.max_bytes = 0;
            }

            for jobs in batch.chunks(jobs_per_merge) {
                let known = SearchProgressView {
                    search_nodes: &self.search_nodes,
                    visited_states: &self.visited_states,
                    outcome_cache: &self.outcome_cache,
                };
                let found = parallel_map(workers, jobs, |worker, job| {
                    worker.run_job(sweep, known, job, faults, budget)
                });
                for (job, found) in jobs.iter().zip(found) {
                    self.merge_job_result(sweep, job, found, &mut broken);
                    faults_left -= job.faults.len();
                }
            }
            jobs_left -= batch.len();
            if faults == 0 {
                keep_worst_weak_points(&mut self.result.weak_points);
            }
        }
        self.result.unvisited += faults_left as u64;
        self.result.add_broken_promises(
            broken.into_iter().map(|(breach, path)| BrokenPromise { breach, path }).collect(),
        );
    }

    /// Adds the states, violations and counts that a worker thread found in one job to those of the whole
    /// search. Jobs must be merged in order.
    fn merge_job_result(
        &mut self,
        sweep: &Sweep<'_>,
        job: &FaultInjectionJob,
        found: FaultInjectionResults,
        broken: &mut Vec<(PromiseViolation, Path)>,
    ) {
        self.work_units_used += found.work_units_used;
        let result = &mut self.result;
        result.sequences += found.faults_injected;
        result.courses += found.run_count;
        result.restless += found.unsettled_run_count;
        result.cut += found.partly_simulated_fault_count;
        result.partly_explored_roles.extend(found.coupled_roles);
        result.unvisited += found.skipped_at_limit_count;
        result.folded += found.faults_skipped_by_symmetry;
        result.merged += found.duplicate_state_count;
        result.knobs.extend(found.assumptions);
        result.weak_points.extend(found.weak_points);
        for (breach, link) in found.promise_violations {
            let mut path = Path::to(&self.search_nodes, job.search_node_index);
            path.links.push(link);
            keep_earliest_violation(broken, breach, || path);
        }
        for (fault, outcome) in &found.cacheable_outcomes {
            if self.outcome_cache.memory_bytes() < sweep.limits.max_cache_bytes {
                self.outcome_cache.insert(
                    &self.search_nodes[job.search_node_index as usize],
                    *fault,
                    *outcome,
                );
            }
        }
        for ReachedState {
            step_from_parent: link,
            are_all_faults_node_losses: only_losses,
            state,
            history_free_state: present,
        } in found.new_states
        {
            if sweep.settings.merge && is_visited(&self.visited_states, &state, link.stage, only_losses) {
                self.result.merged += 1;
            } else if self.is_state_limit_reached(sweep) {
                self.result.unvisited += 1;
            } else {
                self.search_tree_bytes += SEARCH_NODE_BYTES + size_of_val(&*link.options);
                self.visited_states.insert(&state, visited_state_tag(link.stage, only_losses));
                let present = present.map(|present| HistoryFreeStateId(self.visited_states.intern(&present)));
                self.search_nodes.push(SearchNode {
                    before: Some(job.search_node_index),
                    link,
                    only_losses,
                    history_free_state: present,
                });
            }
        }
    }

    fn is_state_limit_reached(&self, sweep: &Sweep<'_>) -> bool {
        self.visited_states.len() >= sweep.settings.most_states
            || self.visited_states.bytes() + self.search_tree_bytes > sweep.limits.max_visited_states_bytes
    }

    fn finish(mut self, sweep: &mut Sweep<'_>) -> Exploration {
        self.result.states = self.search_nodes.len();
        self.result.memory =
            self.visited_states.bytes() + self.outcome_cache.memory_bytes() + self.search_tree_bytes;
        self.result.interrupted |= sweep.is_cancelled();
        self.result.rank_weak_points();
        self.result.starts = std::mem::take(&mut sweep.initial_states);
        self.result
    }
}

/// Splits the faults to try at one state into jobs.
fn split_into_jobs(sweep: &Sweep<'_>, point: usize) -> impl Iterator<Item = FaultInjectionJob> + use<> {
    let point = u32::try_from(point).expect("memory ends before 32 bits do");
    let faults = sweep.scenario.script.len();
    let pieces = (0..faults).step_by(FAULTS_PER_JOB);
    pieces.map(move |from| {
        let to = (from + FAULTS_PER_JOB).min(faults);
        let faults = (from..to).map(|fault| u16::try_from(fault).expect("a script has as many lines"));
        FaultInjectionJob { search_node_index: point, faults: faults.collect() }
    })
}

/// The workspace of one sweep thread: its last replayed fault sequence, and a reusable run.
struct SweepWorker<'a> {
    replayer: PathReplayer<'a>,
    run: SweepRun<'a>,
}

impl<'a> SweepWorker<'a> {
    fn new(scenario: &'a Scenario, typical_only: bool) -> SweepWorker<'a> {
        let run = SweepRun::new(scenario, World::unscripted(scenario), Exhaustive::default());
        SweepWorker { replayer: PathReplayer::new(scenario, typical_only), run }
    }

    fn run_job(
        &mut self,
        sweep: &Sweep<'a>,
        known: SearchProgressView<'_>,
        job: &FaultInjectionJob,
        faults: usize,
        budget: JobBudget,
    ) -> FaultInjectionResults {
        let mut found = FaultInjectionResults::default();
        // Charge for replaying the path to the point, even if this worker is already there.
        found.work_units_used = 16 * sweep.scenario.estate.resources.len() as u64;
        let point = &known.search_nodes[job.search_node_index as usize];
        let outcome = |fault: &u16| known.outcome_cache.get(point, *fault);
        if sweep.interchangeable_parts.has_no_symmetry()
            && job.faults.iter().all(|fault| outcome(fault).is_some())
        {
            for outcome in job.faults.iter().filter_map(outcome) {
                if found.work_units_used > budget.max_work_units {
                    found.skipped_at_limit_count += 1;
                } else {
                    found.count_outcome(outcome);
                }
            }
            return found;
        }
        if sweep.is_cancelled() {
            found.skipped_at_limit_count += job.faults.len() as u64;
            return found;
        }
        let (world, timing) =
            self.replayer.replay_to(known.search_nodes, &sweep.initial_states, job.search_node_index);
        let classes =
            interchangeable::Classes::of(&sweep.scenario.estate, &sweep.interchangeable_parts, timing, world);
        // Outages are measured only for single faults.
        let watch =
            (faults == 0).then(|| OutageWatch::new(&sweep.scenario.estate, &sweep.watched_resources, world));
        let spare_watch = Cell::new(None);
        for fault in job.faults.iter().filter(|fault| !sweep.like_faults.is_copy(usize::from(**fault))) {
            let action = &sweep.scenario.script[usize::from(*fault)].action;
            if !classes.is_representative(action) {
                found.faults_skipped_by_symmetry += 1;
            } else if found.work_units_used > budget.max_work_units {
                found.skipped_at_limit_count +=
                    1 + sweep.like_faults.copies_of(usize::from(*fault)).len() as u64;
            } else if let Some(outcome) = outcome(fault) {
                found.count_outcome(outcome);
            } else {
                let (alike, only_losses) = (classes.represented_count(action), point.only_losses);
                let place = FaultInjectionContext {
                    world,
                    watch: watch.as_ref(),
                    spare_watch: &spare_watch,
                    fault_timing: timing,
                    earlier_fault_count: faults,
                    are_all_faults_node_losses: only_losses,
                    equivalent_fault_count: alike,
                    budget,
                };
                let before = found.counts().map(|count| *count);
                let outcome =
                    inject_fault(sweep, &place, *fault, known.visited_states, &mut self.run, &mut found);
                found.repeat_for_like_groups(sweep, *fault, before);
                found.cacheable_outcomes.extend(outcome.map(|outcome| (*fault, outcome)));
            }
        }
        found
    }
}

/// A read-only view for worker threads of what the fault search has found so far: its search tree, visited
/// states and cached outcomes.
#[derive(Clone, Copy)]
struct SearchProgressView<'a> {
    search_nodes: &'a [SearchNode],
    visited_states: &'a Visited,
    outcome_cache: &'a OutcomeCache,
}

/// Maps `each` over `work`, with one thread per worker. The results are in the order of `work`.
fn parallel_map<W: Send, T: Sync, R: Send>(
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
