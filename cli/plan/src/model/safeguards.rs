//! What the script and the checklist check about moves and about the placement of roles. It changes nothing, so it
//! is no part of the stored plan or of its hash.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use callboard_text::line::Line;

use super::ScriptStep;
use super::installations::{RepairedPartner, SqlInstallation, WatchedWorkload};
use crate::file::PowerShellCall;
use crate::planner::rehearsal::directed::MoveKind;
use crate::planner::rehearsal::routine::Routine;

/// Finding the safeguards takes two more rehearsals for each node, so it waits until somebody reads them.
pub(crate) type LazySafeguards = LazyCell<PlanSafeguards, Box<dyn FnOnce() -> PlanSafeguards + Send>>;

pub(crate) struct PlanSafeguards {
    /// The places to which a step, a rollback or a person may take a role.
    pub(crate) targets: Vec<MoveTarget>,
    /// One for each step, in the order of the plan.
    pub(crate) steps: Vec<StepSafeguards>,
    /// The targets on the nodes that the plan restarts, which the script reads once more at its end.
    pub(crate) restarted: Vec<usize>,
    pub(crate) voters: Voters,
    pub(crate) handover: Option<Handover>,
    /// The nodes that the plan adds.
    pub(crate) new_nodes: Vec<String>,
    /// The nodes that it evicts.
    pub(crate) old_nodes: Vec<String>,
    /// The roles whose listener one step removes, and a later one adds.
    pub(crate) roles_losing_listener: Vec<String>,
    pub(crate) workloads: Vec<WatchedWorkload>,
    pub(crate) installations: Vec<SqlInstallation>,
    /// The final checks of the plan that only warn.
    pub(crate) warning_proofs: WarningConditions,
    /// The final checks of the rollback that only warn.
    pub(crate) warning_undo_proofs: WarningConditions,
}

impl PlanSafeguards {
    pub(crate) fn of(&self, step: &ScriptStep) -> &StepSafeguards {
        &self.steps[step.id - 1]
    }

    pub(crate) fn changes_nodes(&self) -> bool {
        !self.new_nodes.is_empty() || !self.old_nodes.is_empty()
    }
}

/// A role on a node, with what it needs there.
pub(crate) struct MoveTarget {
    pub(crate) role: String,
    pub(crate) node: String,
    /// The availability group and the instance, if the role is such a group and the script reads SQL Server.
    pub(crate) replica: Option<[String; 2]>,
    /// The command with which a person takes the role there.
    pub(crate) command: Line,
    pub(crate) checks: Vec<TargetCheck>,
    /// Whether the node already awaited a restart when the plan was approved.
    pub(crate) accepts_pending_restart: bool,
}

pub(crate) struct TargetCheck {
    pub(crate) what: String,
    /// The call that lists the faults, each with its fix.
    pub(crate) find: PowerShellCall,
    /// The same check for a person.
    pub(crate) by_hand: Line,
    /// Whether the role itself would not work with such a fault.
    pub(crate) is_vital: bool,
    /// Whether the check passes only after an earlier step, and so cannot be made before the plan starts.
    pub(crate) is_late: bool,
}

/// The safeguards of a step, or of its rollback. A target is given by its position in the plan's list.
pub(crate) struct Safeguards {
    pub(crate) moves: Vec<GuardedMove>,
    pub(crate) hazards: Vec<PlacementHazard>,
    /// Whether the step resumes a node, restores a mode or fails back.
    pub(crate) restores: bool,
    pub(crate) warning_preconditions: WarningConditions,
}

pub(crate) struct GuardedMove {
    pub(crate) kind: MoveKind,
    pub(crate) targets: Vec<usize>,
    /// Whether it takes a role back to where it was before the plan.
    pub(crate) is_failback: bool,
}

pub(crate) struct PlacementHazard {
    /// The target on which the role was rehearsed.
    pub(crate) home: usize,
    /// The node on which it suffers; `None` for any other.
    pub(crate) node: Option<String>,
    pub(crate) harm: String,
    pub(crate) is_vital: bool,
}

pub(crate) struct StepSafeguards {
    pub(crate) forward: Safeguards,
    pub(crate) undo: Safeguards,
    pub(crate) routine: Option<Routine>,
    pub(crate) primary_work: Option<PrimaryWork>,
    /// What the operator confirms right before the step.
    pub(crate) final_check: Option<String>,
    /// The same for its rollback.
    pub(crate) undo_check: Option<String>,
    /// The names that refuse Windows logons until the step is done.
    pub(crate) hosts_awaiting_spns: Vec<String>,
    /// The new or evicted node that is all that the step changes.
    pub(crate) passing_node: Option<String>,
    pub(crate) partners: Vec<RepairedPartner>,
    /// The workloads that are offline after the step, until a later one starts them.
    pub(crate) offline: Vec<String>,
    pub(crate) warning_results: WarningConditions,
    /// Whether the step can be rolled back while those after it stay.
    pub(crate) stands_alone: bool,
    /// Whether a later move can be checked before this step.
    pub(crate) keeps_targets: bool,
}

/// The conditions that only cause a warning, by their label, each with the node that the condition is about.
pub(crate) type WarningConditions = BTreeMap<String, String>;

/// The nodes and the witness that work throughout a plan, or for as long as they are in the cluster.
pub(crate) struct Voters {
    pub(crate) nodes: Vec<String>,
    pub(crate) witness: Option<String>,
}

/// The two nodes that run the script of a plan which replaces every node.
pub(crate) struct Handover {
    pub(crate) first: String,
    pub(crate) second: String,
    /// The first step that must run on a new node.
    pub(crate) step: usize,
}

/// A step that can run, and be rolled back, on another primary than the planned one.
pub(crate) struct PrimaryWork {
    pub(crate) role: String,
    pub(crate) group: String,
    pub(crate) primary: String,
    /// The replica that must be a secondary for the step.
    pub(crate) secondary: Option<String>,
    /// Whether the step adds that replica.
    pub(crate) is_new: bool,
    /// Whether the step only sets an option of a replica, which no commit depends on.
    pub(crate) is_option: bool,
    /// The database that the step adds. Only the rollback of such a step can run elsewhere.
    pub(crate) database: Option<String>,
}
