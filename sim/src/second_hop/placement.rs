//! Assignments of roles to owner nodes, for testing a double hop after every possible failover.

use std::collections::BTreeSet;

use crate::decisions::placement;
use crate::decisions::served::names_of_unclustered_ssis;
use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::model::ssis::SqlTarget;
use crate::world::World;

/// An assignment of owner nodes to a subset of the roles. By default, these are the roles that contain SSIS
/// or SQL Server.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct RolePlacement(pub Vec<(GroupId, NodeId)>);

impl RolePlacement {
    /// Returns the owner nodes that the estate states for the roles with SSIS or SQL Server.
    pub(crate) fn stated(estate: &Estate) -> RolePlacement {
        RolePlacement::from_stated_owners(estate, &roles_with_ssis_or_sql(estate))
    }

    /// Returns the owner nodes that the estate states for the given roles.
    pub fn from_stated_owners(estate: &Estate, roles: &[GroupId]) -> RolePlacement {
        RolePlacement(roles.iter().map(|role| (*role, estate.groups[*role].owner_node)).collect())
    }

    /// Lists every assignment of owner nodes to the roles with SSIS or SQL Server, starting with the one that
    /// the estate states. Returns `None` if there are more than `limit`.
    pub(crate) fn all(estate: &Estate, limit: usize) -> Option<Vec<RolePlacement>> {
        let all = RolePlacement::all_for_roles(estate, &roles_with_ssis_or_sql(estate), limit)?;
        let possible =
            all.into_iter().enumerate().filter(|(at, one)| *at == 0 || one.has_replica_on_each_owner(estate));
        Some(possible.map(|(_, placement)| placement).collect())
    }

    /// Whether each availability group is placed on a node that runs one of its replicas.
    fn has_replica_on_each_owner(&self, estate: &Estate) -> bool {
        self.0.iter().all(|&(role, node)| {
            let Some(group) = estate.availability_group_in_role(role) else { return true };
            group.replicas.iter().any(|replica| match estate.replicas[*replica].instance {
                ReplicaInstance::StandAlone(service) => estate.services[service].node == node,
                ReplicaInstance::Clustered(sql) => self.owner(estate.resources[sql].group) == Some(node),
            })
        })
    }

    /// Lists every assignment of owner nodes to the given roles, starting with the one that the estate
    /// states. Returns `None` if there are more than `limit`.
    pub fn all_for_roles(estate: &Estate, roles: &[GroupId], limit: usize) -> Option<Vec<RolePlacement>> {
        let mut placements = vec![RolePlacement::default()];
        for &group in roles {
            let hosts = candidate_owners(estate, group);
            if placements.len().checked_mul(hosts.len())? > limit {
                return None;
            }
            let with = |placement: &RolePlacement| {
                let mut more = Vec::new();
                for host in &hosts {
                    let mut owners = placement.0.clone();
                    owners.push((group, *host));
                    more.push(RolePlacement(owners));
                }
                more
            };
            placements = placements.iter().flat_map(with).collect();
        }
        Some(placements)
    }

    /// Returns the owner node of a role, if the placement includes that role.
    pub fn owner(&self, group: GroupId) -> Option<NodeId> {
        self.0.iter().find(|(known, _)| *known == group).map(|(_, owner)| *owner)
    }

    /// Builds the initial simulation state, with each role on its assigned owner node.
    pub fn world(&self, estate: &Estate) -> World {
        let mut placed = estate.clone();
        // A checkpoint brings the values of today's owner to the next one.
        for (id, checkpoint) in estate.checkpoints.pairs().filter(|(_, one)| one.copy.is_none()) {
            let owner = estate.groups[estate.resources[checkpoint.resource].group].owner_node;
            let registry = &estate.cluster.nodes[owner].registry;
            placed.checkpoints[id].copy =
                Some(checkpoint.covers.iter().map(|entry| registry[*entry]).collect());
        }
        for (group, owner) in &self.0 {
            placed.groups[*group].owner_node = *owner;
        }
        for group in &mut placed.availability_groups {
            let role = estate.resources[group.resource].group;
            let moved_to = self.owner(role).filter(|node| *node != estate.groups[role].owner_node);
            if let Some(primary) = moved_to.and_then(|node| estate.replica_able_to_run_on(group, node)) {
                group.initial_primary = primary;
            }
        }
        World::new(&Scenario::without_script(placed))
    }

    /// Describes the placement for users, such as `Sales on N1, SSIS on N2`.
    pub fn name(&self, estate: &Estate) -> String {
        let place = |(group, node): &(GroupId, NodeId)| {
            format!("{} on {}", estate.groups[*group].name, estate.cluster.nodes[*node].name)
        };
        let places: Vec<String> = self.0.iter().map(place).collect();
        if places.is_empty() { "no role with SSIS or SQL Server".to_owned() } else { places.join(", ") }
    }
}

/// Returns the network names whose move takes users to another SSIS service, or SSIS to another replica.
fn names_on_the_way_to_packages(estate: &Estate) -> BTreeSet<ResourceId> {
    if !estate.services.ids().any(|service| estate.is_ssis(service)) {
        return BTreeSet::new();
    }

    let mut names = names_of_unclustered_ssis(estate);
    let folders = estate.contents.ids().flat_map(|content| &estate.configuration(content).folders);
    for target in folders.flat_map(|folder| folder.store.sql_targets()) {
        if let SqlTarget::Listener { access_point, .. } = target {
            names.insert(access_point);
        }
    }
    names
}

/// Returns the roles that have an SSIS service or a SQL Server, or a name that leads to one of them.
fn roles_with_ssis_or_sql(estate: &Estate) -> Vec<GroupId> {
    let names = names_on_the_way_to_packages(estate);
    let matters = |resource: &ResourceId| match &estate.resources[*resource].kind {
        ResourceKind::SqlServer { .. } => true,
        ResourceKind::GenericService { installed, .. } => {
            installed.iter().flatten().any(|service| estate.is_ssis(*service))
        }
        _ => names.contains(resource),
    };
    estate.groups.ids().filter(|group| estate.groups[*group].resources.iter().any(matters)).collect()
}

/// Lists the current owner of a role, followed by its other possible owners that are up.
fn candidate_owners(estate: &Estate, group: GroupId) -> Vec<NodeId> {
    let owner = estate.groups[group].owner_node;
    let possible = placement::possible_owners(estate, group);
    let others = possible.iter().filter(|node| *node != owner && estate.cluster.nodes[*node].starts_up);
    std::iter::once(owner).chain(others).collect()
}
