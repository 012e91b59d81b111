//! The restart policy of failed resources (`wsfc:W-RST-01` to `W-RST-12`).

use super::{loops, online};
use crate::decisions::quorum;
use crate::engine::context::{LayerNotification, StepContext};
use crate::history::record::RecordKind;
use crate::model::assumptions::{Assumption, assumed};
use crate::model::cluster::WitnessKind;
use crate::model::ids::*;
use crate::model::resource::RestartAction;
use crate::model::time::Millis;
use crate::world::ResourceState;
use crate::world::choices::ChoicePoint;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Applies a failed resource's restart policy: RestartAction, then at most RestartThreshold restarts within
/// RestartPeriod.
pub(crate) fn apply_restart_policy(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    let action = info.restart_action;
    if info.restart_action_is_assumed {
        cx.note_assumption(Assumption::SqlAgentRestartAction);
    }
    if action == RestartAction::DontRestart {
        cx.world.resources[resource].parked = true;
        return;
    }
    if has_used_its_only_retry(cx, resource) {
        return leave_resource_failed(cx, resource, Reason::RetryUsedUp);
    }
    if has_restarts_left(cx, resource) && !is_blocked_by_pause(cx, resource) {
        if loops::cut_off_restarts(cx, resource) {
            return;
        }
        let now = cx.world.now;
        cx.world.restarts.entry(resource).record(now, info.restart_period);
        return cx.set_resource_timer(resource, info.restart_delay, Event::RestartDue(resource));
    }
    fail_over_or_leave_failed(cx, resource);
}

fn has_used_its_only_retry(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    cx.world.resources[resource].retried && cx.assumes(assumed::RetryMode::Once)
}

/// Requests a failover for a resource that can't restart on its node, or leaves it Failed. A resource whose
/// dependents all have another online resource in their OR dependency causes no failover (`wsfc:W-DEP-06`).
pub(super) fn fail_over_or_leave_failed(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    cx.world.loops.restarts.take(resource);
    match info.restart_action {
        RestartAction::RestartNotify if is_unneeded_by_dependents(cx, resource) => {
            leave_resource_failed(cx, resource, Reason::AlternativeNotNeeded);
        }
        RestartAction::RestartNotify => {
            cx.world.resources[resource].parked = true;
            cx.notify_upper_layers(LayerNotification::RestartThresholdReached(resource));
        }
        _ => {
            let reason = no_restart_reason(cx, resource);
            leave_resource_failed(cx, resource, reason);
        }
    }
}

/// Returns whether the restart threshold allows one more restart of a resource on its current node.
pub(super) fn has_restarts_left(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    let threshold = cx.estate.resources[resource].restart_threshold;
    let (sliding, anchored) = count_restarts_in_window(cx, resource);
    if (sliding < threshold) != (anchored < threshold) {
        cx.note_assumption(Assumption::RestartWindow);
    }
    threshold > if is_restart_window_sliding(cx) { sliding } else { anchored }
}

/// Returns the time between retries of a failed witness, which is documented only for a file share
/// (`wsfc:W-Q-20`).
pub(crate) fn witness_retry_period(cx: &mut StepContext<'_>) -> Option<Millis> {
    if cx.estate.cluster.witness?.kind != WitnessKind::FileShare {
        cx.note_assumption(Assumption::WitnessRetry);
    }
    quorum::witness_retry_interval(cx.estate)
}

fn retry_period(cx: &mut StepContext<'_>, resource: ResourceId) -> Option<Millis> {
    if online::is_witness(cx, resource) {
        witness_retry_period(cx)
    } else {
        cx.estate.resources[resource].retry_period_on_failure
    }
}

fn no_restart_reason(cx: &mut StepContext<'_>, resource: ResourceId) -> Reason {
    let info = &cx.estate.resources[resource];
    let owner = cx.world.owner_of(cx.estate, resource);
    if !info.possible_owners.contains(owner) {
        Reason::TargetNotEligible
    } else if is_blocked_by_pause(cx, resource) {
        Reason::NodeIsPaused
    } else {
        Reason::RestartsExhausted { threshold: info.restart_threshold }
    }
}

/// Returns whether a resource has dependents, and all of them have their dependencies met without it.
fn is_unneeded_by_dependents(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let dependents = &cx.estate.resources[resource].dependents;
    !dependents.is_empty()
        && dependents.iter().all(|dependent| cx.world.are_dependencies_online(cx.estate, *dependent))
}

/// Returns whether a resource's owner is paused and therefore starts nothing, not even a restart
/// (`wsfc:W-NODE-06m`). The witness is exempt (MS-CMRP 3.1.4.2.70).
pub(super) fn is_blocked_by_pause(cx: &mut StepContext<'_>, resource: ResourceId) -> bool {
    let owner = cx.world.owner_of(cx.estate, resource);
    cx.world.nodes[owner].paused
        && !online::is_witness(cx, resource)
        && cx.assumes(assumed::PausedNodeAllowsRestart::False)
}

/// Returns a resource's current restart count in two ways, between which the assumption `restart-window`
/// chooses: in a sliding window, and in a window that begins with its first restart.
fn count_restarts_in_window(cx: &mut StepContext<'_>, resource: ResourceId) -> (u32, u32) {
    let (now, period) = (cx.world.now, cx.estate.resources[resource].restart_period);
    match cx.world.restarts.get_mut(resource) {
        Some(restarts) => {
            (restarts.count_in_sliding_window(now, period), restarts.count_in_fixed_window(now, period))
        }
        None => (0, 0),
    }
}

fn is_restart_window_sliding(cx: &StepContext<'_>) -> bool {
    cx.estate.assumptions.has(assumed::RestartWindow::Sliding)
}

/// Leaves a resource Failed until RetryPeriodOnFailure has passed or an administrator acts (`wsfc:W-RST-05`,
/// `W-RST-09`).
pub(crate) fn leave_resource_failed(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    let owner = cx.world.owner_of(cx.estate, resource);
    cx.world.resources[resource].parked = true;
    loops::end_streaks(cx, resource);
    let period = retry_period(cx, resource).filter(|_| !has_used_its_only_retry(cx, resource));
    let retry_at = period.map(|period| cx.world.now + period);
    cx.record(Some(owner), RecordKind::RestartsExhausted { resource, retry_at }, reason);
    if let Some(period) = period {
        cx.set_resource_timer(resource, period, Event::RetryDue(resource));
    }
}

pub(crate) fn on_resource_restart_due(cx: &mut StepContext<'_>, resource: ResourceId) {
    let info = &cx.estate.resources[resource];
    let (sliding, anchored) = count_restarts_in_window(cx, resource);
    let number = if is_restart_window_sliding(cx) { sliding } else { anchored };
    restart_failed_resource(cx, resource, Reason::Restart { number, threshold: info.restart_threshold });
    let starts = cx.world.resources[resource].state == ResourceState::OnlinePending;
    if starts && !cx.draw_whether_succeeds(info.group, ChoicePoint::Restart, cx.estate.rates.restart_success)
    {
        cx.world.resources[resource].broken = true;
    }
}

pub(crate) fn on_failed_resource_retry_due(cx: &mut StepContext<'_>, resource: ResourceId) {
    let Some(period) = retry_period(cx, resource) else { return };
    let state = &mut cx.world.resources[resource];
    state.parked = false;
    state.retried = true;
    if count_restarts_in_window(cx, resource) != (0, 0) {
        cx.note_assumption(Assumption::RetryMode);
    }
    if cx.estate.assumptions.has(assumed::RetryMode::Series) {
        cx.world.restarts.take(resource);
    }
    restart_failed_resource(cx, resource, Reason::Retry { period });
}

/// Restarts a failed resource on its group's current owner. If its dependencies are not online, it starts
/// after them.
fn restart_failed_resource(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    let state = &mut cx.world.resources[resource];
    state.timer = None;
    if state.state != ResourceState::Failed {
        return;
    }
    // The cluster can't reach an isolated node. The role starts when the node rejoins, or fails over.
    let group = &mut cx.world.groups[cx.estate.resources[resource].group];
    if group.unmonitored {
        group.stopped_unseen = true;
        return;
    }
    let owner = cx.world.owner_of(cx.estate, resource);
    let may_run = cx.estate.resources[resource].possible_owners.contains(owner);
    if !may_run || is_blocked_by_pause(cx, resource) {
        return fail_over_or_leave_failed(cx, resource);
    }
    if cx.world.are_dependencies_online(cx.estate, resource) {
        online::start(cx, resource, reason);
    }
}
