//! Finds the SQL Server instances that lose their clustered MSDTC.
//!
//! A failover cluster instance uses the MSDTC in its own role, and without one a clustered MSDTC of another
//! role. An estate does not say which of several, nor whether the instance has distributed transactions.
//! Source: Microsoft, "Can I listen to you Mr. MSDTC?".

use crate::model::estate::Estate;
use crate::model::resource::{Resource, ResourceKind};
use crate::world::World;

/// A clustered MSDTC that no longer runs. It has names, because the two estates need not share their ids.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LostCoordinator {
    /// The name of the resource.
    pub name: String,
    /// The SQL Server resources that may have used it, and still run.
    pub instances: Vec<String>,
    /// Whether the resource is gone, rather than offline.
    pub is_removed: bool,
}

/// Lists each clustered MSDTC that runs in `before` and not in `after`, if an instance may miss it.
pub fn lost_coordinators(before: (&Estate, &World), after: (&Estate, &World)) -> Vec<LostCoordinator> {
    let is_coordinator = |one: &&Resource| one.is_transaction_coordinator;
    let lost = running(before).filter(is_coordinator).filter(|old| {
        // An MSDTC under a new name in the same role was renamed.
        let is_same = |new: &Resource| {
            new.name == old.name
                || !has(before.0, new) && after.0.groups[new.group].name == before.0.groups[old.group].name
        };
        !running(after).filter(is_coordinator).any(is_same)
    });
    let with_users = |coordinator: &Resource| {
        let has_own = |instance: &Resource| {
            let mut role = before.0.groups[instance.group].resources.iter();
            role.any(|one| before.0.resources[*one].is_transaction_coordinator)
        };
        let instances: Vec<String> = running(before)
            .filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. }))
            .filter(|one| one.group == coordinator.group || !has_own(one))
            .filter(|one| running(after).any(|later| later.name == one.name))
            .map(|one| one.name.clone())
            .collect();
        let (name, is_removed) = (coordinator.name.clone(), !has(after.0, coordinator));
        (!instances.is_empty()).then_some(LostCoordinator { name, instances, is_removed })
    };
    lost.filter_map(with_users).collect()
}

fn running<'a>((estate, world): (&'a Estate, &'a World)) -> impl Iterator<Item = &'a Resource> {
    estate.resources.pairs().filter(move |(id, _)| world.serving(estate, *id)).map(|(_, resource)| resource)
}

fn has(estate: &Estate, resource: &Resource) -> bool {
    estate.resources.iter().any(|one| one.name == resource.name)
}
