//! Finds the roles in which two states differ, so that a check of each step need not look at every role.

use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ResourceId};
use crate::world::World;
use crate::world::replicas::Replication;

/// The roles whose state, resources or replicas can differ.
#[derive(Debug)]
pub enum ChangedRoles {
    /// Something differs on which any role can depend.
    All,
    /// The estate and the servers are the same. The roles are in ascending order.
    Only(Vec<GroupId>),
}

impl ChangedRoles {
    /// Compares two states.
    pub fn between((estate, before): (&Estate, &World), (later, after): (&Estate, &World)) -> ChangedRoles {
        if !estate.allows_shortcuts || !std::ptr::eq(estate, later) || !has_same_servers(before, after) {
            return ChangedRoles::All;
        }
        let (old, new) = (&before.replication, &after.replication);
        let resources = after.resources.changed_since(&before.resources);
        let resources = resources.filter(|id| after.resources[*id] != before.resources[*id]);
        // The world has a state for each group and replica, in the order of the estate.
        let states = old.availability_groups.values().zip(new.availability_groups.values());
        let groups = estate.availability_groups.iter().zip(states).filter(|(_, (old, new))| old != new);
        let states = old.replicas.values().zip(new.replicas.values());
        // A replica on a clustered instance moves with another role.
        let replicas = estate.replicas.iter().zip(states).filter(|(replica, (old, new))| {
            old != new || matches!(replica.instance, ReplicaInstance::Clustered(_))
        });

        let mut changed = Vec::from_iter(resources);
        changed.extend(groups.map(|(group, _)| group.resource));
        changed.extend(replicas.map(|(replica, _)| replica.availability_group));
        let mut roles = Vec::from_iter(changed.into_iter().map(|id| estate.resources[id].group));
        roles.extend(
            after.groups.changed_since(&before.groups).filter(|id| after.groups[*id] != before.groups[*id]),
        );
        roles.sort_unstable();
        roles.dedup();
        ChangedRoles::Only(roles)
    }

    /// Returns whether a role can differ.
    #[inline]
    pub fn has(&self, role: GroupId) -> bool {
        match self {
            ChangedRoles::All => true,
            ChangedRoles::Only(roles) => roles.binary_search(&role).is_ok(),
        }
    }

    /// Lists the resources of those roles, in ascending order.
    pub fn resources(&self, estate: &Estate) -> Vec<ResourceId> {
        let ChangedRoles::Only(roles) = self else { return estate.resources.ids().collect() };
        let mut all = Vec::from_iter(roles.iter().flat_map(|role| &estate.groups[*role].resources).copied());
        all.sort_unstable();
        all
    }
}

/// Names every field, so that a new one does not pass for unchanged.
fn has_same_servers(before: &World, after: &World) -> bool {
    let World {
        alive,
        view,
        forced,
        dns_lost,
        ad_lost,
        others,
        nodes,
        services,
        networks,
        links,
        // The caller compares the rest of these, role by role.
        replication: Replication { stopped_instances, availability_groups: _, replicas: _ },
        estate: _,
        groups: _,
        resources: _,
        // These decide what happens next, and show in a role only once it has.
        now: _,
        clock: _,
        queue: _,
        polls: _,
        loops: _,
        forming: _,
        missed: _,
        drains: _,
        waiting: _,
        blocked: _,
        failbacks: _,
        failovers: _,
        restarts: _,
        leaving: _,
        waited_for: _,
        group_sets: _,
        // Quorum reaches the roles through the membership.
        database: _,
        votes: _,
        witness_lost_at: _,
        witness_reachable: _,
        before_force: _,
        // The data of SSIS is no part of a role's state, resources or replicas.
        files: _,
        checkpoints: _,
        packages: _,
        running: _,
    } = before;
    (*alive, *view, *forced) == (after.alive, after.view, after.forced)
        && (*dns_lost, *ad_lost) == (after.dns_lost, after.ad_lost)
        && *others == after.others
        && *nodes == after.nodes
        && *services == after.services
        && *networks == after.networks
        && *links == after.links
        && *stopped_instances == after.replication.stopped_instances
}
