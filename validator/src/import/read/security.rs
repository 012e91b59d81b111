//! SIDs and self-relative security descriptors, as bytes ([MS-DTYP] 2.4.2.2, 2.4.4.2, 2.4.5 and 2.4.6).

use crate::import::record::Value;

const WELL_KNOWN: [(&str, &str); 4] = [
    ("S-1-1-0", "Everyone"),
    ("S-1-5-11", "Authenticated Users"),
    ("S-1-5-32-544", r"BUILTIN\Administrators"),
    ("S-1-5-32-562", r"BUILTIN\Distributed COM Users"),
];

/// The name of a well-known SID; any other stays as it is.
pub(super) fn name(sid: &str) -> &str {
    WELL_KNOWN.iter().find(|(known, _)| *known == sid).map_or(sid, |(_, name)| name)
}

pub(super) fn is_everybody(sid: &str) -> bool {
    ["Everyone", "Authenticated Users"].contains(&name(sid))
}

/// Whether an attribute of an account is one of these.
pub(super) fn is_binary(column: &str) -> bool {
    ["sid", "msdsallowedtoactonbehalfofotheridentity"].contains(&column)
}

pub(super) fn attribute(column: &str, bytes: &[u8]) -> Value {
    match column {
        "sid" => sid(bytes).map_or(Value::Lost, Value::Text),
        _ if bytes.is_empty() => Value::List(Vec::new()),
        _ => allowed(bytes)
            .map_or(Value::Lost, |entries| Value::List(entries.into_iter().map(|(sid, _)| sid).collect())),
    }
}

fn number(bytes: &[u8], at: usize, length: usize) -> Option<u32> {
    Some(bytes.get(at..at + length)?.iter().rev().fold(0, |number, byte| number << 8 | u32::from(*byte)))
}

fn sid(bytes: &[u8]) -> Option<String> {
    let [1, count @ 0..=15, 0, 0, 0, 0, 0, authority, parts @ ..] = bytes else { return None };
    (0..usize::from(*count)).try_fold(format!("S-1-{authority}"), |sid, part| {
        Some(format!("{sid}-{}", number(parts, 4 * part, 4)?))
    })
}

/// The SIDs that a descriptor allows, each with its mask. `None` if it is damaged, has no list, or denies somebody.
pub(super) fn allowed(descriptor: &[u8]) -> Option<Vec<(String, u32)>> {
    const ACCESS_ALLOWED: u8 = 0;
    let list = descriptor.get(number(descriptor, 16, 4).filter(|offset| *offset > 0)? as usize..)?;
    let mut rest = list.get(8..)?;
    (0..number(list, 4, 2)?)
        .map(|_| {
            let (entry, further) = rest.split_at_checked(number(rest, 2, 2)? as usize)?;
            rest = further;
            (*entry.first()? == ACCESS_ALLOWED).then_some((sid(entry.get(8..)?)?, number(entry, 4, 4)?))
        })
        .collect()
}
