//! Begins an answer about a broken cluster with the way back from its outages.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::{Checkup, Problem, Symptom};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_sim::verdict::recovery::Recovery;
use callboard_text::phrases::{name_few, singular_or_plural};

use crate::answer::phrases::recovery::{is_down_without_replicas, statements_with_pointer};
use crate::answer::phrases::wording::{format_nodes, format_role};
use crate::answer::{Answer, Prominence};

/// Returns whether a recovery says more than the advice of each problem. That of a group without a primary points to it.
pub(crate) fn is_worth_stating(estate: &Estate, recovery: &Recovery) -> bool {
    let has_group = recovery.unrestored.iter().any(|role| {
        estate.availability_group_in_role(*role).is_some() || is_down_without_replicas(estate, *role)
    });
    !recovery.ways.is_empty() || has_group || !estate.nodes_without_quorum().is_empty()
}

/// Returns the words that end line 1, and name the outage.
pub(crate) fn for_headline(estate: &Estate, recovery: &Recovery) -> String {
    let seen = estate.nodes_without_quorum();
    if !seen.is_empty() {
        return format!("; there is no quorum on {}", format_nodes(estate, seen));
    }

    let roles =
        BTreeSet::from_iter(recovery.ways.iter().flat_map(|way| &way.restores).chain(&recovery.unrestored));
    let names = name_few(roles.iter().map(|role| format_role(estate, **role)).collect(), "and");
    format!("; {names} {} not work", singular_or_plural(roles.len(), "does", "do"))
}

/// `pointer` tells the reader how to see the steps that come later.
pub(crate) fn add(answer: &mut Answer, estate: &Estate, recovery: &Recovery, pointer: &str) {
    let statements = statements_with_pointer(estate, recovery, pointer);
    answer.add_group(statements.into_iter().map(|one| one.weighing(Prominence::Alarm)).collect());
}

/// Leaves to `-v` the untried advice on the outages that a recovery deals with. `estate` is that of the recovery.
pub(crate) fn demote_other_advice(
    answer: &mut Answer,
    checkup: &Checkup,
    estate: &Estate,
    recovery: &Recovery,
) {
    let own = &checkup.exam.estate;
    let lost_groups =
        recovery.unrestored.iter().filter(|role| estate.availability_group_in_role(**role).is_some());
    let roles = recovery.ways.iter().flat_map(|way| &way.restores).chain(lost_groups);
    let names = BTreeSet::from_iter(roles.map(|role| &estate.groups[*role].name));
    let is_dealt_with = |problem: &&Problem| match problem.lead() {
        Symptom::Defect(Defect::NoQuorum) => true,
        Symptom::Defect(Defect::Offline(role, _)) => names.contains(&own.groups[*role].name),
        _ => false,
    };
    answer.demote_untried(
        &checkup.problems.iter().filter(is_dealt_with).flat_map(|one| one.own_causes(own)).collect(),
    );
}
