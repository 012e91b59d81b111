//! Parses LDAP distinguished names (RFC 4514), such as `CN=Lee\, Kim,OU=Staff,DC=corp,DC=example`.

use callboard_check::words::names::same_name;

/// Returns the value of the first component of a distinguished name, if that is a `CN`.
pub(crate) fn common_name(name: &str) -> Option<String> {
    split_components(name).next().filter(|(kind, _)| same_name(kind, "CN")).map(|(_, value)| value)
}

/// Returns the DNS domain formed by the `DC` components of a distinguished name.
pub(crate) fn dns_domain(name: &str) -> Option<String> {
    let labels = split_components(name).filter(|(kind, _)| same_name(kind, "DC"));
    Some(labels.map(|(_, label)| label).collect::<Vec<_>>().join(".")).filter(|domain| !domain.is_empty())
}

/// Whether a distinguished name lies directly in the container or organizational unit of this name.
pub(super) fn is_in_container(name: &str, container: &str) -> bool {
    split_components(name).nth(1).is_some_and(|(_, parent)| same_name(&parent, container))
}

/// Splits a distinguished name at its unescaped commas, into attribute types and unescaped values.
fn split_components(name: &str) -> impl Iterator<Item = (&str, String)> {
    let mut is_escaped = false;
    let is_separator = move |c: char| {
        let separates = c == ',' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        separates
    };
    name.split(is_separator)
        .filter_map(|component| component.split_once('='))
        .map(|(kind, value)| (kind.trim(), unescape(value.trim())))
}

/// Decodes the escapes in a distinguished name: a backslash before a special character, or before two
/// hexadecimal digits that give a byte of UTF-8.
fn unescape(value: &str) -> String {
    let (mut bytes, mut rest) = (Vec::new(), value.as_bytes());
    let digit = |byte: &u8| char::from(*byte).to_digit(16).map(|digit| digit as u8);
    while let [first, tail @ ..] = rest {
        let coded = || Some(digit(tail.first()?)? << 4 | digit(tail.get(1)?)?);
        let (byte, length) = match (first, coded(), tail.first()) {
            (b'\\', Some(byte), _) => (byte, 3),
            (b'\\', None, Some(escaped)) => (*escaped, 2),
            _ => (*first, 1),
        };
        bytes.push(byte);
        rest = &rest[length..];
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn escapes_are_undone() {
        for (written, name) in [
            (r"CN=Lee\, Kim,DC=a", "Lee, Kim"),
            (r"cn=Lee\2C Kim, DC=a", "Lee, Kim"),
            (r"CN=J\C3\BCrgen,DC=a", "Jürgen"),
            (r"CN=back\\,DC=a", r"back\"),
            (r"CN=end\", r"end\"),
        ] {
            assert_eq!(common_name(written).as_deref(), Some(name));
        }
        assert_eq!(common_name("OU=Staff,DC=a"), None);
        assert_eq!(dns_domain("CN=x,DC=corp,dc=example").as_deref(), Some("corp.example"));
    }
}
