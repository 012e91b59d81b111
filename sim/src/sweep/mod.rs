//! Every sequence of up to so many faults, and what happens to the estate's promises.
//!
//! A driver of the one transition: it tries each fault at each state that faults before it lead to, at rest or
//! at every moment of the recovery, takes every decision both ways, and visits each state once. [`vocabulary`] says
//! what can go wrong, [`canonical`] which states are the same, [`interchangeable`] which faults are, and
//! [`coupling`] which roles can be tried [`side_by_side`].

pub mod assumptions;
pub mod counter_example;
pub mod coupling;
pub mod course;
pub mod encoding;
mod enumeration;
pub mod exhaustive;
mod explore;
mod fault_injection;
mod idle_paths;
pub mod interchangeable;
pub mod judging;
mod limits;
mod outcome_cache;
pub mod path;
pub mod side_by_side;
mod timing;
mod trail;
pub mod visited;
pub mod vocabulary;
pub mod weak_points;

// A path that programs use.
pub use interchangeable as twins;

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::model::assumptions::AssumptionSet;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::scenario::Scenario;
use crate::world::World;
use encoding::Encoding;
use judging::Breach;
use path::{Path, Start};
use weak_points::WeakPoint;

/// When a fault may happen after another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Mode {
    /// Once everything has come to rest.
    Settled,
    /// At every moment at which anything happens, until then.
    Stormy,
    /// Both.
    #[default]
    Both,
}

/// How far a sweep goes.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The most faults of a sequence.
    pub faults: usize,
    /// When they happen.
    pub mode: Mode,
    /// Whether only the typical random outcome is tried.
    pub textbook: bool,
    /// The most states that are visited, and the most runs that follow one fault at one state. Above the default, it
    /// raises the limits on memory and work too.
    pub most_states: usize,
    /// How many threads share the work. It changes nothing but the time.
    pub threads: usize,
    /// Whether a state is visited once only, however it is reached.
    pub merge: bool,
    /// Whether one of several interchangeable things stands for all.
    pub fold: bool,
    /// Whether what the last faults came to is taken over where only a past that nothing asked for differs.
    pub remember: bool,
    /// Whether the random outcomes of independent roles are tried side by side after the last fault, instead of in every
    /// combination.
    pub side_by_side: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Settings {
            faults: 1,
            mode: Mode::Both,
            textbook: false,
            most_states: limits::USUAL_STATES,
            threads: 1,
            merge: true,
            fold: true,
            remember: true,
            side_by_side: true,
        }
    }
}

/// What the caller has a use for.
#[derive(Clone, Copy, PartialEq)]
enum Wanted {
    Everything,
    Promises,
    CompleteResult,
}

/// What a sweep works with.
pub(crate) struct Sweep<'a> {
    wanted: Wanted,

    scenario: &'a Scenario,
    settings: &'a Settings,
    limits: limits::Limits,
    stop: &'a AtomicBool,
    look: &'a (dyn Fn(&World) + Sync),
    starts: Vec<Start>,
    watched: Vec<ResourceId>,
    twins: interchangeable::InterchangeableParts,
    coupling: coupling::Coupling,
    encoding: Encoding<'a>,
    /// The promises that nothing has broken yet with fewer faults.
    open: Vec<bool>,
}

impl Sweep<'_> {
    fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }
}

/// A promise that faults break.
#[derive(Debug, Clone)]
pub struct Broken {
    /// What is broken, and when.
    pub breach: Breach,
    /// By which faults.
    pub path: Path,
}

/// What a sweep found.
#[derive(Debug, Clone, Default)]
pub struct Exploration {
    /// The states the estate can start in.
    pub starts: Vec<Start>,
    /// For each promise that is broken: by the fewest faults, then at the earliest.
    pub broken: Vec<Broken>,
    /// What single faults cost, the worst first.
    pub weak_points: Vec<WeakPoint>,
    /// The assumptions that decided something anywhere.
    pub knobs: AssumptionSet,
    /// Faults that happened at some state, which is as many sequences of faults.
    pub sequences: u64,
    /// Runs that were simulated after them, one for each random outcome.
    pub courses: u64,
    /// States at which faults happened.
    pub states: usize,
    /// States that had been visited already.
    pub merged: u64,
    /// Faults that an interchangeable one stands for.
    pub folded: u64,
    /// States, and pieces of work, that were left out at the limit or at the interruption.
    pub unvisited: u64,
    /// Faults of which not every outcome was simulated.
    pub cut: u64,
    /// The coupled roles whose combinations were too many for those faults.
    pub coupled: BTreeSet<GroupId>,
    /// Runs that were given up because they do not come to rest.
    pub restless: u64,
    /// Whether somebody interrupted it.
    pub interrupted: bool,
    /// What the visited states take of memory, in bytes.
    pub memory: usize,
}

impl Exploration {
    /// Whether nothing was left out.
    pub fn is_complete(&self) -> bool {
        self.unvisited == 0 && self.cut == 0 && self.restless == 0 && !self.interrupted
    }

    /// How a promise is broken.
    pub fn breach_of(&self, promise: usize) -> Option<&Broken> {
        self.broken.iter().find(|broken| broken.breach.promise == promise)
    }

    /// Takes in the promises that one level has broken.
    fn add_broken(&mut self, found: Vec<Broken>) {
        self.broken.extend(found);
        self.broken.sort_by_key(|broken| broken.breach.promise);
    }

    fn rank_weak_points(&mut self) {
        weak_points::keep_worst(&mut self.weak_points);
        self.weak_points.sort_by_key(WeakPoint::rank);
    }
}

/// Simulates every sequence of faults of a vocabulary (see [`vocabulary::scenario`]) until done or stopped.
pub fn explore(scenario: &Scenario, settings: &Settings, stop: &AtomicBool) -> Exploration {
    play(scenario, settings, Wanted::Everything, stop, &|_| {})
}

/// [`explore`] without the weak points, and without an exact count of what is left out. In a large cluster those take
/// half of the time.
pub fn explore_promises(scenario: &Scenario, settings: &Settings) -> Exploration {
    play(scenario, settings, Wanted::Promises, &AtomicBool::new(false), &|_| {})
}

/// What [`explore`] finds if that is complete. It gives up at the first thing that it would leave out.
pub fn explore_completely(scenario: &Scenario, settings: &Settings) -> Option<Exploration> {
    Some(play(scenario, settings, Wanted::CompleteResult, &AtomicBool::new(false), &|_| {}))
        .filter(Exploration::is_complete)
}

/// As [`explore`], and shows every state that a moment leaves behind, so that every run is simulated. With several threads in
/// no order.
pub fn explore_and_look(
    scenario: &Scenario,
    settings: &Settings,
    stop: &AtomicBool,
    look: &(dyn Fn(&World) + Sync),
) -> Exploration {
    let settings = Settings { remember: false, side_by_side: false, ..settings.clone() };
    play(scenario, &settings, Wanted::Everything, stop, look)
}

fn play(
    scenario: &Scenario,
    settings: &Settings,
    wanted: Wanted,

    stop: &AtomicBool,
    look: &(dyn Fn(&World) + Sync),
) -> Exploration {
    let estate = &scenario.estate;
    let mut sweep = Sweep {
        wanted,
        scenario,
        settings,
        stop,
        look,
        starts: Vec::new(),
        limits: limits::Limits::of(settings),
        watched: if wanted == Wanted::Promises { Vec::new() } else { weak_points::watched(estate) },
        twins: if settings.fold {
            interchangeable::InterchangeableParts::of(estate)
        } else {
            interchangeable::InterchangeableParts::default()
        },
        coupling: coupling::Coupling::of(estate),
        encoding: Encoding::of(estate),
        open: vec![true; estate.promises.len()],
    };
    explore::explore(&mut sweep)
}
