//! The report of a change plan, for the board that approves the change.

use callboard_plan::document::purpose::describe_cure;
use callboard_plan::file::{SettingChangeV1, SqlActionV1};
use callboard_plan::model::{PlanDocument, PlanReason, ScriptStep, WarningWeight, WeightedWarning};
use callboard_plan::planner::Plan;
use callboard_plan::script::script_checksum;
use callboard_plan::summary::{Action, ChangeSummary, StepSummary, changed_values};
use callboard_text::line::{GROUP, Line};
use callboard_validator::change::{Key, LiveCluster};
use schemars::JsonSchema;
use serde::Serialize;

use super::diagnosis::DiagnosisV1;
use super::drawing::ClusterDrawingV1;
use super::estate::EstateReportV1;
use super::source::SourceV1;
use super::statements::VerdictStatementV1;
use crate::answer::checkup::DescribedProblems;
use crate::answer::plan::Remaining;
use crate::answer::{self, FinishedAnswer};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::availability::DataLossV1;
use crate::json::checkup::ProblemsV1;
use crate::json::parts::BlockV1;

/// The report of a change plan whose steps have been simulated.
#[derive(Serialize, JsonSchema)]
pub(crate) struct PlanReportV1 {
    /// The path of the plan file.
    path: String,
    title: String,
    cluster: String,
    /// When and where the facts of the current estate were read; null if it does not say.
    source: Option<SourceV1>,
    /// The short answer that `callboard plan` gives.
    #[schemars(with = "AnswerV1")]
    answer: FinishedAnswer,
    /// The hash by which the plan is approved; null if the plan is blocked or changes nothing.
    hash: Option<String>,
    /// The SHA-256 of the unsigned `apply.ps1` that this version writes; null if `hash` is.
    #[schemars(default)]
    script_sha256: Option<String>,
    /// What the change is for, as sentences.
    #[schemars(default)]
    purpose: Vec<String>,
    /// The rights that the script needs, as sentences.
    #[schemars(default)]
    rights: Vec<String>,
    /// The reasons why the safety checks block the plan; empty if they do not.
    closed_because: Vec<String>,
    /// The mistakes that a plan of `--change fix` cures, each as a sentence.
    #[schemars(default)]
    cures: Vec<String>,
    /// The warnings about what stops working or is lost without any further failure. They are in none of the
    /// other lists.
    #[schemars(default)]
    harms: Vec<String>,
    /// How long the whole plan takes, as a sentence.
    #[schemars(default)]
    time: String,
    /// What a failure costs each availability group that the plan concerns, today and afterwards.
    #[schemars(default)]
    protection: Vec<String>,
    /// The service interruptions that the plan causes, each as a sentence.
    outage: Vec<String>,
    /// The plan's harmful effects that the user accepted, and the failures that would do more harm during the
    /// change than before it.
    risks: Vec<String>,
    /// Warnings about the cluster after the change, and existing errors that the change does not fix.
    warnings: Vec<String>,
    /// The result of each scenario of the plan, as a sentence.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    scenarios: Vec<String>,
    way_back: Vec<String>,
    /// Manual work that must be done before the first step of the plan.
    preparations: Vec<String>,
    /// Work that belongs to the change, but that no step of the plan does.
    not_included: Vec<String>,
    steps: Vec<PlanStepV1>,
    /// The steps as the page shows them: like steps for several availability groups are one.
    #[schemars(default)]
    shown_steps: Vec<PlanStepV1>,
    /// What each failover means for committed data, as sentences.
    #[schemars(default)]
    data_loss: Vec<String>,
    before: ClusterStateV1,
    after: ClusterStateV1,
}

#[derive(Serialize, JsonSchema)]
struct PlanStepV1 {
    id: usize,
    /// The number as it is shown, such as `7` or `7-36`.
    #[schemars(default)]
    number: String,
    title: String,
    /// The one who carries out the step: `script` or `person`.
    who: &'static str,
    /// How the step is run and, unless any node will do, on which servers.
    #[schemars(default)]
    execution: String,
    /// The waits and checks in SQL Server that precede the step, each as a sentence.
    #[schemars(default)]
    waits_before: Vec<String>,
    /// The waits and checks in SQL Server that complete the step, each as a sentence.
    #[schemars(default)]
    waits_after: Vec<String>,
    /// Whether the effect of the step was simulated.
    simulated: bool,
    /// The resources that are offline during the step, with their times; null if none is.
    interruption: Option<String>,
    undo: String,
    /// The reason why undoing the step does not restore the earlier state; null if it does.
    no_way_back: Option<String>,
    /// The result of each failure that was simulated during the step, and of undoing the step.
    failures: Vec<String>,
    /// The errors, broken promises and refused clients that the cluster has after this step, but not before
    /// the plan.
    checks: Vec<String>,
    changes: Vec<SettingChangeV1>,
    /// The PowerShell of the step, as a person would type it. A command that may hold a password is left out.
    #[schemars(default)]
    commands: Vec<String>,
    /// The T-SQL of the step, with the instance on which each statement runs.
    #[schemars(default)]
    statements: Vec<SqlActionV1>,
    /// Whether nothing can be taken back once the step is made.
    #[schemars(default)]
    point_of_no_return: bool,
    /// In `shown_steps`: each change with its values and its command.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    actions: Vec<StepActionV1>,
    /// The same for the rollback.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    rollback_actions: Vec<StepActionV1>,
}

/// One change of a step, or of its rollback, and the way to make it.
#[derive(Serialize, JsonSchema)]
struct StepActionV1 {
    /// Each setting with its old and its new value.
    values: Vec<String>,
    /// What a person does, or must know about the statements.
    task: Option<String>,
    /// The PowerShell, as a person would type it.
    command: Option<String>,
    statements: Vec<SqlActionV1>,
}

impl From<Action> for StepActionV1 {
    fn from(Action { values, task, command, statements, .. }: Action) -> StepActionV1 {
        StepActionV1 { values, task, command, statements }
    }
}

#[derive(Serialize, JsonSchema)]
struct ClusterStateV1 {
    drawing: ClusterDrawingV1,
    /// The statements that answer "Would we survive?"; empty if the plan changes no setting.
    verdict: Vec<VerdictStatementV1>,
    /// What `report` says of this cluster, without cures; null if the plan changes no setting.
    #[schemars(default)]
    diagnosis: Option<DiagnosisV1>,
}

impl ClusterStateV1 {
    fn new(cluster: &LiveCluster, report: Option<EstateReportV1>) -> ClusterStateV1 {
        let drawing = ClusterDrawingV1::from_cluster_state(cluster.estate(), cluster.simulation().world());
        match report {
            Some(report) => {
                ClusterStateV1 { drawing, verdict: report.verdict, diagnosis: Some(report.diagnosis) }
            }
            None => ClusterStateV1 { drawing, verdict: Vec::new(), diagnosis: None },
        }
    }
}

impl PlanReportV1 {
    /// Builds the report from a stored plan and a new simulation of its steps. `estates` holds the reports of
    /// the cluster before and after the plan.
    pub(crate) fn new(
        path: &str,
        plan: &Plan,
        document: &PlanDocument,
        cures: Option<&DescribedProblems>,
        remaining: Option<&Remaining>,
        estates: [Option<EstateReportV1>; 2],
    ) -> PlanReportV1 {
        let [before, after] = estates;
        let is_open = document.gate.open;
        let has_script = is_open && !document.steps.is_empty();
        let summary = ChangeSummary::of(document);
        let older_errors =
            document.older_errors.iter().map(|error| format!("Existing error {}", error.to_line()));
        let answer = answer::plan::plan_answer(
            plan,
            document,
            cures,
            remaining,
            answer::plan::PlanPlace::File(path),
            answer::plan::Hints::default(),
        );
        PlanReportV1 {
            path: path.to_owned(),
            title: document.title.clone(),
            cluster: match &document.lineage.cluster {
                name if name.is_empty() => plan
                    .initial_cluster
                    .description()
                    .text_value("", Key::EstateName)
                    .unwrap_or_default()
                    .to_owned(),
                name => name.clone(),
            },
            source: SourceV1::of(plan.initial_cluster.estate()),
            data_loss: document.groups.fold(answer.data_loss.iter().map(describe_data_loss)),
            answer,
            shown_steps: summary.steps.into_iter().map(PlanStepV1::shown).collect(),
            hash: has_script.then(|| document.hash.clone()),
            script_sha256: has_script.then(|| script_checksum(document)),
            purpose: summary.purpose.to_vec(),
            rights: summary.rights,
            closed_because: document.gate.reasons().filter(|_| !is_open).map(PlanReason::text).collect(),
            cures: (document.origin.problems.iter().flat_map(ProblemsV1::planned))
                .map(describe_cure)
                .collect(),
            outage: summary.downtime,
            harms: warnings(document, |one| one.weight == WarningWeight::Harm).collect(),
            time: summary.duration,
            protection: document.groups.fold(answer::plan::protection::protection_lines(plan)),
            risks: describe_risks(document, summary.unsafe_stops),
            warnings: warnings(document, |one| one.lasts && one.weight != WarningWeight::Harm)
                .chain(older_errors)
                .collect(),
            scenarios: document.scenario_lines(),
            way_back: summary.rollback,
            preparations: document.preparations.clone(),
            not_included: summary.follow_ups,
            steps: document.steps.iter().map(PlanStepV1::new).collect(),
            before: ClusterStateV1::new(&plan.initial_cluster, before),
            after: ClusterStateV1::new(&plan.final_cluster, after),
        }
    }

    /// Returns the short answer of `callboard plan` without its table of steps.
    pub(super) fn short_answer(&self) -> FinishedAnswer {
        let mut answer = self.answer.clone();
        answer.json.table = TableV1::default();
        answer.json.parts.blocks.retain(|block| matches!(block, BlockV1::Lines { .. }));
        answer
    }
}

fn warnings(document: &PlanDocument, filter: fn(&WeightedWarning) -> bool) -> impl Iterator<Item = String> {
    let chosen = document.warnings_by_weight().into_iter().filter(|one| filter(one));
    document.groups.fold(chosen.map(WeightedWarning::to_line)).into_iter()
}

fn describe_data_loss(failover: &DataLossV1) -> Line {
    let effect = match failover.loss {
        "none" => "loses no committed data",
        "possible" => "can lose committed data",
        _ => "may lose data; that is unknown",
    };
    Line::sentence(&failover.role, format!("The failover of {GROUP} to {} {effect}.", failover.to))
}

fn describe_risks(document: &PlanDocument, unsafe_stops: Option<String>) -> Vec<String> {
    let accepted = document
        .safety_override_notice()
        .into_iter()
        .chain(document.gate.objections.iter().filter(|_| document.gate.open).map(PlanReason::text));
    let passing = warnings(document, |one| !one.lasts && one.weight != WarningWeight::Harm);
    let mut risks: Vec<String> = accepted.chain(passing).chain(document.held_log.clone()).collect();
    risks.extend(document.canceled_packages.clone());
    risks.extend(unsafe_stops);
    risks.extend(document.unsimulated_steps_sentence());
    risks.push("A command or a node can fail during a step. Each step says what happens then.".to_owned());
    risks
}

impl PlanStepV1 {
    fn shown(summary: StepSummary<'_>) -> PlanStepV1 {
        let StepSummary { shown, actions, rollback, rollback_actions } = summary;
        let mut step = PlanStepV1 {
            number: shown.number(),
            title: shown.title().to_owned(),
            execution: shown.execution(),
            waits_before: shown
                .sentences(|step| step.requires.iter().filter_map(|one| one.ask.clone()).collect()),
            waits_after: shown
                .sentences(|step| step.results.iter().filter_map(|one| one.ask.clone()).collect()),
            failures: shown.failures(),
            checks: shown.first().lasting_problems().cloned().collect(),
            changes: changed_values(shown),
            undo: rollback,
            actions: actions.into_iter().map(StepActionV1::from).collect(),
            rollback_actions: rollback_actions.into_iter().map(StepActionV1::from).collect(),
            ..PlanStepV1::new(shown.first())
        };
        if shown.series().is_some() {
            step.interruption = step.interruption.map(|_| shown.interruption());
            step.statements = shown.blocks(false);
        }
        step
    }

    fn new(step: &ScriptStep) -> PlanStepV1 {
        PlanStepV1 {
            id: step.id,
            number: step.id.to_string(),
            title: step.title.clone(),
            who: step.who,
            execution: step.describe_execution(),
            waits_before: step.waits_before(),
            waits_after: step.waits_after(),
            simulated: step.simulated,
            interruption: (!step.interrupts.is_empty()).then(|| step.interruption.clone()),
            undo: step.undo.clone(),
            no_way_back: step.no_way_back.clone(),
            failures: step.failures.clone(),
            checks: step.checks.clone(),
            changes: step.changes.iter().flat_map(|change| change.values.clone()).collect(),
            commands: (step.changes.iter().filter(|change| !change.is_secret))
                .filter_map(|change| change.by_hand.as_ref()?.command.clone())
                .collect(),
            statements: step
                .changes
                .iter()
                .flat_map(|change| &change.by_hand)
                .flat_map(|one| one.statements.clone())
                .collect(),
            point_of_no_return: step.point_of_no_return,
            actions: Vec::new(),
            rollback_actions: Vec::new(),
        }
    }
}
