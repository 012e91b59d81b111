//! Looks up the words for a recovery objective, which the planner knows only by its text in the estate file.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::promise::Promise;

use crate::plan::planner::Plan;

/// The wording that all answers use for an objective. It belongs to a layer above this one.
pub(crate) type DescribeObjective = fn(&Estate, &Promise) -> String;

/// The objectives of the current and the desired estate.
pub(crate) struct Objectives(BTreeMap<String, String>);

impl Objectives {
    pub(crate) fn of(plan: &Plan, describe: DescribeObjective) -> Objectives {
        let mut words = BTreeMap::new();
        for estate in [plan.initial_cluster.estate(), plan.final_cluster.estate()] {
            words.extend(estate.promises.iter().map(|one| (one.text.clone(), describe(estate, one))));
        }
        Objectives(words)
    }

    pub(crate) fn describe<'a>(&'a self, key: &'a str) -> &'a str {
        self.0.get(key).map_or(key, String::as_str)
    }
}
