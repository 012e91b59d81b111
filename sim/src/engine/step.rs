//! The transition function of the simulation, which applies the next scheduled event to the state.

use crate::engine::context::{LayerNotification, StepContext};
use crate::engine::groups;
use crate::engine::groups::{drain, failback, failover, group_sets, moves, start_order};
use crate::engine::membership::{
    arbitration, cluster_service, forced, forming, hangs, heartbeats, isolation, joining, network, nodes,
    quarantine, regroup, votes, witness,
};
use crate::engine::operator::{orders, script, settings};
use crate::engine::resources::replicas::sessions;
use crate::engine::resources::{
    checkpoints, health, lease, loops, monitors, offline, online, packages, pending, restart, services,
    shared_volumes,
};
pub use crate::history::record::StepOutput;
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::world::World;
use crate::world::choices::Choices;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Simulates the next scheduled event. Returns `None` if there is none before the scenario's time limit.
pub fn step(scenario: &Scenario, world: &mut World, choices: &mut impl Choices) -> Option<StepOutput> {
    let mut output = StepOutput::default();
    step_into(scenario, world, choices, &mut output).then_some(output)
}

/// Simulates the next scheduled event like [`step`], but overwrites a reusable [`StepOutput`] instead of
/// allocating one. Returns whether there was an event.
pub fn step_into(
    scenario: &Scenario,
    world: &mut World,
    choices: &mut impl Choices,
    output: &mut StepOutput,
) -> bool {
    if world.queue.next_due().is_none_or(|due| due > scenario.horizon) {
        return false;
    }
    let (now, event) = world.queue.pop().expect("an event is due");
    world.now = now;
    simulate_event(scenario, world, choices, output, event);
    true
}

/// Simulates one step of a scenario's script at a given time, as if it were scheduled then. Of the events
/// that are due at that time, the caller must have simulated the health checks, and no others.
pub fn simulate_script_step_at(
    scenario: &Scenario,
    world: &mut World,
    (line, at): (u16, SimTime),
    choices: &mut impl Choices,
    output: &mut StepOutput,
) {
    world.now = at;
    simulate_event(scenario, world, choices, output, Event::ScriptStepDue(line));
}

fn simulate_event(
    scenario: &Scenario,
    world: &mut World,
    choices: &mut impl Choices,
    output: &mut StepOutput,
    event: Event,
) {
    output.clear();
    let mut cx = StepContext::new(scenario, world, choices, output);
    if matches!(event, Event::ScriptStepDue(_) | Event::InterruptionEnded(_) | Event::QuarantineEnded(_)) {
        loops::resume(&mut cx);
    }
    match event {
        // The caller may have used `output` for another scenario before.
        Event::ScenarioStarted => cx.idle_groups().wake_all(),
        Event::ScriptStepDue(line) => {
            cx.idle_groups().before_script_step(line, &scenario.script[usize::from(line)].action);
        }
        _ => {}
    }
    dispatch_event(&mut cx, event);
    apply_immediate_consequences(&mut cx);
}

/// Applies all immediate consequences of the event that was just handled.
pub(crate) fn apply_immediate_consequences(cx: &mut StepContext<'_>) {
    deliver_notifications(cx);
    if witness::update_witness_from_share_host(cx) {
        deliver_notifications(cx);
    }
    forced::stop_cluster_rivaling_forced_quorum(cx);
    regroup::start_missing_regroups(cx);
    shared_volumes::fail_instances_without_volume(cx);
    deliver_notifications(cx);
    cx.record_settled_groups();
    forming::finish_forming_if_core_group_settled(cx);
    while groups::continue_pending_group_actions(cx) || witness::update_witness_from_share_host(cx) {
        deliver_notifications(cx);
    }
    cx.idle_groups().is_current = !cx.has_notifications();
    deliver_notifications(cx);
    // Replicas must also see the changes caused by the last notifications.
    while !cx.world.replication.is_empty()
        && (groups::continue_pending_group_actions(cx) || cx.has_notifications())
    {
        deliver_notifications(cx);
    }
    cx.record_settled_groups();
}

/// Delivers all queued notifications to the higher layers of the engine.
#[inline]
fn deliver_notifications(cx: &mut StepContext<'_>) {
    while let Some(notification) = cx.next_notification() {
        deliver_notification(cx, notification);
    }
}

/// Delivers one notification to its handler. It is never inlined, because most steps have none.
#[inline(never)]
fn deliver_notification(cx: &mut StepContext<'_>, notification: LayerNotification) {
    match notification {
        LayerNotification::GroupWentOffline(group) => moves::on_group_down(cx, group),
        // The same failure may have stopped the cluster, which then does not fail over.
        LayerNotification::RestartThresholdReached(resource)
            if !cx.world.resources[resource].parked && cx.world.view.is_empty() => {}
        LayerNotification::RestartThresholdReached(resource) => failover::fail_over_group(cx, resource),
        LayerNotification::WitnessUsabilityChanged => votes::recount_votes(cx, Reason::WitnessChanged),
        LayerNotification::HeartbeatsStopped => heartbeats::start_heartbeat_timeouts(cx),
        LayerNotification::WitnessFailed => votes::on_witness_failed(cx),
        LayerNotification::OlderSettingsRestored(before) => {
            settings::on_settings_changed(cx, cx.scenario.estate_version(before));
        }
        LayerNotification::StoppingNodeDrained(node) => nodes::finish_clean_stop(cx, node),
    }
}

fn dispatch_event(cx: &mut StepContext<'_>, event: Event) {
    match event {
        Event::ScenarioStarted => {
            votes::on_scenario_started(cx);
            failback::on_scenario_started(cx);
            network::cut_failed_adapters(cx);
        }
        Event::ScriptStepDue(line) => script::on_script_step_due(cx, line),
        Event::HeartbeatsMissed(observer, node) => heartbeats::on_heartbeats_missed(cx, observer, node),
        Event::HeartbeatsLate(observer, node) => heartbeats::on_heartbeats_late(cx, observer, node),
        Event::RegroupSettled(leader) => regroup::on_regroup_timer_expired(cx, leader),
        Event::WitnessArbitrated(leader) => arbitration::on_witness_arbitrated(cx, leader),
        Event::NetworkNoticed(network) => network::on_network_change_detected(cx, network),
        Event::ClusterServiceHangSeen(node) => hangs::on_hang_detected(cx, node),
        Event::RepliesTimedOut(node) => hangs::on_request_reply_timeout(cx, node),
        Event::ResiliencyPeriodEnded(group) => isolation::on_resiliency_period_ended(cx, group),
        Event::QuarantineEnded(node) => quarantine::on_quarantine_ended(cx, node),
        Event::NodeLeft(node) => regroup::on_node_left(cx, node),
        Event::ShutdownTimeoutExpired(node) => drain::on_shutdown_timeout_expired(cx, node),
        Event::NodeBooted(node) => nodes::on_node_booted(cx, node),
        Event::JoinSettled(node) => joining::on_join_attempt_ended(cx, node),
        Event::WitnessRetryDue => witness::on_witness_retry_due(cx),
        Event::HelpArrived(group) => orders::on_manual_recovery_due(cx, group),
        Event::GroupArrived(group) => moves::on_group_reached_new_owner(cx, group),
        Event::GroupWaitOver(group) => start_order::on_start_wait_expired(cx, group),
        Event::GroupSetReady(set) => group_sets::on_group_set_ready(cx, set),
        Event::FailbackWindowOpened(group) => failback::on_failback_window_opened(cx, group),
        Event::OnlineCompleted(resource) => online::on_online_completed(cx, resource),
        Event::OfflineCompleted(resource) => offline::on_offline_completed(cx, resource),
        Event::PendingExpired(resource) => pending::on_pending_timeout_expired(cx, resource),
        Event::CallDeadlocked(resource) => monitors::on_call_deadlocked(cx, resource),
        Event::HealthCheckDue(resource) => health::on_health_check_due(cx, resource),
        Event::RestartDue(resource) => restart::on_resource_restart_due(cx, resource),
        Event::RetryDue(resource) => restart::on_failed_resource_retry_due(cx, resource),
        Event::ServiceRecoveryDue(service) => services::on_service_recovery_due(cx, service),
        Event::CheckpointSaveDue(checkpoint) => checkpoints::on_checkpoint_save_due(cx, checkpoint),
        Event::HeartbeatsMissedOneWay(observer, node) => {
            heartbeats::mark_silent_peers_unreachable(cx, &[(observer, node)]);
        }
        Event::ClusterServiceRestartDue(node) => cluster_service::on_cluster_service_restart_due(cx, node),
        Event::VotesDue => votes::recount_votes(cx, Reason::WitnessChanged),
        Event::LeaseExpired(resource) => lease::on_lease_expired(cx, resource),
        Event::TerminateEnded(resource) => lease::on_terminate_call_completed(cx, resource),
        Event::InterruptionEnded(line) => script::on_temporary_fault_ended(cx, line),
        Event::ReplicaSessionTimedOut(replica) => sessions::on_session_timed_out(cx, replica),
        Event::ReplicaCaughtUp(replica) => sessions::on_replica_caught_up(cx, replica),
        Event::PackageFinished(number) => packages::on_package_finished(cx, number),
    }
}
