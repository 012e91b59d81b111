//! Data movement from the primary to each secondary, and the readiness that follows from it (`ag:AG-05` to `AG-09`).

use super::{group_of, view};
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::ids::ReplicaId;
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::replicas::Session;

/// Starts and ends sessions. Without an active primary nothing is committed, so readiness stays as it is (`ag:AG-06`).
pub(super) fn update_sessions(cx: &mut StepContext<'_>, group: &AvailabilityGroup) {
    let (primary, owner) = (view(cx, group).primary(), view(cx, group).owner());
    let is_active = view(cx, group).has_active_primary() && !cx.world.nodes[owner].cut_off;
    for replica in group.replicas.iter().copied() {
        if !view(cx, group).runs(replica) {
            cx.world.replica_mut(replica).was_stopped = true;
        }
        match (replica == primary, is_active) {
            (true, true) => cx.world.replica_mut(replica).was_stopped = false,
            (true, false) => {}
            (false, true) => {
                update_session(cx, group, replica);
                store_readiness(cx, group, replica);
            }
            // No commit was confirmed without a replica that is still ready, so it has missed nothing.
            (false, false) if cx.world.replica(replica).is_failover_ready => connect(cx, replica),
            (false, false) if cx.world.replica(replica).session == Session::Connected => {}
            (false, false) => disconnect(cx, replica),
        }
    }
    let blocks = view(cx, group).blocks_commits();
    if blocks != cx.world.resources[group.resource].faults.blocks_commits {
        cx.world.resources[group.resource].faults.blocks_commits = blocks;
        if is_active {
            let required = group.required_synchronized_secondaries;
            let what = RecordKind::CommitsBlocked { resource: group.resource, blocked: blocks };
            cx.record(Some(owner), what, Reason::RequiredSecondaries { required });
        }
    }
}

fn update_session(cx: &mut StepContext<'_>, group: &AvailabilityGroup, replica: ReplicaId) {
    let state = *cx.world.replica(replica);
    match (state.session, view(cx, group).reaches_primary(replica)) {
        _ if state.is_suspended => {}
        (_, true) if state.was_stopped => catch_up(cx, replica),
        (Session::Disconnected, true) => catch_up(cx, replica),
        (Session::Silent, true) => connect(cx, replica),
        (Session::Connected, false) => {
            cx.world.replica_mut(replica).session = Session::Silent;
            cx.after(cx.estate.replicas[replica].session_timeout, Event::SessionTimedOut(replica));
        }
        (Session::CatchingUp, false) => disconnect(cx, replica),
        (Session::Connected | Session::CatchingUp, true)
        | (Session::Silent | Session::Disconnected, false) => {}
    }
}

pub(super) fn cancel_timers(cx: &mut StepContext<'_>, replica: ReplicaId) {
    if matches!(cx.world.replica(replica).session, Session::Silent | Session::CatchingUp) {
        cx.world.queue.cancel_all(
            |event| matches!(event, Event::SessionTimedOut(of) | Event::CaughtUp(of) if of == replica),
        );
    }
}

fn connect(cx: &mut StepContext<'_>, replica: ReplicaId) {
    cancel_timers(cx, replica);
    cx.world.replica_mut(replica).session = Session::Connected;
}

/// Ends a replica's session. It catches up as soon as it reaches the primary again.
pub(crate) fn disconnect(cx: &mut StepContext<'_>, replica: ReplicaId) {
    cancel_timers(cx, replica);
    cx.world.replica_mut(replica).session = Session::Disconnected;
}

fn catch_up(cx: &mut StepContext<'_>, replica: ReplicaId) {
    let group = group_of(cx, replica);
    let time = match cx.estate.replicas[replica].catch_up_time {
        Some(stated) => stated,
        None if view(cx, group).is_synchronous(replica) => cx.assumed_time(Assumption::CatchUpTime),
        None => cx.estate.assumptions.time(Assumption::CatchUpTime),
    };
    connect(cx, replica);
    let state = cx.world.replica_mut(replica);
    state.was_stopped = false;
    if time > Millis::ZERO {
        state.session = Session::CatchingUp;
        cx.after(time, Event::CaughtUp(replica));
    }
    let node = view(cx, group).node_of(replica);
    cx.record(
        Some(node),
        RecordKind::ReplicaConnected { replica, connected: true },
        Reason::CatchesUp { time },
    );
}

/// Suspends data movement to a replica after a forced failover (`ag:AG-51`).
pub(super) fn suspend(cx: &mut StepContext<'_>, group: &AvailabilityGroup, replica: ReplicaId) {
    disconnect(cx, replica);
    let state = cx.world.replica_mut(replica);
    (state.is_suspended, state.is_failover_ready, state.state_is_unknown) = (true, false, false);
    let what = RecordKind::DataMovementSuspended { replica, suspended: true };
    cx.record(Some(view(cx, group).node_of(replica)), what, Reason::SuspendedByForcedFailover);
}

pub(crate) fn on_session_timed_out(cx: &mut StepContext<'_>, replica: ReplicaId) {
    cx.world.replica_mut(replica).session = Session::Disconnected;
    let (node, after) =
        (view(cx, group_of(cx, replica)).owner(), cx.estate.replicas[replica].session_timeout);
    let what = RecordKind::ReplicaConnected { replica, connected: false };
    cx.record(Some(node), what, Reason::SessionTimeout { after });
}

pub(crate) fn on_caught_up(cx: &mut StepContext<'_>, replica: ReplicaId) {
    cx.world.replica_mut(replica).session = Session::Connected;
}

/// Updates a secondary's failover readiness, if the primary can write to the cluster database.
fn store_readiness(cx: &mut StepContext<'_>, group: &AvailabilityGroup, replica: ReplicaId) {
    let (view, state) = (view(cx, group), *cx.world.replica(replica));
    let (is_ready, reason) = match state.session {
        _ if !view.is_synchronous(replica) => (false, Reason::CommitsAreAsynchronous),
        Session::Silent => return,
        Session::Connected => (!state.stays_behind, Reason::HasCaughtUp),
        Session::CatchingUp | Session::Disconnected => (false, Reason::PrimaryGoesOnAlone),
    };
    if is_ready == state.is_failover_ready || !view.can_write_to_cluster() {
        return;
    }
    let node = view.node_of(replica);
    let state = cx.world.replica_mut(replica);
    (state.is_failover_ready, state.state_is_unknown) = (is_ready, false);
    state.is_withdrawn &= !is_ready;
    cx.record(Some(node), RecordKind::ReadinessChanged { replica, ready: is_ready }, reason);
}
