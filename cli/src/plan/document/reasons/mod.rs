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
use crate::text::like_groups::Groups;
use crate::text::line::{LIKEWISE, Line};
use callboard_sim::model::version::WindowsVersion;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use super::{Objectives, Wording};
use crate::json::parts::CommandV1;
use crate::plan::file::{
    PlanSafetyGateV1, PlanScenarioV1, PlanWarningV1, SafetyCheckProblemV1, ScenarioResultV1, WarningWeight,
};
use crate::plan::planner::cloud::PortUse;
use crate::plan::planner::gate::SafetyGate;
use crate::plan::planner::rehearsal::failures::FailureEvent;
use crate::text::phrases::to_sentence;

pub(super) fn safety_gate_to_json(
    gate: &SafetyGate,
    overridden: Option<String>,
    objectives: &Objectives,
    wording: Wording,
) -> PlanSafetyGateV1 {
    let unread: Vec<SafetyCheckProblemV1> =
        gate.settings_with_unknown_value.iter().map(describe_unread_setting).collect();
    let mut obstacles: Vec<SafetyCheckProblemV1> =
        gate.hard_blockers.iter().map(|one| describe_hard_blocker(one, wording)).collect();
    let mut objections: Vec<SafetyCheckProblemV1> =
        describe_overridable_blockers(&gate.overridable_blockers, objectives, wording);
    // The user's own tests come first, because an answer has room for only a few reasons.
    for scenario in gate.scenarios.iter().rev() {
        match scenario.result {
            ScenarioResultV1::Fail | ScenarioResultV1::Unknown => objections.insert(0, scenario.to_blocker()),
            ScenarioResultV1::Error => obstacles.insert(0, scenario.to_blocker()),
            ScenarioResultV1::Pass | ScenarioResultV1::Untested | ScenarioResultV1::NotRun => {}
        }
    }
    let texts = |reasons: &[SafetyCheckProblemV1]| reasons.iter().map(|reason| reason.text.clone()).collect();
    PlanSafetyGateV1 {
        open: gate.allows_plan_to_run(overridden.is_some()),
        unread: texts(&unread),
        obstacles: texts(&obstacles),
        objections: texts(&objections),
        reasons: [unread, obstacles, objections].into_iter().flatten().collect(),
        overridden,
    }
}

pub(super) fn warnings_to_json(gate: &SafetyGate, objectives: &Objectives) -> Vec<PlanWarningV1> {
    let warning = |weight, lasts, reason| PlanWarningV1 { rule: None, weight, lasts, reason };
    let doubts =
        gate.uncertainties.iter().map(|one| warning(WarningWeight::Doubt, false, describe_uncertainty(one)));
    let cautions = gate
        .warnings
        .iter()
        .map(|one| warning(warning_weight(one), lasts(one), describe_plan_warning(one, objectives)));
    let of_scenarios = gate.scenarios.iter().flat_map(PlanScenarioV1::to_warnings);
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

pub(super) fn finding_to_warning(finding: &Finding) -> PlanWarningV1 {
    PlanWarningV1 {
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
) -> SafetyCheckProblemV1 {
    let line: Line = text.into();
    SafetyCheckProblemV1 {
        kind,
        step: None,
        objects: objects.iter().map(|name| (*name).clone()).collect(),
        text: line.to_string(),
        line: line.has_object().then_some(line),
        instruction: None,
        clauses: Vec::new(),
        repeats_what_if: false,
        gaps: None,
        start_flaw: None,
        is_reduced_redundancy: false,
    }
}

impl SafetyCheckProblemV1 {
    pub(crate) fn to_line(&self) -> Line {
        self.line.clone().unwrap_or_else(|| self.text.clone().into())
    }

    /// Returns the reasons as people are shown them: once for all groups of which they say the same.
    pub(crate) fn fold(all: &[SafetyCheckProblemV1], groups: &Groups) -> Vec<SafetyCheckProblemV1> {
        let folded = groups.fold_with_positions(&Vec::from_iter(all.iter().map(Self::to_line)));
        folded
            .into_iter()
            .map(|(at, text)| SafetyCheckProblemV1 { text, line: None, ..all[at].clone() })
            .collect()
    }

    /// Ends the text with a command, which an answer shows on a line of its own.
    fn with_command(self, command: CommandV1) -> SafetyCheckProblemV1 {
        let text = format!("{}: {}", self.text, command.text);
        SafetyCheckProblemV1 { text, instruction: Some((self.text, command)), ..self }
    }
}

pub(super) fn safety_problem_at_step(
    step: usize,
    kind: &'static str,
    objects: &[&String],
    text: impl Into<Line>,
) -> SafetyCheckProblemV1 {
    SafetyCheckProblemV1 { step: Some(step), ..plan_wide_safety_problem(kind, objects, text) }
}

fn windows_release_name(version: WindowsVersion) -> &'static str {
    WindowsVersion::ALL.iter().find(|(one, _)| *one == version).map_or("", |(_, name)| name)
}
