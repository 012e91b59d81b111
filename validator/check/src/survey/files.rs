//! The files and folders that an estate lists on nodes, disks and shares.

use super::paths::canonical;
use crate::source::Located;

pub use crate::artefact::configuration_file::ConfigurationFile;

/// The storage that holds a file or folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum FileLocation {
    /// The local disks of the node with this index.
    Local(usize),
    /// The clustered disk with this resource index.
    Disk(usize),
    /// A file share or Cluster Shared Volume, which every node can reach.
    Share,
}

/// An SSIS configuration file on a node, disk or share.
#[derive(Debug, Clone)]
pub struct FileFacts {
    /// The storage that holds the file.
    pub at: FileLocation,
    /// The Windows path of the file.
    pub path: Located<String>,
    /// The parsed SSIS configuration file. `None` if it could not be read, or a script deletes it.
    pub content: Option<ConfigurationFile>,
    /// The file's path, normalized for comparison.
    pub(crate) canonical_path: String,
    /// The only accounts that may read it; `None` if everybody may.
    pub(crate) readers: Option<Vec<String>>,
}

impl FileFacts {
    pub(crate) fn new(at: FileLocation, path: Located<String>, content: Option<ConfigurationFile>) -> Self {
        FileFacts { at, canonical_path: canonical(&path.value), path, content, readers: None }
    }
}

/// An SSIS package folder on a node, disk or share.
#[derive(Debug, Clone)]
pub struct FolderFacts {
    /// The storage that holds the folder.
    pub at: FileLocation,
    /// The Windows path of the folder.
    pub path: Located<String>,
    /// The names of the SSIS packages in the folder.
    pub packages: Vec<String>,
    /// The folder's permissions as (account, rights). `None` if the estate states none.
    pub grants: Option<Vec<(String, Vec<String>)>>,
    /// The number of packages that the collector has counted.
    pub package_count: Option<u32>,
}

impl FolderFacts {
    pub(crate) fn has_packages(&self) -> bool {
        !self.packages.is_empty() || self.package_count.is_some_and(|count| count > 0)
    }
}
