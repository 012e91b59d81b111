//! The statements about a problem: what is wrong, why, and its fix.

use std::collections::BTreeSet;

use callboard_diagnosis::proof::SsisPlan;
use callboard_plan::advice::{Proved, proof_of_fix_plan, proof_of_problem};
use callboard_sim::impact::cause::CauseId;
use callboard_text::phrases::quote_argument;
use callboard_validator::finding::{ACCEPT_IT, Finding};

use super::described::{DescribedProblem, DescribedProblems, ProblemOrigin};
use super::{MAX_LISTED, fix_command};
use crate::answer::model::SIDE_EFFECT;
use crate::answer::phrases::packages::ssis_plan_options;
use crate::answer::{Answer, Mention, Priority, Prominence, Statement, Subject};
use crate::json::advice::AdviceV1;
use crate::json::checkup::{ProblemV1, RemedyV1};
use crate::json::parts::{CommandV1, LabelV1};

pub(super) const BROKEN_NOW: &str = "broken now: ";
/// The word that introduces a further cause.
pub(super) const ALSO: &str = "also: ";

const MAX_SSIS_MISTAKES: usize = 8;
const MAX_STEPS_IN_ONE_LINE: usize = 2;

/// How much of a problem an answer needs, given what else it says.
#[derive(Clone, Copy)]
pub(crate) enum Form {
    Full,
    /// Like `Full`, below a plan that may run although the cluster has the problem.
    BesideReadyPlan,
    /// The findings of `validate` have the causes and fixes of some problems.
    BesideFindings,
    /// The answer has already named the harm.
    AsCause,
}

/// Adds the problems of the estate at `path`, with their fixes and the next step.
pub(crate) fn add_problems(answer: &mut Answer, path: &str, problems: &DescribedProblems, form: Form) {
    for (is_state, list) in [true, false].into_iter().zip(problems.shown()) {
        let lead = match form {
            _ if is_state => BROKEN_NOW,
            Form::BesideReadyPlan => "(does not block this plan) ",
            Form::Full | Form::BesideFindings | Form::AsCause => "",
        };
        let statements = |one: &DescribedProblem| match form {
            Form::AsCause => made_from(&one.origin, as_cause(one)),
            Form::BesideFindings if one.origin.has_error || one.origin.needs_findings => {
                Vec::from_iter((!one.origin.is_finding).then(|| summary(LabelV1::Problem, lead, &one.json)))
            }
            Form::BesideFindings => with_way_to_accept(in_full(lead, one), one),
            Form::Full | Form::BesideReadyPlan => in_full(lead, one),
        };
        answer.add_first(MAX_LISTED, list.iter().map(statements).collect());
    }
    match proof_of_fix_plan(problems) {
        Some(proof) if problems.broken_now.iter().all(|one| one.json.is_planned()) => {
            suggest_fix_plan(answer, proof, path);
        }
        Some(proof) => answer
            .add(Statement::to_do("plan what a script can fix").with_commands([fix_command(proof, path)])),
        None => suggest_ssis_plan(answer, path, problems, ""),
    }
    answer.problems = Some(problems.to_json());
}

/// Returns the causes of the problems that a short answer has room for.
pub(crate) fn list_first_causes(problems: &DescribedProblems) -> BTreeSet<CauseId> {
    let first = problems.shown().into_iter().flat_map(|list| list.iter().take(MAX_LISTED));
    first.flat_map(|one| one.origin.causes.iter().cloned()).collect()
}

/// Gives the command for the plan of `--change ssis`, if that would end one of the problems. `output` is the user's
/// own `-o` with a leading space, or empty.
pub(crate) fn suggest_ssis_plan(answer: &mut Answer, path: &str, problems: &DescribedProblems, output: &str) {
    if let Some(plan) = problems.shown().into_iter().flatten().find_map(|one| one.ssis_plan.as_ref()) {
        offer_ssis_plan(answer, path, plan, output);
    }
}

pub(super) fn offer_ssis_plan(answer: &mut Answer, path: &str, plan: &SsisPlan, output: &str) {
    let command =
        CommandV1::callboard(format!("plan {} {}{output}", quote_argument(path), ssis_plan_options(plan)));
    answer.add(Statement::next(Priority::Fix, "plan the fix for SSIS").with_commands([command]));
}

pub(super) fn suggest_fix_plan(answer: &mut Answer, proof: Proved, path: &str) {
    answer.add(Statement::next(Priority::Fix, "plan the fix").with_commands([fix_command(proof, path)]));
}

/// Adds the problems that a cluster has after a plan.
pub(crate) fn add_remaining(answer: &mut Answer, problems: &DescribedProblems) {
    for (lead, list) in ["broken afterwards", "a problem afterwards"].into_iter().zip(problems.shown()) {
        answer.state_first(
            MAX_LISTED,
            LabelV1::Warning,
            list.iter().map(|one| format!("{lead}: {}", one.json.text)),
        );
    }
    answer.problems = Some(problems.to_json());
}

/// Returns whether [`add_to_plan`] states this finding as a problem that the plan leaves to the reader.
pub(crate) fn is_left_to_reader(finding: &Finding, problems: &DescribedProblems) -> bool {
    let listed =
        problems.shown().map(|list| list.iter().filter(|one| !one.json.is_planned()).take(MAX_LISTED));
    listed.into_iter().flatten().any(|DescribedProblem { origin, .. }| {
        origin.is_finding && finding.causes().iter().all(|cause| origin.reported.contains(cause))
    })
}

/// Adds to the answer of a plan what it fixes, and what it leaves to the reader.
pub(crate) fn add_to_plan(answer: &mut Answer, problems: &DescribedProblems) {
    let [broken, open] = problems.shown().map(|list| list.iter().filter(|one| !one.json.is_planned()));
    // The table of steps shows the fix itself.
    let cure = |one: &DescribedProblem| {
        let solved = match one.json.solved_part() {
            Some(part) => Statement::new(LabelV1::Cures, part)
                .briefly(one.json.cause.clone())
                .with_remarks(["this alone does not make a failover work".to_owned()]),
            None => summary(LabelV1::Cures, "", &one.json),
        };
        let mut alone = one.clone();
        alone.json.price.clear();
        vec![
            solved.with_remarks(side_effects(&one.json)),
            fix(&alone).without_advice().weighing(Prominence::Verbose),
        ]
    };
    answer.add_first(MAX_LISTED, problems.planned().map(cure).collect());
    answer.add_first(MAX_LISTED, broken.map(|one| in_full(BROKEN_NOW, one)).collect());
    answer.add_first(MAX_LISTED, open.map(|one| in_full("needs a manual fix: ", one)).collect());
    let doubts = problems
        .undecided
        .iter()
        .filter(|doubt| !answer.says(doubt))
        .map(|doubt| vec![Statement::verbatim(LabelV1::Caution, doubt)]);
    let doubts = doubts.collect();
    answer.add_first(MAX_LISTED, doubts);
    if !problems.undecided.is_empty() {
        answer.add(Statement::to_do("collect the missing facts; `callboard report` lists the commands"));
    }
    answer.problems = Some(problems.to_json());
}

pub(super) fn in_full(lead: &str, one: &DescribedProblem) -> Vec<Statement> {
    let summary = summary(LabelV1::Problem, lead, &one.json);
    let group = match &one.json.cause {
        Some(cause) => {
            let cause = Statement::new(LabelV1::Cause, cause).explaining(one.unserved.clone());
            vec![summary, with_further_causes(cause, one), fix(one)]
        }
        None => vec![with_further_causes(summary, one), fix(one)],
    };
    made_from(&one.origin, group)
}

/// Gives the statements about a problem its causes. The first statement describes them.
pub(super) fn made_from(origin: &ProblemOrigin, group: Vec<Statement>) -> Vec<Statement> {
    let mark = |(at, statement): (usize, Statement)| {
        let marked = match (at, statement.label()) {
            (_, LabelV1::Fix | LabelV1::Try) => {
                statement.mentioning(Mention::Fix(origin.causes.clone())).advising(origin.fixes.clone())
            }
            (0, _) => statement.mentioning(Mention::Description(&origin.causes | &origin.reported)),
            _ => statement.mentioning(Mention::Reason(origin.causes.clone())),
        };
        marked.quoting_rules(origin.quoted_rules.clone())
    };
    group.into_iter().enumerate().map(mark).collect()
}

fn with_way_to_accept(mut group: Vec<Statement>, one: &DescribedProblem) -> Vec<Statement> {
    let remark = one.origin.may_be_intended.then(|| format!("if this is intended, {ACCEPT_IT}"));
    let fix = group.pop().map(|fix| fix.with_remarks(remark));
    group.extend(fix);
    group
}

fn with_further_causes(first: Statement, one: &DescribedProblem) -> Statement {
    let further = Vec::from_iter(
        one.json.further_causes.iter().filter(|cause| Some(*cause) != one.json.cause.as_ref()).cloned(),
    );
    // The mistakes of SSIS share their fix, but are not alike.
    let limit = if one.is_ssis_remedy { MAX_SSIS_MISTAKES } else { MAX_LISTED - 1 };
    let (listed, rest) = further.split_at(further.len().min(limit));
    let count = (!rest.is_empty()).then(|| format!("and {} more like it", rest.len()));
    first.with_remarks(listed.iter().cloned().chain(count)).with_details(rest.iter().cloned())
}

/// Returns the statements of a problem whose harm the answer has already named.
pub(super) fn as_cause(one: &DescribedProblem) -> Vec<Statement> {
    let subject = one.incomplete_replica.clone().map(Subject::Gaps).or_else(|| one.unserved.clone());
    let cause = match one.json.cause.as_ref().filter(|_| !one.json.faults.is_empty()) {
        Some(cause) => with_further_causes(Statement::new(LabelV1::Cause, cause).explaining(subject), one),
        None if one.json.cause.is_none() && !one.json.further_causes.is_empty() => {
            with_further_causes(summary(LabelV1::Cause, "", &one.json), one)
        }
        None => Statement::new(LabelV1::Cause, &one.json.text),
    };
    vec![cause, fix(one)]
}

fn summary(label: LabelV1, lead: &str, one: &ProblemV1) -> Statement {
    Statement::new(label, format!("{lead}{}{}", one.summary, missed_objective(one)))
}

pub(super) fn missed_objective(one: &ProblemV1) -> &'static str {
    if one.breaks_promise { "; it misses a recovery objective" } else { "" }
}

/// Returns the fix of a problem, with its simulated result and its side effects.
pub(super) fn fix(one: &DescribedProblem) -> Statement {
    if one.json.fix.is_empty() {
        return stored_advice(&one.json);
    }
    let lead = if one.json.remedy == RemedyV1::Decision { "manual step: " } else { "" };
    let fix = steps(lead, one)
        .with_remarks(one.json.result.iter().map(|result| format!("{result} (simulated)")))
        .with_remarks(side_effects(&one.json));
    match one.json.remedy {
        // The next step for such a fix is its plan.
        RemedyV1::Change => fix,
        RemedyV1::Decision => fix.claiming_next(Priority::Advice),
        RemedyV1::Other => {
            fix.not_simulated().with_advice(AdviceV1::default()).claiming_next(Priority::Advice)
        }
    }
}

/// Returns the whole advice of a problem as one line. Without steps or a proof, it only says what was tried in vain.
pub(crate) fn stored_advice(one: &ProblemV1) -> Statement {
    let proof = proof_of_problem(one);
    let label = if proof.is_none() && one.fix.is_empty() { LabelV1::Note } else { LabelV1::Try };
    Statement::verbatim(label, &one.advice).with_proof(proof)
}

/// Returns the steps of a fix, with their command.
pub(super) fn steps(lead: &str, one: &DescribedProblem) -> Statement {
    if one.json.fix.is_empty() {
        return stored_advice(&one.json);
    }
    let statement = if one.is_ssis_remedy && one.json.fix.len() > MAX_STEPS_IN_ONE_LINE {
        Statement::new(LabelV1::Try, format!("{lead}correct SSIS in this order"))
            .with_sequence(one.json.fix.clone())
    } else {
        Statement::new(LabelV1::Try, format!("{lead}{}", one.json.fix.join("; then ")))
    };
    statement
        .with_proof(proof_of_problem(&one.json))
        .advising(one.origin.fixes.clone())
        .with_commands(one.json.command.iter().map(CommandV1::on_server))
}

pub(super) fn side_effects(one: &ProblemV1) -> impl Iterator<Item = String> {
    one.price.iter().map(|price| format!("{SIDE_EFFECT}{price}"))
}
