//! Converts a plan to `plan/1`.

use callboard_text::line::Line;

use super::{PlanDocument, PlanReason, SafetyChecks, ScriptCondition, ScriptStep, WeightedWarning};
use crate::file::{
    PlanSafetyGateV1, PlanScenarioV1, PlanV1, PlanWarningV1, PowerShellEngineV1, SafetyCheckProblemV1,
    ScriptConditionV1, SimulatedPlanStepV1,
};
use crate::planner::scenarios::ScenarioRun;

impl PlanDocument {
    /// Returns what the plan file stores, and what its hash covers.
    pub fn to_file(&self) -> PlanV1 {
        PlanV1 {
            schema: "plan/1",
            version: env!("CARGO_PKG_VERSION"),
            hash: self.hash.clone(),
            answer_hash: self.answer_hash.clone(),
            title: self.title.clone(),
            lineage: self.lineage.clone(),
            engine: PowerShellEngineV1 { name: "windows-powershell", at_least: "4.0" },
            gate: gate(&self.gate),
            interruptions: self
                .interruptions
                .iter()
                .map(|interruption| interruption.stored.clone())
                .collect(),
            warnings: self.warnings.iter().map(warning).collect(),
            older_errors: self.older_errors.iter().map(warning).collect(),
            other_orders: self.other_orders.clone(),
            preparations: self.preparations.clone(),
            not_included: [self.follow_ups.clone(), self.left_out.to_lines()].concat(),
            left_out: self.left_out.clone(),
            phases: self.phases.clone(),
            now: "No step is done.".to_owned(),
            not_on: self.not_on.clone(),
            needs: self.needs.iter().map(condition).collect(),
            steps: self.steps.iter().map(step).collect(),
            proofs: self.proofs.iter().map(condition).collect(),
            undo_proofs: self.undo_proofs.iter().map(condition).collect(),
            sql: self.sql.clone(),
            scenarios: self.scenarios.iter().map(scenario).collect(),
            origin: self.origin.clone(),
        }
    }
}

fn gate(checks: &SafetyChecks) -> PlanSafetyGateV1 {
    PlanSafetyGateV1 {
        open: checks.open,
        unread: checks.unread.iter().map(PlanReason::text).collect(),
        obstacles: checks.obstacles.iter().map(PlanReason::text).collect(),
        objections: checks.objections.iter().map(PlanReason::text).collect(),
        reasons: checks.reasons().map(reason).collect(),
        overridden: checks.overridden.clone(),
    }
}

fn reason(reason: &PlanReason) -> SafetyCheckProblemV1 {
    SafetyCheckProblemV1 {
        kind: reason.kind,
        step: reason.step,
        objects: reason.objects.clone(),
        text: reason.text(),
    }
}

fn warning(warning: &WeightedWarning) -> PlanWarningV1 {
    PlanWarningV1 { rule: warning.rule, reason: reason(&warning.reason) }
}

fn step(step: &ScriptStep) -> SimulatedPlanStepV1 {
    SimulatedPlanStepV1 {
        outline: step.stored.clone(),
        requires: step.requires.iter().map(condition).collect(),
        undo_requires: step.undo_requires.iter().map(condition).collect(),
        results: step.results.iter().map(condition).collect(),
        changes: step.changes.iter().map(|change| change.stored.clone()).collect(),
    }
}

fn condition(condition: &ScriptCondition) -> ScriptConditionV1 {
    ScriptConditionV1 {
        what: condition.what.to_string(),
        is: condition.is.clone(),
        read: condition.read.clone(),
        only_at_start: condition.only_at_start,
        ask: condition.ask.as_ref().map(Line::to_string),
    }
}

fn scenario(run: &ScenarioRun) -> PlanScenarioV1 {
    let ScenarioRun { path, title, result, today, reasons, warnings, not_checked, .. } = run.clone();
    PlanScenarioV1 { path, title, result, today, reasons, warnings, not_checked }
}
