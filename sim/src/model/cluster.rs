//! The cluster itself: nodes, heartbeats, quorum.

use super::capacity::Units;
use super::client::Access;
use super::ids::{IdVec, NetworkId, NodeId, NodeSet, ResourceId, SiteId};
use super::network::{Network, NetworkRole, Route};
use super::platform::Platform;
use super::registry::Values;
use super::time::{Millis, Timing};
use super::version::{SqlVersion, WindowsVersion};

/// A Windows failover cluster: its nodes, networks, quorum and cluster-wide settings.
#[derive(Debug, Clone)]
pub struct Cluster {
    /// The name of the cluster, which is also the network name in `Cluster Group`.
    pub name: String,
    /// The Windows Server release whose features the cluster has: its functional level. During a rolling
    /// upgrade, nodes can run the next release.
    pub windows: WindowsVersion,
    /// The nodes of the cluster, in ascending NodeID order.
    pub nodes: IdVec<NodeId, Node>,
    /// The heartbeat settings between nodes in the same subnet.
    pub same_subnet: Heartbeat,
    /// The heartbeat settings between nodes in different subnets.
    pub cross_subnet: Heartbeat,
    /// The heartbeat settings between nodes in different sites, on Windows Server 2016 and later
    /// (`wsfc:W-HB-03`).
    pub cross_site: Heartbeat,
    /// The cluster networks, sorted by name. An estate that lists none gets one that connects all nodes.
    pub networks: IdVec<NetworkId, Network>,
    /// `ClusSvcRegroupTickInMilliseconds`: the time unit of the membership protocol, 50 to 1000 ms
    /// (`wsfc:W-RG-02`).
    pub regroup_tick: Millis,
    /// `ClusSvcRegroupOpeningTimeout` + `ClusSvcRegroupStageTimeout`: the delay that an unresponsive member
    /// adds to a membership change (`wsfc:W-RG-03`).
    pub regroup_stage_limits: Millis,
    /// `ClusSvcRegroupPruningTimeout`: the further delay of a membership change when only some members can
    /// reach each other (`wsfc:W-RG-03`, `W-RG-04`).
    pub regroup_pruning_timeout: Millis,
    /// `QuorumArbitrationTimeMax`: the time limit for winning arbitration for the quorum witness
    /// (`wsfc:W-RG-07`).
    pub quorum_arbitration_time_max: Millis,
    /// `WitnessRestartInterval`: the time between retries of a failed witness, 5 to 1440 min (`wsfc:W-Q-20`).
    pub witness_restart_interval: Millis,
    /// `ClusSvcHangTimeout`: how long the Cluster service may be unresponsive before it counts as hung, 6 s
    /// or more (`wsfc:W-NODE-12`).
    pub clus_svc_hang_timeout: Millis,
    /// `HangRecoveryAction`: the kernel's response to a hung Cluster service (`wsfc:W-NODE-12`).
    pub hang_recovery_action: HangRecoveryAction,
    /// `RequestReplyTimeout`: how long a member may ignore cluster database updates before it is removed, 5
    /// to 1440 min (`wsfc:W-NODE-13`).
    pub request_reply_timeout: Millis,
    /// `ResiliencyLevel`: when an unreachable node keeps its virtual machines; `None` before Windows Server
    /// 2016 (`wsfc:W-NODE-09`).
    pub resiliency_level: Option<ResiliencyLevel>,
    /// `ResiliencyDefaultPeriod`: how long virtual machines stay on an isolated node by default
    /// (`wsfc:W-NODE-09`).
    pub resiliency_default_period: Millis,
    /// `QuarantineThreshold`: how often a node must lose cluster membership within an hour to be quarantined;
    /// `None` before Windows Server 2016 (`wsfc:W-NODE-10`).
    pub quarantine_threshold: Option<u32>,
    /// `QuarantineDuration`: how long a quarantined node may not join (`wsfc:W-NODE-10`).
    pub quarantine_duration: Millis,
    /// `DiskArbInterval`: the time between renewals of a disk reservation (`wsfc:W-DISK-02`).
    pub disk_arb_interval: Millis,
    /// `DynamicQuorum`: whether votes are reassigned as nodes leave and join; false before Windows Server
    /// 2012 (`wsfc:W-Q-04`, `W-Q-05`).
    pub dynamic_quorum: bool,
    /// `DrainOnShutdown`: whether a stopping node moves its groups away first; false before Windows Server
    /// 2012 R2 (`wsfc:W-NODE-07`).
    pub drain_on_shutdown: bool,
    /// `ShutdownTimeoutInMinutes`: how long a stopping node waits for its resources (`wsfc:W-NODE-07`).
    pub shutdown_timeout: Millis,
    /// `DisableGroupPreferredOwnerRandomization`: whether a group without preferred owners fails over in node
    /// order, not at random; Windows Server 2008 and 2008 R2 only (`wsfc:W-PLC-06`).
    pub disable_preferred_owner_randomization: bool,
    /// `LowerQuorumPriorityNodeID`: the node that loses its vote in a tie break (`wsfc:W-Q-10`).
    pub lower_quorum_priority_node: Option<NodeId>,
    /// The quorum witness, if one is configured.
    pub witness: Option<Witness>,
    /// The file share that serves as the quorum witness, if the estate gives its path.
    pub witness_share: Option<WitnessShare>,
    /// The sites that have nodes, sorted by name. Where no node has a site, the subnets with several nodes
    /// stand in for them.
    pub sites: IdVec<SiteId, FaultDomain>,
    /// Whether the quorum type is "disk only", in which nodes have no votes (`wsfc:W-Q-02`).
    pub disk_only: bool,
    /// The time from a node's power-on until its Cluster service runs.
    pub node_boot: Timing,
    /// `ClusterEnforcedAntiAffinity`: whether a group stays offline rather than share a node with a
    /// conflicting one (`wsfc:W-PLC-10`).
    pub enforced_anti_affinity: bool,
    /// `PreferredSite`: the site in which groups start by preference, in lower case; always `None` before
    /// Windows Server 2016 (`wsfc:W-PLC-12`).
    pub preferred_site: Option<String>,
    /// `IgnorePersistentStateOnStartup`: whether all groups stay offline when the cluster starts
    /// (`wsfc:W-START-06`).
    pub ignore_persistent_state_on_startup: bool,
    /// `ClusterGroupWaitDelay`: how long a group waits for its default or preferred owner at cluster start, 0
    /// to 3600 s (`wsfc:W-START-07`).
    pub group_wait_delay: Millis,
    /// `GroupDependencyTimeout`: how long a group waits for the group sets that it depends on
    /// (`wsfc:W-START-10`).
    pub group_dependency_timeout: Millis,
    /// Whether a heartbeat threshold is a default that depends on whether the Windows update KB3153887, which
    /// raises it, is installed (the assumption `kb3153887`).
    pub thresholds_are_assumed: bool,
    /// The place where the nodes run.
    pub platform: Platform,
    /// `FixQuorum`: whether the cluster runs with forced quorum when the scenario starts (`wsfc:W-Q-21`).
    pub starts_forced: bool,
}

/// The heartbeat interval and threshold for one kind of route (`wsfc:W-HB-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Heartbeat {
    /// The time between heartbeats.
    pub delay: Millis,
    /// The number of consecutive missed heartbeats after which a route is down.
    pub threshold: u64,
}

impl Heartbeat {
    /// Returns the number of consecutive missed heartbeats that logs a warning: 40 % of the threshold
    /// (`wsfc:W-HB-04`, `observed:O-011`).
    pub(crate) fn missed_beats_until_warning(self) -> u64 {
        (self.threshold * 2).div_ceil(5)
    }

    /// Returns the longest time until a crashed node is detected (`wsfc:W-HB-02`).
    pub(crate) fn max_crash_detection_time(self) -> Millis {
        self.delay.times(self.threshold)
    }
}

/// `ResiliencyLevel`: when an unreachable node is isolated instead of losing its virtual machines
/// (`wsfc:W-NODE-09`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ResiliencyLevel {
    /// Resiliency level 1: isolate a node only if it announced that it is disconnected.
    IsolateOnSpecialHeartbeat,
    /// Resiliency level 2: always isolate an unreachable node.
    AlwaysIsolate,
}

/// `HangRecoveryAction`: what the kernel does when the Cluster service hangs (`wsfc:W-NODE-12`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HangRecoveryAction {
    /// Action 0: do nothing about a hung Cluster service.
    Nothing,
    /// Action 1: log an event about a hung Cluster service.
    Log,
    /// Actions 2, 4, 5 and 6: terminate the hung Cluster service, with or without a dump.
    EndProcess,
    /// Action 3: stop the machine of a hung Cluster service with bugcheck 0x9E, and reboot it.
    Bugcheck,
}

impl HangRecoveryAction {
    /// Describes the response to a hung Cluster service for users.
    pub fn text(self) -> &'static str {
        match self {
            HangRecoveryAction::Nothing => "nothing is done",
            HangRecoveryAction::Log => "it is logged",
            HangRecoveryAction::EndProcess => "the process is ended",
            HangRecoveryAction::Bugcheck => "the machine is stopped (0x9E)",
        }
    }
}

/// The quorum witness: a disk, file share or cloud resource that has a vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Witness {
    /// The cluster resource of the witness, which is in `Cluster Group`.
    pub resource: ResourceId,
    /// The kind of witness: disk, file share or cloud.
    pub kind: WitnessKind,
    /// The time that a node needs to win the quorum witness from its lost owner (arbitration).
    pub challenge: Millis,
}

/// The network share that a file share witness uses.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WitnessShare {
    /// `SharePath`: the path of the witness share, normalized for comparison.
    pub path: String,
    /// The node or role of this cluster that serves the witness share; `None` for a server outside the
    /// cluster.
    pub host: Option<WitnessShareHost>,
}

/// The node or role of the cluster that serves the witness share. The witness is lost whenever that host is
/// down (`wsfc:W-Q-26`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WitnessShareHost {
    /// The witness share is on this node's machine, whether or not its Cluster service runs.
    Node(NodeId),
    /// The witness share is served through this file server, network name or IP address resource.
    Resource(ResourceId),
    /// The witness share is on the node that currently owns the witness. The path names `localhost`, or a
    /// cluster name that has no resource in the estate.
    WitnessOwner,
}

/// A site: a set of nodes that can lose power together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultDomain {
    /// The name of the site.
    pub name: String,
    /// The nodes in the site.
    pub nodes: NodeSet,
    /// Whether the file server with the witness share is in this site; `None` if the estate doesn't say where
    /// it is.
    pub hosts_witness_share: Option<bool>,
    /// Whether it is a subnet, whose nodes are lost together in place of a site that is not stated.
    pub is_subnet: bool,
}

impl FaultDomain {
    /// Returns the word for it: `site` or `subnet`.
    pub fn noun(&self) -> &'static str {
        if self.is_subnet { "subnet" } else { "site" }
    }
}

/// The kind of a quorum witness (`wsfc:W-Q-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are Microsoft's words")]
pub enum WitnessKind {
    Disk,
    FileShare,
    Cloud,
}

/// A server in the cluster.
#[derive(Debug, Clone)]
pub struct Node {
    /// The computer name of the node.
    pub name: String,
    /// `NodeID`: the node's number, assigned in join order (`wsfc:W-NODE-16`).
    pub number: u16,
    /// `NodeWeight`: whether the node has a vote (`wsfc:W-Q-03`).
    pub node_weight: bool,
    /// Whether the node is known to have lost the tie break of dynamic quorum when the scenario starts, which
    /// Windows shows as `DynamicWeight` 0 (`wsfc:W-Q-09`).
    pub starts_without_vote: bool,
    /// An index for the subnet of the node's cluster address. Nodes with the same index share a subnet.
    pub subnet: u16,
    /// The name of the node's site, in lower case; always `None` before Windows Server 2016 (`wsfc:W-HB-03`,
    /// `W-PLC-12`).
    pub site: Option<String>,
    /// The node's CPU and memory capacity, or the default for all nodes if it has none of its own.
    pub capacity: Units,
    /// Whether the node is part of the cluster when the scenario starts.
    pub starts_up: bool,
    /// Whether the node is paused when the scenario starts (`wsfc:W-NODE-06`).
    pub starts_paused: bool,
    /// Whether Windows was waiting for a restart. It changes no run.
    pub has_restart_pending: bool,
    /// Whether the estate has an export of the node's registry. Without one, the values that a service reads
    /// there are unknown.
    pub registry_known: bool,
    /// The values in the node's registry export.
    pub registry: Values,
    /// Registry keys, relative to HKLM, that a process of the node keeps open (`wsfc:W-CHK-07`).
    pub open_keys: Vec<String>,
    /// Whether each client has remote access to the SSIS DCOM application, indexed by client id.
    pub dcom: Vec<Access>,
    /// The time at which facts were read on this node, as the estate writes it.
    pub read_at: Option<String>,
    /// The Windows Server release on the node.
    pub windows: WindowsVersion,
    /// The SQL Server release on the node, if it states one of its own.
    pub sql_server: Option<SqlVersion>,
}

impl Cluster {
    /// Returns the set of all nodes.
    pub fn all_nodes(&self) -> NodeSet {
        self.nodes.ids().collect()
    }

    /// Returns the sites that the estate states, without the subnets that stand in for them.
    pub fn stated_sites(&self) -> impl Iterator<Item = (SiteId, &FaultDomain)> {
        self.sites.pairs().filter(|(_, site)| !site.is_subnet)
    }

    /// Returns the node or role of this cluster that serves the witness share, if any.
    pub(crate) fn witness_share_host(&self) -> Option<WitnessShareHost> {
        self.witness_share.as_ref()?.host
    }

    /// Returns the nodes that are configured to have a quorum vote (`NodeWeight` 1).
    pub fn weighted_nodes(&self) -> NodeSet {
        self.nodes.ids().filter(|node| self.nodes[*node].node_weight).collect()
    }

    /// Returns the heartbeat settings that apply between two nodes (`wsfc:W-HB-03`).
    pub(crate) fn heartbeat_between(&self, a: NodeId, b: NodeId) -> Heartbeat {
        let sites = (&self.nodes[a].site, &self.nodes[b].site);
        match sites {
            (Some(here), Some(there)) if here != there => self.cross_site,
            _ if self.nodes[a].subnet == self.nodes[b].subnet && self.shares_network(a, b) => {
                self.same_subnet
            }
            _ => self.cross_subnet,
        }
    }

    fn shares_network(&self, a: NodeId, b: NodeId) -> bool {
        self.networks.iter().any(|network| network.nodes.contains(a) && network.nodes.contains(b))
    }

    /// Returns the heartbeat routes between two nodes (`wsfc:W-HB-01`).
    pub(crate) fn routes(&self, one: NodeId, other: NodeId) -> Vec<Route> {
        let (a, b) = (one.min(other), one.max(other));
        let is_shared = |(_, network): &(NetworkId, &Network)| {
            network.role != NetworkRole::None && network.nodes.contains(a) && network.nodes.contains(b)
        };
        let direct: Vec<Route> =
            self.networks.pairs().filter(is_shared).map(|(via, _)| Route { via: Some(via), a, b }).collect();
        if direct.is_empty() { vec![Route { via: None, a, b }] } else { direct }
    }

    /// Returns the networks that a node has an adapter in and that carry heartbeats.
    pub(crate) fn networks_of(&self, node: NodeId) -> impl Iterator<Item = NetworkId> {
        let carries_heartbeats = move |(_, network): &(NetworkId, &Network)| {
            network.role != NetworkRole::None && network.nodes.contains(node)
        };
        self.networks.pairs().filter(carries_heartbeats).map(|(id, _)| id)
    }
}
