//! The results of the user's scenarios, which are among the safety checks of a plan.

use std::collections::{BTreeMap, BTreeSet};

/// The runs of a scenario on the cluster before and after a plan.
#[derive(Clone, Default)]
pub(crate) struct ScenarioRun {
    pub(crate) path: String,
    pub(crate) title: String,
    /// The result after the plan.
    pub(crate) result: ScenarioResult,
    pub(crate) today: ScenarioResult,
    /// The first unmet expectation or error, and then its cause.
    pub(crate) reasons: Vec<String>,
    /// The warnings about the test itself.
    pub(crate) warnings: Vec<String>,
    pub(crate) not_checked: Vec<String>,
    /// The unmet expectations, which are all that an override accepts.
    pub(crate) unmet: Vec<String>,
    pub(crate) baseline: Baseline,
}

/// The conditions at the start of a plan, against which every later run of a scenario is judged.
#[derive(Clone, Default)]
pub(crate) struct Baseline {
    pub(crate) owners: BTreeMap<String, String>,
    /// The listeners that must work, each with its role: before the change, and after it.
    pub(crate) listeners: [BTreeMap<String, String>; 2],
    /// The objects of the steps that fail even then; `None` until the scenario has run there.
    pub(crate) failed_steps: Option<BTreeSet<String>>,
    /// The failure of the scenario, if one of its roles is down then.
    pub(crate) outage: Option<String>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum ScenarioResult {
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
    pub(crate) fn allows_plan(self, is_overridden: bool) -> bool {
        match self {
            ScenarioResult::Pass | ScenarioResult::Untested => true,
            ScenarioResult::Fail | ScenarioResult::Unknown => is_overridden,
            ScenarioResult::Error | ScenarioResult::NotRun => false,
        }
    }
}
