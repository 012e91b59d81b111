//! Finds a log that would be full before its replica is back.

use std::collections::BTreeMap;

use crate::chain::{self, InitialState, WhatIfSequence};
use crate::impact::headroom::HeldLog;
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::world::choices::Nominal;
use crate::world::event::Event;

/// Steps that follow each other more closely than this are not worth a second simulation.
const MIN_PAUSE: Millis = Millis::minutes(1);

impl HeldLog {
    /// Returns the first log that a script holds for longer than it has room. Its steps must have absolute times.
    pub fn filled_during(scenario: Scenario) -> Option<HeldLog> {
        if scenario.script.windows(2).all(|pair| pair[1].at.since(pair[0].at) < MIN_PAUSE) {
            return None;
        }

        let what_if = WhatIfSequence::timed(scenario, chain::StopCondition::AtRest);
        let scenario = &what_if.scenario;
        let mut held_since: BTreeMap<String, SimTime> = BTreeMap::new();
        let mut last_step = SimTime::START;
        let mut filled = None;
        chain::observe_from_state(InitialState::new(scenario), &what_if, &mut Nominal, |world| {
            let Some((due, Event::ScriptStepDue(_))) = world.queue.peek() else { return };
            let all = HeldLog::now(scenario.estate_version(world.estate), world);
            held_since.retain(|primary, _| all.iter().any(|held| held.primary == *primary));
            for held in all {
                let since = *held_since.entry(held.primary.clone()).or_insert(last_step);
                if held.urgency().0 < due.since(since) {
                    filled.get_or_insert(held);
                }
            }
            last_step = due;
        })
        .ok()?;
        filled
    }
}
