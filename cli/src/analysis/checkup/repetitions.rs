//! Finds the problems that only repeat something that is broken now.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::stall::Stall;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::change::Repair;

use super::{Problem, Remedy, Symptom};

/// A server or group that is down covers its replicas, and any defect covers a finding that its own repair clears.
pub(super) fn mark(problems: &mut [Problem], estate: &Estate) {
    let defects = problems.iter().filter(|one| matches!(one.lead(), Symptom::Defect(_)));
    let mut of_defects = Vec::from_iter(defects.filter_map(|one| repairs(estate, one)).flatten());
    of_defects.dedup();
    for problem in problems {
        problem.is_repetition = if let Symptom::Defect(Defect::ReplicaWithoutData(id)) = *problem.lead() {
            // Any other fault of its own would outlast the start of the server or the group.
            let mut stalls = estate.stalls(id);
            stalls
                .retain(|stall| !matches!(stall, Stall::SuspendedOnPrimary(_) | Stall::UnusableOnPrimary(_)));
            matches!(stalls[..], [Stall::ServerDown | Stall::NoPrimary])
                && !estate.replica_nodes(id).is_empty()
        } else {
            matches!(problem.lead(), Symptom::Finding(_))
                && repairs(estate, problem).is_some_and(|own| own.iter().all(|one| of_defects.contains(one)))
        };
    }
}

/// Returns the repairs that cure a problem; `None` if it takes anything else.
fn repairs(estate: &Estate, problem: &Problem) -> Option<Vec<Repair>> {
    let Remedy::Change(cure) = &problem.remedy else { return None };
    let all: Option<Vec<Repair>> = cure.edits.iter().map(|edit| edit.repair(estate)).collect();
    all.filter(|all| !all.is_empty())
}
