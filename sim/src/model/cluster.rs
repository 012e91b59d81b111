//! The cluster itself: nodes, heartbeats, quorum.

use super::capacity::Units;
use super::client::Access;
use super::ids::{IdVec, NetworkId, NodeId, NodeSet, ResourceId, SiteId};
use super::network::{Network, NetworkRole, Route};
use super::registry::Values;
use super::time::{Millis, Timing};
use super::version::WindowsVersion;

/// Cluster-wide settings.
#[derive(Debug, Clone)]
pub struct Cluster {
    /// The cluster's name; the name of its `Cluster Group` network name.
    pub name: String,
    /// The Windows Server release, which is the same on all nodes.
    pub windows: WindowsVersion,
    /// The nodes, ascending by NodeID.
    pub nodes: IdVec<NodeId, Node>,
    /// Heartbeats between nodes of one subnet.
    pub same_subnet: Heartbeat,
    /// Heartbeats between nodes of different subnets.
    pub cross_subnet: Heartbeat,
    /// Heartbeats between nodes of different sites, 2016 and later (`wsfc:W-HB-03`).
    pub cross_site: Heartbeat,
    /// The cluster networks, sorted by name. An estate that lists none gets one that connects all nodes.
    pub networks: IdVec<NetworkId, Network>,
    /// `ClusSvcRegroupTickInMilliseconds`: the time unit of the membership protocol, 50 to 1000 ms
    /// (`wsfc:W-RG-02`).
    pub regroup_tick: Millis,
    /// `ClusSvcRegroupOpeningTimeout` + `ClusSvcRegroupStageTimeout`: the delay that an unresponsive member
    /// adds to a membership change (`wsfc:W-RG-03`).
    pub regroup_stage_limits: Millis,
    /// `ClusSvcRegroupPruningTimeout`: the further delay when only some members can reach each other
    /// (`wsfc:W-RG-03`, `W-RG-04`).
    pub regroup_pruning_timeout: Millis,
    /// `QuorumArbitrationTimeMax`: the time limit for winning the witness (`wsfc:W-RG-07`).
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
    /// `ResiliencyLevel`: when an unreachable node keeps its virtual machines; `None` below 2016
    /// (`wsfc:W-NODE-09`).
    pub resiliency_level: Option<ResiliencyLevel>,
    /// `ResiliencyDefaultPeriod`: how long virtual machines stay on an isolated node by default
    /// (`wsfc:W-NODE-09`).
    pub resiliency_default_period: Millis,
    /// `QuarantineThreshold`: how often a node must drop out within an hour to be quarantined; `None` below
    /// 2016 (`wsfc:W-NODE-10`).
    pub quarantine_threshold: Option<u32>,
    /// `QuarantineDuration`: how long a quarantined node may not join (`wsfc:W-NODE-10`).
    pub quarantine_duration: Millis,
    /// `DiskArbInterval`: the time between renewals of a disk reservation (`wsfc:W-DISK-02`).
    pub disk_arb_interval: Millis,
    /// `DynamicQuorum`: whether votes are reassigned as nodes leave and join; false below 2012
    /// (`wsfc:W-Q-04`, `W-Q-05`).
    pub dynamic_quorum: bool,
    /// `DrainOnShutdown`: whether a stopping node moves its groups away first; false below 2012 R2
    /// (`wsfc:W-NODE-07`).
    pub drain_on_shutdown: bool,
    /// `ShutdownTimeoutInMinutes`: how long a stopping node waits for its resources (`wsfc:W-NODE-07`).
    pub shutdown_timeout: Millis,
    /// `DisableGroupPreferredOwnerRandomization`: whether a group without preferred owners fails over in node
    /// order, not at random; 2008 and 2008 R2 only (`wsfc:W-PLC-06`).
    pub disable_preferred_owner_randomization: bool,
    /// `LowerQuorumPriorityNodeID`: the node that loses its vote in a tie break (`wsfc:W-Q-10`).
    pub lower_quorum_priority_node: Option<NodeId>,
    /// The witness, if one is configured.
    pub witness: Option<Witness>,
    /// The share of a file share witness, if its path is stated.
    pub witness_share: Option<WitnessShare>,
    /// The sites that have nodes, sorted by name.
    pub sites: IdVec<SiteId, FaultDomain>,
    /// Whether the quorum type is "disk only", in which nodes have no votes (`wsfc:W-Q-02`).
    pub disk_only: bool,
    /// The time from power-on until the Cluster service runs.
    pub node_boot: Timing,
    /// `ClusterEnforcedAntiAffinity`: whether a group stays offline rather than share a node with a
    /// conflicting one (`wsfc:W-PLC-10`).
    pub enforced_anti_affinity: bool,
    /// `PreferredSite`, in lower case; always `None` below 2016 (`wsfc:W-PLC-12`).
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
    /// Whether a heartbeat threshold depends on the assumption `kb3153887`.
    pub thresholds_are_assumed: bool,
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
    /// The number of consecutive missed heartbeats that logs a warning: 40 % of the threshold
    /// (`wsfc:W-HB-04`, `observed:O-011`).
    pub fn warning(self) -> u64 {
        (self.threshold * 2).div_ceil(5)
    }

    /// The longest time until a crashed node is detected (`wsfc:W-HB-02`).
    pub fn detection(self) -> Millis {
        self.delay.times(self.threshold)
    }
}

/// `ResiliencyLevel`: when an unreachable node is isolated instead of losing its virtual machines
/// (`wsfc:W-NODE-09`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ResiliencyLevel {
    /// 1: isolate a node only if it announced that it is disconnected.
    IsolateOnSpecialHeartbeat,
    /// 2: always isolate the node.
    AlwaysIsolate,
}

/// `HangRecoveryAction`: what the kernel does when the Cluster service hangs (`wsfc:W-NODE-12`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HangRecoveryAction {
    /// 0: do nothing.
    Nothing,
    /// 1: log an event.
    Log,
    /// 2, 4, 5, 6: terminate the process, with or without a dump.
    EndProcess,
    /// 3: stop the machine with bugcheck 0x9E and reboot.
    Bugcheck,
}

impl HangRecoveryAction {
    /// Describes the action for users.
    pub fn text(self) -> &'static str {
        match self {
            HangRecoveryAction::Nothing => "nothing is done",
            HangRecoveryAction::Log => "it is logged",
            HangRecoveryAction::EndProcess => "the process is ended",
            HangRecoveryAction::Bugcheck => "the machine is stopped (0x9E)",
        }
    }
}

/// The quorum witness.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Witness {
    /// The quorum resource, which is in the core group.
    pub resource: ResourceId,
    /// Disk, file share or cloud.
    pub kind: WitnessKind,
    /// How long arbitration for the witness takes.
    pub challenge: Millis,
}

/// The share of a file share witness.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WitnessShare {
    /// `SharePath`, normalized for comparison.
    pub path: String,
    /// The part of this cluster that serves it; `None` for a server outside the cluster.
    pub host: Option<ShareHost>,
}

/// A part of the cluster that serves the witness share, which is lost whenever that part is down (`wsfc:W-Q-26`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ShareHost {
    /// The machine of a node, whether its Cluster service runs or not.
    Node(NodeId),
    /// The file server, network name or address of a role.
    Resource(ResourceId),
    /// The node that currently owns the witness. The path names `localhost`, or a cluster name that has no
    /// resource in the estate.
    WitnessOwner,
}

/// A site: a set of nodes that can lose power together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultDomain {
    /// The site name.
    pub name: String,
    /// The nodes in the site.
    pub nodes: NodeSet,
    /// Whether the file server with the witness share is in this site; `None` if the estate doesn't say where
    /// it is.
    pub has_witness: Option<bool>,
}

/// Kinds of witness (`wsfc:W-Q-02`).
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
    /// Computer name.
    pub name: String,
    /// `NodeID`: the node's number, assigned in join order (`wsfc:W-NODE-16`).
    pub number: u16,
    /// `NodeWeight`: whether the node has a vote (`wsfc:W-Q-03`).
    pub node_weight: bool,
    /// An index for the subnet of the node's cluster address. Nodes with the same index share a subnet.
    pub subnet: u16,
    /// Its site, in lower case; always `None` below 2016 (`wsfc:W-HB-03`, `W-PLC-12`).
    pub site: Option<String>,
    /// The node's capacity, or the default for all nodes if it has none.
    pub capacity: Units,
    /// Whether the node is part of the cluster when the scenario starts.
    pub starts_up: bool,
    /// Whether the node is paused when the scenario starts (`wsfc:W-NODE-06`).
    pub starts_paused: bool,
    /// Whether the estate has an export of the node's registry. Without one, the values that a service reads
    /// there are unknown.
    pub registry_known: bool,
    /// The registry values in the node's export.
    pub registry: Values,
    /// Registry keys, relative to HKLM, that a process of the node keeps open (`wsfc:W-CHK-07`).
    pub open_keys: Vec<String>,
    /// Whether each client has remote access to the SSIS DCOM application, indexed by client id.
    pub dcom: Vec<Access>,
}

impl Cluster {
    /// The set of all nodes.
    pub fn all_nodes(&self) -> NodeSet {
        self.nodes.ids().collect()
    }

    /// The part of this cluster that serves the witness share, if any.
    pub fn share_host(&self) -> Option<ShareHost> {
        self.witness_share.as_ref()?.host
    }

    /// The nodes whose `NodeWeight` is 1.
    pub fn weighted_nodes(&self) -> NodeSet {
        self.nodes.ids().filter(|node| self.nodes[*node].node_weight).collect()
    }

    /// The heartbeat settings that apply between two nodes (`wsfc:W-HB-03`).
    pub fn heartbeat_between(&self, a: NodeId, b: NodeId) -> Heartbeat {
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

    /// The routes between two nodes (`wsfc:W-HB-01`).
    pub fn routes(&self, one: NodeId, other: NodeId) -> Vec<Route> {
        let (a, b) = (one.min(other), one.max(other));
        let shared = |(_, network): &(NetworkId, &Network)| {
            network.role != NetworkRole::None && network.nodes.contains(a) && network.nodes.contains(b)
        };
        let direct: Vec<Route> =
            self.networks.pairs().filter(shared).map(|(via, _)| Route { via: Some(via), a, b }).collect();
        if direct.is_empty() { vec![Route { via: None, a, b }] } else { direct }
    }

    /// The networks that a node has an adapter in and that carry heartbeats.
    pub fn networks_of(&self, node: NodeId) -> impl Iterator<Item = NetworkId> {
        let of_node = move |(_, network): &(NetworkId, &Network)| {
            network.role != NetworkRole::None && network.nodes.contains(node)
        };
        self.networks.pairs().filter(of_node).map(|(id, _)| id)
    }
}
