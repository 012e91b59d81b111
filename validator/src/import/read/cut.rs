//! Detects values that are incomplete because a console, or the end of a file, has cut them.

use super::known::KnownNames;
use super::wrap::is_balanced;
use crate::import::record::{Export, Kind, Property, Record, Value};

const CUT_OFF: &str =
    "the file ends in the middle of a listing, so the estate may lack the rest; copy it again";

/// Marks names and expressions as lost if they open a bracket and don't close it.
pub(super) fn drop_unbalanced(record: &mut Record) {
    for property in &mut record.properties {
        let is_name =
            ["name", "ownergroup", "resource", "object", "dependencyexpression"].contains(&&*property.column);
        if is_name && matches!(&property.value, Value::Text(text) if !is_balanced(text)) {
            property.value = Value::Lost;
        }
    }
}

/// Checks the last record of a file. `unterminated` is the number of the last line, if that has no line end.
pub(super) fn check_end(
    export: &mut Export,
    unterminated: Option<usize>,
    last_line: usize,
    known: &KnownNames,
) {
    let [earlier @ .., last] = &mut export.records[..] else { return };
    // In a list, the properties that are missing may be those that show the kind.
    if let Some(previous) = earlier.last().filter(|previous| is_start_of(last, previous))
        && last.properties.last().is_some_and(|one| one.line + 1 >= last_line)
        // `Get-ADUser` omits the attributes that are not set.
        && let Some(kind) = previous.recognized().filter(|kind| *kind != Kind::Account)
    {
        last.kind = Some(kind);
        export.cut_off = Some((last.line, kind));
    }
    let Some(kind) = last.recognized() else { return };
    // An empty cell at the very end may be a missing one, and must not mean "no witness" or "no dependency".
    let trailing = last.properties.iter_mut().rev().take_while(|one| one.value == Value::Text(String::new()));
    for property in trailing.filter(|one| Some(one.line) == unterminated) {
        if ["quorumresource", "dependencyexpression", "ownernodes"].contains(&&*property.column) {
            property.value = Value::Lost;
        }
    }
    let is_filled = |one: &&mut Property| one.value != Value::Text(String::new());
    if let Some(property) = last.properties.iter_mut().rfind(is_filled)
        && Some(property.line) == unterminated
        && is_shortened(kind, property, known)
    {
        property.value = Value::Lost;
        export.cut_off = Some((property.line, kind));
    }
    export.reports.extend(export.cut_off.map(|(line, _)| (line, CUT_OFF.to_owned())));
}

/// Whether a record has the first properties of another, but not all.
fn is_start_of(record: &Record, whole: &Record) -> bool {
    record.kind.is_none()
        && record.properties.len() < whole.properties.len()
        && record.listing == whole.listing
        && record.properties.iter().zip(&whole.properties).all(|(one, other)| one.name == other.name)
}

/// Whether a value is only the start of what its property needs. A complete value is never refused for lack of a line end.
fn is_shortened(kind: Kind, property: &Property, known: &KnownNames) -> bool {
    let text = match &property.value {
        Value::Text(text) => text,
        Value::List(items) if !items.is_empty() => &items[items.len() - 1],
        Value::List(_) | Value::Lost => return false,
    };
    let refers_to = match property.column.as_str() {
        "ownernode" | "ownernodes" | "node" => Kind::Node,
        "ownergroup" => Kind::Group,
        "resourcetype" => Kind::ResourceType,
        "quorumresource" => Kind::Resource,
        "network" => Kind::Network,
        "dependencyexpression" => return !text.ends_with([')', ']']),
        "name" if kind == Kind::Checkpoint => return !text.trim_end_matches('\\').contains('\\'),
        _ => return false,
    };
    !known.contains(refers_to, text) && known.has_prefix(refers_to, text)
}
