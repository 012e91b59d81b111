//! An editable in-memory form of an estate and the files that it refers to.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use callboard_check::document::estate::EstateDocument;
use callboard_check::document::keys::{ChangedBy, Key, TableKind, UNREAD_KEYS_LIST_KEY, ValueType};
use callboard_check::document::spelling::normalize_table;
use callboard_check::reader::Reader;
use callboard_check::source::files::{Files, resolve};
use callboard_check::source::text::{Encoding, decode};
use callboard_check::survey::{DEFAULT_NETWORK_NAME, ResourceType};
use callboard_check::survey::{Survey, keys};
use callboard_check::syntax::tree::{Node, Tree};
use callboard_check::words::names::folded;
use callboard_check::words::{accounts, keywords};
use callboard_sim::model::registry::is_at_or_below;
use jiff::civil::Date;
use serde_json::{Value as Json, json};

use super::object::{
    ClusterObject, ObjectMetadata, UnsimulatedState, find_or_insert_table, json_table, list_as_strings,
    list_items, list_items_mut, text_or_empty,
};
use super::registry::Registry;
use super::setting::{Dependencies, TextFile};

/// The name of the built-in role that holds the cluster's name and witness.
pub const CORE_ROLE: &str = "Cluster Group";
/// The name of the built-in role that holds unused disks. Every cluster has it, even if its estate does not
/// list it.
pub const AVAILABLE_STORAGE: &str = "Available Storage";

/// A kind of object in a cluster description. The estate, cluster and quorum exist once, and have an empty
/// name.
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
    /// The kinds of cluster object that can exist several times, and are identified by name.
    pub const NAMED: [Kind; 4] = [Kind::Network, Kind::Node, Kind::Role, Kind::Resource];

    /// Returns the noun for this kind in messages, such as "role".
    pub fn display_name(self) -> &'static str {
        match self {
            Kind::Role => "role",
            _ => self.table_key().map_or("estate", Key::name),
        }
    }

    /// Returns the top-level estate key that holds objects of this kind, such as `node`.
    pub(super) fn table_key(self) -> Option<Key> {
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

    /// Returns the kind of cluster object that has this estate key.
    ///
    /// # Panics
    ///
    /// If the key belongs to a nested table, such as that of a service or a promise.
    pub fn from_key(key: Key) -> Kind {
        Kind::from_table(key.row().table).expect("the key is not that of an inner table")
    }

    /// Returns the kind of cluster object that an estate table describes. `None` for nested tables.
    pub const fn from_table(table: TableKind) -> Option<Kind> {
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
        Key::ALL.iter().copied().filter(move |key| Kind::from_table(key.row().table) == Some(self))
    }

    /// Iterates over the estate keys of this kind of object that are changed in the given way, such as by a
    /// cluster property or by hand.
    pub(super) fn keys_changed_by(self, who: ChangedBy) -> impl Iterator<Item = Key> {
        self.keys().filter(move |key| key.row().changed_by == who)
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(super) struct CheckpointDescription {
    pub(super) resource: String,
    pub(super) key: String,
    /// The registry values that the checkpoint has saved. `None` means the current ones on the owner node.
    pub(super) saved_values: Option<Registry>,
    /// Whether the estate states the saved values. Otherwise a simulation assumes them.
    pub(super) is_stated: bool,
}

/// An editable estate, with its registry exports and files. Clones share unchanged parts.
#[derive(Debug, Clone, Default)]
pub struct ClusterDescription {
    pub(super) objects: BTreeMap<(Kind, String), Arc<ClusterObject>>,
    /// The registry of each node by lowercase name. Nodes whose registry was not read have no entry.
    pub(super) registries: BTreeMap<String, Arc<Registry>>,
    pub(super) checkpoints: Vec<CheckpointDescription>,
    /// The content of each file on a node or disk, by the generated file name that the estate refers to it
    /// by.
    pub(super) file_contents: BTreeMap<String, Arc<TextFile>>,
    /// The bytes from which each of the `file_contents` was decoded, for the drives of the mock cluster.
    pub(super) file_bytes: BTreeMap<String, Arc<[u8]>>,
    /// Whether this is an estate of a plan whose desired estate a user wrote.
    pub(super) has_user_edits: bool,
    /// Whether a group counts as online although the instance of its primary is stopped.
    pub(super) ignores_stopped_primaries: bool,
    pub(super) forbids_shortcuts: bool,
}

impl ClusterDescription {
    /// Loads an estate and the files that it refers to. It must be valid enough for `check::estate` to give a
    /// model.
    pub fn read(files: &dyn Files, name: &str) -> Option<ClusterDescription> {
        ClusterDescription::read_as_of(files, name, None)
    }

    /// Like [`Self::read`], without the acknowledgments that expired before `today`.
    #[doc(hidden)]
    pub fn read_as_of(files: &dyn Files, name: &str, today: Option<Date>) -> Option<ClusterDescription> {
        let mut reader = Reader::new(files);
        reader.today = today;
        let (source, mut tree) = (reader.load_text(name, None)?, reader.load_toml(name, None)?);
        let document = reader.deserialize_document::<EstateDocument>(tree.clone());
        let survey = Survey::build(document, source, &mut reader);
        normalize_table("", &mut tree, &mut Vec::new());
        let mut description = ClusterDescription::default();
        let mut top = tree_to_json(&tree, Some(TableKind::Estate), &mut |file| {
            let bytes = files.read_named(&resolve(name, file)).ok()?;
            let file = decode(bytes.clone()).ok()?;
            let is_utf16 = matches!(file.encoding, Encoding::Utf16Le | Encoding::Utf16Be);
            let content = description.store_file(TextFile { text: file.text, is_utf16 });
            description.file_bytes.insert(text_or_empty(&content).to_owned(), bytes.into());
            Some(content)
        });
        canonicalize_object_names(&mut top, &survey);
        if let Some(Json::Array(entries)) = top.get_mut(Key::Acknowledgements.name()) {
            let past_days =
                Vec::from_iter(survey.expired_acknowledgments.iter().map(|entry| entry.value.until.text()));
            entries.retain(|entry| !past_days.contains(&entry["until"].as_str()));
        }

        let mut registry = |file: &str| {
            reader
                .load_registry_export(&resolve(name, file), Some(tree.place))
                .as_ref()
                .map(Registry::from_export)
        };
        let mut by_file = BTreeMap::new();
        for node in list_items_mut(&mut top[Key::Nodes]) {
            let Json::String(file) = node[Key::Registry].take() else { continue };
            if let Some(read) = by_file.entry(file).or_insert_with_key(|file| registry(file).map(Arc::new)) {
                description.registries.insert(folded(text_or_empty(&node[Key::NodeName])), Arc::clone(read));
            }
        }
        let stated = top[Key::Checkpoints].take();
        for checkpoint in &survey.checkpoints {
            description.checkpoints.push(CheckpointDescription {
                resource: survey.resources[checkpoint.resource?].name.value.clone(),
                key: checkpoint.key.value.clone(),
                saved_values: stated[checkpoint.position?][Key::CheckpointCopy]
                    .as_str()
                    .and_then(&mut registry),
                is_stated: checkpoint.copy.is_some(),
            });
        }
        for kind in Kind::NAMED.into_iter().chain([Kind::Cluster, Kind::Quorum]) {
            match top[kind.table_key()?].take() {
                Json::Array(all) => {
                    all.into_iter()
                        .for_each(|keys| description.insert_object(kind, ClusterObject::new(keys)));
                }
                single if !Kind::NAMED.contains(&kind) => *description.table_mut(kind, "") = single,
                _ => {}
            }
        }
        *description.table_mut(Kind::Estate, "") = top;
        description.record_derived_values(&survey);
        Some(description)
    }

    fn record_derived_values(&mut self, survey: &Survey) {
        // SQL Server creates a listener with all its addresses registered.
        let providers = survey
            .replicas
            .iter()
            .flat_map(|replica| survey.resources[replica.availability_group].depends_on.providers());
        for listener in providers.filter_map(|provider| provider.resource) {
            let notes = self.metadata_mut(Kind::Resource, &survey.resources[listener].name.value);
            notes.default_values.insert(Key::RegisterAllProvidersIp, json!(1));
        }
        for node in &survey.nodes {
            self.metadata_mut(Kind::Node, &node.name.value).node_id = Some(node.number.into());
        }
        for index in survey.resources_of_type(ResourceType::NetworkName) {
            let name = &survey.resources[index].name.value;
            if !self.has_explicit_value(name, Key::DnsName) {
                self.metadata_mut(Kind::Resource, name)
                    .default_values
                    .insert(Key::DnsName, json!(survey.dns_name(index)));
            }
        }
    }

    /// Returns the estate table of a cluster object as JSON, which can be indexed by [`Key`]. Null if the
    /// object does not exist.
    pub fn get(&self, kind: Kind, name: &str) -> &Json {
        self.object(kind, name).map_or(&Json::Null, |object| &object.estate_table)
    }

    /// Returns the value of a key on the named object. Null if the estate omits it.
    pub fn value(&self, name: &str, key: Key) -> &Json {
        &self.get(Kind::from_key(key), name)[key]
    }

    /// Returns the value of a key on the named object, if it is a string.
    pub fn text_value(&self, name: &str, key: Key) -> Option<&str> {
        self.value(name, key).as_str()
    }

    /// Returns the strings of a list-valued key on the named object.
    pub fn text_values(&self, name: &str, key: Key) -> Vec<String> {
        list_as_strings(self.value(name, key))
    }

    /// Returns the groups of all clients, followed by their users.
    #[doc(hidden)]
    pub fn client_principals(&self) -> Vec<String> {
        let clients = || self.value("", Key::Clients).as_array().into_iter().flatten();
        let users = clients().filter_map(|client| client["user"].as_str().map(str::to_owned));
        clients().flat_map(|client| list_as_strings(&client["groups"])).chain(users).collect()
    }

    /// Whether the estate has an explicit value for a key on the named object.
    pub fn has_explicit_value(&self, name: &str, key: Key) -> bool {
        !self.value(name, key).is_null()
    }

    /// Whether the named object lists a key under `unknown`, meaning that it was not read from the real
    /// cluster.
    pub fn is_marked_unknown(&self, name: &str, key: Key) -> bool {
        self.is_unknown(Kind::from_key(key), name, key.name())
    }

    /// Whether [`LiveCluster::with_owner_nodes_from`](super::LiveCluster::with_owner_nodes_from) has chosen
    /// the owner node of a role, because the estate states none.
    pub fn has_assumed_owner(&self, role: &str) -> bool {
        self.metadata(Kind::Role, role).has_assumed_owner
    }

    /// Returns the Windows state of an object that commands can set but that the simulation ignores.
    pub fn unsimulated_state(&self, kind: Kind, name: &str) -> &UnsimulatedState {
        &self.metadata(kind, name).unsimulated_state
    }

    /// Whether an object of this kind and name exists.
    pub fn has(&self, kind: Kind, name: &str) -> bool {
        self.objects.contains_key(&(kind, folded(name)))
    }

    /// Iterates over the estate tables (as JSON) of all cluster objects of one kind, such as all nodes.
    pub fn all(&self, kind: Kind) -> impl Iterator<Item = &Json> {
        self.objects
            .iter()
            .filter(move |((object_kind, _), _)| *object_kind == kind)
            .map(|(_, object)| &object.estate_table)
    }

    /// Returns the names of all objects of a kind. Nodes are sorted by NodeID.
    pub fn names(&self, kind: Kind) -> Vec<String> {
        if kind < Kind::Network {
            return vec![String::new()];
        }
        self.sorted_objects(kind).into_iter().map(|object| object.text(kind.name_key()).to_owned()).collect()
    }

    /// Returns the objects of a kind in the order of [`Self::names`].
    pub(super) fn sorted_objects(&self, kind: Kind) -> Vec<&ClusterObject> {
        let of_kind = self.objects.iter().filter(|((of, _), _)| *of == kind);
        let mut all: Vec<&ClusterObject> = of_kind.map(|(_, object)| &**object).collect();
        all.sort_by_key(|object| object.metadata.node_id);
        all
    }

    /// Whether the named object lists `key` under `unknown`, meaning that it was not read from the real
    /// cluster.
    pub fn is_unknown(&self, kind: Kind, name: &str, key: &str) -> bool {
        list_items(&self.get(kind, name)[UNREAD_KEYS_LIST_KEY])
            .iter()
            .any(|unread| keywords::same_word(text_or_empty(unread), key))
    }

    /// Returns the registry of a node, if it was read from the real cluster.
    pub fn registry(&self, node: &str) -> Option<&Registry> {
        self.registries.get(&folded(node)).map(|registry| &**registry)
    }

    /// Iterates over the registry checkpoints as (resource name, registry key, saved values).
    pub fn checkpoints(&self) -> impl Iterator<Item = (&str, &str, Option<&Registry>)> {
        self.checkpoints.iter().map(|checkpoint| {
            (checkpoint.resource.as_str(), checkpoint.key.as_str(), checkpoint.saved_values.as_ref())
        })
    }

    /// Returns the name of the role that a resource belongs to.
    pub fn role_of(&self, resource: &str) -> &str {
        text_or_empty(&self.get(Kind::Resource, resource)[Key::OwnerGroup])
    }

    /// Returns the display name of a resource's type.
    pub fn type_of(&self, resource: &str) -> &str {
        text_or_empty(&self.get(Kind::Resource, resource)[Key::Type])
    }

    /// Returns the dependencies of a resource, in the order in which they were written.
    pub fn dependencies(&self, resource: &str) -> Dependencies {
        list_items(&self.get(Kind::Resource, resource)[Key::DependsOn]).iter().map(list_as_strings).collect()
    }

    /// Whether a resource has a command line or startup parameters.
    #[doc(hidden)]
    pub fn may_hold_password(&self) -> bool {
        let secret_keys = Vec::from_iter(Kind::Resource.keys().filter(|key| key.row().is_secret()));
        let has_value =
            |resource: &String| secret_keys.iter().any(|key| !self.value(resource, *key).is_null());
        self.names(Kind::Resource).iter().any(has_value)
    }

    /// Returns a copy without the possible secrets that a plan to reach the configuration `other` does not
    /// need: unchanged command lines, and registry keys that belong to neither SSIS nor a checkpoint.
    pub fn without_unneeded_secrets(&self, other: &ClusterDescription) -> ClusterDescription {
        let mut reduced = self.clone().with_relevant_registry_keys(&[self, other]);
        for resource in
            self.names(Kind::Resource).iter().filter(|name| self.type_of(name) == other.type_of(name))
        {
            for key in Kind::Resource.keys().filter(|key| key.row().is_secret()) {
                if self.value(resource, key) == other.value(resource, key) {
                    reduced.set_value(resource, key, Json::Null);
                }
            }
        }
        reduced
    }

    /// Drops all registry keys except those of SSIS, and those that a checkpoint in `estates` saves.
    pub fn with_relevant_registry_keys(self, estates: &[&ClusterDescription]) -> ClusterDescription {
        let saved: Vec<&str> =
            estates.iter().flat_map(|estate| estate.checkpoints()).map(|(_, key, _)| key).collect();
        self.with_registry_keys(&|key| saved.iter().any(|root| is_at_or_below(key, root)))
    }

    /// Drops the registry keys that neither a rule nor the simulation of faults reads. An export of a whole hive has
    /// many thousands, which would be written and read again for each fix that is tried.
    #[doc(hidden)]
    pub fn without_unused_registry_keys(self) -> ClusterDescription {
        let resources = self.names(Kind::Resource);
        let services = resources.iter().filter_map(|name| self.text_value(name, Key::ServiceName));
        let roots = keys::keys_with_settings(services, self.checkpoints().map(|(_, key, _)| key));

        // A parent shows that the export would have a key if it existed.
        self.with_registry_keys(&|key| {
            roots.iter().any(|root| is_at_or_below(key, root) || is_at_or_below(root, key))
        })
    }

    /// Keeps the registry keys of SSIS, and those that `keeps` selects.
    fn with_registry_keys(mut self, keeps: &dyn Fn(&str) -> bool) -> ClusterDescription {
        let mut filtered: Vec<(Arc<Registry>, Arc<Registry>)> = Vec::new();
        for registry in self.registries.values_mut() {
            // Nodes can share one export.
            let known = filtered.iter().find(|(whole, _)| Arc::ptr_eq(whole, registry));
            let kept = known.map_or_else(
                || Arc::new(registry.filtered(&|key| keys::looks_like_ssis_key(key) || keeps(key))),
                |(_, kept)| Arc::clone(kept),
            );
            filtered.push((std::mem::replace(registry, Arc::clone(&kept)), kept));
        }
        self
    }

    pub(super) fn object(&self, kind: Kind, name: &str) -> Option<&ClusterObject> {
        self.objects.get(&(kind, folded(name))).map(|object| &**object)
    }

    pub(super) fn object_mut(&mut self, kind: Kind, name: &str) -> &mut ClusterObject {
        Arc::make_mut(self.objects.entry((kind, folded(name))).or_default())
    }

    pub(super) fn table_mut(&mut self, kind: Kind, name: &str) -> &mut Json {
        &mut self.object_mut(kind, name).estate_table
    }

    pub(super) fn metadata(&self, kind: Kind, name: &str) -> &ObjectMetadata {
        static EMPTY_METADATA: LazyLock<ObjectMetadata> = LazyLock::new(ObjectMetadata::default);
        self.object(kind, name).map_or(&EMPTY_METADATA, |object| &object.metadata)
    }

    pub(super) fn metadata_mut(&mut self, kind: Kind, name: &str) -> &mut ObjectMetadata {
        &mut self.object_mut(kind, name).metadata
    }

    /// Sets a key on the named object. Null removes the key.
    pub(super) fn set_value(&mut self, name: &str, key: Key, value: Json) {
        if *self.value(name, key) != value {
            self.table_mut(Kind::from_key(key), name)[key] = value;
        }
    }

    /// Sets a key on the named object, and removes it from the object's `unknown` list.
    pub(super) fn set_and_mark_known(&mut self, name: &str, key: Key, value: Json) {
        if self.is_marked_unknown(name, key) {
            list_items_mut(&mut self.table_mut(Kind::from_key(key), name)[UNREAD_KEYS_LIST_KEY])
                .retain(|unread| !keywords::same_word(text_or_empty(unread), key.name()));
        }
        self.set_value(name, key, value);
    }

    pub(super) fn insert_object(&mut self, kind: Kind, object: ClusterObject) {
        self.objects.insert((kind, folded(object.text(kind.name_key()))), Arc::new(object));
    }

    /// Adds an object that has only a name.
    pub(super) fn add_empty_object(&mut self, kind: Kind, name: &str) {
        self.insert_object(kind, ClusterObject::new(json_table([(kind.name_key(), json!(name))])));
    }

    pub(super) fn remove_object(&mut self, kind: Kind, name: &str) -> ClusterObject {
        self.objects.remove(&(kind, folded(name))).map_or_default(Arc::unwrap_or_clone)
    }

    /// Stores the content of a file under a name that is a hash of the content. Returns that name, for the
    /// `from` key of the estate's `file` table.
    pub(super) fn store_file(&mut self, file: TextFile) -> Json {
        let hash = hmac_sha256::Hash::hash(file.text.as_bytes());
        let digits: String = hash[..8].iter().map(|byte| format!("{byte:02X}")).collect();
        let name = format!("content {digits}{}", if file.is_utf16 { " in UTF-16" } else { "" });
        self.file_contents.insert(name.clone(), Arc::new(file));
        name.into()
    }

    /// Returns the content of the file that a `file` entry of the estate refers to, if it is stored.
    pub(super) fn stored_file(&self, file: &Json) -> Option<&TextFile> {
        self.file_contents.get(file[Key::FileFrom].as_str()?).map(|file| &**file)
    }

    pub(super) fn registry_mut(&mut self, node: &str) -> &mut Registry {
        Arc::make_mut(self.registries.entry(folded(node)).or_default())
    }
}

/// Converts a TOML tree to JSON, with canonical key names and each account's folder rights merged into one
/// entry. `store` loads each referenced file and returns its new name.
fn tree_to_json(tree: &Tree, kind: Option<TableKind>, store: &mut dyn FnMut(&str) -> Option<Json>) -> Json {
    let entries = match &tree.node {
        Node::String(text) => return json!(text),
        Node::Integer(number) => return json!(number),
        Node::Float(number) => return json!(number),
        Node::Boolean(yes) => return json!(yes),
        Node::Array(list) => return list.iter().map(|item| tree_to_json(item, kind, store)).collect(),
        Node::Table(entries) => entries,
    };
    let mut table = json!({});
    for (name, value) in entries {
        let key = kind.and_then(|kind| kind.key(&name.value));
        let form = key.map(|key| key.row().value_type);
        let value = tree_to_json(
            value,
            if let Some(ValueType::Table(inner)) = form { Some(inner) } else { None },
            store,
        );
        match key {
            Some(Key::FileFrom) => table[Key::FileFrom] = store(text_or_empty(&value)).unwrap_or_default(),
            Some(Key::Grants) => {
                for grant in list_items(&value) {
                    for account in accounts::split_accounts(text_or_empty(&grant[Key::GrantTo])) {
                        let own = find_or_insert_table(
                            &mut table[Key::Grants],
                            Key::GrantTo,
                            &accounts::normalize_account(account),
                        );
                        list_items_mut(&mut own[Key::Rights])
                            .extend_from_slice(list_items(&grant[Key::Rights]));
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
fn canonicalize_object_names(top: &mut Json, survey: &Survey) {
    let nodes =
        |all: &[usize]| all.iter().map(|node| json!(survey.nodes[*node].name.value)).collect::<Json>();
    let resource_name =
        |resource: Option<usize>| json!(resource.map(|reference| &survey.resources[reference].name.value));
    let replace = |stated: &mut Json, with: Json| {
        if !stated.is_null() {
            *stated = with;
        }
    };
    top[Key::Quorum][Key::QuorumResource] =
        resource_name(survey.document.quorum.quorum_resource.text().and_then(|name| survey.resource(name)));
    for replica in &survey.replicas {
        top[Key::Replicas][replica.document_index][Key::ReplicaGroup] =
            resource_name(Some(replica.availability_group));
    }
    for object in &survey.server_objects {
        top[Key::ServerObjects][object.document_index][Key::ServerObjectGroup] =
            resource_name(Some(object.availability_group));
    }
    for client in &survey.direct_clients {
        top[Key::DirectClients][client.document_index][Key::DirectClientGroup] =
            resource_name(Some(client.availability_group));
    }
    for (network, facts) in list_items_mut(&mut top[Key::Networks]).iter_mut().zip(&survey.networks) {
        replace(&mut network[Key::NetworkNodes], nodes(&facts.nodes));
    }
    if list_items(&top[Key::Networks]).is_empty() {
        top[Key::Networks] = json!([json_table([(Key::NetworkName, json!(DEFAULT_NETWORK_NAME))])]);
    }
    for (role, facts) in list_items_mut(&mut top[Key::Roles]).iter_mut().zip(&survey.groups) {
        role[Key::OwnerNode] = nodes(facts.owner.as_slice())[0].clone();
        replace(&mut role[Key::PreferredOwners], nodes(&facts.preferred));
    }
    for (index, (resource, facts)) in
        list_items_mut(&mut top[Key::Resources]).iter_mut().zip(&survey.resources).enumerate()
    {
        resource[Key::OwnerGroup] = json!(survey.group_name(index));
        replace(&mut resource[Key::PossibleOwners], nodes(&facts.owners));
        replace(
            &mut resource[Key::DependsOn],
            facts
                .depends_on
                .parts
                .iter()
                .map(|alternatives| {
                    alternatives.iter().map(|reference| resource_name(reference.resource)).collect::<Json>()
                })
                .collect(),
        );
    }
}
