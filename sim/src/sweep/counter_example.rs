//! Turns a fault sequence that violates a promise into a scenario that users can replay.

use super::path::{Path, SweepInitialState};
use super::{BrokenPromise, Exploration};
use crate::judge::promise::ScenarioPromiseChecker;
use crate::model::expectation::{Expectations, PromisesExpectation};
use crate::model::promise::Promise;
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::run::{self, Run};
use crate::world::choices::FixedChoices;

/// A scenario that reproduces a violated promise, with its simulated run.
#[derive(Debug, Clone)]
pub struct CounterExample {
    /// The scenario that reproduces the violation: the timed faults, the random choices, and the expectation
    /// that the estate's promises hold.
    pub scenario: Scenario,
    /// The simulated run of the counterexample's scenario, in which the promise is violated.
    pub run: Run,
    /// The time at which the promise is violated.
    pub broken_at: SimTime,
    /// A description of the cluster state that violates the promise.
    pub instead: String,
}

impl CounterExample {
    /// Builds and runs the scenario that reproduces a violation of a promise, from the fault sequence that
    /// the search found.
    pub fn of(
        fault_list: &Scenario,
        typical_only: bool,
        found: &Exploration,
        broken: &BrokenPromise,
    ) -> Self {
        let promise = &fault_list.estate.promises[broken.breach.promise];
        let scenario = scenario_from_path(
            fault_list,
            typical_only,
            &found.starts,
            &broken.path,
            promise,
            broken.breach.at,
        );
        let run = run::run(&scenario, &mut FixedChoices::new(&scenario.choices));
        CounterExample { run, scenario, broken_at: broken.breach.at, instead: broken.breach.instead.clone() }
    }

    /// Returns whether the replayed scenario violates the promise at this position, as the fault search predicted.
    pub fn is_confirmed(&self, promise: usize) -> bool {
        // The scenario expects nothing else, so it has one judgement for each promise that applies.
        let checkers = ScenarioPromiseChecker::all_for_scenario(&self.scenario);
        checkers
            .iter()
            .zip(&self.run.judgements)
            .any(|(checker, one)| checker.promise_index == promise && !one.held)
    }
}

fn scenario_from_path(
    fault_list: &Scenario,
    typical_only: bool,
    starts: &[SweepInitialState],
    path: &Path,
    promise: &Promise,
    broken_at: SimTime,
) -> Scenario {
    let replayed_path = path.replay(fault_list, starts, typical_only);
    // The other promises are checked too, so run until the longest limit.
    let longest = fault_list.estate.promises.iter().filter_map(|promise| promise.within).max();
    let last =
        replayed_path.strikes.last().map_or(SimTime::START, |(at, _)| *at + longest.unwrap_or_default());
    Scenario {
        title: format!("Promised: {}", promise.text),
        script: replayed_path.script(fault_list),
        choices: replayed_path.chosen,
        expect: Expectations { promises: Some(PromisesExpectation::Kept), ..Expectations::default() },
        horizon: last.max(broken_at) + Millis(1),
        ..Scenario::without_script(fault_list.estate.clone())
    }
}
