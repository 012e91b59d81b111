//! One run of a sweep: injects a fault, and simulates the recovery one point in time after another.

use super::exhaustive::Exhaustive;
use super::timing::Timeline;
use crate::decisions::quiescence::{self, Quiescence};
use crate::engine::step::{simulate_line_at, step_into};
use crate::history::record::{Detail, RecordKind, Step};
use crate::model::assumptions::AssumptionSet;
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::run::step_limit;
use crate::world::World;
use crate::world::event::Event;

/// When a fault is injected, relative to the recovery from the previous one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultTiming {
    /// At the same time as the previous fault.
    AtOnce,
    /// At the time of the next event: after its health checks, and before all other events.
    Next,
    /// One millisecond after the cluster has settled.
    AtRest,
}

/// The gap between the cluster settling and the next fault.
const PAUSE: Millis = Millis(1);

/// The fixed cost of an engine step in work units, besides the part that grows with the cluster.
const STEP_COST: u64 = 100;

/// The reason why a run of a sweep ended early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ended {
    /// The fault was refused, because it cannot happen in this state.
    Refused,
    /// The run was aborted, because the cluster does not settle.
    Restless,
}

/// A run of a sweep in progress.
#[derive(Debug, Clone)]
pub struct SweepRun<'a> {
    scenario: &'a Scenario,
    /// The current simulation state.
    pub world: World,
    /// The source of the run's random choices.
    pub choices: Exhaustive,
    /// The assumptions that have affected the run.
    pub knobs: AssumptionSet,
    /// Whether the run depended on history: earlier failovers or losses, or the phase of a health check.
    pub(super) depends_on_history: bool,
    output: Step,
    steps: usize,
    /// The cost of the run so far, in the work units of `limits.rs`.
    pub(super) work: u64,
    /// The events so far, if they are recorded.
    pub(super) timeline: Option<Timeline>,
}

impl<'a> SweepRun<'a> {
    /// Starts a run from a state.
    pub fn new(scenario: &'a Scenario, world: World, choices: Exhaustive) -> Self {
        let output = Step::with_detail(Detail::Nothing);
        SweepRun {
            scenario,
            world,
            choices,
            knobs: AssumptionSet::default(),
            depends_on_history: false,
            output,
            steps: 0,
            work: 0,
            timeline: None,
        }
    }

    /// Restarts the run from another state, reusing its memory.
    pub fn begin_again(&mut self, world: &World, choices: Exhaustive) {
        self.world.clone_from(world);
        (self.choices, self.knobs, self.steps) = (choices, AssumptionSet::default(), 0);
        self.depends_on_history = false;
        self.timeline = None;
        self.work = 2 * STEP_COST + world.resources.len() as u64;
    }

    /// Injects the fault with this script index, and returns the time at which it happened.
    pub fn inject(&mut self, fault: u16, strikes: FaultTiming) -> Result<SimTime, Ended> {
        let at = match strikes {
            FaultTiming::AtOnce => self.world.now,
            FaultTiming::Next => self.world.queue.next_due().unwrap_or(self.world.now + PAUSE),
            FaultTiming::AtRest => self.world.now + PAUSE,
        };
        self.depends_on_history |= self.world.queue.has(|event| matches!(event, Event::HealthCheckDue(_)));
        while self.has_health_check_by(at) {
            self.step()?;
        }
        let mut output = Step::with_detail(Detail::Facts);
        simulate_line_at(self.scenario, &mut self.world, (fault, at), &mut self.choices, &mut output);
        self.knobs.extend(output.assumptions);
        self.depends_on_history |= output.found_history;
        let refused = output.records.iter().any(|record| matches!(record.what, RecordKind::Refused { .. }));
        if refused { Err(Ended::Refused) } else { Ok(at) }
    }

    /// Former name of [`Self::inject`].
    #[deprecated(note = "renamed: `inject`")]
    #[doc(hidden)]
    pub fn strike(&mut self, fault: u16, strikes: FaultTiming) -> Result<SimTime, Ended> {
        self.inject(fault, strikes)
    }

    /// Whether a health check is still scheduled at or before `at`.
    fn has_health_check_by(&self, at: SimTime) -> bool {
        let is_check = |event| matches!(event, Event::HealthCheckDue(_));
        self.world.queue.next_due().is_some_and(|due| due <= at)
            && self.world.queue.find(is_check).first().is_some_and(|(due, _)| *due <= at)
    }

    /// Simulates the remaining events of the current time.
    pub fn finish_moment(&mut self) -> Result<(), Ended> {
        while self.world.queue.next_due() == Some(self.world.now) {
            self.step()?;
        }
        self.depends_on_history |= self.world.queue.has(|event| matches!(event, Event::HealthCheckDue(_)));
        Ok(())
    }

    /// Simulates all events of the next time that has any.
    pub fn next_moment(&mut self) -> Result<(), Ended> {
        self.step()?;
        self.finish_moment()
    }

    /// Whether the cluster has settled.
    pub fn is_at_rest(&self) -> bool {
        quiescence::of(&self.world) <= Quiescence::Waiting
    }

    /// Simulates until the cluster has settled.
    pub fn come_to_rest(&mut self) -> Result<(), Ended> {
        self.finish_moment()?;
        while !self.is_at_rest() {
            self.next_moment()?;
        }
        Ok(())
    }

    fn step(&mut self) -> Result<(), Ended> {
        self.steps += 1;
        self.work += STEP_COST + (self.world.queue.len() + 4 * self.world.nodes.len()) as u64;
        if self.steps > step_limit(self.world.resources.len()) {
            return Err(Ended::Restless);
        }
        let due = self.timeline.as_ref().and_then(|_| self.world.queue.peek());
        if step_into(self.scenario, &mut self.world, &mut self.choices, &mut self.output) {
            self.knobs.extend(self.output.assumptions);
            self.depends_on_history |= self.output.found_history;
        }
        if let (Some(timeline), Some((_, event))) = (&mut self.timeline, due) {
            timeline.record(&self.scenario.estate, &self.world, event);
        }
        Ok(())
    }
}

/// Former name of [`FaultTiming`].
#[deprecated(note = "renamed: `FaultTiming`")]
#[doc(hidden)]
pub use self::FaultTiming as Strikes;

/// Former name of [`SweepRun`].
#[deprecated(note = "renamed: `SweepRun`")]
#[doc(hidden)]
pub use self::SweepRun as Course;
