//! Tests a changed copy of a cluster:
//!
//! 1. The causes are gone, at every severity.
//! 2. No new problem or harmful warning appears.
//! 3. The planner accepts the change.
//! 4. The roles that it touches work on each possible owner.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::causes::{Observation, State, Weight, compare};
use callboard_sim::impact::services;
use callboard_sim::model::estate::Estate;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::diagnosis::find_defects;
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_validator::change::ClusterDescription;
use callboard_validator::finding::{Finding, Report, Severity};

use super::selection::Outcome;
use super::{Proved, Refutation};
use crate::document::{Wording, describe_first_blocker};
use crate::planner::gate::reasons::{HardPlanBlocker, OverridableBlocker};
use crate::planner::{Plan, PlanGoal, build_plan};

/// The way in which a user would make the change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Route {
    FixPlan,
    /// The files are corrected, and become the desired estate of a plan.
    Files,
    /// SSIS is set up anew, which must leave nothing of its roles broken.
    SsisPlan,
}

/// A cluster as it is, against which changes are tested.
pub(super) struct Gate<'a> {
    description: &'a ClusterDescription,
    report: Report,
    observation: OnceCell<Observation>,
    wording: Wording,
    stop: &'a AtomicBool,
}

impl<'a> Gate<'a> {
    pub(super) fn new(
        description: &'a ClusterDescription,
        wording: Wording,
        stop: &'a AtomicBool,
    ) -> Gate<'a> {
        Gate { description, report: description.report(), observation: OnceCell::new(), wording, stop }
    }

    /// Tests a change that is to end some findings.
    pub(super) fn prove(&self, changed: &ClusterDescription, targets: &[&Finding], route: Route) -> Outcome {
        self.examine(changed, targets, route).map_or_else(|outcome| outcome, |_| Outcome::Proved)
    }

    /// Like [`Gate::prove`], but returns the faults that are left after a proved change.
    pub(super) fn examine(
        &self,
        changed: &ClusterDescription,
        targets: &[&Finding],
        route: Route,
    ) -> Result<Observation, Outcome> {
        let before = self.report.estate.as_deref().ok_or(Outcome::Untried)?;
        let report = changed.report();
        let Some(after) = report.estate.as_deref() else {
            return Err(Outcome::Refuted(Refutation::new_harm(&self.report.findings, &report.findings)));
        };
        if does_cause_remain(targets, &self.report.findings, &report.findings) {
            return Err(Outcome::Refuted(Refutation::CauseRemains));
        }

        let left = Observation::new(after, &report.findings, before, self.stop);
        if self.has_new_harm(before, &left) {
            return Err(Outcome::Refuted(Refutation::new_harm(&self.report.findings, &report.findings)));
        }
        let plan = self.plan(before, changed, route)?;

        // Another problem can keep a role from working, and is reported with its own fix.
        let is_explained =
            !left.checkup.problems.is_empty() || report.findings.iter().any(|one| one.acknowledged.is_some());
        if route == Route::SsisPlan || !is_explained {
            // What a person must do by hand is in the changed copy, but not in the cluster that the steps leave.
            let end = (route != Route::Files && is_all_in_steps(&plan))
                .then(|| plan.final_cluster.snapshot().report());
            let end = end.as_ref().and_then(|end| end.estate.as_deref()).unwrap_or(after);
            find_unfit_owner(&plan, end, route).map_or(Ok(()), |why| Err(Outcome::Refuted(why)))?;
        }
        Ok(left)
    }

    fn has_new_harm(&self, before: &Estate, left: &Observation) -> bool {
        left.faults.shown.values().any(|fault| fault.weight >= Weight::Warning) && {
            let earlier = self
                .observation
                .get_or_init(|| Observation::new(before, &self.report.findings, before, self.stop));
            let changes = compare(&earlier.faults, &left.faults);
            changes.iter().any(|one| one.state == State::New && one.later >= Some(Weight::Warning))
        }
    }

    fn plan(&self, before: &Estate, changed: &ClusterDescription, route: Route) -> Result<Plan, Outcome> {
        let goal = PlanGoal::ReachDesiredEstate {
            desired: changed.clone(),
            renames: Vec::new(),
            is_edited: route == Route::Files,
            is_fix: route == Route::FixPlan,
        };
        let mut plan = build_plan(self.description.clone(), &goal).map_err(|_| Outcome::Untried)?;

        if route == Route::FixPlan
            && plan.steps.is_empty()
            && plan.safety_gate.allows_plan_to_run(false)
            && is_all_in_steps(&plan)
        {
            return Err(Outcome::Untried);
        }

        // Neither a missing fact nor a server that must come back first says anything against the change itself.
        let must_wait = find_defects(before)
            .iter()
            .any(|one| !one.is_noticed_by_clients(before) || one.role(before).is_none());
        let gate = &mut plan.safety_gate;
        gate.settings_with_unknown_value.clear();
        gate.hard_blockers.retain(|one| {
            !(matches!(one, HardPlanBlocker::NoClusterCmdlets(_)) || must_wait && one.depends_on_state())
        });
        gate.overridable_blockers.retain(|one| match one {
            OverridableBlocker::UnrecoverableStepFailure { .. } => false,
            OverridableBlocker::NewValidationFinding(_)
            | OverridableBlocker::DuplicateIdentifier { .. }
            | OverridableBlocker::BadOwner(_)
            | OverridableBlocker::WrongConfiguration { .. } => true,
            _ => !must_wait,
        });
        match describe_first_blocker(&plan, self.wording) {
            Some(reason) => Err(Outcome::Refuted(Refutation::Blocked(reason))),
            None => Ok(plan),
        }
    }
}

/// Returns whether the cause of a target still shows, even as a milder finding. Others of its rule may stay.
pub(super) fn does_cause_remain(targets: &[&Finding], before: &[Finding], after: &[Finding]) -> bool {
    let is_like = |one: &Finding, other: &Finding| one.is_same(other) && one.severity == other.severity;
    // Not every rule tells its findings about one object apart, so they are counted.
    let is_bystander = |finding: &Finding| {
        let count = |all: &[Finding]| all.iter().filter(|one| is_like(one, finding)).count();
        count(after) + targets.iter().filter(|target| is_like(target, finding)).count() <= count(before)
    };
    let mut left = after.iter().filter(|one| one.severity > Severity::Info);
    left.any(|one| targets.iter().any(|target| target.is_same(one)) && !is_bystander(one))
}

fn is_all_in_steps(plan: &Plan) -> bool {
    plan.manual_preparations.is_empty()
        && plan.manual_follow_ups.is_empty()
        && plan.steps.iter().all(|one| one.step.is_simulated)
}

/// Tests the plan of a layout of SSIS that the user may choose. Its trade-offs are stated, and so no new harm.
pub fn proof_of_layout_plan(plan: &Plan) -> Option<Proved> {
    let end = plan.safety_gate.allows_plan_to_run(false).then(|| plan.final_cluster.snapshot().report())?;
    find_unfit_owner(plan, end.estate.as_deref()?, Route::SsisPlan).is_none().then(Proved::by_gate)
}

fn find_unfit_owner(plan: &Plan, estate: &Estate, route: Route) -> Option<Refutation> {
    let changes = plan.steps.iter().flat_map(|step| &step.step.changes);
    let mut touched = BTreeSet::from_iter(changes.filter_map(|change| change.role()));
    // A file or a registry entry of SSIS belongs to no role.
    let with_ssis =
        estate.intended.iter().map(|ssis| estate.groups[estate.resources[ssis.resource].group].name.as_str());
    if route == Route::SsisPlan {
        touched.clear();
    }
    touched.extend(with_ssis);

    let mut grid = Grid::new(estate);
    let roles = estate
        .groups
        .pairs()
        .filter(|(id, role)| touched.contains(role.name.as_str()) && !services(estate, *id).is_empty());
    let is_ready = |node: &_| estate.cluster.nodes[*node].starts_up;
    let mut places = roles.flat_map(|(role, _)| {
        possible_owners(estate, role).iter().filter(is_ready).map(move |node| (role, node))
    });
    let (role, node) = places.find(|(role, node)| !grid.works_on(*role, *node))?;
    Some(Refutation::NotWorking {
        role: estate.groups[role].name.clone(),
        node: estate.cluster.nodes[node].name.clone(),
    })
}
