//! The labelled lines of a problem: what is wrong, why, and its fix.

use super::MAX_LISTED;
use crate::answer::line::restyle;
use crate::answer::{Answer, Headline, Priority};
use crate::json::checkup::{ProblemV1, ProblemsV1, RemedyV1, StatusV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};

/// Returns the verdict on a cluster, without its clause.
pub(crate) fn headline(status: StatusV1) -> Headline {
    match status {
        StatusV1::BrokenNow => Headline::new(ToneV1::Bad, "BROKEN NOW"),
        StatusV1::Mistakes => Headline::new(ToneV1::Bad, "FIX NEEDED"),
        StatusV1::Unknown => Headline::new(ToneV1::Unknown, "UNKNOWN"),
        StatusV1::NothingToFix => Headline::new(ToneV1::Good, "NOTHING TO FIX"),
    }
}

/// Shows the first things that are broken and the first mistakes, each with its cause and its fix.
pub(crate) fn show_problems(answer: &mut Answer, problems: &ProblemsV1) {
    show_each(answer, &problems.broken_now, |one| in_full("broken now: ", one));
    show_each(answer, &problems.mistakes, |one| in_full("", one));
    propose_first_fix(answer, problems.broken_now.iter().chain(&problems.mistakes));
}

/// Shows the problems beside the findings of `validate`, which have the causes and fixes of some.
pub(in crate::answer) fn show_beside_findings(answer: &mut Answer, problems: &ProblemsV1) {
    let beside = |lead, one: &ProblemV1| match (&one.findings[..], &one.faults[..]) {
        ([], _) => in_full(lead, one),
        (_, []) => Vec::new(),
        _ => vec![problem(lead, one)],
    };
    show_each(answer, &problems.broken_now, |one| beside("broken now: ", one));
    show_each(answer, &problems.mistakes, |one| beside("", one));
    propose_first_fix(answer, problems.broken_now.iter().chain(&problems.mistakes));
}

/// Shows problems as the causes of a harm that the answer has already named.
pub(in crate::answer) fn show_as_causes<'a>(
    answer: &mut Answer,
    problems: impl IntoIterator<Item = &'a ProblemV1>,
) {
    // A problem that only repeats the harm explains nothing.
    let explains = |one: &&ProblemV1| one.faults.is_empty() || one.cause.is_some() || one.result.is_some();
    let problems = Vec::from_iter(problems.into_iter().filter(explains));
    show_each(answer, problems.iter().copied(), |one| {
        let cause = match &one.cause {
            Some(cause) if !one.faults.is_empty() => cause,
            _ => &one.text,
        };
        [LineV1::new(LabelV1::Cause, cause)].into_iter().chain(remedy(one)).collect()
    });
    propose_first_fix(answer, problems);
}

/// Shows the mistakes that a plan cures, and the problems that it leaves.
pub(super) fn show_cures(answer: &mut Answer, problems: &ProblemsV1) {
    let (cured, open): (Vec<_>, Vec<_>) =
        problems.mistakes.iter().partition(|one| one.remedy == RemedyV1::Change);
    show_each(answer, cured, |one| {
        [LineV1::new(LabelV1::Cures, &one.summary)].into_iter().chain(remedy(one)).collect()
    });
    show_each(answer, &problems.broken_now, |one| in_full("broken now: ", one));
    show_each(answer, open.iter().copied(), |one| in_full("left to you: ", one));
    propose_first_fix(answer, problems.broken_now.iter().chain(open));
}

/// Shows problems without their fixes. `lead` says when they are there.
pub(in crate::answer) fn show_in_short(answer: &mut Answer, lead: &str, problems: &[ProblemV1]) {
    show_each(answer, problems, |one| {
        vec![LineV1::new(LabelV1::Warning, format!("{lead}{}", restyle(&one.text)))]
    });
}

/// Shows the doubts that no thing to fetch stands for.
pub(crate) fn show_doubts(answer: &mut Answer, undecided: &[String]) {
    let has_errands = !answer.unknown.is_empty();
    let own = undecided.iter().filter(|doubt| !(has_errands && doubt.contains(" not read")));
    answer.layout.show_together(own.take(MAX_LISTED).map(|doubt| LineV1::new(LabelV1::Caution, doubt)));
}

fn show_each<'a>(
    answer: &mut Answer,
    problems: impl IntoIterator<Item = &'a ProblemV1>,
    lines_of: impl Fn(&ProblemV1) -> Vec<LineV1>,
) {
    let mut groups: Vec<Vec<LineV1>> =
        problems.into_iter().map(lines_of).filter(|lines| !lines.is_empty()).collect();
    if groups.len() > MAX_LISTED {
        let rest = groups.split_off(MAX_LISTED);
        groups.push(vec![LineV1::new(
            rest[0][0].label,
            format!("{} more; the page of `callboard report` has all", rest.len()),
        )]);
    }
    groups.into_iter().for_each(|lines| answer.layout.show_together(lines));
}

/// Proposes the first fix that is a person's. `plan --change fix` has the others.
fn propose_first_fix<'a>(answer: &mut Answer, problems: impl IntoIterator<Item = &'a ProblemV1>) {
    let Some(first) = problems.into_iter().next().filter(|one| one.remedy != RemedyV1::Change) else {
        return;
    };
    let next = LineV1::next(join_steps(first)).with_commands(first.command.iter().map(CommandV1::on_server));
    answer.layout.propose(Priority::Advice, next);
}

fn in_full(lead: &str, one: &ProblemV1) -> Vec<LineV1> {
    let cause = one.cause.iter().map(|cause| LineV1::new(LabelV1::Cause, cause));
    [problem(lead, one)].into_iter().chain(cause).chain(remedy(one)).collect()
}

fn problem(lead: &str, one: &ProblemV1) -> LineV1 {
    let promise = if one.breaks_promise { "; the file promises that this works" } else { "" };
    LineV1::new(LabelV1::Problem, format!("{lead}{}{promise}", restyle(&one.summary)))
}

/// Returns the lines of a fix: what to do, what comes of it, and its price.
fn remedy(one: &ProblemV1) -> Vec<LineV1> {
    let lead = if one.remedy == RemedyV1::Decision { "your decision: " } else { "" };
    let mark = if one.result.is_some() { "" } else { " (not simulated)" };
    let fix = LineV1::new(LabelV1::Fix, format!("{lead}{}{mark}", join_steps(one)));
    let mut lines = vec![fix.with_commands(one.command.iter().map(CommandV1::on_server))];
    lines.extend(one.result.iter().map(|result| LineV1::new(LabelV1::Fix, format!("{result} (simulated)"))));
    lines.extend(one.price.iter().map(|price| LineV1::new(LabelV1::Fix, format!("the price: {price}"))));
    lines
}

fn join_steps(one: &ProblemV1) -> String {
    Vec::from_iter(one.fix.iter().map(|step| restyle(step))).join("; then ")
}
