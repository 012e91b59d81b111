//! Takes the cures of a checkup through the gate.

use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::{Checkup, Fix, Problem, Reach, Remedy, Symptom};
use callboard_sim::model::estate::Estate;
use callboard_validator::change::ClusterDescription;
use callboard_validator::finding::Finding;

use super::gate::{Gate, Route};
use super::selection::{Outcome, select};
use super::{Proved, ssis_plan};
use crate::document::Wording;

/// Gives each cure its proof, or takes it back. Without this, an answer has only advice to try.
pub fn with_proofs(mut checkup: Checkup, wording: Wording, stop: &AtomicBool) -> Checkup {
    let Some(stated) = checkup.stated().cloned() else { return checkup };
    let fixes = fixes_for_planner(&checkup);
    let is_ssis_open = checkup.problems.iter().any(ssis_plan::is_open_about_ssis);
    if !fixes.is_empty() || is_ssis_open {
        let gate = Gate::new(&stated, wording, stop);
        withdraw_refuted(&mut checkup, &fixes, &gate);
        ssis_plan::offer(&mut checkup, &stated, &gate);
    }

    // The search has examined a copy with each of the others, and no plan is offered for a decision.
    for problem in &mut checkup.problems {
        let is_simulated =
            matches!(problem.remedy, Remedy::Change(_) | Remedy::Decision(_) | Remedy::Witness);
        problem.proof = is_simulated.then(Proved::by_gate);
    }
    checkup
}

/// Groups the positions of the problems whose fixes the planner must accept. Those of SSIS stand or fall together.
///
/// A plan for a very large cluster would hold up every answer, so only `plan` itself checks those.
fn fixes_for_planner(checkup: &Checkup) -> Vec<Vec<usize>> {
    let estate = &checkup.exam.estate;
    let planned = checkup.problems.iter().enumerate().filter(|(_, problem)| {
        matches!(problem.remedy, Remedy::Change(_))
            && !is_typed_fix_of_group(estate, problem)
            && Checkup::is_affordable(estate)
    });
    let (of_ssis, others): (Vec<_>, Vec<_>) = planned.partition(|(_, problem)| problem.ssis_remedy.is_some());
    let of_ssis = Vec::from_iter(of_ssis.into_iter().map(|(at, _)| at));
    let others = others.into_iter().map(|(at, _)| vec![at]);
    [of_ssis].into_iter().chain(others).filter(|problems| !problems.is_empty()).collect()
}

/// The planner has a step for each such fix, which the laws of fix plans check. A cluster can have hundreds of them.
fn is_typed_fix_of_group(estate: &Estate, problem: &Problem) -> bool {
    problem.lead().role(estate).is_some_and(|role| estate.availability_group_in_role(role).is_some())
        && problem.fixes().iter().all(|fix| !matches!(fix, Fix::Suggestion(_) | Fix::SsisEntries(_)))
}

fn withdraw_refuted(checkup: &mut Checkup, fixes: &[Vec<usize>], gate: &Gate<'_>) {
    if fixes.is_empty() {
        return;
    }
    let outcomes = select(fixes.len(), |chosen| {
        let problems = chosen.iter().flat_map(|at| &fixes[*at]).map(|at| &checkup.problems[*at]);
        let targets = Vec::from_iter(problems.flat_map(corrected_findings));
        with_only(checkup, fixes, chosen)
            .map_or(Outcome::Untried, |changed| gate.prove(&changed, &targets, Route::FixPlan))
    });

    let proved = Vec::from_iter((0..fixes.len()).filter(|at| matches!(outcomes[*at], Outcome::Proved)));
    if proved.len() == fixes.len() {
        return;
    }
    checkup.fixed = with_only(checkup, fixes, &proved);
    for (problems, outcome) in fixes.iter().zip(outcomes) {
        match outcome {
            Outcome::Proved => {}
            Outcome::Refuted(why) => checkup.withdraw_cures(problems, Some(&why)),
            Outcome::Untried => checkup.withdraw_cures(problems, None),
        }
    }
}

/// Iterates over the findings whose own automatic fix a cure makes. Another finding may only become harmless, as two
/// registry entries do once a checkpoint copies one.
fn corrected_findings(problem: &Problem) -> impl Iterator<Item = &Finding> {
    let is_whole = matches!(&problem.remedy, Remedy::Change(cure) if cure.reach != Reach::Partial);
    problem.symptoms.iter().filter_map(Symptom::finding).filter(move |finding| {
        is_whole
            && problem
                .fixes()
                .iter()
                .any(|fix| matches!(fix, Fix::Suggestion(own) if own.code == finding.code))
    })
}

/// Returns the cluster with the chosen ones of `fixes`, and with all that need no planner.
fn with_only(checkup: &Checkup, fixes: &[Vec<usize>], chosen: &[usize]) -> Option<ClusterDescription> {
    if chosen.len() == fixes.len() {
        return checkup.fixed.clone();
    }
    let left_out =
        Vec::from_iter((0..fixes.len()).filter(|at| !chosen.contains(at)).flat_map(|at| &fixes[at]));
    checkup.with_cures(|at| !left_out.contains(&&at))
}
