//! Simulates a what-if: a sequence of commands and faults, each at a fixed time or once the cluster has
//! settled after the previous one.
//!
//! It drives [`crate::engine::step::step`], so a scenario with the same steps at the same times gives the
//! same result.

use crate::decisions::quiescence::{self, Quiescence};
pub(crate) use crate::engine::start::InitialState;
use crate::model::estate::Estate;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::run::{Run, RunInProgress};
use crate::world::World;
use crate::world::choices::Choices;
use crate::world::event::Event;

/// The simulated time that the cluster gets to settle after the last action.
pub const SETTLE_TIMEOUT: Millis = Millis::hours(24);

/// The input of a what-if simulation: script steps (commands and faults), grouped into batches that run one
/// after another.
#[derive(Debug, Clone)]
pub struct WhatIfSequence {
    /// The estate and all script steps. In a batch of steps that waits for the cluster to settle, times are
    /// relative to the start of the batch.
    pub scenario: Scenario,
    /// The scenario's commands and faults, grouped into batches that start together, in execution order.
    pub turns: Vec<ScriptStepBatch>,
    /// The condition under which the simulation stops.
    pub ends: StopCondition,
}

impl WhatIfSequence {
    /// Returns a what-if in which nothing happens.
    pub fn idle(estate: Estate) -> WhatIfSequence {
        let scenario =
            Scenario { horizon: SimTime::START + SETTLE_TIMEOUT, ..Scenario::without_script(estate) };
        WhatIfSequence { scenario, turns: Vec::new(), ends: StopCondition::AtRest }
    }

    /// Returns a what-if in which each step of a scenario has its stated time.
    #[doc(hidden)]
    pub fn timed(scenario: Scenario, ends: StopCondition) -> WhatIfSequence {
        let lines = (0..=u16::MAX).take(scenario.script.len()).collect();
        let turns = vec![ScriptStepBatch { start: BatchStartTime::At(SimTime::START), lines }];
        WhatIfSequence { scenario, turns, ends }
    }

    /// Presents a scenario and its run as a what-if and its outcome.
    #[doc(hidden)]
    pub fn of_run(scenario: &Scenario, run: &Run) -> (WhatIfSequence, WhatIfSequenceOutcome) {
        let outcome = WhatIfSequenceOutcome {
            before: World::new(scenario),
            starts: vec![SimTime::START],
            rest: quiescence::remaining_activity(&run.last),
            run: run.clone(),
        };
        (WhatIfSequence::timed(scenario.clone(), StopCondition::AtHorizon), outcome)
    }

    /// Returns the script with absolute times, sorted by time, given the time at which each batch of steps
    /// started.
    pub fn script(&self, starts: &[SimTime]) -> Vec<ScriptStep> {
        let mut lines = Vec::new();
        for (turn, start) in self.turns.iter().zip(starts) {
            let wait = Millis(if turn.start == BatchStartTime::Settled { start.0 } else { 0 });
            lines.extend(
                turn.lines
                    .iter()
                    .map(|line| usize::from(*line))
                    .map(|line| (self.scenario.script[line].at + wait, line)),
            );
        }
        lines.sort_unstable();
        lines
            .into_iter()
            .map(|(at, line)| ScriptStep { at, action: self.scenario.script[line].action.clone() })
            .collect()
    }
}

/// A batch of script steps (commands and faults of a scenario) that start together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScriptStepBatch {
    /// The time or condition at which these script steps start.
    pub start: BatchStartTime,
    /// The indexes into the scenario's script of this batch's commands and faults, including the steps that
    /// end its temporary faults.
    pub lines: Vec<u16>,
}

/// The time or condition at which a batch of script steps starts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BatchStartTime {
    /// The batch of script steps starts at this fixed time.
    At(SimTime),
    /// The batch of script steps starts at the first whole second after all earlier batches have finished and
    /// the cluster has settled.
    Settled,
}

/// The condition under which a what-if simulation stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StopCondition {
    /// The simulation stops when the cluster has settled after the last script step, or at the scenario's
    /// time limit.
    AtRest,
    /// The simulation stops at the scenario's time limit, whether or not the cluster has settled.
    AtHorizon,
}

/// The result of a what-if simulation.
#[derive(Debug, Clone)]
pub struct WhatIfSequenceOutcome {
    /// The state of the simulated cluster just before the first scripted command or fault.
    pub before: World,
    /// The start time of each batch of script steps that the simulation reached.
    pub starts: Vec<SimTime>,
    /// The simulated run: its trace of events, its outages and the final state of the cluster.
    pub run: Run,
    /// The activity that remained in the cluster when the simulation stopped, which tells whether it had
    /// settled.
    pub rest: Quiescence,
}

/// The error for a batch of script steps whose fixed start time passed before the previous batch could start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MissedStartError {
    /// The index of the batch of script steps that could not start on time.
    pub turn: usize,
    /// The fixed start time that the batch of script steps missed.
    pub at: SimTime,
}

/// Simulates a what-if, running its batches of script steps in order.
pub fn simulate(
    what_if: &WhatIfSequence,
    choices: &mut impl Choices,
) -> Result<WhatIfSequenceOutcome, MissedStartError> {
    simulate_from_state(InitialState::new(&what_if.scenario), what_if, choices)
}

/// Simulates a what-if like [`simulate`], but from a precomputed initial state of its estate.
pub(crate) fn simulate_from_state(
    initial: InitialState,
    what_if: &WhatIfSequence,
    choices: &mut impl Choices,
) -> Result<WhatIfSequenceOutcome, MissedStartError> {
    observe_from_state(initial, what_if, choices, |_| {})
}

/// Like [`simulate_from_state`], and calls `on_state` with every state, including the first and the last.
pub(crate) fn observe_from_state(
    initial: InitialState,
    what_if: &WhatIfSequence,
    choices: &mut impl Choices,
    mut on_state: impl FnMut(&World),
) -> Result<WhatIfSequenceOutcome, MissedStartError> {
    let mut world = initial.into_world_with_script(&what_if.scenario);
    let waits = |line: u16| {
        what_if.turns.iter().any(|turn| turn.start == BatchStartTime::Settled && turn.lines.contains(&line))
    };
    world.queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(line) if waits(line)));
    let mut simulation = RunInProgress::new(world, &what_if.scenario);
    let (mut before, mut starts) = (None, Vec::new());
    loop {
        start_ready_batches(what_if, &mut simulation.world, &mut starts)?;
        on_state(&simulation.world);
        if before.is_none() && is_script_step_next(&simulation.world) {
            before = Some(simulation.world.clone());
        }
        let is_over = starts.len() == what_if.turns.len() && is_settled(&simulation.world);
        if (is_over && what_if.ends == StopCondition::AtRest) || !simulation.step(choices) {
            break;
        }
    }
    let rest = quiescence::remaining_activity(&simulation.world);
    let run = simulation.into_run();
    Ok(WhatIfSequenceOutcome { before: before.unwrap_or_else(|| run.last.clone()), starts, run, rest })
}

/// Records the start of each batch of script steps whose time is now known, and schedules a batch that was
/// waiting for the cluster to settle.
fn start_ready_batches(
    what_if: &WhatIfSequence,
    world: &mut World,
    starts: &mut Vec<SimTime>,
) -> Result<(), MissedStartError> {
    while let Some(turn) = what_if.turns.get(starts.len()) {
        let at = match turn.start {
            BatchStartTime::At(at) => at,
            BatchStartTime::Settled if is_settled_before_batch(what_if, world, starts.len()) => {
                schedule_batch(what_if, turn, world)
            }
            BatchStartTime::Settled => return check_later_batches_on_time(what_if, world, starts.len()),
        };
        if starts.last().is_some_and(|last| *last > at) {
            return Err(MissedStartError { turn: starts.len(), at });
        }
        starts.push(at);
    }
    Ok(())
}

/// Fails if a later batch of script steps has a fixed start time that would pass while the batch at index
/// `waiting` still waits for the cluster to settle.
fn check_later_batches_on_time(
    what_if: &WhatIfSequence,
    world: &World,
    waiting: usize,
) -> Result<(), MissedStartError> {
    let stated = what_if.turns.iter().enumerate().skip(waiting).find_map(|(turn, later)| match later.start {
        BatchStartTime::At(at) => Some(MissedStartError { turn, at }),
        BatchStartTime::Settled => None,
    });
    match stated {
        Some(later) if world.queue.next_due().is_none_or(|next| next >= later.at) => Err(later),
        _ => Ok(()),
    }
}

/// Schedules a batch of script steps and returns its start time. It picks a time at which no other event is
/// due, so that the result equals that of a script with these steps in it from the start.
pub(crate) fn schedule_batch(what_if: &WhatIfSequence, turn: &ScriptStepBatch, world: &mut World) -> SimTime {
    let after = |line: &u16| Millis(what_if.scenario.script[usize::from(*line)].at.0);
    let others = world.queue.find(|_| true);
    let is_free = |start: &SimTime| {
        let moments = turn.lines.iter().map(|line| *start + after(line));
        moments.into_iter().all(|moment| others.iter().all(|(due, _)| *due != moment))
    };
    let seconds = (world.now.0 / 1000 + 1..).map(|second| SimTime(second * 1000));
    let start = seconds.into_iter().find(is_free).expect("finitely many events are due");
    for line in &turn.lines {
        world.queue.schedule(start + after(line), Event::ScriptStepDue(*line));
    }
    start
}

/// Whether no node, group or resource is changing its state, and no scripted command or fault is pending.
pub(crate) fn is_settled(world: &World) -> bool {
    quiescence::remaining_activity(world) < Quiescence::UnderWay
        && !world.queue.has(|event| matches!(event, Event::ScriptStepDue(_)))
}

/// Whether the cluster has settled and no script step of a batch before the one at index `turn` is pending.
fn is_settled_before_batch(what_if: &WhatIfSequence, world: &World, turn: usize) -> bool {
    let earlier = |line: u16| what_if.turns[..turn].iter().any(|turn| turn.lines.contains(&line));
    quiescence::remaining_activity(world) < Quiescence::UnderWay
        && !world.queue.has(|event| matches!(event, Event::ScriptStepDue(line) if earlier(line)))
}

fn is_script_step_next(world: &World) -> bool {
    matches!(world.queue.peek(), Some((_, Event::ScriptStepDue(_))))
}
