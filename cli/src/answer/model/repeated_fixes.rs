//! Keeps an answer from advising one fix twice.

use std::collections::BTreeSet;

use super::Statement;
use super::layout::Group;
use crate::json::parts::LabelV1;

/// The fix of a problem says the most, so it is the one that stays. A recovery keeps all its steps and their commands.
pub(super) fn remove(groups: &mut Vec<Group>) {
    let steps = groups.iter().flatten().filter(|one| !one.steps.is_empty());
    let in_recoveries = BTreeSet::from_iter(steps.flat_map(|one| one.fixes.clone()));
    let mut advised = BTreeSet::new();
    let (of_problems, others): (Vec<_>, Vec<_>) =
        groups.iter_mut().partition(|group| has_fix_of_problem(group));
    for group in of_problems.into_iter().chain(others) {
        // A problem that is listed in full never goes without its fix.
        let is_kept = has_fix_of_problem(group) && group[0].label == LabelV1::Problem;
        group.retain_mut(|one| {
            if one.fixes.is_empty() || !one.steps.is_empty() || !one.weight.has_line() {
                return true;
            }
            let is_repeated = one.fixes.is_subset(&advised);
            advised.extend(one.fixes.iter().cloned());
            if is_repeated || one.fixes.is_subset(&in_recoveries) {
                one.commands.clear();
            }
            if is_repeated && let Some(alternative) = one.alternative.take() {
                *one = Statement::new(one.label, alternative);
                return true;
            }
            is_kept || !is_repeated
        });
    }
    groups.retain(|group| !group.is_empty());
}

fn has_fix_of_problem(group: &Group) -> bool {
    let is_simulated = |one: &Statement| one.advice.as_ref().is_some_and(|advice| advice.simulated);
    group.iter().any(|one| one.label.is_fix() && (group.len() > 1 || is_simulated(one)))
}

/// Lets neighboring findings share their fix, or the note that none is known. It then follows the last of them.
pub(super) fn share(groups: &mut [Group]) {
    for at in 1..groups.len() {
        let ([.., earlier], [later, ..]) = groups.split_at_mut(at) else { continue };
        if have_same_fix(earlier, later) {
            earlier.pop();
        }
    }
}

/// Each error in the syntax of a file keeps its fix, because the reader corrects them one by one.
fn have_same_fix(one: &Group, other: &Group) -> bool {
    let ([finding, fix], [other_finding, other_fix]) = (&one[..], &other[..]) else { return false };
    finding.citation.as_ref().is_some_and(|citation| !citation.code.starts_with("SYN"))
        && finding.label == other_finding.label
        && (fix.label.is_fix() || fix.label == LabelV1::Note)
        && fix == other_fix
}
