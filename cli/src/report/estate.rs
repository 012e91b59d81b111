//! Assembles the report of one estate from its sections.

use std::sync::atomic::AtomicBool;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::verdict::Verdict;
use callboard_sim::verdict::survival::{Survival, Survives};
use callboard_sim::world::World;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::basis::{PromiseResultV1, ReportLimitsV1};
use super::connections::ConnectionsV1;
use super::data_loss::DataLossRiskV1;
use super::drawing::ClusterDrawingV1;
use super::findings::FindingGroupsV1;
use super::first_action::MostUrgentActionV1;
use super::roles::{self, RoleSummaryV1};
use super::source::SourceV1;
use super::statements::{self, VerdictStatementV1};
use super::survival::{self, Component};
use super::table::FailureTableV1;
use crate::analysis::sweep::SweepResult;
use crate::answer::{self, Answer, unknown};
use crate::json::sweep::SweepV1;
use crate::text::phrases::quoted_name;

const MAX_LISTED_ROLES: usize = 40;

/// The results of `validate` and `sweep` for one estate.
pub(crate) struct EstateAnalysis {
    pub(crate) validation_report: Report,
    pub(crate) fault_sweep_result: SweepResult,
    pub(crate) sweep_json: SweepV1,
    pub(crate) sweep_summary: Answer,
}

/// The report of one estate that has a cluster.
#[derive(Serialize, JsonSchema)]
pub(crate) struct EstateReportV1 {
    name: String,
    /// The path of the estate file.
    pub(super) path: String,
    /// When and where the facts were read; null if the estate does not say.
    source: Option<SourceV1>,
    windows_server: &'static str,
    sql_server: Option<u16>,
    node_count: usize,
    role_count: usize,
    /// The statements that answer "Would we survive?".
    pub(super) verdict: Vec<VerdictStatementV1>,
    data: DataLossRiskV1,
    /// The most urgent action; null if nothing was found.
    first: Option<MostUrgentActionV1>,
    /// Missing facts that affect the result, each with a way to find it out.
    unknown: Vec<String>,
    drawing: ClusterDrawingV1,
    /// Summaries of the cluster's roles. A long list is truncated.
    roles: Vec<RoleSummaryV1>,
    promises: Vec<PromiseResultV1>,
    findings: FindingGroupsV1,
    failures: FailureTableV1,
    connections: ConnectionsV1,
    basis: ReportLimitsV1,
}

impl EstateReportV1 {
    pub(crate) fn from_analysis(examined: &EstateAnalysis, stop: &AtomicBool) -> EstateReportV1 {
        let EstateAnalysis {
            validation_report: report,
            fault_sweep_result: swept,
            sweep_json: result,
            sweep_summary: answer,
        } = examined;
        let estate = &swept.vocabulary.estate;
        let world = World::new(&Scenario::without_script(estate.clone()));
        let Survival { components: parts, is_complete, is_uncertain } = survival::judge(swept, report, stop);
        let mut verdict = describe_caveats(swept, is_complete, &world);
        let roles = roles::reported_roles(estate);
        verdict.extend(match roles.is_empty() {
            true => vec![VerdictStatementV1::new(
                Survives::Unknown,
                "Nothing to judge: the estate has no roles",
                Vec::new(),
            )],
            false => statements::build_survival_verdict(estate, &parts),
        });
        let findings = FindingGroupsV1::from_validation(estate, report, &parts);
        let unknown = collect_unknown_facts(answer, &parts);
        EstateReportV1 {
            name: super::estate_display_name(estate, &swept.path),
            path: swept.path.clone(),
            source: SourceV1::of(estate),
            windows_server: estate.cluster.windows.name(),
            sql_server: estate.sql_server.map(|release| release.year()),
            node_count: estate.cluster.nodes.len(),
            role_count: roles.len(),
            data: DataLossRiskV1::from_sweep(swept, is_uncertain),
            first: MostUrgentActionV1::choose_most_urgent(
                estate,
                &findings,
                unknown.first().filter(|_| is_uncertain),
                &parts,
            ),
            verdict,
            unknown,
            drawing: ClusterDrawingV1::from_cluster_state(estate, &world),
            roles: roles
                .iter()
                .take(MAX_LISTED_ROLES)
                .map(|role| RoleSummaryV1::new(estate, &world, *role, &parts))
                .collect(),
            promises: PromiseResultV1::from_sweep(swept, result),
            findings,
            failures: FailureTableV1::from_components(swept, parts, is_uncertain),
            connections: ConnectionsV1::from_estate(&swept.path, estate),
            basis: ReportLimitsV1::new(swept, result, report),
        }
    }

    /// Adds the verdict, the risk of data loss and the most urgent action to the short answer. `label` tells
    /// this estate from others.
    pub(super) fn summarize(&self, answer: &mut Answer, label: &str) {
        answer.note(format!("{label}Would {} survive?", quoted_name(&self.name)));
        for statement in &self.verdict {
            answer.note(format!("{}.", statement.heading));
            answer.notes(statement.details.iter().map(|detail| format!("- {detail}")));
        }
        answer.note(format!("Data: {}", self.data.sentences.join(" ")));
        let lines = self.first.iter().flat_map(MostUrgentActionV1::to_lines);
        answer.advise_all(lines.map(|line| format!("{label}{line}")));
        self.unknown.iter().for_each(|fact| answer.lacks(format!("{label}{fact}")));
    }
}

/// Returns the caveats that precede the verdict: existing problems, missing facts, and an incomplete search.
fn describe_caveats(swept: &SweepResult, is_complete: bool, world: &World) -> Vec<VerdictStatementV1> {
    let estate: &Estate = &swept.vocabulary.estate;
    let mut all = Vec::new();
    let problems = answer::describe_existing_problems(estate, world);
    if !problems.is_empty() {
        all.push(VerdictStatementV1::new(Survives::No, "Not everything works today", problems));
    }
    if let Some(facts) = unknown::summarize_missing_facts(estate, swept.evidence.decisive_unknown_settings())
    {
        let detail = format!("The result depends on {facts}. What follows assumes the defaults of Windows.");
        all.push(VerdictStatementV1::new(
            Survives::Unknown,
            "Unknown: facts about this cluster are missing",
            vec![detail],
        ));
    }
    if !is_complete {
        let detail =
            "The search reached its limit or was interrupted. `callboard sweep` says what it left out."
                .to_owned();
        all.push(VerdictStatementV1::new(
            Survives::Unknown,
            "Unknown: not every failure was simulated",
            vec![detail],
        ));
    }
    all
}

/// Lists the facts that are missing from the estate: first those needed to simulate all single faults, then
/// those without which the detailed simulation of one fault has no verdict.
fn collect_unknown_facts(sweep_answer: &Answer, parts: &[Component<'_>]) -> Vec<String> {
    let replays = parts.iter().flat_map(|part| &part.cases).filter_map(|case| case.replay.as_ref());
    let open = replays.filter(|replayed| {
        replayed.assessment.verdict == Verdict::Unknown && replayed.assessment.unknown_settings.is_empty()
    });
    let mut facts: Vec<_> = sweep_answer.unknown.iter().collect();
    for fact in open.flat_map(|replayed| &replayed.kept.unknown) {
        if !facts.iter().any(|known| fact.repeats(known)) {
            facts.push(fact);
        }
    }
    facts.into_iter().map(|fact| fact.text.clone()).collect()
}
