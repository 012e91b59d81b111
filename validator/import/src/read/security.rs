//! Parses binary SIDs and self-relative security descriptors (MS-DTYP 2.4.2.2, 2.4.4.2, 2.4.5 and 2.4.6).

use crate::record::PropertyValue;

const WELL_KNOWN_SIDS: [(&str, &str); 4] = [
    ("S-1-1-0", "Everyone"),
    ("S-1-5-11", "Authenticated Users"),
    ("S-1-5-32-544", r"BUILTIN\Administrators"),
    ("S-1-5-32-562", r"BUILTIN\Distributed COM Users"),
];

/// Returns the account name of a well-known SID. Any other SID is returned unchanged.
pub(super) fn sid_display_name(sid: &str) -> &str {
    WELL_KNOWN_SIDS.iter().find(|(known, _)| *known == sid).map_or(sid, |(_, name)| name)
}

pub(super) fn is_all_users_sid(sid: &str) -> bool {
    ["Everyone", "Authenticated Users"].contains(&sid_display_name(sid))
}

/// Whether an account attribute holds a binary SID or security descriptor.
pub(super) fn is_binary_attribute(column: &str) -> bool {
    ["sid", "msdsallowedtoactonbehalfofotheridentity"].contains(&column)
}

pub(super) fn decode_binary_attribute(column: &str, bytes: &[u8]) -> PropertyValue {
    match column {
        "sid" => parse_sid(bytes).map_or(PropertyValue::Unreadable, PropertyValue::Text),
        _ if bytes.is_empty() => PropertyValue::List(Vec::new()),
        _ => parse_allowed_sids(bytes).map_or(PropertyValue::Unreadable, |entries| {
            PropertyValue::List(entries.into_iter().map(|(sid, _)| sid).collect())
        }),
    }
}

fn read_little_endian(bytes: &[u8], at: usize, length: usize) -> Option<u32> {
    Some(bytes.get(at..at + length)?.iter().rev().fold(0, |number, byte| number << 8 | u32::from(*byte)))
}

fn parse_sid(bytes: &[u8]) -> Option<String> {
    let [1, count @ 0..=15, 0, 0, 0, 0, 0, authority, parts @ ..] = bytes else { return None };
    (0..usize::from(*count)).try_fold(format!("S-1-{authority}"), |sid, part| {
        Some(format!("{sid}-{}", read_little_endian(parts, 4 * part, 4)?))
    })
}

/// Returns the SIDs that a security descriptor grants access to, each with its access mask. `None` if the
/// descriptor is damaged, has no DACL, or denies somebody.
pub(super) fn parse_allowed_sids(descriptor: &[u8]) -> Option<Vec<(String, u32)>> {
    const ACCESS_ALLOWED: u8 = 0;
    let list =
        descriptor.get(read_little_endian(descriptor, 16, 4).filter(|offset| *offset > 0)? as usize..)?;
    let mut rest = list.get(8..)?;
    (0..read_little_endian(list, 4, 2)?)
        .map(|_| {
            let (entry, further) = rest.split_at_checked(read_little_endian(rest, 2, 2)? as usize)?;
            rest = further;
            (*entry.first()? == ACCESS_ALLOWED)
                .then_some((parse_sid(entry.get(8..)?)?, read_little_endian(entry, 4, 4)?))
        })
        .collect()
}
