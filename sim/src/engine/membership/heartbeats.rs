//! Failure detection: a peer is unreachable once every route to it has missed its heartbeats (`wsfc:W-HB-01`
//! to `W-HB-05`).

use super::{regroup, votes};
use crate::engine::context::LayerNotification;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::cluster::Cluster;
use crate::model::ids::Id;
use crate::model::ids::*;
use crate::model::time::{Millis, SimTime};
use crate::world::Partition;
use crate::world::choices::ChoicePoint;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Handles the crash of a member. Each node in `heard_by`, which received its heartbeats, detects the crash
/// after its own threshold, counted from the last heartbeat (`wsfc:W-HB-02`).
pub(super) fn on_node_silent(cx: &mut StepContext<'_>, node: NodeId, heard_by: NodeSet) {
    start_timeouts_for_node(cx, node, heard_by);
    if !cx.world.links.is_intact() {
        cx.notify_upper_layers(LayerNotification::HeartbeatsStopped);
    }
    if cx.world.working_members().is_empty() {
        votes::mark_cluster_down(cx);
    }
}

/// Starts the heartbeat timeouts of the nodes that received `node`'s heartbeats until now.
pub(super) fn start_timeouts_for_node(cx: &mut StepContext<'_>, node: NodeId, heard_by: NodeSet) {
    let heard_by = heard_by.difference(cx.world.links.frozen_nodes);
    let cluster = &cx.estate.cluster;
    let soonest =
        heard_by.iter().min_by_key(|peer| cluster.heartbeat_between(*peer, node).max_crash_detection_time());
    if let Some(soonest) = soonest {
        let phase = draw_heartbeat_phase(cx, soonest, node);
        for observer in heard_by.iter() {
            let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
            let wait =
                heartbeat.max_crash_detection_time().0 - phase.0.min(heartbeat.delay.0.saturating_sub(1));
            let timeout_at = cx.world.now + Millis(wait);
            match observer == soonest {
                true => schedule_timeout(cx, (observer, node), timeout_at, Event::HeartbeatsMissed),
                false => drop(cx.world.queue.schedule(timeout_at, Event::HeartbeatsMissed(observer, node))),
            }
        }
    }
}

/// Notes that the simulation's result depends on an assumed value, if the heartbeat thresholds are assumed
/// defaults. Call it before a threshold is used.
pub(super) fn note_threshold_assumption(cx: &mut StepContext<'_>) {
    if cx.estate.cluster.thresholds_are_assumed {
        cx.note_assumption(Assumption::HeartbeatUpdate);
    }
}

/// Draws at random how long ago a node sent its last heartbeat.
fn draw_heartbeat_phase(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId) -> Millis {
    let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
    note_threshold_assumption(cx);
    let earliest = Millis(heartbeat.delay.times(heartbeat.threshold.saturating_sub(1)).0 + 1);
    let wait =
        cx.draw_duration_up_to(ChoicePoint::HeartbeatPhase, heartbeat.max_crash_detection_time(), earliest);
    Millis(heartbeat.max_crash_detection_time().0 - wait.0)
}

/// The constructor of the event that fires once an observer has missed enough heartbeats of a node.
type TimeoutEventConstructor = fn(NodeId, NodeId) -> Event;

/// Starts the heartbeat timeout of `observer` for a running member whose heartbeats no longer reach it.
pub(super) fn on_peers_disconnected(
    cx: &mut StepContext<'_>,
    observer: NodeId,
    node: NodeId,
    event: TimeoutEventConstructor,
) {
    let phase = draw_heartbeat_phase(cx, observer, node);
    let detection = cx.estate.cluster.heartbeat_between(observer, node).max_crash_detection_time();
    schedule_timeout(cx, (observer, node), cx.world.now + Millis(detection.0 - phase.0), event);
}

/// Makes a node without a working adapter mark all its peers unreachable at once. The peers wait for their
/// timeouts (`observed:O-004`).
pub(super) fn mark_all_peers_unreachable(cx: &mut StepContext<'_>, node: NodeId) {
    let Some(partition) = cx.world.partition_of(node).filter(|_| !cx.world.links.frozen_nodes.contains(node))
    else {
        return;
    };
    let peers =
        partition.view.difference(NodeSet::of(node)).difference(cx.world.peers_with_missed_heartbeats(node));
    for peer in peers.iter() {
        cx.world.record_missed_heartbeats(NodeSet::of(node), peer);
        cx.record(Some(node), RecordKind::NodeUnreachable { node: peer }, Reason::OwnAdaptersLost);
    }
    if !peers.is_empty() {
        regroup::begin_regroup(cx, node);
    }
}

/// Starts heartbeat timeouts for members that stopped without quorum or removed a peer, because those send no
/// notice (`observed:O-016`).
pub(crate) fn start_heartbeat_timeouts(cx: &mut StepContext<'_>) {
    let mut awaited = [NodeSet::EMPTY; NodeSet::CAPACITY];
    for event in cx.world.queue.events() {
        if let Event::HeartbeatsMissed(observer, node) | Event::HeartbeatsMissedOneWay(observer, node) = event
        {
            awaited[observer.index()].insert(node);
        }
        if let Event::HeartbeatsMissed(node, observer) = event {
            awaited[observer.index()].insert(node);
        }
    }
    // Only a node that has missed heartbeats can have removed a peer.
    let deaf: NodeSet = cx
        .world
        .nodes
        .ids()
        .filter(|node| !cx.world.peers_with_missed_heartbeats(*node).is_empty())
        .collect();
    for observer in cx.world.alive().difference(cx.world.links.frozen_nodes).iter() {
        let Some(partition) = cx.world.partition_of(observer) else { continue };
        let expected = partition
            .view
            .difference(cx.world.leaving)
            .difference(cx.world.peers_with_missed_heartbeats(observer))
            .difference(awaited[observer.index()]);
        for node in expected.difference(partition.nodes.difference(deaf)).iter() {
            if !partition.nodes.contains(node)
                || regroup::has_removed_peer_from_membership(cx, node, observer)
            {
                let missed = cx.world.now
                    + cx.estate.cluster.heartbeat_between(observer, node).max_crash_detection_time();
                schedule_timeout(cx, (observer, node), missed, Event::HeartbeatsMissed);
            }
        }
    }
}

/// Handles two members that can exchange heartbeats again, whether or not they had detected the break.
pub(super) fn on_peers_reconnected(cx: &mut StepContext<'_>, one: NodeId, other: NodeId) {
    if regroup::has_removed_peer_from_membership(cx, one, other)
        || regroup::has_removed_peer_from_membership(cx, other, one)
    {
        return;
    }
    cancel_timeouts_between(cx, NodeSet::of(one), NodeSet::of(other));
    cx.world.clear_missed_heartbeats(NodeSet::of(one), NodeSet::of(other));
    cx.world.clear_missed_heartbeats(NodeSet::of(other), NodeSet::of(one));
}

/// Schedules a heartbeat timeout at the time `timeout_at`, and the warning that precedes it (`wsfc:W-HB-04`).
fn schedule_timeout(
    cx: &mut StepContext<'_>,
    (observer, node): (NodeId, NodeId),
    timeout_at: SimTime,
    event: TimeoutEventConstructor,
) {
    note_threshold_assumption(cx);
    let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
    let warning_at =
        timeout_at - heartbeat.delay.times(heartbeat.threshold - heartbeat.missed_beats_until_warning());
    if warning_at > cx.world.now {
        cx.world.queue.schedule(warning_at, Event::HeartbeatsLate(observer, node));
    }
    cx.world.queue.schedule(timeout_at.max(cx.world.now), event(observer, node));
}

/// Reschedules running heartbeat timeouts after a settings change. New settings apply at once, counted from
/// the last heartbeat (`wsfc:W-HB-05`).
pub(crate) fn reschedule_timeouts(cx: &mut StepContext<'_>, before: &Cluster) {
    for (due, event) in cx.world.queue.find(|_| true) {
        let (observer, node, kind): (_, _, TimeoutEventConstructor) = match event {
            Event::HeartbeatsMissed(observer, node) => (observer, node, Event::HeartbeatsMissed),
            Event::HeartbeatsMissedOneWay(observer, node) => (observer, node, Event::HeartbeatsMissedOneWay),
            _ => continue,
        };
        let (old, new) =
            (before.heartbeat_between(observer, node), cx.estate.cluster.heartbeat_between(observer, node));
        if old != new {
            let late = Event::HeartbeatsLate(observer, node);
            cx.world.queue.cancel_all(|pending| pending == event || pending == late);
            schedule_timeout(
                cx,
                (observer, node),
                due - old.max_crash_detection_time() + new.max_crash_detection_time(),
                kind,
            );
        }
    }
}

/// Records a warning once the heartbeats missed in a row reach 40 % of the threshold.
pub(crate) fn on_heartbeats_late(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId) {
    let Some(partition) = cx.world.partition_of(observer) else { return };
    let is_disconnected = !cx.world.links.can_communicate(&cx.estate.cluster, observer, node);
    if partition.view.contains(node)
        && (is_disconnected
            || !partition.nodes.contains(node)
            || cx.world.peers_with_missed_heartbeats(node).contains(observer))
    {
        let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
        let reason = Reason::HeartbeatsLate {
            missed: heartbeat.missed_beats_until_warning(),
            threshold: heartbeat.threshold,
        };
        cx.record(Some(observer), RecordKind::HeartbeatsLate { node }, reason);
    }
}

pub(crate) fn on_heartbeats_missed(cx: &mut StepContext<'_>, one: NodeId, other: NodeId) {
    match (cx.world.partition_of(one), cx.world.partition_of(other)) {
        (Some(_), Some(_)) => mark_silent_peers_unreachable(cx, &[(one, other), (other, one)]),
        (Some(_), None) => {
            mark_stopped_peer_unreachable(cx, one, other, missed_heartbeats_reason(cx, one, other));
        }
        (None, Some(_)) => {
            mark_stopped_peer_unreachable(cx, other, one, missed_heartbeats_reason(cx, other, one));
        }
        (None, None) => {}
    }
}

/// Makes the observer in each (observer, peer) pair mark its peer, which still runs, as unreachable, unless
/// the observer has already done so or removed that peer from cluster membership.
pub(crate) fn mark_silent_peers_unreachable(cx: &mut StepContext<'_>, pairs: &[(NodeId, NodeId)]) {
    let noticing = pairs.iter().filter(|(observer, node)| expects_heartbeats_from(cx, *observer, *node));
    let noticing: Vec<_> = noticing
        .map(|&(observer, node)| (observer, node, regroup::reachable_members(cx, observer)))
        .collect();
    for &(observer, node, side) in &noticing {
        mark_running_peer_unreachable(cx, observer, node, side);
        // The node was included in the others' regroup while one of them still heard it, and has detected no
        // problem itself.
        if pairs.len() == 1 && cx.world.peers_with_missed_heartbeats(node).is_empty() {
            cx.world.queue.cancel_all(|event| event == Event::RegroupSettled(node));
        }
    }
    for (observer, ..) in noticing {
        regroup::begin_regroup(cx, observer);
    }
}

fn expects_heartbeats_from(cx: &StepContext<'_>, observer: NodeId, node: NodeId) -> bool {
    cx.world.partition_of(observer).is_some_and(|partition| partition.view.contains(node))
        && !cx.world.links.frozen_nodes.contains(observer)
        && !cx.world.leaving.contains(node)
        && !cx.world.peers_with_missed_heartbeats(observer).contains(node)
}

/// Marks the stopped member `node` as unreachable for `observer`, which has detected the stop, and for every
/// member connected to both. Then it starts a regroup (Windows' membership protocol).
pub(super) fn mark_stopped_peer_unreachable(
    cx: &mut StepContext<'_>,
    observer: NodeId,
    node: NodeId,
    reason: Reason,
) {
    if !expects_heartbeats_from(cx, observer, node) {
        return;
    }
    let cluster = &cx.estate.cluster;
    let heard_both = |member: &NodeId| {
        let links = &cx.world.links;
        *member == observer
            || (links.can_communicate(cluster, *member, observer)
                && links.can_communicate(cluster, *member, node))
    };
    let is_disconnected = !cx.world.links.can_communicate(cluster, observer, node);
    let side: NodeSet = regroup::reachable_members(cx, observer).iter().filter(heard_both).collect();
    let side = if is_disconnected { NodeSet::of(observer) } else { side };
    cx.world.record_missed_heartbeats(side, node);
    cx.world.queue.cancel_all(
        |event| matches!(event, Event::HeartbeatsMissed(by, of) if of == node && side.contains(by)),
    );
    cx.record(Some(observer), RecordKind::NodeUnreachable { node }, reason);
    regroup::begin_regroup(cx, observer);
}

/// Marks a running peer as unreachable for the observing node. Only the first node of the observer's
/// partition to notice writes a trace record.
fn mark_running_peer_unreachable(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId, side: NodeSet) {
    let first = side.iter().all(|member| !cx.world.peers_with_missed_heartbeats(member).contains(node));
    cx.world.record_missed_heartbeats(
        if cx.world.nodes[node].cut_off { side.difference(NodeSet::of(node)) } else { NodeSet::of(observer) },
        node,
    );
    if first {
        let reason = missed_heartbeats_reason(cx, observer, node);
        cx.record(Some(observer), RecordKind::NodeUnreachable { node }, reason);
    }
}

fn missed_heartbeats_reason(cx: &StepContext<'_>, observer: NodeId, node: NodeId) -> Reason {
    let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
    Reason::HeartbeatsMissed { delay: heartbeat.delay, threshold: heartbeat.threshold }
}

/// Returns the running members that currently receive a node's heartbeats.
pub(super) fn connected_peers(cx: &StepContext<'_>, node: NodeId) -> NodeSet {
    let Some(partition) = cx.world.partition_of(node) else { return NodeSet::EMPTY };
    let mut others = partition.nodes;
    others.remove(node);
    cx.world.links.reachable_nodes(&cx.estate.cluster, node, others)
}

/// Resets the heartbeat state of a joining node, and starts its timeouts for members that are already silent.
pub(super) fn start_monitoring_peers(cx: &mut StepContext<'_>, node: NodeId, partition: Partition) {
    cancel_timeouts_between(cx, NodeSet::of(node), partition.nodes);
    cx.world.missed.take(node);
    cx.world.clear_missed_heartbeats(partition.nodes, NodeSet::of(node));
    let silent = partition.view.difference(partition.nodes).difference(cx.world.leaving);
    for member in silent.iter() {
        note_threshold_assumption(cx);
        let wait = cx.estate.cluster.heartbeat_between(node, member).max_crash_detection_time();
        cx.schedule_after(wait, Event::HeartbeatsMissed(node, member));
    }
}

/// Cancels the heartbeat timeouts between two sets of nodes, because they reach each other.
pub(super) fn cancel_timeouts_between(cx: &mut StepContext<'_>, some: NodeSet, others: NodeSet) {
    cx.world.queue.cancel_all(|event| match event {
        Event::HeartbeatsMissed(a, b) | Event::HeartbeatsMissedOneWay(a, b) | Event::HeartbeatsLate(a, b) => {
            some.contains(a) && others.contains(b) || some.contains(b) && others.contains(a)
        }
        _ => false,
    });
}
