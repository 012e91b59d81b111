//! The configuration of the SSIS service, actual and intended.

use super::ids::{ContentId, FileId, ResourceId, ServiceId, StoreId};
use super::ids::{IdVec, NodeId};
use super::storage::FolderPath;

/// A service configuration file, parsed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ServiceConfig {
    /// A configuration that the service accepts.
    Valid(Configuration),
    /// A malformed or invalid file. The service logs event 273 and uses its built-in defaults.
    Invalid {
        /// A description of the error.
        reason: String,
    },
    /// The estate does not say what the file holds, or whether it exists.
    Unknown,
}

/// The `DtsServiceConfiguration` element of an SSIS configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Configuration {
    /// `StopExecutingPackagesOnShutdown`: whether running packages stop with the service.
    pub stop_executing_packages_on_shutdown: bool,
    /// `TopLevelFolders`: the package folders that clients see, in order.
    pub folders: Vec<TopLevelFolder>,
}

/// A `Folder` element of an SSIS configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopLevelFolder {
    /// `Name`: the folder name that clients see.
    pub name: String,
    /// The location of the folder's packages.
    pub store: FolderStore,
}

/// Where a top-level folder's packages are.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FolderStore {
    /// `SqlServerFolder`: the packages are in the msdb database of an instance.
    SqlServer {
        /// `ServerName`: the SQL Server instance, as written in the file.
        server_name: String,
        /// The instance that the name resolves to on each node, when the service sees the node's own name.
        on_node: IdVec<NodeId, SqlTarget>,
        /// The instance that the name resolves to when the service sees a network name instead
        /// (`UseNetworkName`).
        on_network_name: Vec<(ResourceId, SqlTarget)>,
    },
    /// `FileSystemFolder`: the packages are files in a folder.
    FileSystem {
        /// `StorePath`: the folder's path, as written in the file.
        store_path: String,
        /// The folder that the path resolves to; `None` for an empty path.
        folder: Option<FolderPath>,
    },
}

/// The SQL Server instance that a `ServerName` resolves to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SqlTarget {
    /// A failover cluster instance, by its virtual server name.
    Clustered {
        /// The `SQL Server` resource.
        resource: ResourceId,
        /// The instance's msdb package store.
        store: StoreId,
    },
    /// A stand-alone instance on a node.
    Local {
        /// The database engine service.
        service: ServiceId,
        /// The instance's msdb package store.
        store: StoreId,
    },
    /// No instance of the estate has that name.
    Nothing,
}

impl SqlTarget {
    /// The instance's msdb package store, if the instance exists.
    pub fn store(self) -> Option<StoreId> {
        match self {
            SqlTarget::Clustered { store, .. } | SqlTarget::Local { store, .. } => Some(store),
            SqlTarget::Nothing => None,
        }
    }
}

/// The configuration that a clustered SSIS service is meant to use.
#[derive(Debug, Clone)]
pub struct Intended {
    /// The SSIS resource.
    pub resource: ResourceId,
    /// The configuration file; `None` if the estate does not imply one.
    pub configuration_file: Option<FileId>,
    /// The instance that holds msdb.
    pub sql: Option<SqlTarget>,
    /// The package folder.
    pub store: Option<StoreId>,
    /// For users: `stated`, or an explanation of how each part was derived.
    pub derivation: String,
}

/// The `ServerName` that the SSIS service uses when it has no readable configuration file.
pub const BUILT_IN_SERVER_NAME: &str = ".";
/// The store path the service uses when it has no readable file.
pub const BUILT_IN_STORE_PATH: &str = r"..\Packages";

/// The id of the built-in default configuration, which is always first in `Estate::contents`.
pub fn built_in_defaults() -> ContentId {
    super::ids::Id::from_index(0)
}
