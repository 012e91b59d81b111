//! Failover: the owner is lost, or a resource reached its restart threshold (`wsfc:W-FO-01` to `W-FO-11`).

use super::{anti_affinity, moves, ownership, start_order};
use crate::decisions::placement;
use crate::engine::context::StepContext;
use crate::engine::resources::{loops, offline, online, restart};
use crate::history::record::RecordKind;
use crate::model::assumptions::{AssumedValue, Assumption, assumed};
use crate::model::group::Priority;
use crate::model::ids::*;
use crate::world::choices::ChoicePoint;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{MoveCause, ResourceState, StartStage};

/// Fails over the groups that the lost nodes owned (`wsfc:W-FO-03`).
pub(crate) fn assign_new_owners(cx: &mut StepContext<'_>, lost: NodeSet) {
    let mut ownerless = cx.world.groups_of(lost);
    ownerless.retain(|group| !cx.world.groups[*group].unmonitored);
    for group in ownership::sort_in_start_order(cx, ownerless) {
        assign_new_owner(cx, group);
    }
}

/// Fails over one group whose owner is lost.
pub(crate) fn assign_new_owner(cx: &mut StepContext<'_>, group: GroupId) {
    cx.world.groups[group].moving = None;
    let awaits_placement = cx.world.waiting.get(group).is_some_and(|wait| wait.stage < StartStage::Sets);
    match ownership::choose_next_owner(cx, group, MoveCause::NodeDown) {
        Some(to) if awaits_placement => {
            moves::assign_owner_without_starting(cx, group, to, MoveCause::NodeDown);
        }
        Some(to) => fail_over_to(cx, group, to),
        None if ownership::is_blocked_by_anti_affinity(cx, group, MoveCause::NodeDown) => {
            anti_affinity::keep_offline_on_remaining_node(cx, group);
        }
        None => assign_owner_but_stay_offline(cx, group),
    }
}

/// Gives a group to its new owner. A group with priority 0 moves but is not brought online
/// (`wsfc:W-START-03`).
fn fail_over_to(cx: &mut StepContext<'_>, group: GroupId, to: NodeId) {
    moves::transfer_ownership(cx, group, to, MoveCause::NodeDown, Reason::OwnerLeft);
    if cx.estate.groups[group].priority == Priority::NoAutoStart {
        start_order::disable_auto_start(cx, group, Reason::AutoStartOff);
    } else if !cx.estate.groups[group].core && failover_needs_administrator(cx, group) {
        start_order::disable_auto_start(cx, group, Reason::NotCovered);
    }
}

/// Draws at random whether a failover needs an administrator (by the probability `coverage` among the
/// estate's failure rates), and if so schedules the administrator's action.
fn failover_needs_administrator(cx: &mut StepContext<'_>, group: GroupId) -> bool {
    let rates = &cx.estate.rates;
    if cx.world.queue.has(|event| matches!(event, Event::HelpArrived(of) if of == group)) {
        return true;
    }
    let covered = cx.draw_whether_succeeds(group, ChoicePoint::Failover, rates.coverage);
    if !covered {
        let wait = cx.draw_duration_for_role(group, ChoicePoint::ManualRestart, rates.manual_restart);
        cx.schedule_after(wait, Event::HelpArrived(group));
    }
    !covered
}

/// Gives a group that no remaining node may run to one of them, where it stays offline (`wsfc:W-PLC-07`).
pub(super) fn assign_owner_but_stay_offline(cx: &mut StepContext<'_>, group: GroupId) {
    cx.note_assumption(Assumption::DeadOwnerGroup);
    start_order::remove_from_start_queue(cx, group);
    let from = cx.world.groups[group].owner;
    cx.record(Some(from), RecordKind::NowhereToGo { group }, Reason::NoEligibleNode);
    if let Some(to) = cx.world.view.intersection(cx.world.alive()).iter().next() {
        moves::assign_owner_without_starting(cx, group, to, MoveCause::NodeDown);
        // A paused node still runs the witness (MS-CMRP 3.1.4.2.70).
        if let Some(witness) = cx.estate.cluster.witness.map(|witness| witness.resource)
            && cx.estate.resources[witness].group == group
            && cx.world.nodes[to].paused
            && online::may_resource_start(cx, witness)
        {
            online::start(cx, witness, Reason::GroupComesOnline);
        }
    }
}

/// Starts the groups that had no eligible node, after a node has joined or was resumed.
pub(crate) fn start_groups_awaiting_eligible_node(cx: &mut StepContext<'_>) {
    let stranded = cx.world.groups.ids().filter(|group| awaits_eligible_node(cx, *group)).collect();
    for group in ownership::sort_in_start_order(cx, stranded) {
        let owner = cx.world.groups[group].owner;
        if placement::eligible(cx.estate, cx.world, group).contains(owner) {
            start_order::enter_start_stage(cx, group, StartStage::Sets);
        } else if let Some(to) = ownership::choose_next_owner(cx, group, MoveCause::NodeDown) {
            moves::transfer_ownership(cx, group, to, MoveCause::NodeDown, Reason::EligibleNodeJoined);
        }
    }
}

/// Returns whether a group is meant to be online, but is offline on an owner that could not run it.
fn awaits_eligible_node(cx: &StepContext<'_>, group: GroupId) -> bool {
    let state = &cx.world.groups[group];
    let members = || cx.estate.groups[group].resources.iter().map(|resource| &cx.world.resources[*resource]);
    members().all(|resource| resource.state == ResourceState::Offline && !resource.going_down)
        && state.moving.is_none()
        && !state.arriving
        && !cx.world.waiting.has(group)
        && !cx.world.blocked.has(group)
        && members().any(|resource| resource.wanted && !resource.held && !resource.parked)
}

/// Fails a group over because a resource reached its restart threshold, unless the failover threshold forbids
/// it (`wsfc:W-FO-04` to `W-FO-07`).
pub(crate) fn fail_over_group(cx: &mut StepContext<'_>, resource: ResourceId) {
    let group = cx.estate.resources[resource].group;
    let owner = cx.world.groups[group].owner;
    let limit = cx.estate.groups[group]
        .failover_threshold
        .unwrap_or_else(|| u32::try_from(cx.estate.cluster.nodes.len() - 1).expect("at most 64 nodes"));
    let count = count_recent_failovers(cx, group, limit) + 1;
    if count > limit {
        cx.record(
            Some(owner),
            RecordKind::FailoverRefused { group, count, limit },
            Reason::BudgetSpent { limit },
        );
        restart::leave_resource_failed(cx, resource, Reason::BudgetSpent { limit });
        return keep_or_stop_healthy_resources(cx, group, resource);
    }
    match ownership::choose_next_owner(cx, group, MoveCause::ResourceFailure) {
        Some(to) => {
            if !loops::cut_off_failovers(cx, resource, limit) {
                moves::begin_move(cx, group, to, MoveCause::ResourceFailure, Reason::ResourceGaveUp);
            }
        }
        None if ownership::is_blocked_by_anti_affinity(cx, group, MoveCause::ResourceFailure) => {
            anti_affinity::block_and_take_offline(cx, group);
        }
        None => {
            cx.record(Some(owner), RecordKind::NowhereToGo { group }, Reason::NoEligibleNode);
            restart::leave_resource_failed(cx, resource, Reason::NoEligibleNode);
            keep_or_stop_healthy_resources(cx, group, resource);
        }
    }
}

/// Counts a group's failovers that currently count toward its failover threshold. Windows does not document
/// which ones count, and the assumption about that is reported only if it changes whether the threshold is
/// reached.
fn count_recent_failovers(cx: &mut StepContext<'_>, group: GroupId, limit: u32) -> u32 {
    cx.note_dependence_on_past_failures(cx.world.failovers.has(group));
    let period = cx.estate.groups[group].failover_period;
    let now = cx.world.now;
    let Some(failovers) = cx.world.failovers.get_mut(group) else { return 0 };
    let mut within = |cause| failovers.count_in_period(now, period, cause);
    let (failures, lost) = (within(MoveCause::ResourceFailure), within(MoveCause::NodeDown));
    let moved = within(MoveCause::Operator) + within(MoveCause::Drain);
    let failed_back = within(MoveCause::Failback);
    let chained = failovers.count_consecutive(now, period);
    let assumptions = &cx.estate.assumptions;
    let optional_counts: [(AssumedValue, u32); 3] = [
        (assumed::CountNodeDown::True.into(), lost),
        (assumed::CountOperatorMoves::True.into(), moved),
        (assumed::FailbackCounts::True.into(), failed_back),
    ];
    let sliding = AssumedValue::from(assumed::FailoverWindow::Sliding);
    let count = |flipped: Option<Assumption>| {
        let holds = |value: AssumedValue| assumptions.has(value) != (flipped == Some(value.assumption));
        let counted = optional_counts.iter().filter(|(value, _)| holds(*value)).map(|(_, extra)| extra);
        counted.sum::<u32>() + if holds(sliding) { failures } else { chained }
    };
    // An assumption matters only if its other value would put the count on the other side of the limit.
    for value in optional_counts.iter().map(|(value, _)| *value).chain([sliding]) {
        if (count(Some(value.assumption)) >= limit) != (count(None) >= limit) {
            cx.note_assumption(value.assumption);
        }
    }
    count(None)
}

/// Handles the healthy resources of a group that cannot fail over. An assumption decides whether they stay
/// online (`wsfc:W-FO-07`). If two groups compete for the same service, Microsoft documents that the group
/// goes down (`ssis:D-03`).
fn keep_or_stop_healthy_resources(cx: &mut StepContext<'_>, group: GroupId, failed: ResourceId) {
    let others: Vec<ResourceId> = cx.estate.groups[group]
        .resources
        .iter()
        .copied()
        .filter(|resource| {
            *resource != failed && cx.world.resources[*resource].state == ResourceState::Online
        })
        .collect();
    let collides = is_service_held_by_other_resource(cx, failed);
    if others.is_empty() || (!collides && cx.assumes(assumed::ThresholdExceededOthers::Keep)) {
        return;
    }
    let reason = if collides { Reason::GroupFailsWithService } else { Reason::OthersGoOffline };
    for resource in &others {
        cx.world.resources[*resource].parked = true;
    }
    offline::take_resources_offline(cx, group, &others, reason);
}

fn is_service_held_by_other_resource(cx: &StepContext<'_>, resource: ResourceId) -> bool {
    let service = cx.estate.service_of(resource, cx.world.owner_of(cx.estate, resource));
    let running = service.and_then(|service| cx.world.services[service]);
    running.and_then(|running| running.by).is_some_and(|other| other != resource)
}
