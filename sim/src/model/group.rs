//! Groups (clustered roles): sets of resources that fail over together.

use super::ids::{GroupSetId, NodeId, ResourceId};
use super::time::Millis;

/// A group (clustered role) with its policies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Group {
    /// The name of the group.
    pub name: String,
    /// The node that owns it when the scenario starts.
    pub owner_node: NodeId,
    /// `PreferredOwners`, in order; empty when none are set (`wsfc:W-PLC-01`).
    pub preferred_owners: Vec<NodeId>,
    /// `FailoverThreshold`: the maximum failovers per period; `None` is the default, nodes - 1
    /// (`wsfc:W-FO-04`).
    pub failover_threshold: Option<u32>,
    /// `FailoverPeriod`: the period in which failovers count toward the threshold (`wsfc:W-FO-05`).
    pub failover_period: Millis,
    /// The group's resources, sorted by name.
    pub resources: Vec<ResourceId>,
    /// Whether it is `Cluster Group`, which holds the witness (`wsfc:W-GRP-05`).
    pub core: bool,
    /// Whether it is `Available Storage`, which holds the disks that no role uses.
    pub available_storage: bool,
    /// Whether it has a resource of type `Virtual Machine` (`wsfc:W-NODE-09`).
    pub virtual_machine: bool,
    /// `ResiliencyPeriod`: how long its virtual machines stay on an isolated node; `None` is the cluster's
    /// default (`wsfc:W-NODE-09`).
    pub resiliency_period: Option<Millis>,
    /// `Priority`: its rank in the start order; always `Medium` below 2012 (`wsfc:W-START-01`).
    pub priority: Priority,
    /// `PersistentState`: whether the group is meant to be online when the scenario starts
    /// (`wsfc:W-START-06`).
    pub persistent_state: bool,
    /// `ColdStartSetting`: whether the group starts with the cluster; always `Always` below 2016
    /// (`wsfc:W-START-06`).
    pub cold_start_setting: ColdStartSetting,
    /// `DefaultOwner`: the node of the last explicit placement (`wsfc:W-START-07`).
    pub default_owner: Option<NodeId>,
    /// `GroupStartDelay`: the wait before the group starts automatically, 0 to 30 min (`wsfc:W-START-08`).
    pub group_start_delay: Millis,
    /// When the group may fail back; `None` is `AutoFailbackType` 0, no failback (`wsfc:W-FB-01`).
    pub failback: Option<FailbackWindow>,
    /// `AntiAffinityClassNames`, in lower case. Groups that share a class avoid each other's nodes
    /// (`wsfc:W-PLC-09`).
    pub anti_affinity_class_names: Vec<String>,
    /// `PreferredSite`, in lower case; always `None` below 2016 (`wsfc:W-PLC-12`).
    pub preferred_site: Option<String>,
    /// The group set it is in (`wsfc:W-START-09`).
    pub set: Option<GroupSetId>,
}

/// The `Priority` of a group, ordered from lowest to highest (`wsfc:W-START-01`, `W-START-03`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// 0: an operator must bring it online every time.
    NoAutoStart,
    /// Priority 1000.
    Low,
    /// Priority 2000, the default.
    Medium,
    /// Priority 3000.
    High,
}

/// `ColdStartSetting`: whether a group starts with the cluster; 2016 and later (`wsfc:W-START-06`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColdStartSetting {
    /// 0: start it when the cluster starts.
    Always,
    /// 1: do not start it with the cluster.
    DoNotStart,
    /// 2: it may start with the cluster.
    Allowed,
}

/// When a group may fail back, in whole hours of the cluster's local time (`wsfc:W-FB-03` to `W-FB-06`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailbackWindow {
    /// No window is set, so the group fails back immediately.
    Always,
    /// From `start`:00 to `end`:00, past midnight when `start` is the later one.
    Hours {
        /// `FailbackWindowStart`: the hour at which the window opens, 0 to 23.
        start: u8,
        /// `FailbackWindowEnd`: the hour at which the window closes, 0 to 23.
        end: u8,
    },
}
