//! HTML pages: the report of an estate, the page of a plan, and the replay of a what-if.
//!
//! Each file builds one part of `report/1` from the results of `sweep`, `what-if`, `validate`, `hop` and `plan`. The files in
//! `templates/` show that object and calculate nothing. [`html`] fills them, and is the only way from data into a page.

mod axis;
mod basis;
pub(crate) mod calls;
mod connections;
mod consequence;
mod data_loss;
mod drawing;
pub(crate) mod estate;
mod failures;
mod findings;
mod first_action;
pub(crate) mod html;
pub(crate) mod lab;
mod lanes;
mod paths;
pub(crate) mod plan;
mod replay;
mod roles;
mod statements;
mod survival;
mod table;
mod what_ifs;

use std::path::Path;

use callboard_sim::chain::{Chain, ChainOutcome};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::Assessment;
use schemars::JsonSchema;
use serde::Serialize;

use self::calls::CallsReportV1;
use self::drawing::DrawingV1;
use self::estate::EstateReportV1;
use self::html::Page;
use self::plan::PlanReportV1;
use self::replay::{ReplayV1, SimulatedRun};
use crate::answer::wording;
use crate::json::answer::AnswerV1;
use crate::text::phrases::list;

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
const DEFAULT_ESTATE_NAME: &str = "estate";
const CLUSTER_STYLE: &str = include_str!("assets/cluster.css");
const REPLAY_SCRIPT: &str = include_str!("assets/replay.js");

/// Everything that the page of `report` shows.
#[derive(Serialize, JsonSchema)]
pub(crate) struct ReportV1 {
    /// `report/1`.
    schema: &'static str,
    /// One report for each estate with a cluster, in the order of the command line.
    pub(crate) estates: Vec<EstateReportV1>,
    /// The same for the estates that have only services and calls.
    pub(crate) without_cluster: Vec<CallsReportV1>,
    /// The report of a plan; null for estates.
    pub(crate) plan: Option<PlanReportV1>,
}

impl ReportV1 {
    pub(crate) fn empty() -> ReportV1 {
        ReportV1 { schema: "report/1", estates: Vec::new(), without_cluster: Vec::new(), plan: None }
    }

    /// The first screens of the page, in short.
    pub(crate) fn answer(&self) -> AnswerV1 {
        if let Some(plan) = &self.plan {
            return plan.answer();
        }
        let of_clusters = self.estates.iter().map(|one| (&one.path, one.answer()));
        let parts: Vec<_> =
            of_clusters.chain(self.without_cluster.iter().map(|one| (&one.path, one.answer()))).collect();
        let mut whole = AnswerV1 { sentences: Vec::new(), ..AnswerV1::new(String::new()) };
        whole.basis = wording::simulated_from(&list(parts.iter().map(|(path, _)| path.to_string()), "and"));
        for (path, part) in &parts {
            let with_path =
                |line: &String| if parts.len() > 1 { format!("{path}: {line}") } else { line.clone() };
            whole.sentences.extend(part.sentences.first().map(with_path));
            whole.sentences.extend(part.sentences.iter().skip(1).cloned());
            whole.to_do.extend(part.to_do.iter().map(with_path));
            whole.unknown.extend(part.unknown.iter().map(with_path));
        }
        whole
    }

    pub(crate) fn to_html(&self) -> String {
        REPORT.render(self)
    }
}

/// The name of an estate for a heading. One that has only the default name is called after its file.
fn display_name(estate: &Estate, path: &str) -> String {
    let stem = Path::new(path).file_stem().filter(|_| estate.name == DEFAULT_ESTATE_NAME);
    stem.map_or_else(|| estate.name.clone(), |stem| stem.to_string_lossy().into_owned())
}

/// Renders the replay of a what-if that was simulated with this seed.
pub(crate) fn what_if_page(
    path: &str,
    chain: &Chain,
    played: &ChainOutcome,
    assessment: &Assessment,
    seed: Option<u64>,
    answer: AnswerV1,
) -> String {
    #[derive(Serialize)]
    struct Data {
        name: String,
        drawing: DrawingV1,
        replay: ReplayV1,
    }
    let estate = chain.scenario.in_force(played.before.estate);
    WHAT_IF.render(&Data {
        name: display_name(estate, path),
        drawing: DrawingV1::of(estate, &played.before),
        replay: ReplayV1::of(&SimulatedRun { chain, played, assessment, seed }, answer),
    })
}
