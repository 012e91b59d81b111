//! Whether an exhaustive sweep visits every state that chance can lead to: for any driver that draws.

use std::ops::RangeInclusive;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

use callboard_sim::choices::{ChoicePoint, Choices, Seeded};
use callboard_sim::event::Event;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::sweep::encoding::StateEncoder;
use callboard_sim::sweep::exhaustive::durations;
use callboard_sim::sweep::{Settings, explore_with_observer};
use callboard_sim::world::World;

/// The times of those worlds whose canonical state a sweep leaves behind at no moment.
pub fn unvisited(vocabulary: &Scenario, settings: &Settings, worlds: Vec<World>) -> Vec<SimTime> {
    let encoding = StateEncoder::of(&vocabulary.estate);
    let without_script = |mut world: World| {
        world.queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(_)));
        (world.now, encoding.encode(&world))
    };
    let missing = Mutex::new(worlds.into_iter().map(without_script).collect::<Vec<_>>());
    let found_all = AtomicBool::new(false);
    explore_with_observer(vocabulary, settings, &found_all, &|world| {
        let state = encoding.encode(world);
        let mut missing = missing.lock().expect("nobody panics with it");
        missing.retain(|(_, wanted)| *wanted != state);
        found_all.store(missing.is_empty(), Ordering::Relaxed);
    });
    missing.into_inner().expect("nobody panics with it").into_iter().map(|(at, _)| at).collect()
}

/// Draws only what a sweep enumerates: of a time its textbook value and, where an estate states a spread, its ends.
#[derive(Debug, Clone)]
pub struct Corners(Seeded);

impl Corners {
    /// The stream of a seed.
    pub fn new(seed: u64) -> Self {
        Corners(Seeded::new(seed))
    }
}

impl Choices for Corners {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        self.0.pick(site, weights)
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        let corners = durations(site, nominal, &range);
        corners[self.0.pick(site, &vec![1; corners.len()])]
    }
}
