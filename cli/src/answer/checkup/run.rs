//! Adds the problems of an estate to the answer about a run, each according to its part in that run.

use std::cell::RefCell;
use std::collections::BTreeMap;

use callboard_diagnosis::checkup::attribution::{HarmKey, Involvement, RunHarms};
use callboard_diagnosis::checkup::{Checkup, Problem, Symptom};
use callboard_sim::verdict::diagnosis::Defect;
use callboard_text::phrases::quote_argument;

use super::described::DescribedProblem;
use super::statements::{self, BROKEN_NOW};
use super::{MAX_LISTED, describe_problem, describe_problems, find_origin, fold_problems};
use crate::answer::{Answer, Priority, Statement, Subject};
use crate::json::checkup::{ProblemV1, ProblemsV1, RemedyV1};
use crate::json::parts::LabelV1;

/// The problems of one checkup in words. A report keeps them for all its runs, which mostly name the same ones.
pub(crate) struct WordedProblems {
    all: ProblemsV1,
    selections: RefCell<BTreeMap<Selection, Vec<Vec<Statement>>>>,
}

/// The positions of some problems in their checkup, and how an answer presents them.
type Selection = (Presentation, Vec<usize>);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Presentation {
    Cause,
    Complication,
    AlreadyBroken,
    /// An older outage that decides the verdict.
    StillBroken,
}

impl WordedProblems {
    pub(crate) fn of(checkup: &Checkup) -> WordedProblems {
        WordedProblems { all: describe_problems(checkup).to_json(), selections: RefCell::default() }
    }

    fn state(&self, checkup: &Checkup, how: Presentation, positions: Vec<usize>) -> Vec<Vec<Statement>> {
        let problems = Vec::from_iter(positions.iter().map(|at| &checkup.problems[*at]));
        let word = || {
            let folded = fold_problems(&checkup.exam, &problems, |problem, words| how.state(problem, &words));
            folded.into_iter().map(|(group, origin)| statements::made_from(&origin, group)).collect()
        };
        self.selections.borrow_mut().entry((how, positions)).or_insert_with(word).clone()
    }
}

impl Presentation {
    fn state(self, problem: &Problem, words: &DescribedProblem) -> Vec<Statement> {
        let warning = |lead: &str| Statement::new(LabelV1::Warning, format!("{lead}{}", words.json.text));
        match self {
            Presentation::Cause => statements::as_cause(words),
            // The fix of SSIS follows with all its mistakes.
            Presentation::StillBroken if problem.ssis_remedy.is_some() => {
                vec![Statement::new(LabelV1::Problem, format!("{BROKEN_NOW}{}", words.json.summary))]
            }
            Presentation::StillBroken => statements::in_full(BROKEN_NOW, words),
            Presentation::AlreadyBroken => vec![warning(BROKEN_NOW)],
            Presentation::Complication => {
                // A target that cannot take over blocks the recovery, so its fix is needed at once.
                let fix = matches!(problem.lead(), Symptom::UnfitTarget(_)).then(|| statements::fix(words));
                [warning("another problem: ")].into_iter().chain(fix).collect()
            }
        }
    }
}

/// `worded` belongs to `checkup`, and is given if the caller keeps it for several runs. `rerun` is the same
/// checkup with the results of its fixes in this run.
pub(crate) fn add_to_run(
    answer: &mut Answer,
    path: &str,
    checkup: &Checkup,
    worded: Option<&WordedProblems>,
    rerun: Option<&Checkup>,
    harms: &RunHarms,
) {
    if let Some(rerun) = rerun {
        add_to_run(answer, path, rerun, None, None, harms);
        // The list of all problems is the same in every answer.
        answer.problems =
            Some(worded.map_or_else(|| describe_problems(checkup).to_json(), |kept| kept.all.clone()));
        return;
    }
    if checkup.problems.is_empty() {
        return;
    }
    let mut causes = Vec::new();
    let mut complications = Vec::new();
    let mut broken = Vec::new();
    let mut decisive = Vec::new();
    let mut others = Vec::new();
    let (mut proof_of_plan, mut ssis_plan) = (None, None);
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

    let ssis_label = label_of_ssis_mistakes(checkup, harms);

    for (at, problem) in checkup.problems.iter().enumerate() {
        let involvement = harms.involvement(&checkup.exam.estate, problem);
        if ssis_label.is_some() && problem.ssis_remedy.is_some() && !problem.is_broken_now() {
            let caused = if let Involvement::Cause(caused) = &involvement { &caused[..] } else { &[] };
            let words = describe_problem(&checkup.exam, problem);
            withdraw_shallower(answer, problem, &words, caused);
            continue;
        }
        match involvement {
            Involvement::Complication | Involvement::AlreadyBroken | Involvement::Unrelated
                if problem.is_repetition => {}
            Involvement::Cause(caused) => {
                let words = describe_problem(&checkup.exam, problem);
                withdraw_shallower(answer, problem, &words, &caused);
                proof_of_plan = proof_of_plan.or(problem.proof_of_plan());
                ssis_plan = ssis_plan.or(problem.ssis_plan.as_ref());
                causes.push(at);
            }
            Involvement::AlreadyBroken if harms.is_decided_by(&checkup.exam.estate, problem) => {
                proof_of_plan = proof_of_plan.or(problem.proof_of_plan());
                ssis_plan = ssis_plan.or(problem.ssis_plan.as_ref());
                decisive.push(at);
            }
            Involvement::Complication => complications.push(at),
            Involvement::AlreadyBroken if may_omit && is_beside(problem) => others.push(problem),
            Involvement::AlreadyBroken => broken.push(at),
            Involvement::Unrelated if is_in_offline_role(problem) => complications.push(at),
            Involvement::Unrelated => others.push(problem),
        }
    }

    let worded = match worded {
        Some(kept) => kept,
        None => &WordedProblems::of(checkup),
    };
    let mut warnings = worded.state(checkup, Presentation::AlreadyBroken, broken);
    warnings.extend(worded.state(checkup, Presentation::Complication, complications));
    let has_more = !others.is_empty() || !warnings.is_empty();
    answer.add_first(MAX_LISTED, worded.state(checkup, Presentation::StillBroken, decisive));
    answer.add_first(MAX_LISTED, worded.state(checkup, Presentation::Cause, causes));
    answer.add_first(MAX_LISTED, warnings);
    if let Some(label) = ssis_label {
        super::ssis::add_remedy(answer, path, checkup, label);
    }
    if let Some(first) = others.iter().min_by_key(|one| find_origin(&checkup.exam, one).has_error) {
        let which = if others.len() > 1 {
            format!("{} problems, such as", others.len())
        } else {
            "this problem".to_owned()
        };
        let DescribedProblem { json: ProblemV1 { summary, .. }, origin, .. } =
            describe_problem(&checkup.exam, first);
        let subject = if origin.has_error { Subject::UnrelatedError } else { Subject::Question };
        answer.add(
            Statement::new(LabelV1::Note, format!("the cluster also has {which}: {summary}")).about(subject),
        );
    }
    if let Some(proof) = proof_of_plan {
        statements::suggest_fix_plan(answer, proof, path);
    } else if let Some(plan) = ssis_plan {
        statements::offer_ssis_plan(answer, path, plan, "");
    } else if has_more {
        answer.suggest(
            Priority::Advice,
            "see all problems and their fixes",
            format!("report {}", quote_argument(path)),
        );
    }
    answer.problems = Some(worded.all.clone());
}

/// Returns the label for the mistakes of SSIS; `None` if none of them concerns the run.
fn label_of_ssis_mistakes(checkup: &Checkup, harms: &RunHarms) -> Option<LabelV1> {
    let estate = &checkup.exam.estate;
    let own =
        checkup.problems.iter().filter(|one| one.ssis_remedy.is_some() && !harms.is_beside(estate, one));
    let parts = Vec::from_iter(own.clone().map(|one| harms.involvement(estate, one)));
    let is_decisive = own.clone().any(|one| harms.is_decided_by(estate, one));
    let moves_ssis =
        own.filter_map(|one| one.lead().role(estate)).any(|role| harms.interrupts(&estate.groups[role].name));

    let is_cause = is_decisive || parts.iter().any(|part| matches!(part, Involvement::Cause(_)));
    let is_relevant = moves_ssis || parts.iter().any(|part| *part != Involvement::Unrelated);
    is_relevant.then_some(if is_cause { LabelV1::Cause } else { LabelV1::Warning })
}

/// Takes back what the run alone says about these harms, where the problem has a deeper cause or a tried fix.
fn withdraw_shallower(answer: &mut Answer, problem: &Problem, words: &DescribedProblem, caused: &[HarmKey]) {
    for harm in caused {
        let subject = match harm {
            HarmKey::QuorumLoss(_) => Subject::Quorum,
            HarmKey::Outage(role, _) => Subject::Outage(role.clone()),
            HarmKey::WrongConfiguration(service) => Subject::Configuration(service.clone()),
            HarmKey::NotWorking { .. } | HarmKey::BrokenChain(_) | HarmKey::RefusedClient => continue,
        };
        if words.json.cause.is_some() {
            answer.withdraw(LabelV1::Cause, &subject);
        }
        // For a wrong configuration, the run knows only where to look.
        if words.json.result.is_some()
            || words.has_own_finding() && matches!(subject, Subject::Configuration(_))
        {
            answer.withdraw(LabelV1::Fix, &subject);
        }
    }
    if words.json.result.is_some() {
        answer.withdraw(LabelV1::Fix, &Subject::Outage(words.json.role.clone().unwrap_or_default()));
    }
    if words.json.command.is_some() || words.json.remedy == RemedyV1::Decision {
        problem.lead().gaps().iter().for_each(|gap| answer.withdraw(LabelV1::ToDo, &Subject::of_gap(gap)));
    }
}
