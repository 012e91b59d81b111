//! Reads the output of `reg export`, either for `HKLM\Cluster` or for a node's own keys.

use std::collections::BTreeMap;

use callboard_sim::model::registry::is_at_or_below;

use crate::artefact::registry_export::{self, ExportedData, ExportedKey};
use crate::artefact::registry_values::relative_to_hklm;
use crate::import::record::{Export, Kind, Lines, Record, Value, plain};
use crate::source::SourceId;
use crate::words::names::after;

/// The registry keys of a node that the rules and the simulation use.
const KEYS_OF_A_NODE: [&str; 4] = [
    r"SOFTWARE\Microsoft\Microsoft SQL Server",
    r"SOFTWARE\WOW6432Node\Microsoft\Microsoft SQL Server",
    r"SOFTWARE\Microsoft\MSDTS",
    r"SOFTWARE\Microsoft\SQL Server Cryptographic Provider",
];
/// Values whose names contain one of these words are never copied.
const SECRETS: [&str; 8] =
    ["password", "pwd", "secret", "token", "key", "credential", "connection", "productid"];

pub(super) fn read(source: SourceId, text: &str, export: &mut Export) {
    let (lines, (file, problems)) = (Lines::of(text), registry_export::read(source, text));
    problems.iter().for_each(|problem| {
        export.skip(lines.at(problem.place.span().start), "a line that `reg export` does not write");
    });
    let keys: Vec<&ExportedKey> = file.keys.iter().filter(|key| !key.deleted).collect();
    // The root is found by its `ClusterName` value, because a hive loaded by hand has another key name.
    let is_root = |key: &&&ExportedKey| {
        key.path.value.matches('\\').count() == 1 && record(key, &lines).get("cluster").is_some()
    };
    let whole = keys.iter().find(is_root).map(|key| key.path.value.as_str());
    let part = Some(r"HKEY_LOCAL_MACHINE\Cluster")
        .filter(|root| keys.iter().any(|key| is_at_or_below(&key.path.value, root)));
    match whole.or(part) {
        Some(root) => of_cluster(&keys, root, &lines, export),
        None => keys.iter().for_each(|key| of_node(key, &lines, export)),
    }
}

fn record(key: &ExportedKey, lines: &Lines) -> Record {
    let mut record = Record { line: lines.at(key.path.place.span().start), ..Record::default() };
    for one in &key.values {
        let value = match &one.data.value {
            ExportedData::Sz(text) | ExportedData::ExpandSz(text) => Value::Text(text.clone()),
            ExportedData::Dword(number) => Value::Text(number.to_string()),
            ExportedData::MultiSz(items) => {
                Value::List(items.iter().filter(|item| !item.is_empty()).cloned().collect())
            }
            ExportedData::Binary { .. } | ExportedData::Deleted => Value::Lost,
        };
        record.put(
            one.name.as_ref().map_or("@", |name| &name.value),
            value,
            lines.at(one.data.place.span().start),
        );
    }
    record
}

fn of_cluster(keys: &[&ExportedKey], root: &str, lines: &Lines, export: &mut Export) {
    export.format = r"HKLM\Cluster";
    export.omits_defaults = true;
    let mut roles: BTreeMap<String, String> = BTreeMap::new();
    for key in keys {
        let mut found = record(key, lines);
        let below = after(&key.path.value, root).unwrap_or("\\?").to_lowercase();
        let (kind, found) = match below.split('\\').skip(1).collect::<Vec<_>>()[..] {
            [] => (Kind::Cluster, found),
            ["quorum"] => {
                found
                    .properties
                    .iter_mut()
                    .filter(|one| one.column == "resource")
                    .for_each(|one| "quorumresource".clone_into(&mut one.column));
                (Kind::Cluster, found)
            }
            [_] if found.properties.is_empty() => continue,
            ["groups", id] => {
                roles.extend(
                    found
                        .get("contains")
                        .and_then(Value::items)
                        .into_iter()
                        .flatten()
                        .map(|member| (member.to_lowercase(), id.to_owned())),
                );
                (Kind::Group, found.with("Id", id))
            }
            [list @ ("nodes" | "resources" | "networks" | "networkinterfaces" | "faultdomains"), id] => {
                (Kind::named(list).unwrap_or(Kind::Other), found.with("Id", id))
            }
            ["resourcetypes", _] => {
                // The `Name` value is the display name; the type's real name is that of its key.
                found.properties.retain(|one| one.column != "name");
                (
                    Kind::ResourceType,
                    found.with("Name", key.path.value.rsplit('\\').next().unwrap_or_default()),
                )
            }
            ["resources", id, "parameters"] => {
                for one in found.properties {
                    let mut parameter =
                        Record::new(Kind::Parameter, one.line).with("Object", id).with("Name", &one.name);
                    parameter.put("Value", one.value, one.line);
                    export.records.push(parameter);
                }
                continue;
            }
            ["resources", id, "regsync"] => {
                for one in found.properties {
                    let mut checkpoint = Record::new(Kind::Checkpoint, one.line).with("Resource", id);
                    checkpoint.put("Name", one.value, one.line);
                    export.records.push(checkpoint);
                }
                continue;
            }
            _ => {
                export.skip(found.line, "a registry key whose form is not known");
                continue;
            }
        };
        export.records.push(Record { kind: Some(kind), ..found });
    }
    for resource in export.records.iter_mut().filter(|record| record.kind == Some(Kind::Resource)) {
        if let Some(role) = resource.text("id").and_then(|id| roles.get(id)) {
            resource.put("OwnerGroup", Value::Text(role.clone()), resource.line);
        }
    }
}

fn of_node(key: &ExportedKey, lines: &Lines, export: &mut Export) {
    export.format = "registry of a node";
    let found = record(key, lines);
    let path = relative_to_hklm(&key.path.value).unwrap_or("?");
    let is_of_service = after(path, r"SYSTEM\CurrentControlSet\Services\")
        .and_then(|rest| rest.split_once('\\'))
        .is_some_and(|(_, below)| is_at_or_below(below, "Parameters"));
    let is_read = is_of_service || KEYS_OF_A_NODE.iter().any(|read| is_at_or_below(path, read));
    // A parent key is kept too: it proves that a key below it is missing rather than not exported.
    if !is_read && !KEYS_OF_A_NODE.iter().any(|read| is_at_or_below(read, path)) {
        return export.skip(found.line, "a registry key that no rule reads");
    }
    let value = |line| Record::new(Kind::RegistryValue, line).with("Key", path);
    export.records.push(value(found.line));
    for (one, exported) in found.properties.iter().zip(&key.values) {
        let is_number = matches!(exported.data.value, ExportedData::Dword(_));
        match &one.value {
            Value::Text(text)
                if is_read
                    && (is_number
                        || !is_of_service && !SECRETS.iter().any(|word| plain(&one.name).contains(word))) =>
            {
                export.records.push(
                    value(one.line)
                        .with("Name", &one.name)
                        .with(if is_number { "Dword" } else { "Data" }, text),
                );
            }
            _ => export.skip(one.line, format!("the registry value `{}`, which could be a secret", one.name)),
        }
    }
}
