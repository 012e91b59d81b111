//! Finds the steps in which a newer release of SQL Server opens databases, and so upgrades them.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact;
use callboard_sim::model::ids::{ReplicaId, ResourceId};
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::LiveCluster;

use super::changed;
use super::step::PlanStep;

/// The upgrade of the databases of an availability group or a failover cluster instance.
#[derive(Debug, Clone, PartialEq)]
pub struct DatabaseUpgrade {
    pub(crate) resource: String,
    pub(crate) from: SqlVersion,
    pub(crate) to: SqlVersion,
}

/// Returns the release that has the databases of a resource open.
fn release_of_databases(cluster: &LiveCluster, resource: ResourceId) -> Option<SqlVersion> {
    impact::release_of_databases(cluster.estate(), cluster.simulation().world(), resource)
}

pub(crate) fn is_newer_than_primary(group: AvailabilityGroupView<'_>, replica: ReplicaId) -> bool {
    group.release(group.primary()).is_some_and(|release| group.release(replica) > Some(release))
}

/// Iterates over the secondaries that would upgrade the databases in an automatic failover.
pub(super) fn newer_automatic_partners(group: AvailabilityGroupView<'_>) -> impl Iterator<Item = ReplicaId> {
    group
        .secondaries()
        .filter(move |id| group.is_automatic_failover_partner(*id) && is_newer_than_primary(group, *id))
}

/// Returns a secondary that is too old to get the databases of its primary.
pub(super) fn older_secondary<'a>(cluster: &'a LiveCluster, group: &str) -> Option<&'a str> {
    let view = cluster.availability_group(group)?;
    view.secondaries()
        .find(|id| view.is_older_than_primary(*id))
        .map(|id| view.estate.replicas[id].server_name.as_str())
}

impl PlanStep {
    pub(crate) fn database_upgrades(&self) -> Vec<DatabaseUpgrade> {
        if changed::only_replicas(self) {
            return Vec::new();
        }
        let (before, after) = (self.cluster_before(), self.cluster_after());
        let is_same_estate = std::ptr::eq(before.estate(), after.estate());
        changed::database_hosts(after, before)
            .into_iter()
            .filter_map(|id| {
                let one = &after.estate().resources[id];
                let earlier = if is_same_estate { id } else { before.resource(&one.name).ok()? };
                let from = release_of_databases(before, earlier)?;
                let to = release_of_databases(after, id).filter(|to| *to > from)?;
                Some(DatabaseUpgrade { resource: one.name.clone(), from, to })
            })
            .collect()
    }
}
