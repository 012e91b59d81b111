//! Writes the files that the estate refers to: each node's registry export, and the SSIS configuration files.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_check::source::text::{Encoding, encode};
use callboard_check::survey::keys::CONFIGURATION_VALUE;
use callboard_check::survey::paths::is_in_cluster_storage;
use callboard_check::survey::rights::Rights;
use callboard_check::words::accounts::is_all_users;
use callboard_check::words::names::{folded, same_name, strip_prefix_ignore_case};
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::registry::is_at_or_below;

use super::EstateBuilder;
use super::rights::parse_access_rules;
use super::roles::volume_paths;
use super::section::EstateSection;
use crate::inventory::{
    COLLECTION_TIME_PROPERTY, Fact, FactValue, InventoryObject, REGISTRY_FULLY_KNOWN_PROPERTY,
};
use crate::record::ObjectKind;

/// The node, disk or file share that stores a file, identified by its lowercase name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum StorageLocation {
    Node(String),
    Disk(String),
    Share(String),
}

impl StorageLocation {
    /// Returns the TOML table headers for a file, a folder and a permission on this node, disk or share.
    fn table_headers(&self) -> [&'static str; 3] {
        match self {
            StorageLocation::Node(_) => ["[[node.file]]", "[[node.folder]]", "[[node.folder.grant]]"],
            StorageLocation::Disk(_) => {
                ["[[resource.file]]", "[[resource.folder]]", "[[resource.folder.grant]]"]
            }
            StorageLocation::Share(_) => ["[[share.file]]", "[[share.folder]]", "[[share.folder.grant]]"],
        }
    }
}

/// The generated TOML tables for files and folders, grouped by the node, disk or share that stores them.
#[derive(Default)]
pub(super) struct FileTablesByLocation {
    tables: BTreeMap<StorageLocation, Vec<EstateSection>>,
    /// The paths that `collect.ps1` looked for on each node and disk, whether it found them or not.
    looked_for: BTreeMap<StorageLocation, BTreeSet<String>>,
}

impl FileTablesByLocation {
    /// Records that the collector ran on a node, even if it could not look for any path there.
    pub(super) fn note_visit(&mut self, location: StorageLocation) {
        self.looked_for.entry(location).or_default();
    }

    /// Removes and returns the TOML tables for the files of a node or disk, and records in `section` which paths
    /// `collect.ps1` looked for.
    pub(super) fn take_tables_for_location(
        &mut self,
        location: &StorageLocation,
        section: &mut EstateSection,
    ) -> Vec<EstateSection> {
        let tables = self.tables.remove(location).unwrap_or_default();
        if let Some(paths) = self.looked_for.remove(location) {
            section.set_value("looked-for", FactValue::List(paths.into_iter().collect()));
        }
        if !tables.is_empty() || section.keys.contains_key("registry") {
            section.mark_unknown_if_missing(&["file"]);
        }
        tables
    }
}

impl<'a> EstateBuilder<'a> {
    /// Adds a generated file under a unique name that is valid on every operating system, and returns the
    /// name.
    fn add_output_file(&mut self, owner: &str, ending: &str, bytes: Vec<u8>) -> String {
        let stem: String =
            owner.chars().take(60).map(|c| if c.is_alphanumeric() { c } else { '-' }).collect();
        let mut name = format!("files/of-{stem}.{ending}").to_lowercase();
        if self.output_files.contains_key(&name) {
            name = format!("files/of-{stem}.{}.{ending}", self.output_files.len()).to_lowercase();
        }
        self.output_files.insert(name.clone(), bytes);
        name
    }

    /// Writes a node's registry export and returns its file name, if any registry values of the node are
    /// known.
    pub(super) fn write_registry_export(&mut self, node: &InventoryObject) -> Option<String> {
        let values = self.inventory.children_of(ObjectKind::RegistryValue, &[node.name()]);
        if values.is_empty() && !node.has_fact(REGISTRY_FULLY_KNOWN_PROPERTY) {
            return None;
        }
        let quoted = |text: &str| format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""));
        let mut lines = vec!["Windows Registry Editor Version 5.00".to_owned()];
        for key in values.chunk_by(|a, b| a.names.get(1) == b.names.get(1)) {
            lines.extend([String::new(), format!(r"[HKEY_LOCAL_MACHINE\{}]", key[0].names.get(1)?)]);
            for value in key.iter().filter(|value| !value.name().is_empty()) {
                let data = value.number_fact("Dword").map_or_else(
                    || quoted(value.text_fact("Data").unwrap_or_default()),
                    |number| format!("dword:{number:08x}"),
                );
                lines.push(format!(
                    "{}={data}",
                    if value.name() == "@" { "@".to_owned() } else { quoted(value.name()) }
                ));
            }
        }
        let text: String = lines.iter().map(|line| line.replace(['\r', '\n'], " ") + "\r\n").collect();
        Some(self.add_output_file(node.name(), "reg", encode(&text, Encoding::Utf16Le)))
    }

    /// Assigns each collected file and folder to its node, disk or share, and generates its TOML tables.
    pub(super) fn build_file_tables(&mut self) -> FileTablesByLocation {
        let (mut contents, mut placed) =
            (FileTablesByLocation::default(), BTreeMap::<_, &InventoryObject>::new());
        let inventory = self.inventory;
        let mut files = inventory.objects_of_kind(ObjectKind::File);
        // Several nodes can have a copy of a disk's file. A file that the user supplied directly wins, then
        // the newest copy.
        let collected = |file: &InventoryObject| {
            inventory.get(ObjectKind::Node, &[file.parent_name()])?.number_fact(COLLECTION_TIME_PROPERTY)
        };
        files.sort_by_key(|file| (file.has_fact("Exists"), Reverse(collected(file))));
        for file in files {
            let path =
                if file.has_fact("Exists") { Some(file.name()) } else { self.ssis_configuration_path(file) };
            let Some((path, (location, is_accessible))) =
                path.and_then(|path| Some((path, self.find_storage_location(path, file.parent_name())?)))
            else {
                self.notes.push_finding(&file.at, format!("no file says on which node or disk `{}` lies; run collect.ps1 on the node that owns SSIS", file.name()));
                continue;
            };
            let place = (location.clone(), folded(path));
            if file.number_fact("Exists") == Some(0) {
                if is_accessible {
                    // A missing file overrides an older copy only if the node owned the disk at collection
                    // time.
                    if matches!(&location, StorageLocation::Disk(disk) if self.online_disk_owner(disk).is_some_and(|owner| is_same_file(&owner.at, &file.at)))
                    {
                        placed.entry(place).or_insert(file);
                    }
                    contents.looked_for.entry(location).or_default().insert(path.to_owned());
                }
            } else if let Some(first) = placed.get(&place) {
                if first.text_fact("Content") != file.text_fact("Content") {
                    let text =
                        format!("`{path}` is not the same here as at {}, which the estate follows", first.at);
                    self.notes.push_unreliable_data_finding(&file.at, text);
                }
            } else {
                placed.insert(place, file);
                let tables = self.build_file_or_folder_tables(file, path, &location);
                // A file whose content could not be read has no table, and must not count as missing.
                if file.has_fact("Exists") && !tables.is_empty() {
                    contents.looked_for.entry(location.clone()).or_default().insert(path.to_owned());
                }
                contents.tables.entry(location).or_default().extend(tables);
            }
        }
        contents
    }

    /// Returns the path on the cluster of an SSIS configuration file that the user supplied directly, if all
    /// `ServiceConfigFile` registry entries agree on it.
    fn ssis_configuration_path(&self, file: &InventoryObject) -> Option<&'a str> {
        let is_entry = |value: &&InventoryObject| {
            value.names.iter().any(|name| name.ends_with(CONFIGURATION_VALUE))
                && (file.parent_name().is_empty() || same_name(value.parent_name(), file.parent_name()))
        };
        let mut paths = self
            .inventory
            .objects_of_kind(ObjectKind::RegistryValue)
            .into_iter()
            .filter(is_entry)
            .filter_map(|value| value.text_fact("Data"));
        paths.next().filter(|first| paths.all(|other| same_name(first, other)))
    }

    /// Returns the owner node of a disk that is online.
    fn online_disk_owner(&self, disk: &str) -> Option<&'a Fact> {
        let disk = self
            .inventory
            .get(ObjectKind::Resource, &[disk])
            .filter(|disk| disk.text_fact("State") == Some("Online"))?;
        self.inventory.get(ObjectKind::Group, &[disk.text_fact("group")?])?.facts.get("owner-node")
    }

    /// Returns the node, disk or share that stores a path as seen from `node`, and whether `node` had access
    /// to that storage.
    fn find_storage_location(&self, path: &str, node: &str) -> Option<(StorageLocation, bool)> {
        let inventory = self.inventory;
        let volumes = inventory
            .objects_of_kind(ObjectKind::Volume)
            .into_iter()
            .flat_map(|volume| volume_paths(volume).into_iter().map(|root| (root, volume.parent_name())));
        if let Some((_, disk)) =
            volumes.filter(|(root, _)| is_at_or_below(path, root)).max_by_key(|(root, _)| root.len())
        {
            let is_owner = self
                .online_disk_owner(disk)
                .is_some_and(|owner| owner.value.eq_ignore_case(&FactValue::from_text(node)));
            let is_shared = is_in_cluster_storage(path)
                && inventory
                    .get(ObjectKind::Resource, &[disk])
                    .is_some_and(|disk| disk.text_fact("State") == Some("Online"));
            return Some((StorageLocation::Disk(folded(disk)), is_owner || is_shared));
        }
        if path.starts_with(r"\\") || strip_prefix_ignore_case(path, r"C:\ClusterStorage\").is_some() {
            let share: Vec<&str> =
                path.split('\\').take(if path.starts_with('\\') { 4 } else { 3 }).collect();
            return Some((StorageLocation::Share(folded(&share.join("\\"))), false));
        }
        let has_volumes = |resource: &&InventoryObject| {
            resource.text_fact("type").is_some_and(|kind| kind != ResourceType::PhysicalDisk.name())
                || !inventory.children_of(ObjectKind::Volume, &[resource.name()]).is_empty()
        };
        let is_local = strip_prefix_ignore_case(path, "C:").is_some()
            || inventory.listed_object_kinds.contains(&ObjectKind::Resource)
                && inventory.objects_of_kind(ObjectKind::Resource).iter().all(has_volumes);
        (is_local && !node.is_empty()).then(|| (StorageLocation::Node(folded(node)), true))
    }

    fn build_file_or_folder_tables(
        &mut self,
        file: &InventoryObject,
        path: &str,
        location: &StorageLocation,
    ) -> Vec<EstateSection> {
        let [file_header, folder_header, grant_header] = location.table_headers();
        let mut table = EstateSection::new(folder_header, &file.at);
        table.set_text("path", Some(path));
        if let Some(content) = file.text_fact("Content") {
            let (StorageLocation::Node(owner) | StorageLocation::Disk(owner) | StorageLocation::Share(owner)) =
                location;
            table.set_text(
                "from",
                Some(&self.add_output_file(
                    owner,
                    "ini.xml",
                    content.chars().map(|byte| byte as u8).collect(),
                )),
            );
            let rules = self.read_access_rules(file, path);
            let may_read = |rights: &BTreeSet<&str>| rights.iter().any(|right| Rights::of(right).read);
            let readers = Vec::from_iter(
                rules.iter().filter(|(_, rights)| may_read(rights)).map(|(to, _)| (*to).to_owned()),
            );
            if !rules.is_empty() && !readers.iter().any(|to| is_all_users(to)) {
                table.set_value("readers", FactValue::List(readers));
            }
            return vec![EstateSection { header: file_header, ..table }];
        }
        if path.to_lowercase().ends_with(".xml") {
            return Vec::new();
        }
        table
            .keys
            .extend(file.facts.get("Packages").map(|count| ("package-count".to_owned(), count.clone())));
        let rules = file.text_fact("Rights").unwrap_or_default().lines();
        let inheriting_accounts: BTreeSet<&str> = rules
            .filter_map(|rule| {
                Some(rule.strip_suffix(", Inherited")?.strip_prefix("Allow ")?.rsplit_once(": ")?.0)
            })
            .collect();
        if !inheriting_accounts.is_empty() {
            self.notes.remarks.push(format!(
                "`{path}` inherits rights of {}: a plan can add to these, but not take them away",
                Vec::from_iter(inheriting_accounts).join(", ")
            ));
        }
        let grants = self.read_access_rules(file, path);
        [table]
            .into_iter()
            .chain(grants.into_iter().map(|(to, rights)| {
                let mut grant = EstateSection::new(grant_header, &file.at);
                grant.set_text("to", Some(to));
                grant.set_value("rights", FactValue::List(rights.into_iter().map(str::to_owned).collect()));
                grant
            }))
            .collect()
    }

    fn read_access_rules<'f>(
        &mut self,
        file: &'f InventoryObject,
        path: &str,
    ) -> BTreeMap<&'f str, BTreeSet<&'static str>> {
        parse_access_rules(file.text_fact("Rights").unwrap_or_default()).unwrap_or_else(|| {
            self.notes
                .push_skipped_input(&file.at, format!("the permissions of `{path}`, which deny somebody"));
            BTreeMap::new()
        })
    }

    pub(super) fn add_shares(&mut self, contents: FileTablesByLocation) {
        for (location, tables) in contents.tables {
            let StorageLocation::Share(path) = location else { continue };
            let mut share = EstateSection::new("[[share]]", "");
            share.set_text("path", Some(&path));
            self.toml_sections[0].mark_unknown_if_missing(&["share"]);
            self.toml_sections.extend([share].into_iter().chain(tables));
        }
    }
}

/// Whether two places of the form `file:line` are in the same file.
fn is_same_file(place: &str, other: &str) -> bool {
    place.rsplit_once(':').map(|(file, _)| file) == other.rsplit_once(':').map(|(file, _)| file)
}
