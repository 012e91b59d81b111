//! Splits paths, accounts and server names into parts, so that `N1` is redacted alike in `\\N1\share`,
//! `HOST/n1.example` and `N1$`.

use std::net::IpAddr;

use callboard_check::words::names;
use callboard_sim::delegation::spn::ALIASES_OF_HOST;

use super::windows_names;

/// The punctuation of paths, accounts, server names and lists. Any other character is part of a name.
pub(super) const NAME_SEPARATORS: [char; 17] =
    ['\\', '/', '.', ',', ';', ':', '@', '$', '%', '=', '(', ')', '[', ']', '"', '\r', '\n'];

/// The kind of name that a text holds, which decides how it is split and what its pseudonyms are called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NameKind {
    Node,
    Host,
    Domain,
    Site,
    SqlInstance,
    Package,
    ResourceType,
    Account,
    /// A host name that may come with a protocol, an SPN service class, an instance or a port.
    Endpoint,
    Path,
    Other,
}

/// A part of a text, classified by whether it must be replaced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TextPart<'a> {
    /// Punctuation or a standard Windows name, which is kept.
    PunctuationOrStandardName(&'a str),
    /// A user-chosen name, and the prefix for its pseudonym, such as `node` in `node-1`.
    UserChosenName(&'a str, &'static str),
    IpAddress(&'a str, IpAddr),
}

/// Splits a text into parts to keep and parts to replace.
pub(super) fn split_into_parts(text: &str, kind: NameKind) -> Vec<TextPart<'_>> {
    let mut pieces = Vec::new();
    let mut at = 0;
    while let Some(first) = text[at..].chars().next() {
        let (before, rest) = text.split_at(at);
        let piece = if let Some(address) = parse_leading_ip_address(rest) {
            address
        } else if NAME_SEPARATORS.contains(&first) || first.is_whitespace() {
            TextPart::PunctuationOrStandardName(&rest[..first.len_utf8()])
        } else {
            let name = rest[..rest.find(NAME_SEPARATORS).unwrap_or(rest.len())].trim_end();
            let after = &rest[name.len()..];
            let is_prefix_length =
                matches!(pieces[..], [.., TextPart::IpAddress(..), TextPart::PunctuationOrStandardName("/")])
                    && name.parse::<u8>().is_ok();
            if is_prefix_length
                || windows_names::is_standard_name_part(name)
                || kind.is_standard_in_context(before, name, after)
            {
                TextPart::PunctuationOrStandardName(name)
            } else {
                TextPart::UserChosenName(name, kind.pseudonym_prefix(before, after))
            }
        };
        let (TextPart::PunctuationOrStandardName(taken)
        | TextPart::UserChosenName(taken, _)
        | TextPart::IpAddress(taken, _)) = piece;
        at += taken.len();
        pieces.push(piece);
    }
    pieces
}

/// Whether a text consists only of standard Windows names and punctuation.
pub(super) fn is_standard_name(text: &str, kind: NameKind) -> bool {
    text.contains(char::is_alphanumeric)
        && split_into_parts(text, kind)
            .iter()
            .all(|piece| matches!(piece, TextPart::PunctuationOrStandardName(_)))
}

/// Parses an IP address at the start of a text. Masks and loopback addresses identify nobody, so they are
/// kept.
fn parse_leading_ip_address(text: &str) -> Option<TextPart<'_>> {
    const MAX_IP_ADDRESS_LEN: usize = 45;
    let is_part = |byte: &u8| byte.is_ascii_hexdigit() || b".:".contains(byte);
    let run = &text[..text.bytes().take(MAX_IP_ADDRESS_LEN).take_while(is_part).count()];
    let without_port = run.split(':').next()?;
    let (written, address) =
        [run, without_port].into_iter().find_map(|one| Some((one, one.parse::<IpAddr>().ok()?)))?;
    if text[written.len()..].starts_with(|c: char| !c.is_whitespace() && !NAME_SEPARATORS.contains(&c)) {
        return None;
    }
    let is_anonymous = address.is_loopback() || address.is_unspecified() || written.starts_with("255.");
    Some(if is_anonymous {
        TextPart::PunctuationOrStandardName(written)
    } else {
        TextPart::IpAddress(written, address)
    })
}

/// Returns true for `MSOLAPSvc.` and `MSOLAPDisco.`, the SPN service classes that a version number follows.
fn is_versioned_spn_class(start: &str) -> bool {
    ["MSOLAPSvc.", "MSOLAPDisco."].iter().any(|class| class.eq_ignore_ascii_case(start))
}

impl NameKind {
    /// Whether a word is a standard Windows name in this context. Context matters, because a computer may be
    /// called `WWW` or `S`.
    fn is_standard_in_context(self, before: &str, name: &str, after: &str) -> bool {
        let is_among = |words: &[&str]| words.iter().any(|word| word.eq_ignore_ascii_case(name));
        match (self, after.chars().next()) {
            (NameKind::Path, Some(':' | '$')) => {
                matches!(name.as_bytes(), [drive] if drive.is_ascii_alphabetic())
            }
            // The folder and registry key of an instance have the form `MSSQL15.SALES`.
            (NameKind::Path, Some('.')) if before != r"\\" => names::strip_prefix_ignore_case(name, "MSSQL")
                .is_some_and(|release| release.parse::<u8>().is_ok()),
            (NameKind::Endpoint, Some('/')) if name == "3" => is_versioned_spn_class(before),
            (NameKind::Endpoint, Some('/')) => {
                before.is_empty() && (is_among(&["HOST", "ldap"]) || is_among(&ALIASES_OF_HOST))
            }
            (NameKind::Endpoint, Some(':')) => {
                before.trim().is_empty() && is_among(&["tcp", "np", "lpc", "admin"])
            }
            (NameKind::Endpoint, _) => before.trim_end().ends_with([':', ',']) && name.parse::<u16>().is_ok(),
            (NameKind::Account, Some('=')) => is_among(&["CN", "OU", "DC"]),
            (NameKind::ResourceType, _) => windows_names::resembles_resource_type(name),
            // The display name of the SSIS service ends with its version, such as 13.0.
            (NameKind::Other, None) => name == "0" && before.ends_with('.'),
            _ => false,
        }
    }

    fn pseudonym_prefix(self, before: &str, after: &str) -> &'static str {
        match self {
            NameKind::Account if after.starts_with('\\') || before.ends_with('@') => "domain",
            NameKind::Node | NameKind::Host | NameKind::Endpoint if before.ends_with('.') => "domain",
            NameKind::Endpoint if before.ends_with('\\') => "instance",
            NameKind::Path if before == r"\\" => "host",
            NameKind::Node => "node",
            NameKind::Host | NameKind::Endpoint => "host",
            NameKind::Domain => "domain",
            NameKind::Site => "site",
            NameKind::SqlInstance => "instance",
            NameKind::Package => "package",
            NameKind::ResourceType => "type",
            NameKind::Account => "account",
            NameKind::Path => "path",
            NameKind::Other => "name",
        }
    }
}
