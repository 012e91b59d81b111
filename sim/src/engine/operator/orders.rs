//! An administrator's commands for resources and groups. They are refused where Windows would refuse them.

use crate::decisions::placement;
use crate::engine::context::LayerNotification;
use crate::engine::context::StepContext;
use crate::engine::groups::ownership::is_owner_running;
use crate::engine::groups::{
    anti_affinity, attempts, availability, group_sets, moves, ownership, start_order,
};
use crate::engine::resources::{failure, offline, online};
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::assumed;
use crate::model::ids::*;
use crate::model::verb::Verb;
use crate::world::reason::Reason;
use crate::world::{MoveCause, ResourceState, StartStage};

fn record_refused_command(cx: &mut StepContext<'_>, verb: Verb, object: Object, reason: Reason) {
    let node = match object {
        Object::Group(group) => Some(cx.world.groups[group].owner),
        Object::Resource(resource) => Some(cx.world.owner_of(cx.estate, resource)),
        _ => None,
    };
    cx.record(node, RecordKind::Refused { verb, object }, reason);
}

/// Returns the reason why nothing can come online on a group's owner: it is not a running member, or is
/// paused (`wsfc:W-NODE-06`).
fn online_refusal_reason(cx: &StepContext<'_>, group: GroupId) -> Option<Reason> {
    if !is_owner_running(cx, group) {
        return Some(Reason::OwnerDoesNotWork);
    }
    cx.world.nodes[cx.world.groups[group].owner].paused.then_some(Reason::NodeIsPaused)
}

/// Like [`online_refusal_reason`] for one resource. The witness also starts on a paused node.
fn resource_refusal_reason(cx: &StepContext<'_>, resource: ResourceId) -> Option<Reason> {
    online_refusal_reason(cx, cx.estate.resources[resource].group)
        .filter(|reason| *reason != Reason::NodeIsPaused || !online::is_witness(cx, resource))
}

/// Sets a group's DefaultOwner and PersistentState, as an explicit online command does (`wsfc:W-START-06`,
/// `W-START-07`).
fn persist_owner_and_online_state(cx: &mut StepContext<'_>, group: GroupId) {
    start_order::remove_from_start_queue(cx, group);
    cx.world.blocked.take(group);
    let state = &mut cx.world.groups[group];
    state.default_owner = Some(state.owner);
    state.persistent = true;
}

/// Brings a resource online, its dependencies first (`wsfc:W-RES-08`).
pub(crate) fn bring_resource_online(cx: &mut StepContext<'_>, resource: ResourceId) {
    let group = cx.estate.resources[resource].group;
    let object = Object::Resource(resource);
    if let Some(reason) = resource_refusal_reason(cx, resource) {
        return record_refused_command(cx, Verb::Online, object, reason);
    }
    let state = &cx.world.resources[resource];
    if state.state == ResourceState::Online && !state.going_down {
        return record_refused_command(cx, Verb::Online, object, Reason::AlreadyInThatState);
    }
    if !cx.estate.resources[resource].possible_owners.contains(cx.world.groups[group].owner) {
        return record_refused_command(cx, Verb::Online, object, Reason::TargetNotEligible);
    }
    let needed = resources_to_start(cx, resource);
    if needed.iter().any(|needed| cx.estate.resources[*needed].locked) {
        return record_refused_command(cx, Verb::Online, object, Reason::Locked);
    }
    persist_owner_and_online_state(cx, group);
    for resource in needed {
        set_desired_state_online(cx, resource);
    }
    if anti_affinity::anti_affinity_forbids_start(cx, group) {
        return anti_affinity::keep_offline_on_owner(cx, group);
    }
    online::start_group_resources(cx, group, Reason::OperatorOnline);
}

/// Returns a resource and those of its direct and indirect dependencies that are not online or are going
/// offline.
fn resources_to_start(cx: &StepContext<'_>, resource: ResourceId) -> Vec<ResourceId> {
    let mut needed = vec![resource];
    let mut visited = 0;
    while let Some(next) = needed.get(visited).copied() {
        visited += 1;
        for provider in cx.estate.resources[next].depends_on.providers() {
            let state = &cx.world.resources[provider];
            let stays_online = state.state == ResourceState::Online && !state.going_down;
            if !stays_online && !needed.contains(&provider) {
                needed.push(provider);
            }
        }
    }
    needed
}

fn has_locked_resource(cx: &StepContext<'_>, group: GroupId) -> bool {
    cx.estate.groups[group].resources.iter().any(|resource| cx.estate.resources[*resource].locked)
}

/// Brings every resource of a group online, as an administrator's command.
pub(crate) fn bring_group_online(cx: &mut StepContext<'_>, group: GroupId) {
    if let Some(reason) = online_refusal_reason(cx, group) {
        return record_refused_command(cx, Verb::Online, Object::Group(group), reason);
    }
    if has_locked_resource(cx, group) {
        return record_refused_command(cx, Verb::Online, Object::Group(group), Reason::Locked);
    }
    let may_own =
        placement::possible_owners_now(cx.estate, cx.world, group).contains(cx.world.groups[group].owner);
    if !may_own && !availability::request_return_to_primary(cx, group) {
        return record_refused_command(cx, Verb::Online, Object::Group(group), Reason::TargetNotEligible);
    }
    persist_owner_and_online_state(cx, group);
    for resource in &cx.estate.groups[group].resources {
        set_desired_state_online(cx, *resource);
    }
    match group_sets::are_prerequisite_sets_ready(cx, group) {
        _ if !may_own => {}
        true => attempts::attempt_group_online(cx, group, Reason::OperatorOnline),
        false => start_order::enter_start_stage(cx, group, StartStage::Sets),
    }
}

/// Marks a resource as meant to be online, and lets a failed one start again (`wsfc:W-RES-11`, `W-RST-12`).
/// If it was queued to go offline, it stays online unless the group is moving. If it is already going
/// offline, it restarts afterwards.
fn set_desired_state_online(cx: &mut StepContext<'_>, resource: ResourceId) {
    let moving = cx.world.groups[cx.estate.resources[resource].group].moving.is_some();
    let state = &mut cx.world.resources[resource];
    state.wanted = true;
    state.parked = false;
    state.held = false;
    let stays = state.state == ResourceState::Offline || (state.state == ResourceState::Online && !moving);
    state.going_down &= !stays;
    if state.state == ResourceState::Failed {
        cx.cancel_resource_timer(resource);
        if cx.world.restarts.has(resource) && cx.assumes(assumed::ManualOnlineResetsCounter::True) {
            cx.world.restarts.take(resource);
        }
    }
}

/// Takes a resource offline, its dependents first (`wsfc:W-RES-10`).
pub(crate) fn take_resource_offline(cx: &mut StepContext<'_>, resource: ResourceId) {
    if !is_owner_running(cx, cx.estate.resources[resource].group) {
        return record_refused_command(
            cx,
            Verb::Offline,
            Object::Resource(resource),
            Reason::OwnerDoesNotWork,
        );
    }
    if offline::resource_and_dependents(cx, resource).iter().any(|down| cx.estate.resources[*down].locked) {
        return record_refused_command(cx, Verb::Offline, Object::Resource(resource), Reason::Locked);
    }
    set_desired_state_offline(cx, resource);
    if cx.world.resources[resource].state == ResourceState::Offline {
        return; // It succeeds, and keeps the resource offline from now on.
    }
    // An online command covers only a resource and its dependencies, so the dependents stay offline until
    // somebody starts them (MS-CMRP 3.1.4.2.18).
    for dependent in offline::resource_and_dependents(cx, resource) {
        cx.world.resources[dependent].wanted = false;
    }
    offline::take_offline_with_dependents(cx, resource, Reason::OperatorOffline);
}

/// Marks a resource as meant to be offline. A witness that is already offline keeps its state, but loses its
/// vote.
fn set_desired_state_offline(cx: &mut StepContext<'_>, resource: ResourceId) {
    let was_wanted = std::mem::take(&mut cx.world.resources[resource].wanted);
    if was_wanted
        && cx.world.resources[resource].state == ResourceState::Offline
        && online::is_witness(cx, resource)
    {
        cx.notify_upper_layers(LayerNotification::WitnessUsabilityChanged);
    }
}

/// Takes a resource offline with its dependents. They come back with it, except an availability group, which
/// stays in the Resolving state until somebody starts it (github.com/MicrosoftDocs/sql-docs/issues/4577).
fn stop_for_restart(cx: &mut StepContext<'_>, resource: ResourceId) {
    for dependent in offline::resource_and_dependents(cx, resource).into_iter().skip(1) {
        if cx.estate.resources[dependent].is_availability_group() {
            cx.world.resources[dependent].wanted = false;
        }
    }
    offline::take_offline_with_dependents(cx, resource, Reason::OperatorOffline);
}

/// Takes every resource of a group offline, as an administrator's command.
pub(crate) fn take_group_offline(cx: &mut StepContext<'_>, group: GroupId) {
    if !is_owner_running(cx, group) {
        return record_refused_command(cx, Verb::Offline, Object::Group(group), Reason::OwnerDoesNotWork);
    }
    if has_locked_resource(cx, group) {
        return record_refused_command(cx, Verb::Offline, Object::Group(group), Reason::Locked);
    }
    for resource in &cx.estate.groups[group].resources {
        set_desired_state_offline(cx, *resource);
    }
    start_order::remove_from_start_queue(cx, group);
    cx.world.groups[group].persistent = false;
    cx.world.blocked.take(group);
    attempts::attempt_group_offline(cx, group, Reason::OperatorOffline);
}

/// Takes a resource offline and brings it online again, which makes a clustered service reread its
/// configuration.
pub(crate) fn restart_resource(cx: &mut StepContext<'_>, resource: ResourceId) {
    if let Some(reason) = resource_refusal_reason(cx, resource) {
        return record_refused_command(cx, Verb::Restart, Object::Resource(resource), reason);
    }
    if offline::resource_and_dependents(cx, resource).iter().any(|down| cx.estate.resources[*down].locked) {
        return record_refused_command(cx, Verb::Restart, Object::Resource(resource), Reason::Locked);
    }
    match cx.world.resources[resource].state {
        ResourceState::Offline | ResourceState::Failed => bring_resource_online(cx, resource),
        _ => {
            cx.world.resources[resource].wanted = true;
            stop_for_restart(cx, resource);
        }
    }
}

/// Fails an online or pending resource immediately (MS-CMRP 3.1.4.2.17).
pub(crate) fn fail_resource_now(cx: &mut StepContext<'_>, resource: ResourceId) {
    match cx.world.resources[resource].state {
        ResourceState::Online | ResourceState::OnlinePending | ResourceState::OfflinePending
            if is_owner_running(cx, cx.estate.resources[resource].group) =>
        {
            failure::fail_resource(cx, resource, Reason::FailedByScript);
        }
        _ => record_refused_command(cx, Verb::Fail, Object::Resource(resource), Reason::NothingRuns),
    }
}

/// Moves a group to a node, or to the best possible one (`wsfc:W-MOVE-01`, `W-MOVE-02`, `W-PLC-08`).
pub(crate) fn move_group(cx: &mut StepContext<'_>, group: GroupId, to: Option<NodeId>) {
    let object = Object::Group(group);
    if !is_owner_running(cx, group) {
        return record_refused_command(cx, Verb::Move, object, Reason::OwnerDoesNotWork);
    }
    if has_locked_resource(cx, group) {
        return record_refused_command(cx, Verb::Move, object, Reason::Locked);
    }
    if cx.world.groups[group].moving.is_some() {
        return record_refused_command(cx, Verb::Move, object, Reason::AlreadyMoving);
    }
    if to == Some(cx.world.groups[group].owner) {
        return record_refused_command(cx, Verb::Move, object, Reason::AlreadyInThatState);
    }
    if ownership::has_move_veto(cx, group) {
        return record_refused_command(cx, Verb::Move, object, Reason::Vetoed { targeted: to.is_some() });
    }
    let eligible = placement::eligible(cx.estate, cx.world, group);
    match to.or_else(|| ownership::choose_best_possible_node(cx, group)) {
        Some(to) if eligible.contains(to) => {
            moves::begin_move(cx, group, to, MoveCause::Operator, Reason::OperatorMove);
        }
        Some(_) => record_refused_command(cx, Verb::Move, object, Reason::TargetNotEligible),
        None => record_refused_command(
            cx,
            Verb::Move,
            object,
            placement::reason_for_no_candidate(cx.estate, cx.world, group),
        ),
    }
}

/// Brings a group online by an administrator's command, after it did not fail over by itself. If the command
/// is refused, for example because the owner is lost but not yet detected, the group still starts at its next
/// failover or resume.
pub(crate) fn on_manual_recovery_due(cx: &mut StepContext<'_>, group: GroupId) {
    start_order::enable_auto_start(cx, group);
    bring_group_online(cx, group);
}
