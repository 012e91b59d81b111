//! Tracks which group sets are ready, and starts the sets that others depend on (`wsfc:W-START-09`,
//! `W-START-10`).

use super::{ownership, start_order};
use crate::engine::context::StepContext;
use crate::model::estate::Estate;
use crate::model::group_set::{GroupSet, StartupSetting};
use crate::model::ids::*;
use crate::world::event::Event;
use crate::world::{GroupState, ResourceState, StartStage, World};

/// Marks the group sets that are already running at the start of a scenario as ready, without their startup
/// delay.
pub(crate) fn mark_running_sets_ready(estate: &Estate, world: &mut World) {
    for (set, info) in estate.group_sets.pairs() {
        let reached = has_enough_started_groups(estate, world, info);
        world.group_sets[set].reached = reached;
        world.group_sets[set].ready = reached;
    }
}

/// Updates which group sets have enough started groups (`StartupSetting`), and starts or cancels their
/// startup delay.
pub(super) fn update_group_set_readiness(cx: &mut StepContext<'_>) {
    for set in cx.estate.group_sets.ids() {
        let info = &cx.estate.group_sets[set];
        let reached = has_enough_started_groups(cx.estate, cx.world, info);
        if reached == cx.world.group_sets[set].reached {
            continue;
        }
        if let Some(timer) = cx.world.group_sets[set].timer.take() {
            cx.world.queue.cancel(timer);
        }
        let timer = reached.then(|| cx.schedule_after(info.startup_delay, Event::GroupSetReady(set)));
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

fn has_enough_started_groups(estate: &Estate, world: &World, set: &GroupSet) -> bool {
    let reached = |group: &&GroupId| {
        let begun = |resource: &ResourceId| {
            matches!(world.resources[*resource].state, ResourceState::Online | ResourceState::OnlinePending)
        };
        match set.startup_setting {
            StartupSetting::Online => match world.group_state(estate, **group) {
                GroupState::PartialOnline => {
                    estate.required_resources(**group).all(|one| world.serving(estate, one))
                }
                state => state == GroupState::Online,
            },
            StartupSetting::Delay => estate.groups[**group].resources.iter().any(begun),
        }
    };
    set.groups.iter().filter(reached).count() >= set.startup_count
}

fn prerequisite_sets<'a>(cx: &StepContext<'a>, group: GroupId) -> &'a [GroupSetId] {
    cx.estate.groups[group].set.map_or(&[], |set| &cx.estate.group_sets[set].providers)
}

/// Returns whether every group set that a group's own set depends on is ready.
pub(crate) fn are_prerequisite_sets_ready(cx: &StepContext<'_>, group: GroupId) -> bool {
    prerequisite_sets(cx, group).iter().all(|set| cx.world.group_sets[*set].ready)
}

/// Starts the groups of the group sets that a group's own set depends on, which in turn start theirs. Returns
/// whether one started.
pub(super) fn start_prerequisite_sets(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    let mut started = false;
    for set in prerequisite_sets(cx, group) {
        for provider in &cx.estate.group_sets[*set].groups {
            let is_idle_offline = ownership::has_group_settled(cx, *provider)
                && !cx.world.waiting.has(*provider)
                && cx.world.group_state(cx.estate, *provider) == GroupState::Offline;
            // A group whose owner is lost waits for its next owner.
            if is_idle_offline {
                for resource in &cx.estate.groups[*provider].resources {
                    cx.world.resources[*resource].wanted = true;
                }
                start_order::enable_auto_start(cx, *provider);
                start_order::enter_start_stage(cx, *provider, StartStage::Sets);
                started = true;
            }
        }
    }
    started
}
