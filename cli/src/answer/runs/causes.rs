//! Says of a scenario that does not pass what was expected, what happened, and why.

use callboard_sim::judge::Judgement;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::{HarmKind, RunEffects};
use callboard_sim::world::World;
use callboard_validator::finding::{Finding, Report, Severity};

use super::describe_run;
use crate::analysis::outcome::{Outcome, Relocation, ScenarioImpact, SimulationResult};
use crate::analysis::recovery::WaysOut;
use crate::answer::phrases::wording::spell_out_states;
use crate::answer::simulation::harms::describe_harm;
use crate::json::parts::LabelV1;

/// One unmet expectation.
pub(crate) struct Failure {
    /// The file and line, the expectation and the result.
    pub(crate) text: String,
    pub(crate) cause: Option<String>,
    /// Whether the cause is a missing fact.
    pub(super) is_undecided: bool,
}

/// Describes each unmet expectation. Those about the run come before those about findings.
pub(crate) fn describe_failures(outcome: &Outcome) -> Vec<Failure> {
    let condition = match &outcome.context.relocation {
        Some(Relocation::Failed(placement)) => format!(", starting with {placement}"),
        Some(Relocation::Passed(_) | Relocation::Impossible { .. }) | None => String::new(),
    };
    let describe = |(number, judgement): (usize, Judgement)| {
        let line = outcome.line_of_expectation(number).map_or(String::new(), |line| format!(":{line}"));
        let expected = describe_expectation(&judgement);
        let found = judgement.observed_state();
        Failure {
            text: spell_out_states(&format!(
                "{}{line} expects {expected}; found{condition}: {found}",
                outcome.path
            )),
            cause: outcome.context.causes.get(&number).cloned(),
            is_undecided: outcome.context.undecided.contains(&number),
        }
    };
    let mut numbered = Vec::from_iter(outcome.judgements().into_iter().enumerate());
    numbered.rotate_left(outcome.on_findings.len());
    let mut failures = Vec::from_iter(numbered.into_iter().filter(|(_, one)| !one.held).map(describe));
    failures.sort_by_key(|failure| failure.is_undecided);
    failures
}

/// Returns the advice for a test that was written before its role moved to the target of its first step.
pub(crate) fn advise_on_reached_target(outcome: &Outcome) -> Option<&'static str> {
    let SimulationResult::Played(simulated) = &outcome.course else { return None };
    let scenario = &simulated.rehearsal.scenario;
    let (role, to) = match scenario.script.first()?.action {
        Action::Move { group, to } => (group, to?),
        Action::Failover { availability_group, to, .. } => {
            (scenario.estate.resources[availability_group].group, to?)
        }
        _ => return None,
    };
    (!outcome.passed() && simulated.impact.as_ref()?.outcome.before.groups[role].owner == to)
        .then_some("remove `to` from the step, so that it tests a failover from any node")
}

/// Returns the first reason why a scenario does not pass.
pub(crate) fn first_failure(outcome: &Outcome) -> Failure {
    describe_failures(outcome).into_iter().next().unwrap_or_else(|| Failure {
        text: format!("{}: the cluster keeps changing state", outcome.path),
        cause: None,
        is_undecided: true,
    })
}

fn describe_expectation(judgement: &Judgement) -> String {
    match judgement.key_and_expectation() {
        Some(("final", state)) => format!("that {state} at the end"),
        Some(("by" | "downtime", state)) => format!("that {state}"),
        Some(("never", state)) => format!("that at no time {state}"),
        Some(("client", answer)) => format!("that client {answer}"),
        Some(("works", name)) => format!("that {name} works at the end"),
        Some(("verdict", word)) => format!("that `what-if` answers {word}"),
        Some(("hit-roles", placement)) => format!("to run with {placement} too (`hit-roles`)"),
        Some(("validate", "no error that is not expected")) => {
            "no errors beyond those under `tolerate`".to_owned()
        }
        Some(("validate", "no warning that is not expected")) => {
            "no warnings beyond those under `tolerate`".to_owned()
        }
        _ => format!("`{}`", judgement.text),
    }
}

/// Describes a finding with its file and line.
pub(crate) fn describe_finding(report: &Report, finding: &Finding) -> String {
    let place = finding.place.map(|place| {
        format!("{}:{}: ", report.sources.get(place.source).name, report.sources.position(place).line)
    });
    format!("{}{} ({})", place.unwrap_or_default(), finding.message, finding.code)
}

/// Says why a scenario cannot be simulated.
pub(crate) fn describe_load_error(path: &str, report: &Report) -> String {
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    match errors.min_by_key(|finding| !finding.code.starts_with("SYN")) {
        Some(error) if error.place.is_some_and(|place| report.sources.get(place.source).name == path) => {
            describe_finding(report, error)
        }
        Some(error) => format!("{path}: {}", describe_finding(report, error)),
        None => format!("{path} has errors and can't be simulated"),
    }
}

/// Returns the clause for a harm, and for that of `role` if several roles have it.
pub(crate) fn describe_harm_to(
    role: Option<GroupId>,
    estate: &Estate,
    world: &World,
    effects: &RunEffects,
    kind: HarmKind,
) -> Option<String> {
    let own = role.map(|role| describe_harm(estate, world, &effects.for_role(estate, role), kind));
    let mut clauses =
        own.filter(|own| !own.is_empty()).unwrap_or_else(|| describe_harm(estate, world, effects, kind));
    // The expectation has already said that the role stays down.
    if role.is_some() && kind == HarmKind::RoleOffline {
        return clauses.pop();
    }
    (!clauses.is_empty()).then(|| clauses.join(": "))
}

/// The parts of the answer about a run that a suite or a plan repeats.
pub(crate) struct RunSummary {
    pub(crate) cause: Option<String>,
    /// The reason why the verdict is unknown.
    pub(crate) doubt: Option<String>,
    pub(crate) not_checked: Vec<String>,
}

impl RunSummary {
    pub(crate) fn of(outcome: &Outcome, impact: &ScenarioImpact) -> RunSummary {
        let answer =
            describe_run(outcome, impact, &WaysOut { recovery: None, proven_workarounds: Vec::new() });
        let first =
            |labels: &[LabelV1]| labels.iter().find_map(|label| answer.clauses(*label).next()).cloned();
        let fact = answer.deciding_fact().map(|fact| format!("not known: {}", fact.to_phrase()));
        let outage =
            first(&[LabelV1::Outage]).filter(|_| !impact.assessment.effects.interrupted_roles.is_empty());
        RunSummary {
            cause: first(&[LabelV1::Cause, LabelV1::Problem]).or(outage),
            doubt: fact.or_else(|| first(&[LabelV1::Caution])),
            not_checked: answer.clauses(LabelV1::NotChecked).cloned().collect(),
        }
    }
}
