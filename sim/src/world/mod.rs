//! The simulation state: everything that changes during a run. It is cheap to clone, comparable and hashable,
//! and holds no strings.

pub mod changes;
pub mod choices;
pub(crate) mod connectivity;
mod copying;
pub mod diagnostics;
pub mod event;
pub mod failovers;
pub mod faults;
pub(crate) mod idle_groups;
pub mod links;
pub(crate) mod loops;
pub mod partition;
pub mod queue;
pub mod reason;
pub mod replicas;
pub mod restarts;
mod waiting;

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::containers::shared::CowIdVec;
use crate::containers::sparse::SparseIdMap;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::network::NetworkRole;
use crate::model::resource::{MaintenanceMode, ResourceKind};
use crate::model::scenario::{ServiceTarget, StartKind, StopKind};
use crate::model::states::NodeStatus;
pub use crate::model::states::{GroupState, NodeState, ResourceState};
use crate::model::storage::Volume;
use crate::model::time::{Millis, SimTime};
use crate::world::diagnostics::Diagnostics;
use crate::world::diagnostics::HealthCheckMode;
use crate::world::failovers::Failovers;
pub use crate::world::failovers::MoveCause;
use crate::world::faults::Faults;
use crate::world::links::{Links, NetworkState};
pub use crate::world::partition::Split;
pub use crate::world::partition::{Partition, Votes};
use crate::world::queue::{Queue, Timer};
use crate::world::restarts::Restarts;
pub use crate::world::waiting::*;

/// The length of a day.
pub(crate) const DAY: Millis = Millis::hours(24);

/// The registry values that each registry checkpoint has saved, in one copy of the cluster database.
pub type SavedCheckpoints = CowIdVec<CheckpointId, Option<Vec<Option<DataId>>>>;

/// The complete state of the simulated cluster and its machines at one point in time.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct World {
    /// The current simulated time.
    pub now: SimTime,
    /// The id of the version of the estate (the cluster's configuration) that applies now. A script step that
    /// changes a setting selects another version.
    pub estate: EstateId,
    /// The state of each node.
    pub nodes: CowIdVec<NodeId, NodeWorld>,
    /// The state of each group.
    pub groups: CowIdVec<GroupId, GroupWorld>,
    /// The state of each resource.
    pub resources: CowIdVec<ResourceId, ResourceWorld>,
    /// The state of each Windows service; `None` if it is not running.
    pub services: CowIdVec<ServiceId, Option<RunningService>>,
    /// The nodes whose Cluster service really runs as a member, whatever the others believe. It is cached
    /// here because it is read so often.
    pub(crate) alive: NodeSet,
    /// The cluster membership that the nodes last agreed on; empty while the cluster is down.
    pub view: NodeSet,
    /// Whether the cluster runs with forced quorum and does not have a majority yet (`wsfc:W-Q-21`).
    pub forced: bool,
    /// Whether the cluster has just started, and its core resource group is still coming online
    /// (`wsfc:W-GRP-05`).
    pub forming: bool,
    /// The groups of nodes that a network split separates from the running cluster: those about to lose
    /// quorum, and those started with forced quorum.
    pub others: Vec<Partition>,
    /// For each node, the members whose heartbeats it no longer receives.
    pub missed: SparseIdMap<NodeId, NodeSet>,
    /// The node drains in progress.
    pub drains: SparseIdMap<NodeId, Drain>,
    /// The groups that are waiting to come online, and what each waits for.
    pub waiting: SparseIdMap<GroupId, StartWait>,
    /// The groups that anti-affinity keeps offline (`wsfc:W-PLC-10`).
    pub blocked: SparseIdMap<GroupId, AntiAffinityBlock>,
    /// The pending failbacks (moves back to an earlier or preferred node). Each starts as soon as its
    /// resource group has stopped changing state (`wsfc:W-FB-02`).
    pub failbacks: SparseIdMap<GroupId, Failback>,
    /// The recent owner changes of each group, which count toward FailoverThreshold.
    pub failovers: SparseIdMap<GroupId, Failovers>,
    /// The recent restarts of each resource on its node, which count toward RestartThreshold
    /// (`wsfc:W-RST-02`).
    pub restarts: SparseIdMap<ResourceId, Restarts>,
    /// The network links that are cut.
    pub links: Links,
    /// Each cluster network as the members see it.
    pub networks: CowIdVec<NetworkId, NetworkWorld>,
    /// The members that announced a clean stop and have not been removed yet (`wsfc:W-HB-07`).
    pub leaving: NodeSet,
    /// The unresponsive nodes whose heartbeat timeout has already elapsed. The cluster does not wait for them
    /// again while it agrees on its new membership.
    pub waited_for: NodeSet,
    /// The nodes that have the newest cluster database (`wsfc:W-Q-18`, `W-Q-19`).
    pub database: NodeSet,
    /// The current quorum votes.
    pub votes: Votes,
    /// The time at which the witness became unavailable, through a fault or with the host of its share;
    /// `None` while it is available.
    pub witness_lost_at: Option<SimTime>,
    /// Whether the witness is reachable, counting only failures of the witness itself.
    /// [`World::witness_is_lost`] also counts a failed host of its share.
    pub witness_reachable: bool,
    /// Whether no DNS server answers (`wsfc:W-NN-01`).
    pub dns_lost: bool,
    /// Whether no domain controller answers (`wsfc:W-NN-01`).
    pub ad_lost: bool,
    /// Each file's content; `None` where there is no such file.
    pub files: CowIdVec<FileId, Option<ContentId>>,
    /// The saved values of each registry checkpoint; `None` while the checkpoint does not exist.
    pub checkpoints: SavedCheckpoints,
    /// The SSIS packages that exist, each paired with a store that holds it.
    pub packages: Arc<BTreeSet<(StoreId, PackageId)>>,
    /// The packages started through the SSIS service, in start order; `None` once ended.
    pub running: Vec<Option<RunningPackage>>,
    /// Whether every health check is simulated or only those that find a problem. In the first case, it also
    /// holds each resource's latest results.
    pub polls: HealthCheckMode,
    /// The readiness of each group set.
    pub group_sets: CowIdVec<GroupSetId, GroupSetWorld>,
    /// The cluster's local time of day at the start of the scenario. A `clock` step shifts it.
    pub clock: Millis,
    /// The scheduled events.
    pub queue: Queue,
    /// The quorum state from before an administrator forced quorum, as (nodes with the newest cluster
    /// database, votes). Nodes that have not reconnected since then still use it.
    pub before_force: Option<(NodeSet, Votes)>,
    /// The state of the availability groups and their replicas.
    pub replication: replicas::Replication,
    pub(crate) loops: loops::LoopWatch,
}

/// The runtime state of a node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct NodeWorld {
    /// The power state of the machine.
    pub machine: Machine,
    /// The state of the Cluster service.
    pub cluster: ClusterService,
    /// The current registry values.
    pub registry: CowIdVec<EntryId, Option<DataId>>,
    /// The registry checkpoints in the node's own cluster database, if that copy is out of date
    /// (`wsfc:W-Q-21`).
    pub old_copies: Option<SavedCheckpoints>,
    /// The option with which the Cluster service starts once the machine has booted.
    pub start: StartKind,
    /// Whether the Cluster service is running but not responding (`wsfc:W-NODE-12`).
    pub hung: bool,
    /// Whether the node was started with `-PreventQuorum`, so that it can join a cluster but not form one
    /// (`wsfc:W-Q-22`).
    pub prevent_quorum: bool,
    /// The times in the last hour at which the node lost cluster membership (`wsfc:W-NODE-10`).
    pub losses: Vec<SimTime>,
    /// The end of the node's quarantine, during which it may not join (`wsfc:W-NODE-10`).
    pub quarantined_until: Option<SimTime>,
    /// Whether the node is paused. A pause survives a reboot (`wsfc:W-NODE-06`).
    pub paused: bool,
    /// The node's `StatusInformation`, such as Isolated or DrainFailed (`wsfc:W-NODE-02`).
    pub status: NodeStatus,
    /// The version of the cluster's settings in the node's own copy of the cluster database, if that copy is
    /// out of date (`wsfc:W-Q-21`).
    pub old_settings: Option<EstateId>,
    /// Whether the other nodes have decided to remove this node from the cluster, but are still arbitrating
    /// for the quorum witness.
    pub dropped: bool,
    /// Whether the node is unreachable, because it has no working adapter or is frozen.
    pub cut_off: bool,
    /// The roles that the node believes it owns, although the running cluster has moved them to another node
    /// (`observed:O-017`).
    pub stale_roles: Vec<GroupId>,
}

/// The power state of a machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Machine {
    /// The machine has no power, or is shut down.
    Off,
    /// The machine is booting Windows.
    Booting,
    /// The machine is running Windows.
    On,
}

/// The state of a node's Cluster service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ClusterService {
    /// The Cluster service is not running.
    Stopped,
    /// The Cluster service is looking for a running cluster to join.
    Joining,
    /// The Cluster service runs without quorum and waits for other nodes (`wsfc:W-NODE-03`, `W-NODE-05`).
    Waiting,
    /// The Cluster service runs as a member of the cluster.
    Member,
    /// The Cluster service is still a member, but is stopping cleanly (`wsfc:W-NODE-07`).
    Stopping(CleanStopKind),
}

/// How a node is leaving the cluster cleanly: by stopping its Cluster service, shutting down or rebooting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the variants mirror `StopKind`")]
pub enum CleanStopKind {
    ClusterService,
    Shutdown,
    Reboot,
}

impl From<StopKind> for CleanStopKind {
    fn from(kind: StopKind) -> Self {
        match kind {
            StopKind::ClusterService => CleanStopKind::ClusterService,
            StopKind::Shutdown => CleanStopKind::Shutdown,
            StopKind::Reboot => CleanStopKind::Reboot,
        }
    }
}

/// The runtime state of a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct GroupWorld {
    /// The node that owns the group.
    pub owner: NodeId,
    /// The move in progress, if any.
    pub moving: Option<GroupMoveInProgress>,
    /// Whether the group has just changed its owner and is about to be brought online there.
    pub arriving: bool,
    /// The group's `DefaultOwner`: the node to which an administrator last moved it (`wsfc:W-START-07`).
    pub default_owner: Option<NodeId>,
    /// `PersistentState`: whether the group is meant to be online (`wsfc:W-START-06`).
    pub persistent: bool,
    /// Whether the group is queued to move off a draining node.
    pub queued: bool,
    /// The node that the group was drained from and may return to (`wsfc:W-DRAIN-03`).
    pub drained_from: Option<NodeId>,
    /// Whether the group's virtual machines stay, unmonitored, on a node that lost membership
    /// (`wsfc:W-NODE-09`).
    pub unmonitored: bool,
    /// Whether the node that runs this group's virtual machines has stopped while it was out of contact with
    /// the cluster, so that the cluster has not noticed.
    pub stopped_unseen: bool,
}

/// A move of a resource group in progress: its resources go offline on the current owner node before the node
/// `to` takes over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct GroupMoveInProgress {
    /// The node that becomes the group's owner.
    pub to: NodeId,
    /// The cause of the move.
    pub cause: MoveCause,
}

/// The runtime state of a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ResourceWorld {
    /// The resource state that the cluster reports.
    pub state: ResourceState,
    /// Whether the resource is meant to be online: its `PersistentState` (`wsfc:W-RES-11`).
    pub wanted: bool,
    /// The time at which the resource entered its state. Health checks of an Online resource are timed from
    /// here (`wsfc:W-HP-04`). So is the timeout of a pending resource, unless its DLL reports progress.
    pub since: SimTime,
    /// Whether the resource's process has crashed.
    pub broken: bool,
    /// Whether the resource is overdue to come online or go offline, because its process is not responding.
    pub stalled: bool,
    /// Whether the resource's process responds and, for SQL Server, the results of `sp_server_diagnostics`.
    pub diagnostics: Diagnostics,
    /// The resource's persistent faults, such as a lost disk path.
    pub faults: Faults,
    /// The resource's `MaintenanceMode`, as the cluster last saw it.
    pub maintenance: MaintenanceMode,
    /// Whether the resource was last brought online in a Resource Hosting Subsystem (RHS) process of its own,
    /// rather than the shared one (`wsfc:W-HP-07`).
    pub own_monitor: bool,
    /// Whether a call into the resource's DLL has deadlocked before (`wsfc:W-HP-08`).
    pub deadlocked: bool,
    /// Whether the resource goes offline as soon as its dependents are offline.
    pub going_down: bool,
    /// Whether the cluster has stopped trying to start the resource, until a command, a retry or a move to
    /// another node.
    pub parked: bool,
    /// Whether the resource stays offline until an administrator brings it online, because its group was
    /// excluded from an automatic start.
    pub held: bool,
    /// Whether the resource is a disk that its new node must first win by arbitration, because the lost owner
    /// node still holds the SCSI reservation (`wsfc:W-DISK-04`).
    pub seized: bool,
    /// Whether the cluster has already retried this failed resource. Under the assumption
    /// `retry-mode = "once"`, it does not try again.
    pub retried: bool,
    /// The timer for the resource's next event, such as a health check or a restart. It has at most one.
    pub timer: Option<Timer>,
    /// Whether the cluster restarts the resource, or fails its role over, without end. The simulation has cut
    /// that off, and counts the resource as not working.
    pub is_looping: bool,
}

impl ResourceWorld {
    /// Clears the faults that end when the resource's process ends.
    pub(crate) fn clear_process_faults(&mut self) {
        self.broken = false;
        self.stalled = false;
        self.faults.lease_expired = false;
        self.diagnostics.hung = false;
    }
}

/// The state of a cluster network, as the cluster's nodes have detected it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct NetworkWorld {
    /// The network's state, as it was last logged.
    pub state: NetworkState,
    /// The nodes whose interface in this network has failed (`wsfc:W-IP-02`).
    pub failed: NodeSet,
}

/// The state of a running Windows service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct RunningService {
    /// The cluster resource that started the service; `None` if it runs outside the cluster.
    pub by: Option<ResourceId>,
    /// For an SSIS service: the configuration it read when it started.
    pub loaded: Option<LoadedSsisConfig>,
    /// Whether the process is running but not responding.
    pub hung: bool,
}

/// The configuration that an SSIS service read when it started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct LoadedSsisConfig {
    /// The file or built-in defaults from which the configuration was read.
    pub source: SsisConfigOrigin,
    /// The content of the configuration when the service read it.
    pub content: ContentId,
}

/// The source of the configuration that an SSIS service runs with.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum SsisConfigOrigin {
    /// The service read the file that the registry points to.
    Configured(FileId),
    /// The service read the file that setup installed, and logged event 274.
    DefaultFile(FileId),
    /// The service read no file and uses its built-in defaults, after event 272 or 273.
    BuiltIn {
        /// The event that the service logged: 272 (file missing) or 273 (file invalid).
        event: u16,
        /// The configuration file that the SSIS service tried to read, if any.
        tried: Option<FileId>,
    },
}

/// A package that runs through the SSIS service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct RunningPackage {
    /// The package that is running.
    pub package: PackageId,
    /// The SSIS service that runs the package.
    pub service: ServiceId,
    /// The time at which the package started.
    pub since: SimTime,
}

impl World {
    /// The nodes whose Cluster service really runs as a member now, whatever the other nodes believe.
    pub fn alive(&self) -> NodeSet {
        self.alive
    }

    /// Whether a node's Cluster service really runs as a member now.
    pub fn is_alive(&self, node: NodeId) -> bool {
        self.alive.contains(node)
    }

    /// Sets the state of a node's Cluster service.
    pub fn set_cluster_service(&mut self, node: NodeId, cluster: ClusterService) {
        self.nodes[node].cluster = cluster;
        match cluster {
            ClusterService::Member | ClusterService::Stopping(_) => {
                self.alive.insert(node);
                self.nodes[node].dropped = false;
            }
            ClusterService::Stopped | ClusterService::Joining | ClusterService::Waiting => {
                self.alive.remove(node);
                self.nodes[node].stale_roles.clear();
            }
        }
    }

    /// The members whose heartbeats `node` no longer receives.
    pub fn peers_with_missed_heartbeats(&self, node: NodeId) -> NodeSet {
        self.missed.get(node).copied().unwrap_or_default()
    }

    /// Records that `nodes` no longer receive heartbeats from `silent`.
    pub fn record_missed_heartbeats(&mut self, nodes: NodeSet, silent: NodeId) {
        for node in nodes.iter() {
            self.missed.entry(node).insert(silent);
        }
    }

    /// Records that `nodes` no longer miss the heartbeats of `others`, because those are back or were removed
    /// from membership.
    pub fn clear_missed_heartbeats(&mut self, nodes: NodeSet, others: NodeSet) {
        self.missed.retain(|node, missed| {
            if nodes.contains(node) {
                *missed = missed.difference(others);
            }
            !missed.is_empty()
        });
    }

    /// Returns the side of a network split that a running node is on; `None` if the node is not a cluster
    /// member.
    pub fn partition_of(&self, node: NodeId) -> Option<Partition> {
        let alive = self.alive();
        match self.others.iter().find(|partition| partition.nodes.contains(node)) {
            Some(partition) => Some(*partition),
            None if self.view.contains(node) && alive.contains(node) => Some(Partition {
                nodes: self.working_members(),
                view: self.view,
                votes: self.votes,
                forced: self.forced,
                unaware: false,
            }),
            None => None,
        }
    }

    /// Removes a node from every group of nodes that a network split separates from the running cluster.
    pub fn remove_from_other_partitions(&mut self, node: NodeId) {
        for partition in &mut self.others {
            partition.nodes.remove(node);
            if partition.is_second_cluster() {
                partition.view.remove(node);
            }
        }
        self.others.retain(|partition| !partition.nodes.is_empty());
    }

    /// The nodes that are members of the running cluster, and whose Cluster service really runs.
    pub fn working_members(&self) -> NodeSet {
        let elsewhere = |all: NodeSet, partition: &Partition| all.union(partition.nodes);
        let elsewhere = self.others.iter().fold(NodeSet::EMPTY, elsewhere);
        self.view.intersection(self.alive()).difference(elsewhere)
    }

    /// Whether a member is left that is not frozen.
    #[doc(hidden)]
    pub fn answers_commands(&self) -> bool {
        !self.working_members().difference(self.links.frozen_nodes).is_empty()
    }

    /// Whether no node can use the witness, because of a fault or because the host of its share is down.
    pub fn witness_is_lost(&self) -> bool {
        !self.witness_reachable || self.witness_lost_at.is_some()
    }

    /// The groups owned by any of `nodes`.
    pub fn groups_of(&self, nodes: NodeSet) -> Vec<GroupId> {
        self.groups.positions(|group| nodes.contains(group.owner))
    }

    /// The resources of the groups that a node owns.
    pub fn resources_on(&self, estate: &Estate, node: NodeId) -> Vec<ResourceId> {
        let groups = self.groups_of(NodeSet::of(node));
        let mut owned: Vec<ResourceId> =
            groups.into_iter().flat_map(|group| &estate.groups[group].resources).copied().collect();
        owned.sort_unstable();
        owned
    }

    /// The state that a node has as a member: Up or Paused.
    pub fn member_state(&self, node: NodeId) -> NodeState {
        if self.nodes[node].paused { NodeState::Paused } else { NodeState::Up }
    }

    /// The state of a node, as the cluster reports it.
    pub fn node_state(&self, node: NodeId) -> NodeState {
        let runs_beside =
            |partition: &Partition| partition.is_second_cluster() && partition.nodes.contains(node);
        match self.nodes[node].cluster {
            _ if self.view.contains(node) && !self.nodes[node].dropped
                || self.others.iter().any(runs_beside) && !self.links.frozen_nodes.contains(node) =>
            {
                self.member_state(node)
            }
            ClusterService::Joining => NodeState::Joining,
            _ => NodeState::Down,
        }
    }

    /// The state of a group.
    pub fn group_state(&self, estate: &Estate, group: GroupId) -> GroupState {
        // A role without resources shows its persistent state (`observed:O-044`), but Available Storage is
        // Offline.
        if estate.groups[group].resources.is_empty()
            && !estate.groups[group].is_available_storage
            && self.groups[group].persistent
            && self.view.contains(self.groups[group].owner)
        {
            return GroupState::Online;
        }
        let members = || estate.groups[group].resources.iter().copied();
        let state = GroupState::of(members().map(|resource| self.resources[resource].state));
        // Only the resources on which nothing depends must be online, so an address of another subnet need not.
        let is_missing = |resource: ResourceId| {
            self.resources[resource].state != ResourceState::Online
                && estate.resources[resource].dependents.is_empty()
                && !estate.is_alternative(resource)
        };
        if state == GroupState::PartialOnline && !members().any(is_missing) {
            GroupState::Online
        } else {
            state
        }
    }

    /// The node that owns a resource's group.
    pub fn owner_of(&self, estate: &Estate, resource: ResourceId) -> NodeId {
        self.groups[estate.resources[resource].group].owner
    }

    /// Returns the Windows service that a script step names, either directly or through a cluster resource.
    /// For a resource, that is its service on the current owner node.
    pub(crate) fn resolve_service_target(&self, estate: &Estate, target: ServiceTarget) -> Option<ServiceId> {
        match target {
            ServiceTarget::Service(service) => Some(service),
            ServiceTarget::Resource(resource) => estate.service_of(resource, self.owner_of(estate, resource)),
        }
    }

    /// Whether clients can really use a resource: it is online, its process responds and its node is up,
    /// whatever the cluster has detected so far.
    #[inline]
    pub fn serving(&self, estate: &Estate, resource: ResourceId) -> bool {
        !self.resources[resource].faults.is_commit_blocked && self.answers_clients(estate, resource)
    }

    /// Whether an availability group is Online and reachable, but lacks the secondaries to commit.
    pub(crate) fn cannot_commit(&self, estate: &Estate, resource: ResourceId) -> bool {
        self.resources[resource].faults.is_commit_blocked && self.answers_clients(estate, resource)
    }

    #[inline]
    fn answers_clients(&self, estate: &Estate, resource: ResourceId) -> bool {
        self.resources[resource].state == ResourceState::Online && self.answers_if_online(estate, resource)
    }

    fn answers_if_online(&self, estate: &Estate, resource: ResourceId) -> bool {
        let group = &self.groups[estate.resources[resource].group];
        let node = &self.nodes[group.owner];
        let member = matches!(node.cluster, ClusterService::Member | ClusterService::Stopping(_));
        let unmonitored = group.unmonitored && node.machine == Machine::On && !group.stopped_unseen;
        let is_address = matches!(estate.resources[resource].kind, ResourceKind::IpAddress { .. });
        !self.resources[resource].broken
            && !estate.resources[resource].unreachable_on.contains(group.owner)
            && !self.is_hung(estate, resource)
            && !self.lacks_path(estate, resource)
            && (!is_address || !self.lacks_interface(estate, resource))
            && self.resources[resource].maintenance < MaintenanceMode::OfflineInside
            && (member && !node.cut_off || unmonitored)
    }

    /// Whether a resource is Online on a node to which a cloud network does not follow its address
    /// (`cloud:SC-60`).
    pub fn is_out_of_reach(&self, estate: &Estate, resource: ResourceId) -> bool {
        self.resources[resource].state == ResourceState::Online
            && estate.resources[resource].unreachable_on.contains(self.owner_of(estate, resource))
    }

    /// Whether the process behind a resource runs without answering (`wsfc:W-GS-03`, `W-SQL-01`).
    #[inline]
    pub fn is_hung(&self, estate: &Estate, resource: ResourceId) -> bool {
        match estate.service_of(resource, self.owner_of(estate, resource)) {
            Some(service) => self.services[service].is_some_and(|running| running.hung),
            None => self.resources[resource].diagnostics.hung,
        }
    }

    /// Whether a resource is a disk to which its owner has no path.
    pub fn lacks_path(&self, estate: &Estate, resource: ResourceId) -> bool {
        self.resources[resource].faults.no_path.contains(self.owner_of(estate, resource))
    }

    /// Whether an address is on a node whose interface in its network does not work (`wsfc:W-IP-02`).
    pub fn lacks_interface(&self, estate: &Estate, resource: ResourceId) -> bool {
        match estate.resources[resource].kind {
            ResourceKind::IpAddress { network: Some(network) } => {
                self.networks[network].failed.contains(self.owner_of(estate, resource))
            }
            // Its network is unknown, but it needs a working interface in some client network.
            ResourceKind::IpAddress { network: None } if !self.links.is_intact() => {
                self.lacks_client_interface(estate, self.owner_of(estate, resource))
            }
            _ => false,
        }
    }

    /// Whether a node has no working interface in any client network.
    pub(crate) fn lacks_client_interface(&self, estate: &Estate, node: NodeId) -> bool {
        let mut usable = estate.cluster.networks.pairs().filter(|(_, network)| {
            network.role == NetworkRole::ClusterAndClient && network.nodes.contains(node)
        });
        usable.all(|(network, _)| self.networks[network].failed.contains(node))
    }

    /// Whether every part of a resource's dependency expression holds (`wsfc:W-DEP-03`).
    pub fn are_dependencies_online(&self, estate: &Estate, resource: ResourceId) -> bool {
        estate.resources[resource]
            .depends_on
            .satisfied(|provider| self.resources[provider].state == ResourceState::Online)
    }

    /// Whether a volume can be read on a node (`wsfc:W-DISK-01`).
    pub fn can_read_volume(&self, estate: &Estate, node: NodeId, volume: Volume) -> bool {
        match volume {
            Volume::Local(owner) => owner == node,
            Volume::Disk(disk) => {
                self.resources[disk].state == ResourceState::Online
                    && self.owner_of(estate, disk) == node
                    && !self.lacks_path(estate, disk)
                    && self.resources[disk].maintenance < MaintenanceMode::OfflineInside
            }
            Volume::Share => true,
        }
    }

    /// The cluster's local time of day.
    pub fn time_of_day(&self) -> Millis {
        Millis((self.clock.0 + self.now.0 % DAY.0) % DAY.0)
    }

    /// The approximate memory use of this simulation state in bytes, ignoring data shared with its clones.
    pub fn size(&self) -> usize {
        size_of::<World>()
            + self.nodes.size()
            + self.groups.size()
            + self.resources.size()
            + self.services.size()
            + self.networks.size()
            + self.files.size()
            + self.checkpoints.size()
            + self.nodes.iter().map(|node| node.registry.size()).sum::<usize>()
    }

    /// The simulated time that has passed since `earlier`.
    pub fn since(&self, earlier: SimTime) -> Millis {
        self.now.since(earlier)
    }
}
