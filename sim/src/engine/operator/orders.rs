//! An administrator's commands for resources and groups. They are refused where Windows would refuse them.

use crate::decisions::placement;
use crate::engine::context::Notification;
use crate::engine::context::StepContext;
use crate::engine::groups::ownership::owner_works;
use crate::engine::groups::{
    anti_affinity, attempts, availability, group_sets, moves, ownership, start_order,
};
use crate::engine::resources::{failure, offline, online};
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::model::verb::Verb;
use crate::world::reason::Reason;
use crate::world::{MoveCause, ResourceState, StartStage};

fn refuse(cx: &mut StepContext<'_>, verb: Verb, object: Object, reason: Reason) {
    let node = match object {
        Object::Group(group) => Some(cx.world.groups[group].owner),
        Object::Resource(resource) => Some(cx.world.owner_of(cx.estate, resource)),
        _ => None,
    };
    cx.record(node, RecordKind::Refused { verb, object }, reason);
}

/// The reason why nothing can come online on a group's owner: it is not a running member, or is paused
/// (`wsfc:W-NODE-06`).
fn online_refusal(cx: &StepContext<'_>, group: GroupId) -> Option<Reason> {
    if !owner_works(cx, group) {
        return Some(Reason::OwnerDoesNotWork);
    }
    cx.world.nodes[cx.world.groups[group].owner].paused.then_some(Reason::NodeIsPaused)
}

/// Sets a group's DefaultOwner and PersistentState, as an explicit online command does (`wsfc:W-START-06`,
/// `W-START-07`).
fn persist_placement(cx: &mut StepContext<'_>, group: GroupId) {
    start_order::cancel_wait(cx, group);
    cx.world.blocked.take(group);
    let state = &mut cx.world.groups[group];
    state.default_owner = Some(state.owner);
    state.persistent = true;
}

/// Brings a resource online, its dependencies first (`wsfc:W-RES-08`).
pub(crate) fn online_resource(cx: &mut StepContext<'_>, resource: ResourceId) {
    let group = cx.estate.resources[resource].group;
    let object = Object::Resource(resource);
    if let Some(reason) = online_refusal(cx, group) {
        return refuse(cx, Verb::Online, object, reason);
    }
    let state = &cx.world.resources[resource];
    if state.state == ResourceState::Online && !state.going_down {
        return refuse(cx, Verb::Online, object, Reason::AlreadyInThatState);
    }
    if !cx.estate.resources[resource].possible_owners.contains(cx.world.groups[group].owner) {
        return refuse(cx, Verb::Online, object, Reason::TargetNotEligible);
    }
    let needed = needed_by(cx, resource);
    if needed.iter().any(|needed| cx.estate.resources[*needed].locked) {
        return refuse(cx, Verb::Online, object, Reason::Locked);
    }
    persist_placement(cx, group);
    for resource in needed {
        allow_online(cx, resource);
    }
    if anti_affinity::forbids_online(cx, group) {
        return anti_affinity::block_here(cx, group);
    }
    online::bring_group_online(cx, group, Reason::OperatorOnline);
}

/// A resource and those of its direct and indirect dependencies that are not online or are going offline.
fn needed_by(cx: &StepContext<'_>, resource: ResourceId) -> Vec<ResourceId> {
    let mut needed = vec![resource];
    let mut looked_at = 0;
    while let Some(next) = needed.get(looked_at).copied() {
        looked_at += 1;
        for provider in cx.estate.resources[next].depends_on.providers() {
            let state = &cx.world.resources[provider];
            let there = state.state == ResourceState::Online && !state.going_down;
            if !there && !needed.contains(&provider) {
                needed.push(provider);
            }
        }
    }
    needed
}

fn has_locked(cx: &StepContext<'_>, group: GroupId) -> bool {
    cx.estate.groups[group].resources.iter().any(|resource| cx.estate.resources[*resource].locked)
}

/// Brings everything in a group online.
pub(crate) fn online_group(cx: &mut StepContext<'_>, group: GroupId) {
    if let Some(reason) = online_refusal(cx, group) {
        return refuse(cx, Verb::Online, Object::Group(group), reason);
    }
    if has_locked(cx, group) {
        return refuse(cx, Verb::Online, Object::Group(group), Reason::Locked);
    }
    let may_own =
        placement::possible_owners_now(cx.estate, cx.world, group).contains(cx.world.groups[group].owner);
    if !may_own && !availability::send_to_primary(cx, group) {
        return refuse(cx, Verb::Online, Object::Group(group), Reason::TargetNotEligible);
    }
    persist_placement(cx, group);
    for resource in &cx.estate.groups[group].resources {
        allow_online(cx, *resource);
    }
    match group_sets::providers_ready(cx, group) {
        _ if !may_own => {}
        true => attempts::come_online(cx, group, Reason::OperatorOnline),
        false => start_order::enter(cx, group, StartStage::Sets),
    }
}

/// Marks a resource as meant to be online, and lets a failed one start again (`wsfc:W-RES-11`, `W-RST-12`).
/// If it was queued to go offline, it stays online unless the group is moving. If it is already going
/// offline, it restarts afterwards.
fn allow_online(cx: &mut StepContext<'_>, resource: ResourceId) {
    let moving = cx.world.groups[cx.estate.resources[resource].group].moving.is_some();
    let state = &mut cx.world.resources[resource];
    state.wanted = true;
    state.parked = false;
    state.held = false;
    let stays = state.state == ResourceState::Offline || (state.state == ResourceState::Online && !moving);
    state.going_down &= !stays;
    if state.state == ResourceState::Failed {
        cx.cancel_timer(resource);
        if cx.world.restarts.has(resource) && cx.assumed(Assumption::ManualOnlineResetsCounter, "true") {
            cx.world.restarts.take(resource);
        }
    }
}

/// Takes a resource offline, its dependents first (`wsfc:W-RES-10`).
pub(crate) fn offline_resource(cx: &mut StepContext<'_>, resource: ResourceId) {
    if !owner_works(cx, cx.estate.resources[resource].group) {
        return refuse(cx, Verb::Offline, Object::Resource(resource), Reason::OwnerDoesNotWork);
    }
    if offline::resource_and_dependents(cx, resource).iter().any(|down| cx.estate.resources[*down].locked) {
        return refuse(cx, Verb::Offline, Object::Resource(resource), Reason::Locked);
    }
    keep_offline(cx, resource);
    if cx.world.resources[resource].state == ResourceState::Offline {
        return; // It succeeds, and keeps the resource offline from now on.
    }
    stop(cx, resource);
}

/// Marks a resource as meant to be offline. A witness that is already offline keeps its state, but loses its
/// vote.
fn keep_offline(cx: &mut StepContext<'_>, resource: ResourceId) {
    let was_wanted = std::mem::take(&mut cx.world.resources[resource].wanted);
    if was_wanted
        && cx.world.resources[resource].state == ResourceState::Offline
        && online::is_witness(cx, resource)
    {
        cx.report(Notification::WitnessChanged);
    }
}

/// Takes a resource offline with its dependents. They come back with it, except an availability group, which
/// stays in the Resolving state until somebody starts it (github.com/MicrosoftDocs/sql-docs/issues/4577).
fn stop(cx: &mut StepContext<'_>, resource: ResourceId) {
    for dependent in offline::resource_and_dependents(cx, resource).into_iter().skip(1) {
        if cx.estate.resources[dependent].is_availability_group() {
            cx.world.resources[dependent].wanted = false;
        }
    }
    offline::take_offline(cx, resource, Reason::OperatorOffline);
}

/// Takes everything in a group offline.
pub(crate) fn offline_group(cx: &mut StepContext<'_>, group: GroupId) {
    if !owner_works(cx, group) {
        return refuse(cx, Verb::Offline, Object::Group(group), Reason::OwnerDoesNotWork);
    }
    if has_locked(cx, group) {
        return refuse(cx, Verb::Offline, Object::Group(group), Reason::Locked);
    }
    for resource in &cx.estate.groups[group].resources {
        keep_offline(cx, *resource);
    }
    start_order::cancel_wait(cx, group);
    cx.world.groups[group].persistent = false;
    cx.world.blocked.take(group);
    attempts::go_offline(cx, group, Reason::OperatorOffline);
}

/// Takes a resource offline and brings it online again, which makes a clustered service reread its
/// configuration.
pub(crate) fn restart(cx: &mut StepContext<'_>, resource: ResourceId) {
    let group = cx.estate.resources[resource].group;
    if let Some(reason) = online_refusal(cx, group) {
        return refuse(cx, Verb::Restart, Object::Resource(resource), reason);
    }
    if offline::resource_and_dependents(cx, resource).iter().any(|down| cx.estate.resources[*down].locked) {
        return refuse(cx, Verb::Restart, Object::Resource(resource), Reason::Locked);
    }
    match cx.world.resources[resource].state {
        ResourceState::Offline | ResourceState::Failed => online_resource(cx, resource),
        _ => {
            cx.world.resources[resource].wanted = true;
            stop(cx, resource);
        }
    }
}

/// Fails an online resource immediately.
pub(crate) fn fail(cx: &mut StepContext<'_>, resource: ResourceId) {
    match cx.world.resources[resource].state {
        ResourceState::Online if owner_works(cx, cx.estate.resources[resource].group) => {
            failure::fail(cx, resource, Reason::FailedByScript);
        }
        _ => refuse(cx, Verb::Fail, Object::Resource(resource), Reason::NothingRuns),
    }
}

/// Moves a group to a node, or to the best possible one (`wsfc:W-MOVE-01`, `W-MOVE-02`, `W-PLC-08`).
pub(crate) fn move_group(cx: &mut StepContext<'_>, group: GroupId, to: Option<NodeId>) {
    let object = Object::Group(group);
    if !owner_works(cx, group) {
        return refuse(cx, Verb::Move, object, Reason::OwnerDoesNotWork);
    }
    if has_locked(cx, group) {
        return refuse(cx, Verb::Move, object, Reason::Locked);
    }
    if cx.world.groups[group].moving.is_some() {
        return refuse(cx, Verb::Move, object, Reason::AlreadyMoving);
    }
    if to == Some(cx.world.groups[group].owner) {
        return refuse(cx, Verb::Move, object, Reason::AlreadyInThatState);
    }
    if ownership::vetoes_moves(cx, group) {
        return refuse(cx, Verb::Move, object, Reason::Vetoed { targeted: to.is_some() });
    }
    let eligible = placement::eligible(cx.estate, cx.world, group);
    match to.or_else(|| ownership::best_possible(cx, group)) {
        Some(to) if eligible.contains(to) => {
            moves::begin_move(cx, group, to, MoveCause::Operator, Reason::OperatorMove);
        }
        Some(_) => refuse(cx, Verb::Move, object, Reason::TargetNotEligible),
        None => refuse(cx, Verb::Move, object, placement::why_no_node(cx.estate, cx.world, group)),
    }
}

/// Brings a group online for an administrator after a failover that needed help. If the command is refused,
/// for example because the owner is lost but not yet detected, the group still starts at its next failover or
/// resume.
pub(crate) fn on_help_arrived(cx: &mut StepContext<'_>, group: GroupId) {
    start_order::include_in_start(cx, group);
    online_group(cx, group);
}
