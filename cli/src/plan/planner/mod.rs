//! Finds and rehearses the steps from the current estate to the desired one. The stages are:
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

use callboard_validator::change::{Description, Key, LiveCluster, Refusal, Setting};
use callboard_validator::words::names::same_name;

use self::checks::{PromiseDepth, StateChecks};
use self::conditions::StepConditions;
use self::differences::Differences;
use self::failures::StepFailures;
use self::gate::Gate;
use self::moves::AssessedMove;
use self::order::LostEdit;
use self::step::Step;
use self::workloads::{WorkloadOutage, Workloads};

/// Maximum number of changed settings in a plan. Nobody can review more, and planning time grows
/// quadratically.
const MAX_CHANGES: usize = 1_000;

/// The change that a plan should make.
pub(crate) enum Goal {
    /// Make the cluster match `desired`. `renames` has the pairs of old and new name from `--rename`.
    Estate { desired: Description, renames: Vec<[String; 2]> },
    /// Update and restart each node. The update can be removed again only if `--update` names it.
    Patch { can_be_removed: bool },
}

/// A step together with the results of simulating it.
pub(crate) struct RehearsedStep {
    pub(crate) step: Step,
    pub(crate) checks: StateChecks,
    pub(crate) failures: StepFailures,
    pub(crate) conditions: StepConditions,
}

/// A change plan with all results of its rehearsal.
pub(crate) struct Plan {
    pub(crate) start: LiveCluster,
    pub(crate) end: LiveCluster,
    pub(crate) steps: Vec<RehearsedStep>,
    /// Every setting that a step changes, without duplicates.
    pub(crate) settings: Vec<Setting>,
    pub(crate) workloads: Workloads,
    pub(crate) moves: Vec<AssessedMove>,
    pub(crate) outages: Vec<WorkloadOutage>,
    pub(crate) lost_edits: Vec<LostEdit>,
    /// Manual work that must be done before the first step.
    pub(crate) preparations: Vec<String>,
    /// Descriptions of the differences that no step removes.
    pub(crate) not_included: Vec<String>,
    pub(crate) gate: Gate,
}

pub(crate) fn plan(current: Description, goal: &Goal) -> Result<Plan, Refusal> {
    let desired = match goal {
        Goal::Estate { desired, .. } => desired.clone(),
        Goal::Patch { .. } => current.clone(),
    };
    let start = LiveCluster::new(current, desired.clone())?;
    let desired = LiveCluster::new(desired, Description::default())?;
    let renames = match goal {
        Goal::Estate { renames, .. } => renames::steps(&start, &desired, renames)?,
        Goal::Patch { .. } => Vec::new(),
    };
    let (renamed, first) = (renames.last().map_or(&start, Step::after).clone(), renames.len());
    let differences = Differences::between(&renamed, desired.placed_like(&renamed)?)?;
    if differences.wanted.len() > MAX_CHANGES {
        return Err(Refusal(format!(
            "the estates differ in {} settings, and the limit is {MAX_CHANGES}; make several plans",
            differences.wanted.len()
        )));
    }
    let tasks = match goal {
        Goal::Estate { .. } => tasks::of(&differences),
        Goal::Patch { .. } => tasks::patch_tasks(&start),
    };
    let workloads = Workloads::of(&differences, &tasks, &renames);
    let mut order = order::find(&renamed, tasks, &workloads);
    for step in &mut order.steps {
        step.add_moved_resources_to_title();
        step.is_simulated = step.changes.iter().all(|change| effect::is_simulated(change, &differences));
    }
    order.steps.splice(..0, renames);
    let settings = step::note_side_effects(&mut order.steps);
    let mut end = order.steps.last().map_or(&start, Step::after).clone();
    end.annotate_like(differences.desired.description())?;

    let (checks, failures, ends, moves) = thread::scope(|scope| {
        let ends = [&renamed, &end]
            .map(|cluster| in_background(scope, move || StateChecks::of(cluster, PromiseDepth::Full)));
        let checks = in_background(scope, || {
            // Rename steps are not checked, because every existing finding would look new under the new name.
            let (renames, others) = order.steps.split_at(first);
            let unchanged = |step: &Step| StateChecks {
                votes: StateChecks::without_promises(step.after()).votes,
                ..StateChecks::default()
            };
            renames.iter().map(unchanged).chain(StateChecks::for_each_step(others)).collect::<Vec<_>>()
        });
        let moves = in_background(scope, || moves::of(&order.steps));
        let mut failures = failures::for_each_step(&order.steps, &settings, &workloads);
        if matches!(goal, Goal::Patch { can_be_removed: false }) {
            failures::mark_irreversible(&order.steps, &mut failures);
        }
        (checks(), failures, ends.map(|checks| checks()), moves())
    });
    let mut gate = Gate::of(&differences, &order, (&checks, &failures), &end, &workloads, ends)?;

    gate.add_moves(&moves);
    gate.check_replicas(&renamed, &differences.desired, &order.steps);
    let outages = workloads.outages(&order.steps);
    let conditions = conditions::for_each_step(&order.steps, &workloads);
    let steps = order
        .steps
        .into_iter()
        .zip(checks)
        .zip(failures)
        .zip(conditions)
        .map(|(((step, checks), failures), conditions)| RehearsedStep { step, checks, failures, conditions })
        .collect();
    let Differences { preparations, not_included, .. } = differences;
    Ok(Plan {
        start,
        end,
        steps,
        settings,
        workloads,
        moves,
        outages,
        lost_edits: order.lost_edits,
        preparations,
        not_included,
        gate,
    })
}

/// Runs `work` on a new thread, and returns a closure that waits for the result. If no thread can be spawned,
/// the closure does the work itself.
fn in_background<'scope, T: Send + 'scope>(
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
pub(crate) fn other_cluster<'a>(one: &'a Description, other: &'a Description) -> Option<(&'a str, &'a str)> {
    let both = |key| one.text("", key).zip(other.text("", key));
    [Key::ClusterName, Key::ClusterId]
        .into_iter()
        .filter_map(both)
        .find(|(one, other)| !same_name(one, other))
}
