//! Decides what the answer of a plan reports: its verdict, and which existing problems block it.

use callboard_diagnosis::checkup::attribution::{Involvement, RunHarms};
use callboard_diagnosis::checkup::{Problem, Symptom};
use callboard_diagnosis::shortcuts;
use callboard_sim::impact::SideEffect;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::{Consequence, Defect, UnfitTarget};
use callboard_sim::verdict::{Assessment, AssessmentOptions, HarmKind, HarmedObject, Verdict};
use callboard_validator::asked::RequestedAction;
use callboard_validator::change::ESTATE_FILE;
use callboard_validator::what_if;

use super::planner::gate::reasons::{HardPlanBlocker, OverridableBlocker, PlanWarning};
use super::planner::rehearsal::end_state::ProblemAfterMove;
use super::planner::{Plan, SimulatedStep};
use crate::model::{PlanDocument, ScriptStep};

pub fn plan_verdict(plan: &Plan, document: &PlanDocument) -> Verdict {
    // A plan that can do nothing about a problem must not read as "yes".
    if document.steps.is_empty() && document.origin.problems.as_ref().is_some_and(|one| !one.is_empty()) {
        return Verdict::Unknown;
    }
    // After a copy, somebody must point the jobs to the new folder.
    let needs_person = |step: &ScriptStep| step.is_manual() || step.copies_packages;
    let has_manual_steps = document.steps.iter().any(needs_person);
    plan.verdict(document.gate.overridden.is_some(), has_manual_steps)
}

/// Splits problems into those that do the harm which blocks a patch plan, and the rest. That both concern one
/// role is not enough. `estate` is the model of the checkup that found the problems.
pub fn split_by_blocking(plan: &Plan, estate: &Estate, problems: Vec<Problem>) -> [Vec<Problem>; 2] {
    let blockers = &plan.safety_gate.overridable_blockers;
    let of_moves = plan
        .assessed_moves
        .iter()
        .map(|one| RunHarms::new(one.cluster.estate(), &one.assessment, one.cluster.simulation().world()));
    let runs: Vec<RunHarms> = of_moves.chain(simulate_refused_patch(plan)).collect();
    let (blocking, others) = problems.into_iter().partition(|problem| {
        let explains_any = |symptom| blockers.iter().any(|blocker| explains(plan, estate, symptom, blocker));
        runs.iter().any(|harms| matches!(harms.involvement(estate, problem), Involvement::Cause(_)))
            || problem.symptoms.iter().any(explains_any)
    });
    [blocking, others]
}

/// A refused step gives its reason only as text, so this finds the mechanism as `what-if patch` does.
fn simulate_refused_patch(plan: &Plan) -> Option<RunHarms> {
    let mut blockers = plan.safety_gate.hard_blockers.iter();
    if !plan.is_patch_night()
        || !blockers.any(|one| {
            matches!(one, HardPlanBlocker::StepRefused { .. } | HardPlanBlocker::MoveRefused { .. })
        })
    {
        return None;
    }
    let start = &plan.initial_cluster;
    let patch = RequestedAction { words: vec!["patch".to_owned()], at: None };
    let mut chain =
        what_if::read_and_validate(&start.description().files(), ESTATE_FILE, &[patch], None).ok()?.chain;
    shortcuts::pass_to(&mut chain.scenario);
    let options = AssessmentOptions { roles_with_doubtful_failover: &[], skips_further_failures: true };
    let (_, assessment) = Assessment::simulate(&mut chain, options).ok()?;
    // Patching leaves no node off, so the start stands for the end.
    Some(RunHarms::new(&chain.scenario.estate, &assessment, start.simulation().world()))
}

fn explains(plan: &Plan, estate: &Estate, symptom: &Symptom, blocker: &OverridableBlocker) -> bool {
    let victim = symptom.victim(estate);
    let hits = |resource: &str| {
        let role = plan.initial_cluster.description().role_of(resource);
        matches!(victim, Some(HarmedObject::Role(id)) if estate.groups[id].name == role)
    };
    let misconfigures = matches!(
        symptom,
        Symptom::Defect(Defect::WrongConfiguration(..))
            | Symptom::UnfitTarget(UnfitTarget { objection: Some(Objection::WrongConfiguration(_)), .. })
            | Symptom::Harm(_, Consequence { kind: HarmKind::WrongConfiguration, .. })
    );
    let keeps_offline = matches!(symptom, Symptom::Harm(_, harm) if harm.is_outage());
    match blocker {
        OverridableBlocker::QuorumLost { .. } | OverridableBlocker::QuorumLeftToChance { .. } => {
            victim == Some(HarmedObject::Cluster)
        }
        OverridableBlocker::WrongConfiguration { resource, .. } => misconfigures && hits(resource),
        OverridableBlocker::BadOwner(owner) => match owner.problem {
            ProblemAfterMove::WrongConfiguration => misconfigures && hits(&owner.resource),
            ProblemAfterMove::Offline | ProblemAfterMove::TooNewToCommit => {
                keeps_offline && hits(&owner.resource)
            }
        },
        OverridableBlocker::WorkloadsLeftOffline(names) => {
            keeps_offline && names.iter().any(|name| hits(name))
        }
        OverridableBlocker::NotWorking(one) => match &one.effect {
            SideEffect::NotWorking(gaps) => gaps.iter().any(|gap| symptom.gaps().contains(gap)),
            _ => false,
        },
        _ => false,
    }
}

/// Returns true if a recovery objective is missed after a step, but not at the end of the plan.
pub fn misses_objective_temporarily(plan: &Plan, step: &SimulatedStep) -> bool {
    let gate = &plan.safety_gate;
    let blocking = gate.overridable_blockers.iter().filter_map(|one| match one {
        OverridableBlocker::PromiseBroken(objective) => Some(objective),
        _ => None,
    });
    let warned = gate.warnings.iter().filter_map(|one| match one {
        PlanWarning::PromiseNotKept(objective) => Some(objective),
        _ => None,
    });
    let lasting: Vec<_> = blocking.chain(warned).collect();
    step.checks.broken_promises.iter().any(|objective| !lasting.contains(&objective))
}
