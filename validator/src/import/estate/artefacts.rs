//! Writes the files that the estate refers to: each node's registry export, and the SSIS configuration files.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::registry::is_at_or_below;

use super::Draft;
use super::rights::grants;
use super::roles::paths_of;
use super::section::Section;
use crate::import::inventory::{ALL_ENTRIES, COLLECTED, Fact, Setting, Thing};
use crate::import::record::Kind;
use crate::source::text::{Encoding, encode};
use crate::words::names::{after, folded, same_name};

/// The node, disk or share that stores a file, by its folded name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Location {
    Node(String),
    Disk(String),
    Share(String),
}

impl Location {
    /// Returns the table headers for a file, a folder and a permission in this location.
    fn headings(&self) -> [&'static str; 3] {
        match self {
            Location::Node(_) => ["[[node.file]]", "[[node.folder]]", "[[node.folder.grant]]"],
            Location::Disk(_) => ["[[resource.file]]", "[[resource.folder]]", "[[resource.folder.grant]]"],
            Location::Share(_) => ["[[share.file]]", "[[share.folder]]", "[[share.folder.grant]]"],
        }
    }
}

/// The generated tables for files and folders, by location.
#[derive(Default)]
pub(super) struct Contents {
    tables: BTreeMap<Location, Vec<Section>>,
    /// The locations where the collector looked for a file and did not find it.
    lacking: BTreeSet<Location>,
}

impl Contents {
    /// Removes and returns a location's tables. The collector reads only files named in the registry, so others are unknown.
    pub(super) fn take(&mut self, location: &Location, section: &mut Section) -> Vec<Section> {
        let tables = self.tables.remove(location).unwrap_or_default();
        match (self.lacking.contains(location), tables.is_empty()) {
            (true, true) => section.put("file", Setting::List(Vec::new())),
            (false, false) => section.needs(&["file"]),
            (false, true) if section.keys.contains_key("registry") => section.needs(&["file"]),
            _ => {}
        }
        tables
    }
}

impl<'a> Draft<'a> {
    /// Stores a file under a unique name that is valid on every operating system, and returns the name.
    fn keep(&mut self, owner: &str, ending: &str, bytes: Vec<u8>) -> String {
        let stem: String =
            owner.chars().take(60).map(|c| if c.is_alphanumeric() { c } else { '-' }).collect();
        let mut name = format!("files/of-{stem}.{ending}").to_lowercase();
        if self.files.contains_key(&name) {
            name = format!("files/of-{stem}.{}.{ending}", self.files.len()).to_lowercase();
        }
        self.files.insert(name.clone(), bytes);
        name
    }

    /// Writes a node's registry export and returns its file name, if any registry values of the node are known.
    pub(super) fn write_registry(&mut self, node: &Thing) -> Option<String> {
        let values = self.inventory.below(Kind::RegistryValue, &[node.name()]);
        if values.is_empty() && !node.has(ALL_ENTRIES) {
            return None;
        }
        let quoted = |text: &str| format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""));
        let mut lines = vec!["Windows Registry Editor Version 5.00".to_owned()];
        for key in values.chunk_by(|a, b| a.names.get(1) == b.names.get(1)) {
            lines.extend([String::new(), format!(r"[HKEY_LOCAL_MACHINE\{}]", key[0].names.get(1)?)]);
            for value in key.iter().filter(|value| !value.name().is_empty()) {
                let data = value.number("Dword").map_or_else(
                    || quoted(value.text("Data").unwrap_or_default()),
                    |number| format!("dword:{number:08x}"),
                );
                lines.push(format!(
                    "{}={data}",
                    if value.name() == "@" { "@".to_owned() } else { quoted(value.name()) }
                ));
            }
        }
        let text: String = lines.iter().map(|line| line.replace(['\r', '\n'], " ") + "\r\n").collect();
        Some(self.keep(node.name(), "reg", encode(&text, Encoding::Utf16Le)))
    }

    pub(super) fn place_files(&mut self) -> Contents {
        let (mut contents, mut placed) = (Contents::default(), BTreeMap::<_, &Thing>::new());
        let inventory = self.inventory;
        let mut files = inventory.all(Kind::File);
        // Several nodes can have a copy of a disk's file. A file that the user supplied directly wins, then the newest copy.
        let collected = |file: &Thing| inventory.get(Kind::Node, &[file.owner()])?.number(COLLECTED);
        files.sort_by_key(|file| (file.has("Exists"), Reverse(collected(file))));
        for file in files {
            let path = if file.has("Exists") { Some(file.name()) } else { self.path_of_copy(file) };
            let Some((path, (location, is_accessible))) =
                path.and_then(|path| Some((path, self.location(path, file.owner())?)))
            else {
                self.notes.find(&file.at, format!("no file says on which node or disk `{}` lies; run collect.ps1 on the node that owns SSIS", file.name()));
                continue;
            };
            let place = (location.clone(), folded(path));
            if file.number("Exists") == Some(0) {
                if is_accessible {
                    // A missing file overrides an older copy only if the node owned the disk at collection time.
                    if matches!(&location, Location::Disk(disk) if self.owner_of(disk).is_some_and(|owner| is_same_file(&owner.at, &file.at)))
                    {
                        placed.entry(place).or_insert(file);
                    }
                    contents.lacking.insert(location);
                }
            } else if let Some(first) = placed.get(&place) {
                if first.text("Content") != file.text("Content") {
                    let text =
                        format!("`{path}` is not the same here as at {}, which the estate follows", first.at);
                    self.notes.doubt(&file.at, text);
                }
            } else {
                placed.insert(place, file);
                let tables = self.tables(file, path, &location);
                contents.tables.entry(location).or_default().extend(tables);
            }
        }
        contents
    }

    /// Returns the path of a directly supplied configuration file, if all registry entries name the same one.
    fn path_of_copy(&self, file: &Thing) -> Option<&'a str> {
        let is_entry = |value: &&Thing| {
            value.names.iter().any(|name| name.ends_with("ServiceConfigFile"))
                && (file.owner().is_empty() || same_name(value.owner(), file.owner()))
        };
        let mut paths = self
            .inventory
            .all(Kind::RegistryValue)
            .into_iter()
            .filter(is_entry)
            .filter_map(|value| value.text("Data"));
        paths.next().filter(|first| paths.all(|other| same_name(first, other)))
    }

    /// Returns the owner node of a disk that is online.
    fn owner_of(&self, disk: &str) -> Option<&'a Fact> {
        let disk = self
            .inventory
            .get(Kind::Resource, &[disk])
            .filter(|disk| disk.text("State") == Some("Online"))?;
        self.inventory.get(Kind::Group, &[disk.text("group")?])?.facts.get("owner-node")
    }

    /// Returns the location of a path, and whether the node had access to it.
    fn location(&self, path: &str, node: &str) -> Option<(Location, bool)> {
        let inventory = self.inventory;
        if path.starts_with(r"\\") || after(path, r"C:\ClusterStorage\").is_some() {
            let share: Vec<&str> =
                path.split('\\').take(if path.starts_with('\\') { 4 } else { 3 }).collect();
            return Some((Location::Share(folded(&share.join("\\"))), false));
        }
        let volumes = inventory
            .all(Kind::Volume)
            .into_iter()
            .flat_map(|volume| paths_of(volume).into_iter().map(|root| (root, volume.owner())));
        if let Some((_, disk)) =
            volumes.filter(|(root, _)| is_at_or_below(path, root)).max_by_key(|(root, _)| root.len())
        {
            let is_owner =
                self.owner_of(disk).is_some_and(|owner| owner.value.agrees_with(&Setting::text(node)));
            return Some((Location::Disk(folded(disk)), is_owner));
        }
        let has_volumes = |one: &&Thing| {
            one.text("type").is_some_and(|kind| kind != "Physical Disk")
                || !inventory.below(Kind::Volume, &[one.name()]).is_empty()
        };
        let is_local = after(path, "C:").is_some()
            || inventory.listed.contains(&Kind::Resource)
                && inventory.all(Kind::Resource).iter().all(has_volumes);
        (is_local && !node.is_empty()).then(|| (Location::Node(folded(node)), true))
    }

    fn tables(&mut self, file: &Thing, path: &str, location: &Location) -> Vec<Section> {
        let [of_file, of_folder, of_grant] = location.headings();
        let mut table = Section::new(of_folder, &file.at);
        table.put_text("path", Some(path));
        if let Some(content) = file.text("Content") {
            let (Location::Node(owner) | Location::Disk(owner) | Location::Share(owner)) = location;
            table.put_text(
                "from",
                Some(&self.keep(owner, "ini.xml", content.chars().map(|byte| byte as u8).collect())),
            );
            return vec![Section { heading: of_file, ..table }];
        }
        if path.to_lowercase().ends_with(".xml") {
            return Vec::new();
        }
        let rules = file.text("Rights").unwrap_or_default().lines();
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
        let grants = grants(file.text("Rights").unwrap_or_default()).unwrap_or_else(|| {
            self.notes.skip(&file.at, format!("the permissions of `{path}`, which deny somebody"));
            BTreeMap::new()
        });
        [table]
            .into_iter()
            .chain(grants.into_iter().map(|(to, rights)| {
                let mut grant = Section::new(of_grant, &file.at);
                grant.put_text("to", Some(to));
                grant.put("rights", Setting::List(rights.into_iter().map(str::to_owned).collect()));
                grant
            }))
            .collect()
    }

    pub(super) fn add_shares(&mut self, contents: Contents) {
        for (location, tables) in contents.tables {
            let Location::Share(path) = location else { continue };
            let mut share = Section::new("[[share]]", "");
            share.put_text("path", Some(&path));
            self.sections[0].needs(&["share"]);
            self.sections.extend([share].into_iter().chain(tables));
        }
    }
}

/// Whether two places of the form `file:line` are in the same file.
fn is_same_file(one: &str, other: &str) -> bool {
    one.rsplit_once(':').map(|(file, _)| file) == other.rsplit_once(':').map(|(file, _)| file)
}
