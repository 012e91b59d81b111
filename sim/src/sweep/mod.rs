//! Model checking: a *sweep* tries every sequence of up to N faults, and checks the estate's promises after
//! each.
//!
//! It injects each fault at each state that earlier faults lead to, after or during their recovery, tries
//! every outcome of every random choice, and visits each state once. [`vocabulary`] lists the faults,
//! [`crate::engine::canonical`] decides which states are equivalent, [`interchangeable`] which faults are,
//! and [`coupling`] which roles can be varied [`side_by_side`].

pub mod assumptions;
pub mod counter_example;
pub mod coupling;
pub mod encoding;
mod enumeration;
pub mod exhaustive;
mod explore;
mod fault_injection;
mod idle_paths;
pub mod interchangeable;
mod limits;
mod outcome_cache;
pub mod path;
pub mod promise_checker;
mod replayer;
pub mod side_by_side;
pub mod sweep_run;
mod timing;
pub(crate) mod visited;
pub mod vocabulary;
pub mod weak_points;

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::model::assumptions::AssumptionSet;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::scenario::Scenario;
use crate::world::World;
use encoding::StateEncoder;
use interchangeable::like_faults::LikeFaults;
use path::{Path, SweepInitialState};
use promise_checker::PromiseViolation;
use weak_points::WeakPoint;

/// The timing of a sweep's later faults, relative to the recovery from the earlier one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Mode {
    /// Inject each further fault of a sequence only after the cluster has finished recovering from the
    /// previous one.
    Settled,
    /// Inject each further fault of a sequence only while the cluster is still recovering from the previous
    /// one, trying every point in time at which an event happens.
    Stormy,
    /// Inject a later fault both during and after the recovery.
    #[default]
    Both,
}

/// The options of a sweep, an exhaustive search over fault sequences: its depth, limits and optimizations.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The maximum number of faults in a sequence.
    pub faults: usize,
    /// Whether later faults are injected during the recovery from an earlier one, after it, or both.
    pub mode: Mode,
    /// Whether only the default outcome of each random choice is tried: its first option, or its nominal
    /// duration.
    pub textbook: bool,
    /// The maximum number of visited states, and of runs after one fault at one state. Above the default, it
    /// raises the limits on memory and work too.
    pub most_states: usize,
    /// The number of worker threads. It does not affect the result.
    pub threads: usize,
    /// Whether equivalent states are merged, so that each is visited only once.
    pub merge: bool,
    /// Whether a fault is tried on only one of several interchangeable nodes or groups.
    pub fold: bool,
    /// Whether the outcome of the last fault of a sequence is cached, and reused in states that differ only
    /// in past events that do not affect it.
    pub remember: bool,
    /// Whether, after the last fault, the random outcomes of independent roles are varied in the same runs
    /// instead of in every combination.
    pub varies_independent_roles_together: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Settings {
            faults: 1,
            mode: Mode::Both,
            textbook: false,
            most_states: limits::DEFAULT_MAX_STATES,
            threads: 1,
            merge: true,
            fold: true,
            remember: true,
            varies_independent_roles_together: true,
        }
    }
}

/// The results that the caller needs from a fault search, which skips the work for all others.
#[derive(Clone, Copy, PartialEq)]
enum RequestedResults {
    Everything,
    PromisesOnly,
    CompleteOrNothing,
    /// The promises, and the outages that do not end.
    LastingHarm,
}

/// The inputs and precomputed data of one sweep, an exhaustive search over fault sequences.
pub(crate) struct Sweep<'a> {
    requested_results: RequestedResults,
    scenario: &'a Scenario,
    settings: &'a Settings,
    limits: limits::SweepLimits,
    stop_flag: &'a AtomicBool,
    state_observer: &'a (dyn Fn(&World) + Sync),
    initial_states: Vec<SweepInitialState>,
    watched_resources: Vec<ResourceId>,
    interchangeable_parts: interchangeable::InterchangeableParts,
    like_faults: LikeFaults,
    role_coupling: coupling::RoleCoupling,
    state_encoder: StateEncoder<'a>,
    /// For each promise of the estate, whether no shorter fault sequence has violated it.
    unbroken_promise_flags: Vec<bool>,
}

impl Sweep<'_> {
    fn is_cancelled(&self) -> bool {
        self.stop_flag.load(Ordering::Relaxed)
    }
}

/// A violated promise, with the fault sequence that violates it.
#[derive(Debug, Clone)]
pub struct BrokenPromise {
    /// The promise that is violated, with the time and a description of the violation.
    pub breach: PromiseViolation,
    /// The fault sequence that leads to the violation.
    pub path: Path,
}

/// The results and statistics of a sweep, an exhaustive search over fault sequences.
#[derive(Debug, Clone, Default)]
pub struct Exploration {
    /// The simulation states from which the search starts: one for each random outcome of the cluster's
    /// startup.
    pub starts: Vec<SweepInitialState>,
    /// For each violated promise, one fault sequence that violates it: with the fewest faults, and then the
    /// earliest violation.
    pub broken: Vec<BrokenPromise>,
    /// The outages that single faults cause, the worst first.
    pub weak_points: Vec<WeakPoint>,
    /// The assumptions that affected any run of the sweep.
    pub knobs: AssumptionSet,
    /// The number of fault sequences tried.
    pub sequences: u64,
    /// The number of simulated runs: one for each random outcome of each fault sequence.
    pub courses: u64,
    /// The number of simulation states at which the search injected faults.
    pub states: usize,
    /// The number of states that the sweep reached again and did not explore twice.
    pub merged: u64,
    /// The number of faults that were skipped because the same fault was tried on an interchangeable node or
    /// group.
    pub folded: u64,
    /// The number of states and faults that the search left unexplored, because it reached a limit or was
    /// stopped.
    pub unvisited: u64,
    /// The number of faults for which not every random outcome was simulated.
    pub cut: u64,
    /// The roles whose random outcomes were only partly simulated, because they affect each other and have
    /// too many combinations.
    pub partly_explored_roles: BTreeSet<GroupId>,
    /// The number of runs aborted because the cluster did not settle.
    pub restless: u64,
    /// Whether the sweep was stopped by the caller.
    pub interrupted: bool,
    /// The memory used by the visited states, in bytes.
    pub memory: usize,
}

impl Exploration {
    /// Returns whether the sweep simulated every fault sequence and every random outcome to its end.
    pub fn is_complete(&self) -> bool {
        self.unvisited == 0 && self.cut == 0 && self.restless == 0 && !self.interrupted
    }

    /// Returns the fault sequence that violates the estate's promise with this index, if one was found.
    pub fn breach_of(&self, promise: usize) -> Option<&BrokenPromise> {
        self.broken.iter().find(|broken| broken.breach.promise == promise)
    }

    /// Adds newly found violations of promises to the results, keeping them in the estate's order.
    fn add_broken_promises(&mut self, found: Vec<BrokenPromise>) {
        self.broken.extend(found);
        self.broken.sort_by_key(|broken| broken.breach.promise);
    }

    fn rank_weak_points(&mut self) {
        weak_points::keep_worst_weak_points(&mut self.weak_points);
        self.weak_points.sort_by_key(WeakPoint::rank);
    }
}

/// Simulates every sequence of the faults in a scenario's script (see [`vocabulary::scenario`]), until done
/// or until `stop` is set.
pub fn explore(scenario: &Scenario, settings: &Settings, stop: &AtomicBool) -> Exploration {
    run_sweep(scenario, settings, RequestedResults::Everything, stop, &|_| {})
}

/// Searches like [`explore()`], but may leave out outages that end by themselves.
pub(crate) fn explore_lasting_harm(
    scenario: &Scenario,
    settings: &Settings,
    stop: &AtomicBool,
) -> Exploration {
    run_sweep(scenario, settings, RequestedResults::LastingHarm, stop, &|_| {})
}

/// Searches all fault sequences only for violations of promises. It omits the outages of single faults and an
/// exact count of what is skipped, which take half of the time in a large cluster.
pub fn explore_promises(scenario: &Scenario, settings: &Settings) -> Exploration {
    run_sweep(scenario, settings, RequestedResults::PromisesOnly, &AtomicBool::new(false), &|_| {})
}

/// Searches all fault sequences like [`explore()`], but returns `None` as soon as a limit would make it skip
/// anything.
pub fn explore_completely(scenario: &Scenario, settings: &Settings) -> Option<Exploration> {
    Some(run_sweep(scenario, settings, RequestedResults::CompleteOrNothing, &AtomicBool::new(false), &|_| {}))
        .filter(Exploration::is_complete)
}

/// Runs a sweep that simulates every run, and calls `observer` with the state after each point in time. With
/// several threads, the order of the calls is not defined.
pub fn explore_with_observer(
    scenario: &Scenario,
    settings: &Settings,
    stop: &AtomicBool,
    observer: &(dyn Fn(&World) + Sync),
) -> Exploration {
    let settings = Settings { remember: false, varies_independent_roles_together: false, ..settings.clone() };
    run_sweep(scenario, &settings, RequestedResults::Everything, stop, observer)
}

fn run_sweep(
    scenario: &Scenario,
    settings: &Settings,
    scope: RequestedResults,
    stop: &AtomicBool,
    observer: &(dyn Fn(&World) + Sync),
) -> Exploration {
    let estate = &scenario.estate;
    let mut sweep = Sweep {
        requested_results: scope,
        scenario,
        settings,
        stop_flag: stop,
        state_observer: observer,
        initial_states: Vec::new(),
        limits: limits::SweepLimits::from_settings(settings),
        watched_resources: if scope == RequestedResults::PromisesOnly {
            Vec::new()
        } else {
            weak_points::resources_to_watch(estate)
        },
        interchangeable_parts: if settings.fold {
            interchangeable::InterchangeableParts::for_faults(scenario)
        } else {
            interchangeable::InterchangeableParts::default()
        },
        like_faults: LikeFaults::default(),
        role_coupling: coupling::RoleCoupling::from_estate(estate),
        state_encoder: StateEncoder::of(estate),
        unbroken_promise_flags: vec![true; estate.promises.len()],
    };
    explore::run_search(&mut sweep)
}
