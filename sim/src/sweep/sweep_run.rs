//! One run of a sweep: injects a fault, and simulates the recovery one point in time after another.

use super::exhaustive::Exhaustive;
use super::timing::Timeline;
use crate::decisions::quiescence::{self, Quiescence};
use crate::engine::step::{simulate_script_step_at, step_into};
use crate::history::record::{RecordKind, StepOutput, TraceDetailLevel};
use crate::model::assumptions::AssumptionSet;
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::run::step_limit;
use crate::world::World;
use crate::world::event::Event;

/// When a fault is injected, relative to the recovery from the previous one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultTiming {
    /// The fault is injected at the same time as the previous one.
    AtOnce,
    /// The fault is injected when the next scheduled event is due: after the health checks of that moment,
    /// and before its other events.
    Next,
    /// The fault is injected one millisecond after the cluster has settled.
    AtRest,
}

/// The simulated time between the end of one recovery and the injection of the next fault.
const DELAY_AFTER_SETTLING: Millis = Millis(1);

/// The fixed cost of an engine step in work units, besides the part that grows with the cluster.
const WORK_UNITS_PER_STEP: u64 = 100;

/// The reason why the simulation of a fault and its recovery ended early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EarlyEnd {
    /// The fault was refused, because it cannot happen in this state.
    Refused,
    /// The run was aborted, because the cluster does not settle.
    Restless,
}

/// One simulation in a sweep: a fault and the recovery from it, under one combination of random choices.
#[derive(Debug, Clone)]
pub struct SweepRun<'a> {
    scenario: &'a Scenario,
    /// The current simulation state.
    pub world: World,
    /// The source of the run's random choices.
    pub choices: Exhaustive,
    /// The assumptions that have affected the run.
    pub(crate) knobs: AssumptionSet,
    /// Whether the run's result depended on earlier failovers or membership losses, or on when the next
    /// health check was due. Such a result can't be cached.
    pub(super) depends_on_past_events: bool,
    step_output: StepOutput,
    step_count: usize,
    /// The computing effort of the run so far, in work units (about one per resource or event looked at).
    pub(super) work_units_used: u64,
    /// The event times of the run so far; `None` unless they are recorded.
    pub(super) timeline: Option<Timeline>,
}

impl<'a> SweepRun<'a> {
    /// Creates a run that simulates a fault and its recovery, starting from the state `world`.
    pub fn new(scenario: &'a Scenario, world: World, choices: Exhaustive) -> Self {
        let output = StepOutput::with_detail(TraceDetailLevel::Nothing);
        SweepRun {
            scenario,
            world,
            choices,
            knobs: AssumptionSet::default(),
            depends_on_past_events: false,
            step_output: output,
            step_count: 0,
            work_units_used: 0,
            timeline: None,
        }
    }

    /// Restarts the run from another state, reusing its memory.
    pub(crate) fn begin_again(&mut self, world: &World, choices: Exhaustive) {
        self.world.clone_from(world);
        (self.choices, self.knobs, self.step_count) = (choices, AssumptionSet::default(), 0);
        self.depends_on_past_events = false;
        self.timeline = None;
        self.work_units_used = 2 * WORK_UNITS_PER_STEP + world.resources.len() as u64;
    }

    /// Goes on from where `other` is, which has not yet had a choice, with the own choices.
    pub(super) fn resume(&mut self, other: &SweepRun<'_>) {
        self.world.clone_from(&other.world);
        self.timeline.clone_from(&other.timeline);
        self.choices.skip(&other.choices);
        (self.knobs, self.depends_on_past_events) = (other.knobs, other.depends_on_past_events);
        (self.step_count, self.work_units_used) = (other.step_count, other.work_units_used);
    }

    /// Injects the fault with this index in the scenario's script, and returns the simulated time at which it
    /// happened.
    pub fn inject(&mut self, fault: u16, timing: FaultTiming) -> Result<SimTime, EarlyEnd> {
        let at = match timing {
            FaultTiming::AtOnce => self.world.now,
            FaultTiming::Next => self.world.queue.next_due().unwrap_or(self.world.now + DELAY_AFTER_SETTLING),
            FaultTiming::AtRest => self.world.now + DELAY_AFTER_SETTLING,
        };
        self.depends_on_past_events |=
            self.world.queue.has(|event| matches!(event, Event::HealthCheckDue(_)));
        while self.is_health_check_due_by(at) {
            self.step()?;
        }
        let mut output = StepOutput::with_detail(TraceDetailLevel::Facts);
        simulate_script_step_at(self.scenario, &mut self.world, (fault, at), &mut self.choices, &mut output);
        self.knobs.extend(output.assumptions);
        self.depends_on_past_events |= output.found_past_failures;
        let refused = output.records.iter().any(|record| matches!(record.what, RecordKind::Refused { .. }));
        if refused { Err(EarlyEnd::Refused) } else { Ok(at) }
    }

    /// Returns whether a health check is still scheduled at or before `at`.
    fn is_health_check_due_by(&self, at: SimTime) -> bool {
        let is_check = |event| matches!(event, Event::HealthCheckDue(_));
        self.world.queue.next_due().is_some_and(|due| due <= at)
            && self.world.queue.find(is_check).first().is_some_and(|(due, _)| *due <= at)
    }

    /// Simulates the remaining events of the current time.
    pub fn run_events_due_now(&mut self) -> Result<(), EarlyEnd> {
        while self.world.queue.next_due() == Some(self.world.now) {
            self.step()?;
        }
        self.depends_on_past_events |=
            self.world.queue.has(|event| matches!(event, Event::HealthCheckDue(_)));
        Ok(())
    }

    /// Simulates all events of the next time that has any.
    pub fn run_next_due_events(&mut self) -> Result<(), EarlyEnd> {
        self.step()?;
        self.run_events_due_now()
    }

    /// Returns whether the cluster has settled.
    pub fn has_cluster_settled(&self) -> bool {
        quiescence::remaining_activity(&self.world) <= Quiescence::Waiting
    }

    /// Simulates until the cluster has settled.
    pub fn run_until_settled(&mut self) -> Result<(), EarlyEnd> {
        self.run_events_due_now()?;
        while !self.has_cluster_settled() {
            self.run_next_due_events()?;
        }
        Ok(())
    }

    fn step(&mut self) -> Result<(), EarlyEnd> {
        self.step_count += 1;
        self.work_units_used +=
            WORK_UNITS_PER_STEP + (self.world.queue.len() + 4 * self.world.nodes.len()) as u64;
        if self.step_count > step_limit(self.world.resources.len()) {
            return Err(EarlyEnd::Restless);
        }
        let due = self.timeline.as_ref().and_then(|_| self.world.queue.peek());
        if step_into(self.scenario, &mut self.world, &mut self.choices, &mut self.step_output) {
            self.knobs.extend(self.step_output.assumptions);
            self.depends_on_past_events |= self.step_output.found_past_failures;
        }
        if let (Some(timeline), Some((_, event))) = (&mut self.timeline, due) {
            timeline.record(&self.scenario.estate, &self.world, event);
        }
        Ok(())
    }
}
