//! Collects the settings of an estate into a tree of objects, for comparison.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::document::keys::{Key, StringKind, TableKind, ValueType, table_header};
use callboard_check::document::spelling::normalize_table;
use callboard_check::reader::Reader;
use callboard_check::source::files::{Files, resolve};
use callboard_check::source::{Located, Place};
use callboard_check::survey::{keys, paths};
use callboard_check::syntax::tree::{Node, Tree};
use callboard_check::words::keywords;
use callboard_check::words::names::folded;

use super::meaning::ComparableValue;

/// The keys that identify an entry of an array of tables if it has no `name`.
#[rustfmt::skip]
const ENTRY_IDENTIFYING_KEYS: [&str; 20] = [
    "path", "from", "to", "rule", "resource", "key", "group", "client", "can", "after", "do", "target", "targets", "between", "node", "package",
    "availability-group", "replica-server-name", "trusted", "trusting",
];

/// A TOML table of an estate, with its normalized settings and its subtables.
#[derive(Default)]
pub(super) struct SettingsTable {
    /// The kind and name of the object that the table describes, for display, such as `node N1`.
    pub(super) label: String,
    /// The label without the kind of object.
    pub(super) name: String,
    pub(super) kind: Option<TableKind>,
    /// The key that holds the table.
    pub(super) key: Option<Key>,
    /// The availability group, role or resource that the label names, and the rest of the label.
    pub(super) holder: Option<(String, String)>,
    /// Whether this is an entry of an array of tables. A missing single table such as `[cluster]` counts as
    /// empty instead of absent.
    pub(super) is_array_entry: bool,
    pub(super) settings: BTreeMap<String, ComparableValue>,
    /// The nested tables, keyed by their normalized kind and name, and by a number that tells equally named
    /// tables apart.
    pub(super) subtables: BTreeMap<(String, usize), SettingsTable>,
    /// At the top level, the files whose settings are included.
    pub(super) named_files: BTreeSet<String>,
}

pub(super) fn read_settings(files: &dyn Files, estate: &str) -> SettingsTable {
    let mut reader = Reader::new(files);
    let Some(mut tree) = reader.load_toml(estate, None) else { return SettingsTable::default() };
    normalize_table("", &mut tree, &mut Vec::new());
    let mut reader =
        SettingsReader { estate_file_name: estate, reader, settings_by_referenced_file: BTreeMap::new() };
    let table = reader.read_table("", String::new(), &tree);
    SettingsTable { named_files: reader.settings_by_referenced_file.into_keys().collect(), ..table }
}

struct SettingsReader<'a> {
    estate_file_name: &'a str,
    reader: Reader<'a>,
    /// A cache of the settings in each referenced file, because many nodes may share one large export.
    settings_by_referenced_file: BTreeMap<String, Vec<(String, ComparableValue)>>,
}

impl SettingsReader<'_> {
    fn read_table(&mut self, header: &str, label: String, table: &Tree) -> SettingsTable {
        let mut object =
            SettingsTable { label, kind: TableKind::from_header(header), ..SettingsTable::default() };
        let Node::Table(entries) = &table.node else { return object };
        for (key, value) in entries {
            let (key, known) = (key.value.as_str(), look_up_key(header, &key.value));
            let form = known.map(|key| key.row().value_type);
            match &value.node {
                Node::Array(volumes) if known == Some(Key::DiskSpace) && !volumes.is_empty() => {
                    object.subtables.insert((key.to_owned(), 0), merge_volumes(volumes, value.place));
                }
                Node::Table(_) if !is_probability_distribution(value) => {
                    let inner = SettingsTable { key: known, ..self.read_table(key, key.to_owned(), value) };
                    object.subtables.insert((key.to_owned(), 0), inner);
                }
                Node::Array(tables) if tables.iter().any(|item| matches!(item.node, Node::Table(_))) => {
                    self.add_array_of_tables(key, table_header(header, key), tables, &mut object);
                }
                // `looked-for` already says that these paths are absent, as they are again after a rollback.
                Node::Array(entries)
                    if entries.is_empty()
                        && matches!(key, "file" | "folder")
                        && table.get("looked-for").is_some() => {}
                // Unread keys get a placeholder, because they would otherwise look like defaults.
                Node::Array(unread) if key == "unknown" => {
                    for key in unread.iter().filter_map(Tree::text) {
                        object
                            .settings
                            .entry(keywords::property_to_key(key))
                            .or_insert_with(ComparableValue::placeholder_for_unknown);
                    }
                }
                // A referenced file is compared by its content, not by its path.
                Node::String(path)
                    if matches!(
                        form,
                        Some(ValueType::Text(StringKind::RegistryFile | StringKind::ConfigurationFile))
                    ) =>
                {
                    let read = if form == Some(ValueType::Text(StringKind::RegistryFile)) {
                        registry_settings
                    } else {
                        ssis_configuration_settings
                    };
                    let known = self.settings_by_referenced_file.entry(resolve(self.estate_file_name, path));
                    object.settings.extend(
                        known.or_insert_with_key(|name| read(&mut self.reader, name, value.place)).clone(),
                    );
                }
                _ => {
                    object.settings.insert(
                        known.map_or(key, |known| known.name()).to_owned(),
                        ComparableValue::from_tree(known, value),
                    );
                }
            }
        }
        object
    }

    fn add_array_of_tables(&mut self, key: &str, header: &str, tables: &[Tree], owner: &mut SettingsTable) {
        let kind = if key == "group" { "role" } else { key };
        let mut name_counts: BTreeMap<String, usize> = BTreeMap::new();
        for table in tables {
            let keys: &[&str] = match TableKind::from_header(header) {
                Some(TableKind::ServerObject) => &["kind", "name", "availability-group"],
                Some(TableKind::DirectClient) => &["host", "availability-group", "connects-to"],
                Some(TableKind::LogFile) => &["database-name"],
                Some(TableKind::LogonCheck) => &["kind", "computer", "target", "account"],
                _ if table.get("name").is_some() => &["name"],
                _ => &ENTRY_IDENTIFYING_KEYS,
            };
            let (mut label, mut identity) = (kind.to_owned(), kind.to_owned());
            // `from` identifies a call, but is only a setting of a file.
            let keys = keys.iter().filter(|name| **name != "from" || key == "call");
            let holder_key = if ["role", "resource"].contains(&kind) { "name" } else { "availability-group" };
            let mut holder = None;
            let mut rest = kind.to_owned();
            for (name, value) in keys.filter_map(|name| {
                Some((*name, ComparableValue::from_tree(look_up_key(header, name), table.get(name)?)))
            }) {
                if name == holder_key {
                    holder = Some(value.display_form.clone());
                } else {
                    rest = format!("{rest} {}", value.display_form);
                }
                label = format!("{label} {}", value.display_form);
                identity = format!("{identity} {}", value.comparison_form);
            }
            let count = name_counts.entry(identity.clone()).or_default();
            *count += 1;
            owner.subtables.insert(
                (identity, *count),
                SettingsTable {
                    is_array_entry: true,
                    name: label[kind.len()..].trim_start().to_owned(),
                    key: owner.kind.and_then(|parent| parent.key(key)),
                    holder: holder.map(|name| (name, rest)),
                    ..self.read_table(header, label, table)
                },
            );
        }
    }
}

/// Makes one table of a replica's volumes. An entry has nothing but its mount point to identify it.
fn merge_volumes(volumes: &[Tree], place: Place) -> SettingsTable {
    let key = Key::DiskMountPoint;
    let mount_points = volumes.iter().filter_map(|volume| volume.get(key.name())).cloned().collect();
    let value = ComparableValue::from_tree(Some(key), &Tree { node: Node::Array(mount_points), place });

    SettingsTable {
        label: Key::DiskSpace.name().to_owned(),
        kind: Some(TableKind::DiskSpace),
        key: Some(Key::DiskSpace),
        is_array_entry: true,
        settings: BTreeMap::from([(key.name().to_owned(), value)]),
        ..SettingsTable::default()
    }
}

/// Finds the definition of an estate key. Other tables are searched too, so that a secret under a misplaced
/// key is still recognized and hidden.
fn look_up_key(header: &str, name: &str) -> Option<Key> {
    TableKind::from_header(header)?.key(name).or_else(|| Key::find_in_any_table(name))
}

fn is_probability_distribution(table: &Tree) -> bool {
    ["fixed", "uniform", "exponential"].iter().any(|key| table.get(key).is_some())
}

/// Extracts the SSIS configuration paths from a registry export. Other values are skipped, because they may
/// be secrets.
fn registry_settings(reader: &mut Reader<'_>, name: &str, place: Place) -> Vec<(String, ComparableValue)> {
    let values = reader.load_registry_values(name, Some(place)).unwrap_or_default();
    // The path can be a named value or a key's default value. The latter comes last to take precedence, as it
    // does for SSIS.
    let named = values.iter().filter(|value| value.name.eq_ignore_ascii_case("ServiceConfigFile"));
    let path_values = named.chain(values.iter().filter(|value| value.name.is_empty()));
    path_values
        .filter(|value| keys::looks_like_ssis_key(&value.key))
        .map(|value| {
            let path = format!(r"{}\{}", value.key, value.name);
            let key = folded(path.trim_end_matches('\\'))
                .replace(r"software\microsoft\", "")
                .replace(r"microsoft sql server\", "");
            (
                format!("registry key {key}"),
                ComparableValue {
                    display_form: value.data.clone(),
                    comparison_form: paths::canonical(&value.data),
                },
            )
        })
        .collect()
}

fn ssis_configuration_settings(
    reader: &mut Reader<'_>,
    name: &str,
    place: Place,
) -> Vec<(String, ComparableValue)> {
    let setting = |key: &str, text: &str| {
        (
            key.to_owned(),
            ComparableValue { display_form: text.to_owned(), comparison_form: paths::canonical(text) },
        )
    };
    let Some(configuration) = reader
        .load_ssis_configuration(name, Some(Located::new(name, place)))
        .and_then(|file| file.configuration)
    else {
        return vec![setting("content", "unreadable")];
    };
    let mut settings = Vec::new();
    if let Some(stops) = configuration.stop_executing_packages_on_shutdown {
        settings.push(setting("StopExecutingPackagesOnShutdown", &stops.value.to_string()));
    }
    for folder in &configuration.folders {
        let [name, location] =
            [&folder.name, &folder.location].map(|text| text.as_ref().map_or("", |text| &text.value));
        settings.push(setting(&format!("{} of {name}", folder.kind.location_element()), location));
    }
    settings
}
