//! Finds groups that differ only in their names.

use crate::model::client::NameTarget;
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::group::Group;
use crate::model::ids::*;
use crate::model::promise::Condition;
use crate::model::resource::{Resource, ResourceKind};
use crate::model::storage::Volume;
use crate::sweep::coupling::RoleCoupling;
use crate::world::event::Event;
use crate::world::{ResourceWorld, World};

/// Returns, for each group, the first group that is interchangeable with it.
pub(super) fn group_representatives(estate: &Estate) -> Vec<GroupId> {
    let coupling = RoleCoupling::from_estate(estate);
    let is_unreferenced: IdVec<GroupId, bool> = estate
        .groups
        .ids()
        .map(|group| coupling.is_independent(group) && is_group_unreferenced(estate, group))
        .collect();
    let owner_and_size =
        |group: GroupId| (estate.groups[group].owner_node, estate.groups[group].resources.len());
    super::find_representatives(estate.groups.len(), owner_and_size, |one, other| {
        is_unreferenced[one] && is_unreferenced[other] && have_equal_settings(estate, one, other)
    })
}

/// Returns whether a group is plain enough to be swapped with an identical one in a fault search: no promise,
/// client or file refers to it, and it has no special resources or policies.
fn is_group_unreferenced(estate: &Estate, group: GroupId) -> bool {
    let info = &estate.groups[group];
    let own = |resource: ResourceId| estate.resources[resource].group == group;
    let named_by_promise =
        estate.promises.iter().flat_map(|promise| &promise.conditions).any(|condition| match condition {
            Condition::Can { .. } => false,
            Condition::Is(expected) => match expected.subject {
                Subject::Group(of) => of == group,
                Subject::Resource(of) => own(of),
                Subject::Node(_) => false,
            },
        });
    let named_by_client = estate.clients.iter().any(|client| {
        let connects_to = client.connects_to.as_ref().map(|name| name.target);
        matches!(connects_to, Some(NameTarget::NetworkName(name)) if own(name))
    });
    let is_volume = |volume: Volume| matches!(volume, Volume::Disk(disk) if own(disk));
    let holds_files = estate.files.iter().any(|file| is_volume(file.volume))
        || estate.database_disks.shared_volumes.iter().any(|(_, volume)| own(*volume));
    let is_plain = |resource: &ResourceId| {
        let info = &estate.resources[*resource];
        let service =
            matches!(info.kind, ResourceKind::GenericService { .. } | ResourceKind::SqlServer { .. });
        !service && info.checkpoints.is_empty() && info.shared_identifiers.is_empty()
    };
    !info.virtual_machine
        && estate.availability_group_in_role(group).is_none()
        && info.set.is_none()
        && info.failback.is_none()
        && !named_by_promise
        && !named_by_client
        && !holds_files
        && info.resources.iter().all(is_plain)
}

fn have_equal_settings(estate: &Estate, one: GroupId, other: GroupId) -> bool {
    let (a, b) = (&estate.groups[one], &estate.groups[other]);
    anonymized_group(a) == anonymized_group(b)
        && a.resources.len() == b.resources.len()
        && a.resources.iter().zip(&b.resources).all(|(one, other)| {
            let (one, other) = (&estate.resources[*one], &estate.resources[*other]);
            anonymized_resource(one, a) == anonymized_resource(other, b)
        })
}

/// Returns a copy of a group without its name and resources, for comparison.
pub(super) fn anonymized_group(group: &Group) -> Group {
    Group { name: String::new(), resources: Vec::new(), ..group.clone() }
}

/// Returns a copy of a resource for comparison: without names, and with dependencies as positions within its
/// group.
pub(super) fn anonymized_resource(resource: &Resource, group: &Group) -> Resource {
    let place = |of: ResourceId| {
        let index = group.resources.iter().position(|resource| *resource == of);
        ResourceId::from_index(index.expect("a resource depends on those of its group"))
    };
    let mut anonymized = Resource { name: String::new(), group: GroupId::from_index(0), ..resource.clone() };
    anonymized.depends_on.parts.iter_mut().flat_map(|part| &mut part.any_of).for_each(|of| *of = place(*of));
    anonymized.dependents.iter_mut().for_each(|of| *of = place(*of));
    anonymized.dependents.sort();
    if let ResourceKind::NetworkName { dns_name } = &mut anonymized.kind {
        dns_name.clear();
    }
    anonymized
}

/// Returns, for each group, the first interchangeable group with the same runtime state.
pub(super) fn group_representatives_in_state(
    estate: &Estate,
    representatives: &[GroupId],
    world: &World,
) -> Vec<GroupId> {
    super::find_representatives(
        representatives.len(),
        |group: GroupId| representatives[group.index()],
        |one, other| have_equal_state(estate, world, one, other),
    )
}

fn have_equal_state(estate: &Estate, world: &World, one: GroupId, other: GroupId) -> bool {
    let (a, b) = (&world.groups[one], &world.groups[other]);
    let resources = estate.groups[one].resources.iter().zip(&estate.groups[other].resources);
    let has_timer = |state: &ResourceWorld| state.timer.is_some();
    let mentions = |event| matches!(event, Event::FailbackWindowOpened(of) | Event::ResiliencyPeriodEnded(of) | Event::HelpArrived(of) if of == one || of == other);
    let placement_state = |group: GroupId| {
        let (blocked, failback) = (world.blocked.get(group), world.failbacks.get(group));
        (blocked, failback, world.failovers.get(group), world.waiting.has(group))
    };
    a == b
        && world.replication.stopped_instances.is_empty()
        && placement_state(one) == placement_state(other)
        && !world.waiting.has(one)
        && resources.into_iter().all(|(one, other)| {
            let (of_one, of_other) = (world.restarts.get(*one), world.restarts.get(*other));
            let (one, other) = (&world.resources[*one], &world.resources[*other]);
            one == other && of_one == of_other && !has_timer(one)
        })
        && !world.queue.has(mentions)
}
