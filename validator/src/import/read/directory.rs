//! Accounts of the domain: LDIF, `setspn` and SharpHound.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::console::Line;
use super::{objects, security};
use crate::import::record::{Export, Kind, Lines, Record, Value, column};
use crate::syntax::tree::{Node, Tree};
use crate::words::names::after;

/// The attributes that have several values.
const LISTS: [&str; 4] = ["objectclass", "serviceprincipalname", "msdsallowedtodelegateto", "memberof"];

pub(super) fn is_ldif(start: &str) -> bool {
    start.lines().any(|line| after(line, "dn:").is_some())
}

/// RFC 2849.
pub(super) fn read_ldif(text: &str, export: &mut Export) {
    export.format = "LDIF";
    let mut unfolded: Vec<(usize, String)> = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        match (line.strip_prefix(' '), unfolded.last_mut()) {
            (Some(rest), Some((_, above))) => above.push_str(rest),
            _ => unfolded.push((number, line.to_owned())),
        }
    }
    unfolded.retain(|(_, line)| {
        !line.trim().is_empty()
            && !line.starts_with('#')
            && !["changetype: add", "version: 1"].contains(&line.trim())
    });
    for entry in unfolded.chunk_by(|_, (_, next)| after(next, "dn:").is_none()) {
        if entry.iter().any(|(_, line)| after(line, "changetype:").is_some()) {
            export.skip(entry[0].0, "a change to the directory, which may not have been made");
            continue;
        }
        let (mut record, mut lists) = (Record::new(Kind::Account, entry[0].0), LISTS.map(|_| Vec::new()));
        for (number, line) in entry {
            let Some((name, value)) = line.split_once(':') else {
                export.skip(*number, "a line that is no attribute");
                continue;
            };
            let name = if name.eq_ignore_ascii_case("dn") { "distinguishedName" } else { name };
            match (attribute(&column(name), value), LISTS.iter().position(|list| *list == column(name))) {
                (Value::Text(item), Some(list)) => lists[list].push(item),
                (value, _) => record.put(name, value, *number),
            }
        }
        export.records.push(
            LISTS
                .iter()
                .zip(lists)
                .filter(|(_, items)| !items.is_empty())
                .fold(record, |record, (name, items)| record.with_list(name, items)),
        );
    }
}

fn attribute(column: &str, written: &str) -> Value {
    let Some(encoded) = written.strip_prefix(':') else { return Value::Text(written.trim().to_owned()) };
    match STANDARD.decode(encoded.replace([' ', '\t'], "")) {
        Ok(bytes) if security::is_binary(column) => security::attribute(column, &bytes),
        bytes => bytes.ok().and_then(|bytes| String::from_utf8(bytes).ok()).map_or(Value::Lost, Value::Text),
    }
}

/// One account of `setspn -L` or `-Q`, or one duplicate of `-X`. Gives the number of its lines.
pub(super) fn read_setspn(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let first = lines[0].text.trim();
    let below = |fits: fn(&str) -> bool| -> Vec<String> {
        lines[1..]
            .iter()
            .map(|line| line.text.trim())
            .take_while(|text| fits(text))
            .map(str::to_owned)
            .collect()
    };
    let count = if let Some(spn) = first.strip_suffix(" is registered on these accounts:") {
        let accounts = below(|text| text.starts_with("CN="));
        export.reports.push((
            lines[0].number,
            format!(
                "the SPN `{spn}` is registered on {} accounts, so Kerberos fails for it: {}",
                accounts.len(),
                accounts.join("; ")
            ),
        ));
        accounts.len()
    } else if first.starts_with("CN=") || first.ends_with(':') {
        let account = first[first.find("CN=")?..].trim_end_matches([':', '"', ' ']);
        let spns = below(|text| text.contains('/') && !text.contains("CN=") && !text.ends_with(':'));
        let count = spns.len();
        if count == 0 && !first.ends_with(':') {
            return None;
        }
        export.records.push(
            Record::new(Kind::Account, lines[0].number)
                .with("DistinguishedName", account)
                .with_list("ServicePrincipalName", spns),
        );
        count
    } else {
        return ["Checking domain ", "Processing entry ", "Existing SPN found"]
            .iter()
            .any(|start| first.starts_with(start))
            .then_some(1);
    };
    export.format = "setspn";
    Some(1 + count)
}

pub(super) fn read_sharphound(tree: &Tree, lines: &Lines, export: &mut Export) {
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
        // It leaves out a delegation list without protocol transition, so an empty one says nothing.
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
