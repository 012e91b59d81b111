//! The steps of a rolling upgrade, in Microsoft's order (`ag:AG-100`).

use super::AvailabilityGroupView;
use crate::model::availability_group::{AvailabilityMode, FailoverMode, ModeChange, ReplicaInstance};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ReplicaId};
use crate::world::World;

/// One step of patching a cluster that has availability groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UpgradeStep {
    /// An upgrade step that changes a replica's mode, with `MODIFY REPLICA` on the primary.
    SetReplicaMode(ReplicaId, ModeChange),
    /// An upgrade step: a planned `FAILOVER` to the given replica, once it is synchronized.
    FailOver(ReplicaId),
    /// An upgrade step that moves the failover cluster instance with the primary replica to the given node.
    MoveClusteredInstance(GroupId, NodeId),
    /// Draining, updating, restarting and resuming a node.
    PatchNode(NodeId),
}

/// Returns the steps to patch `nodes` in the given order. If `nodes` is empty, all nodes that are up are
/// patched in the recommended order.
pub fn rolling_upgrade(estate: &Estate, world: &World, nodes: &[NodeId]) -> Vec<UpgradeStep> {
    let mut groups: Vec<AvailabilityGroupUpgrade<'_>> =
        AvailabilityGroupView::all(estate, world).map(AvailabilityGroupUpgrade::new).collect();
    let mut nodes = nodes.to_vec();
    if nodes.is_empty() {
        nodes = nodes_to_patch(estate, world, &groups);
    }
    let set_automatic_replicas_to = |groups: &[AvailabilityGroupUpgrade<'_>], mode| -> Vec<UpgradeStep> {
        let replicas = groups.iter().flat_map(|group| &group.state_before_upgrade.group.replicas).copied();
        let automatic = replicas.filter(|replica| world.replica(*replica).modes.is_automatic());
        automatic.map(|replica| UpgradeStep::SetReplicaMode(replica, ModeChange::Failover(mode))).collect()
    };
    let (mut steps, mut patched) = (set_automatic_replicas_to(&groups, FailoverMode::Manual), NodeSet::EMPTY);
    for node in nodes {
        groups.iter_mut().for_each(|group| group.move_primary_off_node(node, patched, &mut steps));
        steps.push(UpgradeStep::PatchNode(node));
        patched.insert(node);
    }
    groups.iter().for_each(|group| group.restore_asynchronous_mode(&mut steps));
    steps.extend(set_automatic_replicas_to(&groups, FailoverMode::Automatic));
    steps
}

/// Returns the nodes that are up, in the order in which to patch them. Without availability groups, those with
/// the fewest resources go first, so that most resources move only once, to an updated node.
fn nodes_to_patch(estate: &Estate, world: &World, groups: &[AvailabilityGroupUpgrade<'_>]) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = world.working_members().iter().collect();
    if nodes.is_empty() {
        nodes.extend(estate.cluster.nodes.ids());
    }
    if groups.is_empty() {
        let owned = |node| {
            let resources = estate.resources.pairs().filter(|(_, one)| !estate.groups[one.group].core);
            resources.filter(|(id, _)| world.owner_of(estate, *id) == node).count()
        };
        nodes.sort_by_cached_key(|node| owned(*node));
    } else {
        nodes.sort_by_key(|node| groups.iter().map(|group| group.patch_order_of(*node)).max());
    }
    nodes
}

/// The position of a node in the patching order, earliest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum PatchOrder {
    NoActiveReplica,
    AsynchronousSecondary,
    RemoteSynchronousSecondary,
    LocalSynchronousSecondary,
    Primary,
}

/// The state of one availability group while the upgrade steps are planned.
struct AvailabilityGroupUpgrade<'a> {
    /// The availability group as it is before the first upgrade step.
    state_before_upgrade: AvailabilityGroupView<'a>,
    primary_replica: ReplicaId,
    primary_node: NodeId,
    /// The asynchronous replicas that were switched to synchronous commit for a failover.
    temporarily_synchronous_replicas: Vec<ReplicaId>,
}

impl<'a> AvailabilityGroupUpgrade<'a> {
    fn new(view: AvailabilityGroupView<'a>) -> Self {
        let primary = view.primary();
        AvailabilityGroupUpgrade {
            state_before_upgrade: view,
            primary_replica: primary,
            primary_node: view.replica_node(primary),
            temporarily_synchronous_replicas: Vec::new(),
        }
    }

    fn is_remote_from_primary(&self, node: NodeId) -> bool {
        let nodes = &self.state_before_upgrade.estate.cluster.nodes;
        let (one, other) = (&nodes[node], &nodes[self.primary_node]);
        (&one.site, &one.subnet) != (&other.site, &other.subnet)
    }

    fn is_synchronous(&self, replica: ReplicaId) -> bool {
        self.state_before_upgrade.world.replica(replica).modes.is_synchronous()
            || self.temporarily_synchronous_replicas.contains(&replica)
    }

    fn patch_order_of(&self, node: NodeId) -> PatchOrder {
        match self.state_before_upgrade.replica_on_node(node) {
            None => PatchOrder::NoActiveReplica,
            Some(replica) if replica == self.primary_replica => PatchOrder::Primary,
            Some(replica) if !self.is_synchronous(replica) => PatchOrder::AsynchronousSecondary,
            Some(_) if self.is_remote_from_primary(node) => PatchOrder::RemoteSynchronousSecondary,
            Some(_) => PatchOrder::LocalSynchronousSecondary,
        }
    }

    /// Adds the upgrade steps that move the primary replica off a node, to a patched one if possible.
    fn move_primary_off_node(&mut self, node: NodeId, patched: NodeSet, steps: &mut Vec<UpgradeStep>) {
        let view = self.state_before_upgrade;
        if node != self.primary_node {
            return;
        }
        let passive =
            view.estate.replica_nodes(self.primary_replica).intersection(view.world.working_members());
        let passive =
            passive.iter().filter(|other| *other != node).min_by_key(|other| !patched.contains(*other));
        if let (ReplicaInstance::Clustered(instance), Some(to)) =
            (view.estate.replicas[self.primary_replica].instance, passive)
        {
            steps.push(UpgradeStep::MoveClusteredInstance(view.estate.resources[instance].group, to));
            self.primary_node = to;
            return;
        }
        let drawbacks = |replica: &ReplicaId| {
            let (state, node) = (view.world.replica(*replica), view.replica_node(*replica));
            let never_ready = state.is_suspended || state.never_synchronizes || !view.is_replica_up(*replica);
            let is_manual = !state.modes.is_automatic();
            (
                never_ready,
                !self.is_synchronous(*replica),
                !patched.contains(node),
                self.is_remote_from_primary(node),
                is_manual,
            )
        };
        let others = view.group.replicas.iter().copied().filter(|replica| *replica != self.primary_replica);
        let Some(target) = others.min_by_key(drawbacks) else { return };
        for replica in [self.primary_replica, target] {
            if !self.is_synchronous(replica) {
                steps.push(UpgradeStep::SetReplicaMode(
                    replica,
                    ModeChange::Availability(AvailabilityMode::SynchronousCommit),
                ));
                self.temporarily_synchronous_replicas.push(replica);
            }
        }
        steps.push(UpgradeStep::FailOver(target));
        (self.primary_replica, self.primary_node) = (target, view.replica_node(target));
    }

    /// Adds the steps that make replicas asynchronous again, failing back first if one of them is the
    /// primary.
    fn restore_asynchronous_mode(&self, steps: &mut Vec<UpgradeStep>) {
        if self.primary_replica != self.state_before_upgrade.primary()
            && self.temporarily_synchronous_replicas.contains(&self.primary_replica)
        {
            steps.push(UpgradeStep::FailOver(self.state_before_upgrade.primary()));
        }
        let change = ModeChange::Availability(AvailabilityMode::AsynchronousCommit);
        steps.extend(
            self.temporarily_synchronous_replicas
                .iter()
                .map(|replica| UpgradeStep::SetReplicaMode(*replica, change)),
        );
    }
}
