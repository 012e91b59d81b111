//! The promises of an estate, and the facts and assumptions that a report rests on.

use std::collections::BTreeMap;

use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::findings::TYPE_NOT_SIMULATED;
use crate::analysis::sweep::SweepResult;
use crate::answer::{self, wording};
use crate::json::sweep::SweepV1;
use crate::text::phrases::sentence;
use crate::text::plural;

/// Maximum entries of each list.
const MAX_LISTED: usize = 20;

/// A promise of the estate, as `sweep` judges it.
#[derive(Serialize, JsonSchema)]
pub(super) struct PromiseResultV1 {
    /// The promise in words, with its time limit.
    text: String,
    /// Whether it is kept; null if that is unknown.
    pub(super) held: Option<bool>,
    /// The faults that break it, such as `not if N1 loses power`.
    broken_by: Option<String>,
}

impl PromiseResultV1 {
    /// Lists the promises in the order of the estate.
    pub(super) fn all(swept: &SweepResult, result: &SweepV1) -> Vec<PromiseResultV1> {
        let estate = &swept.vocabulary.estate;
        let mut breaches: BTreeMap<usize, String> = answer::sweep::breaches(swept).collect();
        let promises = estate.promises.iter().zip(&result.promises).enumerate();
        promises
            .map(|(index, (stated, judged))| PromiseResultV1 {
                text: wording::promise(estate, stated),
                held: judged.held,
                broken_by: breaches.remove(&index),
            })
            .collect()
    }
}

/// The limits of a report, beside the facts in `unknown`.
#[derive(Serialize, JsonSchema)]
pub(super) struct BasisV1 {
    /// Missing facts that kept rules from being checked.
    not_checked: Vec<String>,
    /// The things that the simulation leaves out.
    not_simulated: Vec<String>,
    assumptions: Vec<AssumptionV1>,
    /// The resource types whose start time is built in, because the estate states none.
    default_times: Vec<DefaultTimeV1>,
}

#[derive(Serialize, JsonSchema)]
struct AssumptionV1 {
    /// Its name and value.
    setting: String,
    meaning: String,
}

#[derive(Serialize, JsonSchema)]
struct DefaultTimeV1 {
    #[serde(rename = "type")]
    type_name: String,
    online_ms: u64,
}

impl BasisV1 {
    pub(super) fn of(swept: &SweepResult, result: &SweepV1, report: &Report) -> BasisV1 {
        let estate = &swept.vocabulary.estate;
        let checked = answer::findings::of(std::slice::from_ref(&swept.path), std::slice::from_ref(report));
        let types =
            report.findings.iter().filter(|one| one.code == TYPE_NOT_SIMULATED).map(|one| &one.message);
        let untimed = estate.resources.iter().filter(|one| one.times_are_assumed);
        let times: BTreeMap<&String, u64> =
            untimed.map(|one| (&one.type_name, one.online_time.nominal().0)).collect();
        let volumes = answer::shared_volumes::not_simulated(&report.shared_volumes);
        BasisV1 {
            not_checked: shortened(checked.unknown),
            not_simulated: shortened(
                volumes
                    .iter()
                    .chain(result.not_modelled.iter().rev())
                    .chain(types)
                    .map(|text| sentence(text))
                    .collect(),
            ),
            assumptions: (swept.found.knobs.iter())
                .map(|one| AssumptionV1 {
                    setting: wording::assumption(estate, one),
                    meaning: sentence(one.info().meaning),
                })
                .collect(),
            default_times: (times.into_iter().take(MAX_LISTED))
                .map(|(type_name, online_ms)| DefaultTimeV1 { type_name: type_name.clone(), online_ms })
                .collect(),
        }
    }
}

/// Replaces the end of a long list by its count.
fn shortened(mut lines: Vec<String>) -> Vec<String> {
    if lines.len() > MAX_LISTED {
        let more = lines.split_off(MAX_LISTED - 1).len();
        lines.push(format!("{}; `callboard validate -v` lists them.", plural(more, "more item")));
    }
    lines
}
