//! Volumes, files and package stores.

use super::client::Rights;
use super::ids::{FileId, IdVec, NodeId, PackageId, ResourceId, ServiceId, StoreId};

/// Where a file or folder lives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Volume {
    /// A local disk of this node, which is always available to it.
    Local(NodeId),
    /// A clustered disk: reachable on the node where the resource is online (`wsfc:W-DISK-01`).
    Disk(ResourceId),
    /// A share outside the cluster.
    Share,
}

/// A file that exists at the start or that the script creates.
#[derive(Debug, Clone)]
pub struct File {
    /// The volume that holds the file.
    pub volume: Volume,
    /// Its path, as first written.
    pub path: String,
}

/// A resolved path. On a clustered disk it is one file or folder; a local path is a different one on each
/// node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Located<I> {
    /// The same file or folder from every node.
    Shared(I),
    /// A different file or folder on each node.
    PerNode(IdVec<NodeId, I>),
}

impl<I: Copy> Located<I> {
    /// The file or folder that the path refers to on a node.
    pub fn on(&self, node: NodeId) -> I {
        match self {
            Located::Shared(thing) => *thing,
            Located::PerNode(things) => things[node],
        }
    }
}

/// A resolved file path.
pub type FilePath = Located<FileId>;
/// A resolved folder path.
pub type FolderPath = Located<StoreId>;

/// A folder or msdb database that holds SSIS packages.
#[derive(Debug, Clone)]
pub struct Store {
    /// The kind and location of the store.
    pub kind: StoreKind,
    /// The packages in it when the scenario starts.
    pub packages: Vec<PackageId>,
}

/// Kinds of package store.
#[derive(Debug, Clone)]
pub enum StoreKind {
    /// A folder.
    Folder {
        /// The volume that holds the folder.
        volume: Volume,
        /// The folder's path.
        path: String,
        /// Whether the estate lists the folder as existing.
        exists: bool,
        /// Each client's rights on it; `None` where the estate states no permissions.
        rights: Vec<Option<Rights>>,
    },
    /// The msdb database of a failover cluster instance.
    ClusteredMsdb(ResourceId),
    /// The msdb database of a stand-alone instance.
    LocalMsdb(ServiceId),
}
