//! Groups (clustered roles): sets of resources that fail over together.

use super::ids::{GroupSetId, NodeId, ResourceId};
use super::time::Millis;

/// A group (clustered role) with its policies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Group {
    /// The name of the group.
    pub name: String,
    /// The node that owns the group when the scenario starts.
    pub owner_node: NodeId,
    /// `PreferredOwners`: the nodes on which the group should run, best first; empty when none are set
    /// (`wsfc:W-PLC-01`).
    pub preferred_owners: Vec<NodeId>,
    /// `FailoverThreshold`: the maximum number of failovers per period; `None` is the default, one less than
    /// the number of nodes (`wsfc:W-FO-04`).
    pub failover_threshold: Option<u32>,
    /// `FailoverPeriod`: the period in which failovers count toward the threshold (`wsfc:W-FO-05`).
    pub failover_period: Millis,
    /// The group's resources, sorted by name.
    pub resources: Vec<ResourceId>,
    /// Whether the group is the core group `Cluster Group`, which holds the quorum witness (`wsfc:W-GRP-05`).
    pub core: bool,
    /// Whether the group is `Available Storage`, which holds the disks that no role uses.
    pub is_available_storage: bool,
    /// Whether the group has a resource of type `Virtual Machine` (`wsfc:W-NODE-09`).
    pub virtual_machine: bool,
    /// `ResiliencyPeriod`: how long the group's virtual machines stay on an isolated node; `None` is the
    /// cluster's default (`wsfc:W-NODE-09`).
    pub resiliency_period: Option<Millis>,
    /// `Priority`: the group's rank in the start order; always `Medium` before Windows Server 2012
    /// (`wsfc:W-START-01`).
    pub priority: Priority,
    /// `PersistentState`: whether the group is meant to be online when the scenario starts
    /// (`wsfc:W-START-06`).
    pub persistent_state: bool,
    /// `ColdStartSetting`: whether the group starts with the cluster; always `Always` before Windows Server
    /// 2016 (`wsfc:W-START-06`).
    pub cold_start_setting: ColdStartSetting,
    /// `DefaultOwner`: the node on which an administrator last placed the group (`wsfc:W-START-07`).
    pub default_owner: Option<NodeId>,
    /// `GroupStartDelay`: the wait before the group starts automatically, 0 to 30 min (`wsfc:W-START-08`).
    pub group_start_delay: Millis,
    /// The hours in which the group may fail back; `None` is `AutoFailbackType` 0, no failback
    /// (`wsfc:W-FB-01`).
    pub failback: Option<FailbackWindow>,
    /// `AntiAffinityClassNames`, in lower case. Groups that share a class avoid each other's nodes
    /// (`wsfc:W-PLC-09`).
    pub anti_affinity_class_names: Vec<String>,
    /// `PreferredSite`: the site in which the group starts by preference, in lower case; always `None` before
    /// Windows Server 2016 (`wsfc:W-PLC-12`).
    pub preferred_site: Option<String>,
    /// The group set that the group belongs to, if any (`wsfc:W-START-09`).
    pub set: Option<GroupSetId>,
}

/// The `Priority` of a group, ordered from lowest to highest (`wsfc:W-START-01`, `W-START-03`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// Priority 0: the group never starts automatically, so an administrator must bring it online.
    NoAutoStart,
    /// Low group priority, with the value 1000.
    Low,
    /// Medium group priority, with the value 2000. It is the default.
    Medium,
    /// High group priority, with the value 3000.
    High,
}

/// `ColdStartSetting`: whether a group starts with the cluster; Windows Server 2016 and later
/// (`wsfc:W-START-06`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColdStartSetting {
    /// Setting 0: the group starts when the cluster starts.
    Always,
    /// Setting 1: the group does not start with the cluster.
    DoNotStart,
    /// Setting 2: the group may start with the cluster.
    Allowed,
}

/// The whole hours in which a group may fail back, in the cluster's local time (`wsfc:W-FB-03` to `W-FB-06`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailbackWindow {
    /// No failback window is set, so the group fails back immediately.
    Always,
    /// The group may fail back from `start`:00 to `end`:00. The window spans midnight if `start` is later
    /// than `end`.
    Hours {
        /// `FailbackWindowStart`: the hour at which the window opens, 0 to 23.
        start: u8,
        /// `FailbackWindowEnd`: the hour at which the window closes, 0 to 23.
        end: u8,
    },
}
