//! A plan in words and commands, from which its file, its script, its checklist and its answer are made.
//!
//! Where the file stores a part as it is, such as a change, the type here holds that part beside its working facts, and
//! dereferences to it. `to_file` collects those parts, and converts the rest.

mod condition;
pub(crate) mod installations;
mod reason;
pub(crate) mod safeguards;
mod step;
mod to_file;

use std::ops::{Deref, Range};

use callboard_text::like_groups::Groups;

pub(crate) use self::condition::ScriptCondition;
pub(crate) use self::reason::SafetyChecks;
pub use self::reason::{PlanReason, ReasonParts, WarningWeight, WeightedWarning};
use self::safeguards::LazySafeguards;
pub(crate) use self::step::StepProblem;
pub use self::step::{ScriptChange, ScriptStep};

use super::file::{
    ClusterIdentityV1, LeftOutV1, PlanInputsV1, PlanInterruptionV1, PlanSqlV1, ProcedurePhaseV1,
};
use super::planner::scenarios::ScenarioRun;

/// A rehearsed plan. [`super::file::PlanV1`] documents the fields that the file stores.
pub struct PlanDocument {
    pub hash: String,
    pub(crate) answer_hash: String,
    pub title: String,
    pub lineage: ClusterIdentityV1,
    pub gate: SafetyChecks,
    pub interruptions: Vec<Interruption>,
    pub warnings: Vec<WeightedWarning>,
    pub older_errors: Vec<WeightedWarning>,
    pub other_orders: Vec<String>,
    pub preparations: Vec<String>,
    /// The remaining manual work, without the settings of `left_out`.
    pub follow_ups: Vec<String>,
    pub left_out: LeftOutV1,
    pub phases: Vec<ProcedurePhaseV1>,
    pub(crate) not_on: Vec<String>,
    pub(crate) needs: Vec<ScriptCondition>,
    pub steps: Vec<ScriptStep>,
    pub(crate) proofs: Vec<ScriptCondition>,
    pub(crate) undo_proofs: Vec<ScriptCondition>,
    pub(crate) sql: Option<PlanSqlV1>,
    pub scenarios: Vec<ScenarioRun>,
    pub origin: PlanInputsV1,
    /// Whether the approved file lacks the T-SQL statements, because it is from before the script could run any.
    pub(crate) has_unapproved_sql: bool,
    /// Whether a script that does not record its own changes may have run this stored fix plan.
    pub(crate) may_lack_record: bool,
    /// The sentences on a log that grows during a step, unless a warning has them. The answer says the same.
    pub held_log: Option<String>,
    /// The manual work that follows a rollback.
    pub(crate) after_rollback: Vec<String>,
    /// The warning that a step cancels the SSIS packages that are running.
    pub canceled_packages: Option<String>,
    /// What the change is for, as sentences.
    pub(crate) purpose: Vec<String>,
    /// The day of the oldest reading in the current estate.
    pub(crate) read_on: Option<String>,
    /// Whether it restarts SSIS outside the cluster, which `interruptions` does not cover.
    pub restarts_ssis: bool,
    /// Whether it sets up SSIS in any layout, which a person has to finish.
    pub(crate) sets_up_ssis: bool,
    /// The names of the settings of the nodes that were paused or down, and may be up when the plan runs.
    pub(crate) may_be_up: Vec<String>,
    pub(crate) safeguards: LazySafeguards,
    /// The steps that people are shown as one.
    pub(crate) folds: Vec<Fold>,
    /// The names of the cluster's availability groups.
    pub groups: Groups,
}

/// Consecutive steps that do the same to several availability groups.
pub struct Fold {
    /// Their positions in the plan.
    pub(crate) steps: Range<usize>,
    pub(crate) groups: Vec<String>,
    pub(crate) title: String,
    pub(crate) kind: FoldKind,
    /// Whether the rollbacks of all its steps restore the same value.
    pub(crate) has_one_rollback: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum FoldKind {
    Failovers,
    Modes,
    /// Each group needs the same statements on its instance, so doing the first step does them all.
    Repeats,
}

/// A resource or service that a plan takes offline.
pub struct Interruption {
    pub(super) stored: PlanInterruptionV1,
    /// Whether it waits for an update or an upgrade.
    pub(crate) waits_for_updates: bool,
    /// Whether databases must recover before clients can use it again.
    pub(crate) has_databases: bool,
    /// Whether it also lasts while the script copies packages.
    pub(crate) waits_for_copy: bool,
}

impl Deref for Interruption {
    type Target = PlanInterruptionV1;

    fn deref(&self) -> &PlanInterruptionV1 {
        &self.stored
    }
}
