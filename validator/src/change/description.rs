//! An estate with everything that it refers to, in a form that can be edited.
//!
//! Each thing is a table with the keys of the estate format. A key that begins with a capital letter is a note of whoever
//! edits it, and is written to no file.

use std::collections::BTreeMap;
use std::sync::Arc;

use callboard_sim::model::registry::is_at_or_below;
use serde_json::{Value as Json, json};

use super::registry::Registry;
use super::setting::Dependencies;
use crate::document::estate::EstateDocument;
use crate::document::keys::{ChangedBy, Key, TableKind};
use crate::document::spelling::respell;
use crate::reader::Reader;
use crate::source::files::{Files, resolve};
use crate::source::text::Decoded;
use crate::source::text::{Encoding, decode};
use crate::survey::{ONLY_NETWORK, ResourceType};
use crate::survey::{Survey, keys};
use crate::syntax::tree::{Node, Tree};
use crate::words::names::{folded, same_name};
use crate::words::{accounts, keywords};

/// The role that holds the witness.
pub const CORE_ROLE: &str = "Cluster Group";
/// The role that holds unused disks. Every cluster has it, whether or not its estate says so.
pub const AVAILABLE_STORAGE: &str = "Available Storage";

/// What has keys. Of the first three there is one, with an empty name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "plain words")]
pub enum Kind {
    Estate,
    Cluster,
    Quorum,
    Network,
    Node,
    Role,
    Resource,
}

impl Kind {
    /// All that have names.
    pub const NAMED: [Kind; 4] = [Kind::Network, Kind::Node, Kind::Role, Kind::Resource];

    /// What people call it.
    pub fn word(self) -> &'static str {
        if self == Kind::Role { "role" } else { self.table() }
    }

    pub(super) fn table(self) -> &'static str {
        match self {
            Kind::Estate => "estate",
            Kind::Cluster => "cluster",
            Kind::Quorum => "quorum",
            Kind::Network => "network",
            Kind::Node => "node",
            Kind::Role => "group",
            Kind::Resource => "resource",
        }
    }

    /// The kind of the things that have a table of this kind.
    pub const fn of_table(table: TableKind) -> Option<Kind> {
        Some(match table {
            TableKind::Estate => Kind::Estate,
            TableKind::Cluster => Kind::Cluster,
            TableKind::Quorum => Kind::Quorum,
            TableKind::Network => Kind::Network,
            TableKind::Node => Kind::Node,
            TableKind::Role => Kind::Role,
            TableKind::Resource => Kind::Resource,
            _ => return None,
        })
    }

    /// Its keys.
    pub fn keys(self) -> impl Iterator<Item = Key> {
        Key::ALL.iter().copied().filter(move |key| Kind::of_table(key.row().table) == Some(self))
    }

    /// Those of its keys that are changed in one way.
    pub(super) fn keys_changed_by(self, who: ChangedBy) -> impl Iterator<Item = Key> {
        self.keys().filter(move |key| key.row().changed_by == who)
    }
}

#[derive(Debug, Clone)]
pub(super) struct Checkpoint {
    pub(super) resource: String,
    pub(super) key: String,
    /// Without one, the values of the owner node.
    pub(super) copy: Option<Registry>,
}

/// An estate that can be edited. A clone shares what neither changes.
#[derive(Debug, Clone, Default)]
pub struct Description {
    pub(super) things: BTreeMap<(Kind, String), Arc<Json>>,
    /// By node; a node whose registry was not read has none.
    pub(super) registries: BTreeMap<String, Arc<Registry>>,
    pub(super) checkpoints: Vec<Checkpoint>,
}

pub(super) fn text(json: &Json) -> &str {
    json.as_str().unwrap_or_default()
}

/// An estate may state a list of one text without its brackets.
pub(super) fn items(json: &Json) -> &[Json] {
    match json {
        Json::Array(items) => items,
        Json::String(_) => std::slice::from_ref(json),
        _ => &[],
    }
}

pub(super) fn items_mut(json: &mut Json) -> &mut Vec<Json> {
    if !json.is_array() {
        *json = json!(items(json));
    }
    json.as_array_mut().expect("it has just become a list")
}

pub(super) fn texts(json: &Json) -> Vec<String> {
    items(json).iter().map(|item| text(item).to_owned()).collect()
}

/// The table of a list that has this name, made if it is missing.
pub(super) fn entry<'a>(list: &'a mut Json, key: &str, name: &str) -> &'a mut Json {
    let list = items_mut(list);
    let at = list.iter().position(|table| same_name(text(&table[key]), name)).unwrap_or(list.len());
    if at == list.len() {
        list.push(json!({ key: name }));
    }
    &mut list[at]
}

impl Description {
    /// Reads an estate that `check::estate` can lower.
    pub fn read(files: &dyn Files, name: &str) -> Option<Description> {
        let mut reader = Reader::new(files);
        let (source, mut tree) = (reader.text(name, None)?, reader.toml(name, None)?);
        let document = reader.document::<EstateDocument>(tree.clone());
        let survey = Survey::build(document, source, &mut reader);
        respell("", &mut tree, &mut Vec::new());
        let mut top = json_of(&tree, &|file| decode(files.read_named(&resolve(name, file)).ok()?).ok());
        resolve_names(&mut top, &survey);

        let mut registry = |file: Json| {
            reader.registry(&resolve(name, file.as_str()?), Some(tree.place)).as_ref().map(Registry::of)
        };
        let mut description = Description::default();
        for node in items_mut(&mut top["node"]) {
            description.registries.extend(
                registry(node["registry"].take()).map(|read| (folded(text(&node["name"])), Arc::new(read))),
            );
        }
        let stated = top["checkpoint"].take();
        for checkpoint in &survey.checkpoints {
            description.checkpoints.push(Checkpoint {
                resource: survey.resources[checkpoint.resource?].name.value.clone(),
                key: checkpoint.key.value.clone(),
                copy: registry(stated[checkpoint.position?]["copy"].clone()),
            });
        }
        for kind in Kind::NAMED {
            for thing in items_mut(&mut top[kind.table()].take()).drain(..) {
                description.insert(kind, thing);
            }
        }
        for kind in [Kind::Cluster, Kind::Quorum] {
            *description.edit(kind, "") = top[kind.table()].take();
        }
        *description.edit(Kind::Estate, "") = top;
        Some(description)
    }

    /// The keys of a thing; null if there is none.
    pub fn get(&self, kind: Kind, name: &str) -> &Json {
        self.things.get(&(kind, folded(name))).map_or(&Json::Null, |thing| thing)
    }

    /// Whether there is such a thing.
    pub fn has(&self, kind: Kind, name: &str) -> bool {
        self.things.contains_key(&(kind, folded(name)))
    }

    /// The keys of each thing of a kind.
    pub fn all(&self, kind: Kind) -> impl Iterator<Item = &Json> {
        self.things.iter().filter(move |((of, _), _)| *of == kind).map(|(_, thing)| &**thing)
    }

    /// The names of all things of a kind.
    pub fn names(&self, kind: Kind) -> Vec<String> {
        if kind < Kind::Network {
            return vec![String::new()];
        }
        let mut all: Vec<&Json> = self.all(kind).collect();
        if kind == Kind::Node {
            all.sort_by_key(|node| node["Number"].as_u64());
        }
        all.into_iter().map(|thing| text(&thing["name"]).to_owned()).collect()
    }

    /// Whether the estate says that a key was not read.
    pub fn is_unknown(&self, kind: Kind, name: &str, key: &str) -> bool {
        items(&self.get(kind, name)["unknown"]).iter().any(|unread| keywords::same_word(text(unread), key))
    }

    /// The registry of a node, if it was read.
    pub fn registry(&self, node: &str) -> Option<&Registry> {
        self.registries.get(&folded(node)).map(|registry| &**registry)
    }

    /// Each checkpoint: its resource, its key, and the saved values.
    pub fn checkpoints(&self) -> impl Iterator<Item = (&str, &str, Option<&Registry>)> {
        self.checkpoints.iter().map(|one| (one.resource.as_str(), one.key.as_str(), one.copy.as_ref()))
    }

    /// The role of a resource.
    pub fn role_of(&self, resource: &str) -> &str {
        text(&self.get(Kind::Resource, resource)["group"])
    }

    /// The type of a resource.
    pub fn type_of(&self, resource: &str) -> &str {
        text(&self.get(Kind::Resource, resource)["type"])
    }

    /// The dependencies of a resource, in the order in which they were written.
    pub fn dependencies(&self, resource: &str) -> Dependencies {
        items(&self.get(Kind::Resource, resource)["depends-on"]).iter().map(texts).collect()
    }

    /// Without what a change between the two has no use for, and what may be secret: registry keys that are neither of SSIS nor
    /// saved by a checkpoint, and command lines that stay.
    pub fn reduced_for(&self, other: &Description) -> Description {
        let mut reduced = self.clone().with_keys_of(&[self, other]);
        for resource in
            self.names(Kind::Resource).iter().filter(|name| self.type_of(name) == other.type_of(name))
        {
            for key in ["command-line", "startup-parameters"] {
                if self.get(Kind::Resource, resource)[key] == other.get(Kind::Resource, resource)[key] {
                    reduced.put(Kind::Resource, resource, key, Json::Null);
                }
            }
        }
        reduced
    }

    /// With only the registry keys of SSIS, and those that a checkpoint of these estates saves.
    pub fn with_keys_of(mut self, estates: &[&Description]) -> Description {
        let saved: Vec<&str> =
            estates.iter().flat_map(|estate| estate.checkpoints()).map(|(_, key, _)| key).collect();
        let is_of_ssis = |key: &str| {
            keys::is_attempt(key)
                || key
                    .rsplit('\\')
                    .next()
                    .is_some_and(|last| same_name(last, "SSIS") || same_name(last, "MSDTS"))
        };
        for registry in self.registries.values_mut() {
            Arc::make_mut(registry)
                .retain(&|key| is_of_ssis(key) || saved.iter().any(|root| is_at_or_below(key, root)));
        }
        self
    }

    pub(super) fn edit(&mut self, kind: Kind, name: &str) -> &mut Json {
        Arc::make_mut(self.things.entry((kind, folded(name))).or_default())
    }

    /// Null takes the key away.
    pub(super) fn put(&mut self, kind: Kind, name: &str, key: &str, value: Json) {
        if self.get(kind, name)[key] != value {
            self.edit(kind, name)[key] = value;
        }
    }

    /// The same for a key that was perhaps not read before.
    pub(super) fn state(&mut self, kind: Kind, name: &str, key: &str, value: Json) {
        if self.is_unknown(kind, name, key) {
            items_mut(&mut self.edit(kind, name)["unknown"])
                .retain(|unread| !keywords::same_word(text(unread), key));
        }
        self.put(kind, name, key, value);
    }

    pub(super) fn insert(&mut self, kind: Kind, thing: Json) {
        self.things.insert((kind, folded(text(&thing["name"]))), Arc::new(thing));
    }

    pub(super) fn remove(&mut self, kind: Kind, name: &str) -> Json {
        self.things.remove(&(kind, folded(name))).map(Arc::unwrap_or_clone).unwrap_or_default()
    }

    pub(super) fn registry_mut(&mut self, node: &str) -> &mut Registry {
        Arc::make_mut(self.registries.entry(folded(node)).or_default())
    }
}

/// With the text of each file in the place of its name, and one grant to an account.
fn json_of(tree: &Tree, read: &dyn Fn(&str) -> Option<Decoded>) -> Json {
    let entries = match &tree.node {
        Node::String(text) => return json!(text),
        Node::Integer(number) => return json!(number),
        Node::Float(number) => return json!(number),
        Node::Boolean(yes) => return json!(yes),
        Node::Array(list) => return list.iter().map(|item| json_of(item, read)).collect(),
        Node::Table(entries) => entries,
    };
    let mut table = json!({});
    for (key, value) in entries {
        let value = json_of(value, read);
        match key.value.as_str() {
            "from" => {
                if let Some(file) = read(text(&value)) {
                    table["Utf16"] = json!(matches!(file.encoding, Encoding::Utf16Le | Encoding::Utf16Be));
                    table["Text"] = json!(file.text);
                }
            }
            "grant" => {
                for grant in items(&value) {
                    for account in accounts::several(text(&grant["to"])) {
                        items_mut(&mut entry(&mut table["grant"], "to", &accounts::plain_spelling(account))["rights"]).extend_from_slice(items(&grant["rights"]));
                    }
                }
            }
            "name" if value.is_number() => table["name"] = json!(value.to_string()),
            key => table[key.trim_end_matches("-in-seconds")] = value,
        }
    }
    table
}

/// Each reference gets the spelling of the thing that it means.
fn resolve_names(top: &mut Json, survey: &Survey) {
    let nodes =
        |all: &[usize]| all.iter().map(|node| json!(survey.nodes[*node].name.value)).collect::<Json>();
    let resource_name =
        |resource: Option<usize>| json!(resource.map(|one| &survey.resources[one].name.value));
    let replace = |stated: &mut Json, with: Json| {
        if !stated.is_null() {
            *stated = with;
        }
    };
    top["quorum"]["quorum-resource"] =
        resource_name(survey.document.quorum.quorum_resource.text().and_then(|name| survey.resource(name)));
    for (node, facts) in items_mut(&mut top["node"]).iter_mut().zip(&survey.nodes) {
        node["Number"] = json!(facts.number);
    }
    for (network, facts) in items_mut(&mut top["network"]).iter_mut().zip(&survey.networks) {
        replace(&mut network["nodes"], nodes(&facts.nodes));
    }
    if items(&top["network"]).is_empty() {
        top["network"] = json!([{ "name": ONLY_NETWORK }]);
    }
    for (role, facts) in items_mut(&mut top["group"]).iter_mut().zip(&survey.groups) {
        role["owner-node"] = nodes(facts.owner.as_slice())[0].clone();
        replace(&mut role["preferred-owners"], nodes(&facts.preferred));
    }
    for (index, (resource, facts)) in
        items_mut(&mut top["resource"]).iter_mut().zip(&survey.resources).enumerate()
    {
        resource["group"] = json!(survey.group_name(index));
        replace(&mut resource["possible-owners"], nodes(&facts.owners));
        replace(
            &mut resource["depends-on"],
            facts
                .depends_on
                .parts
                .iter()
                .map(|any| any.iter().map(|one| resource_name(one.resource)).collect::<Json>())
                .collect(),
        );
        if facts.kind == ResourceType::NetworkName && resource["dns-name"].is_null() {
            resource["Default.dns-name"] = json!(survey.dns_name(index));
        }
    }
}
