//! Simulates a what-if: a sequence of commands and faults, each at a fixed time or once the cluster has
//! settled after the previous one.
//!
//! It drives [`crate::engine::step::step`], so a scenario with the same steps at the same times gives the
//! same result.

use crate::decisions::quiescence::{self, Quiescence};
pub use crate::engine::start::InitialState;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::run::{Run, RunInProgress};
use crate::world::World;
use crate::world::choices::Choices;
use crate::world::event::Event;

/// The input of a what-if: script steps, grouped into turns that run one after another.
#[derive(Debug, Clone)]
pub struct Chain {
    /// The estate and all script steps. In a turn that waits for the cluster to settle, step times are
    /// relative to the start of the turn.
    pub scenario: Scenario,
    /// The batches of script steps, in execution order.
    pub turns: Vec<Turn>,
    /// The condition under which the simulation stops.
    pub ends: Ends,
}

impl Chain {
    /// Returns the script with absolute times, sorted by time, given the start time of each turn.
    pub fn script(&self, starts: &[SimTime]) -> Vec<ScriptStep> {
        let mut lines = Vec::new();
        for (turn, start) in self.turns.iter().zip(starts) {
            let wait = Millis(if turn.start == Start::Settled { start.0 } else { 0 });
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

/// A batch of script steps that start together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Turn {
    /// The time or condition at which these script steps start.
    pub start: Start,
    /// The indexes of this turn's steps in the script, including the steps that end its faults.
    pub lines: Vec<u16>,
}

/// The start time of a [`Turn`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Start {
    /// The turn starts at this fixed time.
    At(SimTime),
    /// The turn starts at the first whole second after all earlier turns have finished and the cluster has
    /// settled.
    Settled,
}

/// When the simulation of a [`Chain`] stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ends {
    /// The simulation stops when the cluster has settled after the last turn, or at the scenario's time
    /// limit.
    AtRest,
    /// The simulation stops at the scenario's time limit, whether or not the cluster has settled.
    AtHorizon,
}

/// The result of simulating a [`Chain`].
#[derive(Debug, Clone)]
pub struct ChainOutcome {
    /// The state just before the first script step.
    pub before: World,
    /// The start time of each turn that the simulation reached.
    pub starts: Vec<SimTime>,
    /// The trace, outages and final state.
    pub run: Run,
    /// Whether the cluster had settled when the simulation stopped.
    pub rest: Quiescence,
}

/// The error for a turn whose fixed start time passed before the previous turn could start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Overtaken {
    /// The index of the turn that could not start on time.
    pub turn: usize,
    /// The turn's fixed start time.
    pub at: SimTime,
}

/// Simulates the turns of a chain in order.
pub fn simulate(chain: &Chain, choices: &mut impl Choices) -> Result<ChainOutcome, Overtaken> {
    simulate_from(InitialState::new(&chain.scenario), chain, choices)
}

/// Simulates the turns of a what-if in order, from a precomputed initial state of its estate.
pub fn simulate_from(
    initial: InitialState,
    chain: &Chain,
    choices: &mut impl Choices,
) -> Result<ChainOutcome, Overtaken> {
    let mut world = initial.into_scripted_world(&chain.scenario);
    let waits =
        |line: u16| chain.turns.iter().any(|turn| turn.start == Start::Settled && turn.lines.contains(&line));
    world.queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(line) if waits(line)));
    let mut simulation = RunInProgress::new(world, &chain.scenario);
    let (mut before, mut starts) = (None, Vec::new());
    loop {
        begin_turns(chain, &mut simulation.world, &mut starts)?;
        if before.is_none() && is_script_step_next(&simulation.world) {
            before = Some(simulation.world.clone());
        }
        let is_over = starts.len() == chain.turns.len() && is_settled(&simulation.world);
        if (is_over && chain.ends == Ends::AtRest) || !simulation.step(choices) {
            break;
        }
    }
    let rest = quiescence::of(&simulation.world);
    let run = simulation.into_run();
    Ok(ChainOutcome { before: before.unwrap_or_else(|| run.last.clone()), starts, run, rest })
}

/// Records the start of each turn whose time is now known, and schedules a turn that was waiting for the
/// cluster to settle.
fn begin_turns(chain: &Chain, world: &mut World, starts: &mut Vec<SimTime>) -> Result<(), Overtaken> {
    while let Some(turn) = chain.turns.get(starts.len()) {
        let at = match turn.start {
            Start::At(at) => at,
            Start::Settled if is_settled_up_to(chain, world, starts.len()) => {
                schedule_turn(chain, turn, world)
            }
            Start::Settled => return check_not_overtaken(chain, world, starts.len()),
        };
        if starts.last().is_some_and(|last| *last > at) {
            return Err(Overtaken { turn: starts.len(), at });
        }
        starts.push(at);
    }
    Ok(())
}

/// Fails if a later turn with a fixed time would start before the turn that is still waiting.
fn check_not_overtaken(chain: &Chain, world: &World, waiting: usize) -> Result<(), Overtaken> {
    let stated = chain.turns.iter().enumerate().skip(waiting).find_map(|(turn, later)| match later.start {
        Start::At(at) => Some(Overtaken { turn, at }),
        Start::Settled => None,
    });
    match stated {
        Some(later) if world.queue.next_due().is_none_or(|next| next >= later.at) => Err(later),
        _ => Ok(()),
    }
}

/// Schedules the steps of a turn and returns its start time. It picks a time at which no other event is due,
/// so that the result equals that of a script with these steps in it from the start.
fn schedule_turn(chain: &Chain, turn: &Turn, world: &mut World) -> SimTime {
    let after = |line: &u16| Millis(chain.scenario.script[usize::from(*line)].at.0);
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

/// Whether the cluster has settled and no script step is pending.
fn is_settled(world: &World) -> bool {
    quiescence::of(world) < Quiescence::UnderWay
        && !world.queue.has(|event| matches!(event, Event::ScriptStepDue(_)))
}

/// Whether the cluster has settled and no step of a turn before `turn` is pending.
fn is_settled_up_to(chain: &Chain, world: &World, turn: usize) -> bool {
    let earlier = |line: u16| chain.turns[..turn].iter().any(|turn| turn.lines.contains(&line));
    quiescence::of(world) < Quiescence::UnderWay
        && !world.queue.has(|event| matches!(event, Event::ScriptStepDue(line) if earlier(line)))
}

fn is_script_step_next(world: &World) -> bool {
    matches!(world.queue.peek(), Some((_, Event::ScriptStepDue(_))))
}

/// Former name of [`ChainOutcome`].
#[deprecated(note = "renamed: `ChainOutcome`")]
#[doc(hidden)]
pub type Played = ChainOutcome;

/// Former name of [`simulate`].
#[deprecated(note = "renamed: `simulate`")]
#[doc(hidden)]
pub use self::simulate as play;
