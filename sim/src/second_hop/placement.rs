//! Where the groups are that matter to a double hop.

use crate::decisions::placement;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::world::World;

/// Some roles, each with an owner node. Unless others are named, they are those with SSIS or SQL Server.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Placement(pub Vec<(GroupId, NodeId)>);

impl Placement {
    /// The estate's own placement.
    pub fn stated(estate: &Estate) -> Placement {
        Placement::stated_for(estate, &groups(estate))
    }

    /// The stated owners of some roles.
    pub fn stated_for(estate: &Estate, roles: &[GroupId]) -> Placement {
        Placement(roles.iter().map(|role| (*role, estate.groups[*role].owner_node)).collect())
    }

    /// Every placement, the estate's own first. `None` when there are more than `most`.
    pub fn all(estate: &Estate, most: usize) -> Option<Vec<Placement>> {
        Placement::all_for(estate, &groups(estate), most)
    }

    /// Every placement of some roles, the stated one first. `None` when there are more than `most`.
    pub fn all_for(estate: &Estate, roles: &[GroupId], most: usize) -> Option<Vec<Placement>> {
        let mut placements = vec![Placement::default()];
        for &group in roles {
            let hosts = hosts(estate, group);
            if placements.len().checked_mul(hosts.len())? > most {
                return None;
            }
            let with = |placement: &Placement| {
                let mut more = Vec::new();
                for host in &hosts {
                    let mut owners = placement.0.clone();
                    owners.push((group, *host));
                    more.push(Placement(owners));
                }
                more
            };
            placements = placements.iter().flat_map(with).collect();
        }
        Some(placements)
    }

    /// The owner of a group, where it is one that matters.
    pub fn owner(&self, group: GroupId) -> Option<NodeId> {
        self.0.iter().find(|(known, _)| *known == group).map(|(_, owner)| *owner)
    }

    /// The estate as it settles with the groups there.
    pub fn world(&self, estate: &Estate) -> World {
        let mut placed = estate.clone();
        for (group, owner) in &self.0 {
            placed.groups[*group].owner_node = *owner;
        }
        World::new(&Scenario::of_nothing(placed))
    }

    /// Its name, for people.
    pub fn name(&self, estate: &Estate) -> String {
        let place = |(group, node): &(GroupId, NodeId)| {
            format!("{} on {}", estate.groups[*group].name, estate.cluster.nodes[*node].name)
        };
        let places: Vec<String> = self.0.iter().map(place).collect();
        if places.is_empty() { "no role with SSIS or SQL Server".to_owned() } else { places.join(", ") }
    }
}

/// The groups that have an SSIS service or a SQL Server.
fn groups(estate: &Estate) -> Vec<GroupId> {
    let matters = |resource: &ResourceId| match &estate.resources[*resource].kind {
        ResourceKind::SqlServer { .. } => true,
        ResourceKind::GenericService { installed, .. } => {
            installed.iter().flatten().any(|service| estate.is_ssis(*service))
        }
        _ => false,
    };
    estate.groups.ids().filter(|group| estate.groups[*group].resources.iter().any(matters)).collect()
}

/// The nodes that run and may own everything in a group, its owner first.
fn hosts(estate: &Estate, group: GroupId) -> Vec<NodeId> {
    let owner = estate.groups[group].owner_node;
    let possible = placement::possible_owners(estate, group);
    let others = possible.iter().filter(|node| *node != owner && estate.cluster.nodes[*node].starts_up);
    std::iter::once(owner).chain(others).collect()
}
