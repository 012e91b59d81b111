//! The data that a run and the recovery after it lose.

use std::collections::BTreeMap;

use super::effects::{groups_with_data_at_risk, worst_failovers};
use crate::decisions::availability::AvailabilityGroupView;
use crate::model::availability_group::DataLoss;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ResourceId};
use crate::run::Run;
use crate::verdict::recovery::roles_that_keep_data;

/// Returns the worst data loss of each availability group that failed over in a run, or that is down at its
/// end. For one that is down, it is the loss of its best recovery if no failed component returns.
pub fn worst_data_loss(estate: &Estate, run: &Run) -> BTreeMap<ResourceId, DataLoss> {
    let at_risk = groups_with_data_at_risk(estate, &run.last)
        .map(|group| (group, DataLoss::Possible { estimate: None }));
    let mut losses: BTreeMap<ResourceId, DataLoss> = at_risk.collect();
    for failover in worst_failovers(run) {
        let loss = losses.entry(failover.availability_group).or_insert(failover.data_loss);
        *loss = failover.data_loss.max(*loss);
    }
    // No failover waits for a clustered instance that starts only once quorum is forced.
    for view in AvailabilityGroupView::all(estate, &run.last) {
        if !run.last.serving(estate, view.group.resource)
            && !has_complete_survivor(view)
            && view.group.replicas.iter().any(|one| view.has_node_left(*one))
        {
            losses.entry(view.group.resource).or_insert(DataLoss::Possible { estimate: None });
        }
    }
    let is_open = |view: &AvailabilityGroupView<'_>| {
        let group = view.group.resource;
        losses.get(&group).is_some_and(|loss| *loss != DataLoss::None)
            && !run.last.serving(estate, group)
            && has_complete_survivor(*view)
    };
    let open = AvailabilityGroupView::all(estate, &run.last).filter(is_open);
    let roles = Vec::from_iter(open.flat_map(roles_to_restore));
    let kept = roles_that_keep_data(estate, run, &roles);
    for (group, loss) in
        losses.iter_mut().filter(|(group, _)| kept.contains(&estate.resources[**group].group))
    {
        let completed =
            run.failovers.iter().filter(|one| one.availability_group == *group && one.at.is_some());
        *loss = completed.map(|one| one.data_loss).fold(DataLoss::None, DataLoss::worse);
    }
    losses
}

/// Returns whether a replica with all the data has a node left. Without one, no recovery needs to be simulated.
fn has_complete_survivor(view: AvailabilityGroupView<'_>) -> bool {
    view.group.replicas.iter().any(|one| view.has_all_commits(*one) && view.has_node_left(*one))
}

/// Returns the role of a group, after that of a failover cluster instance which is its primary and is down.
pub(super) fn roles_to_restore(view: AvailabilityGroupView<'_>) -> Vec<GroupId> {
    let instance = view.clustered_primary().filter(|one| !view.world.serving(view.estate, *one));
    instance.into_iter().chain([view.group.resource]).map(|one| view.estate.resources[one].group).collect()
}
