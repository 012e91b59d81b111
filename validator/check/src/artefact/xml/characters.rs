//! XML character classes, names and entity references.

use std::borrow::Cow;
use std::ops::Range;

use super::{EscapedExcerpt, XmlError};

/// The characters that XML treats as whitespace.
pub(in crate::artefact) const WHITESPACE: [char; 4] = [' ', '\t', '\r', '\n'];

/// Whether XML allows this character in a document.
pub(super) fn is_xml_char(character: char) -> bool {
    matches!(character, '\t' | '\n' | '\r' | ' '..='\u{fffd}' | '\u{10000}'..)
}

/// Whether a text is a valid XML name with at most one namespace prefix.
pub(super) fn is_qualified_name(text: &str) -> bool {
    let mut parts = text.splitn(3, ':');
    parts.clone().count() <= 2 && parts.all(is_unprefixed_name)
}

fn is_unprefixed_name(text: &str) -> bool {
    let mut characters = text.chars();
    characters.next().is_some_and(is_name_start_char)
        && characters.all(|character| is_name_start_char(character) || is_name_continuation_char(character))
}

fn is_name_continuation_char(character: char) -> bool {
    matches!(character, '-' | '.' | '0'..='9' | '\u{b7}' | '\u{300}'..='\u{36f}' | '\u{203f}' | '\u{2040}')
}

fn is_name_start_char(character: char) -> bool {
    // The ranges of https://www.w3.org/TR/xml/#NT-NameStartChar without the colon.
    matches!(character,
        'A'..='Z' | '_' | 'a'..='z' | '\u{c0}'..='\u{d6}' | '\u{d8}'..='\u{f6}' | '\u{f8}'..='\u{2ff}'
        | '\u{370}'..='\u{37d}' | '\u{37f}'..='\u{1fff}' | '\u{200c}' | '\u{200d}' | '\u{2070}'..='\u{218f}'
        | '\u{2c00}'..='\u{2fef}' | '\u{3001}'..='\u{d7ff}' | '\u{f900}'..='\u{fdcf}' | '\u{fdf0}'..='\u{fffd}'
        | '\u{10000}'..='\u{effff}')
}

/// Resolves an entity or character reference such as `&amp;` or `&#38;`.
pub(super) fn resolve_entity_reference(text: &str, at: Range<usize>) -> Result<char, XmlError> {
    let name = text.trim_start_matches('&').trim_end_matches(';');
    if let Some(number) = name.strip_prefix('#') {
        let (digits, radix) = number.strip_prefix('x').map_or((number, 10), |digits| (digits, 16));
        // `from_str_radix` would also accept a sign.
        let plain = digits.bytes().all(|digit| digit.is_ascii_hexdigit());
        let code = plain.then(|| u32::from_str_radix(digits, radix).ok()).flatten();
        return code.and_then(char::from_u32).filter(|character| is_xml_char(*character)).ok_or_else(|| {
            let message = format!("`{}` is not a character that XML allows", EscapedExcerpt(text));
            XmlError::new(at, message, "write the number of a character, such as `&#38;` for `&`")
        });
    }
    match name {
        "amp" => Ok('&'),
        "lt" => Ok('<'),
        "gt" => Ok('>'),
        "quot" => Ok('"'),
        "apos" => Ok('\''),
        _ if is_qualified_name(name) => {
            let message = format!("the entity `{}` is not supported", EscapedExcerpt(text));
            let help =
                "only `&amp;`, `&lt;`, `&gt;`, `&quot;`, `&apos;` and numbers such as `&#38;` are known";
            Err(XmlError::new(at, message, help))
        }
        _ => Err(stray_ampersand_error(at.start)),
    }
}

pub(super) fn stray_ampersand_error(at: usize) -> XmlError {
    XmlError::new(at..at + 1, "`&` does not start a valid reference", "write the character itself as `&amp;`")
}

/// Resolves the references in an attribute value. `start` is the offset of `raw` in the file.
pub(super) fn unescape_attribute_value(raw: &str, start: usize) -> Result<Cow<'_, str>, XmlError> {
    let mut value = Cow::Borrowed("");
    let mut from = 0;
    while let Some(ampersand) = raw[from..].find('&').map(|found| from + found) {
        let Some(length) = raw[ampersand..].find(';') else {
            return Err(stray_ampersand_error(start + ampersand));
        };
        let end = ampersand + length + 1;
        let character = resolve_entity_reference(&raw[ampersand..end], start + ampersand..start + end)?;
        let value = value.to_mut();
        value.push_str(&raw[from..ampersand]);
        value.push(character);
        from = end;
    }
    if from == 0 {
        return Ok(Cow::Borrowed(raw));
    }
    value.to_mut().push_str(&raw[from..]);
    Ok(value)
}
