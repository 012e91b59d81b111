//! The estate keys for the SSIS service and the files, folders and shares that it uses.

use schemars::JsonSchema;
use serde::Deserialize;

use crate::document::values::Quantity;
use crate::source::Located;
use crate::syntax::field::Field;

/// The intended placement and configuration of the SSIS (Integration Services) service.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct SsisDocument {
    /// The resource that runs the SSIS service. Needed only if its service name is unusual.
    pub resource: Field<String>,
    /// Whether SSIS should be in the role of SQL Server ("same-group") or in another ("different-group").
    /// SSIS003 checks it. Default: not stated.
    pub placement: Field<String>,
    /// The role that should hold the SSIS resource. SSIS024 checks it. Default: not stated.
    pub group: Field<String>,
    /// The intended configuration. Missing parts are derived from the SQL Server instance and the disk in the
    /// role.
    pub intended: IntendedSsisConfigDocument,
}

/// The configuration that the SSIS service should run with. Simulations report when it runs with another.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
#[schemars(rename = "IntendedDocument")]
pub struct IntendedSsisConfigDocument {
    /// The configuration file that the service should read, on a clustered disk or a share. Default: the file
    /// that a node's registry entry or the checkpoint names, preferably on a disk of the SSIS role; else a
    /// file `*.ini.xml` on a disk of the role.
    pub configuration_file: Field<String>,
    /// The failover cluster instance whose msdb the service should serve, `NAME` or `NAME\INSTANCE`. Default:
    /// the SQL Server of the SSIS role, else the only one of the estate.
    pub server_name: Field<String>,
    /// The folder whose packages the service should serve. Default: the folder `Packages` on a disk of the
    /// SSIS role, else the only folder there, else the first `StorePath` of the configuration file.
    /// An empty `Packages` gives way to a folder with packages that the file names.
    pub store_path: Field<String>,
}

/// An SSIS configuration file on a node, a clustered disk or a share.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct FileDocument {
    /// The full path of the file: on the node's own drives, on a volume of the disk, or in the share.
    /// Required.
    pub path: Field<String>,
    /// The path of your local copy of the configuration file, relative to the estate file. It is read as
    /// `MsDtsSrvr.ini.xml`, whatever its name. Required.
    pub from: Field<String>,
    /// The only users and groups that may read the file. `import` writes it unless all users may. Default: everybody.
    pub readers: Field<Vec<Located<String>>>,
}

/// A folder that holds SSIS packages.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct FolderDocument {
    /// The full path of the folder on the node, disk or share. Required.
    pub path: Field<String>,
    /// The SSIS packages in the folder when a scenario starts.
    pub packages: Vec<Located<String>>,
    /// The permissions on the folder. Default: permissions are not checked.
    pub grant: Vec<Located<GrantDocument>>,
    /// The number of packages in the folder and its subfolders. `import` writes it, and `diff` ignores it. Default:
    /// not counted.
    pub package_count: Field<u32>,
}

/// A permission on a folder.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct GrantDocument {
    /// The user or group that is granted rights on the folder.
    pub to: Field<String>,
    /// The granted rights: any of "List Folders", "Read", "Write", "Modify", "Full Control". The last two
    /// contain the first three.
    pub rights: Vec<Located<String>>,
}

/// A shared folder outside the cluster.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ShareDocument {
    /// The UNC path of the share, such as `\\FS1\ssis`.
    pub path: Field<String>,
    /// The site of the file server. A witness there is lost in a `site-loss`, and CLU017 compares it with the
    /// sites of the nodes.
    pub site: Field<String>,
    /// The SSIS configuration files in the share, with their full UNC paths.
    pub file: Vec<Located<FileDocument>>,
    /// The package folders in the share, with their full UNC paths.
    pub folder: Vec<Located<FolderDocument>>,
}

/// The cost of sending a package between the SSIS service and msdb, for `compare`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct TransferDocument {
    /// The size of a package, up to 1024 GB: bytes, or text in B, KB, MB or GB such as "5MB". A KB has 1024
    /// bytes. Default 5 MB (assumed).
    pub package_size: Field<Quantity>,
    /// The speed between two nodes, 1 Kbps to 10000 Gbps: bits per second, or text in bps, Kbps, Mbps or Gbps
    /// such as "1Gbps". A Kbps is 1000 bps. Default 1 Gbps (assumed).
    pub link_speed: Field<Quantity>,
    /// The number of network round trips to load or save a package, 0 to 1000000. Default 10 (assumed).
    pub round_trips: Field<u32>,
    /// The time of one network round trip, 0 to 3600000 ms. Default 1 (assumed).
    pub round_trip_time: Field<Quantity>,
}
