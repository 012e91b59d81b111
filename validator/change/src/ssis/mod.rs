//! Microsoft's procedure for SSIS, applied to a real cluster: from any layout to any other.

mod checkpoint;
mod choice;
pub mod clients;
pub mod configuration;
mod disks_in_use;
mod entry;
mod files;
pub mod listed;
mod merge;
mod moves;
pub mod repair;
mod resources;
mod rights;
mod servers;
mod setup_files;
pub mod stores;

use callboard_sim::model::version::SqlVersion;

use self::choice::Choice;
use super::{ClusterDescription, LiveCluster};

/// The names of the resources that the procedure adds.
pub const RESOURCE: &str = "SSIS";
pub const OWN_NAME: &str = "SSIS network name";
pub const OWN_ADDRESS: &str = "SSIS IP address";
pub const OWN_DISK: &str = "SSIS disk";
/// The network name of an own role, where none is given and nothing is changed.
pub const PLACEHOLDER_NAME: &str = "SSISNAME";
/// The right of the service, and of those who manage the packages, in the package folder.
pub const FOLDER_RIGHT: &str = "Modify";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    SameRole,
    OwnRole,
    NotClustered,
}

impl Layout {
    pub fn start_type(self) -> &'static str {
        if self == Layout::NotClustered { "Automatic" } else { "Manual" }
    }

    /// Returns the RestartAction of the resources of SSIS, unless it is the default. Their failure must not fail SQL
    /// Server over.
    pub fn restart_action(self) -> Option<i64> {
        (self == Layout::SameRole).then_some(1)
    }
}

/// Returns the path of the configuration file on a shared volume such as `S:`.
pub fn shared_configuration(root: &str) -> String {
    format!(r"{root}\SSIS\MsDtsSrvr.ini.xml")
}

pub fn package_folder(root: &str) -> String {
    format!(r"{root}\Packages")
}

/// Returns the account that Setup gives the service.
pub fn default_account(version: SqlVersion) -> String {
    format!(r"NT SERVICE\{}", version.ssis_names().service_name)
}

/// What the user has decided. The rest is derived from the cluster.
#[derive(Debug, Clone, Copy, Default)]
pub struct Request<'a> {
    pub version: Option<SqlVersion>,
    pub drive: Option<char>,
    pub disk: Option<&'a str>,
    pub sql_role: Option<&'a str>,
    pub name: Option<&'a str>,
    pub address: Option<&'a str>,
    /// The group that manages the packages, beside the administrators.
    pub managers: Option<&'a str>,
    /// Whether a disk, a name and an address may be assumed, because the result is only simulated.
    pub may_assume: bool,
}

/// A disk resource, with its drive letter or mount point.
#[derive(Debug, Clone, PartialEq)]
pub struct Disk {
    pub name: String,
    pub root: String,
}

impl std::fmt::Display for Disk {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} ({})", self.root, self.name)
    }
}

/// Why the desired state cannot be derived. A list has what fits; the user has named none of it.
#[derive(Debug, PartialEq)]
pub enum Obstacle {
    /// The roles of the failover cluster instances.
    Instance(Vec<String>),
    Version(Vec<SqlVersion>),
    Disk {
        role: String,
        fitting: Vec<Disk>,
    },
    NameAndAddress,
    /// The cluster already uses this name or address.
    InUse(String),
    /// None of these subnets has the address.
    Subnet(Vec<String>),
    SeveralResources(Vec<String>),
    UnreadNode(String),
    UnreadDisks,
    UnreadFile(String),
    /// The cluster has only Cluster Shared Volumes, on which no resource can depend.
    OnlySharedVolumes,
    /// The address of SSIS cannot come online on these nodes.
    OtherSubnet(Vec<String>),
    /// SSIS rejects this configuration file, and replacing it would discard folders.
    RejectedFile(String),
    /// The account may not read this file, and no grant on its folder is known to change that.
    ClosedFile {
        path: String,
        account: String,
    },
}

/// The cluster after the procedure.
pub struct Setup {
    pub desired: ClusterDescription,
    pub version: SqlVersion,
    pub disk: Disk,
    /// Whether the disk is one of several that fit, or does not exist at all.
    pub has_assumed_disk: bool,
    /// The role that takes the packages to another node.
    pub role: String,
    /// The name to which users connect.
    pub server: String,
}

/// Derives the cluster that has SSIS in a layout. What is already right stays as it is.
pub fn set_up(cluster: &LiveCluster, layout: Layout, request: Request<'_>) -> Result<Setup, Obstacle> {
    let choice = Choice::new(cluster, layout, request)?;
    let mut desired = cluster.description().clone();
    let (role, server) = choice.arrange_resources(&mut desired)?;
    choice.configure_nodes(&mut desired, &role)?;
    choice.check_address(&desired)?;
    rights::carry_over(cluster, &mut desired);
    Ok(Setup {
        version: choice.version,
        desired,
        disk: choice.disk,
        has_assumed_disk: choice.has_assumed_disk,
        role,
        server,
    })
}
