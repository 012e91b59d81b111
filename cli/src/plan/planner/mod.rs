//! Finds and simulates the steps from the current estate to the desired one. The stages are:
//!
//! * `renames` pairs old names with new ones, and `differences` finds what else differs;
//! * `tasks` turns the differences into tasks with prerequisites, and `order` sorts them by simulating;
//! * `failures` simulates failures during each step, and `checks` inspects the cluster after it;
//! * `moves` assesses role moves as `what-if` does;
//! * `gate` decides whether the plan may be run.
//!
//! `position` determines how far a real cluster has progressed through a plan.

pub(crate) mod addresses;
pub(crate) mod checks;
pub(crate) mod conditions;
mod differences;
mod effect;
pub(crate) mod failures;
pub(crate) mod gate;
mod moves;
pub(crate) mod order;
pub(crate) mod position;
pub(crate) mod reasons;
mod renames;
mod replicas;
pub(crate) mod services;
pub(crate) mod step;
mod tasks;
mod verdict;
pub(crate) mod workloads;

use std::thread;

use callboard_validator::change::{ClusterDescription, Key, LiveCluster, Refusal, Setting};
use callboard_validator::words::names::same_name;

use self::checks::{PromiseTestDepth, StateCheckResults};
use self::conditions::StepConditions;
use self::differences::ClusterDifferences;
use self::failures::StepFailures;
use self::gate::SafetyGate;
use self::moves::RoleMoveAssessment;
use self::order::OverwrittenRegistryEdit;
use self::step::PlanStep;
use self::workloads::{WorkloadIndex, WorkloadOutage};

/// Maximum number of changed settings in a plan. Nobody can review more, and planning time grows
/// quadratically.
const MAX_CHANGES: usize = 1_000;

/// The purpose of a change plan: to reach a desired estate, or to patch every node.
pub(crate) enum PlanGoal {
    /// Make the cluster match `desired`. `renames` has the pairs of old and new name from `--rename`.
    ReachDesiredEstate { desired: ClusterDescription, renames: Vec<[String; 2]> },
    /// Update and restart each node. The update can be removed again only if `--update` names it.
    PatchNodes { can_be_removed: bool },
}

/// A step of a change plan, together with the results of simulating it.
pub(crate) struct SimulatedStep {
    pub(crate) step: PlanStep,
    pub(crate) checks: StateCheckResults,
    pub(crate) failures: StepFailures,
    pub(crate) conditions: StepConditions,
}

/// A change plan: its ordered steps, their simulated effects, and the results of its safety checks.
pub(crate) struct Plan {
    pub(crate) initial_cluster: LiveCluster,
    pub(crate) final_cluster: LiveCluster,
    pub(crate) steps: Vec<SimulatedStep>,
    /// Every setting that a step changes, without duplicates.
    pub(crate) changed_settings: Vec<Setting>,
    pub(crate) workloads: WorkloadIndex,
    pub(crate) assessed_moves: Vec<RoleMoveAssessment>,
    pub(crate) outages: Vec<WorkloadOutage>,
    pub(crate) overwritten_registry_edits: Vec<OverwrittenRegistryEdit>,
    /// The manual work that the operator must do before the first step of the plan.
    pub(crate) manual_preparations: Vec<String>,
    /// A sentence for each difference between the estates that the plan leaves to the operator.
    pub(crate) manual_follow_ups: Vec<String>,
    pub(crate) safety_gate: SafetyGate,
}

/// Finds the steps that take the current estate to the goal, simulates them, and runs the safety checks.
pub(crate) fn build_plan(current: ClusterDescription, goal: &PlanGoal) -> Result<Plan, Refusal> {
    let desired = match goal {
        PlanGoal::ReachDesiredEstate { desired, .. } => desired.clone(),
        PlanGoal::PatchNodes { .. } => current.clone(),
    };
    let start = LiveCluster::new(current, desired.clone())?;
    let desired = LiveCluster::new(desired, ClusterDescription::default())?;
    let renames = match goal {
        PlanGoal::ReachDesiredEstate { renames, .. } => renames::rename_steps(&start, &desired, renames)?,
        PlanGoal::PatchNodes { .. } => Vec::new(),
    };
    let (renamed, first) = (renames.last().map_or(&start, PlanStep::cluster_after).clone(), renames.len());
    let differences = ClusterDifferences::between(&renamed, desired.with_owner_nodes_from(&renamed)?)?;
    if differences.pending_changes.len() > MAX_CHANGES {
        return Err(Refusal(format!(
            "the estates differ in {} settings, and the limit is {MAX_CHANGES}; make several plans",
            differences.pending_changes.len()
        )));
    }
    let tasks = match goal {
        PlanGoal::ReachDesiredEstate { .. } => tasks::build_tasks(&differences),
        PlanGoal::PatchNodes { .. } => tasks::rolling_patch_tasks(&start),
    };
    let workloads = WorkloadIndex::from_start_state(&differences, &tasks, &renames);
    let mut order = order::order_tasks(&renamed, tasks, &workloads);
    for step in &mut order.steps {
        step.add_moved_resources_to_title();
        step.is_simulated =
            step.changes.iter().all(|change| effect::is_effect_simulated(change, &differences));
    }
    order.steps.splice(..0, renames);
    let settings = step::record_side_effects(&mut order.steps);
    let mut end = order.steps.last().map_or(&start, PlanStep::cluster_after).clone();
    end.copy_annotations_from(differences.desired_cluster.description())?;

    let (checks, failures, ends, moves) = thread::scope(|scope| {
        let ends = [&renamed, &end].map(|cluster| {
            spawn_or_run_later(scope, move || {
                StateCheckResults::run(cluster, PromiseTestDepth::FaultSequences)
            })
        });
        let checks = spawn_or_run_later(scope, || {
            // Rename steps are not checked, because every existing finding would look new under the new name.
            let (renames, others) = order.steps.split_at(first);
            let unchanged = |step: &PlanStep| StateCheckResults {
                quorum_votes: StateCheckResults::run_without_fault_tests(step.cluster_after()).quorum_votes,
                ..StateCheckResults::default()
            };
            renames
                .iter()
                .map(unchanged)
                .chain(StateCheckResults::run_after_each_step(others))
                .collect::<Vec<_>>()
        });
        let moves = spawn_or_run_later(scope, || moves::assess_moves(&order.steps));
        let mut failures = failures::simulate_step_failures(&order.steps, &settings, &workloads);
        if matches!(goal, PlanGoal::PatchNodes { can_be_removed: false }) {
            failures::mark_irreversible(&order.steps, &mut failures);
        }
        (checks(), failures, ends.map(|checks| checks()), moves())
    });
    let mut gate = SafetyGate::evaluate(&differences, &order, (&checks, &failures), &end, &workloads, ends)?;

    gate.add_move_warnings(&moves);
    gate.check_replicas(&renamed, &differences.desired_cluster, &order.steps);
    let outages = workloads.outages(&order.steps);
    let conditions = conditions::conditions_per_step(&order.steps, &workloads);
    let steps = order
        .steps
        .into_iter()
        .zip(checks)
        .zip(failures)
        .zip(conditions)
        .map(|(((step, checks), failures), conditions)| SimulatedStep { step, checks, failures, conditions })
        .collect();
    let ClusterDifferences { manual_preparations: preparations, manual_follow_ups: not_included, .. } =
        differences;
    Ok(Plan {
        initial_cluster: start,
        final_cluster: end,
        steps,
        changed_settings: settings,
        workloads,
        assessed_moves: moves,
        outages,
        overwritten_registry_edits: order.overwritten_registry_edits,
        manual_preparations: preparations,
        manual_follow_ups: not_included,
        safety_gate: gate,
    })
}

/// Runs `work` on a new thread, and returns a closure that waits for the result. If no thread can be spawned,
/// the closure does the work itself.
fn spawn_or_run_later<'scope, T: Send + 'scope>(
    scope: &'scope thread::Scope<'scope, '_>,
    work: impl FnOnce() -> T + Copy + Send + 'scope,
) -> impl FnOnce() -> T {
    let started = thread::Builder::new().spawn_scoped(scope, work);
    move || match started {
        Ok(thread) => thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
        Err(_) => work(),
    }
}

/// Returns the two cluster names or ids if the estates describe different clusters.
pub(crate) fn cluster_identity_mismatch<'a>(
    one: &'a ClusterDescription,
    other: &'a ClusterDescription,
) -> Option<(&'a str, &'a str)> {
    let both = |key| one.text_value("", key).zip(other.text_value("", key));
    [Key::ClusterName, Key::ClusterId]
        .into_iter()
        .filter_map(both)
        .find(|(one, other)| !same_name(one, other))
}
