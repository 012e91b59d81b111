//! Repeats the most important faults that `callboard sweep` found as detailed `what-if` simulations. Their
//! number is bounded, so that a report takes about as long as one sweep.

use callboard_sim::chain::{BatchStartTime, ScriptStepBatch, StopCondition, WhatIfSequence};
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::{Assessment, AssessmentOptions};
use callboard_validator::finding::Report;

use super::failures::{FailingComponent, WhatIfResult, has_lasting_damage};
use super::replay::{FailureTimelineV1, WhatIfSimulation};
use crate::analysis::findings::roles_with_unsimulated_problems;
use crate::analysis::sweep::SweepResult;
use crate::answer;

/// Work budget for all `what-if` simulations of a report. Each costs the number of nodes times the number of
/// resources.
const WHAT_IF_WORK_BUDGET: usize = 40_000;
const MIN_WHAT_IF_RUNS: usize = 6;
const MAX_WHAT_IF_RUNS: usize = 28;
/// The simulated time that the cluster gets to become stable after a fault, as in `what-if`.
const STABILIZATION_TIMEOUT: Millis = Millis::hours(24);

/// Runs a detailed `what-if` simulation for as many faults as the work budget allows. Of each kind of
/// component, those with the worst effect come first, and servers get the largest share of the budget.
pub(super) fn simulate_worst_faults(
    parts: &mut [FailingComponent<'_>],
    swept: &SweepResult,
    report: &Report,
) {
    let estate = &swept.vocabulary.estate;
    let mut candidates = Vec::new();
    for of_kind in parts.chunk_by_mut(|a, b| a.kind == b.kind) {
        for (rank, part) in of_kind.iter_mut().enumerate() {
            // The priority of the part's first case, and the distance to its next. The lowest number goes first.
            let (first, step) = match (part.kind.is_server_or_site(), has_lasting_damage(&part.role_damage)) {
                (true, _) => (rank / 3, 2),
                (false, true) => (rank, MAX_WHAT_IF_RUNS),
                (false, false) => (rank + 3, MAX_WHAT_IF_RUNS),
            };
            candidates.extend(
                part.faults_by_effect
                    .iter_mut()
                    .enumerate()
                    .map(|(number, case)| (first + step * number, case)),
            );
        }
    }
    candidates.sort_by_key(|(priority, _)| *priority);
    let size = (estate.cluster.nodes.len() * estate.resources.len()).max(1);
    candidates.truncate((WHAT_IF_WORK_BUDGET / size).clamp(MIN_WHAT_IF_RUNS, MAX_WHAT_IF_RUNS));
    let suspects = roles_with_unsimulated_problems(estate, &report.findings);
    let mut chain = WhatIfSequence {
        scenario: Scenario::without_script(estate.clone()),
        turns: Vec::new(),
        ends: StopCondition::AtRest,
    };
    for (number, (_, case)) in (1..).zip(candidates) {
        set_single_fault_script(&mut chain, case.representative_fault);
        let (outcome, assessment) = Assessment::simulate(
            &mut chain,
            AssessmentOptions { roles_with_doubtful_failover: &suspects, skips_further_failures: false },
        )
        .expect("a single turn can't be overtaken");
        let answer = answer::what_if::what_if_answer(&swept.path, &chain, &outcome, &assessment, report, &[]);
        let replay = FailureTimelineV1::from_run(
            &WhatIfSimulation {
                action_sequence: &chain,
                outcome: &outcome,
                assessment: &assessment,
                seed: None,
            },
            answer,
        );
        case.what_if_result = Some(WhatIfResult { timeline_number: number, assessment, timeline: replay });
    }
}

/// Makes one fault the only content of a `what-if` simulation's script. A temporary fault takes two steps:
/// its start and its end.
fn set_single_fault_script(chain: &mut WhatIfSequence, fault: &Action) {
    let step = |after: Millis, action: Action| ScriptStep { at: SimTime::START + after, action };
    let (lasts, script) = match fault {
        Action::Interruption { fault, lasts } => {
            let end = fault.action_ending_fault().map(|end| step(*lasts, end));
            (*lasts, [step(Millis::ZERO, Action::clone(fault))].into_iter().chain(end).collect())
        }
        _ => (Millis::ZERO, vec![step(Millis::ZERO, fault.clone())]),
    };
    chain.turns = vec![ScriptStepBatch {
        start: BatchStartTime::At(SimTime::START),
        lines: (0..).take(script.len()).collect(),
    }];
    (chain.scenario.script, chain.scenario.horizon) =
        (script, SimTime::START + lasts + STABILIZATION_TIMEOUT);
}
