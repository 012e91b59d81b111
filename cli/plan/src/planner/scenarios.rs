//! The results of the user's scenarios, which are among the safety checks of a plan.

use std::collections::{BTreeMap, BTreeSet};

/// The runs of a scenario on the cluster before and after a plan.
#[derive(Clone, Default)]
pub struct ScenarioRun {
    pub path: String,
    pub title: String,
    /// The result after the plan.
    pub result: ScenarioResult,
    pub today: ScenarioResult,
    /// The first unmet expectation or error, and then its cause.
    pub reasons: Vec<String>,
    /// The warnings about the test itself.
    pub warnings: Vec<String>,
    pub not_checked: Vec<String>,
    /// The unmet expectations, which are all that an override accepts.
    pub unmet: Vec<String>,
    pub baseline: Baseline,
}

/// The conditions at the start of a plan, against which every later run of a scenario is judged.
#[derive(Clone, Default)]
pub struct Baseline {
    pub owners: BTreeMap<String, String>,
    /// The listeners that must work, each with its role: before the change, and after it.
    pub listeners: [BTreeMap<String, String>; 2],
    /// The objects of the steps that fail even then; `None` until the scenario has run there.
    pub failed_steps: Option<BTreeSet<String>>,
    /// The failure of the scenario, if one of its roles is down then.
    pub outage: Option<String>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum ScenarioResult {
    Pass,
    Fail,
    Unknown,
    /// The scenario cannot run on this cluster.
    Error,
    /// The plan cannot be carried out.
    #[default]
    NotRun,
    /// The scenario expects nothing.
    Untested,
}

impl ScenarioResult {
    pub fn allows_plan(self, is_overridden: bool) -> bool {
        match self {
            ScenarioResult::Pass | ScenarioResult::Untested => true,
            ScenarioResult::Fail | ScenarioResult::Unknown => is_overridden,
            ScenarioResult::Error | ScenarioResult::NotRun => false,
        }
    }
}
