//! The fault sequences that lead to the states of a sweep. A sweep stores these paths instead of worlds, and
//! replays them when needed.

use super::exhaustive::Exhaustive;
use super::outcome_cache::HistoryFreeState;
use super::sweep_run::{Ended, FaultTiming, SweepRun};
use crate::model::decision::Chosen;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::SimTime;
use crate::world::World;

/// How far the recovery from a fault is simulated before the next fault is injected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// Not at all: the next fault follows immediately.
    Struck,
    /// Through this many points in time, including that of the fault.
    Moments(u32),
    /// Until the cluster has settled.
    Rest,
}

impl Stage {
    /// The timing of a fault that is injected at this stage.
    pub fn strikes(self) -> FaultTiming {
        match self {
            Stage::Struck => FaultTiming::AtOnce,
            Stage::Moments(_) => FaultTiming::Next,
            Stage::Rest => FaultTiming::AtRest,
        }
    }
}

/// One step of a fault sequence: a fault, the random choices after it, and how far its recovery is simulated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    /// The index of the fault in the sweep's script.
    pub fault: u16,
    /// The option taken at each random choice that had several.
    pub options: Box<[u32]>,
    /// How far the recovery is simulated.
    pub stage: Stage,
}

impl Link {
    /// Whether continuing a run that has followed this link can reach `other`.
    pub(super) fn leads_to(&self, other: &Link) -> bool {
        let is_earlier = match (self.stage, other.stage) {
            (Stage::Struck, _) | (Stage::Moments(_), Stage::Rest) => true,
            (Stage::Moments(passed), Stage::Moments(count)) => passed <= count,
            (Stage::Moments(_) | Stage::Rest, _) => false,
        };
        is_earlier && self.fault == other.fault && other.options.starts_with(&self.options)
    }
}

/// A node of the search tree: a state at which the next fault may be injected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Point {
    /// The index of the parent point; `None` for an initial state, whose index is in `link.fault`.
    pub before: Option<u32>,
    /// The step from the parent point to this one.
    pub link: Link,
    /// Whether all faults were losses of nodes.
    pub only_losses: bool,
    /// The id of this state without its history, if the last faults are injected here.
    pub(super) present: Option<HistoryFreeState>,
}

impl Point {
    /// The point for the initial state with this index.
    pub fn start(number: u16) -> Point {
        let link = Link { fault: number, options: Box::default(), stage: Stage::Rest };
        Point { before: None, link, only_losses: true, present: None }
    }
}

/// The earliest time of the first fault. By then, every health check has run at least once.
const FIRST_FAULT_TIME: SimTime = SimTime(60_000);

/// An initial state of a sweep, just before the first fault.
#[derive(Debug, Clone)]
pub struct InitialState {
    /// The simulation state.
    pub world: World,
    calls: usize,
    chosen: Vec<Chosen>,
}

/// Computes up to `most` initial states, one for each random outcome, and counts the outcomes that do not
/// settle.
pub fn starts(scenario: &Scenario, textbook: bool, most: usize) -> (Vec<InitialState>, u64) {
    let (starts, restless, _) = starts_up_to(scenario, textbook, most);
    (starts, restless)
}

/// Like [`starts`], but also returns whether there are more than `most`.
pub(super) fn starts_up_to(
    scenario: &Scenario,
    textbook: bool,
    most: usize,
) -> (Vec<InitialState>, u64, bool) {
    let scenario = Scenario { horizon: scenario.horizon, ..Scenario::of_nothing(scenario.estate.clone()) };
    let (mut starts, mut restless) = (Vec::new(), 0);
    let mut next = Some(Exhaustive::given(textbook, &[]));
    while let Some(choices) = next.take_if(|_| starts.len() < most) {
        let mut run = SweepRun::new(&scenario, World::new(&scenario), choices);
        let replayed_path = simulate_start(&mut run);
        next = run.choices.next();
        if replayed_path.is_err() {
            restless += 1;
            continue;
        }
        let chosen = run.choices.deviations().iter();
        let chosen = chosen.map(|(number, decision)| Chosen { number: *number, decision: *decision });
        starts.push(InitialState { chosen: chosen.collect(), calls: run.choices.calls(), world: run.world });
    }
    (starts, restless, next.is_some())
}

/// Simulates the start of an estate until it has settled and the first fault may be injected.
fn simulate_start(run: &mut SweepRun<'_>) -> Result<(), Ended> {
    let before_first = SimTime(FIRST_FAULT_TIME.0 - 1);
    run.come_to_rest()?;
    while run.world.queue.next_due().is_some_and(|due| due <= before_first) {
        run.next_moment()?;
        run.come_to_rest()?;
    }
    run.world.now = run.world.now.max(before_first);
    Ok(())
}

/// A fault sequence from an initial state.
#[derive(Debug, Clone)]
pub struct Path {
    /// The index of the initial state.
    pub start: u16,
    /// The faults in order, each with its random choices.
    pub links: Vec<Link>,
}

impl Path {
    /// The path from the initial state to a point.
    pub fn to(points: &[Point], point: u32) -> Path {
        let mut links = Vec::new();
        let mut here = &points[point as usize];
        while let Some(before) = here.before {
            links.push(here.link.clone());
            here = &points[before as usize];
        }
        links.reverse();
        Path { start: here.link.fault, links }
    }

    /// Simulates the path, and returns its final state, the time of each fault, and the untypical random
    /// outcomes.
    pub fn replay(&self, scenario: &Scenario, starts: &[InitialState], textbook: bool) -> ReplayedPath {
        let start = &starts[usize::from(self.start)];
        let mut calls = start.calls;
        let (world, chosen) = (start.world.clone(), start.chosen.clone());
        let mut replayed_path = ReplayedPath { world, strikes: Vec::new(), chosen };
        let mut strikes = FaultTiming::AtRest;
        for link in &self.links {
            let choices = Exhaustive::given(textbook, &link.options);
            let mut run = SweepRun::new(scenario, replayed_path.world.clone(), choices);
            let at = run.inject(link.fault, strikes).expect("it was simulated before");
            continue_run(&mut run, Stage::Struck, link.stage).expect("it was simulated before");
            replayed_path.strikes.push((at, link.fault));
            calls = replayed_path.note(&run, calls);
            strikes = link.stage.strikes();
            replayed_path.world = run.world;
        }
        replayed_path
    }

    /// Former name of [`Self::replay`].
    #[deprecated(note = "renamed: `replay`")]
    #[doc(hidden)]
    pub fn play(&self, scenario: &Scenario, starts: &[InitialState], textbook: bool) -> ReplayedPath {
        self.replay(scenario, starts, textbook)
    }
}

/// Continues a run from one stage to a later one.
pub(super) fn continue_run(run: &mut SweepRun<'_>, from: Stage, to: Stage) -> Result<(), Ended> {
    match (from, to) {
        (_, Stage::Struck) => Ok(()),
        (_, Stage::Rest) => run.come_to_rest(),
        (Stage::Moments(passed), Stage::Moments(count)) => {
            (passed..count).try_for_each(|_| run.next_moment())
        }
        (_, Stage::Moments(count)) => {
            run.finish_moment()?;
            (1..count).try_for_each(|_| run.next_moment())
        }
    }
}

/// The result of replaying a [`Path`].
#[derive(Debug, Clone)]
pub struct ReplayedPath {
    /// The state at the end of the path.
    pub world: World,
    /// The time and script index of each fault.
    pub strikes: Vec<(SimTime, u16)>,
    /// The random outcomes that were not typical.
    pub chosen: Vec<Chosen>,
}

impl ReplayedPath {
    fn note(&mut self, run: &SweepRun<'_>, calls: usize) -> usize {
        let deviations = run.choices.deviations().iter();
        self.chosen.extend(
            deviations.map(|(number, decision)| Chosen { number: calls + number, decision: *decision }),
        );
        calls + run.choices.calls()
    }

    /// The faults as the script of a scenario.
    pub fn script(&self, scenario: &Scenario) -> Vec<ScriptStep> {
        let line = |(at, fault): &(SimTime, u16)| {
            let action = scenario.script[usize::from(*fault)].action.clone();
            ScriptStep { at: *at, action }
        };
        self.strikes.iter().map(line).collect()
    }
}

/// Former name of [`ReplayedPath`].
#[deprecated(note = "renamed: `ReplayedPath`")]
#[doc(hidden)]
pub type Played = ReplayedPath;

/// Former name of [`InitialState`].
#[deprecated(note = "renamed: `InitialState`")]
#[doc(hidden)]
pub use self::InitialState as Start;

/// Former name of [`ReplayedPath`].
#[deprecated(note = "renamed: `ReplayedPath`")]
#[doc(hidden)]
pub use self::ReplayedPath as PlayedPath;
