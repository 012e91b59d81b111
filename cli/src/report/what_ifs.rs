//! Simulates the most important faults of a sweep with `what-if`. Their number is bounded, so a report costs
//! about one sweep.

use callboard_sim::chain::{Chain, Ends, Start, Turn};
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::{Assessment, AssessmentOptions};
use callboard_validator::finding::Report;

use super::failures::{Component, WhatIfResult, has_lasting_damage};
use super::replay::{ReplayV1, SimulatedRun};
use crate::analysis::findings::suspect_roles;
use crate::analysis::sweep::SweepResult;
use crate::answer;

/// Work budget for all replays of a report. One replay costs the number of nodes times the number of
/// resources.
const REPLAY_BUDGET: usize = 40_000;
const MIN_REPLAYS: usize = 6;
const MAX_REPLAYS: usize = 28;
/// The simulated time that the cluster gets to become stable after a fault, as in `what-if`.
const SETTLE_TIMEOUT: Millis = Millis::hours(24);

/// Replays as many fault cases as the work budget allows. The worst components of every kind come first, and
/// servers get the largest share.
pub(super) fn add_replays(parts: &mut [Component<'_>], swept: &SweepResult, report: &Report) {
    let estate = &swept.vocabulary.estate;
    let mut candidates = Vec::new();
    for of_kind in parts.chunk_by_mut(|a, b| a.kind == b.kind) {
        for (rank, part) in of_kind.iter_mut().enumerate() {
            // The priority of the part's first case, and the distance to its next. The lowest number goes first.
            let (first, step) = match (part.kind.is_server_or_site(), has_lasting_damage(&part.role_damage)) {
                (true, _) => (rank / 3, 2),
                (false, true) => (rank, MAX_REPLAYS),
                (false, false) => (rank + 3, MAX_REPLAYS),
            };
            candidates.extend(
                part.cases.iter_mut().enumerate().map(|(number, case)| (first + step * number, case)),
            );
        }
    }
    candidates.sort_by_key(|(priority, _)| *priority);
    let size = (estate.cluster.nodes.len() * estate.resources.len()).max(1);
    candidates.truncate((REPLAY_BUDGET / size).clamp(MIN_REPLAYS, MAX_REPLAYS));
    let suspects = suspect_roles(estate, &report.findings);
    let mut chain =
        Chain { scenario: Scenario::without_script(estate.clone()), turns: Vec::new(), ends: Ends::AtRest };
    for (number, (_, case)) in (1..).zip(candidates) {
        set_fault_script(&mut chain, case.fault);
        let (outcome, assessment) = Assessment::simulate(
            &mut chain,
            AssessmentOptions { suspect_roles: &suspects, skips_further_failures: false },
        )
        .expect("a single turn can't be overtaken");
        let answer = answer::what_if::what_if_answer(&swept.path, &chain, &outcome, &assessment, report, &[]);
        let replay = ReplayV1::from_run(
            &SimulatedRun { chain: &chain, outcome: &outcome, assessment: &assessment, seed: None },
            answer,
        );
        case.replay = Some(WhatIfResult { number, assessment, replay });
    }
}

/// Sets the script of a what-if to one fault. A temporary interruption takes two steps: its start and its
/// end.
fn set_fault_script(chain: &mut Chain, fault: &Action) {
    let step = |after: Millis, action: Action| ScriptStep { at: SimTime::START + after, action };
    let (lasts, script) = match fault {
        Action::Interruption { fault, lasts } => {
            let end = fault.end().map(|end| step(*lasts, end));
            (*lasts, [step(Millis::ZERO, Action::clone(fault))].into_iter().chain(end).collect())
        }
        _ => (Millis::ZERO, vec![step(Millis::ZERO, fault.clone())]),
    };
    chain.turns = vec![Turn { start: Start::At(SimTime::START), lines: (0..).take(script.len()).collect() }];
    (chain.scenario.script, chain.scenario.horizon) = (script, SimTime::START + lasts + SETTLE_TIMEOUT);
}
