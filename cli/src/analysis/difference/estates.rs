//! Compares the end states of two estates without a fault, and after each single fault.

use std::collections::BTreeMap;

use callboard_sim::chain::{Chain, InitialState};
use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::Action;
use callboard_sim::sweep::vocabulary::{self, IdlePaths, MAX_FAULTS, TooMany};
use callboard_validator::written;

use super::EndState;
use super::compare::common_entries;
use super::comparison::{Comparison, Item};
use super::outcomes::{self, DifferingEnds, EstatePair};

#[deprecated(note = "renamed to `after`")]
#[doc(hidden)]
pub use after as course;

#[deprecated(note = "renamed to `NO_FAULT`")]
#[doc(hidden)]
pub use NO_FAULT as NOTHING;

/// Compares two estates after each fault that applies to both.
pub fn compare(a: Estate, b: Estate) -> Result<Comparison, TooMany> {
    compare_without(a, b, &[])
}

/// Like [`compare`], but ignores the resources named in `left_out`.
pub(crate) fn compare_without(a: Estate, b: Estate, left_out: &[String]) -> Result<Comparison, TooMany> {
    let (faults_a, faults_b) = (all_faults(&a), all_faults(&b));
    let (idle_a, idle_b) = (IdlePaths::of(&a), IdlePaths::of(&b));
    let is_redundant = |idle: &IdlePaths, fault: &Option<Action>| {
        fault.as_ref().is_some_and(|fault| idle.is_redundant(fault))
    };
    let count = faults_a.values().filter(|fault| !is_redundant(&idle_a, fault)).count();
    if count > MAX_FAULTS {
        return Err(TooMany(count));
    }
    let mut pair = EstatePair::new(a, b, left_out);
    let mut comparison = Comparison::of("estates");
    let undisturbed = pair.simulate_fault([None, None]);
    for ([when, _], (fault, other)) in common_entries(&faults_a, &faults_b) {
        let disturbed = (!is_redundant(&idle_a, fault) || !is_redundant(&idle_b, other))
            .then(|| pair.simulate_fault([fault.as_ref(), other.as_ref()]));
        let DifferingEnds { ends: [of_a, of_b], is_complete } = disturbed.as_ref().unwrap_or(&undisturbed);
        comparison.compare(when, of_a, of_b);
        comparison.incomplete.extend((!is_complete).then(|| when.clone()));
        if matches!(fault, Some(Action::NodePowerOff(_) | Action::SiteLoss(_))) {
            comparison.losses.insert(when.clone());
        }
    }
    let [of_a, of_b] = pair.simulations().map(|chain| {
        let mut end = after(chain, None);
        end.resources.retain(|name, _| !left_out.contains(name));
        end
    });
    comparison.add_unmatched(Item::Fault, &faults_a, &faults_b);
    comparison.add_unmatched(Item::Resource, &of_a.resources, &of_b.resources);
    comparison.add_unmatched(Item::Client, &of_a.clients, &of_b.clients);
    if common_entries(&of_a.resources, &of_b.resources).next().is_none() && left_out.is_empty() {
        comparison.compared = 0;
    }
    Ok(comparison)
}

/// The name of the baseline case, which has no fault.
pub const NO_FAULT: &str = "nothing happens";

/// Returns the single faults of an estate, keyed by their script line. The baseline case maps to `None`.
pub fn faults(estate: &Estate) -> Result<BTreeMap<String, Option<Action>>, TooMany> {
    let faults = all_faults(estate);
    if faults.len() > MAX_FAULTS + 1 { Err(TooMany(faults.len() - 1)) } else { Ok(faults) }
}

fn all_faults(estate: &Estate) -> BTreeMap<String, Option<Action>> {
    let faults = vocabulary::lasting(estate, &FaultClass::WITH_SITES);
    let faults = faults.into_iter().map(|fault| (written::line(estate, &fault), Some(fault)));
    [(NO_FAULT.to_owned(), None)].into_iter().chain(faults).collect()
}

/// Returns a simulation of the estate with an empty script, which [`after`] reuses for each fault.
pub fn idle(estate: Estate) -> Chain {
    outcomes::idle(estate)
}

/// Simulates one fault with typical times, and returns the end state.
pub fn after(chain: &mut Chain, fault: Option<&Action>) -> EndState {
    let end = outcomes::simulate(InitialState::of(&chain.scenario), chain, fault, &mut Nominal);
    end.by_name(&chain.scenario.estate)
}
