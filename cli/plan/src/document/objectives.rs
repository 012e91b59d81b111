//! Looks up the words for a recovery objective, which the planner knows only by its text in the estate file.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::promise::Promise;
use callboard_sim::verdict::{HarmKind, RunEffects};
use callboard_sim::world::World;

use crate::planner::Plan;

/// The wording that all answers use. It belongs to a layer above this one.
#[derive(Clone, Copy)]
pub struct Wording {
    pub objective: fn(&Estate, &Promise) -> String,
    /// Returns clauses for a harm of a run, and for its cause.
    pub harm: fn(&Estate, &World, &RunEffects, HarmKind) -> Vec<String>,
}

/// The objectives of the current and the desired estate.
pub struct Objectives(BTreeMap<String, String>);

impl Objectives {
    pub fn of(plan: &Plan, wording: Wording) -> Objectives {
        let mut words = BTreeMap::new();
        for estate in [plan.initial_cluster.estate(), plan.final_cluster.estate()] {
            words.extend(
                estate.promises.iter().map(|one| (one.text.clone(), (wording.objective)(estate, one))),
            );
        }
        Objectives(words)
    }

    pub fn describe<'a>(&'a self, key: &'a str) -> &'a str {
        self.0.get(key).map_or(key, String::as_str)
    }
}
