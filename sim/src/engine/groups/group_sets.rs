//! Tracks which group sets are ready, and starts the sets that others depend on (`wsfc:W-START-09`,
//! `W-START-10`).

use super::{ownership, start_order};
use crate::engine::context::StepContext;
use crate::model::estate::Estate;
use crate::model::group_set::{GroupSet, StartupSetting};
use crate::model::ids::*;
use crate::world::event::Event;
use crate::world::{GroupState, ResourceState, StartStage, World};

/// Marks the sets that are already running at the start of a scenario as ready, without their startup delay.
pub(crate) fn mark_initially_ready(estate: &Estate, world: &mut World) {
    for (set, info) in estate.group_sets.pairs() {
        let reached = has_reached_startup_setting(estate, world, info);
        world.group_sets[set].reached = reached;
        world.group_sets[set].ready = reached;
    }
}

/// Updates which sets have reached their StartupSetting, and starts or cancels their startup delay.
pub(super) fn observe(cx: &mut StepContext<'_>) {
    for set in cx.estate.group_sets.ids() {
        let info = &cx.estate.group_sets[set];
        let reached = has_reached_startup_setting(cx.estate, cx.world, info);
        if reached == cx.world.group_sets[set].reached {
            continue;
        }
        if let Some(timer) = cx.world.group_sets[set].timer.take() {
            cx.world.queue.cancel(timer);
        }
        let timer = reached.then(|| cx.after(info.startup_delay, Event::GroupSetReady(set)));
        let state = &mut cx.world.group_sets[set];
        state.reached = reached;
        state.ready = false;
        state.timer = timer;
    }
}

pub(crate) fn on_group_set_ready(cx: &mut StepContext<'_>, set: GroupSetId) {
    cx.world.group_sets[set].ready = true;
    cx.world.group_sets[set].timer = None;
}

fn has_reached_startup_setting(estate: &Estate, world: &World, set: &GroupSet) -> bool {
    let reached = |group: &&GroupId| {
        let begun = |resource: &ResourceId| {
            matches!(world.resources[*resource].state, ResourceState::Online | ResourceState::OnlinePending)
        };
        match set.startup_setting {
            StartupSetting::Online => match world.group_state(estate, **group) {
                GroupState::PartialOnline => estate.needed_in(**group).all(|one| world.serving(estate, one)),
                state => state == GroupState::Online,
            },
            StartupSetting::Delay => estate.groups[**group].resources.iter().any(begun),
        }
    };
    set.groups.iter().filter(reached).count() >= set.startup_count
}

fn providers<'a>(cx: &StepContext<'a>, group: GroupId) -> &'a [GroupSetId] {
    cx.estate.groups[group].set.map_or(&[], |set| &cx.estate.group_sets[set].providers)
}

/// Whether every set that a group's set depends on is ready.
pub(crate) fn providers_ready(cx: &StepContext<'_>, group: GroupId) -> bool {
    providers(cx, group).iter().all(|set| cx.world.group_sets[*set].ready)
}

/// Starts the groups of the sets that a group's set depends on, which in turn start theirs. Returns whether
/// one started.
pub(super) fn start_providers(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    let mut started = false;
    for set in providers(cx, group) {
        for provider in &cx.estate.group_sets[*set].groups {
            let rests = ownership::has_settled(cx, *provider)
                && !cx.world.waiting.has(*provider)
                && cx.world.group_state(cx.estate, *provider) == GroupState::Offline;
            // A group whose owner is lost waits for its next owner.
            if rests {
                for resource in &cx.estate.groups[*provider].resources {
                    cx.world.resources[*resource].wanted = true;
                }
                start_order::include_in_start(cx, *provider);
                start_order::enter(cx, *provider, StartStage::Sets);
                started = true;
            }
        }
    }
    started
}
