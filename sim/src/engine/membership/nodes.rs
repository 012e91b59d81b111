//! Starts and stops nodes: their power, operating system and Cluster service (`wsfc:W-NODE-03` to
//! `W-NODE-08`).

use super::{cluster_service, freeze};
use super::{forced, hangs, heartbeats, isolation, quarantine, votes};
use crate::decisions::quorum;
use crate::engine::context::LayerNotification;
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
use crate::world::{CleanStopKind, ClusterService, Machine};

/// Cuts a machine's power, without any notice to the other nodes.
pub(crate) fn power_off_node(cx: &mut StepContext<'_>, node: NodeId) {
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
pub(super) fn bugcheck_and_reboot(cx: &mut StepContext<'_>, node: NodeId) {
    let heard_by = heartbeats::connected_peers(cx, node);
    stop_machine(cx, node, Machine::Booting);
    schedule_boot(cx, node);
    heartbeats::on_node_silent(cx, node, heard_by);
}

/// Ends everything that runs on a machine. Its resources keep their reported state until the other nodes
/// detect the loss.
fn stop_machine(cx: &mut StepContext<'_>, node: NodeId, machine: Machine) {
    cx.world.nodes[node].machine = machine;
    cx.world.set_cluster_service(node, ClusterService::Stopped);
    cx.world.missed.take(node);
    hangs::end_cluster_service_hang(cx, node);
    cx.world.remove_from_other_partitions(node);
    isolation::on_machine_stopped(cx, node);
    let ends_with_it = |event| matches!(event, Event::NodeBooted(of) | Event::JoinSettled(of) | Event::ClusterServiceRestartDue(of) | Event::ShutdownTimeoutExpired(of) if of == node);
    cx.world.queue.cancel_all(ends_with_it);
    cancel_timers_on(cx, node);
    for service in cx.estate.services_on(node) {
        services::end_service_process(cx, service, Reason::MachineStopped);
    }
}

/// Cancels the timers of all resources that a node owns.
pub(super) fn cancel_timers_on(cx: &mut StepContext<'_>, node: NodeId) {
    let timed = cx.world.queue.events().filter_map(Event::timed_resource);
    let of_the_node = |resource: &ResourceId| cx.world.owner_of(cx.estate, *resource) == node;
    for resource in timed.filter(of_the_node).collect::<Vec<_>>() {
        cx.cancel_resource_timer(resource);
    }
}

/// Stops a node cleanly. Its roles are drained if the Windows release does that, and it hands over its quorum
/// vote, so the other nodes need no heartbeat timeout (`wsfc:W-NODE-07`, `W-NODE-08`, `W-Q-08`).
pub(crate) fn stop_node_cleanly(cx: &mut StepContext<'_>, node: NodeId, how: StopKind) {
    let refuse = |cx: &mut StepContext<'_>, reason| {
        let verb = if how == StopKind::Reboot { Verb::NodeReboot } else { Verb::NodeStop };
        cx.record(Some(node), RecordKind::Refused { verb, object: Object::Node(node) }, reason);
    };
    match cx.world.nodes[node].cluster {
        ClusterService::Member => {}
        _ if cx.world.nodes[node].machine != Machine::On => return refuse(cx, Reason::MachineIsOff),
        ClusterService::Stopping(_) => return refuse(cx, Reason::AlreadyStopping),
        _ if how == StopKind::ClusterService => return refuse(cx, Reason::NotAMember),
        _ => return shut_down_or_reboot(cx, node, how.into()),
    }
    if how == StopKind::ClusterService && stopping_would_lose_quorum(cx, node) {
        return refuse(cx, Reason::WouldLoseQuorum);
    }
    cx.world.set_cluster_service(node, ClusterService::Stopping(how.into()));
    cx.schedule_after(cx.estate.cluster.shutdown_timeout, Event::ShutdownTimeoutExpired(node));
    drain::evacuate_stopping_node(cx, node);
}

fn stopping_would_lose_quorum(cx: &mut StepContext<'_>, node: NodeId) -> bool {
    let stays = |other: &NodeId| *other != node && cx.world.nodes[*other].cluster == ClusterService::Member;
    let remaining: NodeSet = cx.world.working_members().iter().filter(stays).collect();
    if remaining.is_empty() {
        return true;
    }
    let handed_over = quorum::assign_votes(cx.estate, cx.world, remaining);
    if let Some(assumption) = handed_over.knob {
        cx.note_assumption(assumption);
    }
    let held = match handed_over.tie_breakers.is_empty() {
        true => handed_over.votes.held_by(remaining, quorum::witness_usable(cx.estate, cx.world)),
        false => remaining.len() - 1,
    };
    let needed = match handed_over.tie_breakers.is_empty() {
        true => handed_over.votes.needed(),
        false => (handed_over.votes.total() - 1) / 2 + 1,
    };
    held < needed
}

/// Completes the clean stop of a node that has no running resources left.
pub(crate) fn finish_clean_stop(cx: &mut StepContext<'_>, node: NodeId) {
    let ClusterService::Stopping(how) = cx.world.nodes[node].cluster else { return };
    let notified = heartbeats::connected_peers(cx, node);
    cancel_timers_on(cx, node);
    cx.record(Some(node), RecordKind::ClusterServiceStopped { node }, Reason::NodeShutsDown);
    drain::abort_drain(cx, node);
    cx.world.set_cluster_service(node, ClusterService::Stopped);
    cx.world.queue.cancel_all(|event| event == Event::ShutdownTimeoutExpired(node));
    let is_outside_cluster = !cx.world.view.contains(node);
    cx.world.remove_from_other_partitions(node);
    let mut remaining = cx.world.view.difference(cx.world.leaving);
    remaining.remove(node);
    if how == CleanStopKind::ClusterService {
        services::end_clustered_services(cx, node, Reason::NodeShutsDown);
    } else {
        shut_down_or_reboot(cx, node, how);
    }
    if is_outside_cluster {
        return;
    }
    // A node that was started with forced quorum as a second cluster may still be in the first one's
    // membership.
    let is_second_cluster =
        |other| cx.world.others.iter().any(|side| side.is_second_cluster() && side.nodes.contains(other));
    if remaining.intersection(cx.world.alive()).iter().all(is_second_cluster) {
        return votes::mark_cluster_down(cx);
    }
    cx.world.missed.take(node);
    if !cx.world.links.is_intact() {
        cx.notify_upper_layers(LayerNotification::HeartbeatsStopped);
    }
    if notified.is_empty() {
        return; // No member gets its notice, so the others detect it like a crash.
    }
    cx.world.leaving.insert(node);
    if cx.estate.cluster.dynamic_quorum {
        votes::reassign_votes(cx, remaining, Reason::MembershipChanged);
    }
    let latency = cx.assumed_duration(Assumption::CleanLeaveLatencyMs);
    cx.schedule_after(latency, Event::NodeLeft(node));
}

fn shut_down_or_reboot(cx: &mut StepContext<'_>, node: NodeId, how: CleanStopKind) {
    let machine = if how == CleanStopKind::Reboot { Machine::Booting } else { Machine::Off };
    stop_machine(cx, node, machine);
    if how == CleanStopKind::Reboot {
        schedule_boot(cx, node);
    }
}

/// Starts a node: powers it on if needed, then starts its Cluster service.
pub(crate) fn start_node(cx: &mut StepContext<'_>, node: NodeId, how: StartKind) {
    if how == StartKind::ClearQuarantine {
        quarantine::clear_quarantine(cx, node, Reason::ClearedByOperator);
    }
    let machine = cx.world.nodes[node].machine;
    match cx.world.nodes[node].cluster {
        _ if machine == Machine::Off => {
            cx.world.nodes[node].machine = Machine::Booting;
            cx.world.nodes[node].start = how;
            schedule_boot(cx, node);
        }
        ClusterService::Stopped if machine == Machine::On => {
            cx.world.nodes[node].start = how;
            cluster_service::start_cluster_service(cx, node);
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

fn schedule_boot(cx: &mut StepContext<'_>, node: NodeId) {
    let time = cx.draw_duration(ChoicePoint::NodeBoot, cx.estate.cluster.node_boot);
    cx.schedule_after(time, Event::NodeBooted(node));
}

pub(crate) fn on_node_booted(cx: &mut StepContext<'_>, node: NodeId) {
    cx.world.nodes[node].machine = Machine::On;
    freeze::unfreeze_machine(cx, node);
    services::start_automatic_services(cx, node);
    cluster_service::start_at_boot(cx, node);
}
