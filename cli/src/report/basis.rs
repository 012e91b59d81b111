//! The report sections on the promises, and on the facts and assumptions that the results rest on.

use std::collections::BTreeMap;

use callboard_diagnosis::sweep::SweepResult;
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::estate::Estate;
use callboard_text::count_with_noun;
use callboard_text::phrases::to_sentence;
use callboard_validator::finding::Report;
use callboard_validator::rule::Implication;
use schemars::JsonSchema;
use serde::Serialize;

use crate::answer;
use crate::answer::phrases::wording;
use crate::json::sweep::SweepV1;

/// Maximum entries in each of the report's lists of skipped checks and of things that are not simulated.
const MAX_LISTED_CAVEATS: usize = 20;

/// A promise of the estate, with the verdict of `sweep` on it.
#[derive(Serialize, JsonSchema)]
pub(super) struct PromiseResultV1 {
    /// The promise in words, with its time limit.
    text: String,
    /// Whether the cluster keeps the promise; null if that is unknown.
    pub(super) held: Option<bool>,
    /// The faults that break the promise, such as `not if N1 loses power`.
    broken_by: Option<String>,
    /// Why a role of the promise would not work although it is Online; missing if there is no such reason.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    not_working: Option<String>,
}

impl PromiseResultV1 {
    /// Returns whether the cluster meets each promise, in the estate's order.
    pub(super) fn from_sweep(swept: &SweepResult, result: &SweepV1) -> Vec<PromiseResultV1> {
        let estate = &swept.vocabulary.estate;
        let mut breaches: BTreeMap<usize, String> = answer::sweep::describe_broken_promises(swept).collect();
        let incomplete = answer::checkup::existing_problems::describe_incomplete_replicas(estate);
        let promises = estate.promises.iter().zip(&result.promises).enumerate();
        promises
            .map(|(index, (promise, judged))| PromiseResultV1 {
                text: wording::describe_promise(estate, promise),
                held: judged.held,
                broken_by: breaches.remove(&index).map(|when| format!("not {when}")),
                not_working: incomplete
                    .iter()
                    .find(|(role, _)| promise.is_about(estate, *role))
                    .map(|(_, clause)| clause.clone()),
            })
            .collect()
    }
}

/// The limits of a report: checks that were skipped, things that are not simulated, and assumptions.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "BasisV1")]
pub(super) struct ReportLimitsV1 {
    /// Missing facts that kept validation rules from being checked.
    not_checked: Vec<String>,
    /// The things that the simulation leaves out.
    not_simulated: Vec<String>,
    assumptions: Vec<AssumptionV1>,
    /// The resource types whose start time is built in, because the estate states none.
    default_times: Vec<DefaultStartTimeV1>,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct AssumptionV1 {
    /// The name and value of the assumption.
    setting: String,
    meaning: String,
}

impl AssumptionV1 {
    pub(super) fn new(estate: &Estate, assumption: Assumption) -> AssumptionV1 {
        AssumptionV1 {
            setting: wording::format_assumption(estate, assumption),
            meaning: to_sentence(assumption.info().meaning),
        }
    }
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "DefaultTimeV1")]
struct DefaultStartTimeV1 {
    #[serde(rename = "type")]
    type_name: String,
    online_ms: u64,
}

impl ReportLimitsV1 {
    pub(super) fn new(swept: &SweepResult, result: &SweepV1, report: &Report) -> ReportLimitsV1 {
        let estate = &swept.vocabulary.estate;
        let checked = answer::findings::validation_answer(
            std::slice::from_ref(&swept.path),
            std::slice::from_ref(report),
            &[],
            None,
            &[],
        );
        let types = report
            .findings
            .iter()
            .filter(|one| one.implies(Implication::SimulationLimit))
            .map(|one| &one.message);
        let untimed = estate.resources.iter().filter(|one| one.times_are_assumed);
        let times: BTreeMap<&String, u64> =
            untimed.map(|one| (&one.type_name, one.online_time.nominal().0)).collect();
        let volumes =
            answer::phrases::shared_volumes::describe_unsimulated_volume_behavior(&report.shared_volumes);
        ReportLimitsV1 {
            not_checked: truncate_with_count(checked.json.unknown),
            not_simulated: truncate_with_count(
                volumes
                    .iter()
                    .chain(result.not_modelled.iter().rev())
                    .chain(types)
                    .map(|text| to_sentence(text))
                    .collect(),
            ),
            assumptions: swept.found.knobs.iter().map(|one| AssumptionV1::new(estate, one)).collect(),
            default_times: (times.into_iter().take(MAX_LISTED_CAVEATS))
                .map(|(type_name, online_ms)| DefaultStartTimeV1 { type_name: type_name.clone(), online_ms })
                .collect(),
        }
    }
}

/// Replaces the end of an overlong list by a line that counts the omitted items.
fn truncate_with_count(mut lines: Vec<String>) -> Vec<String> {
    if lines.len() > MAX_LISTED_CAVEATS {
        let more = lines.split_off(MAX_LISTED_CAVEATS - 1).len();
        lines.push(format!("{}; `callboard validate -v` lists them.", count_with_noun(more, "more item")));
    }
    lines
}
