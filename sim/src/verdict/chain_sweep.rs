//! Finds the chains of calls that a failover breaks, and the single faults that cause such a failover.

use std::sync::atomic::AtomicBool;

use super::trial::{Outcome, Pace, Search};
use crate::call_chain::{ChainRegression, regressions_after_failover, regressions_on_other_owners};
use crate::model::object::Object;
use crate::model::scenario::Scenario;
use crate::model::verb::Action;
use crate::sweep::Settings;

/// The effect of failovers on the chains of service calls that work before any fault.
#[derive(Debug, Clone, Default)]
pub struct CallChainSweep {
    /// The distinct ways in which a call chain stops working; those that a single fault causes come first.
    pub broken_chains: Vec<CallChainBreak>,
    /// Whether some faults were not simulated, because the work limit was reached or the search was stopped.
    pub has_untried_faults: bool,
    /// Whether some chain of service calls has too many assignments of its roles to nodes to try them all.
    /// Then only the failures that a simulated fault led to are listed.
    pub has_untried_placements: bool,
}

/// A chain of service calls that fails, or may fail, when its roles run on other nodes.
#[derive(Debug, Clone)]
pub struct CallChainBreak {
    /// The call chain, the nodes that its roles have moved to, and the result of its calls there.
    pub regression: ChainRegression,
    /// The single faults that can cause this break of a chain of service calls. If there is none, it takes a
    /// move or several faults.
    pub causing_faults: Vec<Action>,
}

impl CallChainSweep {
    /// Checks each chain of service calls with every assignment of its roles to nodes. If an assignment
    /// breaks the chain, simulates each fault of `fault_list` to find those that lead to it.
    pub fn run(fault_list: &Scenario, settings: &Settings, stop: &AtomicBool) -> CallChainSweep {
        let estate = &fault_list.estate;
        let (changes, is_complete) = regressions_on_other_owners(estate);
        let breaks = changes
            .into_iter()
            .map(|change| CallChainBreak { regression: change, causing_faults: Vec::new() })
            .collect();
        let mut sweep = CallChainSweep {
            broken_chains: breaks,
            has_untried_faults: false,
            has_untried_placements: !is_complete,
        };
        if sweep.broken_chains.is_empty() && is_complete {
            return sweep;
        }
        let mut search = Search::new(estate, settings, stop);
        for fault in faults_affecting_call_chains(fault_list) {
            // An outcome that is left out hides no break, only a cause of one: the placements were tried above.
            let coverage = search.try_faults(&[fault], Pace::Together, |Outcome { simulated, .. }| {
                for change in regressions_after_failover(estate, &simulated.before, &simulated.run.last) {
                    sweep.record_broken_chain(change, fault);
                }
            });
            sweep.has_untried_faults |= coverage.is_none();
        }
        sweep.broken_chains.sort_by_key(|one| {
            (one.causing_faults.is_empty(), !one.regression.outcome_after_failover.verdict.is_broken())
        });
        sweep
    }

    fn record_broken_chain(&mut self, change: ChainRegression, fault: &Action) {
        match self.broken_chains.iter_mut().find(|known| known.regression.is_same_regression(&change)) {
            Some(known) if known.causing_faults.last() == Some(fault) => {}
            Some(known) => {
                // The placement that is shown must be one that the first fault leads to.
                if known.causing_faults.is_empty() {
                    known.regression = change;
                }
                known.causing_faults.push(fault.clone());
            }
            None => self
                .broken_chains
                .push(CallChainBreak { regression: change, causing_faults: vec![fault.clone()] }),
        }
    }
}

/// Returns the faults of nodes, sites and networks, and those of resources in the roles of a call chain. Node
/// losses come first.
fn faults_affecting_call_chains(fault_list: &Scenario) -> Vec<&Action> {
    let estate = &fault_list.estate;
    let is_relevant = |fault: &&Action| match fault.target().0 {
        Object::Resource(resource) => {
            estate.call_graph.service_roles().any(|role| role == estate.resources[resource].group)
        }
        _ => true,
    };
    let mut faults: Vec<&Action> =
        fault_list.script.iter().map(|step| &step.action).filter(is_relevant).collect();
    faults.sort_by_key(|fault| !matches!(fault, Action::NodePowerOff(_)));
    faults
}
