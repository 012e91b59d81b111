//! The page of `run`: each scenario with its expectations and its replay, the failed ones first.

use callboard_validator::finding::Report;
use serde::Serialize;

use super::drawing::ClusterDrawingV1;
use super::html::PageTemplate;
use super::replay::{FailureTimelineV1, WhatIfSimulation};
use super::{CLUSTER_STYLESHEET, REPLAY_JAVASCRIPT};
use crate::answer::phrases::wording::spell_out_states;
use crate::answer::runs::{scenario_answer, scenario_suite_answer};
use crate::json::answer::TableV1;
use crate::json::parts::PartsV1;
use crate::scenarios::outcome::Outcome;

const TEMPLATE: PageTemplate = PageTemplate {
    template: include_str!("templates/runs.html"),
    styles: &[CLUSTER_STYLESHEET],
    scripts: &[REPLAY_JAVASCRIPT],
};
/// The most scenarios that get a replay. The others have only their expectations.
const MAX_REPLAYS: usize = 30;

#[derive(Serialize)]
struct RunsPage<'a> {
    parts: &'a PartsV1,
    is_suite: bool,
    runs: Vec<ShownRun<'a>>,
}

#[derive(Serialize)]
struct ShownRun<'a> {
    path: &'a str,
    title: &'a str,
    verdict: &'static str,
    expectations: TableV1,
    drawing: Option<ClusterDrawingV1>,
    replay: Option<FailureTimelineV1>,
}

/// Returns the page, and the answer at its top.
pub(crate) fn render_runs_page(
    outcomes: &[Outcome],
    unreadable: &[(String, Report)],
    seed: Option<u64>,
) -> (String, PartsV1) {
    let mut sorted = Vec::from_iter(outcomes);
    sorted.sort_by_cached_key(|one| one.passed());
    let runs = Vec::from_iter((0..).zip(sorted).map(|(at, one)| ShownRun::new(one, at < MAX_REPLAYS, seed)));
    let (parts, is_suite) = match (&runs[..], unreadable) {
        ([ShownRun { replay: Some(only), .. }], []) => (only.answer.parts.clone(), false),
        _ => (scenario_suite_answer(outcomes, unreadable, seed).finish().json.parts, true),
    };
    (TEMPLATE.render(&RunsPage { parts: &parts, is_suite, runs }), parts)
}

impl<'a> ShownRun<'a> {
    fn new(outcome: &'a Outcome, has_replay: bool, seed: Option<u64>) -> ShownRun<'a> {
        let rows = outcome.judgements().into_iter().map(|one| {
            let result = if one.held { "met" } else { "NOT MET" };
            vec![result.to_owned(), spell_out_states(&one.text), one.detail]
        });
        let impact = has_replay.then(|| outcome.impact(seed)).flatten();
        ShownRun {
            path: &outcome.path,
            title: outcome.title(),
            verdict: outcome.result_word(),
            expectations: TableV1::of(&["Result", "Expected", "Found"], rows.collect(), usize::MAX),
            drawing: impact.as_ref().map(|one| {
                ClusterDrawingV1::from_cluster_state(&one.what_if.scenario.estate, &one.outcome.before)
            }),
            replay: impact.as_ref().map(|one| {
                let simulation = WhatIfSimulation {
                    action_sequence: &one.what_if,
                    outcome: &one.outcome,
                    assessment: &one.assessment,
                    seed,
                };
                FailureTimelineV1::from_run(&simulation, scenario_answer(outcome, Some(one.with_ways_out())))
            }),
        }
    }
}
