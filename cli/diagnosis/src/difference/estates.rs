//! Compares the end states of two estates without a fault, and after each single fault.

use std::borrow::BorrowMut;
use std::collections::BTreeMap;

use callboard_sim::chain::WhatIfSequence;
use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::verb::{Fault, ServiceTarget};
use callboard_sim::sweep::vocabulary::{self, MAX_FAULTS, TooManyFaults, UnusedDiskPaths};
use callboard_sim::verdict::trial::{Pace, Trial};
use callboard_validator::words::names::same_name;
use callboard_validator::written;

use super::EndState;
use super::compare::common_entries;
use super::comparison::{Comparison, UnmatchedItemKind};
use super::outcomes::{self, DifferingEndStates, EstatePair};

/// Compares two estates after each fault that applies to both.
pub(crate) fn compare(a: Estate, b: Estate) -> Result<Comparison, TooManyFaults> {
    compare_ignoring(a, b, &[])
}

/// Compares two estates after each fault that applies to both, ignoring the resources named in `ignored`.
pub fn compare_ignoring(a: Estate, b: Estate, ignored: &[String]) -> Result<Comparison, TooManyFaults> {
    let (mut faults_a, faults_b) = (all_faults(&a), all_faults(&b));
    faults_a.retain(|_, fault| !fault.as_ref().is_some_and(|fault| hangs_newly_read_group(&a, &b, fault)));

    let (idle_a, idle_b) = (UnusedDiskPaths::from_estate(&a), UnusedDiskPaths::from_estate(&b));
    let is_redundant = |idle: &UnusedDiskPaths, fault: &Option<Action>| {
        fault.as_ref().is_some_and(|fault| idle.is_redundant_path_loss(fault))
    };
    let count = faults_a.values().filter(|fault| !is_redundant(&idle_a, fault)).count();
    if count > MAX_FAULTS {
        return Err(TooManyFaults(count));
    }
    let mut pair = EstatePair::new(a, b, [&faults_a, &faults_b], ignored);
    let mut comparison = Comparison::new("estates");
    let undisturbed = pair.simulate_fault([None, None]);
    for ([case, _], (fault, other)) in common_entries(&faults_a, &faults_b) {
        let disturbed = (!is_redundant(&idle_a, fault) || !is_redundant(&idle_b, other))
            .then(|| pair.simulate_fault([fault.as_ref(), other.as_ref()]));
        let DifferingEndStates { end_states: [of_a, of_b], covers_all_outcomes: is_complete } =
            disturbed.as_ref().unwrap_or(&undisturbed);
        comparison.compare_end_states(case, of_a, of_b);
        comparison.partly_simulated_faults.extend((!is_complete).then(|| case.clone()));
        if matches!(fault, Some(Action::NodePowerOff(_) | Action::SiteLoss(_))) {
            comparison.node_and_site_faults.insert(case.clone());
        }
    }
    let [of_a, of_b] = pair.trials.each_mut().map(|trial| {
        let mut end = typical_end(trial, None);
        end.resources.retain(|name, _| !ignored.contains(name));
        end
    });
    comparison.add_unmatched(UnmatchedItemKind::Fault, &faults_a, &faults_b);
    comparison.add_unmatched(UnmatchedItemKind::Resource, &of_a.resources, &of_b.resources);
    comparison.add_unmatched(UnmatchedItemKind::Client, &of_a.clients, &of_b.clients);
    if common_entries(&of_a.resources, &of_b.resources).next().is_none() && ignored.is_empty() {
        comparison.compared = 0;
    }
    Ok(comparison)
}

/// Returns whether a fault hangs the SQL Server of a group whose replicas only the later estate has. Without replicas,
/// the hang is that of any other service, which ends sooner. So reading them would look like a change for the worse.
fn hangs_newly_read_group(earlier: &Estate, later: &Estate, fault: &Action) -> bool {
    let Action::Fault(Fault::ServiceHang(ServiceTarget::Resource(resource))) = *fault else { return false };
    let twin = later.resources.find(|one| same_name(&one.name, &earlier.resources[resource].name));
    earlier.availability_group(resource).is_none()
        && twin.is_some_and(|twin| later.availability_group(twin).is_some())
}

/// The name of the case in which two estates are compared without any fault.
pub const NO_FAULT: &str = "nothing happens";

/// Returns the single faults of an estate, keyed by their text in a scenario script. The extra key
/// `NO_FAULT` maps to `None`.
pub fn faults(estate: &Estate) -> Result<BTreeMap<String, Option<Action>>, TooManyFaults> {
    let faults = all_faults(estate);
    if faults.len() > MAX_FAULTS + 1 { Err(TooManyFaults(faults.len() - 1)) } else { Ok(faults) }
}

pub fn all_faults(estate: &Estate) -> BTreeMap<String, Option<Action>> {
    let faults = vocabulary::permanent_faults(estate, &FaultClass::ALL_WITH_SITES);
    let faults = faults.into_iter().map(|fault| (written::describe_fault(estate, &fault), Some(fault)));
    [(NO_FAULT.to_owned(), None)].into_iter().chain(faults).collect()
}

/// Returns a simulation of the estate with no faults scheduled yet, which is reused for each fault.
pub fn idle_simulation(estate: Estate) -> WhatIfSequence {
    WhatIfSequence::idle(estate)
}

fn typical_end(trial: &mut Trial<impl BorrowMut<WhatIfSequence>>, fault: Option<&Action>) -> EndState {
    trial.set_up(fault, Pace::Together);
    let run = trial.simulate(&mut Nominal).expect("no action has a stated time").simulated.run;
    outcomes::end_of_run(trial.estate(), &run).to_end_state(trial.estate())
}
