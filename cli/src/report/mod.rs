//! HTML pages: the report of an estate, the page of a plan, and the replay of a what-if.
//!
//! Each file builds one part of `report/1` from the results of `sweep`, `what-if`, `validate`, `hop` and `plan`. The files in
//! `templates/` show that object and calculate nothing. [`html`] fills them, and is the only way from data into a page.

mod axis;
mod basis;
mod connections;
mod data_loss;
mod drawing;
pub(crate) mod estate;
mod failures;
mod findings;
pub(crate) mod html;
mod lanes;
pub(crate) mod plan;
mod replay;
mod roles;
mod statements;
mod table;

use callboard_sim::chain::{Chain, ChainOutcome};
use callboard_sim::verdict::Assessment;
use schemars::JsonSchema;
use serde::Serialize;

use self::drawing::DrawingV1;
use self::estate::EstateReportV1;
use self::html::Page;
use self::plan::PlanReportV1;
use self::replay::{ReplayV1, SimulatedRun};
use crate::json::answer::AnswerV1;

const REPORT: Page = Page {
    template: include_str!("templates/report.html"),
    styles: &[CLUSTER_STYLE, include_str!("assets/report.css")],
    scripts: &[REPLAY_SCRIPT, include_str!("assets/report.js")],
};
const WHAT_IF: Page = Page {
    template: include_str!("templates/what-if.html"),
    styles: &[CLUSTER_STYLE],
    scripts: &[REPLAY_SCRIPT],
};
const CLUSTER_STYLE: &str = include_str!("assets/cluster.css");
const REPLAY_SCRIPT: &str = include_str!("assets/replay.js");

/// Everything that the page of `report` shows.
#[derive(Serialize, JsonSchema)]
pub(crate) struct ReportV1 {
    /// `report/1`.
    schema: &'static str,
    /// One report for each estate, in the order of the command line. Empty for a plan.
    estates: Vec<EstateReportV1>,
    /// The report of a plan; null for estates.
    plan: Option<PlanReportV1>,
}

impl ReportV1 {
    pub(crate) fn new(estates: Vec<EstateReportV1>, plan: Option<PlanReportV1>) -> ReportV1 {
        ReportV1 { schema: "report/1", estates, plan }
    }

    /// The first screen of the page, in short.
    pub(crate) fn answer(&self) -> AnswerV1 {
        self.plan.as_ref().map_or_else(|| estate::answer(&self.estates), PlanReportV1::answer)
    }

    pub(crate) fn to_html(&self) -> String {
        REPORT.render(self)
    }
}

/// Renders the replay of a what-if that was simulated with this seed.
pub(crate) fn what_if_page(
    chain: &Chain,
    played: &ChainOutcome,
    assessment: &Assessment,
    seed: Option<u64>,
    answer: AnswerV1,
) -> String {
    #[derive(Serialize)]
    struct Data<'a> {
        name: &'a str,
        drawing: DrawingV1,
        replay: ReplayV1,
    }
    let estate = chain.scenario.in_force(played.before.estate);
    WHAT_IF.render(&Data {
        name: &estate.name,
        drawing: DrawingV1::of(estate, &played.before),
        replay: ReplayV1::of(&SimulatedRun { chain, played, assessment, seed }, answer),
    })
}
