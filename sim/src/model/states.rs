//! The states of resources, groups and nodes, with Microsoft's names (`wsfc:W-RES-01`, `W-GRP-01`,
//! `W-NODE-01`).

/// The state of a cluster resource (`wsfc:W-RES-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the variants are Microsoft's names")]
pub enum ResourceState {
    Offline,
    OnlinePending,
    Online,
    OfflinePending,
    Failed,
}

impl ResourceState {
    /// Returns whether the resource is coming online or going offline.
    pub fn is_pending(self) -> bool {
        matches!(self, ResourceState::OnlinePending | ResourceState::OfflinePending)
    }

    /// Returns the name that Windows gives the resource state.
    pub fn name(self) -> &'static str {
        match self {
            ResourceState::Offline => "Offline",
            ResourceState::OnlinePending => "OnlinePending",
            ResourceState::Online => "Online",
            ResourceState::OfflinePending => "OfflinePending",
            ResourceState::Failed => "Failed",
        }
    }
}

/// The state of a group, derived from the states of its resources (`wsfc:W-GRP-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the variants are Microsoft's names")]
pub enum GroupState {
    Online,
    Offline,
    Failed,
    PartialOnline,
    Pending,
}

impl GroupState {
    /// Returns the name that Windows gives the group state.
    pub fn name(self) -> &'static str {
        match self {
            GroupState::Online => "Online",
            GroupState::Offline => "Offline",
            GroupState::Failed => "Failed",
            GroupState::PartialOnline => "PartialOnline",
            GroupState::Pending => "Pending",
        }
    }

    /// Derives the state of a group from those of its resources, with the precedence of `wsfc:W-GRP-01`.
    pub fn of(resources: impl Iterator<Item = ResourceState>) -> GroupState {
        let seen = resources.fold(0_u8, |seen, state| seen | 1 << state as u8);
        let any = |state: ResourceState| seen & 1 << state as u8 != 0;
        let all = |state: ResourceState| seen & !(1 << state as u8) == 0;
        if any(ResourceState::Failed) {
            GroupState::Failed
        } else if any(ResourceState::OnlinePending) || any(ResourceState::OfflinePending) {
            GroupState::Pending
        } else if all(ResourceState::Offline) {
            GroupState::Offline
        } else if all(ResourceState::Online) {
            GroupState::Online
        } else {
            GroupState::PartialOnline
        }
    }
}

/// The state of a node, derived from cluster membership (`wsfc:W-NODE-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the variants are Microsoft's names")]
pub enum NodeState {
    Up,
    Down,
    Paused,
    Joining,
}

impl NodeState {
    /// Returns the name that Windows gives the node state.
    pub fn name(self) -> &'static str {
        match self {
            NodeState::Up => "Up",
            NodeState::Down => "Down",
            NodeState::Paused => "Paused",
            NodeState::Joining => "Joining",
        }
    }
}

/// The `StatusInformation` of a node, which supplements its state (`wsfc:W-NODE-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
#[allow(missing_docs, reason = "the variants are Microsoft's names")]
pub enum NodeStatus {
    #[default]
    Normal,
    Isolated,
    Quarantined,
    DrainInProgress,
    DrainCompleted,
    DrainFailed,
    AvoidPlacement,
}

impl NodeStatus {
    /// Every node status, in variant order.
    pub const ALL: [NodeStatus; 7] = [
        NodeStatus::Normal,
        NodeStatus::Isolated,
        NodeStatus::Quarantined,
        NodeStatus::DrainInProgress,
        NodeStatus::DrainCompleted,
        NodeStatus::DrainFailed,
        NodeStatus::AvoidPlacement,
    ];

    /// Returns the name that Windows gives the node status.
    pub fn name(self) -> &'static str {
        match self {
            NodeStatus::Normal => "Normal",
            NodeStatus::Isolated => "Isolated",
            NodeStatus::Quarantined => "Quarantined",
            NodeStatus::DrainInProgress => "DrainInProgress",
            NodeStatus::DrainCompleted => "DrainCompleted",
            NodeStatus::DrainFailed => "DrainFailed",
            NodeStatus::AvoidPlacement => "AvoidPlacement",
        }
    }

    /// Returns whether a node with this status may become the owner of groups (`wsfc:W-PLC-02`).
    pub(crate) fn can_own_groups(self) -> bool {
        !matches!(self, NodeStatus::Isolated | NodeStatus::Quarantined)
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn group_state_follows_the_published_precedence_for_every_pair() {
        use ResourceState::*;
        let all = [Offline, OnlinePending, Online, OfflinePending, Failed];
        for a in all {
            for b in all {
                let expected = match (a, b) {
                    (Failed, _) | (_, Failed) => GroupState::Failed,
                    (OnlinePending | OfflinePending, _) | (_, OnlinePending | OfflinePending) => {
                        GroupState::Pending
                    }
                    (Online, Online) => GroupState::Online,
                    (Offline, Offline) => GroupState::Offline,
                    _ => GroupState::PartialOnline,
                };
                assert_eq!(GroupState::of([a, b].into_iter()), expected, "{a:?} {b:?}");
            }
        }
        assert_eq!(GroupState::of(std::iter::empty::<ResourceState>()), GroupState::Offline);
    }
}
