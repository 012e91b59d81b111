//! Noticing silence: a peer is unreachable once every route to it has missed its heartbeats (`wsfc.md` section 2).

use super::{regroup, votes};
use crate::engine::context::News;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::cluster::Cluster;
use crate::model::ids::Id;
use crate::model::ids::*;
use crate::model::time::{Millis, SimTime};
use crate::world::Partition;
use crate::world::choices::Site;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// A member crashed: each that heard it notices after its own settings. The phase of the heartbeats is the sender's,
/// the same for all (`wsfc:W-HB-02`).
pub(super) fn node_fell_silent(cx: &mut StepContext<'_>, node: NodeId, heard_by: NodeSet) {
    await_node(cx, node, heard_by);
    if !cx.world.links.whole() {
        cx.report(News::PeersFellSilent);
    }
    if cx.world.working_members().is_empty() {
        votes::cluster_went_down(cx);
    }
}

/// Those who heard a node until this moment wait for its heartbeats.
pub(super) fn await_node(cx: &mut StepContext<'_>, node: NodeId, heard_by: NodeSet) {
    let heard_by = heard_by.difference(cx.world.links.frozen);
    let cluster = &cx.estate.cluster;
    let soonest = heard_by.iter().min_by_key(|peer| cluster.heartbeat_between(*peer, node).detection());
    if let Some(soonest) = soonest {
        let phase = phase(cx, soonest, node);
        for observer in heard_by.iter() {
            let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
            let wait = heartbeat.detection().0 - phase.0.min(heartbeat.delay.0.saturating_sub(1));
            let missed = cx.world.now + Millis(wait);
            match observer == soonest {
                true => await_heartbeats(cx, (observer, node), missed, Event::HeartbeatsMissed),
                false => drop(cx.world.queue.schedule(missed, Event::HeartbeatsMissed(observer, node))),
            }
        }
    }
}

/// A heartbeat threshold is about to decide when something is noticed.
pub(super) fn note_thresholds(cx: &mut StepContext<'_>) {
    if cx.estate.cluster.thresholds_are_assumed {
        cx.assume(Assumption::HeartbeatUpdate);
    }
}

/// How long before this moment the last heartbeat was sent.
fn phase(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId) -> Millis {
    let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
    note_thresholds(cx);
    let earliest = Millis(heartbeat.delay.times(heartbeat.threshold.saturating_sub(1)).0 + 1);
    let wait = cx.duration(Site::HeartbeatPhase, heartbeat.detection(), earliest);
    Millis(heartbeat.detection().0 - wait.0)
}

/// Makes the event that is due once an observer has missed enough heartbeats of a node.
type Missed = fn(NodeId, NodeId) -> Event;

/// The heartbeats of a working member stop reaching another.
pub(super) fn peers_parted(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId, event: Missed) {
    let phase = phase(cx, observer, node);
    let detection = cx.estate.cluster.heartbeat_between(observer, node).detection();
    await_heartbeats(cx, (observer, node), cx.world.now + Millis(detection.0 - phase.0), event);
}

/// A node without adapters misses everybody at once. The others wait for its heartbeats (`observed:O-004`).
pub(super) fn lose_everybody(cx: &mut StepContext<'_>, node: NodeId) {
    let Some(partition) = cx.world.partition_of(node).filter(|_| !cx.world.links.frozen.contains(node))
    else {
        return;
    };
    let peers = partition.view.difference(NodeSet::of(node)).difference(cx.world.missed(node));
    for peer in peers.iter() {
        cx.world.miss(NodeSet::of(node), peer);
        cx.record(Some(node), RecordKind::NodeUnreachable { node: peer }, Reason::OwnAdaptersLost);
    }
    if !peers.is_empty() {
        regroup::begin(cx, node);
    }
}

/// Nobody says goodbye when it stops without quorum or drops a peer. A member that has heard it until then begins to miss
/// its heartbeats (`observed:O-016`).
pub(crate) fn await_the_silent(cx: &mut StepContext<'_>) {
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
    for observer in cx.world.alive().difference(cx.world.links.frozen).iter() {
        let Some(partition) = cx.world.partition_of(observer) else { continue };
        let expected = partition
            .view
            .difference(cx.world.leaving)
            .difference(cx.world.missed(observer))
            .difference(awaited[observer.index()]);
        for node in expected.iter() {
            if !partition.nodes.contains(node) || regroup::has_dropped(cx, node, observer) {
                let missed = cx.world.now + cx.estate.cluster.heartbeat_between(observer, node).detection();
                await_heartbeats(cx, (observer, node), missed, Event::HeartbeatsMissed);
            }
        }
    }
}

/// Their heartbeats pass again before anybody noticed, or after.
pub(super) fn peers_met(cx: &mut StepContext<'_>, one: NodeId, other: NodeId) {
    if regroup::has_dropped(cx, one, other) || regroup::has_dropped(cx, other, one) {
        return;
    }
    forget_silences_of(cx, NodeSet::of(one), NodeSet::of(other));
    cx.world.hear(NodeSet::of(one), NodeSet::of(other));
    cx.world.hear(NodeSet::of(other), NodeSet::of(one));
}

/// Missed for good at `missed`; the early warning comes that many heartbeats before (`wsfc:W-HB-04`).
fn await_heartbeats(
    cx: &mut StepContext<'_>,
    (observer, node): (NodeId, NodeId),
    missed: SimTime,
    event: Missed,
) {
    note_thresholds(cx);
    let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
    let late = missed - heartbeat.delay.times(heartbeat.threshold - heartbeat.warning());
    if late > cx.world.now {
        cx.world.queue.schedule(late, Event::HeartbeatsLate(observer, node));
    }
    cx.world.queue.schedule(missed.max(cx.world.now), event(observer, node));
}

/// Changed settings hold at once, also for silences that have begun: they count from the last heartbeat
/// (`wsfc:W-HB-05`).
pub(crate) fn restate(cx: &mut StepContext<'_>, before: &Cluster) {
    for (due, event) in cx.world.queue.find(|_| true) {
        let (observer, node, kind): (_, _, Missed) = match event {
            Event::HeartbeatsMissed(observer, node) => (observer, node, Event::HeartbeatsMissed),
            Event::HeartbeatsMissedOneWay(observer, node) => (observer, node, Event::HeartbeatsMissedOneWay),
            _ => continue,
        };
        let (old, new) =
            (before.heartbeat_between(observer, node), cx.estate.cluster.heartbeat_between(observer, node));
        if old != new {
            let late = Event::HeartbeatsLate(observer, node);
            cx.world.queue.cancel_all(|pending| pending == event || pending == late);
            await_heartbeats(cx, (observer, node), due - old.detection() + new.detection(), kind);
        }
    }
}

/// 40 % of the heartbeats that would make the peer unreachable were missed in a row: a warning, no action.
pub(crate) fn on_heartbeats_late(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId) {
    let Some(partition) = cx.world.partition_of(observer) else { return };
    let parted = !cx.world.links.connect(&cx.estate.cluster, observer, node);
    if partition.view.contains(node)
        && (parted || !partition.nodes.contains(node) || cx.world.missed(node).contains(observer))
    {
        let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
        let reason = Reason::HeartbeatsLate { missed: heartbeat.warning(), threshold: heartbeat.threshold };
        cx.record(Some(observer), RecordKind::HeartbeatsLate { node }, reason);
    }
}

pub(crate) fn on_heartbeats_missed(cx: &mut StepContext<'_>, one: NodeId, other: NodeId) {
    match (cx.world.partition_of(one), cx.world.partition_of(other)) {
        (Some(_), Some(_)) => notice_living(cx, &[(one, other), (other, one)]),
        (Some(_), None) => notice(cx, one, other, missed(cx, one, other)),
        (None, Some(_)) => notice(cx, other, one, missed(cx, other, one)),
        (None, None) => {}
    }
}

/// Observers miss members that still run, unless they have missed or dropped them before.
pub(crate) fn notice_living(cx: &mut StepContext<'_>, pairs: &[(NodeId, NodeId)]) {
    let noticing = pairs.iter().filter(|(observer, node)| expects(cx, *observer, *node));
    let noticing: Vec<_> =
        noticing.map(|&(observer, node)| (observer, node, regroup::component(cx, observer))).collect();
    for &(observer, node, with) in &noticing {
        notice_parting(cx, observer, node, with);
        // It was counted into the regroup of the others while one of them still heard it, and knows of no trouble itself.
        if pairs.len() == 1 && cx.world.missed(node).is_empty() {
            cx.world.queue.cancel_all(|event| event == Event::RegroupSettled(node));
        }
    }
    for (observer, ..) in noticing {
        regroup::begin(cx, observer);
    }
}

fn expects(cx: &StepContext<'_>, observer: NodeId, node: NodeId) -> bool {
    cx.world.partition_of(observer).is_some_and(|partition| partition.view.contains(node))
        && !cx.world.links.frozen.contains(observer)
        && !cx.world.leaving.contains(node)
        && !cx.world.missed(observer).contains(node)
}

/// A member that is silent is missed by the observer, and by everybody who heard both.
pub(super) fn notice(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId, reason: Reason) {
    if !expects(cx, observer, node) {
        return;
    }
    let cluster = &cx.estate.cluster;
    let heard_both = |member: &NodeId| {
        let links = &cx.world.links;
        *member == observer
            || (links.connect(cluster, *member, observer) && links.connect(cluster, *member, node))
    };
    let parted = !cx.world.links.connect(cluster, observer, node);
    let with: NodeSet = regroup::component(cx, observer).iter().filter(heard_both).collect();
    let with = if parted { NodeSet::of(observer) } else { with };
    cx.world.miss(with, node);
    cx.world.queue.cancel_all(
        |event| matches!(event, Event::HeartbeatsMissed(by, of) if of == node && with.contains(by)),
    );
    cx.record(Some(observer), RecordKind::NodeUnreachable { node }, reason);
    regroup::begin(cx, observer);
}

/// A running member misses its peer's heartbeat threshold; the first node that is still connected records it.
fn notice_parting(cx: &mut StepContext<'_>, observer: NodeId, node: NodeId, with: NodeSet) {
    let first = with.iter().all(|member| !cx.world.missed(member).contains(node));
    cx.world.miss(
        if cx.world.nodes[node].cut_off { with.difference(NodeSet::of(node)) } else { NodeSet::of(observer) },
        node,
    );
    if first {
        let reason = missed(cx, observer, node);
        cx.record(Some(observer), RecordKind::NodeUnreachable { node }, reason);
    }
}

fn missed(cx: &StepContext<'_>, observer: NodeId, node: NodeId) -> Reason {
    let heartbeat = cx.estate.cluster.heartbeat_between(observer, node);
    Reason::HeartbeatsMissed { delay: heartbeat.delay, threshold: heartbeat.threshold }
}

/// The working members that hear a node at this moment.
pub(super) fn hearing(cx: &StepContext<'_>, node: NodeId) -> NodeSet {
    let Some(partition) = cx.world.partition_of(node) else { return NodeSet::EMPTY };
    let mut others = partition.nodes;
    others.remove(node);
    cx.world.links.reached(&cx.estate.cluster, node, others)
}

/// A node that joins starts with fresh heartbeats; it detects an already silent member as the others do.
pub(super) fn listen(cx: &mut StepContext<'_>, node: NodeId, partition: Partition) {
    forget_silences_of(cx, NodeSet::of(node), partition.nodes);
    cx.world.missed.take(node);
    cx.world.hear(partition.nodes, NodeSet::of(node));
    let silent = partition.view.difference(partition.nodes).difference(cx.world.leaving);
    for member in silent.iter() {
        note_thresholds(cx);
        let wait = cx.estate.cluster.heartbeat_between(node, member).detection();
        cx.after(wait, Event::HeartbeatsMissed(node, member));
    }
}

/// Some nodes and others hear each other: nobody waits for those heartbeats any longer.
pub(super) fn forget_silences_of(cx: &mut StepContext<'_>, some: NodeSet, others: NodeSet) {
    cx.world.queue.cancel_all(|event| match event {
        Event::HeartbeatsMissed(a, b) | Event::HeartbeatsMissedOneWay(a, b) | Event::HeartbeatsLate(a, b) => {
            some.contains(a) && others.contains(b) || some.contains(b) && others.contains(a)
        }
        _ => false,
    });
}
