//! Group sets and affinity rules: the start order and placement of groups relative to each other.

use super::ids::{GroupId, GroupSetId};
use super::time::Millis;

/// A set of groups that starts after the sets that it depends on; Windows Server 2016 and later
/// (`wsfc:W-START-09`).
#[derive(Debug, Clone)]
pub struct GroupSet {
    /// The name of the group set.
    pub name: String,
    /// The groups in the set, sorted by name.
    pub groups: Vec<GroupId>,
    /// The group sets that must be ready before this one starts.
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
    /// A group counts as started once it has begun to come online.
    Delay,
    /// A group counts as started once it is online.
    Online,
}

/// An enabled rule that keeps groups together or apart; Windows Server 2022 and later (`wsfc:W-PLC-11`).
#[derive(Debug, Clone)]
pub struct AffinityRule {
    /// Whether the rule keeps its groups together or apart, by node or by site.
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
    /// Returns whether the affinity rule keeps groups apart rather than together.
    pub(crate) fn separates(self) -> bool {
        matches!(self, AffinityKind::DifferentNode | AffinityKind::DifferentFaultDomain)
    }

    /// Returns whether the affinity rule applies to fault domains (sites) rather than nodes.
    pub(crate) fn is_about_fault_domains(self) -> bool {
        matches!(self, AffinityKind::SameFaultDomain | AffinityKind::DifferentFaultDomain)
    }
}
