//! Redacts an SSIS configuration file. It does not use the XML parser, because a damaged file must stay
//! damaged.

use super::line_breaks;
use super::pieces::Kind;
use super::stand_ins::StandIns;
use super::windows_names::is_slip_for;
use crate::source::Source;
use crate::source::text::Encoding;

#[rustfmt::skip]
const NAMES_OF_THE_SERVICE: [&str; 8] = [
    "DtsServiceConfiguration", "StopExecutingPackagesOnShutdown", "TopLevelFolders", "Folder", "ServerName", "StorePath",
    "SqlServerFolder", "FileSystemFolder",
];

#[rustfmt::skip]
const OTHER_WORDS: [&str; 23] = [
    "", "Name", "xml", "version", "1.0", "1.1", "encoding", "standalone", "yes", "no", "true", "false", "DOCTYPE", "xmlns", "xsd",
    "xsi", "type", "nil", "http", "www.w3.org", "2001", "XMLSchema", "XMLSchema-instance",
];

pub(super) fn redact(source: &Source, stand_ins: &mut StandIns) -> String {
    let mut copy = String::new();
    let (mut rest, mut last_tag) = (source.text.as_str(), "");
    while !rest.is_empty() {
        if let Some(inside) = rest.strip_prefix("<!--") {
            let (comment, close, after) = until(inside, "-->");
            let forbidden = if comment.contains("--") { "-- " } else { "" };
            copy.push_str(&format!("<!-- {forbidden}{}{close}", line_breaks(comment)));
            rest = after;
        } else if let Some(inside) = rest.strip_prefix("<![CDATA[") {
            let (text, close, after) = until(inside, "]]>");
            copy.push_str(&format!("<![CDATA[{}{close}", content(last_tag, text, stand_ins)));
            rest = after;
        } else if let Some(inside) = rest.strip_prefix('<') {
            let (tag, close, after) = until(inside, ">");
            copy.push_str(&format!("<{}{close}", markup(tag, stand_ins)));
            last_tag = tag.split(char::is_whitespace).next().unwrap_or_default();
            rest = after;
        } else {
            let (text, after) = rest.split_at(rest.find('<').unwrap_or(rest.len()));
            copy.push_str(&match quick_xml::escape::unescape(text) {
                Ok(text) => content(last_tag, &text, stand_ins),
                Err(_) => text
                    .split('&')
                    .map(|part| content(last_tag, part, stand_ins))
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
fn until<'a>(text: &'a str, end: &'a str) -> (&'a str, &'a str, &'a str) {
    text.split_once(end).map_or((text, "", ""), |(inside, after)| (inside, end, after))
}

fn content(element: &str, text: &str, stand_ins: &mut StandIns) -> String {
    match text.trim() {
        _ if is_slip_for(element, "ServerName") => server_name(text, stand_ins),
        _ if is_slip_for(element, "StorePath") || is_slip_for(element, "Name") => {
            stand_ins.text(text, Kind::Path)
        }
        word if is_own_word(word) || matches!(word, "0" | "1" | "\\") => text.to_owned(),
        word => text.replacen(word, &(stand_ins.secret(word) + &line_breaks(word)), 1),
    }
}

/// Redacts a `ServerName`. Anything after a semicolon is removed, because users paste connection strings with
/// passwords.
fn server_name(text: &str, stand_ins: &mut StandIns) -> String {
    let (server, semicolon, options) = until(text, ";");
    stand_ins.text(server, Kind::Endpoint) + semicolon + &stand_ins.secret(options) + &line_breaks(options)
}

/// Redacts the text between `<` and `>`.
fn markup(tag: &str, stand_ins: &mut StandIns) -> String {
    let is_punctuation = |c: char| c.is_whitespace() || "<!?/=:\"'\u{201c}\u{201d}\\[]".contains(c);
    let is_encoding =
        |word: &str| tag.starts_with("?xml") && encoding_rs::Encoding::for_label(word.as_bytes()).is_some();
    let mut redacted = String::new();
    for part in tag.split_inclusive(is_punctuation) {
        let (word, punctuation) = part.split_at(part.trim_end_matches(is_punctuation).len());
        if is_own_word(word) || is_encoding(word) {
            redacted.push_str(part);
        } else {
            redacted.push_str(&(stand_ins.secret(word) + punctuation));
        }
    }
    redacted
}

fn is_own_word(word: &str) -> bool {
    OTHER_WORDS.iter().any(|known| known.eq_ignore_ascii_case(word))
        || NAMES_OF_THE_SERVICE.iter().any(|known| is_slip_for(word, known))
}
