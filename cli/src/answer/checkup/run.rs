//! Adds the problems of an estate to the answer about a run, each according to its part in that run.

use callboard_sim::verdict::diagnosis::Defect;

use super::statements::{self, BROKEN_NOW};
use super::{MAX_LISTED, describe_problem, describe_problems, fold_problems};
use crate::analysis::checkup::attribution::{HarmKey, Involvement, RunHarms};
use crate::analysis::checkup::{Checkup, Problem, Symptom};
use crate::answer::{Answer, Priority, Statement, Subject};
use crate::json::checkup::{ProblemV1, ProblemsV1, RemedyV1};
use crate::json::parts::LabelV1;
use crate::text::count_with_noun;
use crate::text::phrases::quote_argument;

/// `described` is the result of [`describe_problems`], if the caller keeps it for several runs.
pub(crate) fn add_to_run(
    answer: &mut Answer,
    path: &str,
    checkup: &Checkup,
    described: Option<&ProblemsV1>,
    harms: &RunHarms,
) {
    if checkup.problems.is_empty() {
        return;
    }
    let mut causes = Vec::new();
    let mut complications = Vec::new();
    let mut broken = Vec::new();
    let mut unrelated = 0;
    let warning = |lead: &str, text: &str| Statement::new(LabelV1::Warning, format!("{lead}{text}"));
    let mut is_fix_next = false;
    // A problem of another role can stand for its repetition in the role that was asked about.
    let is_beside = |problem: &Problem| harms.is_beside(&checkup.exam.estate, problem);
    let may_omit = checkup.problems.iter().filter(|one| one.is_repetition).all(is_beside);
    let offline_roles = Vec::from_iter(checkup.problems.iter().filter_map(|one| {
        if let Symptom::Defect(Defect::Offline(role, _)) = one.lead() { Some(*role) } else { None }
    }));
    // Such an error may be the reason why the run finds a service offline.
    let is_in_offline_role = |problem: &Problem| {
        problem.lead().finding().is_some()
            && problem.lead().role(&checkup.exam.estate).is_some_and(|role| offline_roles.contains(&role))
    };

    for problem in &checkup.problems {
        match harms.involvement(&checkup.exam.estate, problem) {
            Involvement::Complication | Involvement::AlreadyBroken | Involvement::Unrelated
                if problem.is_repetition => {}
            Involvement::Cause(caused) => {
                let words = describe_problem(&checkup.exam, problem);
                withdraw_shallower(answer, problem, &words, &caused);
                is_fix_next |= words.remedy == RemedyV1::Change;
                causes.push(problem);
            }
            Involvement::Complication => complications.push(problem),
            Involvement::AlreadyBroken if may_omit && is_beside(problem) => unrelated += 1,
            Involvement::AlreadyBroken => broken.push(problem),
            Involvement::ReportedByRun => {}
            Involvement::Unrelated if is_in_offline_role(problem) => complications.push(problem),
            Involvement::Unrelated => unrelated += 1,
        }
    }
    let mut warnings =
        fold_problems(&checkup.exam, &broken, |_, words| vec![warning(BROKEN_NOW, &words.text)]);
    warnings.extend(fold_problems(&checkup.exam, &complications, |problem, words| {
        // A target that cannot take over blocks the recovery, so its fix is needed at once.
        let fix = matches!(problem.lead(), Symptom::UnfitTarget(_)).then(|| statements::fix(&words));
        Vec::from_iter([warning("in addition: ", &words.text)].into_iter().chain(fix))
    }));
    let has_more = unrelated > 0 || !warnings.is_empty();
    answer.add_first(
        MAX_LISTED,
        fold_problems(&checkup.exam, &causes, |_, words| statements::as_cause(&words)),
    );
    answer.add_first(MAX_LISTED, warnings);
    if unrelated > 0 {
        let count = count_with_noun(unrelated, "unrelated problem");
        answer.state(LabelV1::Note, [format!("the cluster has {count}; `callboard report` lists all")]);
    }
    if is_fix_next {
        statements::suggest_fix_plan(answer, Priority::Fix, path);
    } else if has_more {
        answer.suggest(
            Priority::Advice,
            "see all problems and their fixes",
            format!("report {}", quote_argument(path)),
        );
    }
    answer.problems = Some(described.cloned().unwrap_or_else(|| describe_problems(checkup)));
}

/// Takes back what the run alone says about these harms, where the problem has a deeper cause or a tried fix.
fn withdraw_shallower(answer: &mut Answer, problem: &Problem, words: &ProblemV1, caused: &[HarmKey]) {
    for harm in caused {
        let subject = match harm {
            HarmKey::QuorumLoss(_) => Subject::Quorum,
            HarmKey::Outage(role, _) => Subject::Outage(role.clone()),
            HarmKey::WrongConfiguration(service) => Subject::Configuration(service.clone()),
            HarmKey::NotWorking { .. } | HarmKey::BrokenChain(_) | HarmKey::RefusedClient => continue,
        };
        if words.cause.is_some() {
            answer.withdraw(LabelV1::Cause, &subject);
        }
        if words.result.is_some() {
            answer.withdraw(LabelV1::Fix, &subject);
        }
    }
    if words.result.is_some() {
        answer.withdraw(LabelV1::Fix, &Subject::Outage(words.role.clone().unwrap_or_default()));
    }
    if words.command.is_some() || words.remedy == RemedyV1::Decision {
        problem.lead().gaps().iter().for_each(|gap| answer.withdraw(LabelV1::ToDo, &Subject::of_gap(gap)));
    }
}
