//! Cuts off the restarts and failovers that no threshold ends.
//!
//! The real cluster goes on for ever, and the role does not work meanwhile. The simulation leaves the resource
//! Failed after a few rounds, and takes the loop up again at the next fault or command, which may end it.

use super::{offline, online};
use crate::decisions::quiescence::{self, Quiescence};
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::ids::{GroupId, ResourceId};
use crate::world::ResourceState;
use crate::world::event::Event;
use crate::world::loops::Streak;
use crate::world::reason::Reason;

/// The restarts that are simulated before their pace is judged.
const MIN_RESTARTS: u32 = 4;
/// A higher restart threshold means "always restart": at the default delay it takes hours to reach.
const MAX_REACHABLE_RESTARTS: u32 = 10_000;
/// A higher failover threshold is not waited for. Once the role has failed on every node, it ends Failed anyway.
const MAX_REACHABLE_FAILOVERS: u32 = 100;

/// Counts a restart that the policy allows. Returns whether the restarts would never end, and were cut off.
pub(super) fn cut_off_restarts(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    if cx.world.loops.is_off {
        return false;
    }
    let info = &cx.estate.resources[resource];
    let mut streak =
        Streak::extend(cx.world.loops.restarts.get(resource).copied(), cx.world.now, || is_quiet(cx));
    streak.is_endless = info.restart_threshold > MAX_REACHABLE_RESTARTS
        || streak.stays_below(info.restart_threshold, info.restart_period);
    cx.world.loops.restarts.set(resource, streak);
    let is_loop = streak.is_endless && streak.rounds >= MIN_RESTARTS;
    if is_loop {
        cut_off(cx, resource, Reason::RestartsWithoutEnd);
    }
    is_loop
}

/// Counts a failover that the threshold `limit` allows. Returns whether the failovers would never end, and were
/// cut off.
pub(crate) fn cut_off_failovers(cx: &mut StepContext<'_>, failed: ResourceId, limit: u32) -> bool {
    if cx.world.loops.is_off {
        return false;
    }
    let group = cx.estate.resources[failed].group;
    let mut streak =
        Streak::extend(cx.world.loops.failovers.get(group).copied(), cx.world.now, || is_quiet(cx));
    streak.is_endless =
        limit > MAX_REACHABLE_FAILOVERS || streak.stays_below(limit, cx.estate.groups[group].failover_period);
    cx.world.loops.failovers.set(group, streak);
    // A role that fails takes the nodes in turn, so by then it has tried each of them twice.
    let is_loop = streak.is_endless && streak.rounds >= 2 * cx.world.view.len();
    if is_loop {
        cut_off(cx, failed, Reason::FailsOverWithoutEnd);
        stop_other_resources(cx, group, failed);
    }
    is_loop
}

/// Ends the streaks of a resource that is left Failed, because its next attempt is no round of a loop.
pub(super) fn end_streaks(cx: &mut StepContext<'_>, resource: ResourceId) {
    cx.world.loops.restarts.take(resource);
    cx.world.loops.failovers.take(cx.estate.resources[resource].group);
}

/// Returns whether nothing is under way but roles that keep failing.
fn is_quiet(cx: &StepContext<'_>) -> bool {
    let loops = &cx.world.loops;
    let group_of = |resource: ResourceId| cx.estate.resources[resource].group;
    let keeps_failing =
        |group| loops.failovers.has(group) || loops.restarts.ids().any(|one| group_of(one) == group);
    cx.world.queue.events().all(|event| match event {
        // The end of a temporary fault resumes a loop, and skipping health checks must change nothing.
        Event::InterruptionEnded(_) | Event::HealthCheckDue(_) => true,
        Event::GroupArrived(group) => keeps_failing(group),
        _ => {
            quiescence::activity_level_of_event(event) < Quiescence::UnderWay
                || event.timed_resource().is_some_and(|resource| keeps_failing(group_of(resource)))
        }
    })
}

fn cut_off(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    mark_as_looping(cx, resource);
    let owner = cx.world.owner_of(cx.estate, resource);
    cx.record(Some(owner), RecordKind::LoopCutOff { resource }, reason);
}

fn mark_as_looping(cx: &mut StepContext<'_>, resource: ResourceId) {
    cx.world.loops.has_found_loop = true;
    cx.world.resources[resource].parked = true;
    cx.world.resources[resource].is_looping = true;
}

/// Every failover stops the whole role, so its healthy resources do not work either.
fn stop_other_resources(cx: &mut StepContext<'_>, group: GroupId, failed: ResourceId) {
    let mut others = cx.estate.groups[group].resources.clone();
    others.retain(|one| *one != failed && !cx.world.resources[*one].parked);
    for resource in &others {
        mark_as_looping(cx, *resource);
    }
    offline::take_resources_offline(cx, group, &others, Reason::FailsOverWithoutEnd);
}

/// Takes up the loops that were cut off. Call it before anything that could end them.
pub(crate) fn resume(cx: &mut StepContext<'_>) {
    cx.world.loops.forget_streaks();
    if !std::mem::take(&mut cx.world.loops.has_found_loop) {
        return;
    }
    let looping: Vec<ResourceId> =
        cx.world.resources.ids().filter(|one| cx.world.resources[*one].is_looping).collect();
    for resource in &looping {
        let state = &mut cx.world.resources[*resource];
        state.is_looping = false;
        state.parked = false;
        if state.state == ResourceState::Failed && state.timer.is_none() {
            let delay = cx.estate.resources[*resource].restart_delay;
            cx.set_resource_timer(*resource, delay, Event::RestartDue(*resource));
        }
    }
    for resource in looping {
        online::start_group_resources(cx, cx.estate.resources[resource].group, Reason::ProvidersOnline);
    }
}
