//! States of availability groups in which a validation rule expects a failure that the engine does not
//! simulate. Unlike a role that is suspect on every other node, these depend on the node that a run reaches.

use super::missing_evidence::MissingEvidence;
use crate::decisions::availability::AvailabilityGroupView;
use crate::impact::readiness::changes_listener_account;
use crate::model::availability_group::{AvailabilityGroup, ReplicaInstance};
use crate::model::estate::Estate;
use crate::model::flaw::FlawEffect;
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use crate::model::object::Object;
use crate::model::server_object::ServerObjectKind;
use crate::world::World;

/// Lists the doubts that `after` raises and `before` did not.
pub(super) fn between(estate: &Estate, before: &World, after: &World) -> Vec<MissingEvidence> {
    let mut doubts = Vec::new();
    for now in AvailabilityGroupView::all(estate, after) {
        let earlier = AvailabilityGroupView { world: before, ..now };
        doubts.extend(
            intruder(earlier, now).map(|one| MissingEvidence::ReplicasShareNode(one, now.replica_node(one))),
        );
        let (from, to) = (earlier.primary(), now.primary());
        if changes_listener_account(estate, from, to) {
            doubts.push(MissingEvidence::ListenerAccountChanges { from, to, node: now.replica_node(to) });
        }
    }
    doubts
}

/// Lists the asynchronous replicas that a patch uses although the group has a synchronous partner, if their logins or
/// jobs were not compared. Nobody has chosen such a target, and a DR or reporting replica often lacks some. An estate
/// that compares no replica keeps its verdict.
pub(super) fn of_substitutes(
    estate: &Estate,
    before: &World,
    made_synchronous: &[(ResourceId, NodeId)],
) -> Vec<MissingEvidence> {
    let mut doubts = Vec::new();
    for view in AvailabilityGroupView::all(estate, before) {
        let group = view.group;
        if !view.secondaries().any(|id| view.is_synchronous(id))
            || group.replicas.iter().all(|id| estate.replicas[*id].compared.is_empty())
        {
            continue;
        }

        for id in view.secondaries() {
            let node = view.replica_node(id);
            let is_compared =
                |kind| [view.primary(), id].iter().all(|one| estate.replicas[*one].compared.contains(&kind));
            let mut kinds = group
                .kinds_left_behind()
                .filter(|kind| matches!(kind, ServerObjectKind::Login | ServerObjectKind::Job));
            if made_synchronous.contains(&(group.resource, node)) && !kinds.all(is_compared) {
                doubts.push(MissingEvidence::UncomparedSubstitute(
                    estate.resources[group.resource].group,
                    node,
                ));
            }
        }
    }
    doubts
}

/// Lists the availability groups whose primary has come to share its node with another replica.
pub(super) fn crowded_primaries<'a>(
    estate: &'a Estate,
    before: &'a World,
    after: &'a World,
) -> impl Iterator<Item = ResourceId> + 'a {
    let is_crowded = move |now: &AvailabilityGroupView<'a>| {
        intruder(AvailabilityGroupView { world: before, ..*now }, *now)
            .is_some_and(|one| now.replica_node(one) == now.replica_node(now.primary()))
    };
    AvailabilityGroupView::all(estate, after).filter(is_crowded).map(|view| view.group.resource)
}

/// Lists the roles whose move can raise a doubt.
pub(super) fn roles(estate: &Estate) -> impl Iterator<Item = GroupId> {
    let of_group = move |group: &AvailabilityGroup| {
        let pairs = || group.replicas.iter().flat_map(|a| group.replicas.iter().map(move |b| (*a, *b)));
        let overlaps = |(a, b): &(ReplicaId, ReplicaId)| {
            a != b && !estate.replica_nodes(*a).intersection(estate.replica_nodes(*b)).is_empty()
        };
        let instances =
            pairs().filter(overlaps).filter_map(|(one, _)| instance_with_read_owners(estate, one));
        let has_accounts = pairs().any(|(from, to)| changes_listener_account(estate, from, to));
        instances.chain(has_accounts.then_some(group.resource)).collect::<Vec<_>>()
    };
    let flawed = estate.resources.ids().filter(|one| {
        estate.resources[*one].flaws.iter().any(|flaw| flaw.kind.info().effect == FlawEffect::Doubt)
    });
    estate.availability_groups.iter().flat_map(of_group).chain(flawed).map(|one| estate.resources[one].group)
}

/// Returns a failover cluster instance that has moved to the node of another replica (`ag:AG-93`).
fn intruder(earlier: AvailabilityGroupView<'_>, now: AvailabilityGroupView<'_>) -> Option<ReplicaId> {
    let replicas = || now.group.replicas.iter().copied();
    replicas().find(|one| {
        let node = now.replica_node(*one);
        node != earlier.replica_node(*one)
            && instance_with_read_owners(now.estate, *one).is_some()
            && replicas().any(|other| other != *one && now.replica_node(other) == node)
    })
}

/// Returns the resource of a clustered replica. Unread owners default to all nodes, which proves nothing.
fn instance_with_read_owners(estate: &Estate, replica: ReplicaId) -> Option<ResourceId> {
    let ReplicaInstance::Clustered(instance) = estate.replicas[replica].instance else { return None };
    (!estate.is_unknown(Object::Resource(instance), "possible-owners")).then_some(instance)
}
