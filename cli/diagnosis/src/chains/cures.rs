//! Lists the proved causes that no change of a setting removes. Their cures are steps of the same fix.

use callboard_sim::call_chain::{CallChainFix, ChainAnswer, Symptom};
use callboard_sim::model::logon_check::{CheckKind, Concern};

use super::SimulatedChain;
use super::causes::{Evidence, RankedCause};
use super::warnings::Warning;
use crate::reference::symptoms::{LogonCause, Proof, Situation};

pub type Cure<'a> = (&'static LogonCause, Situation<'a>);

/// `listed` has the causes of a message, if there is one.
pub fn cures_beside<'a>(
    answer: &'a ChainAnswer,
    fix: &'a CallChainFix,
    listed: &[RankedCause<'a>],
) -> Vec<Cure<'a>> {
    let before = SimulatedChain::of(answer);
    let after = SimulatedChain { call_route: &fix.fixed_route, outcome: &fix.outcome_after_fix, ..before };
    let mut all = Vec::new();
    for cause in listed.iter().filter(|cause| cause.is_read()) {
        if let Evidence::Row { row, call, .. } = &cause.evidence {
            all.push((*row, Situation { error: call.error, ..after.situation(call.hop) }));
        }
    }
    all.extend(answer.outcome.failure_causes.iter().filter_map(|cause| before.row_of(cause)));
    all.extend(fix.failed_checks.iter().filter_map(|cause| after.row_of(cause)));
    for warning in after.warnings(&[]).into_iter().filter(|one| one.concern() == Concern::MayStop) {
        if let Warning::Row { row, call } = warning {
            all.push((row, call));
        }
    }
    let mut cures: Vec<Cure<'a>> = Vec::new();
    for (row, call) in all {
        let is_known = row
            .result(&call)
            .is_some_and(|check| cures.iter().any(|(known, at)| known.result(at) == Some(check)));
        if !is_known && !is_simulated(row) && row.finding(&call).is_proved() {
            cures.push((row, call));
        }
    }
    cures
}

/// Whether the simulation follows the cause itself, such as a CNAME, so that its fix has dealt with it.
fn is_simulated(row: &LogonCause) -> bool {
    match row.proof {
        Proof::Derived(_) => row.odds(Symptom::ClockSkew).is_none(),
        Proof::Check(kind) => kind == CheckKind::Impersonation,
        Proof::OfService(_) | Proof::ServiceState(_) => false,
    }
}
