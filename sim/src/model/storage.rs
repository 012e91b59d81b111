//! Volumes, files and package stores.

use std::collections::BTreeMap;

use super::availability_group::ReplicaInstance;
use super::client::Rights;
use super::estate::Estate;
use super::ids::{ClientId, FileId, GroupId, Id, IdVec, NodeId, PackageId, ResourceId, ServiceId, StoreId};
use super::verb::RequestAction;

/// The local disk, clustered disk or share that holds a file or folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Volume {
    /// A local disk of this node, which is always available to it.
    Local(NodeId),
    /// A clustered disk: reachable on the node where the resource is online (`wsfc:W-DISK-01`).
    Disk(ResourceId),
    /// A network share outside the cluster, or a Cluster Shared Volume. Every node reaches both.
    Share,
}

/// What the folders of clustered instances show of their disks, beyond the dependencies.
#[derive(Debug, Clone, Default)]
pub struct DatabaseDisks {
    /// Each instance with each Cluster Shared Volume that holds its databases.
    pub shared_volumes: Vec<(ResourceId, ResourceId)>,
    /// The disks in the role of an instance that hold no database, and on which nothing depends.
    pub unneeded: Vec<ResourceId>,
    /// Every Cluster Shared Volume, whether or not it holds databases.
    pub all_shared_volumes: Vec<ResourceId>,
}

impl Estate {
    /// Returns the Cluster Shared Volume that a role stands for. Windows hides such a role, and does not list the
    /// volume as a resource.
    #[doc(hidden)]
    pub fn shared_volume_of_role(&self, role: GroupId) -> Option<ResourceId> {
        let role = &self.groups[role];
        let [disk] = role.resources[..] else { return None };
        let is_shared = self.database_disks.all_shared_volumes.contains(&disk);
        (is_shared && !role.core && !role.is_available_storage).then_some(disk)
    }
}

/// An SSIS configuration file that exists at the start or that the script creates.
#[derive(Debug, Clone)]
pub struct File {
    /// The volume that holds the file.
    pub volume: Volume,
    /// The path of the file, as first written in the input.
    pub path: String,
    /// The SSIS services that may not read it.
    pub closed_to: Vec<ServiceId>,
}

/// The file or folder that a path refers to. A path on a clustered disk is the same one from every node; a
/// local path is a different one on each.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ResolvedPath<I> {
    /// A path that refers to the same file or folder from every node.
    Shared(I),
    /// A local path, which refers to a different file or folder on each node.
    PerNode(IdVec<NodeId, I>),
}

impl<I: Copy> ResolvedPath<I> {
    /// Returns the file or folder that the path refers to on a node.
    pub fn on(&self, node: NodeId) -> I {
        match self {
            ResolvedPath::Shared(id) => *id,
            ResolvedPath::PerNode(ids) => ids[node],
        }
    }
}

/// A path that has been resolved to a file on each node.
pub type FilePath = ResolvedPath<FileId>;
/// A path that has been resolved to a package folder on each node.
pub type FolderPath = ResolvedPath<StoreId>;

/// A folder or msdb database that holds SSIS packages.
#[derive(Debug, Clone)]
pub struct Store {
    /// The kind and location of the package store.
    pub kind: StoreKind,
    /// The SSIS packages in the store when the scenario starts.
    pub packages: Vec<PackageId>,
    /// Whether Setup gives each node a store like this one, and none of them is known to hold packages.
    pub is_unused_default: bool,
    /// Whether it is a folder of Setup into which the collector did not look.
    pub is_unread: bool,
    /// The server of a file share or of an unlisted msdb; `None` for any other store.
    pub host: Option<StoreHost>,
    /// Whether the estate leaves it open that the store exists.
    pub is_unverified: bool,
    /// The store's entry in a file that a node names, or that clustered SSIS is meant to read.
    pub listing: Option<Listing>,
    /// The rights that a client has on one node only, through a local group or account of that node.
    pub local_rights: BTreeMap<(ClientId, NodeId), Rights>,
}

/// The entry of a store in an SSIS configuration file.
#[derive(Debug, Clone)]
pub struct Listing {
    /// The folder name that users see.
    pub title: String,
    /// Whether a checkpoint keeps SSIS from reading any file that has the entry.
    pub is_overridden: bool,
}

/// The server to which SSIS connects for a file share or an unlisted msdb.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub enum StoreHost {
    Node(NodeId),
    /// The node on which this network name or IP address is online.
    AccessPoint(ResourceId),
    /// A computer outside the cluster.
    Outside,
    /// Any computer, because the cluster's own names were not all collected.
    Unknown,
}

/// A SQL Server instance that an SSIS configuration names and the estate does not describe.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(hidden)]
pub struct UnlistedInstance {
    /// The host name or IP address.
    pub computer: String,
    pub instance: String,
    pub port: Option<u16>,
    /// A server name of the cluster that looks almost the same.
    pub similar: Option<String>,
}

impl std::fmt::Display for UnlistedInstance {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&super::service::server_name_of(&self.computer, &self.instance))?;
        self.port.map_or(Ok(()), |port| write!(f, ",{port}"))
    }
}

impl Store {
    /// Returns a store without packages, which no file lists.
    pub fn new(kind: StoreKind) -> Store {
        Store {
            kind,
            packages: Vec::new(),
            is_unused_default: false,
            is_unread: false,
            host: None,
            is_unverified: false,
            listing: None,
            local_rights: BTreeMap::new(),
        }
    }

    /// Whether users would miss the store: a file lists it, and it is more than an unused default of Setup.
    pub fn matters(&self) -> bool {
        self.listing.is_some() && !self.is_unused_default
    }

    /// Whether a client may do something in the store while `node` has it. Unread permissions deny nothing.
    pub(crate) fn permits(&self, client: ClientId, node: NodeId, action: RequestAction) -> bool {
        let Some(everywhere) = self.stated_rights(client) else { return true };
        std::iter::once(&everywhere).chain(self.local_rights.get(&(client, node))).any(
            |rights| match action {
                RequestAction::List => rights.list_folders,
                RequestAction::Load => rights.list_folders && rights.read,
                RequestAction::Save => rights.write,
            },
        )
    }

    fn stated_rights(&self, client: ClientId) -> Option<Rights> {
        let StoreKind::Folder { rights, .. } = &self.kind else { return None };
        rights[client.index()]
    }

    /// Whether it is a folder on another computer. Each node opens a Cluster Shared Volume by a local path.
    pub(crate) fn is_on_file_server(&self) -> bool {
        matches!(self.kind, StoreKind::Folder { .. }) && self.host.is_some()
    }

    /// Whether the store is a folder that is known not to exist.
    pub fn is_missing(&self) -> bool {
        matches!(self.kind, StoreKind::Folder { exists: false, .. }) && !self.is_unverified
    }

    /// Returns the SQL Server instance of the estate whose msdb this store is.
    pub fn instance(&self) -> Option<ReplicaInstance> {
        match self.kind {
            StoreKind::ClusteredMsdb(resource) => Some(ReplicaInstance::Clustered(resource)),
            StoreKind::LocalMsdb(service) => Some(ReplicaInstance::StandAlone(service)),
            StoreKind::Folder { .. } | StoreKind::UnlistedMsdb(_) => None,
        }
    }
}

/// The kind and location of an SSIS package store.
#[derive(Debug, Clone)]
pub enum StoreKind {
    /// A file system folder that holds SSIS packages.
    Folder {
        /// The volume that holds the folder.
        volume: Volume,
        /// The path of the package folder.
        path: String,
        /// Whether the estate lists the folder as existing.
        exists: bool,
        /// Each client's permissions on the folder on every node; `None` where the estate lists no permissions.
        rights: Vec<Option<Rights>>,
    },
    /// The msdb database of a failover cluster instance.
    ClusteredMsdb(ResourceId),
    /// The msdb database of a stand-alone instance.
    LocalMsdb(ServiceId),
    /// The msdb database of an instance that the estate does not describe.
    UnlistedMsdb(UnlistedInstance),
}
