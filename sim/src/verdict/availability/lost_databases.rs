//! The databases that a run leaves unusable in a group that stays Online (`ag:AG-17`).

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::fitness::Unfitness;
use crate::model::ids::{ReplicaId, ResourceId};
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::verdict::completed_run::CompletedRun;

/// The databases of one group that have lost their files on its primary.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LostDatabases {
    /// The resource of the group.
    pub availability_group: ResourceId,
    /// The primary.
    pub primary: ReplicaId,
    /// The names of the databases.
    pub names: Vec<String>,
    /// The replica to which SQL Server would accept a planned failover.
    pub failover_target: Option<ReplicaId>,
    /// A secondary that has all the data, and could take over after a fix.
    pub unfit_partner: Option<(ReplicaId, Unfitness)>,
}

impl LostDatabases {
    pub(super) fn find(run: &CompletedRun<'_>) -> Vec<LostDatabases> {
        let groups = AvailabilityGroupView::all(run.estate(), run.final_world());
        let hit = groups
            .filter(|view| view.world.replica(view.primary()).has_lost_database && view.has_active_primary());
        hit.map(|view| LostDatabases {
            availability_group: view.group.resource,
            primary: view.primary(),
            names: names_in_script(run, view.group.resource),
            failover_target: working_failover_target(view),
            unfit_partner: view.unfit_partners().into_iter().next(),
        })
        .collect()
    }
}

/// SQL Server also accepts a failover that the cluster then cannot finish.
fn working_failover_target(view: AvailabilityGroupView<'_>) -> Option<ReplicaId> {
    let mut candidates = view.default_failover_target().into_iter().chain(view.secondaries());
    candidates.find(|one| view.check_manual_failover(*one, false).is_ok() && view.unfitness(*one).is_none())
}

/// A world holds no text, so the names come from the steps: those since the last failover, or else all.
fn names_in_script(run: &CompletedRun<'_>, group: ResourceId) -> Vec<String> {
    let since = |start: SimTime| -> Vec<String> {
        let mut names = Vec::new();
        for step in run.steps().iter().filter(|step| step.at >= start) {
            if let Action::DatabaseLoss { availability_group, database } = &step.action
                && *availability_group == group
                && !names.contains(database)
            {
                names.push(database.clone());
            }
        }
        names
    };
    let failovers = run.simulation_result.run.failovers.iter().filter(|one| one.availability_group == group);
    let recent = since(failovers.filter_map(|one| one.at).max().unwrap_or(SimTime::START));
    if recent.is_empty() { since(SimTime::START) } else { recent }
}
