//! Redacts an SSIS configuration file. It does not use the XML parser, because a damaged file must stay
//! damaged.

use callboard_check::source::Source;
use callboard_check::source::text::Encoding;

use super::keep_only_line_breaks;
use super::pieces::NameKind;
use super::stand_ins::Pseudonyms;
use super::windows_names::is_typo_of;

#[rustfmt::skip]
const SSIS_XML_NAMES: [&str; 8] = [
    "DtsServiceConfiguration", "StopExecutingPackagesOnShutdown", "TopLevelFolders", "Folder", "ServerName", "StorePath",
    "SqlServerFolder", "FileSystemFolder",
];

#[rustfmt::skip]
const GENERIC_XML_WORDS: [&str; 23] = [
    "", "Name", "xml", "version", "1.0", "1.1", "encoding", "standalone", "yes", "no", "true", "false", "DOCTYPE", "xmlns", "xsd",
    "xsi", "type", "nil", "http", "www.w3.org", "2001", "XMLSchema", "XMLSchema-instance",
];

pub(super) fn redact_ssis_configuration(source: &Source, stand_ins: &mut Pseudonyms) -> String {
    let mut copy = String::new();
    let (mut rest, mut last_tag) = (source.text.as_str(), "");
    while !rest.is_empty() {
        if let Some(inside) = rest.strip_prefix("<!--") {
            let (comment, close, after) = split_at_delimiter(inside, "-->");
            let forbidden = if comment.contains("--") { "-- " } else { "" };
            copy.push_str(&format!("<!-- {forbidden}{}{close}", keep_only_line_breaks(comment)));
            rest = after;
        } else if let Some(inside) = rest.strip_prefix("<![CDATA[") {
            let (text, close, after) = split_at_delimiter(inside, "]]>");
            copy.push_str(&format!("<![CDATA[{}{close}", redact_element_text(last_tag, text, stand_ins)));
            rest = after;
        } else if let Some(inside) = rest.strip_prefix('<') {
            let (tag, close, after) = split_at_delimiter(inside, ">");
            copy.push_str(&format!("<{}{close}", redact_markup(tag, stand_ins)));
            last_tag = tag.split(char::is_whitespace).next().unwrap_or_default();
            rest = after;
        } else {
            let (text, after) = rest.split_at(rest.find('<').unwrap_or(rest.len()));
            copy.push_str(&match quick_xml::escape::unescape(text) {
                Ok(text) => redact_element_text(last_tag, &text, stand_ins),
                Err(_) => text
                    .split('&')
                    .map(|part| redact_element_text(last_tag, part, stand_ins))
                    .collect::<Vec<_>>()
                    .join("&"),
            });
            rest = after;
        }
    }
    // Only a character outside ASCII shows that a file is saved as ANSI, which SSIS may refuse.
    if source.encoding == Encoding::CodePage {
        copy.push_str("<!-- \u{a7} -->");
    }
    copy
}

/// Splits a text into the part before `end`, `end` itself if present, and the rest.
fn split_at_delimiter<'a>(text: &'a str, end: &'a str) -> (&'a str, &'a str, &'a str) {
    text.split_once(end).map_or((text, "", ""), |(inside, after)| (inside, end, after))
}

fn redact_element_text(element: &str, text: &str, stand_ins: &mut Pseudonyms) -> String {
    match text.trim() {
        _ if is_typo_of(element, "ServerName") => redact_server_name(text, stand_ins),
        _ if is_typo_of(element, "StorePath") || is_typo_of(element, "Name") => {
            stand_ins.redact_text(text, NameKind::Path)
        }
        word if is_known_xml_word(word) || matches!(word, "0" | "1" | "\\") => text.to_owned(),
        word => text.replacen(word, &(stand_ins.redact_secret(word) + &keep_only_line_breaks(word)), 1),
    }
}

/// Redacts a `ServerName`. Anything after a semicolon is removed, because users paste connection strings with
/// passwords.
fn redact_server_name(text: &str, stand_ins: &mut Pseudonyms) -> String {
    let (server, semicolon, options) = split_at_delimiter(text, ";");
    stand_ins.redact_text(server, NameKind::Endpoint)
        + semicolon
        + &stand_ins.redact_secret(options)
        + &keep_only_line_breaks(options)
}

/// Redacts the text between `<` and `>`.
fn redact_markup(tag: &str, stand_ins: &mut Pseudonyms) -> String {
    let is_punctuation = |c: char| c.is_whitespace() || "<!?/=:\"'\u{201c}\u{201d}\\[]".contains(c);
    let is_encoding =
        |word: &str| tag.starts_with("?xml") && encoding_rs::Encoding::for_label(word.as_bytes()).is_some();
    let mut redacted = String::new();
    for part in tag.split_inclusive(is_punctuation) {
        let (word, punctuation) = part.split_at(part.trim_end_matches(is_punctuation).len());
        if is_known_xml_word(word) || is_encoding(word) {
            redacted.push_str(part);
        } else {
            redacted.push_str(&(stand_ins.redact_secret(word) + punctuation));
        }
    }
    redacted
}

fn is_known_xml_word(word: &str) -> bool {
    GENERIC_XML_WORDS.iter().any(|known| known.eq_ignore_ascii_case(word))
        || SSIS_XML_NAMES.iter().any(|known| is_typo_of(word, known))
}
