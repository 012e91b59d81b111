//! The pending work of groups: drains, start order waits, anti-affinity conflicts and failbacks.

use crate::model::ids::NodeId;
use crate::world::queue::Timer;

/// The state of a drain, which moves all groups off a node (`wsfc:W-DRAIN-01`, `W-NODE-07`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Drain {
    /// The destination for all groups, if the command named one.
    pub to: Option<NodeId>,
    /// What happens to a resource group that no other node can take during this drain.
    pub stuck: UndrainableGroup,
    /// Whether some group could not be moved off the node.
    pub failed: bool,
    /// Whether the simulation's log already says that lower-priority groups are waiting to be moved off the
    /// node, so that it is said only once.
    pub told: bool,
    /// Whether groups may still be queued to move. Without it, every event would search all groups for one.
    pub has_queue: bool,
}

/// What happens to a resource group that cannot be moved off a node that is being drained.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum UndrainableGroup {
    /// The group stays online on its node, and the drain fails (`wsfc:W-DRAIN-02`).
    Stays,
    /// The group is stopped and moved as failed (`-ForceDrain`).
    Forced,
    /// The group goes offline, because its node is shutting down.
    Stops,
}

/// The state of a group that is waiting for its turn to come online (`wsfc:W-START-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct StartWait {
    /// The condition that the resource group waits for before it starts. The conditions apply one after
    /// another, in the order of [`StartStage`]'s variants.
    pub stage: StartStage,
    /// Whether the simulation's log already says that the group is waiting to come online, so that it is said
    /// only once.
    pub told: bool,
    /// The timer that ends the wait for the current condition.
    pub timer: Option<Timer>,
    /// Whether the group's wait for the condition in `stage` has timed out.
    pub over: bool,
}

/// A condition that a group waits for before it comes online.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StartStage {
    /// The resource group waits until the core cluster group has stopped changing state (`wsfc:W-START-05`).
    Core,
    /// The group waits until this node, its default or preferred owner, is up (`wsfc:W-START-07`).
    Owner(NodeId),
    /// The group waits until the group sets that its own set depends on are ready (`wsfc:W-START-09`).
    Sets,
    /// The group waits until no group of a higher priority is pending (`wsfc:W-START-02`).
    Priority,
    /// The group waits until its GroupStartDelay has passed (`wsfc:W-START-08`).
    Delay,
}

/// Why anti-affinity keeps a group offline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum AntiAffinityBlock {
    /// Every node that could run the resource group already owns a group that anti-affinity keeps apart from
    /// it.
    Everywhere,
    /// The resource group has reached its restart threshold on its owner node, and every other node owns a
    /// group that anti-affinity keeps apart from it.
    Elsewhere,
}

/// The destination of a pending failback.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Failback {
    /// The group fails back to its most preferred owner (`wsfc:W-FB-02`).
    Policy,
    /// The group fails back to the node that it was drained from (`wsfc:W-DRAIN-03`).
    To(NodeId),
}

/// Whether a group set (resource groups that start together) counts as started for the sets that depend on
/// it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct GroupSetWorld {
    /// Whether enough groups of the group set have reached the state that its StartupSetting requires, such
    /// as online.
    pub reached: bool,
    /// Whether StartupDelay has passed since enough groups started (`wsfc:W-START-09`).
    pub ready: bool,
    /// The timer for the end of StartupDelay.
    pub timer: Option<Timer>,
}
