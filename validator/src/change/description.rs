//! An editable in-memory form of an estate and the files that it refers to.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use callboard_sim::model::registry::is_at_or_below;
use serde_json::{Value as Json, json};

use super::object::{ClusterObject, Extras, Notes, entry, items, items_mut, table, text, texts};
use super::registry::Registry;
use super::setting::{Dependencies, TextFile};
use crate::document::estate::EstateDocument;
use crate::document::keys::{ChangedBy, Form, Key, TableKind, UNKNOWN};
use crate::document::spelling::normalize;
use crate::reader::Reader;
use crate::source::files::{Files, resolve};
use crate::source::text::{Encoding, decode};
use crate::survey::{ONLY_NETWORK, ResourceType};
use crate::survey::{Survey, keys};
use crate::syntax::tree::{Node, Tree};
use crate::words::names::{folded, same_name};
use crate::words::{accounts, keywords};

/// The name of the built-in role that holds the cluster's name and witness.
pub const CORE_ROLE: &str = "Cluster Group";
/// The name of the built-in role that holds unused disks. Every cluster has it, even if its estate does not
/// list it.
pub const AVAILABLE_STORAGE: &str = "Available Storage";

/// A kind of object in a cluster description. The first three are singletons, and have an empty name.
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
    /// The kinds whose objects are identified by name.
    pub const NAMED: [Kind; 4] = [Kind::Network, Kind::Node, Kind::Role, Kind::Resource];

    /// Returns the noun for this kind in messages, such as "role".
    pub fn word(self) -> &'static str {
        match self {
            Kind::Role => "role",
            _ => self.header().map_or("estate", Key::name),
        }
    }

    /// Returns the top-level estate key that holds objects of this kind.
    pub(super) fn header(self) -> Option<Key> {
        Some(match self {
            Kind::Estate => return None,
            Kind::Cluster => Key::Cluster,
            Kind::Quorum => Key::Quorum,
            Kind::Network => Key::Networks,
            Kind::Node => Key::Nodes,
            Kind::Role => Key::Roles,
            Kind::Resource => Key::Resources,
        })
    }

    /// Returns the key that holds the name of an object of this kind.
    pub(super) fn name_key(self) -> Key {
        match self {
            Kind::Estate | Kind::Quorum => Key::EstateName,
            Kind::Cluster => Key::ClusterName,
            Kind::Network => Key::NetworkName,
            Kind::Node => Key::NodeName,
            Kind::Role => Key::RoleName,
            Kind::Resource => Key::ResourceName,
        }
    }

    /// Returns the kind of object that has this key.
    ///
    /// # Panics
    ///
    /// If the key belongs to a nested table, such as a service or a promise.
    pub fn of(key: Key) -> Kind {
        Kind::of_table(key.row().table).expect("the key is not that of an inner table")
    }

    /// Returns the kind of object that a table describes. `None` for nested tables.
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

    /// Iterates over the estate keys that objects of this kind have.
    pub fn keys(self) -> impl Iterator<Item = Key> {
        Key::ALL.iter().copied().filter(move |key| Kind::of_table(key.row().table) == Some(self))
    }

    /// Iterates over the keys of this kind that `who` changes.
    pub(super) fn keys_changed_by(self, who: ChangedBy) -> impl Iterator<Item = Key> {
        self.keys().filter(move |key| key.row().changed_by == who)
    }
}

#[derive(Debug, Clone)]
pub(super) struct Checkpoint {
    pub(super) resource: String,
    pub(super) key: String,
    /// The saved registry values. `None` means those on the owner node.
    pub(super) copy: Option<Registry>,
}

/// An editable estate, with its registry exports and files. Clones share unchanged parts.
#[derive(Debug, Clone, Default)]
pub struct Description {
    pub(super) objects: BTreeMap<(Kind, String), Arc<ClusterObject>>,
    /// The registry of each node by lowercase name. Nodes whose registry was not read have no entry.
    pub(super) registries: BTreeMap<String, Arc<Registry>>,
    pub(super) checkpoints: Vec<Checkpoint>,
    /// The content of each file, by the generated name in its `from` key.
    pub(super) texts: BTreeMap<String, Arc<TextFile>>,
}

impl Description {
    /// Loads an estate and the files that it refers to. It must be valid enough for `check::estate` to give a
    /// model.
    pub fn read(files: &dyn Files, name: &str) -> Option<Description> {
        let mut reader = Reader::new(files);
        let (source, mut tree) = (reader.text(name, None)?, reader.toml(name, None)?);
        let document = reader.document::<EstateDocument>(tree.clone());
        let survey = Survey::build(document, source, &mut reader);
        normalize("", &mut tree, &mut Vec::new());
        let mut description = Description::default();
        let mut top = json_of(&tree, Some(TableKind::Estate), &mut |file| {
            let file = decode(files.read_named(&resolve(name, file)).ok()?).ok()?;
            let is_utf16 = matches!(file.encoding, Encoding::Utf16Le | Encoding::Utf16Be);
            Some(description.store(TextFile { text: file.text, is_utf16 }))
        });
        resolve_names(&mut top, &survey);

        let mut registry = |file: Json| {
            reader.registry(&resolve(name, file.as_str()?), Some(tree.place)).as_ref().map(Registry::of)
        };
        for node in items_mut(&mut top[Key::Nodes]) {
            description.registries.extend(
                registry(node[Key::Registry].take())
                    .map(|read| (folded(text(&node[Key::NodeName])), Arc::new(read))),
            );
        }
        let stated = top[Key::Checkpoints].take();
        for checkpoint in &survey.checkpoints {
            description.checkpoints.push(Checkpoint {
                resource: survey.resources[checkpoint.resource?].name.value.clone(),
                key: checkpoint.key.value.clone(),
                copy: registry(stated[checkpoint.position?][Key::CheckpointCopy].clone()),
            });
        }
        for kind in Kind::NAMED.into_iter().chain([Kind::Cluster, Kind::Quorum]) {
            match top[kind.header()?].take() {
                Json::Array(all) => {
                    all.into_iter().for_each(|keys| description.insert(kind, ClusterObject::new(keys)));
                }
                single if !Kind::NAMED.contains(&kind) => *description.edit(kind, "") = single,
                _ => {}
            }
        }
        *description.edit(Kind::Estate, "") = top;
        description.note_derived_values(&survey);
        Some(description)
    }

    fn note_derived_values(&mut self, survey: &Survey) {
        // SQL Server creates a listener with all its addresses registered.
        let providers = survey
            .replicas
            .iter()
            .flat_map(|one| survey.resources[one.availability_group].depends_on.providers());
        for listener in providers.filter_map(|provider| provider.resource) {
            let notes = self.notes_mut(Kind::Resource, &survey.resources[listener].name.value);
            notes.defaults.insert(Key::RegisterAllProvidersIp, json!(1));
        }
        for node in &survey.nodes {
            self.notes_mut(Kind::Node, &node.name.value).node_id = Some(node.number.into());
        }
        for index in survey.of_kind(ResourceType::NetworkName) {
            let name = &survey.resources[index].name.value;
            if !self.states(name, Key::DnsName) {
                self.notes_mut(Kind::Resource, name)
                    .defaults
                    .insert(Key::DnsName, json!(survey.dns_name(index)));
            }
        }
    }

    /// Returns the table of an object, which can be indexed by [`Key`]. Null if the object does not exist.
    pub fn get(&self, kind: Kind, name: &str) -> &Json {
        self.object(kind, name).map_or(&Json::Null, |object| &object.keys)
    }

    /// Returns the value of a key on the named object. Null if the estate omits it.
    pub fn value(&self, name: &str, key: Key) -> &Json {
        &self.get(Kind::of(key), name)[key]
    }

    /// Returns the value of a key on the named object, if it is a string.
    pub fn text(&self, name: &str, key: Key) -> Option<&str> {
        self.value(name, key).as_str()
    }

    /// Returns the strings of a list-valued key on the named object.
    pub fn texts(&self, name: &str, key: Key) -> Vec<String> {
        texts(self.value(name, key))
    }

    /// Whether the estate has an explicit value for a key on the named object.
    pub fn states(&self, name: &str, key: Key) -> bool {
        !self.value(name, key).is_null()
    }

    /// Whether the named object lists a key under `unknown`, meaning that it was not read from the real
    /// cluster.
    pub fn is_unread(&self, name: &str, key: Key) -> bool {
        self.is_unknown(Kind::of(key), name, key.name())
    }

    /// Whether [`LiveCluster::placed_like`](super::LiveCluster::placed_like) has chosen the owner node of a role.
    pub fn is_placed(&self, role: &str) -> bool {
        self.notes(Kind::Role, role).is_placed
    }

    /// Returns the unsimulated state of an object.
    pub fn extras(&self, kind: Kind, name: &str) -> &Extras {
        &self.notes(kind, name).extras
    }

    /// Whether an object of this kind and name exists.
    pub fn has(&self, kind: Kind, name: &str) -> bool {
        self.objects.contains_key(&(kind, folded(name)))
    }

    /// Iterates over the tables of all objects of a kind.
    pub fn all(&self, kind: Kind) -> impl Iterator<Item = &Json> {
        self.objects.iter().filter(move |((of, _), _)| *of == kind).map(|(_, object)| &object.keys)
    }

    /// Returns the names of all objects of a kind. Nodes are sorted by NodeID.
    pub fn names(&self, kind: Kind) -> Vec<String> {
        if kind < Kind::Network {
            return vec![String::new()];
        }
        let mut all: Vec<&ClusterObject> =
            self.objects.iter().filter(|((of, _), _)| *of == kind).map(|(_, object)| &**object).collect();
        all.sort_by_key(|object| object.notes.node_id);
        all.into_iter().map(|object| text(&object.keys[kind.name_key()]).to_owned()).collect()
    }

    /// Like [`Description::is_unread`], but takes the key as a string.
    pub fn is_unknown(&self, kind: Kind, name: &str, key: &str) -> bool {
        items(&self.get(kind, name)[UNKNOWN]).iter().any(|unread| keywords::same_word(text(unread), key))
    }

    /// The registry of a node, if it was read.
    pub fn registry(&self, node: &str) -> Option<&Registry> {
        self.registries.get(&folded(node)).map(|registry| &**registry)
    }

    /// Iterates over the registry checkpoints as (resource name, registry key, saved values).
    pub fn checkpoints(&self) -> impl Iterator<Item = (&str, &str, Option<&Registry>)> {
        self.checkpoints.iter().map(|one| (one.resource.as_str(), one.key.as_str(), one.copy.as_ref()))
    }

    /// Returns the name of the role that a resource belongs to.
    pub fn role_of(&self, resource: &str) -> &str {
        text(&self.get(Kind::Resource, resource)[Key::OwnerGroup])
    }

    /// Returns the display name of a resource's type.
    pub fn type_of(&self, resource: &str) -> &str {
        text(&self.get(Kind::Resource, resource)[Key::Type])
    }

    /// The dependencies of a resource, in the order in which they were written.
    pub fn dependencies(&self, resource: &str) -> Dependencies {
        items(&self.get(Kind::Resource, resource)[Key::DependsOn]).iter().map(texts).collect()
    }

    /// Returns a copy without possible secrets that a change to `other` does not need: unchanged command
    /// lines, and registry keys that belong to neither SSIS nor a checkpoint.
    pub fn reduced_for(&self, other: &Description) -> Description {
        let mut reduced = self.clone().with_keys_of(&[self, other]);
        for resource in
            self.names(Kind::Resource).iter().filter(|name| self.type_of(name) == other.type_of(name))
        {
            for key in Kind::Resource.keys().filter(|key| key.row().is_secret()) {
                if self.value(resource, key) == other.value(resource, key) {
                    reduced.put(resource, key, Json::Null);
                }
            }
        }
        reduced
    }

    /// Drops all registry keys except those of SSIS, and those that a checkpoint in `estates` saves.
    pub fn with_keys_of(mut self, estates: &[&Description]) -> Description {
        let saved: Vec<&str> =
            estates.iter().flat_map(|estate| estate.checkpoints()).map(|(_, key, _)| key).collect();
        let is_of_ssis = |key: &str| {
            keys::looks_like_ssis_key(key)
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

    pub(super) fn object(&self, kind: Kind, name: &str) -> Option<&ClusterObject> {
        self.objects.get(&(kind, folded(name))).map(|object| &**object)
    }

    pub(super) fn object_mut(&mut self, kind: Kind, name: &str) -> &mut ClusterObject {
        Arc::make_mut(self.objects.entry((kind, folded(name))).or_default())
    }

    pub(super) fn edit(&mut self, kind: Kind, name: &str) -> &mut Json {
        &mut self.object_mut(kind, name).keys
    }

    pub(super) fn notes(&self, kind: Kind, name: &str) -> &Notes {
        static NONE: LazyLock<Notes> = LazyLock::new(Notes::default);
        self.object(kind, name).map_or(&NONE, |object| &object.notes)
    }

    pub(super) fn notes_mut(&mut self, kind: Kind, name: &str) -> &mut Notes {
        &mut self.object_mut(kind, name).notes
    }

    /// Sets a key on the named object. Null removes the key.
    pub(super) fn put(&mut self, name: &str, key: Key, value: Json) {
        if *self.value(name, key) != value {
            self.edit(Kind::of(key), name)[key] = value;
        }
    }

    /// Sets a key like `put`, and also removes it from the object's `unknown` list.
    pub(super) fn state(&mut self, name: &str, key: Key, value: Json) {
        if self.is_unread(name, key) {
            items_mut(&mut self.edit(Kind::of(key), name)[UNKNOWN])
                .retain(|unread| !keywords::same_word(text(unread), key.name()));
        }
        self.put(name, key, value);
    }

    pub(super) fn insert(&mut self, kind: Kind, object: ClusterObject) {
        self.objects.insert((kind, folded(text(&object.keys[kind.name_key()]))), Arc::new(object));
    }

    /// Adds an object that has only a name.
    pub(super) fn add(&mut self, kind: Kind, name: &str) {
        self.insert(kind, ClusterObject::new(table([(kind.name_key(), json!(name))])));
    }

    pub(super) fn remove(&mut self, kind: Kind, name: &str) -> ClusterObject {
        self.objects.remove(&(kind, folded(name))).map(Arc::unwrap_or_clone).unwrap_or_default()
    }

    /// Stores the content of a file, and returns the value for its `from` key. That name is a hash of the
    /// content.
    pub(super) fn store(&mut self, file: TextFile) -> Json {
        let hash = hmac_sha256::Hash::hash(file.text.as_bytes());
        let digits: String = hash[..8].iter().map(|byte| format!("{byte:02X}")).collect();
        let name = format!("content {digits}{}", if file.is_utf16 { " in UTF-16" } else { "" });
        self.texts.insert(name.clone(), Arc::new(file));
        name.into()
    }

    /// Returns the stored content that a `file` table refers to, if any.
    pub(super) fn stored(&self, file: &Json) -> Option<&TextFile> {
        self.texts.get(file[Key::FileFrom].as_str()?).map(|file| &**file)
    }

    pub(super) fn registry_mut(&mut self, node: &str) -> &mut Registry {
        Arc::make_mut(self.registries.entry(folded(node)).or_default())
    }
}

/// Converts a TOML tree to JSON, with canonical key names and one grant per account. `store` loads each
/// referenced file and returns its new name.
fn json_of(tree: &Tree, kind: Option<TableKind>, store: &mut dyn FnMut(&str) -> Option<Json>) -> Json {
    let entries = match &tree.node {
        Node::String(text) => return json!(text),
        Node::Integer(number) => return json!(number),
        Node::Float(number) => return json!(number),
        Node::Boolean(yes) => return json!(yes),
        Node::Array(list) => return list.iter().map(|item| json_of(item, kind, store)).collect(),
        Node::Table(entries) => entries,
    };
    let mut table = json!({});
    for (name, value) in entries {
        let key = kind.and_then(|kind| kind.key(&name.value));
        let form = key.map(|key| key.row().form);
        let value =
            json_of(value, if let Some(Form::Table(inner)) = form { Some(inner) } else { None }, store);
        match key {
            Some(Key::FileFrom) => table[Key::FileFrom] = store(text(&value)).unwrap_or_default(),
            Some(Key::Grants) => {
                for grant in items(&value) {
                    for account in accounts::several(text(&grant[Key::GrantTo])) {
                        let own =
                            entry(&mut table[Key::Grants], Key::GrantTo, &accounts::plain_spelling(account));
                        items_mut(&mut own[Key::Rights]).extend_from_slice(items(&grant[Key::Rights]));
                    }
                }
            }
            Some(key) if value.is_number() && key.name() == Key::NodeName.name() => {
                table[key] = json!(value.to_string());
            }
            Some(key) => table[key] = value,
            None => table[&name.value] = value,
        }
    }
    table
}

/// Replaces each reference to a node, role or resource by the exact spelling of that object's name.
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
    top[Key::Quorum][Key::QuorumResource] =
        resource_name(survey.document.quorum.quorum_resource.text().and_then(|name| survey.resource(name)));
    for replica in &survey.replicas {
        top[Key::Replicas][replica.position][Key::ReplicaGroup] =
            resource_name(Some(replica.availability_group));
    }
    for (network, facts) in items_mut(&mut top[Key::Networks]).iter_mut().zip(&survey.networks) {
        replace(&mut network[Key::NetworkNodes], nodes(&facts.nodes));
    }
    if items(&top[Key::Networks]).is_empty() {
        top[Key::Networks] = json!([table([(Key::NetworkName, json!(ONLY_NETWORK))])]);
    }
    for (role, facts) in items_mut(&mut top[Key::Roles]).iter_mut().zip(&survey.groups) {
        role[Key::OwnerNode] = nodes(facts.owner.as_slice())[0].clone();
        replace(&mut role[Key::PreferredOwners], nodes(&facts.preferred));
    }
    for (index, (resource, facts)) in
        items_mut(&mut top[Key::Resources]).iter_mut().zip(&survey.resources).enumerate()
    {
        resource[Key::OwnerGroup] = json!(survey.group_name(index));
        replace(&mut resource[Key::PossibleOwners], nodes(&facts.owners));
        replace(
            &mut resource[Key::DependsOn],
            facts
                .depends_on
                .parts
                .iter()
                .map(|any| any.iter().map(|one| resource_name(one.resource)).collect::<Json>())
                .collect(),
        );
    }
}
