//! Chooses the most urgent action that a report recommends.

use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::survival::ComponentKind;
use callboard_validator::finding::Severity;
use schemars::JsonSchema;
use serde::Serialize;

use super::findings::{FindingGroupV1, FindingGroupsV1};
use super::survival::{Component, first_recovery_advice};
use crate::answer::actions;

/// The most urgent action that the report recommends.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "FirstActionV1")]
pub(super) struct MostUrgentActionV1 {
    /// The purpose of the action, in words that need no knowledge of clusters.
    goal: String,
    /// The problem that the action solves, if a validation rule found it.
    problem: Option<String>,
    action: String,
}

impl MostUrgentActionV1 {
    /// Chooses the most urgent action. In order of priority, it addresses an error, a missing fact that
    /// decides the verdict, a warning whose harm a simulation shows, a server whose loss needs manual
    /// recovery, any other warning, or any other failure that needs manual recovery.
    pub(super) fn choose_most_urgent(
        estate: &Estate,
        findings: &FindingGroupsV1,
        deciding_fact: Option<&String>,
        parts: &[Component<'_>],
    ) -> Option<MostUrgentActionV1> {
        let finding = |fits: fn(&FindingGroupV1) -> bool| {
            findings
                .groups
                .iter()
                .filter(|group| group.is_urgent && fits(group))
                .find_map(MostUrgentActionV1::from_finding)
        };
        let failure = |fits: fn(ComponentKind) -> bool| {
            parts
                .iter()
                .filter(|part| fits(part.kind))
                .find_map(|part| MostUrgentActionV1::from_failure(estate, part))
        };
        finding(|group| group.level == Severity::Error)
            .or_else(|| deciding_fact.map(|fact| MostUrgentActionV1::from_missing_fact(fact)))
            .or_else(|| finding(|group| group.related_failure.is_some()))
            .or_else(|| failure(|kind| kind == ComponentKind::Server))
            .or_else(|| finding(|_| true))
            .or_else(|| failure(|_| true))
    }

    fn from_finding(group: &FindingGroupV1) -> Option<MostUrgentActionV1> {
        let goal = match &group.related_failure {
            Some(failure) => format!("Fix the setup of {}: it breaks if {}.", failure.victim, failure.fault),
            None if group.level == Severity::Error => "Fix an error in the setup.".to_owned(),
            None => "Decide about a warning on the setup.".to_owned(),
        };
        Some(MostUrgentActionV1 {
            goal,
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

    /// Returns the goal, the problem and the action as lines of text.
    pub(super) fn to_lines(&self) -> Vec<String> {
        [&self.goal].into_iter().chain(&self.problem).chain([&self.action]).cloned().collect()
    }
}
