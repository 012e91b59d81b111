//! Pairs the faults of like availability groups, so that only those of the first group are simulated.
//!
//! One hung resource ends the process that hosts all groups. Trying that for each costs the square of their number.

use std::collections::{BTreeMap, BTreeSet};

use super::like_availability_groups;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::object::Object;
use crate::model::scenario::Action;
use crate::model::verb::Fault;
use crate::world::World;

/// Faults go by their position in the list that they came from.
#[derive(Debug, Default)]
pub struct LikeFaults {
    copies_by_model: BTreeMap<usize, Vec<LikeFault>>,
    copies: BTreeSet<usize>,
}

/// A fault that does what its model does, with the two roles swapped.
#[derive(Debug, Clone, Copy)]
pub struct LikeFault {
    pub position: usize,
    pub roles: [GroupId; 2],
}

impl LikeFaults {
    pub fn find<'a>(
        estate: &Estate,
        world: &World,
        faults: impl IntoIterator<Item = &'a Action>,
    ) -> LikeFaults {
        let mut found = LikeFaults::default();
        if estate.availability_groups.len() < 2 {
            return found;
        }
        let like = like_availability_groups(estate, world);
        // By the counterpart of their target in the first like role, whose own faults need not come first.
        let mut models: BTreeMap<ResourceId, Vec<(usize, GroupId, &Action)>> = BTreeMap::new();
        for (position, fault) in faults.into_iter().enumerate() {
            let (Object::Resource(target), _) = fault.target() else { continue };
            let role = estate.resources[target].group;
            let counterpart = LikeFault { position, roles: [like[role], role] }.swap(estate, target);
            let candidates = models.entry(counterpart).or_default();
            match candidates.iter().find(|(_, of, model)| *of != role && differ_only_in_target(model, fault))
            {
                Some(&(model, of, _)) => {
                    found
                        .copies_by_model
                        .entry(model)
                        .or_default()
                        .push(LikeFault { position, roles: [of, role] });
                    found.copies.insert(position);
                }
                None => candidates.push((position, role, fault)),
            }
        }
        found
    }

    pub(crate) fn is_copy(&self, position: usize) -> bool {
        self.copies.contains(&position)
    }

    pub fn copies_of(&self, model: usize) -> &[LikeFault] {
        self.copies_by_model.get(&model).map_or(&[], Vec::as_slice)
    }
}

impl LikeFault {
    /// Returns whether both roles have used up as much of their restarts and failovers.
    pub(crate) fn has_same_history(self, estate: &Estate, world: &World) -> bool {
        let [model, copy] = self.roles;
        let mut pairs = estate.groups[model].resources.iter().zip(&estate.groups[copy].resources);
        world.failovers.get(model) == world.failovers.get(copy)
            && pairs.all(|(one, other)| {
                world.restarts.get(*one) == world.restarts.get(*other)
                    && world.resources[*one].faults == world.resources[*other].faults
            })
    }

    /// Returns the counterpart of a resource of either role in the other one. Any other resource stays.
    pub fn swap(self, estate: &Estate, resource: ResourceId) -> ResourceId {
        let [model, copy] = self.roles.map(|role| &estate.groups[role].resources);
        let mut pairs = model.iter().zip(copy).chain(copy.iter().zip(model));
        pairs.find(|(own, _)| **own == resource).map_or(resource, |(_, other)| *other)
    }
}

/// A kind of fault that is not listed here is simulated for each group.
fn differ_only_in_target(one: &Action, other: &Action) -> bool {
    if let (
        Action::Interruption { fault, lasts },
        Action::Interruption { fault: other, lasts: other_lasts },
    ) = (one, other)
    {
        return lasts == other_lasts && differ_only_in_target(fault, other);
    }
    one.verb() == other.verb()
        && matches!(
            one,
            Action::Fail(_)
                | Action::ServiceKill(_)
                | Action::Fault(Fault::DllHang(_) | Fault::IpConflict(_) | Fault::ServiceHang(_))
        )
}
