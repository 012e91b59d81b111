//! Stage 4: simulates what can happen around the ordered steps. It collects facts, and judges none.

pub(crate) mod checks;
pub(crate) mod conditions;
pub(crate) mod end_state;
pub(crate) mod failures;
pub(super) mod moves;

use std::thread;

use callboard_validator::change::{LiveCluster, Refusal};

use self::checks::{PromiseTestDepth, StateCheckResults};
use self::conditions::StepConditions;
use self::end_state::BadOwner;
use self::failures::StepFailures;
use self::moves::RoleMoveAssessment;
use super::differences::Differences;
use super::order::Order;
use super::step::PlanStep;

/// The simulated effects of a plan. `checks`, `failures` and `conditions` have one entry for each step.
pub(super) struct Rehearsal {
    pub(super) checks: Vec<StateCheckResults>,
    pub(super) failures: Vec<StepFailures>,
    pub(super) conditions: Vec<StepConditions>,
    pub(super) moves: Vec<RoleMoveAssessment>,
    /// The cluster after the last step, with the timings, loads and promises of the desired estate.
    pub(super) end: LiveCluster,
    pub(super) before: StateCheckResults,
    /// The checks of `end`, or those of the desired estate if the order is blocked.
    pub(super) after: StateCheckResults,
    pub(super) bad_owners: Vec<BadOwner>,
    /// The nodes that become a single point of failure, each with the workloads that need it.
    pub(super) weak_nodes: Vec<(String, Vec<String>)>,
}

impl Rehearsal {
    /// Rehearses the steps. `can_undo_updates` says whether a node's update can be removed again.
    pub(super) fn of(
        order: &Order,
        differences: &Differences,
        can_undo_updates: bool,
    ) -> Result<Rehearsal, Refusal> {
        let (Order { steps, workloads, .. }, Differences { current: start, desired, .. }) =
            (order, differences);
        let annotated =
            |mut cluster: LiveCluster| cluster.copy_annotations_from(desired.description()).map(|()| cluster);
        let end = annotated(steps.last().map_or(start, PlanStep::cluster_after).clone())?;
        let is_complete = order.blocked.is_none();
        let check = |cluster: &LiveCluster| StateCheckResults::run(cluster, PromiseTestDepth::FaultSequences);
        let mut rehearsal = thread::scope(|scope| {
            let before = spawn_or_run_later(scope, || check(start));
            let after = spawn_or_run_later(scope, || match is_complete {
                true => check(&end),
                false => StateCheckResults::run_without_fault_tests(desired),
            });
            let checks = spawn_or_run_later(scope, || {
                // Rename steps are not checked, because every existing finding would look new under the new name.
                let (renames, others) = steps.split_at(differences.renames.len());
                let unchanged = |step: &PlanStep| StateCheckResults {
                    quorum_votes: StateCheckResults::run_without_fault_tests(step.cluster_after())
                        .quorum_votes,
                    ..StateCheckResults::default()
                };
                renames.iter().map(unchanged).chain(StateCheckResults::run_after_each_step(others)).collect()
            });
            let moves = spawn_or_run_later(scope, || moves::assess_moves(steps));
            Rehearsal {
                failures: failures::simulate_step_failures(steps, &order.changed_settings, workloads),
                conditions: conditions::conditions_per_step(steps, workloads),
                bad_owners: if is_complete {
                    end_state::new_bad_owners(start, steps, &end)
                } else {
                    Vec::new()
                },
                weak_nodes: if is_complete {
                    end_state::new_weak_nodes(start, &end, workloads)
                } else {
                    Vec::new()
                },
                end: end.clone(),
                checks: checks(),
                moves: moves(),
                before: before(),
                after: after(),
            }
        });
        if !can_undo_updates {
            failures::mark_irreversible(steps, &mut rehearsal.failures);
        }
        // A promise that is new in the desired estate may already hold for the current cluster.
        let Rehearsal { before, after, .. } = &mut rehearsal;
        if !after.broken_promises.is_subset(&(&before.kept_promises | &before.broken_promises)) {
            before.kept_promises.extend(check(&annotated(start.clone())?).kept_promises);
        }
        Ok(rehearsal)
    }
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
