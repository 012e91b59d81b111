//! Finds cluster objects at any depth of a tree from `ConvertTo-Json`, CLIXML or an inventory script.

use crate::import::record::{Export, Kind, Lines, Record, Value, column};
use crate::syntax::tree::{Node, Tree};

/// The keys under which the CLIXML reader stores an object's type name and its `ToString` text.
pub(super) const TYPE: &str = "$type";
pub(super) const PRINTED: &str = "$printed";

pub(super) fn read(tree: &Tree, lines: &Lines, export: &mut Export) {
    walk(tree, None, false, lines, export);
}

fn walk(tree: &Tree, hint: Option<Kind>, is_nested: bool, lines: &Lines, export: &mut Export) {
    match &tree.node {
        Node::Array(items) => items.iter().for_each(|item| walk(item, hint, is_nested, lines, export)),
        Node::Table(entries) => {
            let found = Record { hint, is_partial: is_nested, ..record(tree, lines) };
            let kind = found.recognized();
            let is_quorum = found.get("quorumtype").or(found.get("quorumresource")).is_some();
            if kind.is_some() && (!is_nested || is_quorum || found.text("name").is_some()) {
                export.records.push(found);
            }
            for (key, child) in entries.iter().filter(|(key, _)| !key.value.starts_with('$')) {
                let hint = match column(&key.value).as_str() {
                    "ownernode" | "ownernodes" | "preferredowners" | "possibleowners" if kind.is_some() => {
                        Some(Kind::Node)
                    }
                    "ownergroup" => Some(Kind::Group),
                    // PowerShell 5.1 wraps a list into `value` and `Count`.
                    "value" if kind.is_none() => hint,
                    _ => Kind::named(&key.value),
                };
                let lists_all =
                    kind == Some(Kind::Cluster) && matches!(child.node, Node::Array(_)) && hint.is_some();
                if let Some(listed) = hint.filter(|_| lists_all && !is_nested)
                    && let Some(records) = bare_names(child, listed, lines)
                {
                    export.records.extend(records);
                    continue;
                }
                walk(child, hint, is_nested || kind.is_some() && !lists_all, lines, export);
            }
        }
        _ if is_nested => {}
        _ => export.skip(lines.at(tree.place.span().start), "a value outside any known object"),
    }
}

/// Reads a list that has only the names of nodes, roles or networks.
fn bare_names(list: &Tree, kind: Kind, lines: &Lines) -> Option<Vec<Record>> {
    let (Node::Array(items), Kind::Node | Kind::Group | Kind::Network) = (&list.node, kind) else {
        return None;
    };
    let record = |item: &Tree| {
        let mut record = Record::new(kind, lines.at(item.place.span().start));
        record.put("Name", Value::printed(item.text()?), record.line);
        Some(record)
    };
    items.iter().map(record).collect()
}

/// Converts an object's direct properties into a record.
pub(super) fn record(tree: &Tree, lines: &Lines) -> Record {
    let kind = tree
        .get(TYPE)
        .and_then(Tree::text)
        .filter(|name| name.contains("FailoverClusters"))
        .and_then(Kind::named);
    let mut record = Record { kind, line: lines.at(tree.place.span().start), ..Record::default() };
    if let Node::Table(entries) = &tree.node {
        for (key, child) in entries.iter().filter(|(key, _)| !key.value.starts_with('$')) {
            match &child.node {
                Node::Table(private) if key.value == "PrivateProperties" => {
                    private.iter().for_each(|(key, child)| {
                        record.put(&key.value, value(child), lines.at(key.place.span().start));
                    });
                }
                _ => record.put(&key.value, value(child), lines.at(key.place.span().start)),
            }
        }
    }
    record
}

/// Converts a property value. A nested object is represented by its name, and an enumeration by its word.
pub(super) fn value(tree: &Tree) -> Value {
    match &tree.node {
        Node::String(text) => Value::printed(text),
        Node::Integer(number) => Value::Text(number.to_string()),
        Node::Float(number) => Value::Text(number.to_string()),
        Node::Boolean(flag) => Value::Text(flag.to_string()),
        Node::Array(items) => items
            .iter()
            .map(|item| match value(item) {
                Value::Text(text) => Some(text),
                _ => None,
            })
            .collect::<Option<_>>()
            .map_or(Value::Lost, Value::List),
        Node::Table(_) => {
            ["FriendlyVolumeName", "Name", "name", "String", PRINTED, "Value", "value", "ObjectIdentifier"]
                .iter()
                .find_map(|key| tree.get(key))
                .map_or(Value::Lost, value)
        }
    }
}
