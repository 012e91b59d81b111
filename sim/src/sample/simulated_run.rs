//! Simulates one sampled run: random failures and repairs over a fixed period.

use std::sync::atomic::{AtomicBool, Ordering};

use rand::SeedableRng;
use rand_chacha::ChaCha12Rng;

use super::tally::Tally;
use crate::engine::canonical;
use crate::engine::step::step_into;
use crate::history::record::{Detail, Record, Step};
use crate::model::time::{Millis, SimTime};
use crate::sample::failure_schedule::FailureSchedule;
use crate::sample::level_tracker::LevelTracker;
use crate::sample::memo::recorder::Recorder;
use crate::sample::memo::state_key::{self, PendingEvent};
use crate::sample::memo::timestamps::Timestamps;
use crate::sample::memo::tree::CachedOutcome;
use crate::sample::memo::{Memo, StateId, Trigger};
use crate::sample::outage_recorder::OutageRecorder;
use crate::sample::package_runs::PackageSimulation;
use crate::sample::sampled_estate::SampledEstate;
use crate::sample::tally::RunTally;
use crate::world::World;
use crate::world::choices::Drawn;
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
    /// Everything that happened, in order.
    pub trace: Vec<Record>,
    /// The state at the end of the run.
    pub last: World,
    /// The time at which the run was cut short, if it was. The other fields cover only the time up to then.
    pub cut_at: Option<SimTime>,
}

/// Simulates the sampled runs of one estate, one after another.
pub struct RunSimulator<'a> {
    sampled: &'a SampledEstate,
    start: World,
    output: Step,
    memo: Option<Memo>,
}

impl<'a> RunSimulator<'a> {
    /// Creates a simulator whose runs share a cache of outcomes.
    pub fn of(sampled: &'a SampledEstate) -> RunSimulator<'a> {
        let memo = (!canonical::depends_on_time_of_day(&sampled.scenario.estate)).then(Memo::default);
        RunSimulator { memo, ..RunSimulator::uncached(sampled) }
    }

    /// Creates a simulator without the cache. Tests check that [`RunSimulator::of`] gives the same results.
    pub fn uncached(sampled: &'a SampledEstate) -> RunSimulator<'a> {
        let start = World::unscripted(&sampled.scenario);
        RunSimulator { sampled, start, output: Step::with_detail(Detail::Nothing), memo: None }
    }

    /// Former name of [`Self::uncached`].
    #[deprecated(note = "renamed: `uncached`")]
    #[doc(hidden)]
    pub fn played(sampled: &'a SampledEstate) -> RunSimulator<'a> {
        Self::uncached(sampled)
    }

    /// Simulates the run with index `number` in the series given by `seed`.
    pub fn simulate(&mut self, seed: u64, number: u64) -> RunTally {
        self.memo.take_if(|memo| memo.is_useless());
        let mut run = self.begin(seed, number, &NEVER_STOP);
        while run.advance(&mut self.memo, &mut self.output) {}
        run.end(self.sampled.scenario.horizon).0
    }

    /// Simulates one run and adds it to `sum`, unless `stop` is set before it ends. Memory use doesn't grow
    /// with the number of outages.
    pub fn add_unless_stopped(&mut self, seed: u64, number: u64, sum: &mut Tally, stop: &'a AtomicBool) {
        self.memo.take_if(|memo| memo.is_useless());
        let mut run = self.begin(seed, number, stop);
        let mut with_earlier: Option<Tally> = None;
        while run.advance(&mut self.memo, &mut self.output) {
            let outages = &mut run.log.tally.outages;
            if outages.len() > MAX_BUFFERED_OUTAGES {
                // Keep one outage, so that the run is not counted as free of outages.
                with_earlier.get_or_insert_with(|| sum.clone()).add_outages(&outages.split_off(1));
            }
        }
        let (run, _) = run.end(self.sampled.scenario.horizon);
        if !stop.load(Ordering::Relaxed) {
            if let Some(with_earlier) = with_earlier {
                *sum = with_earlier;
            }
            sum.add(&run);
        }
    }

    fn begin(&self, seed: u64, number: u64, stop: &'a AtomicBool) -> SimulatedRun<'a> {
        let work = PackageSimulation::begin(&self.sampled.scenario.estate, &self.start, seed, number, stop);
        SimulatedRun { work, ..SimulatedRun::begin(self.sampled, self.start.clone(), seed, number, stop) }
    }

    /// Former name of [`RunSimulator::simulate`].
    #[deprecated(note = "renamed: `simulate`")]
    #[doc(hidden)]
    pub fn live(&mut self, seed: u64, number: u64) -> RunTally {
        self.simulate(seed, number)
    }

    /// Former name of [`RunSimulator::simulate_with_trace`].
    #[deprecated(note = "renamed: `simulate_with_trace`")]
    #[doc(hidden)]
    pub fn retell(&self, seed: u64, number: u64) -> (RunTally, Vec<Record>, World) {
        self.simulate_with_trace(seed, number)
    }

    /// An upper bound on the memory used by the cache, in bytes.
    pub fn memory(&self) -> usize {
        self.memo.as_ref().map_or(0, Memo::bytes)
    }

    /// Like [`RunSimulator::simulate`], but also returns the trace and the final state.
    pub fn simulate_with_trace(&self, seed: u64, number: u64) -> (RunTally, Vec<Record>, World) {
        let run = self.trace(seed, number, usize::MAX, &NEVER_STOP);
        (run.tally, run.trace, run.last)
    }

    /// Simulates one run with its trace, stopping after about `most` records or when `stop` is set.
    pub fn trace(&self, seed: u64, number: u64, most: usize, stop: &'a AtomicBool) -> TracedRun {
        let mut output = Step::default();
        let mut run = self.begin(seed, number, stop);
        run.work.enable_trace(most);
        let mut trace = Vec::new();
        let is_full =
            |trace: &[Record], run: &SimulatedRun<'_>| trace.len() + run.work.record_count() >= most;
        while !is_full(&trace, &run) && run.advance(&mut None, &mut output) {
            trace.append(&mut output.records);
        }
        let Progress::Simulating(world) = &run.progress else { unreachable!("nothing is remembered") };
        let last = World::clone(world);
        let cut_at = (is_full(&trace, &run) || run.is_stopped()).then_some(run.now);
        let horizon = self.sampled.scenario.horizon;
        let (tally, mut packages) = run.end(cut_at.unwrap_or(horizon));
        let cut_at = cut_at.or((packages.len() >= most || stop.load(Ordering::Relaxed)).then_some(horizon));
        trace.append(&mut packages);
        trace.sort_by_key(|record| record.at);
        TracedRun { tally, trace, last, cut_at }
    }
}

/// The current state of a run: a full world for the engine, or the id of a cached settled state.
#[derive(Clone)]
enum Progress {
    Simulating(Box<World>),
    Cached(StateId),
}

#[derive(Clone)]
pub(super) struct SimulatedRun<'a> {
    sampled: &'a SampledEstate,
    progress: Progress,
    stop: &'a AtomicBool,
    pub(super) schedule: FailureSchedule<'a>,
    pub(super) random: ChaCha12Rng,
    /// The pending events whose times were drawn at random.
    open: Vec<PendingEvent>,
    history: Timestamps,
    recorder: Option<Recorder>,
    pub(super) log: OutageRecorder,
    level_tracker: LevelTracker<'a>,
    work: PackageSimulation<'a>,
    /// The time of the latest event.
    pub(super) now: SimTime,
    steps: u64,
    /// Reused buffers: the failures and repairs of one moment, and the wide draws of a cache lookup.
    lines: Vec<u16>,
    wide_draws: Vec<Millis>,
}

impl<'a> SimulatedRun<'a> {
    pub(super) fn begin(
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
            sampled,
            progress: Progress::Simulating(Box::new(start)),
            stop,
            schedule,
            random,
            open: Vec::new(),
            history: Timestamps::default(),
            recorder: None,
            log: OutageRecorder::begin(level),
            level_tracker: LevelTracker::of(sampled),
            work: PackageSimulation::default(),
            now: SimTime::START,
            steps: 0,
            lines: Vec::new(),
            wide_draws: Vec::new(),
        }
    }

    /// Processes the next event of the cluster or the failure schedule. Returns `false` at the end of the
    /// run.
    pub(super) fn advance(&mut self, memo: &mut Option<Memo>, output: &mut Step) -> bool {
        match (&self.progress, memo) {
            _ if self.is_stopped() => false,
            (Progress::Cached(state), Some(memo)) => {
                let state = *state;
                self.handle_trigger(state, memo)
            }
            (Progress::Simulating(_), memo) => {
                let advanced = self.simulate_step(output);
                if let Some(memo) = memo.as_mut().filter(|_| advanced) {
                    self.enter_cache(memo);
                }
                advanced
            }
            (Progress::Cached(_), None) => unreachable!("only what is remembered is a rest"),
        }
    }

    /// Simulates the next event with the engine. Returns `false` at the end of the run.
    fn simulate_step(&mut self, output: &mut Step) -> bool {
        let scenario = &self.sampled.scenario;
        let Progress::Simulating(world) = &mut self.progress else { return false };
        while self.schedule.next() <= world.queue.next_due().unwrap_or(scenario.horizon) {
            if self.stop.load(Ordering::Relaxed) {
                return false;
            }
            // A failure or repair before the cluster has settled changes the outcome, so it can't be cached.
            self.recorder = None;
            let at = self.schedule.next();
            let change = self.schedule.advance(&mut self.random, |line| {
                world.queue.schedule(at, Event::ScriptStepDue(line));
            });
            self.log.note(change);
        }
        let advanced = match self.recorder.take() {
            Some(recorder) if world.queue.next_due().is_some_and(|due| due <= scenario.horizon) => {
                self.recorder = recorder.step(scenario, world, &mut self.random, output);
                true
            }
            _ => step_into(scenario, world, &mut Drawn(&mut self.random), output),
        };
        if advanced {
            self.steps += 1;
            self.now = world.now;
            let estate = scenario.in_force(world.estate);
            for change in self.work.changes(estate, world, &output.services_ended) {
                self.work.apply_change(estate, world.now, change);
                if let Some(recorder) = &mut self.recorder {
                    recorder.record_package_change(world.now, change);
                }
            }
            let level = self.level_tracker.level(estate, world);
            if self.log.record_level(world.now, level)
                && let Some(recorder) = &mut self.recorder
            {
                recorder.record_level(world.now, level);
            }
        }
        advanced
    }

    /// Switches to a cached state if the cluster has settled, and stores the recorded outcome.
    fn enter_cache(&mut self, memo: &mut Memo) {
        let Progress::Simulating(world) = &mut self.progress else { return };
        let opened = self.recorder.as_ref().map_or(0, |recorder| recorder.opened().len());
        if world.queue.len() > self.open.len() + opened {
            return;
        }
        let estate = self.sampled.scenario.in_force(world.estate);
        let is_due =
            |open: &PendingEvent| world.queue.find(|event| event == open.event) == [(open.due, open.event)];
        let (mut open, gone): (Vec<PendingEvent>, Vec<PendingEvent>) =
            self.open.iter().partition(|open| is_due(open));
        open.extend(self.recorder.iter().flat_map(Recorder::opened).filter(|open| is_due(open)));
        if !state_key::is_at_rest(estate, world, &open) {
            return;
        }
        let Some(state) = memo.state(state_key::of(estate, world, &open)) else { return };
        if let Some(recorder) = self.recorder.take() {
            let began = recorder.at;
            let (from, trigger) = (recorder.state, recorder.trigger);
            let others = gone.iter().filter(|open| trigger != Trigger::PendingEvent(open.event));
            let was_interrupted = others.clone().any(|open| open.due <= world.now);
            let all_open = recorder.opened().len() + self.open.len() == open.len() + gone.len();
            let closed = others.map(|open| open.event).collect();
            let (path, end) = recorder.end(state, world, closed);
            // An outcome that depended on unexpired history is not valid for runs without that history.
            if !was_interrupted && all_open && (!end.used_history || self.history.has_expired(began)) {
                memo.add(from, trigger, &path, end);
            }
        }
        self.open = open;
        self.history.read(estate, world);
        self.progress = Progress::Cached(state);
    }

    /// Handles a trigger from the cache if possible, and simulates it otherwise.
    fn handle_trigger(&mut self, state: StateId, memo: &Memo) -> bool {
        let horizon = self.sampled.scenario.horizon;
        let next = self.open.iter().map(|open| open.due).min();
        let at = self.schedule.next().min(next.unwrap_or(SimTime(u64::MAX)));
        if at > horizon {
            return false;
        }
        self.lines.clear();
        self.now = at;
        // If two events have the same time, only the engine knows their order.
        let together = next == Some(self.schedule.next());
        let trigger = match self.open.iter().position(|open| open.due == at) {
            _ if together => None,
            Some(position) => Some(Trigger::PendingEvent(self.open[position].event)),
            None => {
                let lines = &mut self.lines;
                let change = self.schedule.advance(&mut self.random, |line| lines.push(line));
                self.log.note(change);
                match self.lines[..] {
                    [] => return true,
                    [line] => Some(Trigger::Line(line)),
                    _ => None,
                }
            }
        };
        let drawn_before = self.random.get_word_pos();
        self.wide_draws.clear();
        let known = trigger.and_then(|trigger| memo.outcomes(state, trigger));
        let end = known.and_then(|tree| tree.find(&mut self.random, &mut self.wide_draws));
        match end.filter(|end| self.can_apply_outcome(at, end, trigger)) {
            Some(end) => self.apply_outcome(at, end, trigger),
            None => {
                self.random.set_word_pos(drawn_before);
                self.leave_cache(state, at, trigger, memo);
            }
        }
        true
    }

    /// Whether a cached outcome applies: no other event interrupts it, and no history that it would consult
    /// still counts.
    fn can_apply_outcome(&self, at: SimTime, end: &CachedOutcome, trigger: Option<Trigger>) -> bool {
        let last = at + end.lasts;
        let others = self.open.iter().filter(|open| trigger != Some(Trigger::PendingEvent(open.event)));
        self.schedule.next() > last
            && last <= self.sampled.scenario.horizon
            && others.map(|open| open.due).all(|due| due > last)
            && self.drawn_events_come_after(at, last, end)
            && (!end.used_history || self.history.has_expired(at))
    }

    /// Whether all randomly timed events of an outcome come after the cluster has settled at `last`.
    fn drawn_events_come_after(&self, at: SimTime, last: SimTime, end: &CachedOutcome) -> bool {
        end.opened.iter().all(|opened| at + opened.from + self.wide_draws[opened.draw] > last)
    }

    fn apply_outcome(&mut self, at: SimTime, end: &CachedOutcome, trigger: Option<Trigger>) {
        let is_over = |open: &PendingEvent| {
            trigger == Some(Trigger::PendingEvent(open.event)) || end.closed.contains(&open.event)
        };
        self.open.retain(|open| !is_over(open));
        for opened in &end.opened {
            let due = at + opened.from + self.wide_draws[opened.draw];
            self.open.push(PendingEvent { event: opened.event, due });
        }
        for (after, level) in &end.levels {
            self.log.record_level(at + *after, *level);
        }
        let estate = &self.sampled.scenario.estate;
        for (after, change) in &end.changes {
            self.work.apply_change(estate, at + *after, *change);
        }
        self.history.apply_outcome(estate, at, end);
        self.steps += end.steps;
        self.now = at + end.lasts;
        self.progress = Progress::Cached(end.to);
    }

    /// Rebuilds the full world from a cached state, so that the engine can simulate the trigger.
    fn leave_cache(&mut self, state: StateId, at: SimTime, trigger: Option<Trigger>, memo: &Memo) {
        let estate = &self.sampled.scenario.estate;
        let mut world = state_key::world(estate, memo.state_key(state), &self.history, &self.open, at);
        for line in &self.lines {
            world.queue.schedule(at, Event::ScriptStepDue(*line));
        }
        self.recorder = trigger.map(|trigger| Recorder::begin(state, trigger, at));
        self.progress = Progress::Simulating(Box::new(world));
    }

    pub(super) fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }

    /// Whether the cluster is settled in a cached state.
    pub(super) fn is_cached(&self) -> bool {
        matches!(self.progress, Progress::Cached(_))
    }

    /// Whether the cluster is settled in a cached state, with no randomly timed event pending.
    pub(super) fn is_at_rest(&self) -> bool {
        self.is_cached() && self.open.is_empty()
    }

    /// Finishes the run, and returns its totals and the trace records of its packages.
    fn end(mut self, horizon: SimTime) -> (RunTally, Vec<Record>) {
        self.log.end(horizon);
        let (work, output) = self.work.end(horizon);
        (RunTally { steps: self.steps, work, ..self.log.tally }, output)
    }
}

/// Former name of [`RunSimulator`].
#[deprecated(note = "renamed: `RunSimulator`")]
#[doc(hidden)]
pub type Lives<'a> = RunSimulator<'a>;
