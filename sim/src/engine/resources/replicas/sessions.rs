//! Data movement from the primary to each secondary, and whether each secondary is therefore ready for a
//! failover (`ag:AG-05` to `AG-09`).

use super::{availability_group_view, group_of_replica};
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::ids::{NodeId, ReplicaId};
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::replicas::ReplicaSessionState;

/// Starts and ends the data movement sessions between a primary replica and its secondaries. Without an
/// active primary nothing is committed, so failover readiness stays as it is (`ag:AG-06`).
/// Returns whether a change of readiness waits for quorum.
pub(super) fn update_sessions(cx: &mut StepContext<'_>, group: &AvailabilityGroup) -> bool {
    let mut waits_for_quorum = false;
    let (primary, owner) =
        (availability_group_view(cx, group).primary(), availability_group_view(cx, group).owner_node());
    let is_active = availability_group_view(cx, group).has_active_primary() && !cx.world.nodes[owner].cut_off;
    for replica in group.replicas.iter().copied() {
        // Even a write of the same value makes `IdleGroups` compare the group again.
        let was_stopped = cx.world.replica(replica).stopped_since_last_session;
        if !was_stopped && !availability_group_view(cx, group).is_instance_running(replica) {
            cx.world.replica_mut(replica).stopped_since_last_session = true;
        }
        match (replica == primary, is_active) {
            (true, true) if was_stopped => cx.world.replica_mut(replica).stopped_since_last_session = false,
            (true, _) => {}
            (false, true) => {
                update_session(cx, group, replica);
                waits_for_quorum |= update_failover_readiness(cx, group, replica);
            }
            // No commit was confirmed without a replica that is still ready, so it has missed nothing.
            (false, false) if cx.world.replica(replica).is_failover_ready => connect_session(cx, replica),
            (false, false) if cx.world.replica(replica).session == ReplicaSessionState::Connected => {}
            (false, false) => disconnect_session(cx, replica),
        }
    }
    let blocks = availability_group_view(cx, group).blocks_commits();
    if blocks != cx.world.resources[group.resource].faults.is_commit_blocked {
        cx.world.resources[group.resource].faults.is_commit_blocked = blocks;
        if is_active {
            let required = group.required_synchronized_secondaries;
            let what = RecordKind::CommitsBlocked { resource: group.resource, blocked: blocks };
            cx.record(Some(owner), what, Reason::RequiredSecondaries { required });
        }
    }
    waits_for_quorum
}

fn update_session(cx: &mut StepContext<'_>, group: &AvailabilityGroup, replica: ReplicaId) {
    let state = *cx.world.replica(replica);
    match (state.session, availability_group_view(cx, group).reaches_primary(replica)) {
        _ if state.is_suspended => {}
        (_, true) if state.stopped_since_last_session => begin_catch_up(cx, replica),
        (ReplicaSessionState::Disconnected, true) => begin_catch_up(cx, replica),
        (ReplicaSessionState::Unresponsive, true) => connect_session(cx, replica),
        (ReplicaSessionState::Connected, false) => {
            cx.world.replica_mut(replica).session = ReplicaSessionState::Unresponsive;
            cx.schedule_after(
                cx.estate.replicas[replica].session_timeout,
                Event::ReplicaSessionTimedOut(replica),
            );
        }
        (ReplicaSessionState::CatchingUp, false) => disconnect_session(cx, replica),
        (ReplicaSessionState::Connected | ReplicaSessionState::CatchingUp, true)
        | (ReplicaSessionState::Unresponsive | ReplicaSessionState::Disconnected, false) => {}
    }
}

pub(super) fn cancel_session_timers(cx: &mut StepContext<'_>, replica: ReplicaId) {
    if matches!(
        cx.world.replica(replica).session,
        ReplicaSessionState::Unresponsive | ReplicaSessionState::CatchingUp
    ) {
        cx.world.queue.cancel_all(
            |event| matches!(event, Event::ReplicaSessionTimedOut(of) | Event::ReplicaCaughtUp(of) if of == replica),
        );
    }
}

/// Puts a session into a state that has no timer.
fn settle_session(cx: &mut StepContext<'_>, replica: ReplicaId, session: ReplicaSessionState) {
    if cx.world.replica(replica).session != session {
        cancel_session_timers(cx, replica);
        cx.world.replica_mut(replica).session = session;
    }
}

fn connect_session(cx: &mut StepContext<'_>, replica: ReplicaId) {
    settle_session(cx, replica, ReplicaSessionState::Connected);
}

/// Ends a secondary replica's session with the primary. The secondary catches up as soon as it reaches the
/// primary again.
pub(crate) fn disconnect_session(cx: &mut StepContext<'_>, replica: ReplicaId) {
    settle_session(cx, replica, ReplicaSessionState::Disconnected);
}

fn begin_catch_up(cx: &mut StepContext<'_>, replica: ReplicaId) {
    let group = group_of_replica(cx, replica);
    let time = match cx.estate.replicas[replica].catch_up_time {
        Some(stated) => stated,
        None if availability_group_view(cx, group).is_synchronous(replica) => {
            cx.assumed_duration(Assumption::CatchUpTime)
        }
        None => cx.estate.assumptions.time(Assumption::CatchUpTime),
    };
    connect_session(cx, replica);
    let state = cx.world.replica_mut(replica);
    state.stopped_since_last_session = false;
    if time > Millis::ZERO {
        state.session = ReplicaSessionState::CatchingUp;
        cx.schedule_after(time, Event::ReplicaCaughtUp(replica));
    }
    let node = availability_group_view(cx, group).replica_node(replica);
    cx.record(
        Some(node),
        RecordKind::ReplicaConnected { replica, connected: true },
        Reason::CatchesUp { time },
    );
}

/// Suspends data movement to a replica until somebody resumes it (`ag:AG-07`).
pub(crate) fn suspend(cx: &mut StepContext<'_>, replica: ReplicaId) {
    disconnect_session(cx, replica);
    let state = cx.world.replica_mut(replica);
    (state.is_suspended, state.is_failover_ready, state.sync_state_is_unknown) = (true, false, false);
}

/// Suspends data movement to a replica after a forced failover (`ag:AG-51`).
pub(super) fn suspend_data_movement(cx: &mut StepContext<'_>, group: &AvailabilityGroup, replica: ReplicaId) {
    suspend(cx, replica);
    let what = RecordKind::DataMovementSuspended { replica, suspended: true };
    cx.record(
        Some(availability_group_view(cx, group).replica_node(replica)),
        what,
        Reason::SuspendedByForcedFailover,
    );
}

pub(crate) fn on_session_timed_out(cx: &mut StepContext<'_>, replica: ReplicaId) {
    cx.world.replica_mut(replica).session = ReplicaSessionState::Disconnected;
    let (node, after) = (
        availability_group_view(cx, group_of_replica(cx, replica)).owner_node(),
        cx.estate.replicas[replica].session_timeout,
    );
    let what = RecordKind::ReplicaConnected { replica, connected: false };
    cx.record(Some(node), what, Reason::SessionTimeout { after });
}

pub(crate) fn on_replica_caught_up(cx: &mut StepContext<'_>, replica: ReplicaId) {
    cx.world.replica_mut(replica).session = ReplicaSessionState::Connected;
}

/// Updates a secondary's failover readiness, if the primary can write to the cluster database.
/// Returns whether a change has to wait for that.
fn update_failover_readiness(
    cx: &mut StepContext<'_>,
    group: &AvailabilityGroup,
    replica: ReplicaId,
) -> bool {
    let (view, state) = (availability_group_view(cx, group), *cx.world.replica(replica));
    let (is_ready, reason) = match state.session {
        _ if !view.is_synchronous(replica) => (false, Reason::CommitsAreAsynchronous),
        ReplicaSessionState::Unresponsive => return false,
        ReplicaSessionState::Connected => (!state.never_synchronizes, Reason::HasCaughtUp),
        ReplicaSessionState::CatchingUp | ReplicaSessionState::Disconnected => {
            (false, Reason::PrimaryGoesOnAlone)
        }
    };
    if is_ready == state.is_failover_ready {
        return false;
    }
    if !view.can_write_to_cluster() {
        return true;
    }
    let node = view.replica_node(replica);
    let state = cx.world.replica_mut(replica);
    (state.is_failover_ready, state.sync_state_is_unknown) = (is_ready, false);
    state.is_excluded_from_owners &= !is_ready;
    cx.record(Some(node), RecordKind::ReadinessChanged { replica, ready: is_ready }, reason);
    false
}

/// Lets a secondary on `node` get data again.
pub(crate) fn resume(cx: &mut StepContext<'_>, replica: ReplicaId, node: NodeId) {
    let state = cx.world.replica_mut(replica);
    state.is_suspended = false;
    let reason =
        if std::mem::take(&mut state.has_diverged) { Reason::ResumeRollsBack } else { Reason::DbaResumes };
    cx.record(Some(node), RecordKind::DataMovementSuspended { replica, suspended: false }, reason);
}
