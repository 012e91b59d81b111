//! Starts and stops nodes: their power, operating system and Cluster service (`wsfc:W-NODE-03` to
//! `W-NODE-08`).

use super::{cluster_service, freeze};
use super::{forced, hangs, heartbeats, isolation, quarantine, votes};
use crate::decisions::quorum;
use crate::engine::context::Notification;
use crate::engine::context::StepContext;
use crate::engine::groups::drain;
use crate::engine::resources::services;
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::model::scenario::{StartKind, StopKind};
use crate::model::verb::Verb;
use crate::world::choices::ChoicePoint;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, Machine, StopClass};

/// Cuts a machine's power, without any notice to the other nodes.
pub(crate) fn power_off(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.nodes[node].machine == Machine::Off {
        let what = RecordKind::Refused { verb: Verb::NodePowerOff, object: Object::Node(node) };
        return cx.record(Some(node), what, Reason::AlreadyInThatState);
    }
    let was_alive = cx.world.is_alive(node);
    let heard_by = heartbeats::connected_peers(cx, node);
    stop_machine(cx, node, Machine::Off);
    if was_alive {
        heartbeats::on_node_silent(cx, node, heard_by);
    }
}

/// Stops a machine with a bugcheck and reboots it (`wsfc:W-NODE-12`).
pub(super) fn bugcheck(cx: &mut StepContext<'_>, node: NodeId) {
    let heard_by = heartbeats::connected_peers(cx, node);
    stop_machine(cx, node, Machine::Booting);
    boot(cx, node);
    heartbeats::on_node_silent(cx, node, heard_by);
}

/// Ends everything that runs on a machine. Its resources keep their reported state until the other nodes
/// detect the loss.
fn stop_machine(cx: &mut StepContext<'_>, node: NodeId, machine: Machine) {
    cx.world.nodes[node].machine = machine;
    cx.world.set_cluster_service(node, ClusterService::Stopped);
    cx.world.missed.take(node);
    hangs::end_hang(cx, node);
    cx.world.leave_others(node);
    isolation::machine_stopped(cx, node);
    let ends_with_it = |event| matches!(event, Event::NodeBooted(of) | Event::JoinSettled(of) | Event::ClusterServiceRestartDue(of) | Event::ShutdownTimeoutExpired(of) if of == node);
    cx.world.queue.cancel_all(ends_with_it);
    cancel_timers_on(cx, node);
    for service in cx.estate.services_on(node) {
        services::end(cx, service, Reason::MachineStopped);
    }
}

/// Cancels the timers of all resources that a node owns.
pub(super) fn cancel_timers_on(cx: &mut StepContext<'_>, node: NodeId) {
    let timed = cx.world.queue.events().filter_map(Event::timed_resource);
    let of_the_node = |resource: &ResourceId| cx.world.owner_of(cx.estate, *resource) == node;
    for resource in timed.filter(of_the_node).collect::<Vec<_>>() {
        cx.cancel_timer(resource);
    }
}

/// Stops a node cleanly. It is drained if the release does that, and hands over its vote, so the others need
/// no heartbeat timeout (`wsfc:W-NODE-07`, `W-NODE-08`, `W-Q-08`).
pub(crate) fn stop(cx: &mut StepContext<'_>, node: NodeId, how: StopKind) {
    let refuse = |cx: &mut StepContext<'_>, reason| {
        let verb = if how == StopKind::Reboot { Verb::NodeReboot } else { Verb::NodeStop };
        cx.record(Some(node), RecordKind::Refused { verb, object: Object::Node(node) }, reason);
    };
    match cx.world.nodes[node].cluster {
        ClusterService::Member => {}
        _ if cx.world.nodes[node].machine != Machine::On => return refuse(cx, Reason::MachineIsOff),
        ClusterService::Stopping(_) => return refuse(cx, Reason::AlreadyStopping),
        _ if how == StopKind::ClusterService => return refuse(cx, Reason::NotAMember),
        _ => return power_down(cx, node, how.into()),
    }
    if how == StopKind::ClusterService && stopping_would_lose_quorum(cx, node) {
        return refuse(cx, Reason::WouldLoseQuorum);
    }
    cx.world.set_cluster_service(node, ClusterService::Stopping(how.into()));
    cx.after(cx.estate.cluster.shutdown_timeout, Event::ShutdownTimeoutExpired(node));
    drain::evacuate(cx, node);
}

fn stopping_would_lose_quorum(cx: &mut StepContext<'_>, node: NodeId) -> bool {
    let stays = |other: &NodeId| *other != node && cx.world.nodes[*other].cluster == ClusterService::Member;
    let rest: NodeSet = cx.world.working_members().iter().filter(stays).collect();
    if rest.is_empty() {
        return true;
    }
    let handed_over = quorum::weigh(cx.estate, cx.world, rest);
    if let Some(assumption) = handed_over.knob {
        cx.assume(assumption);
    }
    let held = match handed_over.tie_breakers.is_empty() {
        true => handed_over.votes.held_by(rest, quorum::witness_usable(cx.estate, cx.world)),
        false => rest.len() - 1,
    };
    let needed = match handed_over.tie_breakers.is_empty() {
        true => handed_over.votes.needed(),
        false => (handed_over.votes.total() - 1) / 2 + 1,
    };
    held < needed
}

/// Completes the clean stop of a node that has no running resources left.
pub(crate) fn leave(cx: &mut StepContext<'_>, node: NodeId) {
    let ClusterService::Stopping(how) = cx.world.nodes[node].cluster else { return };
    let notified = heartbeats::connected_peers(cx, node);
    cancel_timers_on(cx, node);
    cx.record(Some(node), RecordKind::ClusterServiceStopped { node }, Reason::NodeShutsDown);
    drain::abort(cx, node);
    cx.world.set_cluster_service(node, ClusterService::Stopped);
    cx.world.queue.cancel_all(|event| event == Event::ShutdownTimeoutExpired(node));
    let beside = !cx.world.view.contains(node);
    cx.world.leave_others(node);
    let mut rest = cx.world.view.difference(cx.world.leaving);
    rest.remove(node);
    if how == StopClass::ClusterService {
        services::end_clustered(cx, node, Reason::NodeShutsDown);
    } else {
        power_down(cx, node, how);
    }
    if beside {
        return;
    }
    // A node that was started with forced quorum as a second cluster may still be in the first one's
    // membership.
    let is_second_cluster =
        |other| cx.world.others.iter().any(|side| side.is_second_cluster() && side.nodes.contains(other));
    if rest.intersection(cx.world.alive()).iter().all(is_second_cluster) {
        return votes::cluster_went_down(cx);
    }
    cx.world.missed.take(node);
    if !cx.world.links.is_intact() {
        cx.report(Notification::PeersFellSilent);
    }
    if notified.is_empty() {
        return; // No member gets its notice, so the others detect it like a crash.
    }
    cx.world.leaving.insert(node);
    if cx.estate.cluster.dynamic_quorum {
        votes::assign(cx, rest, Reason::MembershipChanged);
    }
    let latency = cx.assumed_time(Assumption::CleanLeaveLatencyMs);
    cx.after(latency, Event::NodeLeft(node));
}

fn power_down(cx: &mut StepContext<'_>, node: NodeId, how: StopClass) {
    let machine = if how == StopClass::Reboot { Machine::Booting } else { Machine::Off };
    stop_machine(cx, node, machine);
    if how == StopClass::Reboot {
        boot(cx, node);
    }
}

/// Starts a node: powers it on if needed, then starts its Cluster service.
pub(crate) fn start(cx: &mut StepContext<'_>, node: NodeId, how: StartKind) {
    if how == StartKind::ClearQuarantine {
        quarantine::clear(cx, node, Reason::ClearedByOperator);
    }
    let machine = cx.world.nodes[node].machine;
    match cx.world.nodes[node].cluster {
        _ if machine == Machine::Off => {
            cx.world.nodes[node].machine = Machine::Booting;
            cx.world.nodes[node].start = how;
            boot(cx, node);
        }
        ClusterService::Stopped if machine == Machine::On => {
            cx.world.nodes[node].start = how;
            cluster_service::start(cx, node);
        }
        ClusterService::Waiting | ClusterService::Joining if how == StartKind::ForceQuorum => {
            forced::start_with_forced_quorum(cx, node);
        }
        _ => {
            let what = RecordKind::Refused { verb: Verb::NodeStart, object: Object::Node(node) };
            cx.record(Some(node), what, Reason::AlreadyInThatState);
        }
    }
}

fn boot(cx: &mut StepContext<'_>, node: NodeId) {
    let time = cx.timing(ChoicePoint::NodeBoot, cx.estate.cluster.node_boot);
    cx.after(time, Event::NodeBooted(node));
}

pub(crate) fn on_node_booted(cx: &mut StepContext<'_>, node: NodeId) {
    cx.world.nodes[node].machine = Machine::On;
    freeze::thaw(cx, node);
    services::start_automatic(cx, node);
    cluster_service::start_at_boot(cx, node);
}
