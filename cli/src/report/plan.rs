//! The report of a plan, for a change board.

use schemars::JsonSchema;
use serde::Serialize;

use super::drawing::DrawingV1;
use super::estate::EstateReportV1;
use super::statements::StatementV1;
use crate::answer;
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::plan::{PlanChangeV1, PlanV1, RehearsedStepV1, WarningV1};
use crate::plan::checklist;
use crate::plan::planner::Plan;
use crate::text::phrases::{agree, list};

/// A rehearsed change.
#[derive(Serialize, JsonSchema)]
pub(crate) struct PlanReportV1 {
    /// The plan's file.
    path: String,
    title: String,
    cluster: String,
    /// The answer of `plan`.
    answer: AnswerV1,
    /// The hash to approve; null if the gate is closed or nothing changes.
    hash: Option<String>,
    /// The reasons why the gate is closed; empty if it is open.
    closed_because: Vec<String>,
    /// Each interruption as a sentence.
    outage: Vec<String>,
    /// Accepted harm, and the failures that would cost more during the change than before it.
    risks: Vec<String>,
    /// Warnings about the cluster after the change, and older errors that stay.
    warnings: Vec<String>,
    way_back: Vec<String>,
    /// Work for a person before the first step.
    preparations: Vec<String>,
    /// Work that no step does.
    not_included: Vec<String>,
    steps: Vec<PlanStepV1>,
    before: ClusterStateV1,
    after: ClusterStateV1,
}

#[derive(Serialize, JsonSchema)]
struct PlanStepV1 {
    id: usize,
    title: String,
    /// `script` or `person`.
    who: &'static str,
    /// Whether its effect is known.
    simulated: bool,
    /// The resources that are offline during the step, with their times; null if none is.
    interruption: Option<String>,
    undo: String,
    /// The reason why the undo does not lead back, if it doesn't.
    no_way_back: Option<String>,
    /// The result of each failure that was simulated, and of the undo.
    failures: Vec<String>,
    /// The errors, broken promises and refusals that the cluster has after it, and had not before the plan.
    checks: Vec<String>,
    changes: Vec<SettingChangeV1>,
}

/// One setting. Values that may hold a password are left out.
#[derive(Serialize, JsonSchema)]
struct SettingChangeV1 {
    what: String,
    from: Option<String>,
    to: Option<String>,
}

#[derive(Serialize, JsonSchema)]
struct ClusterStateV1 {
    drawing: DrawingV1,
    /// The answer to "Would we survive?"; empty if the plan changes no setting.
    verdict: Vec<StatementV1>,
}

impl PlanReportV1 {
    /// Builds the report from a stored plan and its new rehearsal. `estates` are the reports of the cluster before and after it.
    pub(crate) fn of(
        path: &str,
        plan: &Plan,
        made: &PlanV1,
        estates: [Option<EstateReportV1>; 2],
    ) -> PlanReportV1 {
        let [before, after] = estates.map(|report| report.map(|report| report.verdict).unwrap_or_default());
        let is_open = made.gate.open;
        let older_errors = made.older_errors.iter().map(|one| format!("Older error {}", one.line()));
        PlanReportV1 {
            path: path.to_owned(),
            title: made.title.clone(),
            cluster: made.lineage.cluster.clone(),
            answer: answer::plan::of(plan, made, &answer::plan::hand_over(path)),
            hash: (is_open && !made.steps.is_empty()).then(|| made.hash.clone()),
            closed_because: made.gate.texts().filter(|_| !is_open).cloned().collect(),
            outage: made.interruption_lines(),
            risks: risks(plan, made),
            warnings: made.warnings.iter().map(WarningV1::line).chain(older_errors).collect(),
            way_back: checklist::undo_notes(made),
            preparations: made.preparations.clone(),
            not_included: made.not_included.clone(),
            steps: made.steps.iter().map(PlanStepV1::of).collect(),
            before: ClusterStateV1 {
                drawing: DrawingV1::of(plan.start.estate(), plan.start.simulation().world()),
                verdict: before,
            },
            after: ClusterStateV1 {
                drawing: DrawingV1::of(plan.end.estate(), plan.end.simulation().world()),
                verdict: after,
            },
        }
    }

    /// The answer of `plan` without its table of steps.
    pub(super) fn answer(&self) -> AnswerV1 {
        AnswerV1 { table: TableV1::default(), ..self.answer.clone() }
    }
}

fn risks(plan: &Plan, made: &PlanV1) -> Vec<String> {
    let accepted = made
        .override_line()
        .into_iter()
        .chain(made.gate.objections.iter().filter(|_| made.gate.open).cloned());
    let mut risks: Vec<String> = accepted.chain(answer::plan::risk_sentences(plan)).collect();
    let before_last = made.steps.split_last().map_or(&[][..], |(_, earlier)| earlier);
    let unfinished: Vec<String> =
        before_last.iter().filter(|step| !step.checks.is_empty()).map(|step| step.id.to_string()).collect();
    if !unfinished.is_empty() {
        risks.push(format!(
            "After {} {} the setup is worse than before the change. Do not stop there: go on, or undo.",
            agree(unfinished.len(), "step", "steps"),
            list(unfinished, "and")
        ));
    }
    risks.extend(made.not_simulated_line());
    risks.push("A command or a node can fail during a step. Each step below says what follows.".to_owned());
    risks
}

impl PlanStepV1 {
    fn of(step: &RehearsedStepV1) -> PlanStepV1 {
        let change = |change: &PlanChangeV1| {
            let value =
                |value: &String| if change.sensitive { "not shown".to_owned() } else { value.clone() };
            SettingChangeV1 {
                what: change.what.clone(),
                from: change.from.as_ref().map(value),
                to: change.to.as_ref().map(value),
            }
        };
        PlanStepV1 {
            id: step.id,
            title: step.title.clone(),
            who: step.who,
            simulated: step.simulated,
            interruption: (!step.interrupts.is_empty()).then(|| step.interruption.clone()),
            undo: step.undo.clone(),
            no_way_back: step.no_way_back.clone(),
            failures: step.failures.clone(),
            checks: step.checks.clone(),
            changes: step.changes.iter().map(change).collect(),
        }
    }
}
