//! Lets one examination try the like cures of many availability groups.
//!
//! An examination covers the whole cluster, so one for each group would cost the square of their number. The members
//! of a batch go through the search together, and part as soon as they differ in anything that it decides on.

use std::collections::BTreeMap;
use std::mem::{Discriminant, discriminant};

use callboard_sim::impact::fix::Repair;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::sweep::interchangeable::is_independent_availability_group;
use callboard_sim::verdict::HarmedObject;

use super::{Fix, Symptom};

/// For each member of a batch, the number of the smaller batch in which it starts again.
pub(super) struct Split(Vec<usize>);

/// Returns the value that every member of a batch has.
pub(super) fn agree<T: PartialEq>(values: impl IntoIterator<Item = T>) -> Result<T, Split> {
    let mut values = Vec::from_iter(values);
    let first_equal = |own: &T| values.iter().take_while(|other| *other != own).count();
    let numbers = Vec::from_iter(values.iter().map(first_equal));
    if numbers.iter().all(|number| *number == 0) { Ok(values.swap_remove(0)) } else { Err(Split(numbers)) }
}

/// Parts all members of a batch that has more than one.
pub(super) fn require_single(count: usize) -> Result<(), Split> {
    agree(0..count).map(drop)
}

/// Does `work` for each member of a wave, in as few batches as it accepts.
pub(super) fn for_each(
    wave: Vec<usize>,
    allows_shortcuts: bool,
    mut work: impl FnMut(&[usize]) -> Result<(), Split>,
) {
    let mut waiting =
        if allows_shortcuts { vec![wave] } else { wave.into_iter().rev().map(|one| vec![one]).collect() };
    while let Some(batch) = waiting.pop() {
        if let Err(Split(numbers)) = work(&batch) {
            let mut parts: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
            for (member, number) in batch.into_iter().zip(numbers) {
                parts.entry(number).or_default().push(member);
            }
            waiting.extend(parts.into_values().rev());
        }
    }
}

/// Returns the positions of some symptoms in waves: the first of each independent group, the second of each, and so
/// on. Any other symptom is a wave of its own, and none overtakes one of the whole cluster.
pub(super) fn waves<'a>(estate: &Estate, symptoms: impl IntoIterator<Item = &'a Symptom>) -> Vec<Vec<usize>> {
    let mut waves: Vec<Vec<usize>> = Vec::new();
    let mut wave_of_turn: BTreeMap<usize, usize> = BTreeMap::new();
    let mut turns: BTreeMap<GroupId, usize> = BTreeMap::new();
    for (at, symptom) in symptoms.into_iter().enumerate() {
        let mut wave = waves.len();
        if symptom.victim(estate) == Some(HarmedObject::Cluster) {
            wave_of_turn.clear();
            turns.clear();
        } else if let Some(role) =
            symptom.role(estate).filter(|role| is_independent_availability_group(estate, *role))
        {
            let turn = turns.entry(role).or_default();
            *turn += 1;
            wave = *wave_of_turn.entry(*turn).or_insert(wave);
        }
        waves.resize(waves.len().max(wave + 1), Vec::new());
        waves[wave].push(at);
    }
    waves
}

/// Returns what the edits of the members of a batch must have in common.
pub(super) fn shape(edits: &[Fix]) -> Vec<Discriminant<Fix>> {
    edits.iter().map(discriminant).collect()
}

/// Returns whether an edit can be tried beside those of other groups. One that is not listed here is tried alone.
pub(super) fn is_confined(edit: &Fix) -> bool {
    matches!(edit, Fix::Suggestion(suggestion) if suggestion.is_for_one_role)
        || matches!(edit, Fix::Repair(repair) if !matches!(repair, Repair::GrantSystem { .. }))
        || matches!(
            edit,
            Fix::AllowOwner(..)
                | Fix::ResetOwners(_)
                | Fix::Synchronous(_)
                | Fix::Automatic(_)
                | Fix::RequiredSecondaries(..)
                | Fix::FailoverThreshold(..)
                | Fix::RestartAndFailOver(_)
                | Fix::AutoStart(_)
                | Fix::Supply(_)
                | Fix::RemoveFlaw(..)
        )
}
