//! Words the results of a plan's scenarios.

use std::collections::BTreeSet;

use callboard_text::phrases::{to_sentence, truncate_chars};

use super::plan_wide_safety_problem;
use crate::model::{PlanDocument, PlanReason, ReasonParts, WarningWeight, WeightedWarning};
use crate::planner::scenarios::{ScenarioResult, ScenarioRun};

impl ScenarioResult {
    fn to_predicate(self) -> &'static str {
        match self {
            ScenarioResult::Pass => "passes",
            ScenarioResult::Fail => "fails",
            ScenarioResult::Unknown => "has an unknown result",
            ScenarioResult::Error => "cannot run",
            ScenarioResult::NotRun => "was not run",
            ScenarioResult::Untested => "tests nothing",
        }
    }
}

impl ScenarioRun {
    fn describe_results(&self) -> String {
        let too = match self.today {
            today if today != self.result => "",
            ScenarioResult::Error | ScenarioResult::NotRun | ScenarioResult::Untested => " either",
            ScenarioResult::Pass | ScenarioResult::Fail | ScenarioResult::Unknown => " too",
        };
        format!(
            "{} after the change; it {} today{too}",
            self.result.to_predicate(),
            self.today.to_predicate()
        )
    }

    /// Returns the reason against a plan for a scenario that does not pass.
    pub fn to_blocker(&self) -> PlanReason {
        let kind = if self.result == ScenarioResult::Error { "scenario-error" } else { "scenario" };
        let problem = format!("scenario `{}` {}", truncate_chars(&self.title, 160), self.describe_results());
        let text = format!("{} {}.", to_sentence(&problem), self.reasons.join("; "));
        let clauses = [problem].into_iter().chain(self.reasons.iter().cloned()).collect();
        let parts = ReasonParts::Clauses { clauses, repeats_what_if: false };
        PlanReason { parts, ..plan_wide_safety_problem(kind, &[&self.path], text) }
    }

    pub(super) fn to_warnings(&self) -> impl Iterator<Item = WeightedWarning> {
        self.warnings.iter().map(|text| WeightedWarning {
            rule: None,
            weight: WarningWeight::Caution,
            lasts: true,
            reason: plan_wide_safety_problem("scenario-warning", &[&self.path], format!("{text}.")),
        })
    }
}

impl PlanDocument {
    /// Returns a sentence for each scenario, and one for each fact that they did not check.
    pub fn scenario_lines(&self) -> Vec<String> {
        let results = self
            .scenarios
            .iter()
            .map(|one| format!("{} ({}): {}.", one.title, one.path, one.describe_results()));
        let not_checked = BTreeSet::from_iter(self.scenarios.iter().flat_map(|one| &one.not_checked));
        results.chain(not_checked.into_iter().map(|phrase| format!("Not checked: {phrase}."))).collect()
    }
}
