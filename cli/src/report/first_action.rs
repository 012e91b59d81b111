//! Chooses the most urgent action that a report recommends.

use callboard_sim::model::estate::Estate;
use callboard_text::phrases::to_sentence;
use schemars::JsonSchema;
use serde::Serialize;

use super::diagnosis::DiagnosisV1;
use super::findings::{FindingGroupV1, FindingGroupsV1};
use super::survival::{Component, first_recovery_advice};
use crate::answer::phrases::actions;
use crate::json::checkup::{ProblemV1, ProblemsV1};

/// The most urgent action that the report recommends.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "FirstActionV1")]
pub(super) struct MostUrgentActionV1 {
    /// The purpose of the action, in words that need no knowledge of clusters.
    goal: String,
    /// The problem that the action solves, unless it is a missing fact or a limit of the design.
    problem: Option<String>,
    action: String,
}

impl MostUrgentActionV1 {
    /// Chooses the most urgent action. In order of priority, it addresses what is broken now, a mistake, a
    /// missing fact that decides the verdict, a warning, or a failure that needs manual recovery.
    pub(super) fn choose_most_urgent(
        estate: &Estate,
        diagnosis: &DiagnosisV1,
        findings: &FindingGroupsV1,
        deciding_fact: Option<&String>,
        parts: &[Component<'_>],
    ) -> Option<MostUrgentActionV1> {
        let ProblemsV1 { broken_now, mistakes, .. } = &diagnosis.problems;
        // Without a mistake, the harm that a warning predicts is a limit of the design.
        let mut warnings =
            findings.groups.iter().filter(|group| group.is_urgent && group.related_failure.is_none());
        (broken_now.first().map(|one| MostUrgentActionV1::from_problem("Repair what is broken now.", one)))
            .or_else(|| Some(MostUrgentActionV1::from_problem("Fix the setup.", mistakes.first()?)))
            .or_else(|| deciding_fact.map(|fact| MostUrgentActionV1::from_missing_fact(fact)))
            .or_else(|| warnings.find_map(MostUrgentActionV1::from_warning))
            .or_else(|| parts.iter().find_map(|part| MostUrgentActionV1::from_failure(estate, part)))
    }

    fn from_problem(goal: &str, problem: &ProblemV1) -> MostUrgentActionV1 {
        MostUrgentActionV1 {
            goal: goal.to_owned(),
            problem: Some(to_sentence(&problem.text)),
            action: problem.advice.clone(),
        }
    }

    fn from_warning(group: &FindingGroupV1) -> Option<MostUrgentActionV1> {
        Some(MostUrgentActionV1 {
            goal: "Decide about a warning on the setup.".to_owned(),
            problem: Some(group.findings[0].message.clone()),
            action: group.fix.clone()?,
        })
    }

    fn from_missing_fact(fact: &str) -> MostUrgentActionV1 {
        MostUrgentActionV1 {
            goal: "Get the missing facts, and make this report again.".to_owned(),
            problem: None,
            action: format!("Begin with this one: {fact}"),
        }
    }

    fn from_failure(estate: &Estate, part: &Component<'_>) -> Option<MostUrgentActionV1> {
        Some(MostUrgentActionV1 {
            goal: format!("Agree who acts if {}.", actions::describe_action(estate, part.cases[0].fault)),
            problem: None,
            action: format!(
                "The cluster does not recover from that by itself. {}",
                first_recovery_advice(part)?
            ),
        })
    }
}
