//! Changes a property of the running cluster by switching to another version of the estate.

use crate::engine::context::StepContext;
use crate::engine::membership::{heartbeats, votes};
use crate::engine::resources::health;
use crate::history::record::RecordKind;
use crate::model::cluster::Cluster;
use crate::model::dependency::DependencyExpression;
use crate::model::effect::{RuntimeProperty, SettingEffect, SettingSideEffects};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{Setting, SettingTarget};
use crate::model::verb::Verb;
use crate::world::ResourceState;
use crate::world::World;
use crate::world::reason::Reason;

pub(crate) fn set_property(cx: &mut StepContext<'_>, setting: &Setting) {
    let object = setting.of.object();
    let follows = setting.next.iter().find(|(from, _)| *from == cx.world.estate);
    let (_, next) = *follows.expect("lowering says what follows on every estate that can be in force");
    let (before, after) = (cx.estate, cx.scenario.estate_version(next));
    let member = cx.world.view.intersection(cx.world.alive()).iter().next();
    if let Some(reason) = setting_refusal_reason(cx, setting.of, member, after) {
        return cx.record(member, RecordKind::Refused { verb: Verb::Set, object }, reason);
    }
    cx.switch_estate_version(next);
    let (property, value) = (setting.property.clone(), setting.value.clone());
    let reason = match heartbeat_settings(&before.cluster) == heartbeat_settings(&after.cluster) {
        true => Reason::Script,
        false => Reason::TakesEffectAtOnce,
    };
    cx.record(member, RecordKind::PropertySet { object, property, value }, reason);
    on_settings_changed(cx, before);
    apply_side_effects(cx, setting.of, setting.side_effects);
}

/// Applies the side effects of a settings change. The script verb `set` and the commands `plan` and `serve`
/// all use it.
pub(crate) fn apply_side_effects(
    cx: &mut StepContext<'_>,
    object: SettingTarget,
    consequence: SettingSideEffects,
) {
    if let Some(property) = consequence.overwritten_property {
        reset_runtime_property(cx, object, property);
        super::replicas::on_owner_list_set(cx, object, property);
    }
    if let (SettingTarget::Resource(resource), SettingEffect::StopsResource) =
        (object, consequence.when_applied)
    {
        super::orders::take_resource_offline(cx, resource);
    }
}

/// Returns the reason, if any, why the cluster refuses a property change now.
fn setting_refusal_reason(
    cx: &StepContext<'_>,
    object: SettingTarget,
    member: Option<NodeId>,
    after: &Estate,
) -> Option<Reason> {
    if member.is_none() {
        return Some(Reason::ClusterIsDown);
    }
    let SettingTarget::Resource(resource) = object else { return None };
    let new = &after.resources[resource];
    let stated = after.availability_group(resource).and_then(|group| group.initial_possible_owners);
    let is_new =
        stated != cx.estate.availability_group(resource).and_then(|group| group.initial_possible_owners);
    let owners = stated.filter(|_| is_new).unwrap_or(new.possible_owners);
    resource_change_refusal_reason(cx.estate, cx.world, resource, &new.depends_on, owners)
}

/// Returns the reason, if any, why a resource cannot get these dependencies and possible owners now.
pub(crate) fn resource_change_refusal_reason(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    depends_on: &DependencyExpression,
    owners: NodeSet,
) -> Option<Reason> {
    if let Some(reason) = expression_refusal_reason(estate, resource, depends_on) {
        Some(reason)
    } else if matches!(world.resources[resource].state, ResourceState::Offline | ResourceState::Failed) {
        None
    } else if !may_change_dependencies(world, &estate.resources[resource].depends_on, depends_on) {
        Some(Reason::NotWhileOnline)
    } else {
        (!owners.contains(world.owner_of(estate, resource))).then_some(Reason::OwnerExcluded)
    }
}

/// Returns the reason why the cluster refuses a new dependency expression in any state (MS-CMRP 3.1.4.2.109).
fn expression_refusal_reason(
    estate: &Estate,
    resource: ResourceId,
    new: &DependencyExpression,
) -> Option<Reason> {
    if estate.resources[resource].depends_on == *new {
        return None;
    }
    let is_witness = |id: ResourceId| estate.cluster.witness.is_some_and(|witness| witness.resource == id);
    if new.providers().any(|provider| is_witness(provider) || is_witness(resource)) {
        return Some(Reason::WitnessDependency);
    }
    let is_repeated = |(at, provider)| new.providers().take(at).any(|earlier| earlier == provider);
    new.providers().enumerate().any(is_repeated).then_some(Reason::RepeatedDependency)
}

/// Returns whether a running resource may get a new dependency expression: the expression must be true now,
/// and keep the online resources of its OR terms (`wsfc:W-DEP-10`).
fn may_change_dependencies(world: &World, old: &DependencyExpression, new: &DependencyExpression) -> bool {
    let online = |provider: ResourceId| world.resources[provider].state == ResourceState::Online;
    let mut alternatives = old.alternatives().flat_map(|part| &part.any_of);
    let is_removed = |provider: &ResourceId| !new.providers().any(|kept| kept == *provider);
    old == new
        || new.satisfied(online) && !alternatives.any(|provider| online(*provider) && is_removed(provider))
}

/// Updates votes, timeouts and health checks after a settings change. All other code reads the current estate
/// when it acts.
pub(crate) fn on_settings_changed(cx: &mut StepContext<'_>, before: &Estate) {
    if vote_settings(&before.cluster) != vote_settings(&cx.estate.cluster) {
        // The first count reassigns the votes under the old majority, and the second checks quorum with the
        // new votes.
        votes::recount_votes(cx, Reason::SettingChanged);
        votes::recount_votes(cx, Reason::SettingChanged);
    }
    copy_changed_runtime_properties(cx, before);
    heartbeats::reschedule_timeouts(cx, &before.cluster);
    for resource in cx.world.resources.ids() {
        health::reschedule_health_check(cx, resource);
    }
}

fn heartbeat_settings(cluster: &Cluster) -> impl PartialEq {
    (cluster.same_subnet, cluster.cross_subnet, cluster.cross_site)
}

/// Returns the cluster settings that determine the quorum votes, as a value to compare.
pub(crate) fn vote_settings(cluster: &Cluster) -> impl PartialEq {
    let witness = (cluster.witness.map(|witness| witness.resource), cluster.witness_share.as_ref());
    let breaker = (cluster.lower_quorum_priority_node, cluster.preferred_site.as_deref());
    (cluster.weighted_nodes(), witness, cluster.disk_only, cluster.dynamic_quorum, breaker)
}

/// Resets a property that the cluster also overwrites at runtime, such as DefaultOwner, to the value in the
/// estate. The overwritten value exists only in the simulation state, so a reset has an effect even if the
/// estate is unchanged.
fn reset_runtime_property(cx: &mut StepContext<'_>, object: SettingTarget, property: RuntimeProperty) {
    match (object, property) {
        (SettingTarget::Group(group), RuntimeProperty::PersistentState) => {
            cx.world.groups[group].persistent = cx.estate.groups[group].persistent_state;
        }
        (SettingTarget::Group(group), RuntimeProperty::DefaultOwner) => {
            cx.world.groups[group].default_owner = cx.estate.groups[group].default_owner;
        }
        (SettingTarget::Resource(resource), RuntimeProperty::PersistentState) => {
            cx.world.resources[resource].wanted = cx.estate.resources[resource].persistent_state;
        }
        _ => {}
    }
}

/// Copies changed DefaultOwner and PersistentState values from the estate to the simulation state, where the
/// cluster maintains them.
fn copy_changed_runtime_properties(cx: &mut StepContext<'_>, before: &Estate) {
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
