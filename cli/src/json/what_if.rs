//! `what-if/1`: the JSON output of `what-if`.

use callboard_sim::chain::{BatchStartTime, WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::due;
use callboard_sim::quiescence::Quiescence;
use callboard_text::quoted_words;
use callboard_validator::asked::RequestedAction;
use schemars::JsonSchema;
use serde::Serialize;

pub(crate) use super::due::PendingEventV1;

use super::runs::RunV1;
use super::status::StatusV1;

/// The result of a `what-if` simulation.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct WhatIfV1<'a> {
    /// The format identifier, always `what-if/1`.
    pub(crate) schema: &'static str,
    /// The requested faults and actions, in order.
    pub(crate) asked: Vec<RequestedActionV1>,
    /// The state just before the first action. With `--diff`, only the entries that differ from `after`.
    pub(crate) before: StatusV1<'a>,
    /// The simulated run, in the format of `runs/1`.
    pub(crate) run: RunV1<'a>,
    /// The state at the end. With `--diff`, only the entries that differ from `before`.
    pub(crate) after: StatusV1<'a>,
    /// The end time, and whether the cluster was stable by then.
    pub(crate) end: SimulationEndV1,
}

/// A requested fault or action.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "AskedV1")]
pub struct RequestedActionV1 {
    /// The verb with its targets and arguments, as given on the command line.
    pub(crate) text: String,
    /// The simulated time at which the requested action started; null if the action was skipped because the
    /// cluster did not become stable in time.
    pub(crate) at_ms: Option<u64>,
    /// Whether the action waited until the cluster was stable.
    pub(crate) once_settled: bool,
}

/// The time at which a `what-if` simulation ended, and what was still pending then.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "EndV1")]
pub(crate) struct SimulationEndV1 {
    /// The time of the last event.
    pub(crate) at_ms: u64,
    /// The cluster's activity: `settled` (nothing is pending), `waiting` (only timers are pending) or
    /// `under-way` (still changing).
    pub(crate) rest: &'static str,
    /// The pending events, soonest first.
    pub(crate) due: Vec<PendingEventV1>,
}

impl<'a> WhatIfV1<'a> {
    /// Converts a `what-if` request and its result to JSON. With `differences`, the cluster states before and
    /// after keep only the entries that differ.
    pub(crate) fn of(
        path: &str,
        asked: &[RequestedAction],
        chain: &'a WhatIfSequence,
        outcome: &WhatIfSequenceOutcome,
        differences: bool,
    ) -> Self {
        let scenario = &chain.scenario;
        let (first, last) = (
            scenario.estate_version(outcome.before.estate),
            scenario.estate_version(outcome.run.last.estate),
        );
        let (before, after) = (StatusV1::of(first, &outcome.before), StatusV1::of(last, &outcome.run.last));
        let asked = requested_actions(asked, chain, outcome);
        let title = asked.iter().map(|asked| asked.text.as_str()).collect::<Vec<_>>().join(", then ");
        let verdict = if outcome.run.given_up { "unknown" } else { "pass" };
        let run = RunV1 { title, path: path.to_owned(), verdict, played: true, ..RunV1::default() };
        let (before, after) = match differences {
            true => (before.differing_from(&after), after.differing_from(&before)),
            false => (before, after),
        };
        let run = run.with_simulation(scenario, &outcome.run);
        WhatIfV1 {
            schema: "what-if/1",
            asked,
            before,
            run,
            after,
            end: simulation_end_to_json(chain, outcome),
        }
    }
}

/// Pairs each requested action with the time at which it was simulated.
pub fn requested_actions(
    asked: &[RequestedAction],
    chain: &WhatIfSequence,
    outcome: &WhatIfSequenceOutcome,
) -> Vec<RequestedActionV1> {
    let turns = asked.iter().zip(&chain.turns).enumerate();
    let actions = turns.map(|(index, (asked, turn))| RequestedActionV1 {
        text: quoted_words(&asked.words),
        at_ms: outcome.starts.get(index).map(|at| at.0),
        once_settled: turn.start == BatchStartTime::Settled,
    });
    actions.collect()
}

fn simulation_end_to_json(chain: &WhatIfSequence, outcome: &WhatIfSequenceOutcome) -> SimulationEndV1 {
    let estate = chain.scenario.estate_version(outcome.run.last.estate);
    let due = due::all(estate, &outcome.run.last);
    SimulationEndV1 {
        at_ms: outcome.run.last.now.0,
        rest: match outcome.rest {
            Quiescence::Settled => "settled",
            Quiescence::Waiting => "waiting",
            Quiescence::UnderWay => "under-way",
        },
        due: due.iter().map(|due| PendingEventV1::of(estate, due)).collect(),
    }
}
