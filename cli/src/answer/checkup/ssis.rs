//! Presents all mistakes in the SSIS procedure as one entry with one fix.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::{Checkup, Exam, Problem, Remedy, Symptom};
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::{Implication, RuleEffect};

use super::described::DescribedProblem;
use super::naming::Naming;
use super::statements::ALSO;
use super::{describe_problem, join_problem, mistakes, statements};
use crate::answer::{Answer, Statement, Subject};
use crate::json::checkup::ProblemV1;
use crate::json::parts::LabelV1;

fn members(checkup: &Checkup) -> impl Iterator<Item = &Problem> {
    checkup.problems.iter().filter(|one| one.ssis_remedy.is_some())
}

/// Words the worst problem that the remedy for SSIS ends, with the mistakes of all. `None` without such a remedy.
pub(super) fn describe_entry(checkup: &Checkup) -> Option<DescribedProblem> {
    let first = members(checkup).next()?;
    let mut entry = describe_problem(&checkup.exam, first);
    let mut mistakes = list_mistakes(&checkup.exam, members(checkup).skip(1));
    entry.origin.quoted_rules.extend(rules_of(&mistakes));
    if let Symptom::Defect(defect) = first.lead() {
        let cause = mistakes.iter().find(|(fact, _)| fact.finding().is_some_and(|one| explains(one, defect)));
        if let Some((_, clause)) = cause {
            (entry.json.cause, entry.unserved) = (Some(clause.clone()), None);
        }
    }

    mistakes.retain(|(_, clause)| entry.json.cause.as_ref() != Some(clause));
    entry.json.further_causes.extend(mistakes.into_iter().map(|(_, clause)| format!("{ALSO}{clause}")));
    for other in members(checkup).skip(1).map(|one| describe_problem(&checkup.exam, one)) {
        entry.json.breaks_promise |= other.json.breaks_promise;
        entry.origin.extend(other.origin);
        entry.json.outlasts_plan |= other.json.outlasts_plan;
        entry.json.findings.extend(other.json.findings);
    }

    entry.json.findings.sort();
    entry.json.findings.dedup();
    entry.json.text = join_problem(&entry.json);
    Some(entry)
}

/// Lists the wrong facts with their clauses, errors first.
fn list_mistakes<'a>(exam: &Exam, problems: impl Iterator<Item = &'a Problem>) -> Vec<(&'a Symptom, String)> {
    let estate = &exam.estate;
    let facts = problems.flat_map(|one| one.facts(estate)).map(|(_, fact)| fact);
    let mut facts = Vec::from_iter(facts.filter(|fact| fact.unserved().is_none()));
    facts.sort_by_key(|fact| fact.finding().is_none_or(|one| one.severity != Severity::Error));

    mistakes::describe_facts(&Naming::own(estate), facts, false)
}

fn rules_of(mistakes: &[(&Symptom, String)]) -> BTreeSet<&'static str> {
    mistakes.iter().filter_map(|(fact, _)| Some(fact.finding()?.code)).collect()
}

fn explains(finding: &Finding, defect: &Defect) -> bool {
    let is_misconfigured = matches!(defect, Defect::WrongConfiguration(..) | Defect::PackagesUnserved(_));
    finding.effect() == if is_misconfigured { RuleEffect::WrongConfiguration } else { RuleEffect::NoStart }
        && !finding.implies(Implication::ShowsAtFailover)
}

/// Adds the mistakes of SSIS and their remedy to the answer to another question, in place of its own advice on them.
pub(crate) fn add_remedy(answer: &mut Answer, path: &str, checkup: &Checkup, label: LabelV1) {
    let Some(mut entry) = describe_entry(checkup) else {
        let plan = checkup.problems.iter().find_map(|one| one.ssis_plan.as_ref());
        return plan.into_iter().for_each(|plan| statements::offer_ssis_plan(answer, path, plan, ""));
    };
    answer.withdraw(LabelV1::ToDo, &Subject::SsisSetup);

    let all = list_mistakes(&checkup.exam, members(checkup));
    entry.origin.quoted_rules = rules_of(&all);
    let mut clauses = all.into_iter().map(|(_, clause)| clause);
    let mistakes = clauses.next().map(|first| Statement::new(label, first).with_remarks(clauses));
    let group = mistakes.into_iter().chain([statements::fix(&entry)]).collect();
    answer.add_group(statements::made_from(&entry.origin, group));
    answer.add_all(note_outdated_page(&checkup.exam.findings));
    if let Some(proof) = members(checkup).find_map(Problem::proof_of_plan) {
        statements::suggest_fix_plan(answer, proof, path);
    }
}

/// Says once how many mistakes the user has made by following Microsoft's procedure.
pub(crate) fn note_outdated_page<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Option<Statement> {
    let count =
        findings.into_iter().filter(|one| one.severity > Severity::Info && one.is_from_outdated_page).count();
    let mistakes = match count {
        1 => "one mistake above comes".to_owned(),
        _ => format!("{count} of these mistakes come"),
    };
    let clause = format!("{mistakes} from Microsoft's instructions, which are out of date");
    (count > 0).then(|| Statement::new(LabelV1::Note, clause).about(Subject::SsisSetup))
}

/// Replaces the advice for an offline SSIS that no plan may start, because it may fail or load the wrong file.
pub(super) fn postpone_start(exam: &Exam, problem: &Problem, described: &mut ProblemV1) {
    if let Some(advice) = advice_before_start(exam, problem) {
        described.fix = vec![advice.to_owned()];
        described.command = None;
    }
}

pub(super) fn advice_before_start(exam: &Exam, problem: &Problem) -> Option<&'static str> {
    let is_offline = match problem.lead() {
        Symptom::Defect(Defect::Offline(_, resources)) => {
            resources.iter().all(|one| exam.estate.intended_config(*one).is_some())
        }
        lead => lead.finding().is_some_and(|one| one.effect() == RuleEffect::Offline),
    };
    let spoils_start =
        |one: &Finding| one.severity == Severity::Error && one.effect() == RuleEffect::WrongConfiguration;

    let awaits_start_with_checkpoint = exam.estate.intended.iter().any(|ssis| {
        let resource = &exam.estate.resources[ssis.resource];
        !resource.persistent_state && !resource.starts_failed && !resource.checkpoints.is_empty()
    });
    if !is_offline || !matches!(problem.remedy, Remedy::Untried) {
        None
    } else if exam.findings.iter().any(spoils_start) {
        Some("correct the other errors of SSIS first, and check again before you bring it online")
    } else {
        awaits_start_with_checkpoint.then_some(
            "check the ServiceConfigFile entry on the owner node; then remove the checkpoint of SSIS, add it again, and \
             bring SSIS online",
        )
    }
}
