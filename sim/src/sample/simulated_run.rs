//! Simulates one sampled run: random failures and repairs over a fixed period.

use std::sync::atomic::{AtomicBool, Ordering};

use rand::SeedableRng;
use rand_chacha::ChaCha12Rng;

use super::tally::Tally;
use crate::engine::canonical;
use crate::engine::step::step_into;
use crate::history::record::{Record, StepOutput, TraceDetailLevel};
use crate::model::time::{Millis, SimTime};
use crate::sample::failure_schedule::FailureSchedule;
use crate::sample::level_tracker::AvailabilityTracker;
use crate::sample::memo::recorder::OutcomeRecorder;
use crate::sample::memo::state_key::{self, PendingEvent};
use crate::sample::memo::timestamps::RunTimestamps;
use crate::sample::memo::tree::CachedOutcome;
use crate::sample::memo::{OutcomeMemo, OutcomeTrigger, StateId};
use crate::sample::outage_recorder::OutageRecorder;
use crate::sample::package_runs::PackageSimulation;
use crate::sample::sampled_estate::SampledEstate;
use crate::sample::tally::RunTally;
use crate::world::World;
use crate::world::choices::BorrowedRngChoices;
use crate::world::event::Event;

/// A stop flag that is never set, for runs that cannot be interrupted.
static NEVER_STOP: AtomicBool = AtomicBool::new(false);

/// The number of outages that a run buffers before it adds them to the totals.
const MAX_BUFFERED_OUTAGES: usize = 1 << 16;

/// A sampled run with its full trace.
#[derive(Debug)]
pub struct TracedRun {
    /// The downtime and outages of the run.
    pub tally: RunTally,
    /// The trace of the sampled run: everything that happened, in order.
    pub trace: Vec<Record>,
    /// The state at the end of the run.
    pub last: World,
    /// The time at which the run was cut short; `None` if it was completed. Tally and trace end there.
    pub cut_at: Option<SimTime>,
}

/// Simulates the sampled runs of one estate, one after another.
pub struct RunSimulator<'a> {
    sampled_estate: &'a SampledEstate,
    initial_world: World,
    step_output: StepOutput,
    outcome_memo: Option<OutcomeMemo>,
}

impl<'a> RunSimulator<'a> {
    /// Creates a simulator whose runs share a cache of outcomes.
    pub fn of(sampled: &'a SampledEstate) -> RunSimulator<'a> {
        let memo = (!canonical::depends_on_time_of_day(&sampled.scenario.estate)).then(OutcomeMemo::default);
        RunSimulator { outcome_memo: memo, ..RunSimulator::uncached(sampled) }
    }

    /// Creates a simulator without the cache. Tests check that [`RunSimulator::of`] gives the same results.
    pub fn uncached(sampled: &'a SampledEstate) -> RunSimulator<'a> {
        let start = sampled.initial_world();
        RunSimulator {
            sampled_estate: sampled,
            initial_world: start,
            step_output: StepOutput::with_detail(TraceDetailLevel::Nothing),
            outcome_memo: None,
        }
    }

    /// Simulates one sampled run. `seed` and the run's index `number` determine its random numbers.
    pub fn simulate(&mut self, seed: u64, number: u64) -> RunTally {
        self.outcome_memo.take_if(|memo| memo.is_thrashing());
        let mut run = self.start_run(seed, number, &NEVER_STOP);
        while run.advance(&mut self.outcome_memo, &mut self.step_output) {}
        run.finish(self.sampled_estate.scenario.horizon).0
    }

    /// Simulates one run and adds it to `sum`, unless `stop` is set before it ends. Memory use doesn't grow
    /// with the number of outages.
    pub fn add_unless_stopped(&mut self, seed: u64, number: u64, sum: &mut Tally, stop: &'a AtomicBool) {
        self.outcome_memo.take_if(|memo| memo.is_thrashing());
        let mut run = self.start_run(seed, number, stop);
        let mut with_earlier: Option<Tally> = None;
        while run.advance(&mut self.outcome_memo, &mut self.step_output) {
            let outages = &mut run.outage_recorder.tally.outages;
            if outages.len() > MAX_BUFFERED_OUTAGES {
                // Keep one outage, so that the run is not counted as free of outages.
                with_earlier.get_or_insert_with(|| sum.clone()).add_outages(&outages.split_off(1));
            }
        }
        let (run, _) = run.finish(self.sampled_estate.scenario.horizon);
        if !stop.load(Ordering::Relaxed) {
            if let Some(with_earlier) = with_earlier {
                *sum = with_earlier;
            }
            sum.add(&run);
        }
    }

    fn start_run(&self, seed: u64, number: u64, stop: &'a AtomicBool) -> SimulatedRun<'a> {
        let work = PackageSimulation::new(
            &self.sampled_estate.scenario.estate,
            &self.initial_world,
            seed,
            number,
            stop,
        );
        SimulatedRun {
            packages: work,
            ..SimulatedRun::new(self.sampled_estate, self.initial_world.clone(), seed, number, stop)
        }
    }

    /// Returns an upper bound on the memory used by the cache, in bytes.
    pub fn memory(&self) -> usize {
        self.outcome_memo.as_ref().map_or(0, OutcomeMemo::memory_bytes)
    }

    /// Simulates one sampled run, and returns its totals, its trace and its final state.
    pub fn simulate_with_trace(&self, seed: u64, number: u64) -> (RunTally, Vec<Record>, World) {
        let run = self.trace(seed, number, usize::MAX, &NEVER_STOP);
        (run.tally, run.trace, run.last)
    }

    /// Simulates one run with its trace, stopping after about `most` records or when `stop` is set.
    pub fn trace(&self, seed: u64, number: u64, most: usize, stop: &'a AtomicBool) -> TracedRun {
        let mut output = StepOutput::default();
        let mut run = self.start_run(seed, number, stop);
        run.packages.enable_trace(most);
        let mut trace = Vec::new();
        let is_full = |trace: &[Record], run: &SimulatedRun<'_>| {
            trace.len() + run.packages.trace_record_count() >= most
        };
        while !is_full(&trace, &run) && run.advance(&mut None, &mut output) {
            trace.append(&mut output.records);
        }
        let RunState::Simulating(world) = &run.state else { unreachable!("nothing is remembered") };
        let last = World::clone(world);
        let cut_at = (is_full(&trace, &run) || run.is_cancelled()).then_some(run.now);
        let horizon = self.sampled_estate.scenario.horizon;
        let (tally, mut packages) = run.finish(cut_at.unwrap_or(horizon));
        let cut_at = cut_at.or((packages.len() >= most || stop.load(Ordering::Relaxed)).then_some(horizon));
        trace.append(&mut packages);
        trace.sort_by_key(|record| record.at);
        TracedRun { tally, trace, last, cut_at }
    }
}

/// The current state of a sampled run: either the full simulation state, or the id of a cached one in which
/// the cluster has settled.
#[derive(Clone)]
enum RunState {
    Simulating(Box<World>),
    Cached(StateId),
}

#[derive(Clone)]
pub(super) struct SimulatedRun<'a> {
    sampled_estate: &'a SampledEstate,
    state: RunState,
    stop_flag: &'a AtomicBool,
    pub(super) failure_schedule: FailureSchedule<'a>,
    pub(super) rng: ChaCha12Rng,
    /// The pending events whose times were drawn at random.
    pending_events: Vec<PendingEvent>,
    timestamps: RunTimestamps,
    outcome_recorder: Option<OutcomeRecorder>,
    pub(super) outage_recorder: OutageRecorder,
    availability_tracker: AvailabilityTracker<'a>,
    packages: PackageSimulation<'a>,
    /// The time of the latest event.
    pub(super) now: SimTime,
    step_count: u64,
    /// A reused buffer for the script steps of the failure or repair that is being handled.
    due_script_steps: Vec<u16>,
    /// A reused buffer for the random event delays that are drawn while an outcome is looked up in the cache.
    drawn_event_delays: Vec<Millis>,
}

impl<'a> SimulatedRun<'a> {
    pub(super) fn new(
        sampled: &'a SampledEstate,
        start: World,
        seed: u64,
        number: u64,
        stop: &'a AtomicBool,
    ) -> SimulatedRun<'a> {
        let mut random = ChaCha12Rng::seed_from_u64(seed);
        random.set_stream(number);
        let schedule = FailureSchedule::new(sampled, &mut random);
        let level = sampled.watch.level(&sampled.scenario.estate, &start);
        SimulatedRun {
            sampled_estate: sampled,
            state: RunState::Simulating(Box::new(start)),
            stop_flag: stop,
            failure_schedule: schedule,
            rng: random,
            pending_events: Vec::new(),
            timestamps: RunTimestamps::default(),
            outcome_recorder: None,
            outage_recorder: OutageRecorder::new(level),
            availability_tracker: AvailabilityTracker::new(sampled),
            packages: PackageSimulation::default(),
            now: SimTime::START,
            step_count: 0,
            due_script_steps: Vec::new(),
            drawn_event_delays: Vec::new(),
        }
    }

    /// Processes the next event of the cluster or the failure schedule. Returns `false` at the end of the
    /// run.
    pub(super) fn advance(&mut self, memo: &mut Option<OutcomeMemo>, output: &mut StepOutput) -> bool {
        match (&self.state, memo) {
            _ if self.is_cancelled() => false,
            (RunState::Cached(state), Some(memo)) => {
                let state = *state;
                self.handle_next_event(state, memo)
            }
            (RunState::Simulating(_), memo) => {
                let advanced = self.simulate_step(output);
                if let Some(memo) = memo.as_mut().filter(|_| advanced) {
                    self.switch_to_cached_state(memo);
                }
                advanced
            }
            (RunState::Cached(_), None) => unreachable!("only what is remembered is a rest"),
        }
    }

    /// Simulates the next event with the engine. Returns `false` at the end of the run.
    fn simulate_step(&mut self, output: &mut StepOutput) -> bool {
        let scenario = &self.sampled_estate.scenario;
        let RunState::Simulating(world) = &mut self.state else { return false };
        while self.failure_schedule.next_event_time() <= world.queue.next_due().unwrap_or(scenario.horizon) {
            if self.stop_flag.load(Ordering::Relaxed) {
                return false;
            }
            // A failure or repair before the cluster has settled changes the outcome, so it can't be cached.
            self.outcome_recorder = None;
            let at = self.failure_schedule.next_event_time();
            let change = self.failure_schedule.advance(&mut self.rng, |step| {
                world.queue.schedule(at, Event::ScriptStepDue(step));
            });
            self.outage_recorder.record_failure(change);
        }
        let advanced = match self.outcome_recorder.take() {
            Some(recorder) if world.queue.next_due().is_some_and(|due| due <= scenario.horizon) => {
                self.outcome_recorder = recorder.record_step(scenario, world, &mut self.rng, output);
                true
            }
            _ => step_into(scenario, world, &mut BorrowedRngChoices(&mut self.rng), output),
        };
        if advanced {
            self.step_count += 1;
            self.now = world.now;
            let estate = scenario.estate_version(world.estate);
            for change in self.packages.changes_after_step(estate, world, &output.stopped_services) {
                self.packages.apply_change(estate, world.now, change);
                if let Some(recorder) = &mut self.outcome_recorder {
                    recorder.record_package_change(world.now, change);
                }
            }
            let level = self.availability_tracker.current_availability(estate, world);
            if self.outage_recorder.record_availability(world.now, level)
                && let Some(recorder) = &mut self.outcome_recorder
            {
                recorder.record_availability(world.now, level);
            }
        }
        advanced
    }

    /// If the cluster has settled, stores the recorded outcome in the cache and replaces the full simulation
    /// state with its cached id.
    fn switch_to_cached_state(&mut self, memo: &mut OutcomeMemo) {
        let RunState::Simulating(world) = &mut self.state else { return };
        let opened = self.outcome_recorder.as_ref().map_or(0, |recorder| recorder.pending_events().len());
        if world.queue.len() > self.pending_events.len() + opened {
            return;
        }
        let estate = self.sampled_estate.scenario.estate_version(world.estate);
        let is_due = |pending: &PendingEvent| {
            world.queue.find(|event| event == pending.event) == [(pending.due_at, pending.event)]
        };
        let (mut pending, gone): (Vec<PendingEvent>, Vec<PendingEvent>) =
            self.pending_events.iter().partition(|pending| is_due(pending));
        pending.extend(
            self.outcome_recorder
                .iter()
                .flat_map(OutcomeRecorder::pending_events)
                .filter(|pending| is_due(pending)),
        );
        if !state_key::is_cacheable(estate, world, &pending) {
            return;
        }
        let Some(state) = memo.intern_state(state_key::cache_key_of_world(estate, world, &pending)) else {
            return;
        };
        if let Some(recorder) = self.outcome_recorder.take() {
            let began = recorder.trigger_time;
            let (from, trigger) = (recorder.start_state, recorder.trigger);
            let others = gone.iter().filter(|pending| trigger != OutcomeTrigger::PendingEvent(pending.event));
            let was_interrupted = others.clone().any(|pending| pending.due_at <= world.now);
            let all_open =
                recorder.pending_events().len() + self.pending_events.len() == pending.len() + gone.len();
            let closed = others.map(|pending| pending.event).collect();
            let (path, outcome) = recorder.finish(state, world, closed);
            // An outcome that depended on unexpired history is not valid for runs without that history.
            if !was_interrupted
                && all_open
                && (!outcome.used_failure_history || self.timestamps.has_history_expired(began))
            {
                memo.insert_outcome(from, trigger, &path, outcome);
            }
        }
        self.pending_events = pending;
        self.timestamps.copy_from_world(estate, world);
        self.state = RunState::Cached(state);
    }

    /// Handles the next failure, repair or pending event from the cache if possible, and otherwise hands it
    /// to the engine. Returns `false` at the end of the run.
    fn handle_next_event(&mut self, state: StateId, memo: &OutcomeMemo) -> bool {
        let horizon = self.sampled_estate.scenario.horizon;
        let next = self.pending_events.iter().map(|pending| pending.due_at).min();
        let at = self.failure_schedule.next_event_time().min(next.unwrap_or(SimTime(u64::MAX)));
        if at > horizon {
            return false;
        }
        self.due_script_steps.clear();
        self.now = at;
        // If two events have the same time, only the engine knows their order.
        let is_tie = next == Some(self.failure_schedule.next_event_time());
        let trigger = match self.pending_events.iter().position(|pending| pending.due_at == at) {
            _ if is_tie => None,
            Some(position) => Some(OutcomeTrigger::PendingEvent(self.pending_events[position].event)),
            None => {
                let lines = &mut self.due_script_steps;
                let change = self.failure_schedule.advance(&mut self.rng, |step| lines.push(step));
                self.outage_recorder.record_failure(change);
                match self.due_script_steps[..] {
                    [] => return true,
                    [step] => Some(OutcomeTrigger::ScriptStep(step)),
                    _ => None,
                }
            }
        };
        let drawn_before = self.rng.get_word_pos();
        self.drawn_event_delays.clear();
        let known = trigger.and_then(|trigger| memo.outcomes(state, trigger));
        let outcome = known.and_then(|tree| tree.draw_outcome(&mut self.rng, &mut self.drawn_event_delays));
        match outcome.filter(|outcome| self.can_apply_cached_outcome(at, outcome, trigger)) {
            Some(outcome) => self.apply_cached_outcome(at, outcome, trigger),
            None => {
                self.rng.set_word_pos(drawn_before);
                self.switch_to_full_simulation(state, at, trigger, memo);
            }
        }
        true
    }

    /// Returns whether a cached outcome of a failure or repair can be used: no other event interrupts it, and
    /// it does not depend on earlier failovers or membership losses that still count.
    fn can_apply_cached_outcome(
        &self,
        at: SimTime,
        outcome: &CachedOutcome,
        trigger: Option<OutcomeTrigger>,
    ) -> bool {
        let last = at + outcome.duration;
        let others = self
            .pending_events
            .iter()
            .filter(|pending| trigger != Some(OutcomeTrigger::PendingEvent(pending.event)));
        self.failure_schedule.next_event_time() > last
            && last <= self.sampled_estate.scenario.horizon
            && others.map(|pending| pending.due_at).all(|due| due > last)
            && self.random_events_follow_recovery(at, last, outcome)
            && (!outcome.used_failure_history || self.timestamps.has_history_expired(at))
    }

    /// Returns whether all randomly timed events of an outcome come after the cluster has settled at `last`.
    fn random_events_follow_recovery(&self, at: SimTime, last: SimTime, outcome: &CachedOutcome) -> bool {
        outcome
            .randomly_timed_events
            .iter()
            .all(|opened| at + opened.delay_start_offset + self.drawn_event_delays[opened.draw_index] > last)
    }

    fn apply_cached_outcome(
        &mut self,
        at: SimTime,
        outcome: &CachedOutcome,
        trigger: Option<OutcomeTrigger>,
    ) {
        let is_over = |pending: &PendingEvent| {
            trigger == Some(OutcomeTrigger::PendingEvent(pending.event))
                || outcome.cancelled_events.contains(&pending.event)
        };
        self.pending_events.retain(|pending| !is_over(pending));
        for opened in &outcome.randomly_timed_events {
            let due = at + opened.delay_start_offset + self.drawn_event_delays[opened.draw_index];
            self.pending_events.push(PendingEvent { event: opened.event, due_at: due });
        }
        for (after, level) in &outcome.availability_changes {
            self.outage_recorder.record_availability(at + *after, *level);
        }
        let estate = &self.sampled_estate.scenario.estate;
        for (after, change) in &outcome.package_changes {
            self.packages.apply_change(estate, at + *after, *change);
        }
        self.timestamps.apply_outcome(estate, at, outcome);
        self.step_count += outcome.step_count;
        self.now = at + outcome.duration;
        self.state = RunState::Cached(outcome.end_state);
    }

    /// Rebuilds the full simulation state from a cached one, so that the engine can simulate the next
    /// failure, repair or timed event.
    fn switch_to_full_simulation(
        &mut self,
        state: StateId,
        at: SimTime,
        trigger: Option<OutcomeTrigger>,
        memo: &OutcomeMemo,
    ) {
        let estate = &self.sampled_estate.scenario.estate;
        let mut world = state_key::restore_world(
            estate,
            memo.state_key(state),
            &self.timestamps,
            &self.pending_events,
            at,
        );
        for step in &self.due_script_steps {
            world.queue.schedule(at, Event::ScriptStepDue(*step));
        }
        self.outcome_recorder = trigger.map(|trigger| OutcomeRecorder::new(state, trigger, at));
        self.state = RunState::Simulating(Box::new(world));
    }

    pub(super) fn is_cancelled(&self) -> bool {
        self.stop_flag.load(Ordering::Relaxed)
    }

    /// Returns whether the cluster is settled in a cached state.
    pub(super) fn is_in_cached_state(&self) -> bool {
        matches!(self.state, RunState::Cached(_))
    }

    /// Returns whether the cluster is settled in a cached state, with no randomly timed event pending.
    pub(super) fn is_idle(&self) -> bool {
        self.is_in_cached_state() && self.pending_events.is_empty()
    }

    /// Finishes the run, and returns its totals and the trace records of its packages.
    fn finish(mut self, horizon: SimTime) -> (RunTally, Vec<Record>) {
        self.outage_recorder.finish(horizon);
        let (work, output) = self.packages.finish(horizon);
        (RunTally { steps: self.step_count, work, ..self.outage_recorder.tally }, output)
    }
}
