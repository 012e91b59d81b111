//! Says of a scenario that does not pass what was expected, what happened, and why.

use callboard_diagnosis::recovery::WaysOut;
use callboard_sim::judge::Judgement;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::{ImpactCheck, Workload};
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::expectations::Downtime;
use callboard_sim::verdict::{HarmKind, RunEffects};
use callboard_sim::world::World;
use callboard_text::count_with_noun;
use callboard_validator::finding::{Finding, Report, Severity};

use super::describe_run;
use crate::answer::phrases::wording::spell_out_states;
use crate::answer::simulation::harms::describe_harm;
use crate::json::parts::LabelV1;
use crate::scenarios::outcome::{Outcome, Relocation, ScenarioImpact, SimulationResult};

/// One unmet expectation.
pub(crate) struct Failure {
    /// The file and line, the expectation and the result.
    pub(crate) text: String,
    pub(crate) cause: Option<String>,
    /// Whether the cause is a missing fact.
    pub(super) is_undecided: bool,
    /// The position of its finding in the report, if the cluster fails every test that does not tolerate it.
    pub(super) finding: Option<usize>,
    /// The place and the word of an expected verdict, as a clause that can follow the harm of the run.
    pub(super) expected_verdict: Option<String>,
    /// Whether it says of a resource what another failure says of the whole role.
    pub(super) repeats_role: bool,
}

/// Returns whether a result is that of a finding which the scenario does not mention. Nobody wrote that expectation.
pub(super) fn is_unexpected_finding(judgement: &Judgement) -> bool {
    matches!(
        judgement.key_and_expectation(),
        Some(("validate", "no error that is not expected" | "no warning that is not expected"))
    )
}

/// Describes each unmet expectation. Those about the run come before those about findings.
pub(crate) fn describe_failures(outcome: &Outcome) -> Vec<Failure> {
    let condition = match &outcome.context.relocation {
        Some(Relocation::MovedBack(placement)) => format!(", starting with {placement}"),
        Some(Relocation::Present(_)) => ", with the roles on their new nodes".to_owned(),
        Some(Relocation::Impossible { .. }) | None => String::new(),
    };
    let of_whole_roles = find_repeats_of_roles(outcome);
    let describe = |(number, judgement): (usize, Judgement)| {
        let line = outcome.line_of_expectation(number).map_or(String::new(), |line| format!(":{line}"));
        let finding = find_unexpected(&outcome.report, &judgement);
        let text = match finding.map(|at| &outcome.report.findings[at]) {
            Some(finding) => format!(
                "{} does not tolerate this {}: {} ({})",
                outcome.path,
                finding.severity.name(),
                finding.message,
                finding.code
            ),
            None => format!(
                "{} ({}{line})",
                spell_out_states(&describe_miss(&judgement, &condition)),
                outcome.path
            ),
        };
        let verdict =
            judgement.key_and_expectation().filter(|(key, _)| *key == "verdict" && condition.is_empty());
        Failure {
            text,
            finding,
            expected_verdict: verdict
                .map(|(_, word)| format!("the test expects the verdict {word} ({}{line})", outcome.path)),
            repeats_role: of_whole_roles.contains(&number),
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

/// Returns the numbers of the expectations that a resource misses in the same way as its role.
fn find_repeats_of_roles(outcome: &Outcome) -> Vec<usize> {
    let SimulationResult::Played(simulated) = &outcome.course else { return Vec::new() };
    let Scenario { estate, expect, .. } = &simulated.rehearsal.scenario;
    let judgements = outcome.judgements();

    let of_run = judgements.iter().enumerate().skip(outcome.on_findings.len()).zip(&expect.impact);
    let unmet = Vec::from_iter(of_run.filter_map(|((number, judgement), expected)| match expected.check {
        ImpactCheck::Downtime { of, .. } => {
            (!judgement.held).then(|| (number, of, judgement.observed_state()))
        }
        ImpactCheck::Access(_) | ImpactCheck::Verdict { .. } => None,
    }));

    let repeats = unmet.iter().filter(|(_, of, found)| {
        let role = Workload::Role(of.role(estate));
        *of != role && unmet.iter().any(|(_, other, same)| *other == role && same == found)
    });
    repeats.map(|(number, ..)| *number).collect()
}

fn find_unexpected(report: &Report, judgement: &Judgement) -> Option<usize> {
    let is_meant = |finding: &Finding| judgement.detail == format!("{}: {}", finding.code, finding.message);
    is_unexpected_finding(judgement).then(|| report.findings.iter().position(is_meant))?
}

/// Says what should have happened, and what did. `condition` names the run, and begins with a comma.
fn describe_miss(judgement: &Judgement, condition: &str) -> String {
    let found = judgement.observed_state();
    let wanted = match judgement.key_and_expectation() {
        Some(("verdict", word)) => {
            let found = found.strip_prefix("the result is ").unwrap_or(found);
            Some((format!("`what-if` should answer {word}"), format!("answers {found}")))
        }
        Some(("downtime", state)) => state.rsplit_once(" is down for at most ").map(|(name, limit)| {
            let found = found.strip_prefix("it ").map_or_else(|| format!("is {found}"), str::to_owned);
            (format!("{name} should be back within {limit}"), found)
        }),
        Some(("final", state)) => state
            .rsplit_once(" is ")
            .map(|(name, state)| (format!("{name} should be {state} at the end"), format!("is {found}"))),
        Some(("script", _)) => return format!("{found}{condition}"),
        Some(("listener", state)) => Some((format!("the test expects that {state}"), found.to_owned())),
        Some(_) | None => None,
    };

    match wanted {
        Some((wanted, found)) => format!("{wanted}, but {found}{condition}"),
        None => format!("the test expects {}; found{condition}: {found}", describe_expectation(judgement)),
    }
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
pub(crate) fn first_failure(outcome: &Outcome) -> Failure {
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
    outcome.context.event.clone().or_else(|| {
        let judgements = outcome.judgements();
        let (of_findings, of_run) = judgements.split_at(outcome.on_findings.len());
        let Some(at) = of_run.iter().position(|one| !one.held) else {
            let unmet = of_findings.iter().find(|one| !one.held)?;
            let unexpected = of_findings.iter().filter(|one| is_unexpected_finding(one)).count();
            let event = match find_unexpected(&outcome.report, unmet).map(|at| &outcome.report.findings[at]) {
                Some(finding) if finding.is_about_scenario() => "the test has a mistake".to_owned(),
                Some(finding) => {
                    format!("validation finds {}", count_with_noun(unexpected, finding.severity.name()))
                }
                None => "an expected finding is missing".to_owned(),
            };
            return Some(event);
        };
        let found = of_run[at].observed_state();
        let cause = outcome.context.causes.get(&(of_findings.len() + at));
        let SimulationResult::Played(simulated) = &outcome.course else {
            return Some("Windows would reject this cluster".to_owned());
        };
        let Scenario { estate, expect, .. } = &simulated.rehearsal.scenario;
        if let Some(state) = at.checked_sub(expect.impact.len()).and_then(|at| expect.last.get(at)) {
            return Some(spell_out_states(&format!("{} is {found} at the end", state.subject.name(estate))));
        }
        Some(match (of_run[at].key_and_expectation(), cause) {
            (Some(("verdict", _)), Some(cause)) => harm.unwrap_or_else(|| cause.clone()),
            (Some(("verdict", _)), None) => format!("`what-if` answers {found}"),
            (Some(("never", state)), _) => spell_out_states(&format!("{state}, {found}")),
            (Some(("by", state)), _) => spell_out_states(&format!("it does not happen that {state}")),
            (Some(("promise", _)), _) => spell_out_states(&format!("a recovery objective is {found}")),
            (Some(("data-loss", _)), _) => format!("the data loss is {found}"),
            (Some(("script", _)), _) => "a step is not carried out".to_owned(),
            (Some(("listener", _)), _) => "a listener no longer works".to_owned(),
            _ => spell_out_states(&format!(
                "expected {}, but found {found}",
                describe_expectation(&of_run[at])
            )),
        })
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

fn describe_expectation(judgement: &Judgement) -> String {
    match judgement.key_and_expectation() {
        Some(("final", state)) => format!("that {state} at the end"),
        Some(("by" | "downtime", state)) => format!("that {state}"),
        Some(("never", state)) => format!("that at no time {state}"),
        Some(("client", answer)) => format!("that client {answer}"),
        Some(("works", name)) => format!("that {name} works at the end"),
        Some(("verdict", word)) => format!("that `what-if` answers {word}"),
        Some(("hit-roles", placement)) => format!("to run with {placement}, as when it was written"),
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
