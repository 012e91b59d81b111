//! What can differ between two states of a plan. Most steps concern one role, and looking at all roles after
//! each would cost the square of their number.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::world::changes::ChangedRoles;
use callboard_validator::change::{LiveCluster, ReplicaOperation, Setting};
use callboard_validator::words::names::same_name;

use super::step::PlanStep;

pub(super) fn roles(before: &LiveCluster, after: &LiveCluster) -> ChangedRoles {
    let [before, after] = [before, after].map(|one| (one.estate(), one.simulation().world()));
    ChangedRoles::between(before, after)
}

/// Returns whether all that a step does is to add or remove a replica. That moves nothing, and leaves other groups alone.
pub(super) fn only_replicas(step: &PlanStep) -> bool {
    matches!(&step.changes[..], [change] if matches!(&change.setting, Setting::ReplicaTaskDone(task)
        if matches!(task.operation, ReplicaOperation::Add(_) | ReplicaOperation::Remove(_))))
}

/// Lists the instances and availability groups of `cluster` that can be elsewhere in `other`.
pub(super) fn database_hosts(cluster: &LiveCluster, other: &LiveCluster) -> Vec<ResourceId> {
    let mut all = roles(cluster, other).resources(cluster.estate());
    all.retain(|id| cluster.estate().resources[*id].is_sql_instance_or_availability_group());
    all
}

/// Returns a test for the settings that can differ.
pub(super) fn settings(before: &LiveCluster, after: &LiveCluster) -> impl Fn(&Setting) -> bool + use<> {
    let only_role = match roles(before, after) {
        ChangedRoles::Only(roles) if roles.len() <= 1 => {
            Some(Vec::from_iter(roles.iter().map(|role| before.estate().groups[*role].name.clone())))
        }
        _ => None,
    };
    move |setting| match (setting, &only_role) {
        (Setting::Owner(role), Some(names)) => names.iter().any(|name| same_name(name, role)),
        _ => true,
    }
}

/// The state after each step, with the roles that differ from the state before it.
pub(super) struct States<'a>(Vec<(&'a LiveCluster, ChangedRoles)>);

impl<'a> States<'a> {
    pub(super) fn after(steps: &'a [PlanStep]) -> States<'a> {
        let mut previous = None;
        let compare = |step: &'a PlanStep| {
            let state = step.cluster_after();
            let Some(previous) = previous.replace(state) else { return (state, ChangedRoles::All) };
            // Such a step has a new model, so no comparison could tell. Roles keep their ids.
            let role =
                step.last_change().role().filter(|_| state.estate().allows_shortcuts && only_replicas(step));
            match role.and_then(|name| state.role(name).ok()) {
                Some(role) => (state, ChangedRoles::Only(vec![role])),
                None => (state, roles(previous, state)),
            }
        };
        States(steps.iter().map(compare).collect())
    }

    /// Returns the positions of the first and the last step after which something holds of a group.
    pub(super) fn span(
        &self,
        group: &str,
        holds: impl Fn(Option<AvailabilityGroupView<'_>>) -> bool,
    ) -> Option<(usize, usize)> {
        let (mut first, mut last) = (None, None);
        let (mut role, mut is_true) = (None, false);
        for (at, (state, changed)) in self.0.iter().enumerate() {
            if role.is_none_or(|role| changed.has(role)) {
                let view = state.availability_group(group);
                role = view.map(|view| view.estate.resources[view.group.resource].group);
                is_true = holds(view);
            }
            if is_true {
                first.get_or_insert(at);
                last = Some(at);
            }
        }
        first.zip(last)
    }
}
