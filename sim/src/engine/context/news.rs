//! How a layer of the engine tells those above it.

use crate::model::ids::EstateId;
use crate::model::ids::*;

/// What happened on one layer of the engine and is decided on a higher one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum News {
    /// The last resource that was going down is offline.
    GroupDown(GroupId),
    /// A resource has reached its restart threshold here.
    RestartsUsedUp(ResourceId),
    /// The witness can vote, or no longer.
    WitnessChanged,
    /// Nothing is left on a stopping node.
    NodeEmpty(NodeId),
    /// Members have stopped, or have dropped others, without telling them.
    PeersFellSilent,
    /// The witness resource has failed.
    WitnessFailed,
    /// An older cluster database counts again. These were the properties until then.
    SettingsRestored(EstateId),
}
