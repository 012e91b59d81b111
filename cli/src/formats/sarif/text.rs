//! Escapes messages and paths for SARIF.

use super::log::SarifMessage;
use crate::formats::strip_dot_slash;

/// Escapes a message. Braces would be placeholders (section 3.11.5 of SARIF 2.1.0), and `](` would start a
/// link (3.11.6).
pub(super) fn escape_message(text: &str) -> SarifMessage {
    SarifMessage { text: text.replace('{', "{{").replace('}', "}}").replace("](", "\\](") }
}

/// Converts a path to a URI reference. A relative path stays relative, and an absolute one gets the `file:`
/// scheme.
pub(super) fn path_to_uri(name: &str) -> String {
    let name = strip_dot_slash(name);
    let has_drive = name.get(1..3) == Some(":/") && name.starts_with(|c: char| c.is_ascii_alphabetic());
    match name {
        _ if has_drive => format!("file:///{}:{}", &name[..1], percent_encode(&name[2..])),
        _ if name.starts_with("//") => format!("file:{}", percent_encode(name)),
        _ if name.starts_with('/') => format!("file://{}", percent_encode(name)),
        _ => percent_encode(name),
    }
}

/// Percent-encodes all bytes except `/` and the unreserved characters of RFC 3986.
fn percent_encode(path: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~/".contains(&byte);
    path.bytes()
        .map(|byte| if plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn paths_become_references() {
        assert_eq!(path_to_uri("./a/b.toml"), "a/b.toml");
        assert_eq!(path_to_uri("../a b/ü%:#?.toml"), "../a%20b/%C3%BC%25%3A%23%3F.toml");
        assert_eq!(path_to_uri("/srv/x.reg"), "file:///srv/x.reg");
        assert_eq!(path_to_uri("C:/x y.reg"), "file:///C:/x%20y.reg");
        assert_eq!(path_to_uri("//server/share/x.reg"), "file://server/share/x.reg");
    }
}
