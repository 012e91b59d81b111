//! Changes a property of the running cluster by switching to another version of the estate.

use crate::engine::context::StepContext;
use crate::engine::membership::{heartbeats, votes};
use crate::engine::resources::health;
use crate::history::record::RecordKind;
use crate::model::cluster::Cluster;
use crate::model::dependency::DependencyExpression;
use crate::model::effect::{Consequence, Effect, Maintained};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{Settable, Setting};
use crate::model::verb::Verb;
use crate::world::ResourceState;
use crate::world::World;
use crate::world::reason::Reason;

pub(crate) fn set(cx: &mut StepContext<'_>, setting: &Setting) {
    let object = setting.of.object();
    let follows = setting.next.iter().find(|(from, _)| *from == cx.world.estate);
    let (_, next) = *follows.expect("lowering says what follows on every estate that can be in force");
    let (before, after) = (cx.estate, cx.scenario.in_force(next));
    let member = cx.world.view.intersection(cx.world.alive()).iter().next();
    if let Some(reason) = refusal(cx, setting.of, member, after) {
        return cx.record(member, RecordKind::Refused { verb: Verb::Set, object }, reason);
    }
    cx.switch_estate(next);
    let (property, value) = (setting.property.clone(), setting.value.clone());
    let reason = match heartbeat_settings(&before.cluster) == heartbeat_settings(&after.cluster) {
        true => Reason::Script,
        false => Reason::TakesEffectAtOnce,
    };
    cx.record(member, RecordKind::PropertySet { object, property, value }, reason);
    on_changed(cx, before);
    apply_consequence(cx, setting.of, setting.consequence);
}

/// Applies the side effects of a settings change. `set`, `plan` and `serve` all use it.
pub(crate) fn apply_consequence(cx: &mut StepContext<'_>, of: Settable, consequence: Consequence) {
    if let Some(property) = consequence.replaces {
        replace_running_value(cx, of, property);
        super::replicas::on_set(cx, of, property);
    }
    if let (Settable::Resource(resource), Effect::StopsResource) = (of, consequence.effect) {
        super::orders::offline_resource(cx, resource);
    }
}

/// Why a property cannot get this value now.
fn refusal(cx: &StepContext<'_>, of: Settable, member: Option<NodeId>, after: &Estate) -> Option<Reason> {
    if member.is_none() {
        return Some(Reason::ClusterIsDown);
    }
    let Settable::Resource(resource) = of else { return None };
    let new = &after.resources[resource];
    let stated = after.availability_group(resource).and_then(|group| group.stated_possible_owners);
    let is_new =
        stated != cx.estate.availability_group(resource).and_then(|group| group.stated_possible_owners);
    let owners = stated.filter(|_| is_new).unwrap_or(new.possible_owners);
    refusal_to_change(cx.estate, cx.world, resource, &new.depends_on, owners)
}

/// Why a resource cannot get these dependencies and possible owners at this moment.
pub(crate) fn refusal_to_change(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    depends_on: &DependencyExpression,
    owners: NodeSet,
) -> Option<Reason> {
    if matches!(world.resources[resource].state, ResourceState::Offline | ResourceState::Failed) {
        None
    } else if !may_depend(world, &estate.resources[resource].depends_on, depends_on) {
        Some(Reason::NotWhileOnline)
    } else {
        (!owners.contains(world.owner_of(estate, resource))).then_some(Reason::OwnerExcluded)
    }
}

/// Whether a running resource may get a new dependency expression: it must be true now, and keep the
/// alternatives that are online (`wsfc:W-DEP-10`).
fn may_depend(world: &World, old: &DependencyExpression, new: &DependencyExpression) -> bool {
    let online = |provider: ResourceId| world.resources[provider].state == ResourceState::Online;
    let mut alternatives = old.alternatives().flat_map(|part| &part.any_of);
    let taken_away = |provider: &ResourceId| !new.providers().any(|kept| kept == *provider);
    old == new || new.satisfied(online) && !alternatives.any(|one| online(*one) && taken_away(one))
}

/// Updates votes, timeouts and health checks after a settings change. All other code reads the current estate
/// when it acts.
pub(crate) fn on_changed(cx: &mut StepContext<'_>, before: &Estate) {
    if vote_settings(&before.cluster) != vote_settings(&cx.estate.cluster) {
        // The first count reassigns the votes under the old majority, and the second checks quorum with the
        // new votes.
        votes::recount(cx, Reason::SettingChanged);
        votes::recount(cx, Reason::SettingChanged);
    }
    remember_persistent_states(cx, before);
    heartbeats::reschedule_timeouts(cx, &before.cluster);
    for resource in cx.world.resources.ids() {
        health::recheck(cx, resource);
    }
}

fn heartbeat_settings(cluster: &Cluster) -> impl PartialEq {
    (cluster.same_subnet, cluster.cross_subnet, cluster.cross_site)
}

/// The settings that determine the votes, as a value to compare.
pub(crate) fn vote_settings(cluster: &Cluster) -> impl PartialEq {
    let witness = (cluster.witness.map(|witness| witness.resource), cluster.witness_share.as_ref());
    let breaker = (cluster.lower_quorum_priority_node, cluster.preferred_site.as_deref());
    (cluster.weighted_nodes(), witness, cluster.disk_only, cluster.dynamic_quorum, breaker)
}

/// Resets a runtime property to the estate's value. Commands change these properties only in the world, so
/// setting the value that the estate already has is a change too.
fn replace_running_value(cx: &mut StepContext<'_>, of: Settable, property: Maintained) {
    match (of, property) {
        (Settable::Group(group), Maintained::PersistentState) => {
            cx.world.groups[group].persistent = cx.estate.groups[group].persistent_state;
        }
        (Settable::Group(group), Maintained::DefaultOwner) => {
            cx.world.groups[group].default_owner = cx.estate.groups[group].default_owner;
        }
        (Settable::Resource(resource), Maintained::PersistentState) => {
            cx.world.resources[resource].wanted = cx.estate.resources[resource].persistent_state;
        }
        _ => {}
    }
}

/// Copies changed DefaultOwner and PersistentState values from the estate to the world, where the cluster
/// maintains them.
fn remember_persistent_states(cx: &mut StepContext<'_>, before: &Estate) {
    for group in cx.world.groups.ids() {
        let (old, new) = (&before.groups[group], &cx.estate.groups[group]);
        if old.default_owner != new.default_owner {
            cx.world.groups[group].default_owner = new.default_owner;
        }
        if old.persistent_state != new.persistent_state {
            cx.world.groups[group].persistent = new.persistent_state;
        }
    }
    for resource in cx.world.resources.ids() {
        let new = cx.estate.resources[resource].persistent_state;
        if before.resources[resource].persistent_state != new {
            cx.world.resources[resource].wanted = new;
        }
    }
}
