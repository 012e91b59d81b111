//! Decides what a present outage means for a plan: whether it concerns the plan, is new, and holds a step back.

use std::collections::BTreeSet;

use callboard_diagnosis::outages::{End, concerns, roles_concerned_by, select};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::verdict::diagnosis::{Defect, Urgency, find_defects};
use callboard_validator::change::{Kind, LiveCluster};
use callboard_validator::words::names::{folded, same_name};

use super::planner::step::{PlanStep, owning_object};
use super::planner::{Plan, PlanKind};
use super::stops::{StopCause, held_steps};
use crate::model::PlanDocument;

/// Selects the outages in the roles that a plan concerns. `estate` can be a later export of the plan's cluster.
pub fn of_plan<'a>(plan: &Plan, estate: &Estate, defects: &'a [Defect]) -> Vec<&'a Defect> {
    if !defects.iter().any(|one| one.is_outage(estate)) {
        return Vec::new();
    }
    let roles = plan.steps.iter().flat_map(|one| roles_of_step(plan, &one.step, estate));
    select(estate, defects, &roles.collect())
}

fn roles_of_step(plan: &Plan, step: &PlanStep, estate: &Estate) -> BTreeSet<GroupId> {
    let objects =
        step.changes.iter().filter_map(|change| match (change.role(), owning_object(&change.setting)) {
            (Some(role), _) => estate.groups.find(|one| same_name(&one.name, role)).map(Object::Group),
            // A DR test is only about the roles that it moves.
            (None, _) if matches!(plan.kind, PlanKind::DrTest(_)) => None,
            (None, (Kind::Node, node)) => {
                estate.cluster.nodes.find(|one| same_name(&one.name, node)).map(Object::Node)
            }
            (None, _) => Some(Object::Cluster),
        });
    objects.flat_map(|object| roles_concerned_by(estate, object)).collect()
}

pub fn state_of(cluster: &LiveCluster) -> End<'_> {
    End { estate: cluster.estate(), world: cluster.simulation().world() }
}

/// The time at which an outage in a fresh export began.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Onset {
    BeforeApproval,
    /// A finished step has taken the service offline.
    ByPlan,
    /// The plan's estate does not show it.
    AfterApproval,
}

/// Dates an outage of an export. `planned` is the cluster as the plan expects it at the export's position.
pub fn onset(plan: &Plan, planned: &LiveCluster, export: &Estate, outage: &Defect) -> Onset {
    let start = plan.initial_cluster.estate();
    let resources = outage.resources_missed_by_clients(export);
    if resources.is_empty() {
        let key = identify(export, outage);
        let is_known = find_defects(start).iter().any(|old| identify(start, old) == key);
        return if is_known { Onset::BeforeApproval } else { Onset::AfterApproval };
    }

    let missed =
        Vec::from_iter(find_defects(start).iter().flat_map(|old| old.resources_missed_by_clients(start)));
    let of_resource = |id: &ResourceId| {
        let name = &export.resources[*id].name;
        if missed.iter().any(|old| same_name(&start.resources[*old].name, name)) {
            return Onset::BeforeApproval;
        }
        match [&plan.initial_cluster, planned].map(|cluster| state_of(cluster).serves(name)) {
            [Some(false), _] => Onset::BeforeApproval,
            [_, Some(false)] => Onset::ByPlan,
            // A plan that was made from the replica query does not know a retired role.
            [None, None] if outage.urgency(export) == Urgency::TakenOffline => Onset::BeforeApproval,
            [_, _] => Onset::AfterApproval,
        }
    };
    let onsets = Vec::from_iter(resources.iter().map(of_resource));
    [Onset::AfterApproval, Onset::BeforeApproval]
        .into_iter()
        .find(|one| onsets.contains(one))
        .unwrap_or(Onset::ByPlan)
}

/// Identifies an outage by its kind, role and database, because ids and the primary differ between two exports.
fn identify(estate: &Estate, outage: &Defect) -> (std::mem::Discriminant<Defect>, [Option<String>; 2]) {
    let role = outage.role(estate).map(|role| folded(&estate.groups[role].name));
    (std::mem::discriminant(outage), [role, outage.database().map(folded)])
}

/// The step with which a plan would begin to disrupt a role that has a new outage.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Hold {
    /// Nothing needs to be finished first, so the plan must not go on.
    Now(usize),
    /// The steps before this one bring a node or a service back, and may run.
    Later(usize),
}

/// Finds the step that a new outage holds back, after `done` steps.
pub fn hold(
    plan: &Plan,
    document: &PlanDocument,
    done: usize,
    export: &Estate,
    outage: &Defect,
) -> Option<Hold> {
    // People disable logins for a maintenance window.
    if plan.is_fix || matches!(outage, Defect::LockedOut(..)) {
        return None;
    }
    let role = &export.groups[outage.role(export)?].name;
    let step = |number: usize| &plan.steps[number - 1].step;
    let (made, left): (Vec<usize>, Vec<usize>) =
        held_steps(plan, document, StopCause::Unproved).into_iter().partition(|number| *number <= done);

    let has_disrupted_role = made.iter().map(|number| step(*number)).any(|step| {
        step.cluster_before().owner(role) != step.cluster_after().owner(role)
            || step.changes.iter().any(|change| change.role().is_some_and(|own| same_name(own, role)))
    });
    if has_disrupted_role {
        return None;
    }

    let first = left
        .into_iter()
        .find(|number| concerns(export, outage, &roles_of_step(plan, step(*number), export)))?;
    Some(if made.is_empty() || first == done + 1 { Hold::Now(first) } else { Hold::Later(first) })
}
