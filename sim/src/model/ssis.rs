//! The configuration of the SSIS service, actual and intended.

use super::ids::{ContentId, FileId, ResourceId, ServiceId, StoreId};
use super::ids::{IdVec, NodeId};
use super::storage::FolderPath;
use super::verb::StoreName;

/// The parsed content of an SSIS service configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ServiceConfig {
    /// A configuration that the SSIS service accepts.
    Valid(Configuration),
    /// A malformed or invalid configuration file. The SSIS service logs event 273 and uses its built-in
    /// defaults.
    Invalid {
        /// A description of the error in the configuration file.
        reason: String,
    },
    /// The estate does not say what the configuration file holds, or whether it exists.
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

/// The place where a top-level SSIS folder keeps its packages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FolderStore {
    /// `SqlServerFolder`: the packages are in the msdb database of an instance.
    SqlServer {
        /// `ServerName`: the SQL Server instance, as written in the file.
        server_name: String,
        /// The SQL Server instance that `ServerName` resolves to on each node, when the SSIS service sees the
        /// node's own name.
        on_node: IdVec<NodeId, SqlTarget>,
        /// The SQL Server instance that `ServerName` resolves to for each network name that the SSIS service
        /// may see as its computer name (`UseNetworkName`).
        on_network_name: Vec<(ResourceId, SqlTarget)>,
        /// The evident mistake in `ServerName`, if there is one.
        mistake: Option<NameMistake<ResourceId>>,
        /// The port in `ServerName`, if the estate does not confirm that the instance listens on it.
        assumed_port: Option<u16>,
    },
    /// `FileSystemFolder`: the packages are files in a folder.
    FileSystem {
        /// `StorePath`: the folder's path, as written in the file.
        store_path: String,
        /// The package folder that `StorePath` resolves to; `None` for an empty path.
        folder: Option<FolderPath>,
    },
}

impl FolderStore {
    /// Returns the `ServerName` or `StorePath`, as written in the file.
    pub fn location(&self) -> &str {
        match self {
            FolderStore::SqlServer { server_name, .. } => server_name,
            FolderStore::FileSystem { store_path, .. } => store_path,
        }
    }

    /// Returns the kind of store that a request for this folder names.
    pub(crate) fn kind(&self) -> StoreName {
        match self {
            FolderStore::SqlServer { .. } => StoreName::Msdb,
            FolderStore::FileSystem { .. } => StoreName::FileSystem,
        }
    }

    /// Whether `ServerName` leads to a failover cluster instance, whichever computer name the service has.
    pub fn names_instance(&self, sql: ResourceId) -> bool {
        matches!(self.sql_targets().next(), Some(SqlTarget::Clustered { resource, .. }) if resource == sql)
    }

    /// Iterates over all that a `ServerName` can lead to, from any node and under any network name.
    pub(crate) fn sql_targets(&self) -> impl Iterator<Item = SqlTarget> {
        let targets = match self {
            FolderStore::SqlServer { on_node, on_network_name, .. } => {
                Some(on_node.iter().chain(on_network_name.iter().map(|(_, target)| target)))
            }
            FolderStore::FileSystem { .. } => None,
        };
        targets.into_iter().flatten().copied()
    }
}

/// A mistake in a `ServerName`. A fix may overwrite no other name. `I` identifies a failover cluster instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NameMistake<I> {
    /// Nothing answers, and the name gives no hint which instance was meant, as with Setup's dot.
    NoInstance,
    /// Nothing answers, but the host or the instance name belongs to this instance.
    PartOf(I),
    /// The name resembles this instance. No model has this variant, because a spelling proves no mistake.
    TypoOf(I),
}

impl<I: Copy + PartialEq> NameMistake<I> {
    /// Whether a fix may replace the name with `instance`.
    pub fn may_become(self, instance: I) -> bool {
        match self {
            NameMistake::NoInstance => true,
            NameMistake::PartOf(meant) => meant == instance,
            NameMistake::TypoOf(_) => false,
        }
    }
}

/// The SQL Server instance that a `ServerName` resolves to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SqlTarget {
    /// A SQL Server failover cluster instance, reached by its virtual server name.
    Clustered {
        /// The `SQL Server` resource of the failover cluster instance.
        resource: ResourceId,
        /// The SSIS package store in the SQL Server instance's msdb database.
        store: StoreId,
    },
    /// A stand-alone SQL Server instance on a node.
    Local {
        /// The database engine service of the stand-alone instance.
        service: ServiceId,
        /// The SSIS package store in the SQL Server instance's msdb database.
        store: StoreId,
    },
    /// The configured `ServerName` is empty, or leads to a part of the cluster that has no such instance.
    Nothing,
    /// The listener of an availability group, which leads to the msdb of whichever replica is the primary.
    Listener {
        /// The network name or IP address resource that `ServerName` names.
        access_point: ResourceId,
        /// The resource of the availability group.
        group: ResourceId,
        /// The msdb of the replica that is the primary when a scenario starts.
        store: StoreId,
    },
    /// An instance that the estate does not describe, and that may or may not exist.
    Unlisted {
        /// The SSIS package store in the SQL Server instance's msdb database.
        store: StoreId,
    },
}

impl SqlTarget {
    /// Returns the instance's msdb package store, if the instance exists.
    pub fn store(self) -> Option<StoreId> {
        match self {
            SqlTarget::Clustered { store, .. }
            | SqlTarget::Local { store, .. }
            | SqlTarget::Listener { store, .. }
            | SqlTarget::Unlisted { store } => Some(store),
            SqlTarget::Nothing => None,
        }
    }
}

/// The configuration that a clustered SSIS service is meant to use.
#[derive(Debug, Clone)]
pub struct IntendedConfig {
    /// The cluster resource of the SSIS service.
    pub resource: ResourceId,
    /// The configuration file that the SSIS service is meant to read; `None` if the estate does not imply
    /// one.
    pub configuration_file: Option<FileId>,
    /// The SQL Server instance whose msdb database the SSIS service is meant to use.
    pub sql: Option<SqlTarget>,
    /// The package folder that the SSIS service is meant to use.
    pub store: Option<StoreId>,
    /// The origin of the intended configuration, for users: `stated`, or an explanation of how each part was
    /// derived.
    pub derivation: String,
}

/// The `ServerName` that the SSIS service uses when it has no readable configuration file.
pub const BUILT_IN_SERVER_NAME: &str = ".";
/// The `StorePath` that the SSIS service uses when it has no readable configuration file.
pub const BUILT_IN_STORE_PATH: &str = r"..\Packages";

/// Returns the id of the built-in default configuration, which is always first in `Estate::file_and_folder_settings`.
pub fn built_in_defaults() -> ContentId {
    super::ids::Id::from_index(0)
}
