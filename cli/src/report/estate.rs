//! Assembles the report of one estate from its sections.

use std::borrow::Cow;
use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::{Acceptances, Review};
use callboard_diagnosis::fault_recoveries::FaultRecoveries;
use callboard_diagnosis::headroom::Outlook;
use callboard_diagnosis::recovery::find_way_back;
use callboard_diagnosis::single_failures;
use callboard_diagnosis::sweep::SweepResult;
use callboard_plan::advice::with_proofs;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::verdict::Verdict;
use callboard_sim::verdict::diagnosis::Known;
use callboard_sim::verdict::survival::{Survival, Survives, Swept};
use callboard_sim::world::World;
use callboard_text::phrases::quoted_name;
use callboard_validator::change::ClusterDescription;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::basis::{PromiseResultV1, ReportLimitsV1};
use super::connections::ConnectionsV1;
use super::data_loss::DataLossRiskV1;
use super::diagnosis::DiagnosisV1;
use super::drawing::ClusterDrawingV1;
use super::findings::FindingGroupsV1;
use super::first_action::MostUrgentActionV1;
use super::fleet::row::Row;
use super::fleet::urgency::Urgency;
use super::recoveries::RecoveriesV1;
use super::recovery_table;
use super::roles::{self, RoleSummaryV1};
use super::source::SourceV1;
use super::statements::{self, VerdictStatementV1};
use super::survival::{self, BareComponent, Component};
use super::table::FailureTableV1;
use super::takeover::{self, TakeoverRowV1};
use crate::answer::checkup::way_back;
use crate::answer::phrases::unknown;
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::answer::{self, Answer, Unknown, checkup};
use crate::json::accepted::{AcceptancesV1, OfferedEntryV1};
use crate::json::advice::{AdviceKindV1, AdviceV1};
use crate::json::answer::AnswerV1;
use crate::json::parts::PartsV1;
use crate::json::sweep::SweepV1;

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
    /// The closing line in a terminal.
    #[serde(skip)]
    pub(super) closing_line: String,
    windows_server: &'static str,
    sql_server: Option<u16>,
    node_count: usize,
    role_count: usize,
    /// What is broken now, the mistakes, and the limits of the design.
    pub(super) diagnosis: DiagnosisV1,
    /// The top of the page, which is what `report` prints for this estate alone.
    #[schemars(default)]
    parts: PartsV1,
    /// The ways to recover from what is broken now, with all their steps; missing if there is none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    outage_recoveries: Vec<AdviceV1>,
    /// The statements that answer "Would we survive?".
    pub(super) verdict: Vec<VerdictStatementV1>,
    data: DataLossRiskV1,
    /// The most urgent action; null if nothing was found.
    first: Option<MostUrgentActionV1>,
    /// Missing facts that affect the result, each with a way to find it out.
    unknown: Vec<String>,
    /// The answer of `report` for this estate alone.
    #[serde(skip)]
    pub(super) answer: Answer,
    /// Its row in the list of all clusters.
    #[serde(skip)]
    pub(crate) row: Row,
    drawing: ClusterDrawingV1,
    /// Whether each node can take each role over, the worst first.
    #[schemars(default)]
    takeover: Vec<TakeoverRowV1>,
    /// Summaries of the cluster's roles. A long list is truncated.
    roles: Vec<RoleSummaryV1>,
    promises: Vec<PromiseResultV1>,
    findings: FindingGroupsV1,
    /// What `callboard-accepted.toml` accepts; missing if there is no such file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    acceptances: Option<AcceptancesV1>,
    /// The entry that would accept each open cause; missing if there is none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    offered_entries: Vec<OfferedEntryV1>,
    failures: FailureTableV1,
    #[schemars(default)]
    recoveries: RecoveriesV1,
    connections: ConnectionsV1,
    basis: ReportLimitsV1,
}

impl EstateReportV1 {
    /// Drops bulky data that only the JSON format shows, so that the page renders sooner.
    pub(crate) fn trim_for_page(&mut self) {
        self.failures.drop_repeated_problems();
    }

    /// `describe` reads the estate in its editable form, which is needed only to search for cures.
    /// `acceptances` is `None` for an estate that lies in no folder, such as a shipped example.
    pub(crate) fn from_analysis(
        examined: &EstateAnalysis,
        acceptances: Option<Acceptances>,
        describe: impl FnOnce() -> Option<ClusterDescription>,
        stop: &AtomicBool,
    ) -> EstateReportV1 {
        let EstateAnalysis {
            validation_report: report,
            fault_sweep_result: swept,
            sweep_json: result,
            sweep_summary,
        } = examined;
        let estate = &swept.vocabulary.estate;
        let world = World::new(&Scenario::without_script(estate.clone()));
        let Survival { components: parts, is_complete, is_uncertain } = survival::judge(swept, report, stop);
        let checkup = check_up(swept, report, &parts, describe, stop);
        let review = acceptances.map(|acceptances| Review::new(&checkup, acceptances));
        let excused = review.as_ref().map_or_default(|review| review.accepted_outages(estate));
        let mut recoveries = FaultRecoveries::new(estate, &excused);
        let parts = survival::describe_replays(swept, report, &checkup, &excused, parts, &mut recoveries);
        let mut verdict = describe_caveats(swept, is_complete);
        let roles = roles::reported_roles(estate);
        verdict.extend(statements::build_survival_verdict(estate, &parts));

        let to_do = review.as_ref().map_or(Cow::Borrowed(&checkup), |review| review.to_do(&checkup));
        let accepted = review.as_ref().and_then(|review| checkup::accepted::describe(&checkup, review));
        let mut marked = Cow::Borrowed(report);
        if let Some(review) = review.as_ref().filter(|review| !review.accepts_nothing()) {
            review.mark(&mut marked.to_mut().findings);
        }

        let problems = checkup::describe_problems(&to_do);
        let diagnosis = DiagnosisV1::new(&swept.path, &checkup, &problems, estate, &parts);
        let findings = FindingGroupsV1::from_validation(estate, &marked, &parts);
        let name = super::estate_display_name(estate, &swept.path);
        let heading =
            crate::library::listed_name(&swept.path).map_or_else(|| quoted_name(&name), str::to_owned);
        let own = &checkup.exam.estate;
        let accepted_roles = review.as_ref().map_or_default(|review| review.accepted_outages(own));
        let way_back =
            find_way_back(&checkup.exam, &accepted_roles).filter(|one| way_back::is_worth_stating(own, one));
        let mut answer = diagnosis.to_answer(&heading, &swept.path, &to_do, &problems, way_back.as_ref());
        answer.extend_headline(&checkup::accepted::count_for_headline(&accepted));
        checkup::accepted::add_all(&mut answer, accepted.as_ref());
        let short = (!estate.nodes_without_quorum().is_empty()).then(|| answer.clone());
        let outlook = Outlook::of(estate, &world);
        answer::phrases::headroom::add_to_report(&mut answer, estate, &outlook);
        unknown::list_missing_facts(
            &mut answer,
            &checkup.exam.estate,
            &checkup::deciding_facts(&checkup.exam),
        );
        answer.unknown.extend(collect_unknown_facts(sweep_summary, &parts));
        let data = DataLossRiskV1::from_sweep(swept, is_uncertain, &mut answer);
        let failures = single_failures::list(&checkup.exam, swept, &parts, data.is_uncertain, recoveries);
        answer.table.shown = recovery_table::draw(&checkup.exam, estate, &failures, &outlook);
        let recoveries = RecoveriesV1::new(&checkup.exam, estate, &parts, &failures, &answer.table.shown);
        // No further failure matters until the cluster runs.
        let answer = short.unwrap_or(answer);
        let AnswerV1 { parts: top, unknown, mut advice, .. } = answer.clone().finish().json;
        advice.retain(|one| one.kind == AdviceKindV1::Recovery);

        let mut row =
            Row::of_cluster(estate, &checkup, &diagnosis.problems, &top).with_headroom(estate, &outlook);
        row.urgency = Urgency::of(&to_do);
        row.add_acknowledged(&checkup, stop);
        if let Some(review) = review {
            row.add_accepted(&checkup, review, accepted.clone());
        }

        EstateReportV1 {
            acceptances: accepted,
            offered_entries: row.offered_entries.clone(),
            row,
            parts: top,
            outage_recoveries: advice,
            name,
            path: swept.path.clone(),
            source: SourceV1::of(estate),
            closing_line: answer::phrases::origin::describe_basis(estate, &swept.path),
            windows_server: estate.cluster.windows.name(),
            sql_server: estate.sql_server.map(|release| release.year()),
            node_count: estate.cluster.nodes.len(),
            role_count: roles.len(),
            data,
            first: MostUrgentActionV1::choose_most_urgent(
                estate,
                &diagnosis,
                &findings,
                unknown.first().filter(|_| {
                    diagnosis.problems.undecided.len()
                        > answer::phrases::origin::import_warnings(estate).count()
                }),
                &parts,
            ),
            diagnosis,
            verdict,
            unknown,
            answer,
            drawing: ClusterDrawingV1::from_cluster_state(estate, &world),
            takeover: takeover::rows(&checkup),
            roles: roles
                .iter()
                .take(MAX_LISTED_ROLES)
                .map(|role| RoleSummaryV1::new(estate, &world, *role, &parts))
                .collect(),
            promises: PromiseResultV1::from_sweep(swept, result),
            findings,
            recoveries,
            failures: FailureTableV1::from_components(swept, parts, is_uncertain),
            connections: ConnectionsV1::from_estate(&swept.path, estate),
            basis: ReportLimitsV1::new(swept, result, report),
        }
    }
}

/// Diagnoses the estate. What the sweep has already shown is not simulated again.
fn check_up(
    sweep: &SweepResult,
    report: &Report,
    parts: &[BareComponent<'_>],
    describe: impl FnOnce() -> Option<ClusterDescription>,
    stop: &AtomicBool,
) -> Checkup {
    let SweepResult { vocabulary: faults, settings, found, evidence, .. } = sweep;
    // A sweep does not see the cluster stop unless a role goes down with it.
    let is_proven = |part: &&BareComponent<'_>| {
        part.survives == Survives::Yes && (!part.damage.is_empty() || part.worst_replay().is_some())
    };
    let cases = parts.iter().filter(is_proven).flat_map(|part| &part.cases);
    let survived: Vec<_> = cases.map(|case| case.fault).collect();
    let known = Known {
        survived: &survived,
        swept: Some(Swept { faults, settings, found, evidence }),
        is_quick: false,
    };
    with_proofs(Checkup::new(&faults.estate, &report.findings, known, describe, stop), PLAN_WORDING, stop)
}

/// Returns the caveats that precede the verdict: existing problems, missing facts, and an incomplete search.
fn describe_caveats(swept: &SweepResult, is_complete: bool) -> Vec<VerdictStatementV1> {
    let estate: &Estate = &swept.vocabulary.estate;
    let mut all = Vec::new();
    let problems = checkup::existing_problems::describe_existing_problems(estate);
    if !problems.is_empty() {
        all.push(VerdictStatementV1::new(Survives::No, "Not everything works today", problems));
    }
    if let Some(facts) = unknown::summarize_missing_facts(estate, swept.evidence.decisive_unknown_settings())
    {
        let detail = format!("The result depends on {facts}. What follows assumes Windows defaults.");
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
fn collect_unknown_facts(sweep_answer: &Answer, parts: &[Component<'_>]) -> Vec<Unknown> {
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
    facts.into_iter().cloned().collect()
}
