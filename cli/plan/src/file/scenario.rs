//! The scenarios that a plan carries, and their results.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::EmbeddedEstateV1;
use crate::planner::scenarios::ScenarioResult;

/// A scenario from `--scenarios`.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct EmbeddedScenarioV1 {
    /// The name of the scenario among `files`.
    pub path: String,
    /// The scenario, and the files that it names other than its estate.
    pub files: EmbeddedEstateV1,
    /// The owner node of each role in the scenario's own estate. Other roles count as at the start of the plan.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub owners: BTreeMap<String, String>,
    /// The role of each listener in the scenario's own estate. Missing if they are those at the start of the plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub listeners: Option<BTreeMap<String, String>>,
}

/// The result of a scenario on the cluster as the plan leaves it.
#[derive(Serialize, JsonSchema)]
pub(crate) struct PlanScenarioV1 {
    pub(crate) path: String,
    /// The title of the scenario; its path if it cannot be read.
    pub(crate) title: String,
    #[serde(with = "ScenarioResultV1")]
    pub(crate) result: ScenarioResult,
    /// The result on the cluster before the change.
    #[serde(with = "ScenarioResultV1")]
    pub(crate) today: ScenarioResult,
    /// The first unmet expectation or error, and then its cause.
    pub(crate) reasons: Vec<String>,
    /// The warnings about the test itself, such as an expectation that hides an outage.
    pub(crate) warnings: Vec<String>,
    /// The facts that were not checked. They fail no scenario.
    pub(crate) not_checked: Vec<String>,
}

#[derive(Serialize, JsonSchema)]
#[serde(remote = "ScenarioResult", rename_all = "kebab-case")]
#[schemars(rename = "ScenarioResultV1")]
enum ScenarioResultV1 {
    /// Every expectation is met.
    Pass,
    /// An expectation is not met. It blocks the plan, unless `--override` accepts that.
    Fail,
    /// The simulation cannot tell. It blocks the plan like a failure.
    Unknown,
    /// The scenario cannot run on this cluster. It blocks the plan, even with `--override`.
    Error,
    /// The plan cannot be carried out, so there is no cluster to run the scenario on.
    NotRun,
    /// The scenario expects nothing. It neither blocks the plan nor counts as passed.
    Untested,
}
