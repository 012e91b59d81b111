//! `sweep/1`: the JSON output of `sweep`.

use callboard_diagnosis::sweep::SweepResult;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::promise::Promise;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::ssis::EffectiveConfig;
use callboard_sim::sweep::Mode;
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_validator::written;
use schemars::JsonSchema;
use serde::Serialize;

use super::availability::AvailabilityGroupDowntimeV1;
use super::chains::BrokenChainV1;
use super::runs::{RecordV1, limits_of, trace_record_to_json};

/// The result of `sweep`: the faults that cause outages, and the promises that fault sequences break.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct SweepV1 {
    /// The format identifier, always `sweep/1`.
    pub schema: &'static str,
    /// The path of the estate file.
    pub path: String,
    /// The maximum number of faults in a sequence.
    pub faults: usize,
    /// The timing of each fault after the first: `settled` (after recovery), `stormy` (during recovery) or
    /// `both`.
    pub mode: &'static str,
    /// Whether only typical durations and choices were simulated, instead of every random outcome.
    pub textbook: bool,
    /// The classes of faults that were tried.
    pub classes: Vec<&'static str>,
    /// The number of distinct single faults.
    pub vocabulary: usize,
    /// The number of simulated fault sequences. Sequences that reach an already visited state are not
    /// continued.
    pub sequences: u64,
    /// The number of simulated runs: one for each random outcome of each fault sequence.
    pub courses: u64,
    /// The number of distinct states in which faults were injected.
    pub states: usize,
    /// The number of times that a fault sequence led to a cluster state that the search had already visited.
    pub merged: u64,
    /// The number of faults that were skipped because an equivalent one was tried.
    pub folded: u64,
    /// The bytes of memory used to store the visited states.
    pub memory_bytes: usize,
    /// Whether the search (`sweep`) tried every fault sequence within its limit on faults.
    pub complete: bool,
    /// Descriptions of the parts of the search of fault sequences that were skipped.
    pub not_visited: Vec<String>,
    /// The roles that affect each other, and had too many combinations of random outcomes to simulate them
    /// all.
    pub coupled_roles: Vec<String>,
    /// The test result for each promise that the estate states.
    pub promises: Vec<RecoveryPromiseResultV1>,
    /// The outages that single faults cause, the worst first.
    pub points_of_failure: Vec<PointOfFailureV1>,
    /// The cases in which availability groups with replicas stay down, those with a single fault first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub availability_groups: Vec<AvailabilityGroupDowntimeV1>,
    /// The chains of calls (client to service to service) that work with the current owner nodes, but fail or
    /// have an unknown result after a failover.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub broken_chains: Vec<BrokenChainV1>,
    /// The values that Microsoft does not document, and that were assumed in this search of fault sequences.
    pub assumptions: Vec<&'static str>,
    /// The assumed values for which another value changes whether a promise is kept; null without
    /// `--assumptions`.
    pub assumptions_that_matter: Option<Vec<&'static str>>,
    /// How many combinations of values for undocumented behavior (assumptions) were simulated and skipped;
    /// null without `--assumptions`.
    pub combinations: Option<AssumptionCombinationsV1>,
    /// The topics that the simulation does not cover.
    pub not_modelled: Vec<String>,
}

/// A promise of the estate (what must work again, and how soon, after faults), with its test result.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "PromiseV1")]
pub(crate) struct RecoveryPromiseResultV1 {
    /// The text of the promise: what must work again after faults, and how soon.
    pub promise: String,
    /// Whether the estate's promise was met; null if it was not broken, but could not be fully tested.
    pub held: Option<bool>,
    /// The length of the longest fault sequences that the promise was tested with.
    pub tried: usize,
    /// The shortest fault sequence that breaks the promise.
    pub counterexample: Option<CounterExampleV1>,
}

/// A fault sequence that breaks a promise of the estate.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct CounterExampleV1 {
    /// The injected faults, in order.
    pub faults: Vec<FaultV1>,
    /// The simulated time at which the fault sequence breaks the estate's promise.
    pub broken_at_ms: u64,
    /// A description of the simulated cluster state that violates the estate's promise.
    pub instead: String,
    /// The simulated events from the first fault until the estate's promise is broken.
    pub facts: Vec<RecordV1>,
    /// The text of a scenario file that reproduces the fault sequence.
    pub scenario: String,
}

/// One fault in a sequence that breaks a promise.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct FaultV1 {
    /// The simulated time at which the fault is injected.
    pub at_ms: u64,
    /// The fault, written as a line of a scenario script.
    pub fault: String,
    /// The ids of the rules of cluster behavior by which the fault is simulated.
    pub rules: Vec<&'static str>,
}

/// The effect of a single fault on one resource.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "PointV1")]
pub(crate) struct PointOfFailureV1 {
    /// The fault, written as a line of a scenario script.
    pub fault: String,
    /// The name of the affected resource.
    pub resource: String,
    /// The longest outage; null if the resource does not recover.
    pub outage_ms: Option<u64>,
    /// For a resource that does not recover at first (`outage_ms` is null), the outage until a later retry
    /// restores it; null if none does.
    pub until_retry_ms: Option<u64>,
    /// The time for which any service of the resource's role is down, as `what-if` counts it; null if the
    /// resource does not come back.
    pub role_outage_ms: Option<u64>,
    /// The wrong configuration that the resource comes online with, if any: `wrong-file`, `wrong-values`,
    /// `defaults` or `default-file`.
    pub wrong: Option<&'static str>,
    /// The number of equivalent faults that this one represents, including itself.
    pub alike: usize,
    /// The ids of the rules of cluster behavior by which the fault is simulated.
    pub rules: Vec<&'static str>,
}

/// The numbers of simulated and skipped combinations of assumption values in a search of fault sequences
/// (`sweep`).
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "CombinationsV1")]
pub(crate) struct AssumptionCombinationsV1 {
    /// The number of combinations of assumed values that were simulated.
    pub played: usize,
    /// The number of combinations of assumed values that were skipped.
    pub left_out: usize,
}

impl SweepV1 {
    /// Converts the result of a search of fault sequences (`sweep`) to JSON, without the parts that
    /// need sentences: `broken_chains`, and the advice in `availability_groups`.
    pub(crate) fn of(sweep: &SweepResult) -> Self {
        let found = &sweep.found;
        SweepV1 {
            schema: "sweep/1",
            path: sweep.path.clone(),
            faults: sweep.settings.faults,
            mode: fault_timing_name(sweep.settings.mode),
            textbook: sweep.settings.textbook,
            classes: sweep.classes.iter().map(|class| class.name()).collect(),
            vocabulary: sweep.vocabulary.script.len() + sweep.skipped_path_faults,
            sequences: found.sequences,
            courses: found.courses,
            states: found.states,
            merged: found.merged,
            folded: found.folded + sweep.skipped_path_faults as u64,
            memory_bytes: found.memory,
            complete: found.is_complete(),
            not_visited: describe_skipped_search(sweep),
            coupled_roles: found
                .partly_explored_roles
                .iter()
                .map(|role| sweep.vocabulary.estate.groups[*role].name.clone())
                .collect(),
            promises: (0..sweep.vocabulary.estate.promises.len())
                .map(|index| promise_to_json(sweep, index))
                .collect(),
            points_of_failure: points_of_failure_to_json(sweep),
            broken_chains: Vec::new(),
            availability_groups: sweep
                .availability_groups
                .downtimes
                .iter()
                .map(|one| AvailabilityGroupDowntimeV1::from_downtime(&sweep.vocabulary.estate, one))
                .collect(),
            assumptions: found.knobs.iter().map(|assumption| assumption.name()).collect(),
            assumptions_that_matter: sweep
                .varied
                .as_ref()
                .map(|varied| varied.that_matter.iter().map(|assumption| assumption.name()).collect()),
            combinations: sweep.varied.as_ref().map(|varied| AssumptionCombinationsV1 {
                played: varied.played.len(),
                left_out: varied.left_out,
            }),
            not_modelled: limits_of(&sweep.vocabulary.estate),
        }
    }
}

fn fault_timing_name(mode: Mode) -> &'static str {
    match mode {
        Mode::Settled => "settled",
        Mode::Stormy => "stormy",
        Mode::Both => "both",
    }
}

fn describe_skipped_search(sweep: &SweepResult) -> Vec<String> {
    let found = &sweep.found;
    let counted = [
        (found.unvisited, "states or faults beyond the limit"),
        (found.cut, "faults with random outcomes that were skipped"),
        (found.restless, "runs that were stopped because the cluster never became stable"),
    ];
    let items = counted.into_iter().filter(|(count, _)| *count > 0);
    let items = items.map(|(count, what)| format!("{count} {what}"));
    let interrupted = found.interrupted.then(|| "everything after the interruption".to_owned());
    items.chain(interrupted).collect()
}

/// Returns the length of the longest fault sequences that a promise was tested with; 0 if none of the tried
/// faults applies to it.
fn max_faults_tried(sweep: &SweepResult, promise: &Promise) -> usize {
    let covered = sweep.vocabulary.script.iter().any(|step| match FaultClass::of(&step.action) {
        Some(FaultClass::Sites) => promise.after.is_site_loss,
        class => promise.after.covers(1, class == Some(FaultClass::Nodes)),
    });
    let most = promise.after.most.unwrap_or(sweep.settings.faults);
    if covered { most.min(sweep.settings.faults) } else { 0 }
}

fn promise_to_json(sweep: &SweepResult, index: usize) -> RecoveryPromiseResultV1 {
    let stated = &sweep.vocabulary.estate.promises[index];
    let tried = max_faults_tried(sweep, stated);
    let is_fully_tested =
        tried > 0 && stated.after.most.is_none_or(|most| tried == most) && sweep.found.is_complete();
    let broken = sweep.found.broken.iter().position(|broken| broken.breach.promise == index);
    RecoveryPromiseResultV1 {
        promise: stated.text.clone(),
        held: match broken {
            Some(_) => Some(false),
            None if sweep.evidence.uncertain_promises.contains(&index) => None,
            None if sweep.witness_site_risk.broken_promises.contains(&index) => None,
            None => is_fully_tested.then_some(true),
        },
        tried,
        counterexample: broken
            .map(|found| counter_example_to_json(&sweep.examples[found], &sweep.scenarios[found])),
    }
}

fn counter_example_to_json(example: &CounterExample, scenario: &str) -> CounterExampleV1 {
    let estate = &example.scenario.estate;
    CounterExampleV1 {
        faults: example
            .scenario
            .script
            .iter()
            .map(|step| FaultV1 {
                at_ms: step.at.0,
                fault: written::describe_fault(estate, &step.action),
                rules: FaultClass::rules(&step.action).to_vec(),
            })
            .collect(),
        broken_at_ms: example.broken_at.0,
        instead: example.instead.clone(),
        facts: counter_example_events(example).map(|fact| trace_record_to_json(estate, fact)).collect(),
        scenario: scenario.to_owned(),
    }
}

/// Returns the trace records from the first fault of a sequence until it breaks a promise. Only records that
/// cite a rule of cluster behavior are included, and not the injected faults themselves.
pub(crate) fn counter_example_events(example: &CounterExample) -> impl Iterator<Item = &Record> {
    let first = example.scenario.script.first().map(|step| step.at);
    let is_shown = move |record: &&Record| {
        Some(record.at) >= first
            && record.at <= example.broken_at
            && !record.rules().is_empty()
            && !matches!(record.what, RecordKind::Injected { .. })
    };
    example.run.trace.iter().filter(is_shown)
}

fn points_of_failure_to_json(sweep: &SweepResult) -> Vec<PointOfFailureV1> {
    let estate = &sweep.vocabulary.estate;
    let items = sweep.found.weak_points.iter().map(|point| {
        let action = &sweep.vocabulary.script[usize::from(point.fault)].action;
        PointOfFailureV1 {
            fault: written::describe_fault(estate, action),
            resource: estate.resources[point.resource].name.clone(),
            outage_ms: point.outage.map(|outage| outage.0),
            role_outage_ms: point.outage.or(point.outage_until_retry).map(|_| point.role_outage.0),
            until_retry_ms: point.outage_until_retry.map(|outage| outage.0),
            wrong: point.wrong.map(EffectiveConfig::name),
            alike: point.alike,
            rules: FaultClass::rules(action).to_vec(),
        }
    });
    items.collect()
}
