//! Registry checkpoints: saved while their resource is online, and restored before it comes online
//! (`wsfc:W-CHK-01` to `W-CHK-11`).

use crate::engine::context::StepContext;
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::model::registry::is_at_or_below;
use crate::model::time::Millis;
use crate::model::verb::Verb;
use crate::world::ResourceState;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Writes a resource's checkpoints to a node's registry (`wsfc:W-CHK-04`). Only values that change are
/// recorded.
pub(crate) fn restore_checkpoints(cx: &mut StepContext<'_>, resource: ResourceId, node: NodeId) {
    for checkpoint in registered_checkpoints(cx, resource) {
        let Some(saved) = cx.world.checkpoints[checkpoint].clone() else { continue };
        if is_registry_key_open(cx, checkpoint, node) {
            cx.record(Some(node), RecordKind::CheckpointNotRestored { checkpoint }, Reason::KeyInUse);
            continue;
        }
        for (entry, to) in cx.estate.checkpoints[checkpoint].covers.iter().zip(saved) {
            let from = std::mem::replace(&mut cx.world.nodes[node].registry[*entry], to);
            if from != to {
                let what = RecordKind::CheckpointRestored { checkpoint, entry: *entry, from, to };
                cx.record(Some(node), what, Reason::CheckpointBeforeOnline);
                save_to_overlapping_checkpoints(cx, resource, node, *entry);
            }
        }
    }
}

/// Saves a restored value to the checkpoints of other resources that cover the same key and are online on
/// that node (`wsfc:W-CHK-02`, `W-CHK-10`).
fn save_to_overlapping_checkpoints(
    cx: &mut StepContext<'_>,
    resource: ResourceId,
    node: NodeId,
    entry: EntryId,
) {
    for checkpoint in checkpoints_covering_value(cx, entry) {
        if cx.estate.checkpoints[checkpoint].resource != resource
            && is_resource_online_on(cx, checkpoint, node)
        {
            save_checkpoint(cx, checkpoint);
        }
    }
}

/// Returns the registered checkpoints that cover a registry value.
fn checkpoints_covering_value(cx: &StepContext<'_>, entry: EntryId) -> Vec<CheckpointId> {
    let registered = |checkpoint: &CheckpointId| cx.world.checkpoints[*checkpoint].is_some();
    let holds = |checkpoint: &CheckpointId| cx.estate.checkpoints[*checkpoint].covers.contains(&entry);
    cx.world.checkpoints.ids().filter(registered).filter(holds).collect()
}

/// Returns whether a process on the node has a checkpoint's registry key, or one below it, open
/// (`wsfc:W-CHK-07`).
fn is_registry_key_open(cx: &StepContext<'_>, checkpoint: CheckpointId, node: NodeId) -> bool {
    let key = &cx.estate.checkpoints[checkpoint].key;
    cx.estate.cluster.nodes[node].open_keys.iter().any(|open| is_at_or_below(open, key))
}

fn registered_checkpoints(cx: &StepContext<'_>, resource: ResourceId) -> Vec<CheckpointId> {
    let of_resource = |checkpoint: &CheckpointId| cx.estate.checkpoints[*checkpoint].resource == resource;
    let registered = |checkpoint: &CheckpointId| cx.world.checkpoints[*checkpoint].is_some();
    cx.world.checkpoints.ids().filter(of_resource).filter(registered).collect()
}

/// Changes a registry value on one node. A checkpoint saves the change only if its resource is online there.
pub(crate) fn edit_registry_value(
    cx: &mut StepContext<'_>,
    node: NodeId,
    entry: EntryId,
    to: Option<DataId>,
) {
    let from = std::mem::replace(&mut cx.world.nodes[node].registry[entry], to);
    let covering = checkpoints_covering_value(cx, entry);
    let saving: Vec<CheckpointId> =
        covering.iter().copied().filter(|checkpoint| is_resource_online_on(cx, *checkpoint, node)).collect();
    let reason = match (covering.is_empty(), saving.is_empty()) {
        (true, _) => Reason::NotCheckpointed,
        (false, true) => Reason::NotSavedWhileOffline,
        (false, false) => Reason::SavedWhileOnline,
    };
    cx.record(Some(node), RecordKind::RegistryEdited { entry, from, to }, reason);
    for checkpoint in saving {
        match cx.assumed_duration(Assumption::CheckpointSaveLagMs) {
            Millis::ZERO => save_checkpoint(cx, checkpoint),
            lag => drop(cx.schedule_after(lag, Event::CheckpointSaveDue(checkpoint))),
        }
    }
}

fn is_resource_online_on(cx: &StepContext<'_>, checkpoint: CheckpointId, node: NodeId) -> bool {
    let resource = cx.estate.checkpoints[checkpoint].resource;
    cx.world.resources[resource].state == ResourceState::Online
        && cx.world.owner_of(cx.estate, resource) == node
}

pub(crate) fn on_checkpoint_save_due(cx: &mut StepContext<'_>, checkpoint: CheckpointId) {
    let owner = cx.world.owner_of(cx.estate, cx.estate.checkpoints[checkpoint].resource);
    if cx.world.checkpoints[checkpoint].is_some()
        && cx.world.is_alive(owner)
        && is_resource_online_on(cx, checkpoint, owner)
    {
        save_checkpoint(cx, checkpoint);
    }
}

fn save_checkpoint(cx: &mut StepContext<'_>, checkpoint: CheckpointId) {
    let owner = cx.world.owner_of(cx.estate, cx.estate.checkpoints[checkpoint].resource);
    capture_registry_values(cx, checkpoint, owner);
    cx.record(Some(owner), RecordKind::CheckpointSaved { checkpoint }, Reason::SavedWhileOnline);
}

fn capture_registry_values(cx: &mut StepContext<'_>, checkpoint: CheckpointId, node: NodeId) {
    let registry = &cx.world.nodes[node].registry;
    let values = cx.estate.checkpoints[checkpoint].covers.iter().map(|entry| registry[*entry]).collect();
    cx.world.checkpoints[checkpoint] = Some(values);
}

/// Adds a registry checkpoint, which starts with the values on its resource's owner node (`wsfc:W-CHK-01`,
/// `W-CHK-06`).
pub(crate) fn add_checkpoint(cx: &mut StepContext<'_>, checkpoint: CheckpointId) {
    let resource = cx.estate.checkpoints[checkpoint].resource;
    let owner = cx.world.owner_of(cx.estate, resource);
    if is_cluster_down(cx) {
        return record_refused_checkpoint_command(
            cx,
            Verb::CheckpointAdd,
            checkpoint,
            None,
            Reason::ClusterIsDown,
        );
    }
    if cx.world.checkpoints[checkpoint].is_some() {
        return record_refused_checkpoint_command(
            cx,
            Verb::CheckpointAdd,
            checkpoint,
            Some(owner),
            Reason::KeyAlreadyRegistered,
        );
    }
    if cx.estate.checkpoints[checkpoint].key.starts_with('\\') {
        return record_refused_checkpoint_command(
            cx,
            Verb::CheckpointAdd,
            checkpoint,
            Some(owner),
            Reason::KeyBeginsWithBackslash,
        );
    }
    cx.note_assumption(Assumption::CheckpointInitialCopy);
    capture_registry_values(cx, checkpoint, owner);
    cx.record(Some(owner), RecordKind::CheckpointChanged { checkpoint, added: true }, Reason::TakenFromOwner);
}

/// Removes a registry checkpoint. The nodes keep their current values.
pub(crate) fn remove_checkpoint(cx: &mut StepContext<'_>, checkpoint: CheckpointId) {
    let owner = cx.world.owner_of(cx.estate, cx.estate.checkpoints[checkpoint].resource);
    if is_cluster_down(cx) {
        return record_refused_checkpoint_command(
            cx,
            Verb::CheckpointRemove,
            checkpoint,
            None,
            Reason::ClusterIsDown,
        );
    }
    match cx.world.checkpoints[checkpoint].take() {
        Some(_) => {
            cx.record(
                Some(owner),
                RecordKind::CheckpointChanged { checkpoint, added: false },
                Reason::Deregistered,
            );
        }
        None => record_refused_checkpoint_command(
            cx,
            Verb::CheckpointRemove,
            checkpoint,
            Some(owner),
            Reason::KeyNotRegistered,
        ),
    }
}

fn is_cluster_down(cx: &StepContext<'_>) -> bool {
    cx.world.view.intersection(cx.world.alive()).is_empty()
}

fn record_refused_checkpoint_command(
    cx: &mut StepContext<'_>,
    verb: Verb,
    checkpoint: CheckpointId,
    node: Option<NodeId>,
    reason: Reason,
) {
    cx.record(node, RecordKind::Refused { verb, object: Object::Checkpoint(checkpoint) }, reason);
}
