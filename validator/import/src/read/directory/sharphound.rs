//! Reads the JSON files of users and computers that SharpHound, the collector of BloodHound, writes.

use callboard_check::syntax::tree::{Node, Tree};

use crate::read::objects;
use crate::record::{ExportRecord, LineIndex, ObjectKind, ParsedExport, PropertyValue};

pub(in crate::read) fn read_sharphound(tree: &Tree, lines: &LineIndex, export: &mut ParsedExport) {
    export.format = "SharpHound";
    let kind = tree
        .get("meta")
        .and_then(|meta| meta.get("type")?.text())
        .filter(|kind| ["users", "computers"].contains(kind));
    let Some(Tree { node: Node::Array(entries), .. }) =
        kind.and_then(|kind| tree.get("data").or_else(|| tree.get(kind)))
    else {
        return export.push_skipped_item(1, "objects other than users and computers");
    };
    for entry in entries {
        let mut record = ExportRecord {
            kind: Some(ObjectKind::Account),
            ..objects::record_from_object(entry.get("Properties").unwrap_or(entry), lines)
        };
        // SharpHound leaves out a delegation list without protocol transition, so an empty one says nothing.
        record.properties.retain(|property| {
            property.normalized_name != "msdsallowedtodelegateto"
                || property.value != PropertyValue::List(Vec::new())
        });
        for (key, name) in [("ObjectIdentifier", "SID"), ("AllowedToAct", "AllowedToAct")] {
            if let Some(found) = entry.get(key) {
                record.push_property(name, objects::convert_property_value(found), record.line);
            }
        }
        export
            .records
            .push(record.with_text_property("ObjectClass", kind.unwrap_or_default().trim_end_matches('s')));
    }
}
