//! `plan/1`: the stored plan, from which the script and the checklist are generated and which `gate` checks.

pub(crate) mod accepted;
mod call;
pub(crate) mod checkup;
pub(crate) mod decisions;
pub(crate) mod installations;
pub(crate) mod routine;
mod safeguards;
mod scenario;
mod sql;
mod step;
mod traits;

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::text::like_groups::Groups;
use crate::text::line::Line;

pub(crate) use self::call::{PowerShellArgument, PowerShellCall};
pub(crate) use self::safeguards::{
    GuardedMove, LazySafeguards, MoveKind, MoveTarget, PlacementHazard, PlanSafeguards, Safeguards,
    StepSafeguards, TargetCheck,
};
pub(crate) use self::scenario::{Baseline, EmbeddedScenarioV1, PlanScenarioV1, ScenarioResultV1};
pub(crate) use self::sql::{PlanSqlV1, SqlActionV1, SqlFactV1, SqlGroupV1, SqlInstanceV1, SqlRightV1};
pub(crate) use self::step::{
    DocumentationLinkV1, Leeway, ManualInstructionsV1, PlanChangeV1, SettingChangeV1, SideEffectV1,
    SimulatedPlanStepV1,
};
pub(crate) use self::traits::PlanTraitsV1;

/// A change plan whose steps have been simulated.
#[derive(Serialize, JsonSchema)]
pub(crate) struct PlanV1 {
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
    /// Whether a script that does not record its own changes may have run this stored fix plan.
    #[serde(skip)]
    pub(crate) may_lack_record: bool,
    pub(crate) title: String,
    pub(crate) lineage: ClusterIdentityV1,
    pub(crate) engine: PowerShellEngineV1,
    pub(crate) gate: PlanSafetyGateV1,
    pub(crate) interruptions: Vec<PlanInterruptionV1>,
    /// Problems that the plan introduces, but that do not prevent it from being run.
    pub(crate) warnings: Vec<PlanWarningV1>,
    /// The sentences on a log that grows during a step, unless a warning has them. The answer says the same.
    #[serde(skip)]
    pub(crate) held_log: Option<String>,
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
    /// The manual work that follows a rollback.
    #[serde(skip)]
    pub(crate) after_rollback: Vec<String>,
    /// The warning that a step cancels the SSIS packages that are running.
    #[serde(skip)]
    pub(crate) canceled_packages: Option<String>,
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
    /// What the change is for, as sentences.
    #[serde(skip)]
    pub(crate) purpose: Vec<String>,
    /// The day of the oldest reading in the current estate.
    #[serde(skip)]
    pub(crate) read_on: Option<String>,
    /// Whether it restarts SSIS outside the cluster, which `interruptions` does not cover.
    #[serde(skip)]
    pub(crate) restarts_ssis: bool,
    /// Whether it sets up SSIS in any layout, which a person has to finish.
    #[serde(skip)]
    pub(crate) sets_up_ssis: bool,
    /// The names of the settings of the nodes that were paused or down, and may be up when the plan runs.
    #[serde(skip)]
    pub(crate) may_be_up: Vec<String>,
    #[serde(skip)]
    pub(crate) safeguards: LazySafeguards,
    /// The steps that people are shown as one.
    #[serde(skip)]
    pub(crate) folds: Vec<Fold>,
    /// The names of the cluster's availability groups.
    #[serde(skip)]
    pub(crate) groups: Groups,
}

/// Consecutive steps that do the same to several availability groups.
pub(crate) struct Fold {
    /// Their positions in the plan.
    pub(crate) steps: std::ops::Range<usize>,
    pub(crate) groups: Vec<String>,
    pub(crate) title: String,
    pub(crate) kind: FoldKind,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum FoldKind {
    Failovers,
    Modes,
    /// Each group needs the same statements on its instance, so doing the first step does them all.
    Repeats,
}

/// The identity of the cluster that a plan is for. A field is empty if the estate does not state it.
#[derive(Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "LineageV1")]
pub(crate) struct ClusterIdentityV1 {
    pub(crate) cluster: String,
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
#[derive(Clone, Serialize, JsonSchema)]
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
    /// The two parts of a `text` that ends in a command: the introduction and the command.
    #[serde(skip)]
    pub(crate) instruction: Option<(String, crate::json::parts::CommandV1)>,
    /// The parts of a `text` that has the words of `what-if`: the problem, and then its causes.
    #[serde(skip)]
    pub(crate) clauses: Vec<String>,
    /// Whether `text` says only what `what-if` says of the same move.
    #[serde(skip)]
    pub(crate) repeats_what_if: bool,
    /// A replica that lacks server objects, and the end of `text` that says which.
    #[serde(skip)]
    pub(crate) gaps: Option<(String, String)>,
    /// The part of `text` that says why an instance would not start. The fix follows it.
    #[serde(skip)]
    pub(crate) start_flaw: Option<String>,
    /// Whether `text` says which further failure the cluster would not survive during a step.
    #[serde(skip)]
    pub(crate) is_reduced_redundancy: bool,
    /// `text`, if it can be said of many groups at once.
    #[serde(skip)]
    pub(crate) line: Option<Line>,
}

/// A resource or service that the plan takes offline.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "InterruptionV1")]
pub(crate) struct PlanInterruptionV1 {
    /// The name of the resource or service that goes offline.
    pub(crate) of: String,
    /// The total time for which the resource or service is offline.
    pub(crate) seconds: u64,
    pub(crate) from_step: usize,
    pub(crate) to_step: usize,
    /// Whether the resource or service is still offline, or removed, at the end of the plan.
    pub(crate) for_good: bool,
    /// Whether an outage lasts as long as an update or a person's work, so that `seconds` is no prediction.
    pub(crate) waits_for_person: bool,
    /// Whether that work is an update or an upgrade.
    #[serde(skip)]
    pub(crate) waits_for_updates: bool,
    /// Whether databases must recover before clients can use it again.
    #[serde(skip)]
    pub(crate) has_databases: bool,
    /// Whether it also lasts while the script copies packages.
    #[serde(skip)]
    pub(crate) waits_for_copy: bool,
    /// The port that a listener or instance gives up. It stays online, but clients that use this port cannot connect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) closed_port: Option<u16>,
    /// The separate outages, between which the resource or service is online.
    #[schemars(default)]
    pub(crate) outages: Vec<PlanOutageV1>,
}

/// One continuous outage of a resource or service during a plan.
#[derive(Serialize, JsonSchema)]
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
    #[serde(skip)]
    pub(crate) weight: WarningWeight,
    /// Whether the warning is still true when the plan has ended.
    #[serde(skip)]
    pub(crate) lasts: bool,
    #[serde(flatten)]
    pub(crate) reason: SafetyCheckProblemV1,
}

/// The weight of a warning, heaviest first. The short answer has room for only a few.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum WarningWeight {
    /// Something stops working, without a further failure.
    Harm,
    /// The verdict is unknown because of it.
    Doubt,
    /// One failure costs more than today, also after the plan.
    LastingRisk,
    /// During the plan, one failure stops the cluster or puts data at risk.
    GraveRisk,
    Caution,
    Note,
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
    #[serde(skip)]
    pub(crate) lines: ConditionLines,
}

/// What the checklist needs of a condition to list it with others.
pub(crate) struct ConditionLines {
    pub(crate) what: Line,
    pub(crate) ask: Option<Line>,
    /// The words for a box to tick, where the condition's name and value would not read as a task.
    pub(crate) task: Option<Line>,
    /// The resource that must be online, if that is the condition.
    pub(crate) online_resource: Option<String>,
}

impl ScriptConditionV1 {
    pub(crate) fn new(
        what: impl Into<Line>,
        is: String,
        read: PowerShellCall,
        ask: Option<Line>,
    ) -> ScriptConditionV1 {
        let lines = ConditionLines { task: None, what: what.into(), ask, online_resource: None };
        ScriptConditionV1 {
            what: lines.what.to_string(),
            is,
            read,
            only_at_start: false,
            ask: lines.ask.as_ref().map(Line::to_string),
            lines,
        }
    }
}

/// One task of Microsoft's procedure for clustering SSIS, with the plan's progress on it.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "PhaseV1")]
pub(crate) struct ProcedurePhaseV1 {
    pub(crate) name: &'static str,
    pub(crate) documented: &'static [&'static str],
    /// The numbers of the plan's steps that carry out this task of Microsoft's procedure for clustering SSIS,
    /// or `done before`, or `missing`.
    pub(crate) state: String,
}

/// The inputs from which the plan was made.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "OriginV1")]
pub(crate) struct PlanInputsV1 {
    pub(crate) current: EmbeddedEstateV1,
    /// The desired estate. A rolling patch and a DR test have none.
    pub(crate) desired: Option<EmbeddedEstateV1>,
    /// The pairs of old and new name from `--rename`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) renames: Vec<[String; 2]>,
    /// The Windows update that each node gets, such as `KB5031989`.
    pub(crate) update: Option<String>,
    /// The time after which a restart counts a node as patched, if the plan names no Windows update.
    pub(crate) since: Option<String>,
    #[serde(rename = "override")]
    pub(crate) overridden: Option<String>,
    /// Whether `--unchecked` allows a patch although the replicas were not collected.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) unchecked: bool,
    /// Whether `--fail-back` returns each role to its node after a patch.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) fail_back: bool,
    /// With `--change fix`: what is wrong with the current cluster. The desired estate has each remedy of the
    /// kind `change`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) problems: Option<checkup::ProblemsV1>,
    /// The options of `--change dr-test`. Missing in every other plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) dr_test: Option<DrTestV1>,
    /// The scenarios that must pass on the cluster as the plan leaves it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) scenarios: Vec<EmbeddedScenarioV1>,
    #[serde(flatten, skip_deserializing)]
    #[schemars(!skip_deserializing)]
    pub(crate) traits: PlanTraitsV1,
    /// What `--change ssis` has set up in the desired estate. Missing in every other plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ssis: Option<SsisChangeV1>,
    /// The owner's decisions, which `gate` and `apply` keep for a fresh export. Missing if there are none.
    #[serde(default, skip_serializing_if = "decisions::DecisionsV1::is_empty")]
    pub(crate) decisions: decisions::DecisionsV1,
}

/// The differences between a plan's estates that no step removes.
#[derive(Clone, Default, Serialize, JsonSchema)]
pub(crate) struct LeftOutV1 {
    /// The edited settings that a person must change, each as a clause. Their effects are not rehearsed.
    pub(crate) settings: Vec<String>,
    /// The settings that stay, although the desired estate omits them.
    pub(crate) omitted: Vec<String>,
    /// The key of each state that a server reports.
    pub(crate) states: Vec<String>,
    /// The key of each input of the simulation.
    pub(crate) inputs: Vec<String>,
}

/// The result of `--change ssis`.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct SsisChangeV1 {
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
pub(crate) struct DrTestV1 {
    /// The node, replica or site to fail over to; null for the DR site.
    pub(crate) to: Option<String>,
    /// The roles to test; empty for every role that can run there.
    pub(crate) roles: Vec<String>,
}

/// The text of `estate.toml` or of a scenario, and of the files that it refers to, by name. The text of a UTF-16 file begins
/// with U+FEFF.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "EstateV1")]
pub(crate) struct EmbeddedEstateV1(pub(crate) BTreeMap<String, String>);
