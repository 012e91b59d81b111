//! Stage 4: simulates what can happen around the ordered steps. It collects facts, and judges none.
//!
//! `targets` lists what a move relies on, and `placement` tries the steps after a failover.

pub(crate) mod ailments;
pub(crate) mod checks;
pub mod conditions;
pub(crate) mod coverage;
pub(crate) mod directed;
mod disabled_logins;
pub(crate) mod end_state;
pub(crate) mod failures;
mod like_steps;
pub(super) mod moves;
pub(crate) mod placement;
mod plain_moves;
pub(crate) mod routine;
pub(crate) mod side_effects;
mod stretches;
pub(crate) mod targets;
pub mod versions;
pub(crate) mod violations;

use std::collections::BTreeSet;
use std::thread;

use callboard_validator::change::{LiveCluster, Refusal};

use self::checks::Depth::{FaultSequences, SingleFaults, Skipped};
use self::checks::{Checker, Checks};
use self::conditions::StepConditions;
use self::end_state::BadOwner;
use self::failures::StepFailures;
use self::moves::RoleMoveAssessment;
use self::side_effects::StepSideEffect;
use self::stretches::Stretch;
use self::violations::Violation;
use super::differences::Differences;
use super::order::Order;
use super::step::PlanStep;

/// The size of a plan, as steps × resources, from which its states are checked on two threads. Each thread reads
/// the estate for itself, which costs a smaller plan more CPU time than it saves in waiting.
const MIN_WORK_FOR_THREADS: usize = 30_000;

/// The simulated effects of a plan. `checks`, `failures` and `conditions` have one entry for each step.
pub(super) struct Rehearsal {
    pub(super) checks: Vec<Checks>,
    pub(super) failures: Vec<StepFailures>,
    pub(super) conditions: Vec<StepConditions>,
    pub(super) moves: Vec<RoleMoveAssessment>,
    /// The step at which the order is blocked, if it moves roles.
    pub(super) refused_move: Option<RoleMoveAssessment>,
    /// The cluster after the last step, with the timings, loads and promises of the desired estate.
    pub(super) end: LiveCluster,
    /// The checks of the start. Its promises are tested in depth only if `after` breaks one.
    pub(super) before: Checks,
    /// The checks of `end`, or those of the desired estate if the order is blocked.
    pub(super) after: Checks,
    pub(super) bad_owners: Vec<BadOwner>,
    /// The nodes that become a single point of failure, each with the workloads that need it.
    pub(super) weak_nodes: Vec<(String, Vec<String>)>,
    /// The same for sites.
    pub(super) weak_sites: Vec<(String, Vec<String>)>,
    pub(super) side_effects: Vec<StepSideEffect>,
    pub(super) violations: Vec<Violation>,
}

impl Rehearsal {
    /// Rehearses the steps. `can_undo_updates` says whether a node's update can be removed again.
    pub(super) fn of<'a>(
        order: &'a Order,
        differences: &Differences,
        can_undo_updates: bool,
    ) -> Result<Rehearsal, Refusal> {
        let (Order { steps, workloads, .. }, Differences { current: start, desired, .. }) =
            (order, differences);
        let annotated =
            |mut cluster: LiveCluster| cluster.copy_annotations_from(desired.description()).map(|()| cluster);
        let end = annotated(steps.last().map_or(start, PlanStep::cluster_after).clone())?;
        let is_complete = order.blocked.is_none();
        let check = |cluster: &LiveCluster, depth| Checker::default().check(cluster, depth);
        let (renames, others) = steps.split_at(differences.renames.len());
        let periods: Vec<_> = moves::periods(steps).skip(renames.len()).collect();
        let (early, late) = periods.split_at(periods.len() / 2);
        let stretches = if !renames.is_empty() {
            Vec::new()
        } else if start.defers_modes() {
            Stretch::of_series(steps)
        } else {
            plain_moves::inner_steps(steps).into_iter().map(Stretch::around).collect()
        };
        let inner = BTreeSet::from_iter(stretches.iter().flat_map(|stretch| &stretch.inner).copied());
        // Each half has consecutive states, because one is cheap to validate after the one before.
        let first_half = |checker: &mut Checker<'a>| {
            let for_steps = if others.is_empty() { Skipped } else { SingleFaults(None) };
            (checker.check(start, for_steps), check_and_assess(early, &inner, checker))
        };
        let second_half = |checker: &mut Checker<'a>| {
            let (last, depth) = if is_complete { (&end, FaultSequences) } else { (desired, Skipped) };
            (check_and_assess(late, &inner, checker), checker.check(last, depth))
        };
        let simulate_failures =
            || failures::simulate_step_failures(steps, &order.changed_settings, workloads);
        let is_large = steps.len() * start.estate().resources.len() >= MIN_WORK_FOR_THREADS;
        let (failures, (before, early), (late, after)) = if is_large {
            thread::scope(|scope| {
                let first = spawn_or_run_later(scope, || first_half(&mut Checker::default()));
                let second = spawn_or_run_later(scope, || second_half(&mut Checker::default()));
                (simulate_failures(), first(), second())
            })
        } else {
            let mut checker = Checker::default();
            (simulate_failures(), first_half(&mut checker), second_half(&mut checker))
        };
        let (bad_owners, weak_nodes, weak_sites) = match is_complete {
            true => (
                end_state::new_bad_owners(start, steps, &end),
                end_state::new_weak_nodes(start, &end, workloads),
                end_state::new_weak_sites(start, &end, workloads),
            ),
            false => Default::default(),
        };
        let (checked, mut moves): (Vec<_>, Vec<_>) = early.into_iter().chain(late).unzip();
        let mut checked: Vec<Checks> = checked.into_iter().flatten().collect();
        for Stretch { steps: range, inner } in stretches {
            // A doubt about one role may arise for each of its kind, so each move then needs a validation.
            if checked[range.clone()].iter().any(|one| !one.suspects.is_empty()) {
                let mut checker = Checker::default();
                for (&(first, period), assessment) in periods.iter().zip(&mut moves) {
                    if assessment.is_some() && first > 1 && inner.contains(&(first - 2)) {
                        checker.check_step(&steps[first - 2]);
                        *assessment = moves::assess(first, period, &mut checker);
                    }
                }
            }
            // If a series brings or ends an error, only its steps can tell which of them does.
            if checked[range].array_windows().any(|[one, next]| !one.problems().eq(next.problems())) {
                let mut checker = Checker::default();
                inner.into_iter().for_each(|at| checked[at] = checker.check_step(&steps[at]));
            }
        }
        // A rename is not checked, because every existing finding would look new under the new name.
        let unchecked = renames.iter().map(|step| Checks {
            quorum_votes: checks::quorum_votes(step.cluster_after()),
            ..Checks::default()
        });
        let mut rehearsal = Rehearsal {
            checks: unchecked.chain(checks::keep_new_problems(checked.into_iter(), &before)).collect(),
            failures,
            conditions: conditions::conditions_per_step(steps, workloads),
            moves: moves.into_iter().flatten().collect(),
            refused_move: order
                .blocked
                .as_ref()
                .and_then(|blocked| moves::assess_refused(start, steps, blocked)),
            end,
            before,
            after,
            bad_owners,
            weak_nodes,
            weak_sites,
            side_effects: side_effects::find(differences, steps),
            violations: if is_complete { violations::find(differences, steps) } else { Vec::new() },
        };
        if !can_undo_updates {
            failures::mark_irreversible(steps, &mut rehearsal.failures);
        }
        let Rehearsal { before, after, .. } = &mut rehearsal;
        if !after.broken_promises.is_empty() {
            *before = check(start, FaultSequences);
        }
        // A promise that is new in the desired estate may already hold for the current cluster.
        if !after.broken_promises.is_subset(&(&before.kept_promises | &before.broken_promises)) {
            before.kept_promises.extend(check(&annotated(start.clone())?, FaultSequences).kept_promises);
        }
        Ok(rehearsal)
    }

    /// Adds what only the patching of all nodes in one run shows.
    pub(super) fn add_patch_night(&mut self, start: &LiveCluster) {
        self.moves.extend(moves::assess_patch_night(start, &self.moves));
    }
}

/// Checks the steps of each period, and assesses its moves. Both are done in one pass, because a period
/// starts from the state that has just been validated.
fn check_and_assess<'a>(
    periods: &[(usize, &'a [PlanStep])],
    inner: &BTreeSet<usize>,
    checker: &mut Checker<'a>,
) -> Vec<(Vec<Checks>, Option<RoleMoveAssessment>)> {
    let of_periods = periods.iter().map(|&(first, steps)| {
        let assessment = moves::assess(first, steps, checker);
        let checks = (first - 1..).zip(steps).map(|(at, step)| {
            if inner.contains(&at) { checker.repeat(step) } else { checker.check_step(step) }
        });
        (checks.collect(), assessment)
    });
    of_periods.collect()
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
