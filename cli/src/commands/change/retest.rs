//! Runs the scenarios of a stored plan on a fresh export, and decides whether they stop the plan.
//!
//! The rule: a scenario stops the plan if it ends worse than at approval. Once the change has begun, it holds back
//! only the steps that interrupt a role. For example, "lose N1" fails after N2 was patched. The failover to N2 must
//! wait, but N2 may still be resumed.

use callboard_plan::model::PlanDocument;
use callboard_plan::planner::scenarios::ScenarioRun;
use callboard_plan::stops::{StopCause, held_steps, restores_failover};
use callboard_validator::change::ClusterDescription;

use super::evidence::advise_harmless_steps;
use super::stored::LoadedPlan;
use crate::answer::Statement;
use crate::answer::phrases::plan_reasons::{state_reason, summarize_scenarios};
use crate::json::parts::LabelV1;
use crate::scenarios::guard;

/// What the progress file or the command line says about the run of a plan.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RunState {
    Unrecorded,
    Begun,
    /// Neither scenarios nor a lack of evidence can stop this run, for example because it is a rollback.
    Unguarded,
}

/// The result of running a plan's scenarios again.
pub(super) struct Retest {
    pub(super) stops_plan: bool,
    /// The reasons for a refusal.
    pub(super) problems: Vec<Statement>,
    /// The results, for a plan that may run.
    pub(super) remarks: Vec<Statement>,
}

impl LoadedPlan {
    /// Returns whether the change has started. `done` is the number of steps that the export shows as done. For a fix
    /// plan, that number proves no start, because people also make repairs by hand.
    pub(super) fn has_begun(&self, done: usize) -> bool {
        self.run_state != RunState::Unrecorded || done > 0 && !self.rehearsed_plan.is_fix
    }

    /// Runs the plan's scenarios again. `ends` holds today's cluster, and that cluster after the remaining steps.
    /// `done` is the number of steps that are already done.
    pub(super) fn test_again(&self, done: usize, ends: Option<&[ClusterDescription; 2]>) -> Retest {
        if self.run_state == RunState::Unguarded {
            return Retest { stops_plan: false, problems: Vec::new(), remarks: Vec::new() };
        }

        let PlanDocument { steps, origin, scenarios: approved, .. } = &self.document;
        let results = ends.map(|[start, end]| guard::run_all(&origin.scenarios, approved, start, Some(end)));
        let results = results.unwrap_or_default();
        let worse = results.iter().zip(approved).filter(|(now, then)| guard::is_worse(now, then));
        let worse = Vec::from_iter(worse.map(|(now, _)| now.to_blocker()));

        let state = |label| Vec::from_iter(worse.iter().map(|one| state_reason(label, one)));
        let mut retest = Retest {
            // Results are missing if the remaining steps could not be simulated.
            stops_plan: !worse.is_empty() || results.len() != approved.len(),
            problems: state(LabelV1::Problem),
            remarks: state_scenarios(&results),
        };

        if !worse.is_empty() && self.has_begun(done) && done < steps.len() {
            let held = held_steps(&self.rehearsed_plan, &self.document, StopCause::Unproved);
            match held.iter().copied().find(|step| *step > done) {
                None => {
                    retest.stops_plan = false;
                    retest.problems = state(LabelV1::Warning);
                    retest.remarks.push(Statement::new(
                        LabelV1::Note,
                        "the change has begun, and the remaining steps only finish it",
                    ));
                }
                Some(step) if step > done + 1 => retest.problems.push(advise_harmless_steps(step, &held)),
                Some(_) => {}
            }
        }
        retest
    }

    /// Tells a user who stops before `step` to turn automatic failover on again, and names the steps that do so.
    pub(super) fn describe_way_out(&self, step: usize) -> Option<Statement> {
        let later = (1..).zip(&self.rehearsed_plan.steps).skip(step);
        let restoring = later.filter(|(_, one)| one.step.changes.iter().any(restores_failover));
        let numbers: Vec<usize> = restoring.map(|(number, _)| number).collect();
        let steps = self.document.steps_where(|one| numbers.contains(&one.id))?;
        Some(Statement::to_do(format!(
            "if you end the change here, turn automatic failover on as checklist.md describes for {steps}"
        )))
    }
}

/// Words the results of the scenarios, followed by their warnings.
pub(super) fn state_scenarios(results: &[ScenarioRun]) -> Vec<Statement> {
    let warnings = results.iter().flat_map(|one| &one.warnings);
    let warnings = warnings.map(|text| Statement::verbatim(LabelV1::Warning, text));
    summarize_scenarios(results).into_iter().chain(warnings).collect()
}
