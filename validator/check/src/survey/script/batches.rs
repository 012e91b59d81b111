//! The steps of a what-if or a scenario, in batches that start at a stated time or once the cluster is stable.

use std::ops::Range;

use callboard_sim::chain::BatchStartTime;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::SimTime;
use callboard_sim::world::World;

use super::asked::{self, RequestedAction};
use super::words::{StepParser, StepSyntax};
use super::{Script, TimedScriptStep, shorthands};
use crate::document::scenario::ScriptDocument;
use crate::reader::Reader;
use crate::source::Located;
use crate::survey::Survey;

/// The maximum number of steps in a what-if, and in a scenario in which a step waits for another.
const MAX_SEQUENCE_STEPS: usize = 1_000;

/// A callback that simulates the steps so far, and returns the cluster's resulting configuration and state.
pub(crate) type SimulateSteps<'a> = &'a dyn Fn(&BatchedScript, &Reader<'_>) -> Option<(Estate, World)>;

#[derive(Default)]
pub(crate) struct BatchedScript {
    /// A step that waits has the time 0.
    pub(crate) script: Script,
    /// The start of each batch, and its lines of the script.
    pub(crate) batches: Vec<(BatchStartTime, Range<usize>)>,
}

impl BatchedScript {
    /// Parses command-line actions whose shorthands are expanded.
    pub(crate) fn from_command_line(
        asked: &[RequestedAction],
        survey: &Survey,
        reader: &mut Reader<'_>,
    ) -> Self {
        let mut parsed = BatchedScript::default();
        for lines in asked::parse_actions(asked, survey, reader) {
            parsed.add_batch(&lines, StepSyntax::CommandLine, survey, reader);
        }
        parsed.check_count_and_order(reader);
        parsed
    }

    /// Parses the steps of a scenario. If all have a time, they may be written in any order.
    pub(crate) fn from_file(
        lines: &[Located<ScriptDocument>],
        survey: &Survey,
        reader: &mut Reader<'_>,
        state_after: SimulateSteps<'_>,
    ) -> Self {
        let mut parsed = BatchedScript::default();
        for line in lines {
            let is_within_limit = parsed.script.lines.len() <= MAX_SEQUENCE_STEPS;
            let batches =
                shorthands::expand(line, survey, || is_within_limit.then(|| state_after(&parsed, reader))?);
            for batch in &batches {
                parsed.add_batch(batch, StepSyntax::ScenarioFile, survey, reader);
            }
            // Each further `patch` would add hundreds of steps to a script that is refused anyway.
            if !is_within_limit && batches.len() > 1 {
                break;
            }
        }
        if parsed.waits() {
            parsed.check_count_and_order(reader);
        } else {
            parsed.script.lines.sort_by_key(|line| line.at);
            parsed.batches = vec![(BatchStartTime::At(SimTime::START), 0..parsed.script.lines.len())];
        }
        parsed
    }

    /// Whether a step waits until the cluster is stable.
    pub(crate) fn waits(&self) -> bool {
        self.batches.iter().any(|(start, _)| *start == BatchStartTime::Settled)
    }

    fn add_batch(
        &mut self,
        lines: &[Located<ScriptDocument>],
        syntax: StepSyntax,
        survey: &Survey,
        reader: &mut Reader<'_>,
    ) {
        let mut start = self.batches.is_empty().then_some(SimTime::START);
        let first = self.script.lines.len();
        for line in lines {
            let mut parser = StepParser { step_document: line, survey, reader, syntax };
            let stated = parser.parse_step_time();
            let step = parser.parse_step();
            // A step with an invalid time was not meant to wait.
            if stated.is_none() && line.value.at.0.is_some() {
                return;
            }
            start = stated.or(start);
            let at = start.unwrap_or(SimTime::START);
            self.script.lines.extend(step.map(|step| TimedScriptStep { at, place: line.place, step }));
        }
        self.batches.push((
            start.map_or(BatchStartTime::Settled, BatchStartTime::At),
            first..self.script.lines.len(),
        ));
    }

    fn check_count_and_order(&self, reader: &mut Reader<'_>) {
        let lines = &self.script.lines;
        if let Some(line) = lines.get(MAX_SEQUENCE_STEPS) {
            let message =
                format!("too many verbs and targets ({}); the limit is {MAX_SEQUENCE_STEPS}", lines.len());
            reader.report("SYN008", "verbs", line.place, message).help("use fewer");
        }
        let timed = self.batches.iter().filter(|(start, _)| *start != BatchStartTime::Settled);
        let timed = Vec::from_iter(timed.filter_map(|(_, batch)| lines[batch.clone()].first()));
        if let Some(pair) = timed.windows(2).find(|pair| pair[1].at < pair[0].at) {
            let message = format!(
                "the step at {} is listed after the step at {}",
                pair[1].at.human_readable(),
                pair[0].at.human_readable()
            );
            reader.report("SYN003", "at", pair[1].place, message).help("list the steps in order of time");
        }
    }
}
