//! Turns the results of a plan's safety checks (the gate) into sentences.

mod blockers;
mod edits;
pub(super) mod readers;
mod scenarios;
mod uncertainties;
mod violations;
mod warnings;

use self::blockers::{describe_hard_blocker, describe_overridable_blockers, describe_unread_setting};
use self::uncertainties::describe_uncertainty;
use self::warnings::{describe_plan_warning, lasts, warning_weight};
use callboard_sim::model::version::WindowsVersion;
use callboard_text::line::{LIKEWISE, Line};
use callboard_text::phrases::to_sentence;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use super::{Objectives, Wording};
use crate::model::{PlanReason, ReasonParts, SafetyChecks, WarningWeight, WeightedWarning};
use crate::planner::cloud::PortUse;
use crate::planner::gate::SafetyGate;
use crate::planner::rehearsal::failures::FailureEvent;
use crate::planner::scenarios::{ScenarioResult, ScenarioRun};

pub(super) fn describe_gate(
    gate: &SafetyGate,
    overridden: Option<String>,
    objectives: &Objectives,
    wording: Wording,
) -> SafetyChecks {
    let unread: Vec<PlanReason> =
        gate.settings_with_unknown_value.iter().map(describe_unread_setting).collect();
    let mut obstacles: Vec<PlanReason> =
        gate.hard_blockers.iter().map(|one| describe_hard_blocker(one, wording)).collect();
    let mut objections: Vec<PlanReason> =
        describe_overridable_blockers(&gate.overridable_blockers, objectives, wording);
    // The user's own tests come first, because an answer has room for only a few reasons.
    for scenario in gate.scenarios.iter().rev() {
        match scenario.result {
            ScenarioResult::Fail | ScenarioResult::Unknown => objections.insert(0, scenario.to_blocker()),
            ScenarioResult::Error => obstacles.insert(0, scenario.to_blocker()),
            ScenarioResult::Pass | ScenarioResult::Untested | ScenarioResult::NotRun => {}
        }
    }
    SafetyChecks {
        open: gate.allows_plan_to_run(overridden.is_some()),
        unread,
        obstacles,
        objections,
        overridden,
    }
}

pub(super) fn describe_warnings(gate: &SafetyGate, objectives: &Objectives) -> Vec<WeightedWarning> {
    let warning = |weight, lasts, reason| WeightedWarning { rule: None, weight, lasts, reason };
    let doubts =
        gate.uncertainties.iter().map(|one| warning(WarningWeight::Doubt, false, describe_uncertainty(one)));
    let cautions = gate
        .warnings
        .iter()
        .map(|one| warning(warning_weight(one), lasts(one), describe_plan_warning(one, objectives)));
    let of_scenarios = gate.scenarios.iter().flat_map(ScenarioRun::to_warnings);
    doubts
        .chain(of_scenarios)
        .chain(cautions)
        .chain(readers::warnings(gate))
        .chain(gate.non_blocking_findings.iter().map(finding_to_warning))
        .collect()
}

fn describe_port_use(port_use: PortUse) -> &'static str {
    match port_use {
        PortUse::Listener => "a listener",
        PortUse::DistributedName => "a distributed network name",
        PortUse::Probe => "the probe of a load balancer",
        PortUse::Endpoint => "the endpoint of a replica",
        PortUse::DefaultInstance => "SQL Server, unless it has another port,",
    }
}

fn finding_weight(finding: &Finding) -> WarningWeight {
    use Implication::{BreaksFailover, NoFailoverTarget, QuorumLoss, UnsimulatedFailure};
    let is_risk = [BreaksFailover, NoFailoverTarget, QuorumLoss, UnsimulatedFailure]
        .into_iter()
        .any(|one| finding.implies(one));
    match finding.severity {
        Severity::Info => WarningWeight::Note,
        _ if is_risk => WarningWeight::LastingRisk,
        _ => WarningWeight::Caution,
    }
}

pub(super) fn finding_to_warning(finding: &Finding) -> WeightedWarning {
    WeightedWarning {
        rule: Some(finding.code),
        weight: finding_weight(finding),
        lasts: true,
        reason: plan_wide_safety_problem(
            "finding",
            &[&finding.object],
            Line::of_finding(
                finding,
                to_sentence(&format!("{}{LIKEWISE}", finding.message.trim_end_matches('.'))),
            ),
        ),
    }
}

pub(super) fn describe_failure_event(event: &FailureEvent) -> String {
    match event {
        FailureEvent::CommandFails => "the command fails".to_owned(),
        FailureEvent::ResourceKeepsFailing(resource) => format!("{resource} keeps failing"),
        FailureEvent::NodeLost(node) => format!("{node} is lost"),
    }
}

pub(super) fn plan_wide_safety_problem(
    kind: &'static str,
    objects: &[&String],
    text: impl Into<Line>,
) -> PlanReason {
    PlanReason {
        kind,
        step: None,
        objects: objects.iter().map(|name| (*name).clone()).collect(),
        line: text.into(),
        parts: ReasonParts::Whole,
        unread_key: None,
    }
}

impl PlanReason {
    /// Ends the text with the command that writes the replica query.
    fn with_replica_query(self) -> PlanReason {
        self.with_command("callboard import --query -o replicas.sql".to_owned(), true)
    }

    /// Ends the text with a command, which an answer shows on a line of its own.
    fn with_command(self, command: String, is_callboard: bool) -> PlanReason {
        let lead = self.text();
        let line = format!("{lead}: {command}").into();
        PlanReason { line, parts: ReasonParts::Instruction { lead, command, is_callboard }, ..self }
    }
}

pub(super) fn safety_problem_at_step(
    step: usize,
    kind: &'static str,
    objects: &[&String],
    text: impl Into<Line>,
) -> PlanReason {
    PlanReason { step: Some(step), ..plan_wide_safety_problem(kind, objects, text) }
}

fn windows_release_name(version: WindowsVersion) -> &'static str {
    WindowsVersion::ALL.iter().find(|(one, _)| *one == version).map_or("", |(_, name)| name)
}
