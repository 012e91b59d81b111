//! What an estate states, by thing and key.

use std::collections::BTreeMap;

use super::meaning::Value;
use crate::document::keys::{Form, Key, Meaning, TableKind};
use crate::document::spelling::respell;
use crate::reader::Reader;
use crate::source::Place;
use crate::source::files::{Files, resolve};
use crate::survey::{keys, paths};
use crate::syntax::tree::{Node, Tree};
use crate::words::keywords;
use crate::words::names::folded;

/// Without a name, these keys tell the tables of one list apart.
#[rustfmt::skip]
const IDENTIFYING_KEYS: [&str; 17] = [
    "path", "to", "rule", "resource", "key", "group", "client", "can", "after", "do", "target", "targets", "between", "node", "package",
    "availability-group", "replica-server-name",
];

/// A table of an estate.
#[derive(Default)]
pub(super) struct Thing {
    /// Its kind and name.
    pub(super) label: String,
    /// Whether it is one of a list. Leaving out a single table such as `[cluster]` only leaves out its keys.
    pub(super) is_listed: bool,
    pub(super) settings: BTreeMap<String, Value>,
    /// By kind and name as they are compared, and a number among those that share both.
    pub(super) parts: BTreeMap<(String, usize), Thing>,
}

pub(super) fn read(files: &dyn Files, estate: &str) -> Thing {
    let mut reader = Reader::new(files);
    let Some(mut tree) = reader.toml(estate, None) else { return Thing::default() };
    respell("", &mut tree, &mut Vec::new());
    // The title of a file is no setting of the cluster.
    tree.take("name");
    Reading { estate, reader, of_files: BTreeMap::new() }.thing("", String::new(), &tree)
}

struct Reading<'a> {
    estate: &'a str,
    reader: Reader<'a>,
    /// Many nodes may name one large export.
    of_files: BTreeMap<String, Vec<(String, Value)>>,
}

impl Reading<'_> {
    fn thing(&mut self, header: &str, label: String, table: &Tree) -> Thing {
        let mut thing = Thing { label, ..Thing::default() };
        let Node::Table(entries) = &table.node else { return thing };
        for (key, value) in entries {
            let (key, known) = (key.value.as_str(), key_of(header, &key.value));
            let form = known.map(|key| key.row().form);
            match &value.node {
                Node::Table(_) if !is_spread(value) => {
                    thing.parts.insert((key.to_owned(), 0), self.thing(key, key.to_owned(), value));
                }
                Node::Array(tables) if tables.iter().any(|item| matches!(item.node, Node::Table(_))) => {
                    self.add_list(key, tables, &mut thing);
                }
                // Left out, such a key would read as one that has its default.
                Node::Array(unread) if key == "unknown" => {
                    for key in unread.iter().filter_map(Tree::text) {
                        thing.settings.entry(keywords::key(key)).or_insert_with(Value::unknown);
                    }
                }
                // What a file says counts, and not where it is kept.
                Node::String(path)
                    if matches!(
                        form,
                        Some(Form::Text(Meaning::RegistryFile | Meaning::ConfigurationFile))
                    ) =>
                {
                    let read = if form == Some(Form::Text(Meaning::RegistryFile)) {
                        of_registry
                    } else {
                        of_configuration
                    };
                    let known = self.of_files.entry(resolve(self.estate, path));
                    thing.settings.extend(
                        known.or_insert_with_key(|name| read(&mut self.reader, name, value.place)).clone(),
                    );
                }
                _ => {
                    thing
                        .settings
                        .insert(known.map_or(key, |known| known.name()).to_owned(), Value::of(known, value));
                }
            }
        }
        thing
    }

    fn add_list(&mut self, key: &str, tables: &[Tree], owner: &mut Thing) {
        let kind = if key == "group" { "role" } else { key };
        let mut namesakes: BTreeMap<String, usize> = BTreeMap::new();
        for table in tables {
            let keys = if table.get("name").is_some() { &["name"][..] } else { &IDENTIFYING_KEYS };
            let (mut label, mut identity) = (kind.to_owned(), kind.to_owned());
            for value in keys.iter().filter_map(|name| Some(Value::of(key_of(key, name), table.get(name)?))) {
                label = format!("{label} {}", value.written);
                identity = format!("{identity} {}", value.meaning);
            }
            let count = namesakes.entry(identity.clone()).or_default();
            *count += 1;
            owner
                .parts
                .insert((identity, *count), Thing { is_listed: true, ..self.thing(key, label, table) });
        }
    }
}

/// A key in the wrong table is read as in its own, so that a secret stays hidden.
fn key_of(header: &str, name: &str) -> Option<Key> {
    TableKind::of_header(header)?.key(name).or_else(|| Key::in_any_table(name))
}

fn is_spread(table: &Tree) -> bool {
    ["fixed", "uniform", "exponential"].iter().any(|key| table.get(key).is_some())
}

/// Only where SSIS looks for its files: other values may be secrets.
fn of_registry(reader: &mut Reader<'_>, name: &str, place: Place) -> Vec<(String, Value)> {
    let values = reader.registry_values(name, Some(place)).unwrap_or_default();
    // The entry has two forms. That of a key comes last, because it wins, as it does for the service.
    let named = values.iter().filter(|value| value.name.eq_ignore_ascii_case("ServiceConfigFile"));
    let of_ssis = named.chain(values.iter().filter(|value| value.name.is_empty()));
    of_ssis
        .filter(|value| keys::is_attempt(&value.key))
        .map(|value| {
            let path = format!(r"{}\{}", value.key, value.name);
            let key = folded(path.trim_end_matches('\\'))
                .replace(r"software\microsoft\", "")
                .replace(r"microsoft sql server\", "");
            (
                format!("registry key {key}"),
                Value { written: value.data.clone(), meaning: paths::canonical(&value.data) },
            )
        })
        .collect()
}

fn of_configuration(reader: &mut Reader<'_>, name: &str, place: Place) -> Vec<(String, Value)> {
    let setting = |key: &str, text: &str| {
        (key.to_owned(), Value { written: text.to_owned(), meaning: paths::canonical(text) })
    };
    let Some(configuration) = reader.configuration(name, Some(place)).and_then(|file| file.configuration)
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
