//! How SARIF writes messages and paths.

use super::log::Text;
use crate::formats::tidy;

/// Braces would be placeholders (section 3.11.5 of SARIF 2.1.0), and `](` would make a link (3.11.6).
pub(super) fn message(text: &str) -> Text {
    Text { text: text.replace('{', "{{").replace('}', "}}").replace("](", "\\](") }
}

/// A path as a reference: relative, as the code that is scanned knows it; `file:` for a full path.
pub(super) fn uri(name: &str) -> String {
    let name = tidy(name);
    let has_drive = name.get(1..3) == Some(":/") && name.starts_with(|c: char| c.is_ascii_alphabetic());
    match name {
        _ if has_drive => format!("file:///{}:{}", &name[..1], encoded(&name[2..])),
        _ if name.starts_with("//") => format!("file:{}", encoded(name)),
        _ if name.starts_with('/') => format!("file://{}", encoded(name)),
        _ => encoded(name),
    }
}

/// Everything but what RFC 3986 leaves unreserved.
fn encoded(path: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~/".contains(&byte);
    path.bytes()
        .map(|byte| if plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_become_references() {
        assert_eq!(uri("./a/b.toml"), "a/b.toml");
        assert_eq!(uri("../a b/ü%:#?.toml"), "../a%20b/%C3%BC%25%3A%23%3F.toml");
        assert_eq!(uri("/srv/x.reg"), "file:///srv/x.reg");
        assert_eq!(uri("C:/x y.reg"), "file:///C:/x%20y.reg");
        assert_eq!(uri("//server/share/x.reg"), "file://server/share/x.reg");
    }
}
