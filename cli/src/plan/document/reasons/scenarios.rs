//! Words the results of a plan's scenarios.

use std::collections::BTreeSet;

use super::plan_wide_safety_problem;
use crate::plan::file::{
    PlanScenarioV1, PlanV1, PlanWarningV1, SafetyCheckProblemV1, ScenarioResultV1, WarningWeight,
};
use crate::text::phrases::{to_sentence, truncate_chars};

impl ScenarioResultV1 {
    fn to_predicate(self) -> &'static str {
        match self {
            ScenarioResultV1::Pass => "passes",
            ScenarioResultV1::Fail => "fails",
            ScenarioResultV1::Unknown => "has an unknown result",
            ScenarioResultV1::Error => "cannot run",
            ScenarioResultV1::NotRun => "was not run",
            ScenarioResultV1::Untested => "tests nothing",
        }
    }
}

impl PlanScenarioV1 {
    fn describe_results(&self) -> String {
        let too = match self.today {
            today if today != self.result => "",
            ScenarioResultV1::Error | ScenarioResultV1::NotRun | ScenarioResultV1::Untested => " either",
            ScenarioResultV1::Pass | ScenarioResultV1::Fail | ScenarioResultV1::Unknown => " too",
        };
        format!(
            "{} after the change; it {} today{too}",
            self.result.to_predicate(),
            self.today.to_predicate()
        )
    }

    /// Returns the reason against a plan for a scenario that does not pass.
    pub(crate) fn to_blocker(&self) -> SafetyCheckProblemV1 {
        let kind = if self.result == ScenarioResultV1::Error { "scenario-error" } else { "scenario" };
        let problem = format!("scenario `{}` {}", truncate_chars(&self.title, 160), self.describe_results());
        let text = format!("{} {}.", to_sentence(&problem), self.reasons.join("; "));
        let clauses = [problem].into_iter().chain(self.reasons.iter().cloned()).collect();
        SafetyCheckProblemV1 { clauses, ..plan_wide_safety_problem(kind, &[&self.path], text) }
    }

    pub(super) fn to_warnings(&self) -> impl Iterator<Item = PlanWarningV1> {
        self.warnings.iter().map(|text| PlanWarningV1 {
            rule: None,
            weight: WarningWeight::Caution,
            lasts: true,
            reason: plan_wide_safety_problem("scenario-warning", &[&self.path], format!("{text}.")),
        })
    }
}

impl PlanV1 {
    /// Returns a sentence for each scenario, and one for each fact that they did not check.
    pub(crate) fn scenario_lines(&self) -> Vec<String> {
        let results = self
            .scenarios
            .iter()
            .map(|one| format!("{} ({}): {}.", one.title, one.path, one.describe_results()));
        let not_checked = BTreeSet::from_iter(self.scenarios.iter().flat_map(|one| &one.not_checked));
        results.chain(not_checked.into_iter().map(|phrase| format!("Not checked: {phrase}."))).collect()
    }
}
