//! Handles the loss and return of the witness (`wsfc:W-Q-11`, `W-Q-20`). It is lost while a fault makes it
//! unreachable, or while the node or role that hosts its share is down (`wsfc:W-Q-26`).

use super::{forming, votes};
use crate::decisions::quorum;
use crate::engine::context::StepContext;
use crate::engine::groups::{moves, ownership};
use crate::engine::resources::{failure, health, online, restart};
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::assumed;
use crate::model::cluster::{Witness, WitnessKind};
use crate::model::ids::GroupId;
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Verb;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{MoveCause, ResourceState};

/// Makes the witness unreachable. The cluster keeps running if its nodes have a majority without it.
pub(crate) fn make_witness_unreachable(cx: &mut StepContext<'_>) {
    let refused = RecordKind::Refused { verb: Verb::WitnessLoss, object: Object::Cluster };
    let Some(witness) = cx.estate.cluster.witness else {
        return cx.record(None, refused, Reason::NoWitness);
    };
    if !std::mem::replace(&mut cx.world.witness_reachable, false) {
        return cx.record(None, refused, Reason::AlreadyInThatState);
    }
    if cx.world.witness_lost_at.is_none() {
        on_witness_lost(cx, witness);
    }
}

/// Makes the witness reachable again. The cluster finds out at its next retry.
pub(crate) fn make_witness_reachable(cx: &mut StepContext<'_>) {
    if std::mem::replace(&mut cx.world.witness_reachable, true) {
        let what = RecordKind::Refused { verb: Verb::WitnessReturn, object: Object::Cluster };
        return cx.record(None, what, Reason::AlreadyInThatState);
    }
    update_witness_from_share_host(cx);
}

/// Marks the witness as lost or available if the node or role that hosts its share has stopped or started.
/// Returns whether that changed.
#[inline]
pub(crate) fn update_witness_from_share_host(cx: &mut StepContext<'_>) -> bool {
    let Some(witness) = cx.estate.cluster.witness.filter(|_| cx.world.witness_reachable) else {
        return false;
    };
    match (cx.world.witness_lost_at, quorum::is_witness_share_host_down(cx.estate, cx.world)) {
        (None, true) => on_witness_lost(cx, witness),
        (Some(lost_at), false) => on_witness_available(cx, lost_at),
        (None, false) | (Some(_), true) => return false,
    }
    true
}

fn on_witness_lost(cx: &mut StepContext<'_>, witness: Witness) {
    let owner = cx.world.owner_of(cx.estate, witness.resource);
    let group = cx.estate.resources[witness.resource].group;
    cx.world.witness_lost_at = Some(cx.world.now);
    let cause = quorum::witness_loss_reason(cx.world);
    let reason = if cause == Reason::ShareHostDown { cause } else { Reason::WitnessChanged };
    cx.record(Some(owner), RecordKind::WitnessReachable { reachable: false }, reason);
    let state = cx.world.resources[witness.resource].state;
    if witness.kind == WitnessKind::FileShare
        && state == ResourceState::Online
        && cx.assumes(assumed::LostWitnessShare::Hangs)
    {
        // Its next health check does not return (`observed:O-035`).
        cx.world.resources[witness.resource].faults.dll_hangs.get_or_insert(cx.world.now);
        return health::reschedule_health_check(cx, witness.resource);
    }
    let fails = matches!(state, ResourceState::Online | ResourceState::OnlinePending);
    if fails {
        cx.cancel_resource_timer(witness.resource);
        cx.world.resources[witness.resource].parked = true;
        cx.set_resource_state(witness.resource, ResourceState::Failed, cause);
        failure::terminate_orphaned_dependents(cx, group);
    }
    votes::on_witness_failed(cx);
    if fails {
        try_witness_on_next_node(cx, group);
    }
}

/// Moves the core group to the next node, to try the witness there (`wsfc:W-Q-20`).
fn try_witness_on_next_node(cx: &mut StepContext<'_>, group: GroupId) {
    if ownership::is_owner_running(cx, group)
        && cx.world.groups[group].moving.is_none()
        && let Some(to) = ownership::choose_next_owner(cx, group, MoveCause::WitnessFailure)
    {
        moves::begin_move(cx, group, to, MoveCause::WitnessFailure, Reason::WitnessMoved);
    }
}

fn on_witness_available(cx: &mut StepContext<'_>, lost_at: SimTime) {
    cx.world.witness_lost_at = None;
    cx.record(None, RecordKind::WitnessReachable { reachable: true }, Reason::WitnessChanged);
    if let Some(interval) = restart::witness_retry_period(cx) {
        let past = cx.world.since(lost_at).0 % interval.0;
        cx.schedule_after(Millis(interval.0 - past), Event::WitnessRetryDue);
    }
    forming::try_form_cluster(cx);
}

pub(crate) fn on_witness_retry_due(cx: &mut StepContext<'_>) {
    let Some(witness) = cx.estate.cluster.witness else { return };
    let failed = cx.world.resources[witness.resource].state == ResourceState::Failed;
    if !cx.world.witness_is_lost()
        && failed
        && ownership::is_owner_running(cx, cx.estate.resources[witness.resource].group)
    {
        cx.cancel_resource_timer(witness.resource);
        cx.world.resources[witness.resource].parked = false;
        online::start(cx, witness.resource, Reason::WitnessRetry);
    }
}
