//! Two estates, compared over every single fault: how each ends when nothing happens, and after each fault.

use std::collections::BTreeMap;

use callboard_sim::chain::Chain;
use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::Action;
use callboard_sim::sweep::vocabulary::{self, IdlePaths, MOST_FAULTS, TooMany};
use callboard_validator::written;

use super::EndState;
use super::compare::common;
use super::comparison::{Comparison, Item};
use super::outcomes::{self, Differing, Pair};

// Earlier name.
#[deprecated(note = "renamed to `after`")]
pub use after as course;

/// Compares two estates after each fault that both can have.
pub fn compare(a: Estate, b: Estate) -> Result<Comparison, TooMany> {
    compare_without(a, b, &[])
}

/// The same, without the resources of these names.
pub(crate) fn compare_without(a: Estate, b: Estate, left_out: &[String]) -> Result<Comparison, TooMany> {
    let (faults_a, faults_b) = (all_faults(&a), all_faults(&b));
    let (idle_a, idle_b) = (IdlePaths::of(&a), IdlePaths::of(&b));
    let is_redundant = |idle: &IdlePaths, fault: &Option<Action>| {
        fault.as_ref().is_some_and(|fault| idle.is_redundant(fault))
    };
    let count = faults_a.values().filter(|fault| !is_redundant(&idle_a, fault)).count();
    if count > MOST_FAULTS {
        return Err(TooMany(count));
    }
    let mut pair = Pair::new(a, b, left_out);
    let mut comparison = Comparison::of("estates");
    let undisturbed = pair.after([None, None]);
    for ([when, _], (fault, other)) in common(&faults_a, &faults_b) {
        let disturbed = (!is_redundant(&idle_a, fault) || !is_redundant(&idle_b, other))
            .then(|| pair.after([fault.as_ref(), other.as_ref()]));
        let Differing { ends: [of_a, of_b], is_complete } = disturbed.as_ref().unwrap_or(&undisturbed);
        comparison.compare(when, of_a, of_b);
        comparison.incomplete.extend((!is_complete).then(|| when.clone()));
        if matches!(fault, Some(Action::NodePowerOff(_) | Action::SiteLoss(_))) {
            comparison.losses.insert(when.clone());
        }
    }
    let [of_a, of_b] = pair.chains().map(|chain| {
        let mut end = after(chain, None);
        end.resources.retain(|name, _| !left_out.contains(name));
        end
    });
    comparison.add_unmatched(Item::Fault, &faults_a, &faults_b);
    comparison.add_unmatched(Item::Resource, &of_a.resources, &of_b.resources);
    comparison.add_unmatched(Item::Client, &of_a.clients, &of_b.clients);
    if common(&of_a.resources, &of_b.resources).next().is_none() && left_out.is_empty() {
        comparison.compared = 0;
    }
    Ok(comparison)
}

/// The fault that is none: nothing happens.
pub const NOTHING: &str = "nothing happens";

/// The faults of an estate by what is asked for; none stands for nothing.
pub fn faults(estate: &Estate) -> Result<BTreeMap<String, Option<Action>>, TooMany> {
    let faults = all_faults(estate);
    if faults.len() > MOST_FAULTS + 1 { Err(TooMany(faults.len() - 1)) } else { Ok(faults) }
}

fn all_faults(estate: &Estate) -> BTreeMap<String, Option<Action>> {
    let faults = vocabulary::lasting(estate, &FaultClass::WITH_SITES);
    let faults = faults.into_iter().map(|fault| (written::line(estate, &fault), Some(fault)));
    [(NOTHING.to_owned(), None)].into_iter().chain(faults).collect()
}

/// An estate to which nothing happens, to be given one fault after the other.
pub fn idle(estate: Estate) -> Chain {
    outcomes::idle(estate)
}

/// How an estate ends after a fault, when everything takes its typical time.
pub fn after(chain: &mut Chain, fault: Option<&Action>) -> EndState {
    let end = outcomes::simulate(chain, fault, &mut Nominal);
    end.by_name(&chain.scenario.estate)
}
