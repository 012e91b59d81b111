//! The one transition function.

use crate::engine::context::{News, StepContext};
use crate::engine::groups;
use crate::engine::groups::{drain, failback, failover, group_sets, moves, start_order};
use crate::engine::membership::{
    arbitration, cluster_service, forced, forming, hangs, heartbeats, isolation, joining, network, nodes,
    quarantine, regroup, votes, witness,
};
use crate::engine::operator::{orders, script, settings};
use crate::engine::resources::replicas::sessions;
use crate::engine::resources::{
    checkpoints, health, lease, monitors, offline, online, packages, pending, restart, services,
};
pub use crate::history::record::Step;
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::world::World;
use crate::world::choices::Choices;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Simulates the next due event. `None` when nothing is due up to the horizon.
pub fn step(scenario: &Scenario, world: &mut World, choices: &mut impl Choices) -> Option<Step> {
    let mut told = Step::default();
    step_into(scenario, world, choices, &mut told).then_some(told)
}

/// The same for drivers that simulate many: the records replace those of the previous step. Whether anything was due.
pub fn step_into(
    scenario: &Scenario,
    world: &mut World,
    choices: &mut impl Choices,
    told: &mut Step,
) -> bool {
    if world.queue.next_due().is_none_or(|due| due > scenario.horizon) {
        return false;
    }
    let (now, event) = world.queue.pop().expect("an event is due");
    world.now = now;
    play(scenario, world, choices, told, event);
    true
}

/// Simulates a line of the script at a moment, as if it were due then: after the health checks of that moment, which
/// must have been simulated, and before everything else of it.
pub fn play_line_at(
    scenario: &Scenario,
    world: &mut World,
    (line, at): (u16, SimTime),
    choices: &mut impl Choices,
    told: &mut Step,
) {
    world.now = at;
    play(scenario, world, choices, told, Event::ScriptStepDue(line));
}

/// The same as [`play_line_at`].
#[deprecated(note = "renamed: `play_line_at`")]
pub fn strike(
    scenario: &Scenario,
    world: &mut World,
    line_and_moment: (u16, SimTime),
    choices: &mut impl Choices,
    told: &mut Step,
) {
    play_line_at(scenario, world, line_and_moment, choices, told);
}

fn play(scenario: &Scenario, world: &mut World, choices: &mut impl Choices, told: &mut Step, event: Event) {
    told.clear();
    let mut cx = StepContext::new(scenario, world, choices, told);
    handle(&mut cx, event);
    conclude(&mut cx);
}

/// Everything that follows at the same moment from what was just done.
pub(crate) fn conclude(cx: &mut StepContext<'_>) {
    hear(cx);
    if witness::follow_share_host(cx) {
        hear(cx);
    }
    forced::check_unaware(cx);
    regroup::keep_going(cx);
    hear(cx);
    cx.note_settled();
    forming::observe_core_group(cx);
    while groups::follow_up(cx) || witness::follow_share_host(cx) {
        hear(cx);
    }
    hear(cx);
    // Replicas must see what the last news has changed, too.
    while !cx.world.replication.is_empty() && (groups::follow_up(cx) || cx.has_news()) {
        hear(cx);
    }
    cx.note_settled();
}

/// Higher layers act on the news from lower ones.
#[inline]
fn hear(cx: &mut StepContext<'_>) {
    while let Some(news) = cx.next_news() {
        deliver(cx, news);
    }
}

/// Apart from [`hear`], because most steps have no news.
#[inline(never)]
fn deliver(cx: &mut StepContext<'_>, news: News) {
    match news {
        News::GroupDown(group) => moves::on_group_down(cx, group),
        // The same failure may have stopped the cluster, which forgets it.
        News::RestartsUsedUp(resource)
            if !cx.world.resources[resource].parked && cx.world.view.is_empty() => {}
        News::RestartsUsedUp(resource) => failover::fail_over(cx, resource),
        News::WitnessChanged => votes::recount(cx, Reason::WitnessChanged),
        News::PeersFellSilent => heartbeats::await_the_silent(cx),
        News::WitnessFailed => votes::on_witness_failed(cx),
        News::SettingsRestored(before) => settings::on_changed(cx, cx.scenario.in_force(before)),
        News::NodeEmpty(node) => nodes::leave(cx, node),
    }
}

fn handle(cx: &mut StepContext<'_>, event: Event) {
    match event {
        Event::ScenarioStarted => {
            votes::on_scenario_started(cx);
            failback::on_scenario_started(cx);
        }
        Event::ScriptStepDue(line) => script::on_script_step_due(cx, line),
        Event::HeartbeatsMissed(observer, node) => heartbeats::on_heartbeats_missed(cx, observer, node),
        Event::HeartbeatsLate(observer, node) => heartbeats::on_heartbeats_late(cx, observer, node),
        Event::RegroupSettled(leader) => regroup::on_regroup_settled(cx, leader),
        Event::WitnessArbitrated(leader) => arbitration::on_witness_arbitrated(cx, leader),
        Event::NetworkNoticed(network) => network::on_network_noticed(cx, network),
        Event::ClusterServiceHangSeen(node) => hangs::on_hang_seen(cx, node),
        Event::RepliesTimedOut(node) => hangs::on_replies_timed_out(cx, node),
        Event::ResiliencyPeriodEnded(group) => isolation::on_resiliency_period_ended(cx, group),
        Event::QuarantineEnded(node) => quarantine::on_quarantine_ended(cx, node),
        Event::NodeLeft(node) => regroup::on_node_left(cx, node),
        Event::ShutdownTimeoutExpired(node) => drain::on_shutdown_timeout_expired(cx, node),
        Event::NodeBooted(node) => nodes::on_node_booted(cx, node),
        Event::JoinSettled(node) => joining::on_join_settled(cx, node),
        Event::WitnessRetryDue => witness::on_witness_retry_due(cx),
        Event::HelpArrived(group) => orders::on_help_arrived(cx, group),
        Event::GroupArrived(group) => moves::on_group_arrived(cx, group),
        Event::GroupWaitOver(group) => start_order::on_group_wait_over(cx, group),
        Event::GroupSetReady(set) => group_sets::on_group_set_ready(cx, set),
        Event::FailbackWindowOpened(group) => failback::on_window_opened(cx, group),
        Event::OnlineCompleted(resource) => online::on_online_completed(cx, resource),
        Event::OfflineCompleted(resource) => offline::on_offline_completed(cx, resource),
        Event::PendingExpired(resource) => pending::on_pending_expired(cx, resource),
        Event::CallDeadlocked(resource) => monitors::on_call_deadlocked(cx, resource),
        Event::HealthCheckDue(resource) => health::on_health_check_due(cx, resource),
        Event::RestartDue(resource) => restart::on_restart_due(cx, resource),
        Event::RetryDue(resource) => restart::on_retry_due(cx, resource),
        Event::ServiceRecoveryDue(service) => services::on_service_recovery_due(cx, service),
        Event::CheckpointSaveDue(checkpoint) => checkpoints::on_checkpoint_save_due(cx, checkpoint),
        Event::HeartbeatsMissedOneWay(observer, node) => heartbeats::notice_living(cx, &[(observer, node)]),
        Event::ClusterServiceRestartDue(node) => cluster_service::on_restart_due(cx, node),
        Event::VotesDue => votes::recount(cx, Reason::WitnessChanged),
        Event::LeaseExpired(resource) => lease::on_lease_expired(cx, resource),
        Event::TerminateEnded(resource) => lease::on_terminate_ended(cx, resource),
        Event::InterruptionEnded(line) => script::on_interruption_ended(cx, line),
        Event::SessionTimedOut(replica) => sessions::on_session_timed_out(cx, replica),
        Event::CaughtUp(replica) => sessions::on_caught_up(cx, replica),
        Event::PackageFinished(number) => packages::on_package_finished(cx, number),
    }
}
