//! Detects values that are incomplete because a console, or the end of a file, has cut them.

use super::known::KnownNames;
use super::wrap::has_balanced_brackets;
use crate::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, RecordProperty};

const TRUNCATED_FILE_MESSAGE: &str =
    "the file ends in the middle of a listing, so the estate may lack the rest; copy it again";

/// Marks the names and dependency expressions of a record as truncated if they open a bracket and don't close
/// it.
pub(super) fn mark_unclosed_brackets_unreadable(record: &mut ExportRecord) {
    for property in &mut record.properties {
        let is_name = ["name", "ownergroup", "resource", "object", "dependencyexpression"]
            .contains(&&*property.normalized_name);
        if is_name && matches!(&property.value, PropertyValue::Text(text) if !has_balanced_brackets(text)) {
            property.value = PropertyValue::Unreadable;
        }
    }
}

/// Checks whether a file ends in the middle of its last record, and marks the incomplete value as unreadable.
/// `unterminated` is the number of the last line, if that has no line end.
pub(super) fn check_truncated_end(
    export: &mut ParsedExport,
    unterminated: Option<usize>,
    last_line: usize,
    known: &KnownNames,
) {
    let [earlier @ .., last] = &mut export.records[..] else { return };
    // In a list, the properties that are missing may be those that show the kind.
    if let Some(previous) = earlier.last().filter(|previous| looks_like_truncated_record(last, previous))
        && last.properties.last().is_some_and(|field| field.line + 1 >= last_line)
        // `Get-ADUser` omits the attributes that are not set.
        && let Some(kind) = previous.infer_kind().filter(|kind| *kind != ObjectKind::Account)
    {
        last.kind = Some(kind);
        export.truncated_listing = Some((last.line, kind));
    }
    let Some(kind) = last.infer_kind() else { return };
    // An empty cell at the very end may be a missing one, and must not mean "no witness" or "no dependency".
    let trailing = last
        .properties
        .iter_mut()
        .rev()
        .take_while(|field| field.value == PropertyValue::Text(String::new()));
    for property in trailing.filter(|field| Some(field.line) == unterminated) {
        if ["quorumresource", "dependencyexpression", "ownernodes"].contains(&&*property.normalized_name) {
            property.value = PropertyValue::Unreadable;
        }
    }
    let is_filled = |field: &&mut RecordProperty| field.value != PropertyValue::Text(String::new());
    if let Some(property) = last.properties.iter_mut().rfind(is_filled)
        && Some(property.line) == unterminated
        && is_truncated_value(kind, property, known)
    {
        property.value = PropertyValue::Unreadable;
        export.truncated_listing = Some((property.line, kind));
    }
    export
        .findings
        .extend(export.truncated_listing.map(|(line, _)| (line, TRUNCATED_FILE_MESSAGE.to_owned())));
}

/// Whether `record` has the first properties of the record `whole` but not all of them, as when a file is cut
/// off.
fn looks_like_truncated_record(record: &ExportRecord, whole: &ExportRecord) -> bool {
    record.kind.is_none()
        && record.properties.len() < whole.properties.len()
        && record.listing_start_line == whole.listing_start_line
        && record
            .properties
            .iter()
            .zip(&whole.properties)
            .all(|(property, other)| property.name == other.name)
}

/// Whether the value at the end of a file is visibly incomplete, such as the first half of a known node name.
fn is_truncated_value(kind: ObjectKind, property: &RecordProperty, known: &KnownNames) -> bool {
    let text = match &property.value {
        PropertyValue::Text(text) => text,
        PropertyValue::List(items) if !items.is_empty() => &items[items.len() - 1],
        PropertyValue::List(_) | PropertyValue::Unreadable => return false,
    };
    let refers_to = match property.normalized_name.as_str() {
        "ownernode" | "ownernodes" | "node" => ObjectKind::Node,
        "ownergroup" => ObjectKind::Group,
        "resourcetype" => ObjectKind::ResourceType,
        "quorumresource" => ObjectKind::Resource,
        "network" => ObjectKind::Network,
        "dependencyexpression" => return !text.ends_with([')', ']']),
        "name" if kind == ObjectKind::Checkpoint => return !text.trim_end_matches('\\').contains('\\'),
        _ => return false,
    };
    !known.contains(refers_to, text) && known.has_name_with_prefix(refers_to, text)
}
