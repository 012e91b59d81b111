//! Sentences about validation findings that affect the answer of a simulation.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_validator::finding::{Finding, Severity};

use crate::analysis::findings::{self, FindingChanges};
use crate::json::answer::AnswerV1;
use crate::json::diff::DiffV1;
use crate::text::count_with_noun;
use crate::text::phrases::{join_list, quote_argument, quoted_name};

/// Formats a finding as a clause, followed by its rule code.
pub(super) fn finding_clause(finding: &Finding) -> String {
    format!("{} ({})", finding.message.replace('`', "\""), finding.code)
}

/// Warns that a real failover may end worse than simulated, if a finding says so.
pub(super) fn add_unsimulated_problem(answer: &mut AnswerV1, findings: &[Finding]) {
    let first = findings::unsimulated_problems(findings).take(1);
    answer.sentences.extend(
        first.map(|one| format!("A failover may end worse than simulated: {}.", finding_clause(one))),
    );
}

fn error_findings(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|finding| finding.severity == Severity::Error)
}

/// Mentions the first validation error in the roles that the answer is about.
pub(super) fn add_first_error(
    answer: &mut AnswerV1,
    estate: &Estate,
    all: &[Finding],
    is_about: &dyn Fn(GroupId) -> bool,
) {
    let first = error_findings(all).find(|one| findings::finding_concerns_roles(estate, one, is_about));
    answer.sentences.extend(
        first.map(|one| format!("This answer includes an error of the estate: {}.", finding_clause(one))),
    );
}

/// Mentions the findings that a `set` action causes, worst first. `validate` would not report them, because
/// the file is unchanged.
pub(super) fn add_new_findings(answer: &mut AnswerV1, new: &[Finding]) {
    const MAX_NAMED_FINDINGS: usize = 2;
    let mut new: Vec<&Finding> = new.iter().filter(|one| one.acknowledged.is_none()).collect();
    new.sort_by_key(|one| !findings::is_blocking_finding(one));
    let sentences =
        new.iter().take(MAX_NAMED_FINDINGS).map(|one| format!("After the change, {}.", finding_clause(one)));
    answer.sentences.splice(1..1, sentences);
    let refused = new.first().filter(|one| findings::is_blocking_finding(one));
    let advice = refused.and_then(|one| one.help.as_ref());
    answer
        .to_do
        .splice(..0, advice.map(|help| format!("Do not make this change; {}.", help.replace('`', "\""))));
}

/// Advises running `validate` if the estate has errors.
pub(super) fn advise_validate(answer: &mut AnswerV1, path: &str, findings: &[Finding]) {
    if let count @ 1.. = error_findings(findings).count() {
        answer.to_do.push(format!(
            "The estate has {}: callboard validate {}",
            count_with_noun(count, "error"),
            quote_argument(path)
        ));
    }
}

/// Prepends the differences that only validation detects to the answer of `diff`.
pub(crate) fn add_finding_changes(
    answer: &mut AnswerV1,
    changes: &FindingChanges,
    DiffV1 { a, b, .. }: &DiffV1,
) {
    let errors = changes.new_errors.first().map(|one| {
        format!(
            "{b} has {} that {a} does not have: {}.",
            count_with_noun(changes.new_errors.len(), "error"),
            finding_clause(one)
        )
    });
    let introduced = changes
        .first_new_finding
        .iter()
        .map(|finding| format!("{b} is worse at a failover: {}.", finding_clause(finding)));
    let corrected = (changes.first_corrected_finding.iter())
        .map(|one| format!("{b} is better at a failover. It corrects this in {a}: {}.", finding_clause(one)));
    let first: Vec<String> = errors.into_iter().chain(introduced).chain(corrected).collect();
    if !first.is_empty() {
        answer.sentences[0].insert_str(0, "Apart from that: ");
        answer.sentences.splice(..0, first);
    }
    if !changes.excluded_resources.is_empty() {
        answer.sentences.push(format!(
            "Not compared, because one estate lacks the dependency on the disks: {}.",
            join_list(changes.excluded_resources.iter().map(|one| quoted_name(one)), "and")
        ));
    }
}
