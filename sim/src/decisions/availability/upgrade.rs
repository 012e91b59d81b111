//! The steps of a rolling upgrade, in Microsoft's order (`ag:AG-100`).

use super::AvailabilityGroupView;
use crate::model::availability_group::{AvailabilityMode, FailoverMode, ModeChange, ReplicaInstance};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ReplicaId};
use crate::world::World;

/// One step of patching a cluster that has availability groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UpgradeStep {
    /// Changing a replica's mode, with `MODIFY REPLICA` on the primary.
    SetMode(ReplicaId, ModeChange),
    /// A planned `FAILOVER` to this replica, once it is synchronized.
    FailOver(ReplicaId),
    /// Moving the role of the failover cluster instance that hosts the primary replica to this node.
    MoveInstance(GroupId, NodeId),
    /// Draining, updating, restarting and resuming a node.
    Patch(NodeId),
}

/// Returns the steps to patch `nodes` in the given order. If `nodes` is empty, all nodes are patched in the
/// recommended order.
pub fn rolling_upgrade(estate: &Estate, world: &World, nodes: &[NodeId]) -> Vec<UpgradeStep> {
    let mut groups: Vec<GroupUpgrade<'_>> =
        AvailabilityGroupView::all(estate, world).map(GroupUpgrade::new).collect();
    let mut nodes = nodes.to_vec();
    if nodes.is_empty() {
        nodes.extend(estate.cluster.nodes.ids());
        nodes.sort_by_key(|node| groups.iter().map(|group| group.patch_order_of(*node)).max());
    }
    let set_automatic_replicas_to = |groups: &[GroupUpgrade<'_>], mode| -> Vec<UpgradeStep> {
        let replicas = groups.iter().flat_map(|group| &group.view.group.replicas).copied();
        let automatic = replicas.filter(|replica| world.replica(*replica).modes.is_automatic());
        automatic.map(|replica| UpgradeStep::SetMode(replica, ModeChange::Failover(mode))).collect()
    };
    let (mut steps, mut patched) = (set_automatic_replicas_to(&groups, FailoverMode::Manual), NodeSet::EMPTY);
    for node in nodes {
        groups.iter_mut().for_each(|group| group.move_primary_off(node, patched, &mut steps));
        steps.push(UpgradeStep::Patch(node));
        patched.insert(node);
    }
    groups.iter().for_each(|group| group.restore_asynchronous(&mut steps));
    steps.extend(set_automatic_replicas_to(&groups, FailoverMode::Automatic));
    steps
}

/// The position of a node in the patching order, earliest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum PatchOrder {
    NoActiveReplica,
    Asynchronous,
    RemoteSynchronous,
    LocalSynchronous,
    Primary,
}

/// The state of one availability group while the upgrade steps are planned.
struct GroupUpgrade<'a> {
    /// The availability group as it is before the first upgrade step.
    view: AvailabilityGroupView<'a>,
    primary: ReplicaId,
    primary_node: NodeId,
    /// The asynchronous replicas that were switched to synchronous commit for a failover.
    made_synchronous: Vec<ReplicaId>,
}

impl<'a> GroupUpgrade<'a> {
    fn new(view: AvailabilityGroupView<'a>) -> Self {
        let primary = view.primary();
        GroupUpgrade { view, primary, primary_node: view.replica_node(primary), made_synchronous: Vec::new() }
    }

    fn is_remote_from_primary(&self, node: NodeId) -> bool {
        let nodes = &self.view.estate.cluster.nodes;
        let (one, other) = (&nodes[node], &nodes[self.primary_node]);
        (&one.site, &one.subnet) != (&other.site, &other.subnet)
    }

    fn is_synchronous(&self, replica: ReplicaId) -> bool {
        self.view.world.replica(replica).modes.is_synchronous() || self.made_synchronous.contains(&replica)
    }

    fn patch_order_of(&self, node: NodeId) -> PatchOrder {
        match self.view.replica_on_node(node) {
            None => PatchOrder::NoActiveReplica,
            Some(replica) if replica == self.primary => PatchOrder::Primary,
            Some(replica) if !self.is_synchronous(replica) => PatchOrder::Asynchronous,
            Some(_) if self.is_remote_from_primary(node) => PatchOrder::RemoteSynchronous,
            Some(_) => PatchOrder::LocalSynchronous,
        }
    }

    /// Adds the upgrade steps that move the primary replica off a node, to a patched one if possible.
    fn move_primary_off(&mut self, node: NodeId, patched: NodeSet, steps: &mut Vec<UpgradeStep>) {
        let view = self.view;
        if node != self.primary_node {
            return;
        }
        let passive = view.estate.replica_nodes(self.primary).intersection(view.world.working_members());
        let passive =
            passive.iter().filter(|other| *other != node).min_by_key(|other| !patched.contains(*other));
        if let (ReplicaInstance::Clustered(instance), Some(to)) =
            (view.estate.replicas[self.primary].instance, passive)
        {
            steps.push(UpgradeStep::MoveInstance(view.estate.resources[instance].group, to));
            self.primary_node = to;
            return;
        }
        let drawbacks = |replica: &ReplicaId| {
            let (state, node) = (view.world.replica(*replica), view.replica_node(*replica));
            let never_ready = state.is_suspended || state.stays_behind || !view.is_replica_up(*replica);
            let is_manual = !state.modes.is_automatic();
            (
                never_ready,
                !self.is_synchronous(*replica),
                !patched.contains(node),
                self.is_remote_from_primary(node),
                is_manual,
            )
        };
        let others = view.group.replicas.iter().copied().filter(|replica| *replica != self.primary);
        let Some(target) = others.min_by_key(drawbacks) else { return };
        for replica in [self.primary, target] {
            if !self.is_synchronous(replica) {
                steps.push(UpgradeStep::SetMode(
                    replica,
                    ModeChange::Availability(AvailabilityMode::SynchronousCommit),
                ));
                self.made_synchronous.push(replica);
            }
        }
        steps.push(UpgradeStep::FailOver(target));
        (self.primary, self.primary_node) = (target, view.replica_node(target));
    }

    /// Adds the steps that make replicas asynchronous again, failing back first if one of them is the
    /// primary.
    fn restore_asynchronous(&self, steps: &mut Vec<UpgradeStep>) {
        if self.primary != self.view.primary() && self.made_synchronous.contains(&self.primary) {
            steps.push(UpgradeStep::FailOver(self.view.primary()));
        }
        let change = ModeChange::Availability(AvailabilityMode::AsynchronousCommit);
        steps.extend(self.made_synchronous.iter().map(|replica| UpgradeStep::SetMode(*replica, change)));
    }
}
