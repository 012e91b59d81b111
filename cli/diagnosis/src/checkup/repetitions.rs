//! Finds the problems that only repeat something that is broken now, or that the fix of another one ends too.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::mem::discriminant;

use callboard_sim::decisions::served::UnservedCause;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::stall::Stall;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::rule::RuleEffect;
use callboard_validator::words::names::same_name;

use super::causes::repeats_failed_provider;
use super::{Fix, Problem, Remedy, Symptom};

/// A server or group that is down covers its replicas, and any defect covers a finding that its own repair clears.
pub(super) fn mark(problems: &mut [Problem], estate: &Estate) {
    let defects = problems.iter().filter(|one| matches!(one.lead(), Symptom::Defect(_)));
    let mut of_defects = Vec::from_iter(defects.filter_map(repairs).flatten());
    of_defects.dedup();
    let unusable =
        problems.iter().filter(|one| matches!(one.lead(), Symptom::Defect(Defect::DatabaseUnusable(..))));
    let with_unusable_database = BTreeSet::from_iter(unusable.map(|one| one.lead().role(estate)));

    for problem in problems {
        let has_unusable_database = || with_unusable_database.contains(&problem.lead().role(estate));
        problem.is_repetition = if let Symptom::Defect(Defect::ReplicaWithoutData(id)) = *problem.lead() {
            // Any other fault of its own would outlast the start of the server or the group.
            let mut stalls = estate.stalls(id);
            let repeats_primary = matches!(stalls[..], [Stall::UnusableOnPrimary(_)])
                && !estate.is_disconnected_without_reason(id)
                && has_unusable_database();
            stalls
                .retain(|stall| !matches!(stall, Stall::SuspendedOnPrimary(_) | Stall::UnusableOnPrimary(_)));
            repeats_primary
                || matches!(stalls[..], [Stall::ServerDown | Stall::NoPrimary])
                    && !estate.replica_nodes(id).is_empty()
        } else if problem.lead().finding().is_some_and(|one| one.flaw == Some(FlawKind::DatabaseSuspect)) {
            has_unusable_database()
        } else {
            problem.lead().finding().is_some_and(|one| repeats_failed_provider(estate, one))
                || matches!(problem.lead(), Symptom::Finding(_))
                    && repairs(problem).is_some_and(|own| own.iter().all(|one| of_defects.contains(one)))
        };
    }
}

/// Returns the repairs that cure a problem; `None` if it takes anything else.
fn repairs(problem: &Problem) -> Option<Vec<Fix>> {
    let Remedy::Change(cure) = &problem.remedy else { return None };
    (!cure.edits.is_empty() && cure.edits.iter().all(|fix| matches!(fix, Fix::Repair(_))))
        .then(|| cure.edits.clone())
}

/// A fault of an instance is a problem of each of its groups, but one thing to repair.
pub(super) fn mark_shared_fixes(problems: &mut [Problem], estate: &Estate) {
    let causes_of =
        |one: &Problem| BTreeSet::from_iter(one.symptoms.iter().flat_map(|symptom| symptom.causes(estate)));
    let causes = Vec::from_iter(problems.iter().map(causes_of));
    let mut order = Vec::from_iter((0..problems.len()).filter(|at| !problems[*at].is_repetition));
    order.sort_by_key(|at| (!problems[*at].is_broken_now(), Reverse(problems[*at].fixes().len())));
    let mut firsts: Vec<usize> = Vec::new();
    for at in order {
        let own = &problems[at];
        let ends_it = |first: &usize| {
            let (fixes, others) = (own.fixes(), problems[*first].fixes());
            let is_covered = !fixes.is_empty()
                && fixes
                    .iter()
                    .all(|fix| matches!(fix, Fix::Repair(_) | Fix::StartType(..)) && others.contains(fix));
            discriminant(&own.remedy) == discriminant(&problems[*first].remedy)
                && (is_covered || !causes[at].is_empty() && causes[at] == causes[*first])
        };
        match firsts.iter().copied().find(ends_it) {
            Some(first) => [first, at].into_iter().for_each(|one| problems[one].shared_fix = Some(first)),
            None => firsts.push(at),
        }
    }
    for at in 0..problems.len() {
        if let Some(cause) = problems.iter().position(|one| misconfigures(estate, one, &problems[at])) {
            [at, cause].into_iter().for_each(|one| problems[one].shared_fix = Some(at));
        }
    }
}

/// Returns whether a mistake without a simulated fix is why a service runs with the wrong configuration now.
fn misconfigures(estate: &Estate, mistake: &Problem, broken: &Problem) -> bool {
    if mistake.shared_fix.or(broken.shared_fix).is_some() {
        return false;
    }
    if let Symptom::Defect(Defect::PackagesUnserved(unserved)) = *broken.lead() {
        return unserved.cause != UnservedCause::NoService
            && discriminant(&mistake.remedy) == discriminant(&broken.remedy)
            && mistake.symptoms.iter().filter_map(Symptom::finding).any(|finding| {
                let node = &estate.cluster.nodes[unserved.node].name;
                finding.effect() == RuleEffect::WrongConfiguration
                    && finding
                        .causes()
                        .iter()
                        .any(|cause| cause.server.is_empty() || same_name(&cause.server, node))
            });
    }

    let Symptom::Defect(Defect::WrongConfiguration(service, _)) = *broken.lead() else { return false };
    let is_wrong_start = |one: &Symptom| matches!(one, Symptom::Harm(_, harm) if harm.wrong_start.is_some_and(|(own, _)| own == service));
    let owner = &estate.cluster.nodes[estate.groups[estate.resources[service].group].owner_node].name;
    let mut causes = mistake.symptoms.iter().flat_map(|one| one.causes(estate));
    mistake.symptoms.iter().any(is_wrong_start)
        && mistake.fixes().is_empty()
        && broken.fixes().is_empty()
        && causes.any(|cause| cause.server.is_empty() || same_name(&cause.server, owner))
}
