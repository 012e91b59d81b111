//! Runs the scenarios of a stored plan on a fresh export, and decides whether they stop it.

use callboard_validator::change::ClusterDescription;

use super::stored::LoadedPlan;
use crate::answer::Statement;
use crate::answer::phrases::plan_reasons::summarize_scenarios;
use crate::json::parts::LabelV1;
use crate::json::plan::{PlanScenarioV1, PlanV1};
use crate::scenarios::guard;

pub(super) struct Retest {
    pub(super) stops_plan: bool,
    /// The reasons for a refusal.
    pub(super) problems: Vec<Statement>,
    /// The results, for a plan that may run.
    pub(super) remarks: Vec<Statement>,
}

impl LoadedPlan {
    /// `ends` has today's cluster before and after the steps that follow the first `done`.
    pub(super) fn test_again(&self, _done: usize, ends: Option<&[ClusterDescription; 2]>) -> Retest {
        let PlanV1 { origin, scenarios: approved, .. } = &self.regenerated_json;
        let results = ends.map(|[start, end]| guard::run_all(&origin.scenarios, start, Some(end)));
        let results = results.unwrap_or_default();
        let worse = results.iter().zip(approved).filter(|(now, then)| guard::is_worse(now, then));
        let problems = Vec::from_iter(worse.map(|(now, _)| now.to_blocker().to_statement(LabelV1::Problem)));
        // Without a result for each, the steps were not completed.
        let stops_plan = !problems.is_empty() || results.len() != approved.len();
        Retest { stops_plan, problems, remarks: state_scenarios(&results) }
    }
}

pub(super) fn state_scenarios(results: &[PlanScenarioV1]) -> Vec<Statement> {
    let warnings = results.iter().flat_map(|one| &one.warnings);
    let warnings = warnings.map(|text| Statement::verbatim(LabelV1::Warning, text));
    summarize_scenarios(results).into_iter().chain(warnings).collect()
}
