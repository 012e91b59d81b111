//! Tests the promises of an estate, and finds the harm that breaks them.

use std::sync::atomic::AtomicBool;

use super::losses::{self, Consequence};
use crate::judge::promise;
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::GroupId;
use crate::model::promise::Promise;
use crate::model::verb::Action;
use crate::sweep::counter_example::CounterExample;
use crate::sweep::{BrokenPromise, Settings, explore_promises, vocabulary};
use crate::verdict::SweepUncertainty;
use crate::verdict::survival::Swept;
use crate::verdict::trial::Trial;

/// The number of faults that are tried for a promise without a limit, as in `sweep`.
const DEFAULT_FAULTS: usize = 2;

/// The promises that are not known to be kept.
#[derive(Debug, Clone, Default)]
pub struct PromiseResults {
    /// The broken promises.
    pub breaches: Vec<Breach>,
    /// The indexes of the promises that depend on an unread fact, or on faults that were not tried.
    pub open: Vec<usize>,
}

/// A broken promise.
#[derive(Debug, Clone)]
pub struct Breach {
    /// Its index in the estate.
    pub promise: usize,
    /// The faults that break it. Empty if it is not kept even without a fault.
    pub faults: Vec<Action>,
    /// The lasting harm of those faults. Empty if the cluster is only too slow.
    pub consequences: Vec<Consequence>,
}

impl PromiseResults {
    /// Returns whether a fault was found that breaks the promise with this index.
    pub(crate) fn is_broken(&self, promise: usize) -> bool {
        self.breaches.iter().any(|breach| breach.promise == promise)
    }

    pub(super) fn test(
        estate: &Estate,
        suspects: &[GroupId],
        is_quick: bool,
        stop: &AtomicBool,
    ) -> PromiseResults {
        let Some(depth) = estate.promises.iter().map(faults_covered).max() else {
            return PromiseResults::default();
        };
        let depth = if is_quick { 1 } else { depth };
        let classes: &[FaultClass] = match estate.promises.iter().all(|one| one.after.only_losses) {
            true => &[FaultClass::Nodes],
            false => &FaultClass::ALL_WITH_SITES,
        };
        // Single faults need a far shorter list.
        let listed = [depth, 1]
            .into_iter()
            .find_map(|depth| Some((vocabulary::scenario_for_sweep(estate, classes, depth).ok()?.0, depth)));
        let Some((faults, depth)) = listed else {
            return PromiseResults { breaches: Vec::new(), open: (0..estate.promises.len()).collect() };
        };
        let settings = Settings { faults: depth, ..Settings::default() };
        let found = explore_promises(&faults, &settings);
        let evidence = SweepUncertainty::from_sweep(&faults, &settings, &found, suspects, stop);
        PromiseResults::from_sweep(Swept {
            faults: &faults,
            settings: &settings,
            found: &found,
            evidence: &evidence,
        })
    }

    pub(super) fn from_sweep(swept: Swept<'_>) -> PromiseResults {
        let promises = &swept.faults.estate.promises;
        let is_open = |index: &usize| {
            swept.found.breach_of(*index).is_none()
                && (!swept.found.is_complete()
                    || faults_covered(&promises[*index]) > swept.settings.faults
                    || swept.evidence.uncertain_promises.contains(index))
        };
        PromiseResults {
            breaches: swept.found.broken.iter().map(|broken| Breach::new(swept, broken)).collect(),
            open: (0..promises.len()).filter(is_open).collect(),
        }
    }
}

impl Breach {
    fn new(Swept { faults: listed, settings, found, .. }: Swept<'_>, broken: &BrokenPromise) -> Breach {
        let (estate, promise) = (&listed.estate, broken.breach.promise);
        let start = &found.starts[usize::from(broken.path.start)].world;
        if !promise::holds(estate, start, &estate.promises[promise]) {
            return Breach { promise, faults: Vec::new(), consequences: Vec::new() };
        }
        let script = CounterExample::of(listed, settings.textbook, found, broken).scenario.script;
        let faults: Vec<Action> = script.into_iter().map(|step| step.action).collect();
        let assessment = losses::assess(&mut Trial::new(estate.clone()), &faults, &[]);
        Breach { promise, faults, consequences: losses::certain_harm(estate, &assessment) }
    }
}

fn faults_covered(promise: &Promise) -> usize {
    promise.after.most.unwrap_or(DEFAULT_FAULTS)
}
