//! Databases that a newer release of SQL Server opens, and so upgrades for good (`ag:AG-101`).

use crate::decisions::availability::AvailabilityGroupView;
use crate::model::estate::Estate;
use crate::model::ids::{NodeSet, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::version::SqlVersion;
use crate::world::World;

/// The upgrade of the databases of an availability group by a failover.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UpgradedDatabases {
    /// The resource of the availability group.
    pub availability_group: ResourceId,
    /// The release of the former primary.
    pub from: SqlVersion,
    /// The release of the new primary.
    pub to: SqlVersion,
    /// The nodes of the replicas with an older release, which get no data from then on.
    pub outdated_nodes: NodeSet,
}

/// Returns the release that has the databases of an availability group or a failover cluster instance open.
pub fn release_of_databases(estate: &Estate, world: &World, resource: ResourceId) -> Option<SqlVersion> {
    if let Some(group) = estate.availability_group(resource) {
        let view = AvailabilityGroupView { estate, world, group };
        return view.release(view.primary());
    }
    match estate.resources[resource].kind {
        ResourceKind::SqlServer { .. } => estate.sql_release_on(world.owner_of(estate, resource)),
        _ => None,
    }
}

/// Returns the availability groups whose primary has a newer release in `after` than in `before`.
pub(crate) fn upgraded_databases(estate: &Estate, before: &World, after: &World) -> Vec<UpgradedDatabases> {
    let upgrade = |view: AvailabilityGroupView<'_>| {
        let availability_group = view.group.resource;
        let from = release_of_databases(estate, before, availability_group)?;
        let to = release_of_databases(estate, after, availability_group).filter(|to| *to > from)?;
        let outdated = view.secondaries().filter(|one| view.is_older_than_primary(*one));
        let outdated_nodes = outdated.map(|one| view.replica_node(one)).collect();
        Some(UpgradedDatabases { availability_group, from, to, outdated_nodes })
    };
    AvailabilityGroupView::all(estate, after).filter_map(upgrade).collect()
}
