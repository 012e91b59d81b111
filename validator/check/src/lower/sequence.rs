//! Converts batches of steps to a what-if.

use callboard_sim::chain::{BatchStartTime, SETTLE_TIMEOUT, ScriptStepBatch, StopCondition, WhatIfSequence};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::SimTime;

use super::ModelIdsAndStorage;
use super::scenario::{fault_end_step, lower_steps};
use super::settings::ScriptedPropertyChanges;
use crate::survey::script::batches::BatchedScript;

/// Returns a what-if that ends once the cluster is stable; `None` if a `set` step is invalid.
pub(crate) fn lower_sequence(
    BatchedScript { script, batches }: &BatchedScript,
    estate: Estate,
    settings: ScriptedPropertyChanges,
    lowered: &ModelIdsAndStorage,
) -> Option<WhatIfSequence> {
    let number = |line: usize| u16::try_from(line).expect("a longer sequence was refused");
    let mut steps = lower_steps(script, &estate, &settings, lowered);
    let mut turns = Vec::new();
    for (start, batch) in batches {
        let mut lines: Vec<u16> = batch.clone().map(number).collect();
        for line in batch.clone() {
            if let Some(end) = fault_end_step(&script.lines[line].step, &steps[line]) {
                lines.push(number(steps.len()));
                steps.push(end);
            }
        }
        turns.push(ScriptStepBatch { start: *start, lines });
    }
    let later = settings.estates_after_set_steps.into_iter().collect::<Option<_>>()?;
    let scenario = Scenario { later, script: steps, ..Scenario::without_script(estate) };
    let mut sequence = WhatIfSequence { scenario, turns, ends: StopCondition::AtRest };
    sequence.scenario.horizon = SimTime(last_stated_time(&sequence).0.saturating_add(SETTLE_TIMEOUT.0));
    Some(sequence)
}

pub(crate) fn last_stated_time(WhatIfSequence { scenario, turns, .. }: &WhatIfSequence) -> SimTime {
    let stated =
        turns.iter().filter(|turn| turn.start != BatchStartTime::Settled).flat_map(|turn| &turn.lines);
    stated.map(|line| scenario.script[usize::from(*line)].at).max().unwrap_or(SimTime::START)
}
