//! Finds the times of the steps of a scenario that wait until the cluster is stable.

use callboard_sim::chain::{self, SETTLE_TIMEOUT, ScriptStepBatch, StopCondition, WhatIfSequence};
use callboard_sim::choices::{FixedChoices, Nominal, Seeded};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Expectations;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::world::World;

use super::LoadedScenario;
use crate::document::scenario::ScenarioDocument;
use crate::lower::choices::lower_fixed_random_choices;
use crate::lower::scenario::DEFAULT_TIME_AFTER_SCRIPT;
use crate::lower::sequence::lower_sequence;
use crate::lower::settings::{ScriptedPropertyChanges, lower_property_changes};
use crate::lower::{self, ModelIdsAndStorage};
use crate::reader::Reader;
use crate::survey::Survey;
use crate::survey::script::batches::BatchedScript;
use crate::syntax::tree::Tree;

/// The timing of a script as it is written. [`Scenario::script`] has the times of one outcome.
#[derive(Debug, Clone)]
pub struct Pacing {
    /// The steps and their batches; `None` if no step waits.
    sequence: Option<(Vec<ScriptStep>, Vec<ScriptStepBatch>)>,
    has_horizon: bool,
}

impl Pacing {
    /// Gives each step that waits its time in the typical outcome, and reports a step that cannot start.
    pub(super) fn assign_times(
        steps: &mut BatchedScript,
        document: &ScenarioDocument,
        lowered: Option<&(Estate, ModelIdsAndStorage)>,
        settings: &ScriptedPropertyChanges,
        reader: &mut Reader<'_>,
    ) -> Pacing {
        let has_horizon = document.horizon.0.is_some();
        let what_if = lowered
            .filter(|_| steps.waits() && !lower::has_blocking_error(reader))
            .and_then(|(estate, ids)| lower_sequence(steps, estate.clone(), settings.clone(), ids));
        let Some(what_if) = what_if else { return Pacing { sequence: None, has_horizon } };
        let choices = lower_fixed_random_choices(&document.choice, reader);
        let BatchedScript { script, batches } = steps;
        let place_of = |turn: usize| script.lines.get(batches[turn].1.start).map(|line| line.place);
        match chain::simulate(&what_if, &mut FixedChoices::new(&choices)) {
            Ok(outcome) if outcome.starts.len() < batches.len() => {
                let message = "this step never starts, because the cluster is not stable within a day";
                reader
                    .report("SYN003", "at", place_of(outcome.starts.len()), message)
                    .help("give it an `at`");
            }
            Ok(outcome) => {
                for ((_, batch), start) in batches.iter().zip(outcome.starts) {
                    script.lines[batch.clone()].iter_mut().for_each(|line| line.at = start);
                }
            }
            Err(missed) => {
                let message = format!(
                    "at {} an earlier step is still waiting for the cluster to be stable",
                    missed.at.human_readable()
                );
                reader
                    .report("SYN003", "at", place_of(missed.turn), message)
                    .help("remove this `at`, or make it later");
            }
        }
        Pacing { sequence: Some((what_if.scenario.script, what_if.turns)), has_horizon }
    }
}

/// Simulates the first steps of a script, because the order of a `patch` depends on where the roles are by then.
pub(super) fn state_after(
    steps: &BatchedScript,
    survey: &Survey,
    tree: &Tree,
    reader: &mut Reader<'_>,
) -> Option<(Estate, World)> {
    let (estate, ids) = lower::lower_estate(survey, &steps.script, reader)?;
    let settings = lower_property_changes(tree, survey.place.source, &steps.script, Some(&estate), reader);
    if lower::has_blocking_error(reader) {
        return None;
    }
    let what_if = lower_sequence(steps, estate, settings, &ids)?;
    let world = chain::simulate(&what_if, &mut Nominal).ok()?.run.last;
    Some((what_if.scenario.estate_version(world.estate).clone(), world))
}

impl LoadedScenario {
    /// Returns the steps as `what-if` runs them: until the cluster is stable, unless the file has a `horizon`.
    pub(super) fn to_what_if(&self) -> WhatIfSequence {
        // A downtime limit also says how long a role may wait for the end of a fault.
        let expect = Expectations { impact: self.scenario.expect.impact.clone(), ..Expectations::default() };
        let mut scenario = Scenario { expect, ..self.scenario.clone() };
        let mut ends = StopCondition::AtHorizon;
        if !self.pacing.has_horizon {
            ends = StopCondition::AtRest;
            scenario.horizon = scenario.horizon + SETTLE_TIMEOUT;
        }
        match self.pacing.sequence.clone() {
            Some((script, turns)) => {
                WhatIfSequence { scenario: Scenario { script, ..scenario }, turns, ends }
            }
            None => WhatIfSequence::timed(scenario, ends),
        }
    }

    /// Moves the steps that wait to the times at which the cluster is stable with this seed. They keep their
    /// typical times if one would then come too late.
    #[doc(hidden)]
    pub fn pace_for_seed(&mut self, seed: u64) {
        if self.pacing.sequence.is_none() {
            return;
        }
        let what_if = self.to_what_if();
        match chain::simulate(&what_if, &mut Seeded::new(seed)) {
            Ok(outcome) if outcome.starts.len() == what_if.turns.len() => {
                self.scenario.script = what_if.script(&outcome.starts);
            }
            _ => self.pacing.sequence = None,
        }
        if let Some(last) = self.scenario.script.last().filter(|_| !self.pacing.has_horizon) {
            self.scenario.horizon = self.scenario.horizon.max(last.at + DEFAULT_TIME_AFTER_SCRIPT);
        }
    }
}
