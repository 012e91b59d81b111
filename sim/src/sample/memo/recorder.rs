//! Records what follows a trigger, and decides whether the result can be reused.

use std::ops::RangeInclusive;

use rand_chacha::ChaCha12Rng;

use crate::engine::step::step_into;
use crate::history::record::{Detail, Step};
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::sample::memo::state_key::{self, PendingEvent};
use crate::sample::memo::timestamps::TimestampOffsets;
use crate::sample::memo::tree::{CachedOutcome, Draw, DrawnEvent, RecordedDraw};
use crate::sample::memo::{StateId, Trigger};
use crate::sample::package_runs::PackageChange;
use crate::sample::watch::Level;
use crate::world::World;
use crate::world::choices::{ChoicePoint, Choices};
use crate::world::event::Event;

/// Records the draws and effects since a trigger, to build a cache entry.
#[derive(Clone)]
pub(in crate::sample) struct Recorder {
    pub(in crate::sample) state: StateId,
    pub(in crate::sample) trigger: Trigger,
    pub(in crate::sample) at: SimTime,
    path: Vec<RecordedDraw>,
    levels: Vec<(Millis, Level)>,
    changes: Vec<(Millis, PackageChange)>,
    opened: Vec<(DrawnEvent, PendingEvent)>,
    steps: u64,
    used_history: bool,
}

impl Recorder {
    /// Starts recording the effects of a trigger at time `at`.
    pub(in crate::sample) fn begin(state: StateId, trigger: Trigger, at: SimTime) -> Recorder {
        Recorder {
            state,
            trigger,
            at,
            path: Vec::new(),
            levels: Vec::new(),
            changes: Vec::new(),
            opened: Vec::new(),
            steps: 0,
            used_history: false,
        }
    }

    /// The randomly timed events scheduled since the trigger.
    pub(in crate::sample) fn opened(&self) -> impl ExactSizeIterator<Item = PendingEvent> {
        self.opened.iter().map(|(_, open)| *open)
    }

    /// Simulates the next step. `None` when the result cannot be reused: a wide draw affects more than the time of one
    /// event, or the outcome depends on the phase of a health check.
    pub(in crate::sample) fn step(
        mut self,
        scenario: &Scenario,
        world: &mut World,
        random: &mut ChaCha12Rng,
        output: &mut Step,
    ) -> Option<Recorder> {
        let before = world.clone();
        let mut recording = RecordingChoices { random, recorded: Vec::new() };
        step_into(scenario, world, &mut recording, output);
        let recorded = recording.recorded;
        self.steps += 1;
        self.used_history |= output.used_history;
        let wide: Vec<usize> = (0..recorded.len()).filter(|index| recorded[*index].draw.is_wide()).collect();
        if let [index] = wide[..] {
            let event = event_timed_by_draw(scenario, &before, &recorded, index)?;
            let due = world.queue.find(|other| other == event).first()?.0;
            let drawn = recorded[index].draw.length(recorded[index].value);
            let from = SimTime(due.0.checked_sub(drawn.0)?);
            let draw = self.path.iter().filter(|choice| choice.draw.is_wide()).count();
            let opened = DrawnEvent { event, from: from.since(self.at), draw };
            self.opened.push((opened, PendingEvent { event, due }));
        }
        self.path.extend(recorded);
        let is_checked = world.queue.events().any(|event| matches!(event, Event::HealthCheckDue(_)));
        (wide.len() < 2 && !is_checked).then_some(self)
    }

    /// Records a change of the availability level.
    pub(in crate::sample) fn record_level(&mut self, now: SimTime, level: Level) {
        self.levels.push((now.since(self.at), level));
    }

    /// Records a change that affects running packages.
    pub(in crate::sample) fn record_package_change(&mut self, now: SimTime, change: PackageChange) {
        self.changes.push((now.since(self.at), change));
    }

    /// Finishes recording once the cluster has settled in state `to`. Returns the draws and the outcome to
    /// cache.
    pub(in crate::sample) fn end(
        self,
        to: StateId,
        world: &World,
        closed: Vec<Event>,
    ) -> (Vec<RecordedDraw>, CachedOutcome) {
        let since = TimestampOffsets { world, from: self.at };
        let end = CachedOutcome {
            to,
            lasts: world.now.since(self.at),
            levels: self.levels.into(),
            changes: self.changes.into(),
            since: since.resources(),
            failovers: since.failovers(),
            losses: since.losses(),
            opened: self.opened.into_iter().map(|(opened, _)| opened).collect(),
            closed: closed.into(),
            steps: self.steps,
            used_history: self.used_history,
        };
        (self.path, end)
    }
}

/// Repeats a step with the smallest and largest value of a wide draw. If only one event moves, and by the same amount,
/// the draw affects nothing else.
fn event_timed_by_draw(
    scenario: &Scenario,
    before: &World,
    recorded: &[RecordedDraw],
    wide: usize,
) -> Option<Event> {
    let draw = &recorded[wide].draw;
    let (low, high) = draw.ends();
    let after = |value: u64| {
        let mut choices: Vec<RecordedDraw> = recorded.to_vec();
        choices[wide].value = value;
        let mut world = before.clone();
        let mut again = ReplayedChoices(choices.into_iter());
        step_into(scenario, &mut world, &mut again, &mut Step::with_detail(Detail::Nothing));
        world
    };
    let (soon, late) = (after(low), after(high));
    let event = only_shifted_event(&soon, &late, Millis(draw.length(high).0 - draw.length(low).0))?;
    let estate = scenario.in_force(before.estate);
    (state_key::of(estate, &soon, &[]) == state_key::of(estate, &late, &[])).then_some(event)
}

/// The one event that is scheduled `by` later in `late` than in `soon`, provided that all other events have
/// the same times.
fn only_shifted_event(soon: &World, late: &World, by: Millis) -> Option<Event> {
    let (soon, late) = (soon.queue.find(|_| true), late.queue.find(|_| true));
    let only_in = |these: &[(SimTime, Event)], those: &[(SimTime, Event)]| -> Vec<(SimTime, Event)> {
        these.iter().filter(|due| !those.contains(due)).copied().collect()
    };
    match (&only_in(&soon, &late)[..], &only_in(&late, &soon)[..]) {
        ([(first, event)], [(second, same)]) if event == same && *second == *first + by => Some(*event),
        _ => None,
    }
}

/// A [`Choices`] that draws at random and records each draw.
struct RecordingChoices<'a> {
    random: &'a mut ChaCha12Rng,
    recorded: Vec<RecordedDraw>,
}

impl RecordingChoices<'_> {
    fn note(&mut self, draw: Draw) -> u64 {
        let value = draw.draw(self.random);
        self.recorded.push(RecordedDraw { draw, value });
        value
    }
}

impl Choices for RecordingChoices<'_> {
    fn pick(&mut self, _: ChoicePoint, weights: &[u32]) -> usize {
        self.note(Draw::Pick(weights.into())) as usize
    }

    fn duration(&mut self, _: ChoicePoint, _: Millis, range: RangeInclusive<Millis>) -> Millis {
        Millis(self.note(Draw::Length(range.start().0, range.end().0)))
    }

    fn exponential(&mut self, _: ChoicePoint, mean: Millis) -> Millis {
        let draw = Draw::Exponential(mean);
        let value = self.note(draw.clone());
        draw.length(value)
    }
}

/// A [`Choices`] that replays recorded draws.
struct ReplayedChoices(std::vec::IntoIter<RecordedDraw>);

impl Choices for ReplayedChoices {
    fn pick(&mut self, _: ChoicePoint, _: &[u32]) -> usize {
        self.0.next().map_or(0, |choice| choice.value as usize)
    }

    fn duration(&mut self, _: ChoicePoint, nominal: Millis, _: RangeInclusive<Millis>) -> Millis {
        self.0.next().map_or(nominal, |choice| Millis(choice.value))
    }
}
