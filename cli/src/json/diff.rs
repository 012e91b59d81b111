//! `diff/1`: the JSON output of `diff`.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use callboard_diagnosis::difference::NO_COPY_LEFT;
use callboard_diagnosis::difference::chains::CallChainDifference;
use callboard_diagnosis::difference::compare::{Change, Difference, Outage};
use callboard_diagnosis::difference::comparison::Comparison;
use callboard_sim::call_chain::ChainVerdict;
use callboard_sim::model::availability_group::DataLoss;
use callboard_validator::settings::ChangedSetting;
use schemars::JsonSchema;
use serde::Serialize;

use super::keyword::Keyword;

/// The differences between two estates or two sets of runs.
#[derive(Debug, Default, Serialize, JsonSchema)]
pub(crate) struct DiffV1 {
    /// The format identifier, always `diff/1`.
    pub schema: &'static str,
    /// The path of the first file.
    pub a: String,
    /// The path of the second file.
    pub b: String,
    /// The kind of input: `estates`, which are compared after each single fault, or `runs`.
    pub kind: &'static str,
    /// The number of cases that both compared files have: injected faults, or simulated runs with the same
    /// title.
    pub compared: usize,
    /// The number of compared faults or runs whose result is the same in both inputs.
    pub same: usize,
    /// The faults, runs, resources and clients that only the first of the two compared files has.
    pub only_in_a: Vec<String>,
    /// The faults, runs, resources and clients that only the second of the two compared files has.
    pub only_in_b: Vec<String>,
    /// The differences between the two inputs. Faults or runs that differ in the same way share one entry.
    pub differences: Vec<DifferenceV1>,
    /// The faults for which some random outcomes were not simulated.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub incomplete: Vec<String>,
    /// The settings that two estates state differently.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settings: Vec<SettingDifferenceV1>,
    /// The chains of calls (client to service to service) whose result differs between the two estates, the
    /// worse ones first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chains: Vec<CallChainDifferenceV1>,
}

/// A chain of calls (client to service to service) whose result differs between two estates.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "ChainDifferenceV1")]
pub(crate) struct CallChainDifferenceV1 {
    /// The names of the client and the services in the chain of calls, in call order.
    pub path: Vec<String>,
    /// The owner node of each role for this chain of service calls; null if each role is on the owner node
    /// that its estate states.
    pub placement: Option<BTreeMap<String, String>>,
    /// The result of the chain of service calls in the first estate, as `callboard hop` reports it; null if
    /// that estate has no such chain.
    pub a: Option<&'static str>,
    /// The result of the chain of service calls in the second estate, as `callboard hop` reports it; null if
    /// that estate has no such chain.
    pub b: Option<&'static str>,
    /// How the result of the chain of service calls in the second estate compares with that in the first:
    /// `worse`, `better` or `differs`.
    #[serde(serialize_with = "super::keyword::serialize")]
    #[schemars(with = "String")]
    pub direction: Direction,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Direction {
    Worse,
    Better,
    Differs,
}

impl Keyword for Direction {
    fn keyword(self) -> &'static str {
        match self {
            Direction::Worse => "worse",
            Direction::Better => "better",
            Direction::Differs => "differs",
        }
    }
}

impl CallChainDifferenceV1 {
    pub(crate) fn is_worse(&self) -> bool {
        self.direction == Direction::Worse
    }

    pub(crate) fn from_difference(difference: CallChainDifference) -> Self {
        let direction = match difference.severity_change() {
            Ordering::Greater => Direction::Worse,
            Ordering::Less => Direction::Better,
            Ordering::Equal => Direction::Differs,
        };
        let [a, b] = difference.verdicts.map(|verdict| verdict.map(ChainVerdict::name));
        CallChainDifferenceV1 {
            path: difference.call_path,
            placement: difference.role_owners,
            a,
            b,
            direction,
        }
    }
}

/// A setting that differs between two estates.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "SettingV1")]
pub(crate) struct SettingDifferenceV1 {
    /// The object that has the setting, such as `cluster` or `resource SSIS`.
    pub object: String,
    /// The setting's key; null if only one estate has the object.
    pub key: Option<String>,
    /// The value in the first estate; null if it is not stated.
    pub a: Option<String>,
    /// The value in the second estate; null if it is not stated.
    pub b: Option<String>,
}

impl From<&ChangedSetting> for SettingDifferenceV1 {
    fn from(setting: &ChangedSetting) -> Self {
        let ChangedSetting { object, key, a, b, .. } = setting.clone();
        SettingDifferenceV1 { object, key, a, b }
    }
}

/// The differences between the two compared inputs after one fault, or in one run.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct DifferenceV1 {
    /// The injected faults, or the simulated runs, for which the two compared files differ in this way.
    pub when: Vec<String>,
    /// Resources that are online and correctly configured in the second input, but not in the first.
    pub starts_working: Vec<ChangeV1>,
    /// Resources that are online and correctly configured in the first input, but not in the second.
    pub stops_working: Vec<ChangeV1>,
    /// Resources whose state, node or configuration differs, other than those that start or stop working.
    pub changes: Vec<ChangeV1>,
    /// Client requests that get a different verdict.
    pub clients: Vec<ChangeV1>,
    /// Resources whose total outage time differs.
    pub outages: Vec<OutageChangeV1>,
    /// Availability group roles whose data loss differs: `none`, `unknown` or `possible`, with the estimate
    /// if there is one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub data_loss: Vec<ChangeV1>,
}

/// A resource, role or client request whose result differs between the two compared inputs.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct ChangeV1 {
    /// The name of the resource, role or client request.
    pub object: String,
    /// The result in the first of the two compared files.
    pub a: String,
    /// The result in the second of the two compared files.
    pub b: String,
}

/// A resource whose total outage time differs between the two compared inputs.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "AwayV1")]
pub(crate) struct OutageChangeV1 {
    /// The name of the resource.
    pub object: String,
    /// The outage time in the first input; null if the resource is still offline at the end.
    pub a_ms: Option<u64>,
    /// The outage time in the second input; null if the resource is still offline at the end.
    pub b_ms: Option<u64>,
}

impl DiffV1 {
    /// Converts the comparison of the files `a` and `b` to JSON.
    pub(crate) fn of(a: String, b: String, found: Comparison) -> Self {
        let differences = found.differences.into_iter();
        DiffV1 {
            schema: "diff/1",
            a,
            b,
            kind: found.kind,
            compared: found.compared,
            same: found.same,
            only_in_a: found.only_in_a,
            only_in_b: found.only_in_b,
            differences: differences.map(|(when, difference)| DifferenceV1::of(when, difference)).collect(),
            incomplete: found.partly_simulated_faults,
            settings: Vec::new(),
            chains: Vec::new(),
        }
    }
}

/// Formats a data loss, such as `possible (4000 ms)`.
fn format_data_loss(loss: DataLoss) -> String {
    match loss {
        NO_COPY_LEFT => format!("{} (no copy left)", loss.name()),
        DataLoss::Possible { estimate: Some(lag) } => format!("{} ({} ms)", loss.name(), lag.0),
        _ => loss.name().to_owned(),
    }
}

impl DifferenceV1 {
    /// Converts a difference to JSON. `when` lists the faults or runs that have it.
    pub(crate) fn of(when: Vec<String>, difference: Difference) -> Self {
        let changes = |changes: Vec<Change>| {
            let converted = changes.into_iter().map(|Change { object, a, b, .. }| ChangeV1 { object, a, b });
            converted.collect()
        };
        let outages = difference.outages.into_iter();
        DifferenceV1 {
            when,
            starts_working: changes(difference.starts),
            stops_working: changes(difference.stops),
            changes: changes(difference.changes),
            data_loss: difference
                .data_loss
                .into_iter()
                .map(|(object, [a, b])| ChangeV1 { object, a: format_data_loss(a), b: format_data_loss(b) })
                .collect(),
            clients: changes(difference.clients),
            outages: outages
                .map(|Outage { object, a_ms, b_ms }| OutageChangeV1 { object, a_ms, b_ms })
                .collect(),
        }
    }
}
