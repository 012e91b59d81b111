//! Records the effects of a failure or repair, and decides whether they can be cached.

use std::ops::RangeInclusive;

use rand_chacha::ChaCha12Rng;

use crate::engine::step::step_into;
use crate::history::record::{StepOutput, TraceDetailLevel};
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::sample::memo::state_key::{self, PendingEvent};
use crate::sample::memo::timestamps::TimestampOffsets;
use crate::sample::memo::tree::{CachedOutcome, DrawDistribution, RandomlyTimedEvent, RecordedDraw};
use crate::sample::memo::{OutcomeTrigger, StateId};
use crate::sample::package_runs::PackageServiceChange;
use crate::sample::watch::AvailabilityLevel;
use crate::world::World;
use crate::world::choices::{ChoicePoint, Choices};
use crate::world::event::Event;

/// Records the random draws and effects that follow a failure or repair, to build a cache entry.
#[derive(Clone)]
pub(in crate::sample) struct OutcomeRecorder {
    pub(in crate::sample) start_state: StateId,
    pub(in crate::sample) trigger: OutcomeTrigger,
    pub(in crate::sample) trigger_time: SimTime,
    random_draws: Vec<RecordedDraw>,
    availability_changes: Vec<(Millis, AvailabilityLevel)>,
    package_changes: Vec<(Millis, PackageServiceChange)>,
    randomly_timed_events: Vec<(RandomlyTimedEvent, PendingEvent)>,
    step_count: u64,
    used_failure_history: bool,
}

impl OutcomeRecorder {
    /// Starts recording the effects of a failure, repair or timed event that happens at `at`.
    pub(in crate::sample) fn new(state: StateId, trigger: OutcomeTrigger, at: SimTime) -> OutcomeRecorder {
        OutcomeRecorder {
            start_state: state,
            trigger,
            trigger_time: at,
            random_draws: Vec::new(),
            availability_changes: Vec::new(),
            package_changes: Vec::new(),
            randomly_timed_events: Vec::new(),
            step_count: 0,
            used_failure_history: false,
        }
    }

    /// Returns the randomly timed events that were scheduled since recording began.
    pub(in crate::sample) fn pending_events(&self) -> impl ExactSizeIterator<Item = PendingEvent> {
        self.randomly_timed_events.iter().map(|(_, open)| *open)
    }

    /// Simulates and records the next engine step. Returns `None` if the outcome cannot be cached: a draw
    /// from a wide range affects more than the time of one event, or the phase of a health check matters.
    pub(in crate::sample) fn record_step(
        mut self,
        scenario: &Scenario,
        world: &mut World,
        random: &mut ChaCha12Rng,
        output: &mut StepOutput,
    ) -> Option<OutcomeRecorder> {
        let before = world.clone();
        let mut recording = RecordingChoices { rng: random, recorded_draws: Vec::new() };
        step_into(scenario, world, &mut recording, output);
        let recorded = recording.recorded_draws;
        self.step_count += 1;
        self.used_failure_history |= output.depends_on_failure_history;
        let wide: Vec<usize> = (0..recorded.len())
            .filter(|index| recorded[*index].distribution.is_too_wide_to_branch())
            .collect();
        if let [index] = wide[..] {
            let event = event_timed_by_draw(scenario, &before, &recorded, index)?;
            let due = world.queue.find(|other| other == event).first()?.0;
            let drawn = recorded[index].distribution.to_duration(recorded[index].value);
            let from = SimTime(due.0.checked_sub(drawn.0)?);
            let draw =
                self.random_draws.iter().filter(|choice| choice.distribution.is_too_wide_to_branch()).count();
            let opened = RandomlyTimedEvent {
                event,
                delay_start_offset: from.since(self.trigger_time),
                draw_index: draw,
            };
            self.randomly_timed_events.push((opened, PendingEvent { event, due_at: due }));
        }
        self.random_draws.extend(recorded);
        let is_checked = world.queue.events().any(|event| matches!(event, Event::HealthCheckDue(_)));
        (wide.len() < 2 && !is_checked).then_some(self)
    }

    /// Records that more or less of the service is available from `now` on.
    pub(in crate::sample) fn record_availability(&mut self, now: SimTime, level: AvailabilityLevel) {
        self.availability_changes.push((now.since(self.trigger_time), level));
    }

    /// Records the stop or start of an SSIS service that affects running packages.
    pub(in crate::sample) fn record_package_change(&mut self, now: SimTime, change: PackageServiceChange) {
        self.package_changes.push((now.since(self.trigger_time), change));
    }

    /// Finishes recording once the cluster has settled in state `to`. Returns the draws and the outcome to
    /// cache.
    pub(in crate::sample) fn finish(
        self,
        to: StateId,
        world: &World,
        cancelled_events: Vec<Event>,
    ) -> (Vec<RecordedDraw>, CachedOutcome) {
        let offsets = TimestampOffsets { world, origin_time: self.trigger_time };
        let outcome = CachedOutcome {
            end_state: to,
            duration: world.now.since(self.trigger_time),
            availability_changes: self.availability_changes.into(),
            package_changes: self.package_changes.into(),
            resource_state_changes: offsets.resource_state_changes(),
            failovers: offsets.failovers(),
            membership_losses: offsets.membership_losses(),
            randomly_timed_events: self.randomly_timed_events.into_iter().map(|(opened, _)| opened).collect(),
            cancelled_events: cancelled_events.into(),
            step_count: self.step_count,
            used_failure_history: self.used_failure_history,
        };
        (self.random_draws, outcome)
    }
}

/// Returns the event whose time is the only thing that a random draw with many possible values affects, if
/// there is one. It finds out by repeating the simulation step with the smallest and the largest value.
fn event_timed_by_draw(
    scenario: &Scenario,
    before: &World,
    recorded: &[RecordedDraw],
    wide: usize,
) -> Option<Event> {
    let draw = &recorded[wide].distribution;
    let (low, high) = draw.bounds();
    let world_after_draw = |value: u64| {
        let mut choices: Vec<RecordedDraw> = recorded.to_vec();
        choices[wide].value = value;
        let mut world = before.clone();
        let mut again = ReplayedChoices(choices.into_iter());
        step_into(scenario, &mut world, &mut again, &mut StepOutput::with_detail(TraceDetailLevel::Nothing));
        world
    };
    let (soon, late) = (world_after_draw(low), world_after_draw(high));
    let event =
        find_only_delayed_event(&soon, &late, Millis(draw.to_duration(high).0 - draw.to_duration(low).0))?;
    let estate = scenario.estate_version(before.estate);
    (state_key::cache_key_of_world(estate, &soon, &[]) == state_key::cache_key_of_world(estate, &late, &[]))
        .then_some(event)
}

/// Compares the event queues of two simulation states, and returns the one event that is scheduled `by` later
/// in `late` than in `soon`; `None` if the queues differ in any other way.
fn find_only_delayed_event(soon: &World, late: &World, by: Millis) -> Option<Event> {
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
    rng: &'a mut ChaCha12Rng,
    recorded_draws: Vec<RecordedDraw>,
}

impl RecordingChoices<'_> {
    fn draw_and_record(&mut self, draw: DrawDistribution) -> u64 {
        let value = draw.sample(self.rng);
        self.recorded_draws.push(RecordedDraw { distribution: draw, value });
        value
    }
}

impl Choices for RecordingChoices<'_> {
    fn pick(&mut self, _: ChoicePoint, weights: &[u32]) -> usize {
        self.draw_and_record(DrawDistribution::WeightedChoice(weights.into())) as usize
    }

    fn duration(&mut self, _: ChoicePoint, _: Millis, range: RangeInclusive<Millis>) -> Millis {
        Millis(self.draw_and_record(DrawDistribution::UniformDuration(range.start().0, range.end().0)))
    }

    fn exponential(&mut self, _: ChoicePoint, mean: Millis) -> Millis {
        let draw = DrawDistribution::Exponential(mean);
        let value = self.draw_and_record(draw.clone());
        draw.to_duration(value)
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
