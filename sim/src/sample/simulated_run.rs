//! One run.

use std::sync::atomic::{AtomicBool, Ordering};

use rand::SeedableRng;
use rand_chacha::ChaCha12Rng;

use super::tally::Tally;
use crate::engine::canonical;
use crate::engine::step::step_into;
use crate::history::record::{Detail, Record, Step};
use crate::model::time::{Millis, SimTime};
use crate::sample::failure_schedule::FailureSchedule;
use crate::sample::gauge::Gauge;
use crate::sample::log::Log;
use crate::sample::memo::form::{self, Open};
use crate::sample::memo::history::History;
use crate::sample::memo::recorder::Recorder;
use crate::sample::memo::tree::End;
use crate::sample::memo::{Memo, StateId, Trigger};
use crate::sample::sampled_estate::SampledEstate;
use crate::sample::tally::LifeTally;
use crate::sample::work::Work;
use crate::world::World;
use crate::world::choices::Drawn;
use crate::world::event::Event;

/// For runs that nobody interrupts.
static NEVER: AtomicBool = AtomicBool::new(false);

/// A run keeps so many outages before it adds them up.
const MOST_OUTAGES: usize = 1 << 16;

/// A run with everything that happens in it.
#[derive(Debug)]
pub struct TracedRun {
    /// What it has shown.
    pub tally: LifeTally,
    /// What happened.
    pub trace: Vec<Record>,
    /// How it ends.
    pub last: World,
    /// The moment at which it was cut short. All of the above holds up to then.
    pub cut_at: Option<SimTime>,
}

/// Runs of one study, one after another.
pub struct RunSimulator<'a> {
    study: &'a SampledEstate,
    start: World,
    told: Step,
    memo: Option<Memo>,
}

impl<'a> RunSimulator<'a> {
    /// Simulates the runs of an estate, with a cache that they share.
    pub fn of(study: &'a SampledEstate) -> RunSimulator<'a> {
        let memo = (!canonical::tells_time(&study.scenario.estate)).then(Memo::default);
        RunSimulator { memo, ..RunSimulator::played(study) }
    }

    /// The same runs, without the cache: for tests; [`RunSimulator::of`] must give the same.
    pub fn played(study: &'a SampledEstate) -> RunSimulator<'a> {
        let start = World::unscripted(&study.scenario);
        RunSimulator { study, start, told: Step::telling(Detail::Nothing), memo: None }
    }

    /// One run, by the seed of all of them and its number among them.
    pub fn simulate(&mut self, seed: u64, number: u64) -> LifeTally {
        self.memo.take_if(|memo| memo.is_useless());
        let mut life = self.begin(seed, number, &NEVER);
        while life.go_on(&mut self.memo, &mut self.told) {}
        life.end(self.study.scenario.horizon).0
    }

    /// Adds one run to a sum, unless `stop` is set before it ends. Its memory doesn't grow with its outages.
    pub fn add_unless_stopped(&mut self, seed: u64, number: u64, sum: &mut Tally, stop: &'a AtomicBool) {
        self.memo.take_if(|memo| memo.is_useless());
        let mut life = self.begin(seed, number, stop);
        let mut with_earlier: Option<Tally> = None;
        while life.go_on(&mut self.memo, &mut self.told) {
            let outages = &mut life.log.tally.outages;
            if outages.len() > MOST_OUTAGES {
                // One stays, so that the run is not taken for flawless.
                with_earlier.get_or_insert_with(|| sum.clone()).add_outages(&outages.split_off(1));
            }
        }
        let (run, _) = life.end(self.study.scenario.horizon);
        if !stop.load(Ordering::Relaxed) {
            if let Some(with_earlier) = with_earlier {
                *sum = with_earlier;
            }
            sum.add(&run);
        }
    }

    fn begin(&self, seed: u64, number: u64, stop: &'a AtomicBool) -> SimulatedRun<'a> {
        let work = Work::begin(&self.study.scenario.estate, &self.start, seed, number, stop);
        SimulatedRun { work, ..SimulatedRun::begin(self.study, self.start.clone(), seed, number, stop) }
    }

    /// The same as [`RunSimulator::simulate`].
    #[deprecated(note = "renamed: `simulate`")]
    pub fn live(&mut self, seed: u64, number: u64) -> LifeTally {
        self.simulate(seed, number)
    }

    /// The same as [`RunSimulator::simulate_with_trace`].
    #[deprecated(note = "renamed: `simulate_with_trace`")]
    pub fn retell(&self, seed: u64, number: u64) -> (LifeTally, Vec<Record>, World) {
        self.simulate_with_trace(seed, number)
    }

    /// What is remembered of runs takes so much memory, in bytes, at most.
    pub fn memory(&self) -> usize {
        self.memo.as_ref().map_or(0, Memo::bytes)
    }

    /// The same run, with everything that happens in it, and how it ends.
    pub fn simulate_with_trace(&self, seed: u64, number: u64) -> (LifeTally, Vec<Record>, World) {
        let run = self.trace(seed, number, usize::MAX, &NEVER);
        (run.tally, run.trace, run.last)
    }

    /// The same, cut short after about so many records, or when `stop` is set.
    pub fn trace(&self, seed: u64, number: u64, most: usize, stop: &'a AtomicBool) -> TracedRun {
        let mut told = Step::default();
        let mut life = self.begin(seed, number, stop);
        life.work.tell(most);
        let mut trace = Vec::new();
        let is_full = |trace: &[Record], life: &SimulatedRun<'_>| trace.len() + life.work.told() >= most;
        while !is_full(&trace, &life) && life.go_on(&mut None, &mut told) {
            trace.append(&mut told.records);
        }
        let Progress::Played(world) = &life.course else { unreachable!("nothing is remembered") };
        let last = World::clone(world);
        let cut_at = (is_full(&trace, &life) || life.is_stopped()).then_some(life.now);
        let horizon = self.study.scenario.horizon;
        let (tally, mut packages) = life.end(cut_at.unwrap_or(horizon));
        let cut_at = cut_at.or((packages.len() >= most || stop.load(Ordering::Relaxed)).then_some(horizon));
        trace.append(&mut packages);
        trace.sort_by_key(|record| record.at);
        TracedRun { tally, trace, last, cut_at }
    }
}

/// How a run continues: the engine simulates it, or it rests in a state that is known.
#[derive(Clone)]
enum Progress {
    Played(Box<World>),
    Rests(StateId),
}

#[derive(Clone)]
pub(super) struct SimulatedRun<'a> {
    study: &'a SampledEstate,
    course: Progress,
    stop: &'a AtomicBool,
    pub(super) nature: FailureSchedule<'a>,
    pub(super) random: ChaCha12Rng,
    /// What comes at moments that were drawn.
    open: Vec<Open>,
    history: History,
    recorder: Option<Recorder>,
    pub(super) log: Log,
    gauge: Gauge<'a>,
    work: Work<'a>,
    /// The last moment at which anything happened.
    pub(super) now: SimTime,
    steps: u64,
    /// Reused buffers: the failures and repairs of one moment, and the wide draws of a cache lookup.
    lines: Vec<u16>,
    wide: Vec<Millis>,
}

impl<'a> SimulatedRun<'a> {
    pub(super) fn begin(
        study: &'a SampledEstate,
        start: World,
        seed: u64,
        number: u64,
        stop: &'a AtomicBool,
    ) -> SimulatedRun<'a> {
        let mut random = ChaCha12Rng::seed_from_u64(seed);
        random.set_stream(number);
        let nature = FailureSchedule::new(study, &mut random);
        let level = study.watch.level(&study.scenario.estate, &start);
        SimulatedRun {
            study,
            course: Progress::Played(Box::new(start)),
            stop,
            nature,
            random,
            open: Vec::new(),
            history: History::default(),
            recorder: None,
            log: Log::begin(level),
            gauge: Gauge::of(study),
            work: Work::default(),
            now: SimTime::START,
            steps: 0,
            lines: Vec::new(),
            wide: Vec::new(),
        }
    }

    /// What is due next, in the cluster or in the failure schedule. Whether anything was, up to the end of the run.
    pub(super) fn go_on(&mut self, memo: &mut Option<Memo>, told: &mut Step) -> bool {
        match (&self.course, memo) {
            _ if self.is_stopped() => false,
            (Progress::Rests(state), Some(memo)) => {
                let state = *state;
                self.end_rest(state, memo)
            }
            (Progress::Played(_), memo) => {
                let went_on = self.play(told);
                if let Some(memo) = memo.as_mut().filter(|_| went_on) {
                    self.rest(memo);
                }
                went_on
            }
            (Progress::Rests(_), None) => unreachable!("only what is remembered is a rest"),
        }
    }

    /// Simulates what is due next.
    fn play(&mut self, told: &mut Step) -> bool {
        let scenario = &self.study.scenario;
        let Progress::Played(world) = &mut self.course else { return false };
        while self.nature.next() <= world.queue.next_due().unwrap_or(scenario.horizon) {
            if self.stop.load(Ordering::Relaxed) {
                return false;
            }
            // What comes between a trigger and the next rest makes that rest another one.
            self.recorder = None;
            let at = self.nature.next();
            let blow = self.nature.advance(&mut self.random, |line| {
                world.queue.schedule(at, Event::ScriptStepDue(line));
            });
            self.log.note(blow);
        }
        let went_on = match self.recorder.take() {
            Some(recorder) if world.queue.next_due().is_some_and(|due| due <= scenario.horizon) => {
                self.recorder = recorder.step(scenario, world, &mut self.random, told);
                true
            }
            _ => step_into(scenario, world, &mut Drawn(&mut self.random), told),
        };
        if went_on {
            self.steps += 1;
            self.now = world.now;
            let estate = scenario.in_force(world.estate);
            for change in self.work.changes(estate, world, &told.services_ended) {
                self.work.follow(estate, world.now, change);
                if let Some(recorder) = &mut self.recorder {
                    recorder.see_change(world.now, change);
                }
            }
            let level = self.gauge.level(estate, world);
            if self.log.see(world.now, level)
                && let Some(recorder) = &mut self.recorder
            {
                recorder.see(world.now, level);
            }
        }
        went_on
    }

    /// Rests where the cluster does, and keeps how it came to that.
    fn rest(&mut self, memo: &mut Memo) {
        let Progress::Played(world) = &mut self.course else { return };
        let opened = self.recorder.as_ref().map_or(0, |recorder| recorder.opened().len());
        if world.queue.len() > self.open.len() + opened {
            return;
        }
        let estate = self.study.scenario.in_force(world.estate);
        let is_due = |open: &Open| world.queue.find(|event| event == open.event) == [(open.due, open.event)];
        let (mut open, gone): (Vec<Open>, Vec<Open>) = self.open.iter().partition(|open| is_due(open));
        open.extend(self.recorder.iter().flat_map(Recorder::opened).filter(|open| is_due(open)));
        if !form::is_at_rest(estate, world, &open) {
            return;
        }
        let Some(state) = memo.state(form::of(estate, world, &open)) else { return };
        if let Some(recorder) = self.recorder.take() {
            let began = recorder.at;
            let (from, trigger) = (recorder.state, recorder.trigger);
            let others = gone.iter().filter(|open| trigger != Trigger::Open(open.event));
            let came = others.clone().any(|open| open.due <= world.now);
            let all_open = recorder.opened().len() + self.open.len() == open.len() + gone.len();
            let closed = others.map(|open| open.event).collect();
            let (path, end) = recorder.end(state, world, closed);
            // What looked back at something that still counted does not stand for what finds nothing to look at.
            if !came && all_open && (!end.looked_back || self.history.is_void(began)) {
                memo.add(from, trigger, &path, end);
            }
        }
        self.open = open;
        self.history.read(estate, world);
        self.course = Progress::Rests(state);
    }

    /// Handles a trigger from the cache if possible, and simulates it otherwise.
    fn end_rest(&mut self, state: StateId, memo: &Memo) -> bool {
        let horizon = self.study.scenario.horizon;
        let next = self.open.iter().map(|open| open.due).min();
        let at = self.nature.next().min(next.unwrap_or(SimTime(u64::MAX)));
        if at > horizon {
            return false;
        }
        self.lines.clear();
        self.now = at;
        // At one moment what was due earlier comes first: the engine knows.
        let together = next == Some(self.nature.next());
        let trigger = match self.open.iter().position(|open| open.due == at) {
            _ if together => None,
            Some(position) => Some(Trigger::Open(self.open[position].event)),
            None => {
                let lines = &mut self.lines;
                let blow = self.nature.advance(&mut self.random, |line| lines.push(line));
                self.log.note(blow);
                match self.lines[..] {
                    [] => return true,
                    [line] => Some(Trigger::Line(line)),
                    _ => None,
                }
            }
        };
        let drawn_before = self.random.get_word_pos();
        self.wide.clear();
        let known = trigger.and_then(|trigger| memo.ends(state, trigger));
        let end = known.and_then(|tree| tree.find(&mut self.random, &mut self.wide));
        match end.filter(|end| self.may_follow(at, end, trigger)) {
            Some(end) => self.follow(at, end, trigger),
            None => {
                self.random.set_word_pos(drawn_before);
                self.wake(state, at, trigger, memo);
            }
        }
        true
    }

    /// Whether nothing comes between, and nothing that was looked back at counts.
    fn may_follow(&self, at: SimTime, end: &End, trigger: Option<Trigger>) -> bool {
        let last = at + end.lasts;
        let others = self.open.iter().filter(|open| trigger != Some(Trigger::Open(open.event)));
        self.nature.next() > last
            && last <= self.study.scenario.horizon
            && others.map(|open| open.due).all(|due| due > last)
            && self.wide_come_after(at, last, end)
            && (!end.looked_back || self.history.is_void(at))
    }

    /// Whether what was opened on the way comes after the rest has begun.
    fn wide_come_after(&self, at: SimTime, last: SimTime, end: &End) -> bool {
        end.opened.iter().all(|opened| at + opened.from + self.wide[opened.draw] > last)
    }

    fn follow(&mut self, at: SimTime, end: &End, trigger: Option<Trigger>) {
        let is_over =
            |open: &Open| trigger == Some(Trigger::Open(open.event)) || end.closed.contains(&open.event);
        self.open.retain(|open| !is_over(open));
        for opened in &end.opened {
            let due = at + opened.from + self.wide[opened.draw];
            self.open.push(Open { event: opened.event, due });
        }
        for (after, level) in &end.levels {
            self.log.see(at + *after, *level);
        }
        let estate = &self.study.scenario.estate;
        for (after, change) in &end.changes {
            self.work.follow(estate, at + *after, *change);
        }
        self.history.follow(estate, at, end);
        self.steps += end.steps;
        self.now = at + end.lasts;
        self.course = Progress::Rests(end.to);
    }

    /// The engine simulates what ends a rest.
    fn wake(&mut self, state: StateId, at: SimTime, trigger: Option<Trigger>, memo: &Memo) {
        let estate = &self.study.scenario.estate;
        let mut world = form::world(estate, memo.form(state), &self.history, &self.open, at);
        for line in &self.lines {
            world.queue.schedule(at, Event::ScriptStepDue(*line));
        }
        self.recorder = trigger.map(|trigger| Recorder::begin(state, trigger, at));
        self.course = Progress::Played(Box::new(world));
    }

    pub(super) fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }

    /// Whether the cluster rests in a state that is known.
    pub(super) fn rests(&self) -> bool {
        matches!(self.course, Progress::Rests(_))
    }

    /// Whether it does, and nothing comes at a moment that was drawn.
    pub(super) fn is_at_rest(&self) -> bool {
        self.rests() && self.open.is_empty()
    }

    /// What it has shown, and what is told of its packages.
    fn end(mut self, horizon: SimTime) -> (LifeTally, Vec<Record>) {
        self.log.end(horizon);
        let (work, told) = self.work.end(horizon);
        (LifeTally { steps: self.steps, work, ..self.log.tally }, told)
    }
}

/// [`RunSimulator`].
#[deprecated(note = "renamed: `RunSimulator`")]
pub type Lives<'a> = RunSimulator<'a>;
