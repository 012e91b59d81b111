//! Group sets and affinity rules: the start order and placement of groups relative to each other.

use super::ids::{GroupId, GroupSetId};
use super::time::Millis;

/// A group set, 2016 and later: it starts after the sets it depends on (`wsfc:W-START-09`).
#[derive(Debug, Clone)]
pub struct GroupSet {
    /// The name of the set.
    pub name: String,
    /// The groups in the set, sorted by name.
    pub groups: Vec<GroupId>,
    /// The sets that must be ready before it starts.
    pub providers: Vec<GroupSetId>,
    /// `StartupSetting`: the state in which a group counts as started.
    pub startup_setting: StartupSetting,
    /// `StartupCount`: how many groups must have started for the set to be ready; at most all of them.
    pub startup_count: usize,
    /// `StartupDelay`: the wait after enough groups have started, until the set is ready.
    pub startup_delay: Millis,
}

/// `StartupSetting`: the state in which a group of a set counts as started.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StartupSetting {
    /// The group has begun to come online.
    Delay,
    /// The group is online.
    Online,
}

/// An affinity rule that is enabled, 2022 and later (`wsfc:W-PLC-11`).
#[derive(Debug, Clone)]
pub struct AffinityRule {
    /// Whether the groups are kept together or apart.
    pub kind: AffinityKind,
    /// The groups that the rule applies to, sorted by name.
    pub groups: Vec<GroupId>,
}

/// The placement that an affinity rule requires. A fault domain is a site here.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are Microsoft's words")]
pub enum AffinityKind {
    SameNode,
    DifferentNode,
    SameFaultDomain,
    DifferentFaultDomain,
}

impl AffinityKind {
    /// Whether it keeps groups apart rather than together.
    pub fn separates(self) -> bool {
        matches!(self, AffinityKind::DifferentNode | AffinityKind::DifferentFaultDomain)
    }

    /// Whether it applies to fault domains rather than nodes.
    pub fn is_about_fault_domains(self) -> bool {
        matches!(self, AffinityKind::SameFaultDomain | AffinityKind::DifferentFaultDomain)
    }
}
