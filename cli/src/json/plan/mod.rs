//! `plan/1`: the only source of the script, the check list and the gate.

mod call;
mod step;

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub(crate) use self::call::{Argument, Call};
pub(crate) use self::step::{ByHandV1, ChangeV1, SideEffectV1, SourceV1, StepV1};

/// A rehearsed change.
#[derive(Serialize, JsonSchema)]
pub(crate) struct PlanV1 {
    /// `plan/1`.
    pub(crate) schema: &'static str,
    /// The version of callboard that wrote it. Missing before 0.1.2.
    #[schemars(default)]
    pub(crate) version: &'static str,
    /// What a person approves: the SHA-256 of all other fields but `answer`.
    pub(crate) hash: String,
    /// The SHA-256 of `answer` without its `to_do`. Missing before 0.1.2.
    #[schemars(default)]
    pub(crate) answer_hash: String,
    pub(crate) title: String,
    pub(crate) lineage: LineageV1,
    pub(crate) engine: EngineV1,
    pub(crate) gate: GateV1,
    pub(crate) interruptions: Vec<InterruptionV1>,
    /// What is worse afterwards, and does not close the gate.
    pub(crate) warnings: Vec<WarningV1>,
    /// Errors of the current estate that stay.
    pub(crate) older_errors: Vec<WarningV1>,
    /// Other orders that were simulated, and what came of them.
    pub(crate) other_orders: Vec<String>,
    /// Work for a person before the first step.
    #[schemars(default)]
    pub(crate) preparations: Vec<String>,
    /// Work that no step does.
    pub(crate) not_included: Vec<String>,
    /// The four tasks of Microsoft's procedure, if the plan makes SSIS a cluster resource.
    pub(crate) phases: Vec<PhaseV1>,
    /// Where the cluster stands before the first step.
    pub(crate) now: String,
    /// The nodes on which the script must not run, because they leave the cluster.
    pub(crate) not_on: Vec<String>,
    /// What must be true before a change is made.
    pub(crate) needs: Vec<FactV1>,
    pub(crate) steps: Vec<StepV1>,
    /// What must be true at the end.
    pub(crate) proofs: Vec<FactV1>,
    pub(crate) origin: OriginV1,
}

/// The cluster that a plan is for; empty where the estate does not say.
#[derive(Serialize, Deserialize, JsonSchema)]
pub(crate) struct LineageV1 {
    pub(crate) cluster: String,
    pub(crate) id: String,
}

#[derive(Serialize, JsonSchema)]
pub(crate) struct EngineV1 {
    pub(crate) name: &'static str,
    pub(crate) at_least: &'static str,
}

/// Whether the plan may be handed over.
#[derive(Serialize, JsonSchema)]
pub(crate) struct GateV1 {
    pub(crate) open: bool,
    /// Old values that were not read, each with the command that reads it. No override opens the gate.
    pub(crate) unread: Vec<String>,
    /// Why the script would not reach the desired estate. No override opens the gate.
    pub(crate) obstacles: Vec<String>,
    /// Harm that closes the gate, unless there is an override.
    pub(crate) objections: Vec<String>,
    /// All of these, as data.
    #[schemars(default)]
    pub(crate) reasons: Vec<GateReasonV1>,
    /// Why somebody accepts the objections.
    #[serde(rename = "override")]
    pub(crate) overridden: Option<String>,
}

/// A reason for which the gate closes or warns.
#[derive(Serialize, JsonSchema)]
pub(crate) struct GateReasonV1 {
    /// Such as `unread`, `step-refused`, `finding`, `wrong-configuration`, `quorum-lost` or `overload`.
    #[schemars(default)]
    pub(crate) kind: &'static str,
    /// The step that it is about.
    pub(crate) step: Option<usize>,
    /// The roles, nodes, resources or settings that it is about.
    #[schemars(default)]
    pub(crate) objects: Vec<String>,
    pub(crate) text: String,
}

/// Something that clients can't use for a while.
#[derive(Serialize, JsonSchema)]
pub(crate) struct InterruptionV1 {
    pub(crate) of: String,
    /// In all.
    pub(crate) seconds: u64,
    pub(crate) from_step: usize,
    pub(crate) to_step: usize,
    /// It is offline or removed at the end.
    pub(crate) for_good: bool,
    /// The time that a person needs comes on top.
    pub(crate) waits_for_person: bool,
    /// Each unbroken outage. It is online between them.
    #[schemars(default)]
    pub(crate) outages: Vec<OutageV1>,
}

#[derive(Serialize, JsonSchema)]
pub(crate) struct OutageV1 {
    pub(crate) from_step: usize,
    pub(crate) to_step: usize,
    pub(crate) seconds: u64,
}

#[derive(Serialize, JsonSchema)]
pub(crate) struct WarningV1 {
    /// The code of the rule, if one found it.
    pub(crate) rule: Option<&'static str>,
    #[serde(flatten)]
    pub(crate) reason: GateReasonV1,
}

/// Something that the script reads and does not change.
#[derive(Serialize, JsonSchema)]
pub(crate) struct FactV1 {
    pub(crate) what: String,
    pub(crate) is: String,
    pub(crate) read: Call,
    /// Once the plan has begun, it is better finished without.
    pub(crate) only_at_start: bool,
}

#[derive(Serialize, JsonSchema)]
pub(crate) struct PhaseV1 {
    pub(crate) name: &'static str,
    pub(crate) documented: &'static [&'static str],
    /// Its steps, `done before`, or `missing`.
    pub(crate) state: String,
}

/// What the plan was made from.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct OriginV1 {
    pub(crate) current: EstateV1,
    /// Without one, the nodes are updated.
    pub(crate) desired: Option<EstateV1>,
    /// Pairs of old and new name that `--rename` gave.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) renames: Vec<[String; 2]>,
    /// The update that each node gets.
    pub(crate) update: Option<String>,
    /// Without an update: a node is done when it has been restarted after this moment.
    pub(crate) since: Option<String>,
    #[serde(rename = "override")]
    pub(crate) overridden: Option<String>,
}

/// `estate.toml` and its artifacts, by name. The text of a file in UTF-16 begins with U+FEFF.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct EstateV1(pub(crate) BTreeMap<String, String>);
