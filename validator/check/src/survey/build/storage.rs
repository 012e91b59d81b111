//! Loads the files and folders that an estate lists on nodes, clustered disks and shares.

use callboard_sim::model::registry::is_at_or_below;

use super::*;
use crate::document::estate::{FileDocument, FolderDocument, GrantDocument};
use crate::reader::Reader;
use crate::source::files::resolve;
use crate::survey::files::{FileFacts, FileLocation, FolderFacts};
use crate::survey::paths::{self, PathKind};
use crate::syntax::field::Field;
use crate::words::accounts;

impl Survey {
    /// Gives each drive letter and mount point to its disk. Of two disks with one letter, the one that lists files there
    /// gets it, and then the name decides. The order must not, because a plan writes the resources in another.
    pub(super) fn assign_volumes(&mut self, document: &EstateDocument) {
        let mut claims = Vec::new();
        for (index, disk) in document.resource.iter().enumerate() {
            let files = disk.value.file.iter().filter_map(|file| file.value.path.text());
            let listed = files.chain(disk.value.folder.iter().filter_map(|folder| folder.value.path.text()));
            let listed = Vec::from_iter(listed.map(paths::canonical));
            for volume in &disk.value.volumes {
                let root = paths::normalize_volume_path(&volume.value);
                let has_files = listed.iter().any(|path| is_at_or_below(path, &root));
                claims.push((has_files, self.resources[index].name.value.to_lowercase(), root, index));
            }
        }

        claims.sort();
        self.volumes.extend(claims.into_iter().map(|(_, _, root, index)| (root, index)));
    }

    pub(super) fn resolve_files(&mut self, document: &EstateDocument, reader: &mut Reader<'_>) {
        for (node, facts) in document.node.iter().enumerate() {
            self.resolve_files_at_location(
                document,
                FileLocation::Local(node),
                &facts.value.file,
                &facts.value.folder,
                reader,
            );
        }
        for (resource, facts) in document.resource.iter().enumerate() {
            self.resolve_files_at_location(
                document,
                FileLocation::Disk(resource),
                &facts.value.file,
                &facts.value.folder,
                reader,
            );
        }
        for share in &document.share {
            self.resolve_files_at_location(
                document,
                FileLocation::Share,
                &share.value.file,
                &share.value.folder,
                reader,
            );
        }
        let disks = document.resource.iter().zip(0..).map(|(disk, at)| (disk.place, FileLocation::Disk(at)));
        let shares = document.share.iter().map(|share| (share.place, FileLocation::Share));
        let with_file_lists = disks
            .chain(shares)
            .filter(|(place, _)| reader.tables_with_file_lists.contains(place))
            .map(|(_, at)| at);
        self.locations_with_file_lists = with_file_lists
            .chain(self.files.iter().map(|file| file.at))
            .chain(self.folders.iter().map(|folder| folder.at))
            .collect();
    }

    fn resolve_files_at_location(
        &mut self,
        document: &EstateDocument,
        at: FileLocation,
        files: &[Located<FileDocument>],
        folders: &[Located<FolderDocument>],
        reader: &mut Reader<'_>,
    ) {
        for file in files {
            let Some(path) = path_or_report_missing(reader, &file.value.path, file.place) else { continue };
            self.check_path_location(document, at, &path, reader);
            let content = match file.value.from.located() {
                Some(from) => {
                    let name = resolve(&reader.sources.get(from.place.source).name, from.value);
                    reader.load_ssis_configuration(&name, Some(Located::new(&path.value, from.place)))
                }
                None => {
                    let message = format!("the file `{}` has no local copy to read", path.value);
                    let help = "add `from = \"...\"`, relative to this file";
                    reader.report_missing(&["from"], &path.value, path.place, message, help);
                    None
                }
            };
            let readers =
                file.value.readers.value().map(|all| all.iter().map(|one| one.value.clone()).collect());
            self.files.push(FileFacts {
                readers,
                ..FileFacts::new(self.effective_file_location(at, &path.value), path, content)
            });
        }
        for folder in folders {
            let Some(path) = path_or_report_missing(reader, &folder.value.path, folder.place) else {
                continue;
            };
            self.check_path_location(document, at, &path, reader);
            let packages = folder.value.packages.iter().map(|package| package.value.clone()).collect();
            let grants = (!folder.value.grant.is_empty()).then(|| {
                let rights =
                    |grant: &GrantDocument| grant.rights.iter().map(|right| right.value.clone()).collect();
                let entries = |grant: &GrantDocument| -> Vec<(String, Vec<String>)> {
                    let to = accounts::split_accounts(grant.to.text().unwrap_or_default());
                    to.into_iter().map(|who| (accounts::normalize_account(who), rights(grant))).collect()
                };
                folder.value.grant.iter().flat_map(|grant| entries(&grant.value)).collect()
            });
            self.folders.push(FolderFacts {
                at: self.effective_file_location(at, &path.value),
                path,
                packages,
                package_count: folder.value.package_count.value().copied(),
                grants,
            });
        }
    }

    /// Whether a path is on a Cluster Shared Volume of this disk, which every node can reach.
    fn is_on_shared_volume(&self, disk: usize, path: &str) -> bool {
        let canonical_path = paths::canonical(path);
        let holds = |volume: &str| {
            canonical_path.strip_prefix(volume).is_some_and(|rest| rest.is_empty() || rest.starts_with('\\'))
        };
        paths::kind(path, &self.volumes) == PathKind::ClusterStorage
            && self.volumes.iter().any(|(volume, owner_disk)| *owner_disk == disk && holds(volume))
    }

    /// Returns the effective location of a file or folder. One on a Cluster Shared Volume counts as being on
    /// a share.
    fn effective_file_location(&self, at: FileLocation, path: &str) -> FileLocation {
        match at {
            FileLocation::Disk(disk) if self.is_on_shared_volume(disk, path) => FileLocation::Share,
            at => at,
        }
    }

    /// Reports a path that is not on the node, disk or share under which it is listed.
    fn check_path_location(
        &self,
        document: &EstateDocument,
        at: FileLocation,
        path: &Located<String>,
        reader: &mut Reader<'_>,
    ) {
        let kind = paths::kind(&path.value, &self.volumes);
        let written = &path.value;
        let fits = match at {
            FileLocation::Disk(disk) => {
                kind == PathKind::Disk(disk) || self.is_on_shared_volume(disk, written)
            }
            FileLocation::Local(_) => kind == PathKind::Local,
            FileLocation::Share => matches!(kind, PathKind::Unc | PathKind::ClusterStorage),
        };
        if fits {
            return;
        }
        let (message, help) = match at {
            FileLocation::Disk(disk) if self.has_lost_letter(document, disk, written) => (
                format!(
                    "`{written}` is listed under `{}`, but another disk lists files under the same drive letter",
                    self.resources[disk].name.value
                ),
                "give one disk another drive letter, or list the files of only one",
            ),
            FileLocation::Disk(disk) => (
                format!(
                    "`{written}` is listed under `{}`, whose volumes are: {}",
                    self.resources[disk].name.value,
                    self.describe_volumes(disk)
                ),
                "correct the path, or list its drive letter or mount point under the disk's `volumes`",
            ),
            FileLocation::Local(node) => (
                format!(
                    "`{written}` is listed under the node `{}`, but is not on one of its local drives",
                    self.nodes[node].name.value
                ),
                "list a file on a clustered disk under the disk resource, and a file on a share under `[[share]]`",
            ),
            FileLocation::Share => (
                format!("`{written}` is listed under a share, but is not a network path"),
                "start the path with `\\\\` or C:\\ClusterStorage",
            ),
        };
        reader.report("SYN003", written, path.place, message).help(help);
    }

    /// Whether a path is below a volume that a disk states, but that another disk has got.
    fn has_lost_letter(&self, document: &EstateDocument, disk: usize, path: &str) -> bool {
        document.resource[disk].value.volumes.iter().any(|volume| {
            let root = paths::normalize_volume_path(&volume.value);
            is_at_or_below(&paths::canonical(path), &root) && self.volumes.get(&root) != Some(&disk)
        })
    }

    fn describe_volumes(&self, disk: usize) -> String {
        let volumes = self.volumes.iter().filter(|(_, owner_disk)| **owner_disk == disk);
        let mut volumes: Vec<String> =
            volumes.map(|(volume, _)| format!("`{}`", capitalize_drive(volume))).collect();
        volumes.sort();
        if volumes.is_empty() { "none".to_owned() } else { volumes.join(", ") }
    }
}

fn path_or_report_missing(
    reader: &mut Reader<'_>,
    path: &Field<String>,
    table_place: Place,
) -> Option<Located<String>> {
    let written = path.located().map(|path| path.map(Clone::clone));
    if written.is_none() {
        reader.report_missing(
            &["path"],
            "path",
            table_place,
            "a file or folder has no `path`",
            "add its full path",
        );
    }
    written
}

/// Capitalizes the drive letter of a volume.
fn capitalize_drive(volume: &str) -> String {
    let (drive, rest) = volume.split_at_checked(1).unwrap_or((volume, ""));
    format!("{}{rest}", drive.to_ascii_uppercase())
}
