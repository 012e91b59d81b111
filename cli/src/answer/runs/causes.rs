//! Says of a scenario that does not pass what was expected, what happened, and why.

use callboard_diagnosis::recovery::WaysOut;
use callboard_sim::judge::{Judgement, describe_state};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::{
    ImpactCheck, StateExpectation, TimeConstraint, TimedExpectation, Workload,
};
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::expectations::Downtime;
use callboard_sim::verdict::{HarmKind, RunEffects, Verdict};
use callboard_sim::world::World;
use callboard_text::count_with_noun;
use callboard_validator::finding::{Finding, Report, Severity};

use super::describe_run;
use crate::answer::phrases::wording::spell_out_states;
use crate::answer::simulation::harms::describe_harm;
use crate::json::parts::LabelV1;
use crate::scenarios::outcome::{
    Expected, LostListener, Outcome, Relocation, ScenarioImpact, SimulatedScenario, SimulationResult,
};

/// One unmet expectation.
pub(crate) struct Failure<'a> {
    /// The file and line, the expectation and the result.
    pub(crate) text: String,
    pub(crate) cause: Option<String>,
    /// Whether the cause is a missing fact.
    pub(super) is_undecided: bool,
    /// Its finding, if the cluster fails every test that does not tolerate that.
    pub(super) finding: Option<&'a Finding>,
    /// The place and the word of an expected verdict, as a clause that can follow the harm of the run.
    pub(super) expected_verdict: Option<String>,
    /// Whether it says of a resource what another failure says of the whole role.
    pub(super) repeats_role: bool,
}

/// Describes each unmet expectation. Those about the run come before those about findings.
pub(crate) fn describe_failures(outcome: &Outcome) -> Vec<Failure<'_>> {
    let condition = match &outcome.context.relocation {
        Some(Relocation::MovedBack(placement)) => format!(", starting with {placement}"),
        Some(Relocation::Present(_)) => ", with the roles on their new nodes".to_owned(),
        Some(Relocation::Impossible { .. }) | None => String::new(),
    };
    let of_whole_roles = find_repeats_of_roles(outcome);
    let mut numbered = Vec::from_iter(outcome.results().into_iter().enumerate());
    numbered.rotate_left(outcome.on_findings.len());

    let mut failures = Vec::new();
    for (number, (expected, judgement)) in numbered.into_iter().filter(|(_, (_, one))| !one.held) {
        let line = outcome.line_of_expectation(number).map_or(String::new(), |line| format!(":{line}"));
        let place = format!("{}{line}", outcome.path);
        let finding = expected.unexpected_finding();
        let text = match finding {
            Some(Finding { severity, message, code, .. }) => {
                format!("{} does not tolerate this {}: {message} ({code})", outcome.path, severity.name())
            }
            None => format!("{} ({place})", describe_miss(outcome, expected, &judgement, &condition)),
        };
        let expected_verdict = match expected {
            Expected::Impact(ImpactCheck::Verdict { is_yes }) if condition.is_empty() => {
                Some(format!("the test expects the verdict {} ({place})", yes_or_no(*is_yes)))
            }
            _ => None,
        };
        failures.push(Failure {
            text,
            finding,
            expected_verdict,
            repeats_role: of_whole_roles.contains(&number),
            cause: outcome.context.causes.get(&number).cloned(),
            is_undecided: outcome.context.undecided.contains(&number),
        });
    }
    failures.sort_by_key(|failure| failure.is_undecided);
    failures
}

fn yes_or_no(is_yes: bool) -> &'static str {
    if is_yes { "yes" } else { "no" }
}

/// Returns the numbers of the expectations that a resource misses in the same way as its role.
fn find_repeats_of_roles(outcome: &Outcome) -> Vec<usize> {
    let SimulationResult::Played(simulated) = &outcome.course else { return Vec::new() };
    let unmet = &outcome.context.missed_downtimes;

    let repeats = unmet.iter().filter(|missed| {
        let role = Workload::Role(missed.of.role(&simulated.rehearsal.scenario.estate));
        missed.of != role && unmet.iter().any(|other| other.of == role && other.downtime == missed.downtime)
    });
    repeats.map(|missed| missed.number).collect()
}

/// Says what should have happened, and what did. `condition` names the run, and begins with a comma.
fn describe_miss(
    outcome: &Outcome,
    expected: Expected<'_>,
    judgement: &Judgement,
    condition: &str,
) -> String {
    let found = &judgement.detail;
    let quoted = |wanted: String| format!("the test expects {wanted}; found{condition}: {found}");
    let SimulationResult::Played(simulated) = &outcome.course else {
        return quoted(format!("`{}`", judgement.text));
    };
    let estate = &simulated.rehearsal.scenario.estate;

    let clause = match expected {
        Expected::Impact(ImpactCheck::Verdict { is_yes }) => {
            format!(
                "`what-if` should answer {}, but answers {}",
                yes_or_no(*is_yes),
                found_verdict(simulated, judgement)
            )
        }
        Expected::Impact(ImpactCheck::Downtime { of, at_most: Some(limit) }) => {
            format!("{} should be back within {}, but {found}", of.name(estate), limit.human_readable())
        }
        Expected::Final(state) => format!(
            "{} should be {} at the end, but is {}",
            state.subject.name(estate),
            spell_out_states(&state.written_state),
            final_state(simulated, state)
        ),
        Expected::Steps => found.clone(),
        Expected::Listener(LostListener { name, role, .. }) => {
            format!("the test expects that {role} keeps its listener {name}, but {found}")
        }
        _ => return quoted(describe_expectation(estate, expected, judgement)),
    };
    clause + condition
}

fn found_verdict<'a>(simulated: &SimulatedScenario, judgement: &'a Judgement) -> &'a str {
    let is_unknown = simulated.impact.as_ref().is_some_and(|one| one.assessment.verdict == Verdict::Unknown);
    if is_unknown { "unknown" } else { &judgement.detail }
}

fn final_state(simulated: &SimulatedScenario, expected: &StateExpectation) -> String {
    let end = &simulated.run.last;
    describe_state(simulated.rehearsal.scenario.estate_version(end.estate), end, expected.subject)
}

/// Returns the advice for a test that fails because of where its roles run.
pub(crate) fn advise_on_placement(outcome: &Outcome) -> Option<&'static str> {
    match outcome.context.relocation {
        Some(Relocation::Impossible { .. }) => {
            return Some(
                "let the role run on that node again, or name its new node in the step and in `hit-roles`",
            );
        }
        Some(Relocation::Present(_)) => return None,
        Some(Relocation::MovedBack(_)) | None => {}
    }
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
pub(crate) fn first_failure(outcome: &Outcome) -> Failure<'_> {
    describe_failures(outcome).into_iter().next().unwrap_or_else(|| Failure {
        text: format!("{}: the cluster keeps changing state", outcome.path),
        cause: None,
        is_undecided: true,
        finding: None,
        expected_verdict: None,
        repeats_role: false,
    })
}

/// Says what happened in a scenario that fails, for line 1. `harm` is line 1 of `what-if`, if that says no.
pub(super) fn describe_event(outcome: &Outcome, harm: Option<String>) -> Option<String> {
    if let Some(Relocation::Impossible { placement, .. }) = &outcome.context.relocation {
        return Some(format!("the test can no longer start with {placement}"));
    }
    if outcome.context.event.is_some() {
        return outcome.context.event.clone();
    }

    let results = outcome.results();
    let (of_findings, of_run) = results.split_at(outcome.on_findings.len());
    let Some(at) = of_run.iter().position(|(_, one)| !one.held) else {
        return describe_unmet_finding(of_findings);
    };
    let SimulationResult::Played(simulated) = &outcome.course else {
        return Some("Windows would reject this cluster".to_owned());
    };

    let estate = &simulated.rehearsal.scenario.estate;
    let (expected, judgement) = &of_run[at];
    let found = &judgement.detail;
    Some(match *expected {
        Expected::Impact(ImpactCheck::Verdict { .. }) => {
            return Some(match outcome.context.causes.get(&(of_findings.len() + at)) {
                Some(cause) => harm.unwrap_or_else(|| cause.clone()),
                None => format!("`what-if` answers {}", found_verdict(simulated, judgement)),
            });
        }
        Expected::Final(state) => {
            format!("{} is {} at the end", state.subject.name(estate), final_state(simulated, state))
        }
        Expected::Never(state) => format!("{}, {found}", describe_expected_state(estate, state)),
        Expected::By(timed) => format!("it does not happen that {}", describe_timed_state(estate, timed)),
        Expected::Promise => format!("a recovery objective is {found}"),
        Expected::DataLoss => format!("the data loss is {found}"),
        Expected::Steps => "a step is not carried out".to_owned(),
        Expected::Listener(_) => "a listener no longer works".to_owned(),
        _ => format!("expected {}, but found {found}", describe_expectation(estate, *expected, judgement)),
    })
}

fn describe_unmet_finding(results: &[(Expected<'_>, Judgement)]) -> Option<String> {
    let (unmet, _) = results.iter().find(|(_, one)| !one.held)?;
    let count = results.iter().filter_map(|(expected, _)| expected.unexpected_finding()).count();
    Some(match unmet.unexpected_finding() {
        Some(finding) if finding.is_about_scenario() => "the test has a mistake".to_owned(),
        Some(finding) => format!("validation finds {}", count_with_noun(count, finding.severity.name())),
        None => "an expected finding is missing".to_owned(),
    })
}

pub(crate) fn describe_downtime(name: &str, downtime: Downtime, limit: Option<Millis>) -> String {
    match downtime {
        Downtime::Ends(time) => {
            let limit = limit.map(|limit| format!(", longer than {}", limit.human_readable()));
            format!("{name} is down for {}{}", time.human_readable(), limit.unwrap_or_default())
        }
        Downtime::FromStart => format!("{name} does not work even before the first step"),
        Downtime::Lasting(HarmKind::RoleOffline) => format!("{name} stays down"),
        Downtime::Lasting(_) => format!("{name} is Online, but not working"),
    }
}

/// Words an expectation so that it can follow "expects".
fn describe_expectation(estate: &Estate, expected: Expected<'_>, judgement: &Judgement) -> String {
    match expected {
        Expected::By(timed) => format!("that {}", describe_timed_state(estate, timed)),
        Expected::Never(state) => format!("that at no time {}", describe_expected_state(estate, state)),
        Expected::Impact(ImpactCheck::Downtime { of, at_most: None }) => {
            format!("that {} works at the end", of.name(estate))
        }
        Expected::Placement(placement) => format!("to run with {placement}, as when it was written"),
        _ => format!("`{}`", judgement.text),
    }
}

fn describe_expected_state(estate: &Estate, expected: &StateExpectation) -> String {
    format!("{} is {}", expected.subject.name(estate), spell_out_states(&expected.written_state))
}

fn describe_timed_state(estate: &Estate, timed: &TimedExpectation) -> String {
    let state = describe_expected_state(estate, &timed.what);
    match timed.when {
        TimeConstraint::At(at) => format!("{state} at {at}"),
        TimeConstraint::Within(limit) => format!("{state} within {limit}"),
        TimeConstraint::Between(from, to) => format!("{state} between {from} and {to}"),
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
