//! Resolves the `StorePath` of an SSIS folder.

use std::collections::BTreeMap;

use callboard_sim::model::version::{SqlVersion, ssis_versions_of_service};

use super::{ByNode, StoreServer};
use crate::survey::Survey;
use crate::survey::files::FileLocation;
use crate::survey::paths::{
    self, PathKind, canonical, expand, has_drive, is_in_cluster_storage, path_behind_administrative_share,
    unc_host,
};
use crate::survey::witness::{ShareServer, unc_server_name};
use crate::words::names::strip_prefix_ignore_case;

/// The listed files and folders by location and normalized path. A folder has its index in `Survey::folders`.
pub(in crate::survey) type PathIndex = BTreeMap<(FileLocation, String), Option<usize>>;

/// The meaning of a `StorePath`.
#[derive(Debug, Clone)]
pub(crate) struct ResolvedStorePath {
    pub(crate) form: PathForm,
    /// `None` for an empty path.
    pub(crate) folder: Option<ByNode<ResolvedFolder>>,
}

/// The kind of place that a `StorePath` names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PathForm {
    Empty,
    /// The path has quotation marks, which no folder name can have.
    Quoted,
    /// The path has an environment variable whose value is unknown.
    Variable,
    /// A drive letter without a backslash, as in `S:Packages`.
    DriveRelative,
    Relative,
    Local,
    /// A folder on the clustered disk with this resource index.
    Disk(usize),
    SharedVolume,
    Share(StoreServer),
}

/// The folder that a `StorePath` leads to from one node.
#[derive(Debug, Clone)]
pub(crate) struct ResolvedFolder {
    pub(crate) at: FileLocation,
    /// The full path, without variables.
    pub(crate) path: String,
    pub(crate) existence: Existence,
    /// A network name of the cluster that looks almost like the server of an unknown share.
    pub(crate) similar_server: Option<String>,
}

/// The evidence that a folder exists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Existence {
    /// The folder has this index in `Survey::folders`.
    Listed(usize),
    /// Setup creates the folder, or the estate lists something in it.
    Implied,
    /// The estate has the disk or share, and says nothing about its folders.
    Assumed,
    /// The estate neither lists the folder nor rules it out.
    Unverified,
    Missing,
}

impl Existence {
    pub(crate) fn counts_as_existing(self) -> bool {
        matches!(self, Existence::Listed(_) | Existence::Implied | Existence::Assumed)
    }
}

impl ResolvedStorePath {
    /// Returns the folder, if it is the same one from every node.
    pub(crate) fn shared(&self) -> Option<&ResolvedFolder> {
        self.folder.as_ref()?.same()
    }

    pub(crate) fn existence_on(&self, node: usize) -> Existence {
        self.folder.as_ref().map_or(Existence::Missing, |folder| folder.on(node).existence)
    }

    /// Whether the path leads to the shared folder at `path`.
    pub(crate) fn leads_to(&self, path: &str) -> bool {
        self.shared().is_some_and(|folder| canonical(&folder.path) == canonical(path))
    }
}

impl ResolvedFolder {
    fn new(at: FileLocation, path: &str, existence: Existence) -> ResolvedFolder {
        ResolvedFolder { at, path: path.to_owned(), existence, similar_server: None }
    }
}

impl Survey {
    /// Resolves a `StorePath`. A relative path starts at the SSIS program folder.
    pub(crate) fn resolve_store_path(&self, written: &str) -> ResolvedStorePath {
        let path = expand(written);
        let has_variable = path.matches('%').count() > 1;
        let shared = |at| ByNode::Same(self.folder_at(at, &path));

        let (form, folder) = match self.path_kind(&path) {
            PathKind::Empty => return ResolvedStorePath { form: PathForm::Empty, folder: None },
            PathKind::Unc => return self.resolve_share(&path),
            _ if has_variable => (PathForm::Variable, self.unverified_on_each_node(&path)),
            PathKind::Disk(disk) => (PathForm::Disk(disk), shared(FileLocation::Disk(disk))),
            PathKind::ClusterStorage => (PathForm::SharedVolume, shared(FileLocation::Share)),
            PathKind::Local => {
                (PathForm::Local, self.on_each_node(|node| self.folder_at(FileLocation::Local(node), &path)))
            }
            PathKind::Relative => (
                if has_drive(&path) { PathForm::DriveRelative } else { PathForm::Relative },
                self.on_each_node(|node| {
                    self.folder_at(FileLocation::Local(node), &self.in_program_folder(node, &path))
                }),
            ),
        };
        ResolvedStorePath {
            form: if path.contains('"') { PathForm::Quoted } else { form },
            folder: Some(folder),
        }
    }

    /// Returns the server of a UNC path.
    pub(crate) fn server_of_share(&self, path: &str) -> Option<StoreServer> {
        let host = unc_server_name(path)?;
        let is_address = host.parse::<std::net::IpAddr>().is_ok();
        if !is_address && self.is_in_other_domain(&unc_host(path)?) {
            return Some(StoreServer::Outside);
        }

        match self.find_share_server(&host) {
            Some(ShareServer::Localhost) => None,
            Some(ShareServer::Node(node)) => Some(StoreServer::Node(node)),
            Some(ShareServer::ClientAccessPoint(resource)) => Some(StoreServer::AccessPoint(resource)),
            Some(ShareServer::ClusterName) => Some(StoreServer::Unknown),
            None if self.share_containing(path).is_some() => Some(StoreServer::Outside),
            None => Some(self.unmatched_server(&host)),
        }
    }

    fn resolve_share(&self, written: &str) -> ResolvedStorePath {
        let path = written.replace('/', r"\");
        let path =
            strip_prefix_ignore_case(&path, r"\\?\UNC\").map_or(path.clone(), |rest| format!(r"\\{rest}"));
        let on_server = path_behind_administrative_share(&path);
        let Some(server) = self.server_of_share(&path) else {
            let of_each_node = || ResolvedStorePath {
                form: PathForm::Local,
                folder: Some(self.unverified_on_each_node(&path)),
            };
            return on_server.map_or_else(of_each_node, |local| self.resolve_store_path(&local));
        };

        let mut folder = self.folder_at(FileLocation::Share, &path);
        let behind = on_server.and_then(|local| match (server, self.path_kind(&local)) {
            (StoreServer::Node(node), PathKind::Local) => {
                Some(self.folder_at(FileLocation::Local(node), &local))
            }
            (StoreServer::AccessPoint(name), PathKind::Disk(disk)) if self.shares_group(name, disk) => {
                Some(self.folder_at(FileLocation::Disk(disk), &local))
            }
            _ => None,
        });
        match behind {
            // For SSIS in the role of the disk, the share is only another name of the folder.
            Some(behind) if self.moves_with_ssis(behind.at) => folder = behind,
            Some(behind)
                if folder.existence == Existence::Unverified && behind.existence != Existence::Assumed =>
            {
                folder.existence = behind.existence;
            }
            _ => {}
        }

        if server == StoreServer::Outside && self.share_containing(&path).is_none() {
            folder.similar_server = unc_server_name(&path).and_then(|host| self.similar_file_server(&host));
        }
        ResolvedStorePath { form: PathForm::Share(server), folder: Some(ByNode::Same(folder)) }
    }

    fn moves_with_ssis(&self, at: FileLocation) -> bool {
        let (FileLocation::Disk(disk), all @ [_, ..]) = (at, &self.ssis_resource_indexes[..]) else {
            return false;
        };
        all.iter().all(|ssis| self.shares_group(disk, *ssis))
    }

    fn unverified_on_each_node(&self, path: &str) -> ByNode<ResolvedFolder> {
        self.on_each_node(|node| ResolvedFolder::new(FileLocation::Local(node), path, Existence::Unverified))
    }

    fn folder_at(&self, at: FileLocation, path: &str) -> ResolvedFolder {
        ResolvedFolder::new(at, path, self.existence_of(at, path))
    }

    fn existence_of(&self, at: FileLocation, written: &str) -> Existence {
        let path = canonical(written);
        let listed = |path: &str| self.path_index().get(&(at, path.to_owned())).copied().flatten();
        if let Some(folder) = listed(&path) {
            return Existence::Listed(folder);
        }
        if self.lists_anything_in(at, &path) || self.is_package_folder_of_setup(at, &path) {
            return Existence::Implied;
        }
        if let Some(was_looked_for) = self.was_looked_for(at, &path) {
            return if was_looked_for { Existence::Missing } else { Existence::Assumed };
        }
        // Nobody lists all subfolders of a package folder.
        if path.match_indices('\\').any(|(end, _)| listed(&path[..end]).is_some()) {
            return Existence::Unverified;
        }

        match at {
            FileLocation::Disk(disk) if self.folders_are_known(disk) => Existence::Missing,
            FileLocation::Disk(_) => Existence::Assumed,
            FileLocation::Local(_) if self.may_have_unlisted_file(at, &path) => Existence::Unverified,
            FileLocation::Local(_) => Existence::Missing,
            FileLocation::Share => self.existence_on_share(&path),
        }
    }

    /// Judges an unlisted folder on a file share or a Cluster Shared Volume.
    fn existence_on_share(&self, path: &str) -> Existence {
        if let Some(share) = self.share_containing(path) {
            let is_described = !share.folder.is_empty() || !share.file.is_empty();
            return if is_described { Existence::Missing } else { Existence::Assumed };
        }

        let knows_shared_volumes = || self.volumes.keys().any(|volume| is_in_cluster_storage(volume));
        match paths::disk_of(path, &self.volumes) {
            Some(disk) if self.document.resource[disk].value.folder.is_empty() => Existence::Assumed,
            _ if is_in_cluster_storage(path) && knows_shared_volumes() => Existence::Missing,
            _ => Existence::Unverified,
        }
    }

    fn lists_anything_in(&self, at: FileLocation, path: &str) -> bool {
        let prefix = format!(r"{path}\");
        let next = self.path_index().range((at, prefix.clone())..).next();
        next.is_some_and(|((location, listed), _)| *location == at && listed.starts_with(&prefix))
    }

    fn is_package_folder_of_setup(&self, at: FileLocation, path: &str) -> bool {
        let FileLocation::Local(node) = at else { return false };
        let mut versions =
            self.nodes[node].services.iter().flat_map(|one| ssis_versions_of_service(&one.name.value));
        versions.any(|version| canonical(&version.default_packages_folder()) == path)
    }

    fn path_index(&self) -> &PathIndex {
        self.path_index.get_or_init(|| {
            let files = self.files.iter().map(|file| ((file.at, file.canonical_path.clone()), None));
            let folders = self.folders.iter().enumerate();
            files
                .chain(folders.map(|(index, one)| ((one.at, canonical(&one.path.value)), Some(index))))
                .collect()
        })
    }

    /// Resolves a relative path such as `..\Packages` against the SSIS program folder `DTS\Binn` of a node.
    fn in_program_folder(&self, node: usize, relative: &str) -> String {
        let clustered = self.ssis_resource_indexes.first().and_then(|ssis| self.intended_version(*ssis));
        let installed = clustered.or_else(|| self.ssis_release_on(node)).or(self.sql);
        let file = installed.unwrap_or(SqlVersion::Sql2016).default_configuration_file();

        let mut parts: Vec<&str> = file.split('\\').collect();
        parts.pop();
        for part in relative.split(['\\', '/']) {
            match part {
                "" | "." => {}
                ".." => {
                    parts.pop();
                }
                other => parts.push(other),
            }
        }
        parts.join(r"\")
    }
}
