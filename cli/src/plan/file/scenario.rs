//! The scenarios that a plan carries, and their results.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::EmbeddedEstateV1;

/// A scenario from `--scenarios`.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct EmbeddedScenarioV1 {
    /// The name of the scenario among `files`.
    pub(crate) path: String,
    /// The scenario, and the files that it names other than its estate.
    pub(crate) files: EmbeddedEstateV1,
    /// The owner node of each role in the scenario's own estate. Other roles count as at the start of the plan.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) owners: BTreeMap<String, String>,
    /// The role of each listener in the scenario's own estate. Missing if they are those at the start of the plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) listeners: Option<BTreeMap<String, String>>,
}

/// The result of a scenario on the cluster as the plan leaves it.
#[derive(Clone, Default, Serialize, JsonSchema)]
pub(crate) struct PlanScenarioV1 {
    pub(crate) path: String,
    /// The title of the scenario; its path if it cannot be read.
    pub(crate) title: String,
    pub(crate) result: ScenarioResultV1,
    /// The result on the cluster before the change.
    pub(crate) today: ScenarioResultV1,
    /// The first unmet expectation or error, and then its cause.
    pub(crate) reasons: Vec<String>,
    /// The warnings about the test itself, such as an expectation that hides an outage.
    pub(crate) warnings: Vec<String>,
    /// The facts that were not checked. They fail no scenario.
    pub(crate) not_checked: Vec<String>,
    /// The unmet expectations, which are all that an override accepts.
    #[serde(skip)]
    pub(crate) unmet: Vec<String>,
    #[serde(skip)]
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

#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ScenarioResultV1 {
    /// Every expectation is met.
    Pass,
    /// An expectation is not met. It blocks the plan, unless `--override` accepts that.
    Fail,
    /// The simulation cannot tell. It blocks the plan like a failure.
    Unknown,
    /// The scenario cannot run on this cluster. It blocks the plan, even with `--override`.
    Error,
    /// The plan cannot be carried out, so there is no cluster to run the scenario on.
    #[default]
    NotRun,
    /// The scenario expects nothing. It neither blocks the plan nor counts as passed.
    Untested,
}

impl ScenarioResultV1 {
    pub(crate) fn allows_plan(self, is_overridden: bool) -> bool {
        match self {
            ScenarioResultV1::Pass | ScenarioResultV1::Untested => true,
            ScenarioResultV1::Fail | ScenarioResultV1::Unknown => is_overridden,
            ScenarioResultV1::Error | ScenarioResultV1::NotRun => false,
        }
    }
}
