//! HTML pages: the report of an estate, the page of a plan, the replay of a what-if, and the history in logs.
//!
//! Each file builds one part of the JSON format `report/1` from the results of `sweep`, `what-if`,
//! `validate`, `hop` and `plan`. The files in `templates/` show that object and calculate nothing. [`html`]
//! fills them, and is the only way from data into a page.
//!
//! The styles and scripts of the pages are in `assets/`.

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
pub(crate) mod fleet;
pub(crate) mod history;
pub(crate) mod hop;
pub(crate) mod html;
pub(crate) mod lab;
mod lanes;
mod paths;
pub(crate) mod plan;
mod recoveries;
mod recovery_table;
mod replay;
mod replica_states;
mod roles;
pub(crate) mod runs;
mod source;
mod statements;
mod survival;
mod table;
mod takeover;

use std::collections::BTreeMap;
use std::path::Path;

use callboard_diagnosis::checkup::accepted::DEFAULT_ESTATE_NAME;
use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::Assessment;
use schemars::JsonSchema;
use serde::Serialize;

use self::basis::AssumptionV1;
use self::calls::ServiceCallsReportV1;
use self::drawing::ClusterDrawingV1;
use self::estate::EstateReportV1;
use self::fleet::page::FleetPage;
use self::fleet::row::Row;
use self::html::PageTemplate;
use self::plan::PlanReportV1;
use self::replay::{FailureTimelineV1, WhatIfSimulation};
use self::source::SourceV1;
use crate::answer::fleet::Fleet;
use crate::answer::phrases::wording;
use crate::answer::{Answer, FinishedAnswer};
use crate::cluster_exports::export_behind;
use crate::json::accepted::OfferedEntryV1;
use crate::json::fleet::ClusterRowV1;
use crate::json::parts::{LineV1, PartsV1};
use crate::render::fitting::fits_console;

const REPORT_PAGE_TEMPLATE: PageTemplate = PageTemplate {
    template: include_str!("templates/report.html"),
    styles: &[CLUSTER_STYLESHEET, include_str!("assets/report.css"), include_str!("assets/fleet.css")],
    scripts: &[REPLAY_JAVASCRIPT, include_str!("assets/report.js")],
};
const WHAT_IF_PAGE_TEMPLATE: PageTemplate = PageTemplate {
    template: include_str!("templates/what-if.html"),
    styles: &[CLUSTER_STYLESHEET],
    scripts: &[REPLAY_JAVASCRIPT],
};
const CLUSTER_STYLESHEET: &str = include_str!("assets/cluster.css");
const REPLAY_JAVASCRIPT: &str = include_str!("assets/replay.js");

/// All data that the HTML page of `callboard report` shows.
#[derive(Serialize, JsonSchema)]
pub(crate) struct ReportV1 {
    /// The name and version of this format: `report/1`.
    schema: &'static str,
    /// The version of callboard that wrote it.
    #[schemars(default)]
    version: &'static str,
    /// A row for every cluster, the worst first. `report --since` compares these.
    #[schemars(default)]
    pub(crate) clusters: Vec<ClusterRowV1>,
    /// For each of `clusters`, the number of its full report on the page.
    #[serde(skip)]
    tabs: Vec<Option<usize>>,
    /// The entries that would accept the open causes of all clusters, for `-v`.
    #[serde(skip)]
    pub(crate) offered_entries: Vec<OfferedEntryV1>,
    /// One report for each estate with a cluster, in the order of the command line. Of more than 20, the worst.
    pub(crate) estates: Vec<EstateReportV1>,
    /// One report for each estate that has only services and calls, and no cluster.
    pub(crate) without_cluster: Vec<ServiceCallsReportV1>,
    /// The report of a change plan; null if the inputs are estates.
    pub(crate) plan: Option<PlanReportV1>,
}

/// Everything that the page shows about one estate.
pub(crate) enum FullReport {
    Cluster(Box<EstateReportV1>),
    Calls(Box<ServiceCallsReportV1>),
}

impl ReportV1 {
    pub(crate) fn empty() -> ReportV1 {
        ReportV1 {
            schema: "report/1",
            version: env!("CARGO_PKG_VERSION"),
            clusters: Vec::new(),
            tabs: Vec::new(),
            offered_entries: Vec::new(),
            estates: Vec::new(),
            without_cluster: Vec::new(),
            plan: None,
        }
    }

    /// The keys of `full` are the [`Row::input`] of their rows.
    pub(crate) fn of_clusters(rows: Vec<Row>, full: BTreeMap<usize, FullReport>) -> ReportV1 {
        let mut report = ReportV1::empty();
        let mut full = Vec::from_iter(full);
        full.sort_by_key(|(_, one)| matches!(one, FullReport::Calls(_)));
        for row in rows {
            report.tabs.push(full.iter().position(|(input, _)| row.input == Some(*input)).map(|at| at + 1));
            report.offered_entries.extend(row.offered_entries);
            report.clusters.push(row.json);
        }
        for (_, one) in full {
            match one {
                FullReport::Cluster(one) => report.estates.push(*one),
                FullReport::Calls(one) => report.without_cluster.push(*one),
            }
        }
        report
    }

    /// Returns the path and the answer of the full report with this number.
    fn answer_of_tab(&self, tab: usize) -> (&str, Answer) {
        match self.estates.get(tab - 1) {
            Some(one) => (&one.path, one.answer.clone()),
            None => {
                let one = &self.without_cluster[tab - 1 - self.estates.len()];
                (&one.path, one.to_answer())
            }
        }
    }

    /// Returns the answer about a plan, or about the only estate.
    pub(crate) fn short_answer(&self) -> FinishedAnswer {
        if let Some(plan) = &self.plan {
            return plan.short_answer();
        }
        let (path, mut answer) = self.answer_of_tab(1);
        answer.basis = self
            .estates
            .first()
            .map_or_else(|| wording::simulation_disclaimer(path), |one| one.closing_line.clone());
        answer.finish()
    }

    /// Returns the answer about several clusters, with as many rows as fit a console unless `lists_all`.
    pub(crate) fn fleet_answer(&self, fleet: &Fleet<'_>, lists_all: bool) -> FinishedAnswer {
        const MIN_ROWS: usize = 3;
        const MAX_ROWS: usize = 12;
        let fits = |rows: &usize| fits_console(&fleet.to_answer(*rows).finish().parts);
        let rows = if lists_all { usize::MAX } else { (MIN_ROWS..=MAX_ROWS).rfind(fits).unwrap_or(MIN_ROWS) };
        let mut answer = fleet.to_answer(rows);
        // The lines are drawn first, because the missing facts of 20 clusters would crowd them.
        let parts = answer.clone().finish().json.parts;
        for tab in self.tabs.iter().flatten() {
            let (path, one) = self.answer_of_tab(*tab);
            answer.append_digest(path, one);
        }
        let mut finished = answer.finish();
        finished.json.parts = parts;
        finished
    }

    pub(crate) fn to_html(&self) -> String {
        REPORT_PAGE_TEMPLATE.render(self)
    }

    /// Renders the page with the list of all clusters as its first tab.
    pub(crate) fn to_fleet_html(&self, fleet: &Fleet<'_>, parts: &PartsV1) -> String {
        #[derive(Serialize)]
        struct PageData<'a> {
            fleet: FleetPage<'a>,
            estates: &'a [EstateReportV1],
            without_cluster: &'a [ServiceCallsReportV1],
        }
        REPORT_PAGE_TEMPLATE.render(&PageData {
            fleet: FleetPage::new(fleet, parts, &self.tabs),
            estates: &self.estates,
            without_cluster: &self.without_cluster,
        })
    }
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

/// Returns the name of an estate for a heading: the one in the list of examples, its own, its cluster's, or its file's.
fn estate_display_name(estate: &Estate, path: &str) -> String {
    let stem = Path::new(export_behind(path).unwrap_or(path)).file_stem().and_then(|stem| stem.to_str());
    let names =
        [crate::library::listed_name(path), Some(&estate.name[..]), Some(&estate.cluster.name[..]), stem];
    let stated = names.into_iter().flatten().find(|name| !name.is_empty() && *name != DEFAULT_ESTATE_NAME);
    stated.unwrap_or(DEFAULT_ESTATE_NAME).to_owned()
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
        /// The lines of `-v`, which has what the short answer only counts.
        details: Vec<LineV1>,
    }
    let estate = chain.scenario.estate_version(played.before.estate);
    let run = WhatIfSimulation { action_sequence: chain, outcome: played, assessment, seed };
    let replay = FailureTimelineV1::from_run(&run, answer);
    WHAT_IF_PAGE_TEMPLATE.render(&WhatIfPageData {
        name: estate_display_name(estate, path),
        source: SourceV1::of(estate),
        assumptions: assessment.assumptions.iter().map(|one| AssumptionV1::new(estate, *one)).collect(),
        drawing: ClusterDrawingV1::from_cluster_state(estate, &played.before),
        details: replay.answer.detailed.lines().cloned().collect(),
        replay,
    })
}
