//! Groups that differ in nothing but their names.

use crate::model::client::NameTarget;
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::group::Group;
use crate::model::ids::*;
use crate::model::promise::Condition;
use crate::model::resource::{Resource, ResourceKind};
use crate::model::storage::Volume;
use crate::sweep::coupling::Coupling;
use crate::world::event::Event;
use crate::world::{ResourceWorld, World};

/// For each group the first that is interchangeable with it.
pub(super) fn twins(estate: &Estate) -> Vec<GroupId> {
    let coupling = Coupling::of(estate);
    let keeps_to_itself: IdVec<GroupId, bool> = estate
        .groups
        .ids()
        .map(|group| coupling.is_independent(group) && keeps_to_itself(estate, group))
        .collect();
    let owner_and_size =
        |group: GroupId| (estate.groups[group].owner_node, estate.groups[group].resources.len());
    super::first_of_each(estate.groups.len(), owner_and_size, |one, other| {
        keeps_to_itself[one] && keeps_to_itself[other] && are_alike(estate, one, other)
    })
}

/// Whether no promise, client or file names a group, and it holds nothing that is unlike any other.
fn keeps_to_itself(estate: &Estate, group: GroupId) -> bool {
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
    let holds_files = estate.files.iter().any(|file| is_volume(file.volume));
    let is_plain = |resource: &ResourceId| {
        let info = &estate.resources[*resource];
        let service =
            matches!(info.kind, ResourceKind::GenericService { .. } | ResourceKind::SqlServer { .. });
        !service && info.checkpoints.is_empty() && info.shared_identifiers.is_empty()
    };
    !info.virtual_machine
        && estate.availability_group_in(group).is_none()
        && info.set.is_none()
        && info.failback.is_none()
        && !named_by_promise
        && !named_by_client
        && !holds_files
        && info.resources.iter().all(is_plain)
}

fn are_alike(estate: &Estate, one: GroupId, other: GroupId) -> bool {
    let (a, b) = (&estate.groups[one], &estate.groups[other]);
    policies(a) == policies(b)
        && a.resources.len() == b.resources.len()
        && a.resources.iter().zip(&b.resources).all(|(one, other)| {
            let (one, other) = (&estate.resources[*one], &estate.resources[*other]);
            told(one, a) == told(other, b)
        })
}

/// What a group says of itself, without its name and its resources.
fn policies(group: &Group) -> Group {
    Group { name: String::new(), resources: Vec::new(), ..group.clone() }
}

/// What a resource says of itself, with those of its group by their places in it.
fn told(resource: &Resource, group: &Group) -> Resource {
    let place = |of: ResourceId| {
        let index = group.resources.iter().position(|resource| *resource == of);
        ResourceId::from_index(index.expect("a resource depends on those of its group"))
    };
    let mut told = Resource { name: String::new(), group: GroupId::from_index(0), ..resource.clone() };
    told.depends_on.parts.iter_mut().flat_map(|part| &mut part.any_of).for_each(|of| *of = place(*of));
    told.dependents.iter_mut().for_each(|of| *of = place(*of));
    told.dependents.sort();
    if let ResourceKind::NetworkName { dns_name } = &mut told.kind {
        dns_name.clear();
    }
    told
}

/// Of the interchangeable groups, the first that is in the same condition as each.
pub(super) fn in_the_same_condition(estate: &Estate, twins: &[GroupId], world: &World) -> Vec<GroupId> {
    super::first_of_each(
        twins.len(),
        |group: GroupId| twins[group.index()],
        |one, other| are_in_the_same_condition(estate, world, one, other),
    )
}

fn are_in_the_same_condition(estate: &Estate, world: &World, one: GroupId, other: GroupId) -> bool {
    let (a, b) = (&world.groups[one], &world.groups[other]);
    let resources = estate.groups[one].resources.iter().zip(&estate.groups[other].resources);
    let awaits = |state: &ResourceWorld| state.timer.is_some();
    let mentions = |event| matches!(event, Event::FailbackWindowOpened(of) | Event::ResiliencyPeriodEnded(of) | Event::HelpArrived(of) if of == one || of == other);
    let stands = |group: GroupId| {
        let (blocked, failback) = (world.blocked.get(group), world.failbacks.get(group));
        (blocked, failback, world.failovers.get(group), world.waiting.has(group))
    };
    a == b
        && world.replication.stopped_instances.is_empty()
        && stands(one) == stands(other)
        && !world.waiting.has(one)
        && resources.into_iter().all(|(one, other)| {
            let (of_one, of_other) = (world.restarts.get(*one), world.restarts.get(*other));
            let (one, other) = (&world.resources[*one], &world.resources[*other]);
            one == other && of_one == of_other && !awaits(one)
        })
        && !world.queue.has(mentions)
}
