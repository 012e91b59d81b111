//! Notifications from a lower layer of the engine to the higher ones.

use crate::model::ids::EstateId;
use crate::model::ids::*;

/// A change in one layer of the engine that a higher layer must react to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LayerNotification {
    /// The last resource of a group that was going offline is offline.
    GroupWentOffline(GroupId),
    /// A resource has reached its restart threshold on its current node.
    RestartThresholdReached(ResourceId),
    /// The witness has gained or lost its ability to vote.
    WitnessUsabilityChanged,
    /// A stopping node has no running resources left.
    StoppingNodeDrained(NodeId),
    /// Some cluster members have stopped sending heartbeats to their peers without notice, because they
    /// stopped or removed those peers.
    HeartbeatsStopped,
    /// The resource of the quorum witness has failed.
    WitnessFailed,
    /// An older copy of the cluster database has become the current one, which undoes later property changes.
    /// The field identifies the version of the estate's settings that was current before.
    OlderSettingsRestored(EstateId),
}
