//! The JSON files of users and computers that SharpHound writes.

use crate::import::read::objects;
use crate::import::record::{Export, Kind, Lines, Record, Value};
use crate::syntax::tree::{Node, Tree};

pub(in crate::import::read) fn read_sharphound(tree: &Tree, lines: &Lines, export: &mut Export) {
    export.format = "SharpHound";
    let kind = tree
        .get("meta")
        .and_then(|meta| meta.get("type")?.text())
        .filter(|kind| ["users", "computers"].contains(kind));
    let Some(Tree { node: Node::Array(entries), .. }) =
        kind.and_then(|kind| tree.get("data").or_else(|| tree.get(kind)))
    else {
        return export.skip(1, "objects other than users and computers");
    };
    for entry in entries {
        let mut record = Record {
            kind: Some(Kind::Account),
            ..objects::record(entry.get("Properties").unwrap_or(entry), lines)
        };
        // SharpHound leaves out a delegation list without protocol transition, so an empty one says nothing.
        record
            .properties
            .retain(|one| one.column != "msdsallowedtodelegateto" || one.value != Value::List(Vec::new()));
        for (key, name) in [("ObjectIdentifier", "SID"), ("AllowedToAct", "AllowedToAct")] {
            if let Some(found) = entry.get(key) {
                record.put(name, objects::value(found), record.line);
            }
        }
        export.records.push(record.with("ObjectClass", kind.unwrap_or_default().trim_end_matches('s')));
    }
}
