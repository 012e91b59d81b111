//! LDIF (RFC 2849), as `ldifde` and `ldapsearch` write it.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use crate::import::read::security;
use crate::import::record::{Export, Kind, Record, Value, column};
use crate::words::names::{after, same_name};

/// The attributes that can have several values.
const LISTS: [&str; 4] = ["objectclass", "serviceprincipalname", "msdsallowedtodelegateto", "memberof"];

pub(in crate::import::read) fn is_ldif(start: &str) -> bool {
    start.lines().any(|line| after(line, "dn:").is_some())
}

pub(in crate::import::read) fn read_ldif(text: &str, export: &mut Export) {
    export.format = "LDIF";
    let mut lines = unfold(text);
    let says = |line: &str, name, value| after(line, name).is_some_and(|rest| same_name(rest.trim(), value));
    lines.retain(|(_, line)| {
        !(line.trim().is_empty()
            || line.starts_with('#')
            || says(line, "changetype:", "add")
            || says(line, "version:", "1"))
    });
    for entry in lines.chunk_by(|_, (_, next)| after(next, "dn:").is_none()) {
        if entry.iter().any(|(_, line)| after(line, "changetype:").is_some()) {
            export.skip(entry[0].0, "a change to the directory, which may not have been made");
        } else {
            read_entry(entry, export);
        }
    }
}

/// Joins each line that begins with a space to the one above it, and numbers the lines.
fn unfold(text: &str) -> Vec<(usize, String)> {
    let mut lines: Vec<(usize, String)> = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        match (line.strip_prefix(' '), lines.last_mut()) {
            (Some(rest), Some((_, above))) => above.push_str(rest),
            _ => lines.push((number, line.to_owned())),
        }
    }
    lines
}

fn read_entry(entry: &[(usize, String)], export: &mut Export) {
    let (mut record, mut lists) = (Record::new(Kind::Account, entry[0].0), LISTS.map(|_| Vec::new()));
    for (number, line) in entry {
        let Some((description, value)) = line.split_once(':') else {
            export.skip(*number, "a line that is no attribute");
            continue;
        };
        // Options such as `;binary` follow the name of the attribute.
        let name = description.split(';').next().unwrap_or(description);
        let name = if same_name(name, "dn") { "distinguishedName" } else { name };
        let column = column(name);
        match (decode(&column, value), LISTS.iter().position(|list| *list == column)) {
            (Value::Text(item), Some(list)) => lists[list].push(item),
            (value, _) => record.put(name, value, *number),
        }
    }
    let lists = LISTS.iter().zip(lists).filter(|(_, items)| !items.is_empty());
    export.records.push(lists.fold(record, |record, (name, items)| record.with_list(name, items)));
}

/// A second colon marks a value in Base64.
fn decode(column: &str, written: &str) -> Value {
    let Some(encoded) = written.strip_prefix(':') else { return Value::Text(written.trim().to_owned()) };
    match STANDARD.decode(encoded.replace([' ', '\t'], "")) {
        Ok(bytes) if security::is_binary(column) => security::attribute(column, &bytes),
        bytes => bytes.ok().and_then(|bytes| String::from_utf8(bytes).ok()).map_or(Value::Lost, Value::Text),
    }
}
