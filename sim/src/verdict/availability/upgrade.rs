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
    /// The script steps that only prepare or clean up after patching a node: temporary changes of replica
    /// modes, failovers, and moves of SQL Server instances.
    pub steps_around_patching: Vec<ScriptStep>,
    /// The planned failovers that are made only so that nodes can be patched, in order.
    pub failovers: Vec<UpgradeFailover>,
    /// The availability groups whose automatic failover is turned off during the upgrade, each with the node
    /// of such a replica.
    pub replicas_set_to_manual_failover: Vec<(ResourceId, NodeId)>,
    /// The availability groups with a replica that is made synchronous only for the upgrade, each with that
    /// replica's node.
    pub replicas_made_synchronous: Vec<(ResourceId, NodeId)>,
    /// Whether the upgrade waits for the replicas to synchronize before each failover, which is assumed if
    /// the script has no fault.
    pub waits_for_synchronization: bool,
}

/// A planned failover of a rolling upgrade.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UpgradeFailover {
    /// The cluster resource of the availability group.
    pub availability_group: ResourceId,
    /// The node of the new primary replica.
    pub target_node: NodeId,
    /// The node that is patched after this failover; `None` for the failback at the end.
    pub next_patched_node: Option<NodeId>,
}

impl RollingUpgrade {
    /// Recognizes a rolling upgrade in a script; `None` if the estate has no replicas, or no node is patched.
    pub(crate) fn from_steps(estate: &Estate, steps: &[ScriptStep]) -> Option<RollingUpgrade> {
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
                    let is_undone = is_temporary_mode_change(&step.action, steps[position..].iter());
                    match change {
                        _ if !is_undone => {}
                        ModeChange::Failover(FailoverMode::Manual) => {
                            upgrade.replicas_set_to_manual_failover.push((availability_group, node));
                        }
                        ModeChange::Availability(AvailabilityMode::SynchronousCommit) => {
                            upgrade.replicas_made_synchronous.push((availability_group, node));
                        }
                        _ => {}
                    }
                    is_undone || is_temporary_mode_change(&step.action, steps[..position].iter().rev())
                }
                Action::Failover { availability_group, to: Some(to), allow_data_loss: false }
                    if precedes_upgrade_step =>
                {
                    upgrade.failovers.push(UpgradeFailover {
                        availability_group,
                        target_node: to,
                        next_patched_node: next_patched,
                    });
                    true
                }
                Action::Move { group, .. } => precedes_upgrade_step && has_clustered_replica(estate, group),
                _ => false,
            };
            upgrade.steps_around_patching.extend(precedes_upgrade_step.then(|| step.clone()));
        }
        upgrade.steps_around_patching.reverse();
        upgrade.failovers.reverse();
        upgrade.replicas_set_to_manual_failover.reverse();
        upgrade.replicas_made_synchronous.reverse();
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

/// Returns whether a change of a replica's mode is undone by one of the steps in `others` that lie beyond the
/// next node restart.
fn is_temporary_mode_change<'a>(action: &Action, others: impl Iterator<Item = &'a ScriptStep>) -> bool {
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
