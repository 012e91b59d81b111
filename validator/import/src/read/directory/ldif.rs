//! Reads directory accounts from LDIF (RFC 2849), as `ldifde` and `ldapsearch` write it.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use callboard_check::words::names::{same_name, strip_prefix_ignore_case};

use crate::read::security;
use crate::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, normalize_property_name};

/// The LDAP attributes that can have several values.
const MULTI_VALUED_ATTRIBUTES: [&str; 4] =
    ["objectclass", "serviceprincipalname", "msdsallowedtodelegateto", "memberof"];

pub(in crate::read) fn is_ldif(start: &str) -> bool {
    start.lines().any(|line| strip_prefix_ignore_case(line, "dn:").is_some())
}

pub(in crate::read) fn read_ldif(text: &str, export: &mut ParsedExport) {
    export.format = "LDIF";
    let mut lines = unfold_lines(text);
    let is_directive = |line: &str, name, value| {
        strip_prefix_ignore_case(line, name).is_some_and(|rest| same_name(rest.trim(), value))
    };
    lines.retain(|(_, line)| {
        !(line.trim().is_empty()
            || line.starts_with('#')
            || is_directive(line, "changetype:", "add")
            || is_directive(line, "version:", "1"))
    });
    for entry in lines.chunk_by(|_, (_, next)| strip_prefix_ignore_case(next, "dn:").is_none()) {
        if entry.iter().any(|(_, line)| strip_prefix_ignore_case(line, "changetype:").is_some()) {
            export.push_skipped_item(entry[0].0, "a change to the directory, which may not have been made");
        } else {
            read_entry(entry, export);
        }
    }
}

/// Joins each line that begins with a space to the one above it, and numbers the lines.
fn unfold_lines(text: &str) -> Vec<(usize, String)> {
    let mut lines: Vec<(usize, String)> = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        match (line.strip_prefix(' '), lines.last_mut()) {
            (Some(rest), Some((_, above))) => above.push_str(rest),
            _ => lines.push((number, line.to_owned())),
        }
    }
    lines
}

fn read_entry(entry: &[(usize, String)], export: &mut ParsedExport) {
    let (mut record, mut lists) =
        (ExportRecord::new(ObjectKind::Account, entry[0].0), MULTI_VALUED_ATTRIBUTES.map(|_| Vec::new()));
    for (number, line) in entry {
        let Some((description, value)) = line.split_once(':') else {
            export.push_skipped_item(*number, "a line that is no attribute");
            continue;
        };
        // Options such as `;binary` follow the name of the attribute.
        let name = description.split(';').next().unwrap_or(description);
        let name = if same_name(name, "dn") { "distinguishedName" } else { name };
        let column = normalize_property_name(name);
        match (
            decode_attribute_value(&column, value),
            MULTI_VALUED_ATTRIBUTES.iter().position(|list| *list == column),
        ) {
            (PropertyValue::Text(item), Some(list)) => lists[list].push(item),
            (value, _) => record.push_property(name, value, *number),
        }
    }
    let lists = MULTI_VALUED_ATTRIBUTES.iter().zip(lists).filter(|(_, items)| !items.is_empty());
    export.records.push(lists.fold(record, |record, (name, items)| record.with_list_property(name, items)));
}

/// Decodes the text after the colon of an LDIF attribute. A second colon marks a value in Base64.
fn decode_attribute_value(column: &str, written: &str) -> PropertyValue {
    let Some(encoded) = written.strip_prefix(':') else {
        return PropertyValue::Text(written.trim().to_owned());
    };
    match STANDARD.decode(encoded.replace([' ', '\t'], "")) {
        Ok(bytes) if security::is_binary_attribute(column) => {
            security::decode_binary_attribute(column, &bytes)
        }
        bytes => bytes
            .ok()
            .and_then(|bytes| String::from_utf8(bytes).ok())
            .map_or(PropertyValue::Unreadable, PropertyValue::Text),
    }
}
