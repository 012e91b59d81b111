//! HTML pages: the report of an estate, the page of a plan, the replay of a what-if, and the history in logs.
//!
//! Each file builds one part of the JSON format `report/1` from the results of `sweep`, `what-if`,
//! `validate`, `hop` and `plan`. The files in `templates/` show that object and calculate nothing. [`html`]
//! fills them, and is the only way from data into a page.

mod axis;
mod basis;
pub(crate) mod calls;
mod connections;
mod consequence;
mod data_loss;
mod design_limits;
mod diagnosis;
mod drawing;
pub(crate) mod estate;
mod findings;
mod first_action;
pub(crate) mod history;
pub(crate) mod hop;
pub(crate) mod html;
pub(crate) mod lab;
mod lanes;
mod paths;
pub(crate) mod plan;
mod recovery_table;
mod replay;
mod roles;
mod source;
mod statements;
mod survival;
mod table;
mod takeover;

use std::path::Path;

use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::Assessment;
use schemars::JsonSchema;
use serde::Serialize;

use self::basis::AssumptionV1;
use self::calls::ServiceCallsReportV1;
use self::drawing::ClusterDrawingV1;
use self::estate::EstateReportV1;
use self::html::PageTemplate;
use self::plan::PlanReportV1;
use self::replay::{FailureTimelineV1, WhatIfSimulation};
use self::source::SourceV1;
use crate::answer::Answer;
use crate::answer::phrases::wording;
use crate::json::answer::AnswerV1;
use crate::json::parts::LabelV1;
use crate::text::phrases::join_list;

const REPORT_PAGE_TEMPLATE: PageTemplate = PageTemplate {
    template: include_str!("templates/report.html"),
    styles: &[CLUSTER_STYLESHEET, include_str!("assets/report.css")],
    scripts: &[REPLAY_JAVASCRIPT, include_str!("assets/report.js")],
};
const WHAT_IF_PAGE_TEMPLATE: PageTemplate = PageTemplate {
    template: include_str!("templates/what-if.html"),
    styles: &[CLUSTER_STYLESHEET],
    scripts: &[REPLAY_JAVASCRIPT],
};
const DEFAULT_ESTATE_NAME: &str = "estate";
const CLUSTER_STYLESHEET: &str = include_str!("assets/cluster.css");
const REPLAY_JAVASCRIPT: &str = include_str!("assets/replay.js");

/// All data that the HTML page of `callboard report` shows.
#[derive(Serialize, JsonSchema)]
pub(crate) struct ReportV1 {
    /// The name and version of this format: `report/1`.
    schema: &'static str,
    /// One report for each estate with a cluster, in the order of the command line.
    pub(crate) estates: Vec<EstateReportV1>,
    /// One report for each estate that has only services and calls, and no cluster.
    pub(crate) without_cluster: Vec<ServiceCallsReportV1>,
    /// The report of a change plan; null if the inputs are estates.
    pub(crate) plan: Option<PlanReportV1>,
}

impl ReportV1 {
    pub(crate) fn empty() -> ReportV1 {
        ReportV1 { schema: "report/1", estates: Vec::new(), without_cluster: Vec::new(), plan: None }
    }

    /// Returns the text summary of all estate and plan reports on the HTML page.
    pub(crate) fn short_answer(&self) -> AnswerV1 {
        if let Some(plan) = &self.plan {
            return plan.short_answer();
        }
        let clusters = self.estates.iter().map(|one| (&one.path, one.answer.clone()));
        let others = self.without_cluster.iter().map(|one| (&one.path, one.to_answer()));
        let mut all: Vec<(&String, Answer)> = clusters.chain(others).collect();
        let paths = join_list(all.iter().map(|(path, _)| path.to_string()), "and");
        let mut answer = if all.len() == 1 { all.remove(0).1 } else { compare_estates(all) };
        answer.basis = wording::simulation_disclaimer(&paths);
        answer.finish()
    }

    pub(crate) fn to_html(&self) -> String {
        REPORT_PAGE_TEMPLATE.render(self)
    }
}

/// Returns the verdict, the problems and the data at risk of several estates, the worst first.
fn compare_estates(mut all: Vec<(&String, Answer)>) -> Answer {
    all.sort_by_key(|(_, answer)| std::cmp::Reverse(answer.tone()));
    let mut answer = Answer::default();
    if let Some((path, Some(worst))) = all.first().map(|(path, worst)| (path, worst.headline())) {
        answer.head(worst.clone().continued(format!("in {path}, the worst of {}", all.len())));
    }
    for (path, one) in all {
        answer.append_digest(path, one, &[LabelV1::Problem, LabelV1::Data]);
    }
    answer
}

/// Renders an answer as a piece of HTML, which `callboard.html` puts on its page.
pub(crate) fn render_answer(parts: &serde_json::Value) -> String {
    const TEMPLATE: PageTemplate = PageTemplate {
        template: r#"{% import "answer.html" as answer %}{{ answer.whole(parts) }}"#,
        styles: &[],
        scripts: &[],
    };
    TEMPLATE.render(&serde_json::json!({ "parts": parts }))
}

/// Returns the name of an estate for a heading. An estate with the default name is named after its file.
fn estate_display_name(estate: &Estate, path: &str) -> String {
    let stem = Path::new(path).file_stem().filter(|_| estate.name == DEFAULT_ESTATE_NAME);
    stem.map_or_else(|| estate.name.clone(), |stem| stem.to_string_lossy().into_owned())
}

/// Renders the timeline of a `what-if` simulation as an HTML page. `seed` must be the seed that it was
/// simulated with.
pub(crate) fn render_what_if_page(
    path: &str,
    chain: &WhatIfSequence,
    played: &WhatIfSequenceOutcome,
    assessment: &Assessment,
    seed: Option<u64>,
    answer: Answer,
) -> String {
    #[derive(Serialize)]
    struct WhatIfPageData {
        name: String,
        source: Option<SourceV1>,
        assumptions: Vec<AssumptionV1>,
        drawing: ClusterDrawingV1,
        replay: FailureTimelineV1,
    }
    let estate = chain.scenario.estate_version(played.before.estate);
    WHAT_IF_PAGE_TEMPLATE.render(&WhatIfPageData {
        name: estate_display_name(estate, path),
        source: SourceV1::of(estate),
        assumptions: assessment.assumptions.iter().map(|one| AssumptionV1::new(estate, *one)).collect(),
        drawing: ClusterDrawingV1::from_cluster_state(estate, &played.before),
        replay: FailureTimelineV1::from_run(
            &WhatIfSimulation { action_sequence: chain, outcome: played, assessment, seed },
            answer,
        ),
    })
}
