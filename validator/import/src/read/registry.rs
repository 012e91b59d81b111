//! Reads the output of `reg export`, either for `HKLM\Cluster` or for a node's own keys.

use std::collections::BTreeMap;

use callboard_check::artefact::registry_export::{self, ExportedData, ExportedKey};
use callboard_check::artefact::registry_values::relative_to_hklm;
use callboard_check::source::SourceId;
use callboard_check::words::names::strip_prefix_ignore_case;
use callboard_sim::model::registry::is_at_or_below;

use crate::record::{
    ExportRecord, LineIndex, ObjectKind, ParsedExport, PropertyValue, lowercase_alphanumerics,
};

/// The registry keys that are imported from a node's registry export, because validation or simulation uses
/// them.
const IMPORTED_NODE_KEYS: [&str; 4] = [
    r"SOFTWARE\Microsoft\Microsoft SQL Server",
    r"SOFTWARE\WOW6432Node\Microsoft\Microsoft SQL Server",
    r"SOFTWARE\Microsoft\MSDTS",
    r"SOFTWARE\Microsoft\SQL Server Cryptographic Provider",
];
/// Words that mark a registry value as a possible secret. A string value with one in its name is never
/// copied.
const SECRET_NAME_WORDS: [&str; 8] =
    ["password", "pwd", "secret", "token", "key", "credential", "connection", "productid"];

pub(super) fn read_registry_export(source: SourceId, text: &str, export: &mut ParsedExport) {
    let (lines, (file, problems)) = (LineIndex::new(text), registry_export::read(source, text));
    problems.iter().for_each(|problem| {
        export.push_skipped_item(
            lines.line_at_offset(problem.place.span().start),
            "a line that `reg export` does not write",
        );
    });
    let keys: Vec<&ExportedKey> = file.keys.iter().filter(|key| !key.deleted).collect();
    // The root is found by its `ClusterName` value, because a hive loaded by hand has another key name.
    let is_root = |key: &&&ExportedKey| {
        key.path.value.matches('\\').count() == 1 && record_from_key(key, &lines).get("cluster").is_some()
    };
    let whole = keys.iter().find(is_root).map(|key| key.path.value.as_str());
    let part = Some(r"HKEY_LOCAL_MACHINE\Cluster")
        .filter(|root| keys.iter().any(|key| is_at_or_below(&key.path.value, root)));
    match whole.or(part) {
        Some(root) => read_cluster_hive(&keys, root, &lines, export),
        None => keys.iter().for_each(|key| read_node_key(key, &lines, export)),
    }
}

fn record_from_key(key: &ExportedKey, lines: &LineIndex) -> ExportRecord {
    let mut record =
        ExportRecord { line: lines.line_at_offset(key.path.place.span().start), ..ExportRecord::default() };
    for exported in &key.values {
        let value = match &exported.data.value {
            ExportedData::Sz(text) | ExportedData::ExpandSz(text) => PropertyValue::Text(text.clone()),
            ExportedData::Dword(number) => PropertyValue::Text(number.to_string()),
            ExportedData::MultiSz(items) => {
                PropertyValue::List(items.iter().filter(|item| !item.is_empty()).cloned().collect())
            }
            ExportedData::Binary { .. } | ExportedData::Deleted => PropertyValue::Unreadable,
        };
        record.push_property(
            exported.name.as_ref().map_or("@", |name| &name.value),
            value,
            lines.line_at_offset(exported.data.place.span().start),
        );
    }
    record
}

fn read_cluster_hive(keys: &[&ExportedKey], root: &str, lines: &LineIndex, export: &mut ParsedExport) {
    export.format = r"HKLM\Cluster";
    export.omits_default_values = true;
    let mut roles: BTreeMap<String, String> = BTreeMap::new();
    for key in keys {
        let mut found = record_from_key(key, lines);
        let below = strip_prefix_ignore_case(&key.path.value, root).unwrap_or("\\?").to_lowercase();
        let (kind, found) = match below.split('\\').skip(1).collect::<Vec<_>>()[..] {
            [] => (ObjectKind::Cluster, found),
            ["quorum"] => {
                found
                    .properties
                    .iter_mut()
                    .filter(|property| property.normalized_name == "resource")
                    .for_each(|property| "quorumresource".clone_into(&mut property.normalized_name));
                (ObjectKind::Cluster, found)
            }
            [_] if found.properties.is_empty() => continue,
            ["groups", id] => {
                roles.extend(
                    found
                        .get("contains")
                        .and_then(PropertyValue::to_list)
                        .into_iter()
                        .flatten()
                        .map(|member| (member.to_lowercase(), id.to_owned())),
                );
                (ObjectKind::Group, found.with_text_property("Id", id))
            }
            [list @ ("nodes" | "resources" | "networks" | "networkinterfaces" | "faultdomains"), id] => {
                (ObjectKind::from_name(list).unwrap_or(ObjectKind::Other), found.with_text_property("Id", id))
            }
            ["resourcetypes", _] => {
                // The `Name` value is the display name; the type's real name is that of its key.
                found.properties.retain(|property| property.normalized_name != "name");
                (
                    ObjectKind::ResourceType,
                    found.with_text_property("Name", key.path.value.rsplit('\\').next().unwrap_or_default()),
                )
            }
            ["resources", id, "parameters"] => {
                for property in found.properties {
                    let mut parameter = ExportRecord::new(ObjectKind::Parameter, property.line)
                        .with_text_property("Object", id)
                        .with_text_property("Name", &property.name);
                    parameter.push_property("Value", property.value, property.line);
                    export.records.push(parameter);
                }
                continue;
            }
            ["resources", id, "regsync"] => {
                for property in found.properties {
                    let mut checkpoint = ExportRecord::new(ObjectKind::Checkpoint, property.line)
                        .with_text_property("Resource", id);
                    checkpoint.push_property("Name", property.value, property.line);
                    export.records.push(checkpoint);
                }
                continue;
            }
            _ => {
                export.push_skipped_item(found.line, "a registry key whose form is not known");
                continue;
            }
        };
        export.records.push(ExportRecord { kind: Some(kind), ..found });
    }
    for resource in export.records.iter_mut().filter(|record| record.kind == Some(ObjectKind::Resource)) {
        if let Some(role) = resource.get_text("id").and_then(|id| roles.get(id)) {
            resource.push_property("OwnerGroup", PropertyValue::Text(role.clone()), resource.line);
        }
    }
}

fn read_node_key(key: &ExportedKey, lines: &LineIndex, export: &mut ParsedExport) {
    export.format = "registry of a node";
    let found = record_from_key(key, lines);
    let path = relative_to_hklm(&key.path.value).unwrap_or("?");
    let is_of_service = strip_prefix_ignore_case(path, r"SYSTEM\CurrentControlSet\Services\")
        .and_then(|rest| rest.split_once('\\'))
        .is_some_and(|(_, below)| is_at_or_below(below, "Parameters"));
    let is_read = is_of_service || IMPORTED_NODE_KEYS.iter().any(|read| is_at_or_below(path, read));
    // A parent key is kept too: it proves that a key below it is missing rather than not exported.
    if !is_read && !IMPORTED_NODE_KEYS.iter().any(|read| is_at_or_below(read, path)) {
        return export.push_skipped_item(found.line, "a registry key that no rule reads");
    }
    let value = |line| ExportRecord::new(ObjectKind::RegistryValue, line).with_text_property("Key", path);
    export.records.push(value(found.line));
    for (property, exported) in found.properties.iter().zip(&key.values) {
        let is_number = matches!(exported.data.value, ExportedData::Dword(_));
        match &property.value {
            PropertyValue::Text(text)
                if is_read
                    && (is_number
                        || !is_of_service
                            && !SECRET_NAME_WORDS
                                .iter()
                                .any(|word| lowercase_alphanumerics(&property.name).contains(word))) =>
            {
                export.records.push(
                    value(property.line)
                        .with_text_property("Name", &property.name)
                        .with_text_property(if is_number { "Dword" } else { "Data" }, text),
                );
            }
            _ => export.push_skipped_item(
                property.line,
                format!("the registry value `{}`, which could be a secret", property.name),
            ),
        }
    }
}
