//! Statements about validation findings that affect the answer of a simulation.

use std::cmp::Reverse;

use callboard_diagnosis::findings;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_text::count_with_noun;
use callboard_text::phrases::quote_argument;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use crate::answer::{Answer, Priority, Statement};
use crate::json::parts::{CommandV1, LabelV1};

/// Formats a finding as a clause with its rule code. Answers put names in quotes, and keep backticks for what
/// the reader types.
pub(crate) fn finding_clause(finding: &Finding) -> String {
    format!("{} ({})", finding.message.replace('`', "\""), finding.code)
}

pub(crate) fn help_clause(finding: &Finding) -> Option<String> {
    finding.help.as_ref().map(|help| help.replace('`', "\""))
}

/// Warns that a real failover may end worse than simulated, if a finding says so.
pub(crate) fn add_unsimulated_problem(answer: &mut Answer, findings: &[Finding]) {
    let first = findings::unsimulated_problems(findings).take(1);
    answer.state(
        LabelV1::Warning,
        first.map(|one| format!("a real failover may go worse than simulated: {}", finding_clause(one))),
    );
}

fn error_findings(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|finding| finding.severity == Severity::Error)
}

/// Mentions the first validation error in the roles that the answer is about. One is enough to explain an odd
/// result; [`advise_validate`] leads to the rest.
pub(crate) fn add_first_error(
    answer: &mut Answer,
    estate: &Estate,
    all: &[Finding],
    is_about: &dyn Fn(GroupId) -> bool,
) {
    let first = error_findings(all).find(|one| findings::finding_concerns_roles(estate, one, is_about));
    answer.state(
        LabelV1::Warning,
        first.map(|one| format!("a configuration error affects this answer: {}", finding_clause(one))),
    );
}

/// Mentions the findings that a `set` action causes, worst first. `validate` would not report them, because
/// the file is unchanged.
pub(crate) fn add_new_findings(answer: &mut Answer, new: &[Finding]) {
    const MAX_NAMED_FINDINGS: usize = 2;
    let mut new: Vec<&Finding> = new.iter().filter(|one| one.acknowledged.is_none()).collect();
    // A finding that forbids the change must not be cut off by milder ones.
    new.sort_by_key(|one| {
        (
            !findings::is_blocking_finding(one),
            Reverse(one.severity),
            !one.implies(Implication::NoFailoverTarget),
        )
    });
    answer.state_first(
        MAX_NAMED_FINDINGS,
        LabelV1::Caution,
        new.iter().map(|one| format!("after the change, {}", finding_clause(one))),
    );
    let help = new.first().filter(|one| findings::is_blocking_finding(one)).and_then(|one| help_clause(one));
    answer.add_all(help.map(|help| {
        Statement::to_do(format!("do not make this change; {help}")).claiming_next(Priority::Objection)
    }));
}

/// Advises running `validate` if the estate has errors.
pub(crate) fn advise_validate(answer: &mut Answer, path: &str, findings: &[Finding]) {
    if let count @ 1.. = error_findings(findings).count() {
        let text =
            format!("review {} that the cluster has today", count_with_noun(count, "configuration error"));
        let command = CommandV1::callboard(format!("validate {}", quote_argument(path)));
        answer.add(Statement::to_do(text).with_commands([command]));
    }
}
