//! Notifications from a lower layer of the engine to the higher ones.

use crate::model::ids::EstateId;
use crate::model::ids::*;

/// A change in one layer of the engine that a higher layer must react to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Notification {
    /// The last resource of a group that was going offline is offline.
    GroupDown(GroupId),
    /// A resource has reached its restart threshold on its current node.
    RestartThresholdReached(ResourceId),
    /// The witness has gained or lost its ability to vote.
    WitnessChanged,
    /// A stopping node has no running resources left.
    NodeEmpty(NodeId),
    /// Cluster members have stopped, or have removed other members, without notifying them.
    HeartbeatsStopped,
    /// The resource of the quorum witness has failed.
    WitnessFailed,
    /// An older copy of the cluster database has become current. The field is the estate version that applied
    /// until then.
    SettingsRestored(EstateId),
}
