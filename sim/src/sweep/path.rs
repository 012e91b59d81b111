//! The fault sequences that lead to the states of a sweep. A sweep stores these paths instead of worlds, and
//! replays them when needed.

use super::exhaustive::Exhaustive;
use super::outcome_cache::HistoryFreeStateId;
use super::sweep_run::{EarlyEnd, FaultTiming, SweepRun};
use crate::model::decision::FixedRandomChoice;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::SimTime;
use crate::world::World;

/// How far the recovery from a fault is simulated before the next fault is injected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecoveryStage {
    /// The next fault follows immediately, before any recovery.
    Struck,
    /// The next fault follows in mid-recovery, after the events of this many points in time, counting the
    /// time of the previous fault.
    Moments(u32),
    /// The recovery is simulated until the cluster has settled.
    Rest,
}

impl RecoveryStage {
    /// Returns when the next fault is injected if it comes at this stage of the recovery from the previous
    /// fault: at once, at the next event, or after the cluster has settled.
    pub(crate) fn fault_timing(self) -> FaultTiming {
        match self {
            RecoveryStage::Struck => FaultTiming::AtOnce,
            RecoveryStage::Moments(_) => FaultTiming::Next,
            RecoveryStage::Rest => FaultTiming::AtRest,
        }
    }
}

/// One step of a fault sequence: a fault, the random choices after it, and how far its recovery is simulated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultSequenceStep {
    /// The index of the injected fault in the list of all faults that the search tries (the scenario's
    /// script).
    pub fault: u16,
    /// The index of the option taken at each random choice after the fault. Choices with only one option are
    /// left out.
    pub options: Box<[u32]>,
    /// How far the recovery from the fault is simulated before the next fault.
    pub stage: RecoveryStage,
}

impl FaultSequenceStep {
    /// Returns whether `other` is the same fault with the same random choices, simulated at least as far, so
    /// that a run of this step can be continued instead of repeated.
    pub(super) fn is_prefix_of(&self, other: &FaultSequenceStep) -> bool {
        let is_earlier = match (self.stage, other.stage) {
            (RecoveryStage::Struck, _) | (RecoveryStage::Moments(_), RecoveryStage::Rest) => true,
            (RecoveryStage::Moments(passed), RecoveryStage::Moments(count)) => passed <= count,
            (RecoveryStage::Moments(_) | RecoveryStage::Rest, _) => false,
        };
        is_earlier && self.fault == other.fault && other.options.starts_with(&self.options)
    }
}

/// A node of the search tree: a state at which the next fault may be injected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SearchNode {
    /// The index of the parent node in the search tree; `None` for a root. A root keeps the index of its
    /// initial state in `link.fault`.
    pub(crate) before: Option<u32>,
    /// The fault and random choices that lead from the parent state to this one.
    pub(crate) link: FaultSequenceStep,
    /// Whether all faults that led to this state were losses of nodes.
    pub(crate) only_losses: bool,
    /// The id of this simulation state without its past failovers and membership losses, as a key for the
    /// outcome cache; `None` unless the last fault of a sequence is injected here and caching is on.
    pub(super) history_free_state: Option<HistoryFreeStateId>,
}

impl SearchNode {
    /// Creates the root of the search tree for the initial state with this index.
    pub(crate) fn start(number: u16) -> SearchNode {
        let link = FaultSequenceStep { fault: number, options: Box::default(), stage: RecoveryStage::Rest };
        SearchNode { before: None, link, only_losses: true, history_free_state: None }
    }
}

/// The earliest time of the first fault. By then, every health check has run at least once.
const FIRST_FAULT_TIME: SimTime = SimTime(60_000);

/// An initial state of a sweep, just before the first fault.
#[derive(Debug, Clone)]
pub struct SweepInitialState {
    /// The simulation state just before the first fault.
    pub world: World,
    choice_count: usize,
    non_default_choices: Vec<FixedRandomChoice>,
}

/// Simulates the cluster's startup once for each combination of random choices, and returns up to `max_count`
/// of the resulting states. Also returns how many startups never became stable.
pub fn starts(scenario: &Scenario, typical_only: bool, max_count: usize) -> (Vec<SweepInitialState>, u64) {
    let (starts, unsettled, _) = initial_states_up_to(scenario, typical_only, max_count);
    (starts, unsettled)
}

/// Simulates the cluster's start once for each combination of random choices, and returns up to `max_count`
/// of the resulting states. Also returns how many starts never became stable, and whether there are more.
pub(super) fn initial_states_up_to(
    scenario: &Scenario,
    typical_only: bool,
    max_count: usize,
) -> (Vec<SweepInitialState>, u64, bool) {
    let initial = World::unscripted(scenario);
    let (mut starts, mut unsettled) = (Vec::new(), 0);
    let mut next = Some(Exhaustive::with_prefix(typical_only, &[]));
    while let Some(choices) = next.take_if(|_| starts.len() < max_count) {
        let mut run = SweepRun::new(scenario, initial.clone(), choices);
        let result = simulate_cluster_startup(&mut run);
        next = run.choices.next();
        if result.is_err() {
            unsettled += 1;
            continue;
        }
        let chosen = run.choices.deviations().iter();
        let chosen =
            chosen.map(|(number, decision)| FixedRandomChoice { number: *number, decision: *decision });
        starts.push(SweepInitialState {
            non_default_choices: chosen.collect(),
            choice_count: run.choices.choice_count(),
            world: run.world,
        });
    }
    (starts, unsettled, next.is_some())
}

/// Simulates the start of an estate until it has settled and the first fault may be injected.
fn simulate_cluster_startup(run: &mut SweepRun<'_>) -> Result<(), EarlyEnd> {
    let before_first = SimTime(FIRST_FAULT_TIME.0 - 1);
    run.run_until_settled()?;
    while run.world.queue.next_due().is_some_and(|due| due <= before_first) {
        run.run_next_due_events()?;
        run.run_until_settled()?;
    }
    run.world.now = run.world.now.max(before_first);
    Ok(())
}

/// A fault sequence from an initial state.
#[derive(Debug, Clone)]
pub struct Path {
    /// The index of the simulation state that the fault sequence starts from, in the list of initial states.
    pub start: u16,
    /// The faults in order, each with its random choices.
    pub links: Vec<FaultSequenceStep>,
}

impl Path {
    /// Returns the fault sequence that leads from an initial state to a state of the search tree.
    pub fn to(points: &[SearchNode], point: u32) -> Path {
        let mut links = Vec::new();
        let mut here = &points[point as usize];
        while let Some(before) = here.before {
            links.push(here.link.clone());
            here = &points[before as usize];
        }
        links.reverse();
        Path { start: here.link.fault, links }
    }

    /// Simulates the fault sequence, and returns its final state, the time of each fault, and the random
    /// choices that did not take their default outcome.
    pub(crate) fn replay(
        &self,
        scenario: &Scenario,
        starts: &[SweepInitialState],
        typical_only: bool,
    ) -> ReplayedPath {
        let start = &starts[usize::from(self.start)];
        let mut calls = start.choice_count;
        let (world, chosen) = (start.world.clone(), start.non_default_choices.clone());
        let mut replayed_path = ReplayedPath { world, strikes: Vec::new(), chosen };
        let mut timing = FaultTiming::AtRest;
        for link in &self.links {
            let choices = Exhaustive::with_prefix(typical_only, &link.options);
            let mut run = SweepRun::new(scenario, replayed_path.world.clone(), choices);
            let at = run.inject(link.fault, timing).expect("it was simulated before");
            continue_to_stage(&mut run, RecoveryStage::Struck, link.stage).expect("it was simulated before");
            replayed_path.strikes.push((at, link.fault));
            calls = replayed_path.record_choices(&run, calls);
            timing = link.stage.fault_timing();
            replayed_path.world = run.world;
        }
        replayed_path
    }
}

/// Continues a run from one stage of the recovery to a later one.
pub(super) fn continue_to_stage(
    run: &mut SweepRun<'_>,
    from: RecoveryStage,
    to: RecoveryStage,
) -> Result<(), EarlyEnd> {
    match (from, to) {
        (_, RecoveryStage::Struck) => Ok(()),
        (_, RecoveryStage::Rest) => run.run_until_settled(),
        (RecoveryStage::Moments(passed), RecoveryStage::Moments(count)) => {
            (passed..count).try_for_each(|_| run.run_next_due_events())
        }
        (_, RecoveryStage::Moments(count)) => {
            run.run_events_due_now()?;
            (1..count).try_for_each(|_| run.run_next_due_events())
        }
    }
}

/// The result of simulating a fault sequence ([`Path`]) again.
#[derive(Debug, Clone)]
pub(crate) struct ReplayedPath {
    /// The simulation state at the end of the fault sequence.
    pub world: World,
    /// The time and script index of each fault.
    pub strikes: Vec<(SimTime, u16)>,
    /// The random choices of the replay that did not take their first option or nominal duration.
    pub chosen: Vec<FixedRandomChoice>,
}

impl ReplayedPath {
    fn record_choices(&mut self, run: &SweepRun<'_>, calls: usize) -> usize {
        let deviations = run.choices.deviations().iter();
        self.chosen.extend(
            deviations
                .map(|(number, decision)| FixedRandomChoice { number: calls + number, decision: *decision }),
        );
        calls + run.choices.choice_count()
    }

    /// Returns the replayed faults, with their times, as the script of a scenario.
    pub(crate) fn script(&self, scenario: &Scenario) -> Vec<ScriptStep> {
        let line = |(at, fault): &(SimTime, u16)| {
            let action = scenario.script[usize::from(*fault)].action.clone();
            ScriptStep { at: *at, action }
        };
        self.strikes.iter().map(line).collect()
    }
}
