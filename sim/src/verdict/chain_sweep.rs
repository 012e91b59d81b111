//! Finds the chains of calls that a failover breaks, and the single faults that cause such a failover.

use std::sync::atomic::{AtomicBool, Ordering};

use super::outcomes::Outcomes;
use crate::call_chain::{ChainChange, worse_after, worse_elsewhere};
use crate::chain::{self, Chain, Ends, Start, Turn};
use crate::model::object::Object;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Action;
use crate::sweep::Settings;

/// Work budget, in runs times resources.
const BUDGET: usize = 500_000;
/// The most random outcomes of one fault.
const MAX_OUTCOMES: usize = 16;
/// The time that the cluster gets to become stable.
const HORIZON: Millis = Millis::hours(24);

/// The effect of failovers on the chains that work today.
#[derive(Debug, Clone, Default)]
pub struct ChainSweep {
    /// Each distinct result other than working; those that a single fault causes come first.
    pub breaks: Vec<ChainBreak>,
    /// Whether the lists of faults may be incomplete, because the budget ran out or the search was stopped.
    pub has_untried_faults: bool,
    /// Whether some chain has too many placements to try, so that `breaks` has only those that a fault led
    /// to.
    pub has_untried_placements: bool,
}

/// A chain that is broken or unknown with its roles on other nodes.
#[derive(Debug, Clone)]
pub struct ChainBreak {
    /// The chain, the nodes and the result.
    pub change: ChainChange,
    /// The single faults that can lead to it. If there is none, it takes a move or several faults.
    pub faults: Vec<Action>,
}

impl ChainSweep {
    /// Tries every placement of the roles of each chain, and then each fault of `vocabulary` if one of them
    /// is bad.
    pub fn of(vocabulary: &Scenario, settings: &Settings, stop: &AtomicBool) -> ChainSweep {
        let estate = &vocabulary.estate;
        let (changes, is_complete) = worse_elsewhere(estate);
        let breaks = changes.into_iter().map(|change| ChainBreak { change, faults: Vec::new() }).collect();
        let mut sweep =
            ChainSweep { breaks, has_untried_faults: false, has_untried_placements: !is_complete };
        if sweep.breaks.is_empty() && is_complete {
            return sweep;
        }
        let scenario = Scenario { horizon: SimTime::START + HORIZON, ..Scenario::of_nothing(estate.clone()) };
        let turns = vec![Turn { start: Start::At(SimTime::START), lines: vec![0] }];
        let mut chain = Chain { scenario, turns, ends: Ends::AtRest };
        let max_outcomes = if settings.textbook { 1 } else { MAX_OUTCOMES };
        let mut runs_left = BUDGET / estate.resources.len().max(1);
        for fault in relevant_faults(vocabulary) {
            if runs_left == 0 || stop.load(Ordering::Relaxed) {
                sweep.has_untried_faults = true;
                break;
            }
            chain.scenario.script = vec![ScriptStep { at: SimTime::START, action: fault.clone() }];
            Outcomes::of(&chain.scenario, true).for_each(max_outcomes, |choices| {
                runs_left = runs_left.saturating_sub(1);
                let simulated = chain::simulate(&chain, choices).expect("a single turn cannot be overtaken");
                for change in worse_after(estate, &simulated.before, &simulated.run.last) {
                    sweep.note(change, fault);
                }
            });
        }
        sweep.breaks.sort_by_key(|one| (one.faults.is_empty(), !one.change.outcome.verdict.is_broken()));
        sweep
    }

    fn note(&mut self, change: ChainChange, fault: &Action) {
        match self.breaks.iter_mut().find(|known| known.change.is_like(&change)) {
            Some(known) if known.faults.last() == Some(fault) => {}
            Some(known) => {
                // The placement that is shown must be one that the first fault leads to.
                if known.faults.is_empty() {
                    known.change = change;
                }
                known.faults.push(fault.clone());
            }
            None => self.breaks.push(ChainBreak { change, faults: vec![fault.clone()] }),
        }
    }
}

/// The faults of nodes, sites and networks, and those of resources in the roles of a chain. Node losses come
/// first.
fn relevant_faults(vocabulary: &Scenario) -> Vec<&Action> {
    let estate = &vocabulary.estate;
    let is_relevant = |fault: &&Action| match fault.target().0 {
        Object::Resource(resource) => {
            estate.calls.roles().any(|role| role == estate.resources[resource].group)
        }
        _ => true,
    };
    let mut faults: Vec<&Action> =
        vocabulary.script.iter().map(|step| &step.action).filter(is_relevant).collect();
    faults.sort_by_key(|fault| !matches!(fault, Action::NodePowerOff(_)));
    faults
}
