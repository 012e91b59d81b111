//! Writes a description as the files of an estate, and validates them.
//!
//! A saved state of `serve` begins with a hash of these files, so their bytes must not change between
//! releases. The TOML is therefore written by hand: the output of `toml_edit` may change with its version,
//! and it does not give the byte ranges of what it writes.

use std::collections::BTreeSet;
use std::sync::Arc;

use callboard_check::document::keys::{Key, TableKind};
use callboard_check::finding::{Finding, Report, Severity};
use callboard_check::source::files::MemoryFiles;
use callboard_check::source::text::{Encoding, encode};
use callboard_check::survey::DEFAULT_NETWORK_NAME;
use callboard_check::survey::paths::canonical;
use callboard_check::syntax::to_toml_string;
use serde_json::{Value as Json, json};

use super::description::CheckpointDescription;
use super::description::{AVAILABLE_STORAGE, ClusterDescription, Kind};
use super::object::{
    ClusterObject, FolderOrigin, ObjectMetadata, json_table, list_as_strings, list_items, text_or_empty,
};
use super::setting::TextFile;
use super::storage::path_of_entry;

/// The file name of the estate among the files that [`ClusterDescription::files`] returns.
pub const ESTATE_FILE: &str = "estate.toml";

struct EstateWriter<'a> {
    description: &'a ClusterDescription,
    toml: String,
    files: MemoryFiles,
    /// The generated name of each written file, with its path on the cluster.
    cluster_paths_by_file: Vec<(String, String)>,
    /// The byte ranges of optional entries, which are omitted if they refer to an object that does not exist.
    optional_entry_spans: Vec<std::ops::Range<usize>>,
    omitted_entry_indices: BTreeSet<usize>,
    sharing: FileSharing,
}

/// The configuration files of the cluster that are written as one file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FileSharing {
    SameContent,
    /// An edit of the written file must not reach a copy at another path.
    SameContentAndPath,
}

/// The files of a description.
pub(super) struct WrittenEstate {
    pub(super) files: MemoryFiles,
    allows_shortcuts: bool,
    ignores_stopped_primaries: bool,
}

impl WrittenEstate {
    /// Adds to a report on the files what they do not hold.
    pub(super) fn complete(&self, mut report: Report) -> Report {
        if let Some(estate) = &mut report.estate {
            estate.allows_shortcuts = self.allows_shortcuts;
            if self.ignores_stopped_primaries {
                estate.ignore_stopped_primaries();
            }
        }
        report
    }
}

/// Returns true if a finding says that the estate is malformed, or refers to something that does not exist.
pub(super) fn is_syntax_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.code.starts_with("SYN")
}

impl ClusterDescription {
    /// Returns a copy in which each group has its stated state, although the instance of its primary is stopped.
    #[doc(hidden)]
    pub fn ignoring_stopped_primaries(self) -> ClusterDescription {
        ClusterDescription { ignores_stopped_primaries: true, ..self }
    }

    #[doc(hidden)]
    pub fn ignores_stopped_primaries(&self) -> bool {
        self.ignores_stopped_primaries
    }

    /// Writes the estate and the files that it refers to. Promises (`promise` tables), clients and the like
    /// are omitted while they name a missing object.
    pub fn files(&self) -> MemoryFiles {
        self.write_and_validate(super::recent_models::build_or_reuse).0.files
    }

    /// Sets `allows_shortcuts` in every model that is made of the description.
    #[doc(hidden)]
    pub fn with_shortcuts(self, are_allowed: bool) -> ClusterDescription {
        ClusterDescription { forbids_shortcuts: !are_allowed, ..self }
    }

    /// Validates the description, and returns the same report as `callboard validate`.
    pub fn report(&self) -> Report {
        self.write_and_validate(super::recent_models::validate_or_reuse).1
    }

    /// Returns true only if both would write the same [`files`](Self::files), without writing them.
    pub fn has_same_files(&self, other: &ClusterDescription) -> bool {
        self.tables_changed_in(other).is_some_and(|mut changed| changed.next().is_none())
    }

    /// Returns each table that `other` writes differently, with this description's version first. Returns
    /// `None` if more than the keys of tables differs.
    pub(super) fn tables_changed_in<'a>(
        &'a self,
        other: &'a ClusterDescription,
    ) -> Option<impl Iterator<Item = (Kind, &'a Json, &'a Json)>> {
        fn written(ClusterObject { metadata, .. }: &ClusterObject) -> impl PartialEq {
            (metadata.node_id, metadata.is_omitted_while_empty, &metadata.new_folders)
        }
        let ClusterDescription {
            objects,
            registries,
            checkpoints,
            file_contents,
            file_bytes: _,
            has_user_edits: _,
            ignores_stopped_primaries: _,
            forbids_shortcuts: _,
        } = self;
        let edited = objects.iter().zip(other.objects.values()).filter(|((_, a), b)| !Arc::ptr_eq(a, b));
        let is_rest_equal = objects.keys().eq(other.objects.keys())
            && edited.clone().all(|((_, a), b)| written(a) == written(b))
            && (registries, checkpoints, file_contents)
                == (&other.registries, &other.checkpoints, &other.file_contents);
        let tables = edited.map(|(((kind, _), a), b)| (*kind, &a.estate_table, &b.estate_table));
        is_rest_equal.then_some(tables.filter(|(_, a, b)| a != b))
    }

    /// Writes only some roles, resources and replicas, as the estate has them. Returns `None` if one refers to a file.
    pub(super) fn write_tables(&self, objects: &[(Kind, &Json)], replicas: &[Json]) -> Option<String> {
        let mut writer = EstateWriter::new(self, FileSharing::SameContent);
        for (kind, table) in objects {
            let notes = self.metadata(*kind, text_or_empty(&table[kind.name_key()]));
            writer.write_table(&format!("[[{}]]", kind.table_key()?.name()), table, Some(notes));
        }
        for table in replicas {
            writer.write_table(&format!("[[{}]]", Key::Replicas.name()), table, None);
        }
        writer.files.0.is_empty().then_some(writer.toml)
    }

    pub(super) fn write_and_validate(
        &self,
        check: impl FnMut(&MemoryFiles, &str) -> Report,
    ) -> (WrittenEstate, Report) {
        self.write_and_validate_with(FileSharing::SameContent, check)
    }

    pub(super) fn write_and_validate_with(
        &self,
        sharing: FileSharing,
        mut check: impl FnMut(&MemoryFiles, &str) -> Report,
    ) -> (WrittenEstate, Report) {
        let mut left_out = BTreeSet::new();
        loop {
            let mut writer =
                EstateWriter { omitted_entry_indices: left_out, ..EstateWriter::new(self, sharing) };
            writer.write_estate();
            writer.files.0.insert(ESTATE_FILE.to_owned(), writer.toml.into_bytes());
            let report = check(&writer.files, ESTATE_FILE);
            let errors = report.findings.iter().filter(|finding| is_syntax_error(finding));
            let places = errors
                .filter_map(|finding| finding.place)
                .filter(|place| report.sources.get(place.source).name == ESTATE_FILE);
            let dangling: Vec<usize> = places
                .filter_map(|place| {
                    writer.optional_entry_spans.iter().position(|part| part.contains(&(place.start as usize)))
                })
                .collect();
            if dangling.is_empty() {
                let written = WrittenEstate {
                    files: writer.files,
                    allows_shortcuts: !self.forbids_shortcuts,
                    ignores_stopped_primaries: self.ignores_stopped_primaries,
                };
                let report = written.complete(report);
                return (written, report);
            }
            left_out = writer.omitted_entry_indices;
            left_out.extend(dangling);
        }
    }
}

impl<'a> EstateWriter<'a> {
    fn new(description: &'a ClusterDescription, sharing: FileSharing) -> EstateWriter<'a> {
        EstateWriter {
            description,
            toml: String::new(),
            files: MemoryFiles::default(),
            cluster_paths_by_file: Vec::new(),
            optional_entry_spans: Vec::new(),
            omitted_entry_indices: BTreeSet::new(),
            sharing,
        }
    }

    fn write_estate(&mut self) {
        let description = self.description;
        let top = description.get(Kind::Estate, "");
        let (tables, plain): (Vec<_>, Vec<_>) =
            non_null_entries(top).partition(|(_, value)| value.is_object() || value[0].is_object());
        plain.into_iter().for_each(|(key, value)| self.write_line(key, value));
        self.write_table("[cluster]", description.get(Kind::Cluster, ""), None);
        self.write_table("[quorum]", description.get(Kind::Quorum, ""), None);
        for kind in Kind::NAMED {
            let objects = description.sorted_objects(kind);
            let header = format!("[[{}]]", kind.table_key().map_or("", Key::name));
            for (position, entry) in (1..).zip(&objects) {
                let (name, object, notes) =
                    (entry.text(kind.name_key()), &entry.estate_table, &entry.metadata);
                let is_empty = || {
                    description
                        .names(Kind::Resource)
                        .iter()
                        .all(|resource| description.role_of(resource) != AVAILABLE_STORAGE)
                };
                let is_implied = match kind {
                    Kind::Network => {
                        (objects.len(), name) == (1, DEFAULT_NETWORK_NAME)
                            && non_null_entries(object).count() == 1
                    }
                    _ => notes.is_omitted_while_empty && is_empty(),
                };
                if !is_implied {
                    self.write_table(&header, object, Some(notes));
                }
                if kind == Kind::Node {
                    self.write_node_id_and_registry(name, position);
                }
            }
        }
        self.write_checkpoints();
        for (key, value) in tables {
            for table in list_items(value) {
                self.write_optional_entry(&|writer| writer.write_table(&format!("[[{key}]]"), table, None));
            }
            if value.is_object() {
                self.write_optional_keys(key, value);
            }
        }
    }

    fn write_node_id_and_registry(&mut self, node: &str, position: u64) {
        let node_id = self.description.metadata(Kind::Node, node).node_id;
        if !self.description.has_explicit_value(node, Key::NodeId) && node_id != Some(position) {
            self.write_line(Key::NodeId.name(), &json!(node_id));
        }
        if let Some(registry) = self.description.registry(node) {
            let file = self.add_file("reg", encode(&registry.to_reg_syntax(), Encoding::Utf16Le));
            self.write_line(Key::Registry.name(), &file);
        }
    }

    fn write_checkpoints(&mut self) {
        let description = self.description;
        for CheckpointDescription { resource, key, saved_values, is_stated } in &description.checkpoints {
            let owner = description.text_value(description.role_of(resource), Key::OwnerNode);
            let owner_values =
                owner.map(|node| description.registry(node).map_or_default(|all| all.subtree(key)));
            // The checkpoint of a resource that is not online can differ from the owner, so even equal values tell something.
            let state = description.text_value(resource, Key::ResourceState);
            let is_news = *is_stated && state.is_some_and(|state| !state.eq_ignore_ascii_case("Online"));
            let copy = saved_values
                .as_ref()
                .filter(|copy| is_news || owner_values.is_none_or(|values| !values.has_same_values(copy)));
            let copy =
                copy.map(|copy| self.add_file("reg", encode(&copy.to_reg_syntax(), Encoding::Utf16Le)));
            let keys = [
                (Key::CheckpointResource, json!(resource)),
                (Key::CheckpointKey, json!(key)),
                (Key::CheckpointCopy, json!(copy)),
            ];
            self.write_table("[[checkpoint]]", &json_table(keys), None);
        }
    }

    fn write_optional_entry(&mut self, write: &dyn Fn(&mut Self)) {
        let start = self.toml.len();
        if !self.omitted_entry_indices.contains(&self.optional_entry_spans.len()) {
            write(self);
        }
        self.optional_entry_spans.push(start..self.toml.len());
    }

    fn write_optional_keys(&mut self, heading: &str, table: &Json) {
        self.toml += &format!("\n[{heading}]\n");
        let has_header = |name: &str| {
            [Key::OnlineTimes, Key::OfflineTimes, Key::Intended].iter().any(|key| key.name() == name)
        };
        let (inner, plain): (Vec<_>, Vec<_>) = non_null_entries(table).partition(|(key, _)| has_header(key));
        for (key, value) in plain {
            self.write_optional_entry(&|writer| writer.write_line(key, value));
        }
        for (name, table) in inner {
            self.toml += &format!("\n[{heading}.{name}]\n");
            for (key, value) in table.as_object().into_iter().flatten() {
                self.write_optional_entry(&|writer| writer.write_line(&to_toml_string(key), value));
            }
        }
    }

    /// Writes a TOML table of the estate, with its name key first. `notes` tells which folders of a node or
    /// disk can be omitted.
    fn write_table(&mut self, heading: &str, table: &Json, notes: Option<&ObjectMetadata>) {
        self.toml.extend(["\n", heading, "\n"]);
        let name_key = Key::ResourceName.name();
        if !table[name_key].is_null() {
            self.write_line(name_key, &table[name_key]);
        }
        for (key, value) in non_null_entries(table).filter(|(key, _)| *key != name_key) {
            // Only lists are rewritten, and the lookup of a key costs more than writing it.
            match notes
                .filter(|_| value.is_array())
                .and_then(|notes| Some((TableKind::Resource.key(key)?, notes)))
            {
                Some((Key::DependsOn, _)) if value[0].is_array() => {
                    self.write_line(key, &format_dependencies(value));
                }
                Some((Key::DiskFolders, notes)) => {
                    let listed: Vec<Json> = list_items(value)
                        .iter()
                        .filter(|folder| !is_implied_folder(folder, table, notes))
                        .cloned()
                        .collect();
                    if !listed.is_empty() || table[Key::DiskFiles].is_null() {
                        self.write_line(key, &listed.into());
                    }
                }
                _ => self.write_line(key, value),
            }
        }
    }

    fn write_line(&mut self, key: &str, value: &Json) {
        let value = self.format_inline_value(value);
        self.toml.extend([key, " = ", &value, "\n"]);
    }

    fn format_inline_value(&mut self, value: &Json) -> String {
        match value {
            Json::String(text) => to_toml_string(text),
            Json::Array(list) => {
                format!(
                    "[{}]",
                    list.iter().map(|item| self.format_inline_value(item)).collect::<Vec<_>>().join(", ")
                )
            }
            Json::Object(_) => {
                let from = self
                    .description
                    .stored_file(value)
                    .map(|file| self.add_text_file(file, path_of_entry(value)));
                self.cluster_paths_by_file.extend(
                    from.iter().map(|name| (text_or_empty(name).to_owned(), path_of_entry(value).to_owned())),
                );
                let others = non_null_entries(value).filter(|(key, _)| *key != Key::FileFrom.name());
                let all = others.chain(from.iter().map(|name| (Key::FileFrom.name(), name)));
                let all: Vec<String> =
                    all.map(|(key, value)| format!("{key} = {}", self.format_inline_value(value))).collect();
                format!("{{ {} }}", all.join(", "))
            }
            _ => value.to_string(),
        }
    }

    fn add_text_file(&mut self, file: &TextFile, path: &str) -> Json {
        let bytes =
            encode(&file.unicode_text(), if file.is_utf16 { Encoding::Utf16Le } else { Encoding::Utf8 });
        if self.sharing == FileSharing::SameContent {
            return self.add_file("ini.xml", bytes);
        }

        let known = self.cluster_paths_by_file.iter().find(|(name, known)| {
            canonical(known) == canonical(path) && self.files.0.get(name) == Some(&bytes)
        });
        match known {
            Some((name, _)) => name.clone().into(),
            None => self.add_new_file("ini.xml", bytes),
        }
    }

    fn add_file(&mut self, ending: &str, bytes: Vec<u8>) -> Json {
        let known = self.files.0.iter().find(|(_, known)| **known == bytes).map(|(name, _)| name.clone());
        known.map_or_else(|| self.add_new_file(ending, bytes), Json::from)
    }

    fn add_new_file(&mut self, ending: &str, bytes: Vec<u8>) -> Json {
        let name = format!("files/{}.{ending}", self.files.0.len() + 1);
        self.files.0.insert(name.clone(), bytes);
        name.into()
    }
}

/// Iterates over the non-null keys of a table, skipping entries added by the deprecated `LiveCluster::note`.
fn non_null_entries(table: &Json) -> impl Iterator<Item = (&str, &Json)> {
    table
        .as_object()
        .into_iter()
        .flatten()
        .map(|(key, value)| (key.as_str(), value))
        .filter(|(key, value)| !value.is_null() && key.starts_with(char::is_lowercase))
}

/// Whether a folder can be omitted from the estate, because it was created only to hold files and not
/// packages.
fn is_implied_folder(folder: &Json, volume: &Json, notes: &ObjectMetadata) -> bool {
    let path = canonical(path_of_entry(folder));
    let holds_something = || {
        let inside = format!("{path}\\");
        let mut all = list_items(&volume[Key::DiskFiles]).iter().chain(list_items(&volume[Key::DiskFolders]));
        all.any(|other| canonical(path_of_entry(other)).starts_with(&inside))
    };
    let origin = notes.new_folders.get(&path).filter(|_| non_null_entries(folder).count() == 1);
    origin.is_some_and(|origin| *origin == FolderOrigin::LastFileDeleted || holds_something())
}

/// Formats dependencies as a list if there are no alternatives, because an expression cannot hold a name with
/// a bracket.
fn format_dependencies(parts: &Json) -> Json {
    let parts: Vec<Vec<String>> = list_items(parts).iter().map(list_as_strings).collect();
    if parts.iter().all(|alternatives| alternatives.len() == 1) {
        return parts.concat().into();
    }
    parts
        .iter()
        .map(|alternatives| format!("([{}])", alternatives.join("] or [")))
        .collect::<Vec<_>>()
        .join(" and ")
        .into()
}
