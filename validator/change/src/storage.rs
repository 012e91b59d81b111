//! Reads and changes files, folders and folder rights on nodes and clustered disks.

use callboard_check::document::keys::Key;
use callboard_check::survey::paths::{self, canonical};
use callboard_check::survey::rights::Rights;
use callboard_check::words::accounts::same_account;
use callboard_check::words::keywords::{READ_AND_EXECUTE, RIGHTS, canonical_keyword};
use callboard_check::words::names::{same_name, strip_prefix_ignore_case};
use callboard_sim::model::registry::is_at_or_below;
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::ClusterDescription;
use super::object::{
    FolderOrigin, find_or_insert_table, json_table, list_as_strings, list_items, list_items_mut,
    text_or_empty,
};
use super::setting::{Setting, TextFile, Value, Volume};

/// The `icacls` abbreviations, each with the names of its rights in an estate file.
const ICACLS_RIGHTS: [(&str, &[&str]); 6] = [
    ("F", &["Full Control"]),
    ("M", &["Modify"]),
    ("RX", &["List Folders", "Read"]),
    ("R", &["Read"]),
    ("RD", &["List Folders"]),
    ("W", &["Write"]),
];

/// Converts the `icacls` notation of rights to their names in File Explorer.
pub fn describe_icacls_rights(letters: &str) -> String {
    let names = |one: &str| {
        ICACLS_RIGHTS
            .iter()
            .find(|(known, _)| *known == one)
            .map_or(one.to_owned(), |(_, names)| names.join(", "))
    };
    letters.split(',').map(names).collect::<Vec<_>>().join(", ")
}

/// Converts the `icacls` notation of rights to their names in an estate file.
pub(super) fn rights_of_letters(given: &str) -> Vec<&'static str> {
    ICACLS_RIGHTS
        .iter()
        .filter(|(letters, _)| given.split(',').any(|part| part == *letters))
        .flat_map(|(_, words)| words.iter().copied())
        .collect()
}

/// Converts a list of rights to the shortest `icacls` notation, such as `RX,W`.
pub fn format_icacls_rights(rights: &[String]) -> String {
    let words: Vec<&str> = rights
        .iter()
        .filter_map(|right| {
            if right.eq_ignore_ascii_case("RD") {
                Some("List Folders")
            } else {
                canonical_keyword(right, RIGHTS)
            }
        })
        .collect();
    let highest = ICACLS_RIGHTS.iter().find(|(letters, needs)| {
        needs.iter().all(|word| words.contains(word)) || *letters == "RX" && words.contains(&READ_AND_EXECUTE)
    });
    match highest.map_or("", |(letters, _)| letters) {
        reads if reads.starts_with('R') && words.contains(&"Write") => format!("{reads},W"),
        letters => letters.to_owned(),
    }
}

/// Returns the parent folder of a path, unless that is the root of a drive.
pub fn parent_of(path: &str) -> Option<&str> {
    path.trim_end_matches('\\')
        .rsplit_once('\\')
        .map(|(parent, _)| parent)
        .filter(|parent| parent.contains('\\'))
}

/// Returns the `path` of a `file` or `folder` table.
pub(super) fn path_of_entry(table: &Json) -> &str {
    text_or_empty(&table[Key::FilePath])
}

pub(super) fn entry_has_path(table: &Json, path: &str) -> bool {
    canonical(path_of_entry(table)) == canonical(path)
}

fn is_within_folder(table: &Json, folder: &str) -> bool {
    is_at_or_below(&canonical(path_of_entry(table)), &canonical(folder))
}

/// Finds the table with this path in a list, and adds it if it is missing.
pub(super) fn find_or_insert_path<'a>(list: &'a mut Json, path: &str) -> &'a mut Json {
    let spelled = list_items(list)
        .iter()
        .find(|table| entry_has_path(table, path))
        .map_or(path, path_of_entry)
        .to_owned();
    find_or_insert_table(list, Key::FilePath, &spelled)
}

impl ClusterDescription {
    fn file_or_folder_entries(&self, volume: &Volume, list: Key) -> &[Json] {
        list_items(self.value(volume.name(), list))
    }

    pub(super) fn file_or_folder_entries_mut(&mut self, volume: &Volume, list: Key) -> &mut Json {
        &mut self.table_mut(volume.kind(), volume.name())[list]
    }

    fn add_folder(&mut self, volume: &Volume, path: &str, origin: FolderOrigin) {
        find_or_insert_path(self.file_or_folder_entries_mut(volume, volume.estate_key_for_folders()), path);
        self.metadata_mut(volume.kind(), volume.name()).new_folders.entry(canonical(path)).or_insert(origin);
    }

    pub(super) fn folder_table(&self, volume: &Volume, path: &str) -> &Json {
        self.file_or_folder_entries(volume, volume.estate_key_for_folders())
            .iter()
            .find(|folder| entry_has_path(folder, path))
            .unwrap_or(&Json::Null)
    }

    pub(super) fn has_folder(&self, volume: &Volume, path: &str) -> bool {
        self.file_or_folder_entries(volume, volume.estate_key_for_folders())
            .iter()
            .chain(self.file_or_folder_entries(volume, volume.estate_key_for_files()))
            .any(|table| is_within_folder(table, path))
    }

    /// Returns the names of the SSIS packages in a folder.
    pub fn packages(&self, volume: &Volume, path: &str) -> Vec<String> {
        list_as_strings(&self.folder_table(volume, path)[Key::FolderPackages])
    }

    /// Returns the names of the packages in a folder, with made-up ones for those that were only counted.
    #[doc(hidden)]
    pub fn package_files(&self, volume: &Volume, path: &str) -> Vec<String> {
        const MAX_MADE_UP: u64 = 1_000;
        let mut names = self.packages(volume, path);
        let count = self.folder_table(volume, path)[Key::PackageCount].as_u64().unwrap_or(0).min(MAX_MADE_UP);
        names.extend((1..=count).skip(names.len()).map(|number| format!("Package{number}")));
        names
    }

    /// Whether a folder is known to hold no packages. A typed estate lists them, and the collector counts them.
    #[doc(hidden)]
    pub fn is_without_packages(&self, volume: &Volume, path: &str) -> bool {
        let count = self.folder_table(volume, path)[Key::PackageCount].as_u64();
        self.packages(volume, path).is_empty() && count.map_or(!self.is_collected(), |count| count == 0)
    }

    pub(super) fn put_file(&mut self, volume: &Volume, path: &str, file: TextFile) {
        let content = self.store_file(file);
        let table =
            find_or_insert_path(self.file_or_folder_entries_mut(volume, volume.estate_key_for_files()), path);
        table[Key::FilePath] = json!(path);
        table[Key::FileFrom] = content;
    }

    /// Returns the bytes of a configuration file, if it has a content that was read from disk or from an export.
    #[doc(hidden)]
    pub fn original_bytes(&self, volume: &Volume, path: &str) -> Option<&[u8]> {
        let files = self.file_or_folder_entries(volume, volume.estate_key_for_files());
        let content = files.iter().find(|file| entry_has_path(file, path))?[Key::FileFrom].as_str()?;
        self.file_bytes.get(content).map(|bytes| &**bytes)
    }

    /// Returns the only accounts that may read a configuration file; `None` if everybody may.
    #[doc(hidden)]
    pub fn file_readers(&self, volume: &Volume, path: &str) -> Option<Vec<String>> {
        let files = self.file_or_folder_entries(volume, volume.estate_key_for_files());
        let readers = &files.iter().find(|file| entry_has_path(file, path))?[Key::FileReaders];
        (!readers.is_null()).then(|| list_as_strings(readers))
    }

    /// Replaces the rights of an account in a folder, and passes them on to its files.
    pub(super) fn put_grant(&mut self, volume: &Volume, path: &str, account: &str, rights: &[&str]) {
        let folder = find_or_insert_path(
            self.file_or_folder_entries_mut(volume, volume.estate_key_for_folders()),
            path,
        );
        let grants = list_items_mut(&mut folder[Key::Grants]);
        grants.retain(|grant| !same_account(text_or_empty(&grant[Key::GrantTo]), account));
        grants.extend(
            (!rights.is_empty())
                .then(|| json_table([(Key::GrantTo, json!(account)), (Key::Rights, json!(rights))])),
        );
        let inherits = |file: &Json| is_within_folder(file, path) && !file[Key::FileReaders].is_null();
        if !self.file_or_folder_entries(volume, volume.estate_key_for_files()).iter().any(inherits) {
            return;
        }
        let files = list_items_mut(self.file_or_folder_entries_mut(volume, volume.estate_key_for_files()));
        for file in files.iter_mut().filter(|file| inherits(file)) {
            let readers = list_items_mut(&mut file[Key::FileReaders]);
            readers.retain(|reader| !same_account(text_or_empty(reader), account));
            readers.extend(rights.iter().any(|right| Rights::of(right).read).then(|| json!(account)));
        }
    }

    /// Whether the estate lists the files or folders of a node or disk.
    pub fn lists_files(&self, volume: &Volume) -> bool {
        self.has_explicit_value(volume.name(), volume.estate_key_for_files())
            || self.has_explicit_value(volume.name(), volume.estate_key_for_folders())
    }

    /// Lists the settings for the folders, folder rights and files of a volume.
    pub fn file_and_folder_settings(&self, volume: &Volume) -> Vec<Setting> {
        let path = |table: &Json| {
            paths::expand(path_of_entry(table)).replace('/', "\\").trim_end_matches('\\').to_owned()
        };
        let mut all = Vec::new();
        for folder in self.file_or_folder_entries(volume, volume.estate_key_for_folders()) {
            all.push(Setting::Folder(volume.clone(), path(folder)));
            all.extend(list_items(&folder[Key::Grants]).iter().map(|grant| Setting::Rights {
                volume: volume.clone(),
                path: path(folder),
                account: text_or_empty(&grant[Key::GrantTo]).to_owned(),
            }));
        }
        all.extend(
            self.file_or_folder_entries(volume, volume.estate_key_for_files())
                .iter()
                .map(|file| Setting::File(volume.clone(), path(file))),
        );
        all
    }

    /// Returns the value of a folder, file or folder rights setting from
    /// [`ClusterDescription::file_and_folder_settings`], whether or not its disk is online.
    pub fn file_or_folder_value(&self, setting: &Setting) -> Option<Value> {
        match setting {
            Setting::Folder(volume, path) => self.has_folder(volume, path).then_some(Value::PRESENT),
            Setting::File(volume, path) => self
                .file_or_folder_entries(volume, volume.estate_key_for_files())
                .iter()
                .find(|file| entry_has_path(file, path))
                .map(|file| {
                    let empty = TextFile { text: String::new(), is_utf16: false };
                    Value::File(self.stored_file(file).cloned().unwrap_or(empty))
                }),
            Setting::Rights { volume, path, account } => {
                list_items(&self.folder_table(volume, path)[Key::Grants])
                    .iter()
                    .find(|grant| same_account(text_or_empty(&grant[Key::GrantTo]), account))
                    .map(|grant| Value::Text(format_icacls_rights(&list_as_strings(&grant[Key::Rights]))))
            }
            _ => None,
        }
    }

    pub(super) fn are_folder_rights_known(&self, volume: &Volume, path: &str) -> bool {
        !self.has_folder(volume, path) || !self.folder_table(volume, path)[Key::Grants].is_null()
    }

    /// Whether a disk is a Cluster Shared Volume.
    #[doc(hidden)]
    pub fn is_shared_volume(&self, disk: &str) -> bool {
        self.mount_points(disk).iter().any(|root| paths::is_in_cluster_storage(root))
    }

    /// Ranks the disks that could hold a path: the longest root, and of two with one letter, the disk that lists files.
    pub(super) fn claim_to_root(&self, disk: &str, root: &str) -> (usize, bool) {
        (root.len(), self.has_folder(&Volume::Disk(disk.to_owned()), root))
    }

    /// Returns the drive letters and mount points of a clustered disk.
    pub fn mount_points(&self, disk: &str) -> Vec<String> {
        self.text_values(disk, Key::Volumes).iter().map(|root| paths::normalize_volume_path(root)).collect()
    }

    /// Whether a disk has another drive letter in `other`, and holds a file or folder with the same packages under both.
    #[doc(hidden)]
    pub fn differs_only_in_letter(&self, other: &ClusterDescription, volume: &Volume, path: &str) -> bool {
        let Volume::Disk(disk) = volume else { return false };
        let roots = [self, other].map(|one| one.text_values(disk, Key::Volumes));
        let ([own], [others]) = (&roots[0][..], &roots[1][..]) else { return false };
        let [own, others] = [own, others].map(|root| root.trim_end_matches('\\'));
        let Some(rest) = strip_prefix_ignore_case(path, own).or(strip_prefix_ignore_case(path, others))
        else {
            return false;
        };

        let contents = |cluster: &ClusterDescription, root: &str| {
            let path = format!("{root}{rest}");
            let is_file =
                cluster.file_or_folder_value(&Setting::File(volume.clone(), path.clone())).is_some();
            (is_file || cluster.has_folder(volume, &path)).then(|| cluster.packages(volume, &path))
        };
        let packages = contents(self, own);
        !same_name(own, others) && packages.is_some() && packages == contents(other, others)
    }

    /// Gives the files and folders of a disk their paths below its new drive letter, if that replaces the `old` one.
    pub(super) fn move_contents_with_letter(&mut self, disk: &str, old: &[String]) {
        let new = self.text_values(disk, Key::Volumes);
        let ([old], [new]) = (old, &new[..]) else { return };
        let [old, new] = [old, new].map(|root| root.trim_end_matches('\\').to_owned());
        for key in [Key::DiskFiles, Key::DiskFolders] {
            let mut tables = self.value(disk, key).clone();
            for table in tables.as_array_mut().into_iter().flatten() {
                if let Some(rest) =
                    table["path"].as_str().and_then(|path| strip_prefix_ignore_case(path, &old))
                {
                    table["path"] = format!("{new}{rest}").into();
                }
            }
            self.set_value(disk, key, tables);
        }
    }
}

impl LiveCluster {
    /// Returns the node on which a volume is accessible. Fails for a disk that is not online.
    pub fn mounted_on<'a>(&'a self, volume: &'a Volume) -> Result<&'a str, Refusal> {
        match volume {
            Volume::Local(node) => Ok(node),
            Volume::Disk(disk) => self
                .owner(self.description.role_of(disk))
                .filter(|_| self.read(&Setting::State(disk.clone())) == Value::ONLINE)
                .ok_or_else(|| Refusal(format!("the disk {disk} is not online"))),
        }
    }

    /// Finds the volume that holds a path on a node. Fails if that is a disk which is not online there.
    pub fn volume_of(&self, node: &str, path: &str) -> Result<Volume, Refusal> {
        let path = canonical(path);
        let disks = self.estate().resources.iter().filter(|resource| resource.is_disk());
        let roots = disks.flat_map(|disk| {
            self.description.mount_points(&disk.name).into_iter().map(|root| (root, &disk.name))
        });
        let disk = roots
            .filter(|(root, _)| is_at_or_below(&path, root))
            .max_by_key(|(root, disk)| self.description.claim_to_root(disk, root));
        let volume =
            disk.map_or_else(|| Volume::Local(node.to_owned()), |(_, disk)| Volume::Disk(disk.clone()));
        match self.mounted_on(&volume)? {
            owner if self.node(owner) == self.node(node) || paths::is_in_cluster_storage(&path) => Ok(volume),
            owner => Err(Refusal(format!("the disk {} is online on {owner}, not on {node}", volume.name()))),
        }
    }

    fn edit_volume(
        &mut self,
        volume: &Volume,
        path: &str,
        edit: &dyn Fn(&mut ClusterDescription),
    ) -> Result<(), Refusal> {
        self.require_powered_on(self.mounted_on(volume)?)?;
        let mut next = self.snapshot();
        edit(&mut next);
        // A folder still exists after its last file is deleted.
        if let Some(parent) = parent_of(path).filter(|parent| !next.has_folder(volume, parent)) {
            next.add_folder(volume, parent, FolderOrigin::LastFileDeleted);
        }
        self.commit_description(next)
    }

    pub(super) fn set_folder(&mut self, volume: &Volume, path: &str, exists: bool) -> Result<(), Refusal> {
        self.edit_volume(volume, path, &|next| {
            if exists {
                return next.add_folder(volume, path, FolderOrigin::CreatedByCommand);
            }
            for list in [volume.estate_key_for_files(), volume.estate_key_for_folders()] {
                list_items_mut(next.file_or_folder_entries_mut(volume, list))
                    .retain(|table| !is_within_folder(table, path));
            }
            let folders = &mut next.metadata_mut(volume.kind(), volume.name()).new_folders;
            folders.retain(|folder, _| !is_at_or_below(folder, &canonical(path)));
        })
    }

    pub(super) fn set_file(&mut self, volume: &Volume, path: &str, to: &Value) -> Result<(), Refusal> {
        self.edit_volume(volume, path, &|next| match to {
            Value::File(file) => next.put_file(volume, path, file.clone()),
            _ => list_items_mut(next.file_or_folder_entries_mut(volume, volume.estate_key_for_files()))
                .retain(|file| !entry_has_path(file, path)),
        })
    }

    pub(super) fn set_rights(
        &mut self,
        volume: &Volume,
        path: &str,
        account: &str,
        to: &Value,
    ) -> Result<(), Refusal> {
        if !self.description.has_folder(volume, path) {
            return Err(Refusal(format!("there is no folder {path}")));
        }
        let rights = rights_of_letters(&to.to_string());
        self.edit_volume(volume, path, &|next| next.put_grant(volume, path, account, &rights))
    }
}
