//! Node isolation: a node that loses membership keeps its virtual machines for a while, unmonitored. Its
//! other groups fail over at once (`wsfc:W-NODE-09`).

use super::votes;
use crate::engine::context::StepContext;
use crate::engine::groups::{failover, start_order};
use crate::history::record::RecordKind;
use crate::model::cluster::ResiliencyLevel;
use crate::model::ids::*;
use crate::model::states::NodeStatus;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{Machine, ResourceState, StartStage};

/// Returns whether a group stays on an owner that loses membership, as running virtual machines do.
pub(super) fn group_stays_on_lost_owner(cx: &StepContext<'_>, group: GroupId) -> bool {
    let info = &cx.estate.groups[group];
    let owner = cx.world.groups[group].owner;
    let by_level = match cx.estate.cluster.resiliency_level {
        None => false,
        // A node that is still running announces with its last heartbeat that it is disconnected.
        Some(ResiliencyLevel::IsolateOnSpecialHeartbeat) => cx.world.nodes[owner].machine == Machine::On,
        Some(ResiliencyLevel::AlwaysIsolate) => true,
    };
    let online = |resource: &ResourceId| cx.world.resources[*resource].state == ResourceState::Online;
    // A start, a stop or a restart needs the cluster, so it can't go on on a node outside of it.
    let is_changing = |resource: &ResourceId| {
        let state = &cx.world.resources[*resource];
        state.state.is_pending() || state.state == ResourceState::Failed && state.timer.is_some()
    };
    info.virtual_machine
        && by_level
        && cx.world.groups[group].moving.is_none()
        && info.resources.iter().any(online)
        && !info.resources.iter().any(is_changing)
}

/// Marks a removed node as Isolated if it has virtual machines that may still be running.
pub(super) fn isolate_node(cx: &mut StepContext<'_>, node: NodeId) {
    let is_kept =
        |group: &GroupId| cx.world.groups[*group].owner == node && group_stays_on_lost_owner(cx, *group);
    let kept: Vec<GroupId> = cx.estate.virtual_machines.iter().copied().filter(is_kept).collect();
    if kept.is_empty() {
        return;
    }
    cx.set_node_status(node, NodeStatus::Isolated, Reason::HasVirtualMachines);
    for group in kept {
        let cluster = &cx.estate.cluster;
        let period = cx.estate.groups[group].resiliency_period.unwrap_or(cluster.resiliency_default_period);
        cx.world.groups[group].unmonitored = true;
        cx.world.groups[group].stopped_unseen = cx.world.nodes[node].machine != Machine::On;
        cx.record(Some(node), RecordKind::Unmonitored { group }, Reason::ResiliencyPeriod { period });
        cx.schedule_after(period, Event::ResiliencyPeriodEnded(group));
    }
}

/// Fails over unmonitored virtual machines whose node has not returned within `ResiliencyPeriod`.
pub(crate) fn on_resiliency_period_ended(cx: &mut StepContext<'_>, group: GroupId) {
    if !std::mem::take(&mut cx.world.groups[group].unmonitored) {
        return;
    }
    let node = cx.world.groups[group].owner;
    cx.world.groups[group].stopped_unseen = false;
    votes::mark_group_resources_offline(cx, group, Reason::NodeLost);
    if !cx.world.view.is_empty() {
        failover::assign_new_owner(cx, group);
    }
    end_isolation_if_no_vms_left(cx, node);
}

fn end_isolation_if_no_vms_left(cx: &mut StepContext<'_>, node: NodeId) {
    if unmonitored_groups_on(cx, node).is_empty() && cx.world.nodes[node].status == NodeStatus::Isolated {
        cx.set_node_status(node, NodeStatus::Normal, Reason::NothingUnmonitored);
    }
}

/// Handles an isolated node that rejoins in time: running virtual machines are monitored again, and stopped
/// ones restart.
pub(super) fn on_node_rejoined(cx: &mut StepContext<'_>, node: NodeId) {
    for group in unmonitored_groups_on(cx, node) {
        cx.world.groups[group].unmonitored = false;
        cx.world.queue.cancel_all(|event| event == Event::ResiliencyPeriodEnded(group));
        if std::mem::take(&mut cx.world.groups[group].stopped_unseen) {
            votes::mark_group_resources_offline(cx, group, Reason::NodeLost);
            start_order::enter_start_stage(cx, group, StartStage::Sets);
        } else {
            cx.record(Some(node), RecordKind::MonitoredAgain { group }, Reason::Joined);
        }
    }
    end_isolation_if_no_vms_left(cx, node);
}

/// Records that the unmonitored virtual machines on a node have stopped with it.
pub(super) fn on_machine_stopped(cx: &mut StepContext<'_>, node: NodeId) {
    for group in unmonitored_groups_on(cx, node) {
        cx.world.groups[group].stopped_unseen = true;
    }
}

fn unmonitored_groups_on(cx: &StepContext<'_>, node: NodeId) -> Vec<GroupId> {
    let is_unmonitored_here = |group: &GroupId| {
        let state = &cx.world.groups[*group];
        state.owner == node && state.unmonitored
    };
    cx.estate.virtual_machines.iter().copied().filter(is_unmonitored_here).collect()
}

/// Ends the isolation of all nodes, and marks their virtual machines as offline, because the cluster has
/// stopped.
pub(super) fn end_all_isolation(cx: &mut StepContext<'_>) {
    for group in &cx.estate.virtual_machines {
        let group = *group;
        let node = cx.world.groups[group].owner;
        if std::mem::take(&mut cx.world.groups[group].unmonitored) {
            cx.world.queue.cancel_all(|event| event == Event::ResiliencyPeriodEnded(group));
            cx.world.groups[group].stopped_unseen = false;
            votes::mark_group_resources_offline(cx, group, Reason::NodeLost);
            end_isolation_if_no_vms_left(cx, node);
        }
    }
}
