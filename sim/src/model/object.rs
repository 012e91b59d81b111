//! A reference to any object of an estate.

use super::ids::*;

/// A reference to an object of an estate, of any kind.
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
