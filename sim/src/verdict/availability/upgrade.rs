//! Finds the rolling upgrade among the steps of a run (`ag:AG-100`).

use crate::model::availability_group::{AvailabilityMode, FailoverMode, ModeChange, ReplicaInstance};
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::scenario::ScriptStep;
use crate::model::verb::Action;

/// A rolling upgrade: the patching of nodes that have replicas, with the steps that a person takes around it.
#[derive(Debug, Clone, Default)]
pub struct RollingUpgrade {
    /// The nodes that are patched.
    pub patched_nodes: NodeSet,
    /// The steps that only serve the patching: changes of modes that are undone afterwards, failovers, and
    /// moves of instances.
    pub supporting_steps: Vec<ScriptStep>,
    /// The planned failovers that only serve the patching, in order.
    pub failovers: Vec<UpgradeFailover>,
    /// The availability groups whose automatic failover is turned off during the upgrade, each with the node
    /// of such a replica.
    pub made_manual: Vec<(ResourceId, NodeId)>,
    /// The availability groups with a replica that is made synchronous only for the upgrade, each with that
    /// replica's node.
    pub made_synchronous: Vec<(ResourceId, NodeId)>,
    /// Whether every failover follows a wait for synchronization, because nothing fails in the run.
    pub waits_for_synchronization: bool,
}

/// A planned failover of a rolling upgrade.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UpgradeFailover {
    /// The cluster resource of the availability group.
    pub availability_group: ResourceId,
    /// The node of the new primary replica.
    pub to: NodeId,
    /// The node that is patched after this failover; `None` for the failback at the end.
    pub next_patched_node: Option<NodeId>,
}

impl RollingUpgrade {
    /// Recognizes a rolling upgrade in a script; `None` if the estate has no replicas, or no node is patched.
    pub fn from_steps(estate: &Estate, steps: &[ScriptStep]) -> Option<RollingUpgrade> {
        if estate.replicas.is_empty() {
            return None;
        }
        let mut upgrade = RollingUpgrade::default();
        // Scan backward, because whether a step supports a patch depends on the step after it.
        let (mut next_patched, mut precedes_upgrade_step) = (None, false);
        for (position, step) in steps.iter().enumerate().rev() {
            if let Some(node) = patched_node(&steps[position..]) {
                upgrade.patched_nodes.insert(node);
                (next_patched, precedes_upgrade_step) = (Some(node), true);
                continue;
            }
            precedes_upgrade_step = match step.action {
                Action::ModifyReplica { availability_group, node, change } => {
                    let is_undone = is_reverted_across_restart(&step.action, steps[position..].iter());
                    match change {
                        _ if !is_undone => {}
                        ModeChange::Failover(FailoverMode::Manual) => {
                            upgrade.made_manual.push((availability_group, node));
                        }
                        ModeChange::Availability(AvailabilityMode::SynchronousCommit) => {
                            upgrade.made_synchronous.push((availability_group, node));
                        }
                        _ => {}
                    }
                    is_undone || is_reverted_across_restart(&step.action, steps[..position].iter().rev())
                }
                Action::Failover { availability_group, to: Some(to), allow_data_loss: false }
                    if precedes_upgrade_step =>
                {
                    upgrade.failovers.push(UpgradeFailover {
                        availability_group,
                        to,
                        next_patched_node: next_patched,
                    });
                    true
                }
                Action::Move { group, .. } => precedes_upgrade_step && has_clustered_replica(estate, group),
                _ => false,
            };
            upgrade.supporting_steps.extend(precedes_upgrade_step.then(|| step.clone()));
        }
        upgrade.supporting_steps.reverse();
        upgrade.failovers.reverse();
        upgrade.made_manual.reverse();
        upgrade.made_synchronous.reverse();
        upgrade.waits_for_synchronization = steps.iter().all(|step| FaultClass::of(&step.action).is_none());
        (!upgrade.patched_nodes.is_empty()).then_some(upgrade)
    }
}

/// Returns the node that the first three steps drain, restart and resume; `None` if they do something else.
fn patched_node(steps: &[ScriptStep]) -> Option<NodeId> {
    let [first, second, third, ..] = steps else { return None };
    match (&first.action, &second.action, &third.action) {
        (
            Action::Drain { node, .. } | Action::Pause(node),
            Action::NodeReboot(restarted),
            Action::Resume { node: resumed, .. },
        ) => (node == restarted && node == resumed).then_some(*node),
        _ => None,
    }
}

/// Returns whether one of `others`, beyond the next node restart, sets the same mode of the same replica to
/// its other value.
fn is_reverted_across_restart<'a>(action: &Action, others: impl Iterator<Item = &'a ScriptStep>) -> bool {
    let Action::ModifyReplica { change, .. } = action else { return false };
    others.skip_while(|step| !matches!(step.action, Action::NodeReboot(_))).any(|step| match &step.action {
        Action::ModifyReplica { change: other, .. } => {
            step.action.target() == action.target()
                && other != change
                && other.key_and_value().0 == change.key_and_value().0
        }
        _ => false,
    })
}

fn has_clustered_replica(estate: &Estate, role: GroupId) -> bool {
    let is_in_role =
        |instance| matches!(instance, ReplicaInstance::Clustered(one) if estate.resources[one].group == role);
    estate.replicas.iter().any(|replica| is_in_role(replica.instance))
}
