//! Selects, from the list of what is broken now, the outages that concern a question.

use std::collections::BTreeSet;
use std::mem::discriminant;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::verb::Action;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::RunEffects;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_sim::working::{Condition, condition};
use callboard_sim::world::World;
use callboard_validator::words::names::same_name;

/// Lists the roles that a question about an object concerns. For a node, those are all that can run there.
pub fn roles_concerned_by(estate: &Estate, object: Object) -> Vec<GroupId> {
    let on = |node| estate.groups.ids().filter(|role| can_run_on(estate, *role, node)).collect();
    match object {
        Object::Group(role) => vec![role],
        Object::Resource(resource) if !estate.groups[estate.resources[resource].group].core => {
            vec![estate.resources[resource].group]
        }
        Object::Node(node) => on(node),
        Object::Service(service) => on(estate.services[service].node),
        Object::Cluster
        | Object::Resource(_)
        | Object::Network(_)
        | Object::Between(..)
        | Object::Checkpoint(_)
        | Object::File(_)
        | Object::Entry(_)
        | Object::Client(_)
        | Object::Package(_) => estate.groups.ids().collect(),
    }
}

fn can_run_on(estate: &Estate, role: GroupId, node: NodeId) -> bool {
    match estate.availability_group_in_role(role) {
        Some(group) => group.replicas.iter().any(|id| estate.replica_nodes(*id).contains(node)),
        None => estate.groups[role].owner_node == node || possible_owners(estate, role).contains(node),
    }
}

/// Returns whether a defect is in one of some roles, in a shared volume of theirs, or in the cluster as a whole.
pub fn concerns(estate: &Estate, defect: &Defect, roles: &BTreeSet<GroupId>) -> bool {
    let Some(broken) = defect.role(estate) else { return true };
    let role_of = |resource: &ResourceId| estate.resources[*resource].group;
    let mut volumes = estate.database_disks.shared_volumes.iter();
    roles.contains(&broken)
        || volumes.any(|(instance, volume)| role_of(volume) == broken && roles.contains(&role_of(instance)))
}

/// Selects the outages that concern some roles.
pub fn select<'a>(estate: &Estate, defects: &'a [Defect], roles: &BTreeSet<GroupId>) -> Vec<&'a Defect> {
    defects.iter().filter(|one| one.is_outage(estate) && concerns(estate, one, roles)).collect()
}

/// Selects the outages in the roles that a run acts on or interrupts.
pub fn select_for_run<'a, 'b>(
    estate: &Estate,
    defects: &'a [Defect],
    actions: impl Iterator<Item = &'b Action>,
    effects: &RunEffects,
) -> Vec<&'a Defect> {
    let mut roles =
        BTreeSet::from_iter(actions.flat_map(|action| roles_concerned_by(estate, action.target().0)));
    roles.extend(effects.interrupted_roles.iter().map(|hit| hit.role));
    select(estate, defects, &roles)
}

/// Selects the outages that the way back must end: all but those of the `excused` roles.
pub(crate) fn select_to_end<'a>(
    estate: &Estate,
    defects: &'a [Defect],
    excused: &[GroupId],
) -> Vec<&'a Defect> {
    let is_excused = |one: &Defect| one.role(estate).is_some_and(|role| excused.contains(&role));
    defects.iter().filter(|one| one.is_outage(estate) && !is_excused(one)).collect()
}

/// The state in which a simulation ends. Its estate can number the objects differently.
#[derive(Clone, Copy)]
pub struct End<'a> {
    pub estate: &'a Estate,
    pub world: &'a World,
}

impl End<'_> {
    /// Returns whether clients can use the resource of a name; `None` if there is none.
    pub fn serves(self, name: &str) -> Option<bool> {
        let resource = self.estate.resources.find(|one| same_name(&one.name, name))?;
        Some(self.world.serving(self.estate, resource))
    }

    /// Returns whether the simulation has ended an outage of `stated`.
    pub fn has_ended(self, stated: &Estate, outage: &Defect) -> bool {
        let name = outage.role(stated).map(|role| &stated.groups[role].name);
        let role = name.and_then(|name| self.estate.groups.find(|one| same_name(&one.name, name)));
        role.is_some_and(|role| match condition(self.estate, self.world, role) {
            Condition::Works | Condition::Unknown(_) => true,
            Condition::Off => false,
            Condition::Broken(left) => left
                .iter()
                .all(|one| discriminant(one) != discriminant(outage) && !matches!(one, Defect::Offline(..))),
        })
    }
}
