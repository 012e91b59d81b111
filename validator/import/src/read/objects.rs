//! Finds cluster objects at any depth of a tree from `ConvertTo-Json`, CLIXML or an inventory script.

use callboard_check::syntax::tree::{Node, Tree};

use crate::instances::is_about_instance;
use crate::record::{
    ExportRecord, LineIndex, ObjectKind, ParsedExport, PropertyValue, normalize_property_name,
};

/// The key under which the CLIXML reader stores an object's .NET type name.
pub(super) const DOTNET_TYPE_NAME_KEY: &str = "$type";
/// The key under which the CLIXML reader stores an object's `ToString` text.
pub(super) const TO_STRING_KEY: &str = "$printed";

pub(super) fn read_object_tree(tree: &Tree, lines: &LineIndex, export: &mut ParsedExport) {
    collect_records(tree, None, false, lines, export);
}

fn collect_records(
    tree: &Tree,
    hint: Option<ObjectKind>,
    is_nested: bool,
    lines: &LineIndex,
    export: &mut ParsedExport,
) {
    match &tree.node {
        Node::Array(items) => {
            items.iter().for_each(|item| collect_records(item, hint, is_nested, lines, export));
        }
        Node::Table(entries) => {
            let found = ExportRecord {
                command_output_kind: hint,
                is_from_partial_listing: is_nested,
                ..record_from_object(tree, lines)
            };
            if is_about_instance(&found) {
                return export.records.push(found);
            }
            let kind = found.infer_kind();
            let is_quorum = found.get("quorumtype").or(found.get("quorumresource")).is_some();
            if kind.is_some() && (!is_nested || is_quorum || found.get_text("name").is_some()) {
                export.records.push(found);
            }
            for (key, child) in entries.iter().filter(|(key, _)| !key.value.starts_with('$')) {
                let hint = match normalize_property_name(&key.value).as_str() {
                    "ownernode" | "ownernodes" | "preferredowners" | "possibleowners" if kind.is_some() => {
                        Some(ObjectKind::Node)
                    }
                    "ownergroup" => Some(ObjectKind::Group),
                    // PowerShell 5.1 wraps a list into `value` and `Count`.
                    "value" if kind.is_none() => hint,
                    _ => ObjectKind::from_name(&key.value),
                };
                let lists_all = kind == Some(ObjectKind::Cluster)
                    && matches!(child.node, Node::Array(_))
                    && hint.is_some();
                if let Some(listed) = hint.filter(|_| lists_all && !is_nested)
                    && let Some(records) = records_from_name_list(child, listed, lines)
                {
                    export.records.extend(records);
                    continue;
                }
                collect_records(child, hint, is_nested || kind.is_some() && !lists_all, lines, export);
            }
        }
        _ if is_nested => {}
        _ => export.push_skipped_item(
            lines.line_at_offset(tree.place.span().start),
            "a value outside any known object",
        ),
    }
}

/// Reads a list that has only the names of nodes, roles or networks.
fn records_from_name_list(list: &Tree, kind: ObjectKind, lines: &LineIndex) -> Option<Vec<ExportRecord>> {
    let (Node::Array(items), ObjectKind::Node | ObjectKind::Group | ObjectKind::Network) = (&list.node, kind)
    else {
        return None;
    };
    let record = |item: &Tree| {
        let mut record = ExportRecord::new(kind, lines.line_at_offset(item.place.span().start));
        record.push_property("Name", PropertyValue::from_printed_text(item.text()?), record.line);
        Some(record)
    };
    items.iter().map(record).collect()
}

/// Converts an object's direct properties into a record.
pub(super) fn record_from_object(tree: &Tree, lines: &LineIndex) -> ExportRecord {
    let kind = tree
        .get(DOTNET_TYPE_NAME_KEY)
        .and_then(Tree::text)
        .filter(|name| name.contains("FailoverClusters"))
        .and_then(ObjectKind::from_name);
    let mut record =
        ExportRecord { kind, line: lines.line_at_offset(tree.place.span().start), ..ExportRecord::default() };
    if let Node::Table(entries) = &tree.node {
        for (key, child) in entries.iter().filter(|(key, _)| !key.value.starts_with('$')) {
            match &child.node {
                Node::Table(private) if key.value == "PrivateProperties" => {
                    private.iter().for_each(|(key, child)| {
                        record.push_property(
                            &key.value,
                            convert_property_value(child),
                            lines.line_at_offset(key.place.span().start),
                        );
                    });
                }
                Node::String(text) => record.push_property(
                    &key.value,
                    PropertyValue::of_property(&key.value, text),
                    lines.line_at_offset(key.place.span().start),
                ),
                _ => record.push_property(
                    &key.value,
                    convert_property_value(child),
                    lines.line_at_offset(key.place.span().start),
                ),
            }
        }
    }
    record
}

/// Converts a property value. A nested object is represented by its name, and an enumeration by its word.
pub(super) fn convert_property_value(tree: &Tree) -> PropertyValue {
    match &tree.node {
        Node::String(text) => PropertyValue::from_printed_text(text),
        Node::Integer(number) => PropertyValue::Text(number.to_string()),
        Node::Float(number) => PropertyValue::Text(number.to_string()),
        Node::Boolean(flag) => PropertyValue::Text(flag.to_string()),
        Node::Array(items) => items
            .iter()
            .map(|item| match convert_property_value(item) {
                PropertyValue::Text(text) => Some(text),
                _ => None,
            })
            .collect::<Option<_>>()
            .map_or(PropertyValue::Unreadable, PropertyValue::List),
        Node::Table(_) => [
            "FriendlyVolumeName",
            "Name",
            "name",
            "String",
            TO_STRING_KEY,
            "Value",
            "value",
            "ObjectIdentifier",
        ]
        .iter()
        .find_map(|key| tree.get(key))
        .map_or(PropertyValue::Unreadable, convert_property_value),
    }
}
