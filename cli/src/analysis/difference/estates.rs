//! Two estates, compared over every single fault: how each ends when nothing happens, and after each fault.

use std::collections::BTreeMap;

use callboard_sim::chain::{self, Chain, Ends, Start, Turn};
use callboard_sim::choices::Nominal;
use callboard_sim::clients;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::{Action, Request, RequestAction, Scenario, ScriptStep, StoreName};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::run::Run;
use callboard_sim::ssis::{self, Effective};
use callboard_sim::sweep::vocabulary::{self, TooMany};
use callboard_validator::written;

use super::compare::common;
use super::comparison::Comparison;
use super::{EndState, Resource};

// Earlier name.
#[deprecated(note = "renamed to `after`")]
pub use after as course;

/// Compares two estates after each fault that both can have.
pub fn compare(a: Estate, b: Estate) -> Result<Comparison, TooMany> {
    compare_without(a, b, &[])
}

/// The same, without the resources of these names.
pub(crate) fn compare_without(a: Estate, b: Estate, left_out: &[String]) -> Result<Comparison, TooMany> {
    let (faults_a, faults_b) = (faults(&a)?, faults(&b)?);
    let (mut a, mut b) = (idle(a), idle(b));
    let mut comparison = Comparison::of("estates");
    let mut undisturbed = None;
    for ([when, _], (fault, other)) in common(&faults_a, &faults_b) {
        let mut ends = (after(&mut a, fault.as_ref()), after(&mut b, other.as_ref()));
        for name in left_out {
            ends.0.resources.remove(name);
            ends.1.resources.remove(name);
        }
        comparison.compare(when, &ends.0, &ends.1);
        undisturbed = undisturbed.or_else(|| fault.is_none().then_some(ends));
    }
    let (of_a, of_b) = undisturbed.expect("nothing can happen to any estate");
    comparison.add_unmatched("", &faults_a, &faults_b);
    comparison.add_unmatched("resource ", &of_a.resources, &of_b.resources);
    comparison.add_unmatched("client ", &of_a.clients, &of_b.clients);
    if common(&of_a.resources, &of_b.resources).next().is_none() && left_out.is_empty() {
        comparison.compared = 0;
    }
    Ok(comparison)
}

/// The fault that is none: nothing happens.
pub const NOTHING: &str = "nothing happens";

/// How long the cluster has to come to rest after a fault.
const PATIENCE: Millis = Millis::hours(24);

/// The faults of an estate by what is asked for; none stands for nothing.
pub fn faults(estate: &Estate) -> Result<BTreeMap<String, Option<Action>>, TooMany> {
    let faults = vocabulary::faults(estate, &FaultClass::ALL)?;
    let faults = faults.into_iter().map(|fault| (written::line(estate, &fault), Some(fault)));
    Ok([(NOTHING.to_owned(), None)].into_iter().chain(faults).collect())
}

/// An estate to which nothing happens, to be given one fault after the other.
pub fn idle(estate: Estate) -> Chain {
    let scenario = Scenario { horizon: SimTime::START + PATIENCE, ..Scenario::of_nothing(estate) };
    Chain { scenario, turns: Vec::new(), ends: Ends::AtRest }
}

/// How an estate ends after a fault, when everything takes its typical time.
pub fn after(chain: &mut Chain, fault: Option<&Action>) -> EndState {
    let at = SimTime::START;
    chain.scenario.script =
        fault.iter().map(|fault| ScriptStep { at, action: Action::clone(fault) }).collect();
    chain.turns = fault.iter().map(|_| Turn { start: Start::At(at), lines: vec![0] }).collect();
    let played = chain::play(chain, &mut Nominal).expect("a single turn is overtaken by no other");
    of_run(&chain.scenario.estate, &played.run)
}

fn of_run(estate: &Estate, run: &Run) -> EndState {
    let world = &run.last;
    let resources = estate.resources.pairs().map(|(id, resource)| {
        let at_rest = Resource {
            state: world.resources[id].state.name().to_owned(),
            node: estate.cluster.nodes[world.owner_of(estate, id)].name.clone(),
            effective: ssis::effective(estate, world, id).map(Effective::name).map(str::to_owned),
        };
        (resource.name.clone(), at_rest)
    });
    let alternatives = estate
        .resources
        .pairs()
        .filter(|(id, _)| estate.is_alternative(*id))
        .map(|(_, one)| one.name.clone())
        .collect();
    let mut end = EndState { resources: resources.collect(), alternatives, ..EndState::default() };
    for (id, client) in estate.clients.pairs() {
        for (store, name) in [(StoreName::Msdb, "msdb"), (StoreName::FileSystem, "file-system")] {
            let request = Request { action: RequestAction::List, store, package: None };
            let answer = clients::ask(estate, world, id, request);
            end.clients.insert(format!("{} to {name}", client.name), answer.verdict.name().to_owned());
        }
    }
    for outage in &run.outages {
        let length = outage.to.map(|to| to.since(outage.from).0);
        end.add_outage(&estate.resources[outage.resource].name, length);
    }
    end
}
