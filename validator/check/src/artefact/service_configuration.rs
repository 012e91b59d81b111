//! Parses `MsDtsSrvr.ini.xml`, the configuration file of the SSIS service.
//!
//! No schema is published. The rules are those of the .NET `XmlSerializer`, whose output the default file
//! looks like: names are case-sensitive, unknown elements are skipped, the first of a repeated element
//! counts.

mod folder;
mod nearest;
mod parser;
#[cfg(test)]
mod thorough_tests;

use super::Problem;
use super::xml::XmlReader;
use crate::source::{Located, Place, SourceId};
use crate::words::names::same_name;
use parser::ConfigurationParser;

/// The settings in an SSIS configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceConfiguration {
    /// The source location of the root element's start tag.
    pub root: Place,
    /// Whether stopping the SSIS service stops running packages. The service assumes `true` if the file omits
    /// it.
    pub stop_executing_packages_on_shutdown: Option<Located<bool>>,
    /// The top-level package folders, in the order of the file.
    pub folders: Vec<Folder>,
}

/// A package folder that the SSIS service shows to users.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Folder {
    /// The source location of the folder's start tag.
    pub place: Place,
    /// Whether the packages are stored in SQL Server or in the file system.
    pub kind: FolderKind,
    /// The name of the package folder that users see. It may be empty.
    pub name: Option<Located<String>>,
    /// The place where the folder's packages are stored: its `ServerName` or `StorePath`. It may be empty.
    pub location: Option<Located<String>>,
}

impl Folder {
    /// Returns the name that users see; empty if it has none.
    pub(crate) fn title(&self) -> &str {
        self.name.as_ref().map_or("", |name| name.value.as_str())
    }
}

/// The kind of storage that holds the packages of an SSIS folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FolderKind {
    /// Packages are stored in the msdb database of the instance that `ServerName` names.
    SqlServer,
    /// Packages are stored in the directory that `StorePath` names.
    FileSystem,
}

impl FolderKind {
    /// Both kinds of SSIS package folder: SQL Server and file system.
    pub(crate) const ALL: [FolderKind; 2] = [FolderKind::SqlServer, FolderKind::FileSystem];

    /// Returns the `xsi:type` attribute value for this kind of folder.
    pub fn type_name(self) -> &'static str {
        match self {
            FolderKind::SqlServer => "SqlServerFolder",
            FolderKind::FileSystem => "FileSystemFolder",
        }
    }

    /// Returns the name of the XML element that holds the location of such a folder.
    pub fn location_element(self) -> &'static str {
        match self {
            FolderKind::SqlServer => "ServerName",
            FolderKind::FileSystem => "StorePath",
        }
    }
}

/// Returns `wanted` as the name of a new folder, with a number if another folder has that name.
pub fn unused_folder_name(wanted: &str, folders: &[Folder]) -> String {
    let mut names =
        std::iter::once(wanted.to_owned()).chain((2..).map(|number| format!("{wanted} {number}")));
    names.find(|name| folders.iter().all(|folder| !same_name(folder.title(), name))).unwrap_or_default()
}

/// Parses an SSIS configuration file. Returns no configuration if the service would reject the file, log
/// event 273 and use its built-in defaults.
pub fn read(source: SourceId, text: &str) -> (Option<ServiceConfiguration>, Vec<Problem>) {
    let mut parser = ConfigurationParser::new(source);
    let mut xml = XmlReader::new(text);
    loop {
        match xml.next() {
            Ok(Some(event)) => parser.handle_event(event),
            Ok(None) => return parser.finish(),
            Err(error) => parser.report_xml_error(error),
        }
    }
}
