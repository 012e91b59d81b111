//! The witness is lost and comes back (`wsfc:W-Q-11`, `W-Q-20`).

use super::{forming, votes};
use crate::decisions::quorum;
use crate::engine::context::StepContext;
use crate::engine::groups::{moves, ownership};
use crate::engine::resources::{failure, health, online};
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::Assumption;
use crate::model::cluster::WitnessKind;
use crate::model::ids::GroupId;
use crate::model::time::Millis;
use crate::model::verb::Verb;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{MoveCause, ResourceState};

/// No node reaches the witness any more. The cluster keeps running when its nodes have a majority without it.
pub(crate) fn lose(cx: &mut StepContext<'_>) {
    let Some(witness) = cx.estate.cluster.witness else {
        let what = RecordKind::Refused { verb: Verb::WitnessLoss, object: Object::Cluster };
        return cx.record(None, what, Reason::NoWitness);
    };
    if !cx.world.witness_reachable {
        let what = RecordKind::Refused { verb: Verb::WitnessLoss, object: Object::Cluster };
        return cx.record(None, what, Reason::AlreadyInThatState);
    }
    let owner = cx.world.owner_of(cx.estate, witness.resource);
    cx.world.witness_reachable = false;
    cx.world.witness_lost_at = Some(cx.world.now);
    cx.record(Some(owner), RecordKind::WitnessReachable { reachable: false }, Reason::WitnessChanged);
    let state = cx.world.resources[witness.resource].state;
    if witness.kind == WitnessKind::FileShare
        && state == ResourceState::Online
        && cx.assumed(Assumption::LostWitnessShare, "hangs")
    {
        // Its next health check does not return (`observed:O-035`).
        cx.world.resources[witness.resource].faults.dll_hangs.get_or_insert(cx.world.now);
        return health::recheck(cx, witness.resource);
    }
    if matches!(state, ResourceState::Online | ResourceState::OnlinePending) {
        cx.cancel_timer(witness.resource);
        cx.world.resources[witness.resource].parked = true;
        cx.set_resource_state(witness.resource, ResourceState::Failed, Reason::WitnessUnreachable);
        failure::terminate_orphans(cx, cx.estate.resources[witness.resource].group);
    }
    votes::on_witness_failed(cx);
    try_elsewhere(cx, cx.estate.resources[witness.resource].group);
}

/// The core group tries its witness on the next node (`wsfc:W-Q-20`).
fn try_elsewhere(cx: &mut StepContext<'_>, group: GroupId) {
    if ownership::owner_works(cx, group)
        && cx.world.groups[group].moving.is_none()
        && let Some(to) = ownership::choose(cx, group, MoveCause::WitnessFailure)
    {
        moves::begin_move(cx, group, to, MoveCause::WitnessFailure, Reason::WitnessMoved);
    }
}

/// Nodes reach it again; the cluster finds out at its next retry.
pub(crate) fn regain(cx: &mut StepContext<'_>) {
    let Some(lost_at) = cx.world.witness_lost_at else {
        let what = RecordKind::Refused { verb: Verb::WitnessReturn, object: Object::Cluster };
        return cx.record(None, what, Reason::AlreadyInThatState);
    };
    cx.world.witness_reachable = true;
    cx.world.witness_lost_at = None;
    cx.record(None, RecordKind::WitnessReachable { reachable: true }, Reason::WitnessChanged);
    if cx.estate.cluster.witness.is_some_and(|witness| witness.kind != WitnessKind::FileShare) {
        cx.assume(Assumption::WitnessRetry);
    }
    if let Some(interval) = quorum::witness_retry(cx.estate) {
        let past = cx.world.since(lost_at).0 % interval.0;
        cx.after(Millis(interval.0 - past), Event::WitnessRetryDue);
    }
    forming::try_to_form(cx);
}

pub(crate) fn on_witness_retry_due(cx: &mut StepContext<'_>) {
    let Some(witness) = cx.estate.cluster.witness else { return };
    let failed = cx.world.resources[witness.resource].state == ResourceState::Failed;
    if cx.world.witness_reachable
        && failed
        && ownership::owner_works(cx, cx.estate.resources[witness.resource].group)
    {
        cx.cancel_timer(witness.resource);
        cx.world.resources[witness.resource].parked = false;
        online::start(cx, witness.resource, Reason::WitnessRetry);
    }
}
