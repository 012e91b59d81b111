//! `plan/1`: the plan as it is stored and approved. These types hold only what the file holds, and their doc comments
//! become the descriptions in its JSON Schema.

pub mod accepted;
mod call;
pub mod checkup;
pub mod decisions;
mod scenario;
mod sql;
mod step;
mod traits;

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub(crate) use self::call::{PowerShellArgument, PowerShellCall};
pub use self::scenario::EmbeddedScenarioV1;
pub(crate) use self::scenario::PlanScenarioV1;
pub use self::sql::SqlActionV1;
pub(crate) use self::sql::{PlanSqlV1, SqlFactV1, SqlGroupV1, SqlInstanceV1, SqlRightV1};
pub use self::step::SettingChangeV1;
pub(crate) use self::step::{
    DocumentationLinkV1, ManualInstructionsV1, PlanChangeV1, SideEffectV1, SimulatedPlanStepV1, StepOutlineV1,
};
pub use self::traits::PlanTraitsV1;

/// A change plan whose steps have been simulated.
#[derive(Serialize, JsonSchema)]
pub struct PlanV1 {
    /// The format identifier, always `plan/1`.
    pub(crate) schema: &'static str,
    /// The version of callboard that wrote the plan. Missing before 0.1.2.
    #[schemars(default)]
    pub(crate) version: &'static str,
    /// The hash that a reviewer approves: the SHA-256 of all other fields except `answer`.
    pub(crate) hash: String,
    /// The SHA-256 of the plan's summary (the field `answer`), without its advice (`to_do`, `advice`). Missing before
    /// callboard 0.1.2.
    #[schemars(default)]
    pub(crate) answer_hash: String,
    pub(crate) title: String,
    pub(crate) lineage: ClusterIdentityV1,
    pub(crate) engine: PowerShellEngineV1,
    pub(crate) gate: PlanSafetyGateV1,
    pub(crate) interruptions: Vec<PlanInterruptionV1>,
    /// Problems that the plan introduces, but that do not prevent it from being run.
    pub(crate) warnings: Vec<PlanWarningV1>,
    /// Errors of the current estate that the plan does not fix.
    pub(crate) older_errors: Vec<PlanWarningV1>,
    /// Alternative step orders that were simulated, with their results.
    pub(crate) other_orders: Vec<String>,
    /// Manual work that must be done before the first step.
    #[schemars(default)]
    pub(crate) preparations: Vec<String>,
    /// Remaining manual work that no step covers. It ends with the settings of `left_out`.
    pub(crate) not_included: Vec<String>,
    /// The differences between the estates that no step removes. Missing if there are none.
    #[serde(default, skip_serializing_if = "LeftOutV1::is_empty")]
    pub(crate) left_out: LeftOutV1,
    /// The four tasks of Microsoft's procedure for clustering SSIS, if the plan makes SSIS a cluster
    /// resource.
    pub(crate) phases: Vec<ProcedurePhaseV1>,
    /// A description of the cluster's state before the first step.
    pub(crate) now: String,
    /// The nodes on which the plan's PowerShell script must not run, because they leave the cluster.
    pub(crate) not_on: Vec<String>,
    /// The preconditions that the script checks before it makes a change.
    pub(crate) needs: Vec<ScriptConditionV1>,
    pub(crate) steps: Vec<SimulatedPlanStepV1>,
    /// The postconditions that the script checks at the end.
    pub(crate) proofs: Vec<ScriptConditionV1>,
    /// The postconditions that the script checks when it has taken every step back.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) undo_proofs: Vec<ScriptConditionV1>,
    /// What the script needs to see SQL Server. Missing if the plan does not concern it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) sql: Option<PlanSqlV1>,
    /// The results of the scenarios in `origin`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) scenarios: Vec<PlanScenarioV1>,
    pub(crate) origin: PlanInputsV1,
}

/// The identity of the cluster that a plan is for. A field is empty if the estate does not state it.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "LineageV1")]
pub struct ClusterIdentityV1 {
    pub cluster: String,
    pub(crate) id: String,
}

/// The PowerShell edition and minimum version that the change script needs.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "EngineV1")]
pub(crate) struct PowerShellEngineV1 {
    pub(crate) name: &'static str,
    pub(crate) at_least: &'static str,
}

/// The safety check that decides whether the plan may be run.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "GateV1")]
pub(crate) struct PlanSafetyGateV1 {
    /// Whether the plan may be run.
    pub(crate) open: bool,
    /// Current settings that are missing from the estate, each with the command that reads it. They block the
    /// plan, even with `--override`.
    pub(crate) unread: Vec<String>,
    /// The reasons why the script would not reach the desired estate. They block the plan, even with
    /// `--override`.
    pub(crate) obstacles: Vec<String>,
    /// Harmful effects of the plan, which block it unless `--override` accepts them.
    pub(crate) objections: Vec<String>,
    /// Everything that blocks the plan from being run, as structured data. The fields `unread`, `obstacles`
    /// and `objections` have the same as text.
    #[schemars(default)]
    pub(crate) reasons: Vec<SafetyCheckProblemV1>,
    /// The reason given with `--override` for running the plan despite its harmful effects.
    #[serde(rename = "override")]
    pub(crate) overridden: Option<String>,
}

/// A problem that the simulation of a plan found, which blocks the plan or causes a warning.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "GateReasonV1")]
pub(crate) struct SafetyCheckProblemV1 {
    /// The kind of problem that blocks the plan or causes a warning, such as `unread`, `step-refused`,
    /// `finding`, `wrong-configuration`, `quorum-lost` or `overload`.
    #[schemars(default)]
    pub(crate) kind: &'static str,
    /// The number of the affected step.
    pub(crate) step: Option<usize>,
    /// The affected roles, nodes, resources or settings.
    #[schemars(default)]
    pub(crate) objects: Vec<String>,
    pub(crate) text: String,
}

/// A resource or service that the plan takes offline.
#[derive(Clone, Serialize, JsonSchema)]
#[schemars(rename = "InterruptionV1")]
pub struct PlanInterruptionV1 {
    /// The name of the resource or service that goes offline.
    pub of: String,
    /// The total time for which the resource or service is offline.
    pub seconds: u64,
    pub(crate) from_step: usize,
    pub(crate) to_step: usize,
    /// Whether the resource or service is still offline, or removed, at the end of the plan.
    pub for_good: bool,
    /// Whether an outage lasts as long as an update or a person's work, so that `seconds` is no prediction.
    pub waits_for_person: bool,
    /// The port that a listener or instance gives up. It stays online, but clients that use this port cannot connect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) closed_port: Option<u16>,
    /// The separate outages, between which the resource or service is online.
    #[schemars(default)]
    pub(crate) outages: Vec<PlanOutageV1>,
}

/// One continuous outage of a resource or service during a plan.
#[derive(Clone, Serialize, JsonSchema)]
#[schemars(rename = "OutageV1")]
pub(crate) struct PlanOutageV1 {
    pub(crate) from_step: usize,
    pub(crate) to_step: usize,
    pub(crate) seconds: u64,
    /// Whether the outage lasts as long as an update or a person's work, so that `seconds` is no prediction.
    #[schemars(default)]
    pub(crate) open_ended: bool,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "WarningV1")]
pub(crate) struct PlanWarningV1 {
    /// The code of the validation rule, if the warning comes from one.
    pub(crate) rule: Option<&'static str>,
    #[serde(flatten)]
    pub(crate) reason: SafetyCheckProblemV1,
}

/// A precondition or postcondition that the plan's PowerShell script checks on the real cluster.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "FactV1")]
pub(crate) struct ScriptConditionV1 {
    /// The setting or state that the script checks.
    pub(crate) what: String,
    /// The value that the checked setting or state must have.
    pub(crate) is: String,
    /// The PowerShell call that reads the actual value.
    pub(crate) read: PowerShellCall,
    /// Whether the plan's script checks the condition only before the first step, because a started plan
    /// should be finished regardless.
    pub(crate) only_at_start: bool,
    /// How a person checks a condition in SQL Server. The script waits for such a condition, and asks for it
    /// if it cannot connect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ask: Option<String>,
}

/// One task of Microsoft's procedure for clustering SSIS, with the plan's progress on it.
#[derive(Clone, Serialize, JsonSchema)]
#[schemars(rename = "PhaseV1")]
pub struct ProcedurePhaseV1 {
    pub name: &'static str,
    pub(crate) documented: &'static [&'static str],
    /// The numbers of the plan's steps that carry out this task of Microsoft's procedure for clustering SSIS,
    /// or `done before`, or `missing`.
    pub state: String,
}

/// The inputs from which the plan was made.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "OriginV1")]
pub struct PlanInputsV1 {
    pub current: EmbeddedEstateV1,
    /// The desired estate. A rolling patch and a DR test have none.
    pub desired: Option<EmbeddedEstateV1>,
    /// The pairs of old and new name from `--rename`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub renames: Vec<[String; 2]>,
    /// The Windows update that each node gets, such as `KB5031989`.
    pub update: Option<String>,
    /// The time after which a restart counts a node as patched, if the plan names no Windows update.
    pub since: Option<String>,
    #[serde(rename = "override")]
    pub overridden: Option<String>,
    /// Whether `--unchecked` allows a patch although the replicas were not collected.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unchecked: bool,
    /// Whether `--fail-back` returns each role to its node after a patch.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub fail_back: bool,
    /// With `--change fix`: what is wrong with the current cluster. The desired estate has each remedy of the
    /// kind `change`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problems: Option<checkup::ProblemsV1>,
    /// The options of `--change dr-test`. Missing in every other plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dr_test: Option<DrTestV1>,
    /// The scenarios that must pass on the cluster as the plan leaves it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub scenarios: Vec<EmbeddedScenarioV1>,
    #[serde(flatten)]
    pub traits: PlanTraitsV1,
    /// What `--change ssis` has set up in the desired estate. Missing in every other plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ssis: Option<SsisChangeV1>,
    /// The owner's decisions, which `gate` and `apply` keep for a fresh export. Missing if there are none.
    #[serde(default, skip_serializing_if = "decisions::DecisionsV1::is_empty")]
    pub decisions: decisions::DecisionsV1,
}

/// The differences between a plan's estates that no step removes.
#[derive(Clone, Default, Serialize, JsonSchema)]
pub struct LeftOutV1 {
    /// The edited settings that a person must change, each as a clause. Their effects are not rehearsed.
    pub settings: Vec<String>,
    /// The settings that stay, although the desired estate omits them.
    pub omitted: Vec<String>,
    /// The key of each state that a server reports.
    pub(crate) states: Vec<String>,
    /// The key of each input of the simulation.
    pub(crate) inputs: Vec<String>,
}

/// The result of `--change ssis`.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct SsisChangeV1 {
    #[serde(with = "SsisLayoutV1")]
    pub(crate) layout: callboard_validator::change::ssis::Layout,
    /// The role that has the disk with the packages.
    pub(crate) role: String,
    /// The name to which users connect.
    pub(crate) server: String,
    /// The group that manages the packages; null for the administrators.
    pub(crate) managers: Option<String>,
}

/// Where SSIS runs.
#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(remote = "callboard_validator::change::ssis::Layout", rename_all = "kebab-case")]
#[schemars(rename = "SsisLayoutV1")]
enum SsisLayoutV1 {
    SameRole,
    OwnRole,
    NotClustered,
}

/// The options of a DR test.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct DrTestV1 {
    /// The node, replica or site to fail over to; null for the DR site.
    pub to: Option<String>,
    /// The roles to test; empty for every role that can run there.
    pub roles: Vec<String>,
}

/// The text of `estate.toml` or of a scenario, and of the files that it refers to, by name. The text of a UTF-16 file begins
/// with U+FEFF.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "EstateV1")]
pub struct EmbeddedEstateV1(pub(crate) BTreeMap<String, String>);
