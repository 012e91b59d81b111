//! The things of an estate, of any kind.

use super::ids::*;

/// A thing of an estate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants are kinds of things")]
pub enum Object {
    Cluster,
    Node(NodeId),
    Network(NetworkId),
    Between(NodeSet, NodeSet),
    Group(GroupId),
    Resource(ResourceId),
    Service(ServiceId),
    Checkpoint(CheckpointId),
    File(FileId),
    Entry(EntryId),
    Client(ClientId),
    Package(PackageId),
}
