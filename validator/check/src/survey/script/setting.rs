//! Parses and applies the script step `set`, which changes a property of the running cluster.

use callboard_sim::model::effect::SettingSideEffects;

use super::{Step, StepParser};
use crate::document::keys::{Key, TableKind, UNREAD_KEYS_LIST_KEY};
use crate::document::spelling::normalize_value;
use crate::reader::names::report_unknown_name;
use crate::source::{COMMAND_LINE, Located};
use crate::survey::{ResourceType, folded, same_name};
use crate::syntax::tree::{Node, Tree};

/// A `set` step, which assigns a new value to a property.
#[derive(Debug, Clone, PartialEq)]
pub struct PropertyAssignment {
    /// The cluster, node, role or resource that has the property.
    pub of: PropertyOwner,
    /// The name of the property, as a key of an estate file.
    pub property: Located<String>,
    /// The new value of the property.
    pub value: Tree,
    /// The new value of the property, as the file spells it.
    pub text: String,
    /// The side effects of the change on the running cluster.
    pub consequence: SettingSideEffects,
}

/// An object whose properties the script step `set` can change. The numbers are positions in the estate's
/// lists of nodes, roles and resources.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are kinds of objects")]
pub enum PropertyOwner {
    Cluster,
    Node(usize),
    Group(usize),
    Resource(usize),
    /// The instance of SQL Server that hosts the replica of this `[[replica]]` table, and a node that can run it.
    Instance {
        replica: usize,
        node: usize,
    },
    /// A `[[node.service]]` table of a node.
    Service {
        node: usize,
        service: usize,
    },
    /// A `[[directory.account]]` table.
    Account(usize),
}

/// The keys that decide whether a service starts on its node.
const SERVICE_KEYS: [Key; 3] = [Key::StartType, Key::MissingFolders, Key::Certificate];
/// The keys that decide whether an account can log on.
const ACCOUNT_KEYS: [Key; 5] =
    [Key::AccountExists, Key::UserAccountControl, Key::LockedOut, Key::AccountExpired, Key::PasswordExpired];

impl PropertyOwner {
    /// Finds an estate key of this cluster, node, role or resource by name. The keys of `[quorum]` belong to
    /// the cluster.
    fn find_key(self, name: &str) -> Option<Key> {
        match self {
            PropertyOwner::Cluster => TableKind::Cluster.key(name).or_else(|| TableKind::Quorum.key(name)),
            PropertyOwner::Node(_) => TableKind::Node.key(name),
            PropertyOwner::Group(_) => TableKind::Role.key(name),
            PropertyOwner::Resource(_) => TableKind::Resource.key(name),
            PropertyOwner::Instance { .. } => Some(Key::GrantedToSystem).filter(|key| key.name() == name),
            PropertyOwner::Service { .. } => SERVICE_KEYS.into_iter().find(|key| key.name() == name),
            PropertyOwner::Account(_) => ACCOUNT_KEYS.into_iter().find(|key| key.name() == name),
        }
    }
}

/// Returns the help text for a key that a `set` step can never change. `None` for other keys.
fn help_for_unsettable_key(name: &str) -> Option<&'static str> {
    let mut keys = TableKind::ALL.iter().filter_map(|table| table.key(name));
    if name == UNREAD_KEYS_LIST_KEY {
        Some("set the key itself")
    } else {
        keys.find_map(|key| key.row().why_not_settable)
    }
}

impl PropertyAssignment {
    /// Returns the estate key that the `set` step assigns, if its target has a key of that name.
    pub fn key(&self) -> Option<Key> {
        self.of.find_key(&self.property.value)
    }

    /// Whether this step sets a resource property to the value that it already has in `estate`.
    pub(crate) fn is_already_set_in(&self, estate: &Tree) -> bool {
        let (Some(key), PropertyOwner::Resource(resource)) = (self.key(), self.of) else { return false };
        let stored = |value: &Tree| {
            let mut value = value.clone();
            normalize_value(key.row(), &mut value);
            let text = match value.node {
                Node::String(text) => folded(&text),
                Node::Integer(number) => number.to_string(),
                Node::Boolean(yes) => yes.to_string(),
                _ => return None,
            };
            let number =
                key.row().value_type.to_windows_number(&text).filter(|_| key.row().value_type.is_number());
            Some(number.map_or(text, |number| number.to_string()))
        };
        let Some(Node::Array(resources)) = estate.get(Key::Resources.name()).map(|all| &all.node) else {
            return false;
        };
        let old = match resources.get(resource).and_then(|table| table.get(key.name())) {
            Some(stated) => stored(stated),
            None => key.row().default_number().map(|number| number.to_string()),
        };
        old.is_some() && old == stored(&self.value)
    }

    /// Writes the property's new value into the TOML tree of an estate.
    pub(crate) fn apply(&self, estate: &mut Tree) {
        let place = self.property.place;
        let list = |estate: &mut Tree, list: &str, index: usize, put: &dyn Fn(&mut Tree)| {
            if let Some(Tree { node: Node::Array(tables), .. }) = estate.table_at(list, place)
                && let Some(table) = tables.get_mut(index)
            {
                put(table);
            }
        };
        let put = |table: &mut Tree| table.put(self.property.clone(), self.value.clone());
        match self.of {
            PropertyOwner::Node(node) => list(estate, "node", node, &put),
            PropertyOwner::Group(group) => list(estate, "group", group, &put),
            PropertyOwner::Resource(resource) => list(estate, "resource", resource, &put),
            PropertyOwner::Instance { replica, .. } => {
                if let Some(Tree { node: Node::Array(tables), .. }) =
                    estate.table_at(Key::Replicas.name(), place)
                {
                    let instance = tables.get(replica).and_then(server_name);
                    tables.iter_mut().filter(|table| server_name(table) == instance).for_each(put);
                }
            }
            PropertyOwner::Service { node, service } => {
                list(estate, "node", node, &|node: &mut Tree| {
                    list(node, Key::Services.name(), service, &put);
                });
            }
            PropertyOwner::Account(account) => {
                if let Some(directory) = estate.table_at(Key::Directory.name(), place) {
                    list(directory, Key::Accounts.name(), account, &put);
                }
            }
            PropertyOwner::Cluster => {
                let is_of_quorum = self.key().is_some_and(|key| key.row().table == TableKind::Quorum);
                let table = if is_of_quorum { Key::Quorum } else { Key::Cluster }.name();
                if let Some(table) = estate.table_at(table, place) {
                    put(table);
                }
            }
        }
    }
}

fn server_name(replica: &Tree) -> Option<String> {
    replica.get(Key::ReplicaServerName.name())?.text().map(folded)
}

impl StepParser<'_, '_> {
    pub(super) fn parse_set(&mut self, target: Located<&String>) -> Option<Step> {
        let of = self.resolve_set_target(target);
        let property = *self.step_document.value.property.0.clone()?;
        let value = *self.step_document.value.value.0.clone()?;
        if let Some(help) = help_for_unsettable_key(&property.value) {
            let message = format!("`set` cannot change `{}`", property.value);
            self.report_invalid_step(property.place, message).help(help);
            return None;
        }
        let source = &self.reader.sources.get(value.place.source).text;
        let text = source.get(value.place.span()).unwrap_or_default().to_owned();
        let (of, value) = (of?, Tree::from(value));
        let key = of.find_key(&property.value);
        let is_asked = self.reader.sources.get(property.place.source).name == COMMAND_LINE;
        if let Some(holder) = self.describe_holder(&property.value).filter(|_| is_asked && key.is_none()) {
            let message = format!("`{}` has no key `{}`", target.value, property.value);
            self.report_invalid_step(property.place, message).help(format!("it belongs to {holder}"));
            return None;
        }
        if let Some(why) =
            key.zip(value.text()).and_then(|(key, text)| key.row().value_type.address_syntax_error(text))
        {
            self.report_invalid_step(value.place, why).help("Windows would reject it");
            return None;
        }
        let resource_type = match of {
            PropertyOwner::Resource(resource) => self.survey.resources[resource].kind,
            _ => ResourceType::Other,
        };
        let consequence = key.map_or_default(|key| key.side_effects_of_change(resource_type));
        Some(Step::Set(PropertyAssignment { of, property, value, text, consequence }))
    }

    /// Names the object, or else the kind of object, that has a key.
    fn describe_holder(&self, name: &str) -> Option<String> {
        let tables = [
            (TableKind::Cluster, "`cluster`"),
            (TableKind::Quorum, "`cluster`"),
            (TableKind::Role, "a role"),
            (TableKind::Resource, "a resource"),
            (TableKind::Node, "a node"),
            (TableKind::Replica, "a replica, which `callboard plan` can change"),
        ];
        let (key, kind) = tables.into_iter().find_map(|(table, kind)| Some((table.key(name)?, kind)))?;

        let holders = self.survey.resources.iter().filter(|one| key.row().resource_types.contains(&one.kind));
        let holders = Vec::from_iter(holders.take(3).map(|one| format!("`{}`", one.name.value)));
        Some(if holders.is_empty() {
            kind.to_owned()
        } else {
            format!("{kind} such as {}", holders.join(" or "))
        })
    }

    fn find_instance(&self, name: &str) -> Option<PropertyOwner> {
        if self.step_document.value.property.text() != Some(Key::GrantedToSystem.name()) {
            return None;
        }
        let replica = self.survey.replicas.iter().find(|one| same_name(&one.name.value, name))?;
        let node = self.survey.initial_replica_node(replica)?;
        Some(PropertyOwner::Instance { replica: replica.document_index, node })
    }

    fn sets_one_of(&self, keys: &[Key]) -> bool {
        keys.iter().any(|key| self.step_document.value.property.text() == Some(key.name()))
    }

    pub(super) fn sets_service(&self) -> bool {
        self.step_document.value.node.0.is_some() && self.sets_one_of(&SERVICE_KEYS)
    }

    fn resolve_stated_service(&mut self, target: Located<&String>) -> Option<PropertyOwner> {
        let node = self.resolve_node(self.step_document.value.node.located()?)?;
        let tables = &self.survey.document.node[node].value.service;
        let names = tables.iter().map(|one| one.value.name.text().unwrap_or_default());
        let service = names.clone().position(|name| same_name(name, target.value));
        if service.is_none() {
            report_unknown_name(self.reader, "service", target, names);
        }
        Some(PropertyOwner::Service { node, service: service? })
    }

    fn resolve_stated_account(&mut self, target: Located<&String>) -> Option<PropertyOwner> {
        let tables = &self.survey.document.directory.account;
        let names = tables.iter().map(|one| one.value.name.text().unwrap_or_default());
        let account = names.clone().position(|name| same_name(name, target.value));
        if account.is_none() {
            report_unknown_name(self.reader, "account", target, names);
        }
        account.map(PropertyOwner::Account)
    }

    fn resolve_set_target(&mut self, target: Located<&String>) -> Option<PropertyOwner> {
        if self.sets_service() {
            return self.resolve_stated_service(target);
        }
        if self.sets_one_of(&ACCOUNT_KEYS) {
            return self.resolve_stated_account(target);
        }
        let own_name = self.survey.document.cluster.name.text();
        let is_cluster =
            same_name(target.value, "cluster") || own_name.is_some_and(|name| same_name(name, target.value));
        let found: Vec<PropertyOwner> = [
            self.survey.group(target.value).map(PropertyOwner::Group),
            is_cluster.then_some(PropertyOwner::Cluster),
            self.survey.node(target.value).map(PropertyOwner::Node),
            self.survey.resource(target.value).map(PropertyOwner::Resource),
            self.find_instance(target.value),
        ]
        .into_iter()
        .flatten()
        .collect();
        // If several objects share the name, prefer one that has the property, and the role among those.
        let property = self.step_document.value.property.text().unwrap_or_default();
        match found.iter().find(|candidate| candidate.find_key(property).is_some()).or(found.first()) {
            Some(candidate) => Some(*candidate),
            None => {
                let nodes = self.survey.nodes.iter().map(|node| node.name.value.as_str());
                let groups = self.survey.groups.iter().map(|group| group.name.value.as_str());
                let resources = self.survey.resources.iter().map(|resource| resource.name.value.as_str());
                let names = nodes.chain(groups).chain(resources).chain(own_name).chain(["cluster"]);
                report_unknown_name(self.reader, "node, role or resource", target, names);
                None
            }
        }
    }
}
