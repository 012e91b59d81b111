//! `diff/1`.

use callboard_sim::model::availability_group::DataLoss;
use callboard_validator::settings::ChangedSetting;
use schemars::JsonSchema;
use serde::Serialize;

use crate::analysis::difference::compare::{Change, Difference, Outage};
use crate::analysis::difference::comparison::Comparison;

/// What starts and what stops working between two estates or two runs.
#[derive(Debug, Default, Serialize, JsonSchema)]
pub struct DiffV1 {
    /// `diff/1`.
    pub schema: &'static str,
    /// The first.
    pub a: String,
    /// The second.
    pub b: String,
    /// `estates`, compared over single faults, or `runs`.
    pub kind: &'static str,
    /// How many cases both have: faults, or runs of one title.
    pub compared: usize,
    /// How many of them are the same.
    pub same: usize,
    /// What only the first has: faults, runs, resources, clients.
    pub only_in_a: Vec<String>,
    /// What only the second has.
    pub only_in_b: Vec<String>,
    /// What differs; cases that differ in the same way stand together.
    pub differences: Vec<DifferenceV1>,
    /// The faults of which not every random outcome was tried.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub incomplete: Vec<String>,
    /// The settings that two estates state differently.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settings: Vec<SettingV1>,
}

/// A setting that differs.
#[derive(Debug, Serialize, JsonSchema)]
pub struct SettingV1 {
    /// What has it, such as `cluster` or `resource SSIS`.
    pub object: String,
    /// Its key; null where only one estate has the object.
    pub key: Option<String>,
    /// In the first; null when it is not stated.
    pub a: Option<String>,
    /// In the second; null when it is not stated.
    pub b: Option<String>,
}

impl From<ChangedSetting> for SettingV1 {
    fn from(ChangedSetting { object, key, a, b }: ChangedSetting) -> Self {
        SettingV1 { object, key, a, b }
    }
}

/// What differs after a fault, or in a run.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DifferenceV1 {
    /// After which faults, or in which runs.
    pub when: Vec<String>,
    /// Resources that are online and as intended in the second only.
    pub starts_working: Vec<ChangeV1>,
    /// Resources that are online and as intended in the first only.
    pub stops_working: Vec<ChangeV1>,
    /// Resources whose state differs otherwise.
    pub changes: Vec<ChangeV1>,
    /// Clients with another verdict.
    pub clients: Vec<ChangeV1>,
    /// Resources that are away for another time.
    pub outages: Vec<AwayV1>,
    /// Roles of availability groups with other data at risk: `none`, `unknown` or `possible`, with the estimate if there is one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub data_loss: Vec<ChangeV1>,
}

/// Something that is otherwise.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ChangeV1 {
    /// What.
    pub object: String,
    /// In the first.
    pub a: String,
    /// In the second.
    pub b: String,
}

/// A resource that is away for another time.
#[derive(Debug, Serialize, JsonSchema)]
pub struct AwayV1 {
    /// Which.
    pub object: String,
    /// In the first; null when it was not back at the end.
    pub a_ms: Option<u64>,
    /// In the second; null when it was not back at the end.
    pub b_ms: Option<u64>,
}

impl DiffV1 {
    /// What the comparison of two files found.
    pub fn of(a: String, b: String, found: Comparison) -> Self {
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
            incomplete: found.incomplete,
            settings: Vec::new(),
        }
    }
}

/// `possible (4000 ms)`.
fn loss(loss: DataLoss) -> String {
    match loss {
        DataLoss::Possible { estimate: Some(lag) } => format!("{} ({} ms)", loss.name(), lag.0),
        _ => loss.name().to_owned(),
    }
}

impl DifferenceV1 {
    /// A difference with what it follows.
    pub fn of(when: Vec<String>, difference: Difference) -> Self {
        let changes = |changes: Vec<Change>| {
            let told = changes.into_iter().map(|Change { object, a, b, .. }| ChangeV1 { object, a, b });
            told.collect()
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
                .map(|(object, [a, b])| ChangeV1 { object, a: loss(a), b: loss(b) })
                .collect(),
            clients: changes(difference.clients),
            outages: outages.map(|Outage { object, a_ms, b_ms }| AwayV1 { object, a_ms, b_ms }).collect(),
        }
    }
}
