//! `set`: which property of what gets which value.

use super::{LineReader, Step};
use crate::reader::names::unknown_name;
use crate::source::Located;
use crate::survey::same_name;
use crate::survey::unknown::Table;
use crate::syntax::tree::{Node, Tree};

/// A property that gets another value.
#[derive(Debug, Clone, PartialEq)]
pub struct Setting {
    /// Of what.
    pub of: Settable,
    /// The property, a key of an estate.
    pub property: Located<String>,
    /// Its new value.
    pub value: Tree,
    /// The value as the file writes it.
    pub text: String,
}

/// What has properties; things are named by their index in the survey.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are kinds of things")]
pub enum Settable {
    Cluster,
    Node(usize),
    Group(usize),
    Resource(usize),
}

/// Keys of an estate that are not properties of a running cluster: names, what a thing is made of, how it starts.
const NO_SETTINGS: [(&str, &str); 18] = [
    ("unknown", "set the key itself"),
    ("name", "names cannot change during a simulation"),
    ("type", "the type of a resource cannot change"),
    ("group", "a resource cannot change its role during a simulation"),
    ("node-id", "a NodeID cannot change during a simulation"),
    ("state", "it sets only the initial state; use `online`, `offline`, `node-start` or `node-stop`"),
    ("owner-node", "it sets only the initial owner; use `move`"),
    ("registry", "use `registry-edit`"),
    ("file", "use `file-edit`"),
    ("folder", "folders cannot change during a simulation"),
    ("packages", "use `client-save`"),
    ("service", "services cannot be installed or removed during a simulation"),
    ("service-name", "the service of a resource cannot change during a simulation"),
    ("volumes", "the volumes of a disk cannot change during a simulation"),
    ("dns-name", "names cannot change during a simulation"),
    ("virtual-server-name", "names cannot change during a simulation"),
    ("instance-name", "names cannot change during a simulation"),
    ("checkpoint", "use `checkpoint-add` or `checkpoint-remove`"),
];

/// Cluster-wide keys that an estate keeps under `[quorum]`.
const QUORUM: [&str; 3] = ["quorum-type", "quorum-resource", "arbitration-delay"];

impl Settable {
    fn has(self, property: &str) -> bool {
        let table = match self {
            Settable::Cluster if QUORUM.contains(&property) => Table::Quorum,
            Settable::Cluster => Table::Cluster,
            Settable::Node(node) => Table::Node(node),
            Settable::Group(group) => Table::Group(group),
            Settable::Resource(resource) => Table::Resource(resource),
        };
        table.keys().contains(&property)
    }
}

impl Setting {
    /// Puts the value where an estate states it.
    pub fn apply(&self, estate: &mut Tree) {
        let place = self.property.place;
        let list = |estate: &mut Tree, list: &str, index: usize, put: &dyn Fn(&mut Tree)| {
            if let Some(Tree { node: Node::Array(things), .. }) = estate.table_at(list, place)
                && let Some(thing) = things.get_mut(index)
            {
                put(thing);
            }
        };
        let put = |thing: &mut Tree| thing.put(self.property.clone(), self.value.clone());
        match self.of {
            Settable::Node(node) => list(estate, "node", node, &put),
            Settable::Group(group) => list(estate, "group", group, &put),
            Settable::Resource(resource) => list(estate, "resource", resource, &put),
            Settable::Cluster => {
                let table = if QUORUM.contains(&self.property.value.as_str()) { "quorum" } else { "cluster" };
                if let Some(table) = estate.table_at(table, place) {
                    put(table);
                }
            }
        }
    }
}

impl LineReader<'_, '_> {
    pub(super) fn setting(&mut self, target: Located<&String>) -> Option<Step> {
        let of = self.settable(target);
        let property = *self.line.value.property.0.clone()?;
        let value = *self.line.value.value.0.clone()?;
        if let Some((_, help)) = NO_SETTINGS.iter().find(|(key, _)| *key == property.value) {
            let message = format!("`set` cannot change `{}`", property.value);
            self.wrong(property.place, message).help(*help);
            return None;
        }
        let source = &self.reader.sources.get(value.place.source).text;
        let text = source.get(value.place.span()).unwrap_or_default().to_owned();
        Some(Step::Set(Setting { of: of?, property, value: value.into(), text }))
    }

    fn settable(&mut self, target: Located<&String>) -> Option<Settable> {
        let own_name = self.survey.document.cluster.name.text();
        let is_cluster =
            same_name(target.value, "cluster") || own_name.is_some_and(|name| same_name(name, target.value));
        let found: Vec<Settable> = [
            self.survey.group(target.value).map(Settable::Group),
            is_cluster.then_some(Settable::Cluster),
            self.survey.node(target.value).map(Settable::Node),
            self.survey.resource(target.value).map(Settable::Resource),
        ]
        .into_iter()
        .flatten()
        .collect();
        // Of several with one name: the one that has the property, the role first.
        let property = self.line.value.property.text().unwrap_or_default();
        match found.iter().find(|one| one.has(property)).or(found.first()) {
            Some(one) => Some(*one),
            None => {
                let nodes = self.survey.nodes.iter().map(|node| node.name.value.as_str());
                let groups = self.survey.groups.iter().map(|group| group.name.value.as_str());
                let resources = self.survey.resources.iter().map(|resource| resource.name.value.as_str());
                let names = nodes.chain(groups).chain(resources).chain(own_name).chain(["cluster"]);
                unknown_name(self.reader, "node, role or resource", target, names);
                None
            }
        }
    }
}
