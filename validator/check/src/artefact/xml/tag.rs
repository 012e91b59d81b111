//! Parses the name and attributes of an XML start tag.

use std::borrow::Cow;
use std::collections::HashSet;
use std::ops::Range;

use super::characters::{self, WHITESPACE};
use super::{EscapedExcerpt, XmlError};

/// An XML start tag whose namespace prefixes are not resolved yet.
pub(super) struct RawStartTag<'a> {
    pub(super) name: &'a str,
    pub(super) attributes: Vec<RawAttribute<'a>>,
}

/// An XML attribute whose namespace prefix is not resolved yet.
pub(super) struct RawAttribute<'a> {
    pub(super) name: &'a str,
    pub(super) value: Cow<'a, str>,
    /// The span from the attribute's name to its closing quote.
    pub(super) span: Range<usize>,
}

/// Parses the start tag at `at`, a span that includes the angle brackets.
pub(super) fn parse_start_tag(
    text: &str,
    at: Range<usize>,
    empty: bool,
) -> Result<RawStartTag<'_>, XmlError> {
    let inside = at.start + 1..at.end - if empty { 2 } else { 1 };
    let content = &text[inside.clone()];
    let name = &content[..content.find(WHITESPACE).unwrap_or(content.len())];
    if name.contains('<') {
        return Err(unclosed_tag_error(text, at));
    }
    if !characters::is_qualified_name(name) {
        let message = format!("`{}` is not the name of an element", EscapedExcerpt(name));
        return Err(XmlError::new(at, message, "write a `<` in text as `&lt;`"));
    }
    let attributes = parse_attributes(text, inside.start + name.len()..inside.end)?;
    Ok(RawStartTag { name, attributes })
}

/// Creates the error for a tag without a closing `>`.
pub(super) fn unclosed_tag_error(text: &str, at: Range<usize>) -> XmlError {
    let content = &text[at.start + 1..at.end];
    let name = &content[..content.find(['<', '>', ' ', '\t', '\r', '\n']).unwrap_or(content.len())];
    let message = format!("the tag `<{}` has no closing `>`", EscapedExcerpt(name));
    XmlError::new(
        at.start..at.start + 1 + name.len(),
        message,
        "end the tag with `>`; a `<` in text is written `&lt;`",
    )
}

/// Parses the attributes in `span`, which starts right after the element name.
pub(super) fn parse_attributes(text: &str, span: Range<usize>) -> Result<Vec<RawAttribute<'_>>, XmlError> {
    let mut attributes = Vec::new();
    let mut names = HashSet::new();
    let mut from = span.start;
    loop {
        let start = skip_whitespace(text, from..span.end);
        if start == span.end {
            return Ok(attributes);
        }
        let attribute = parse_attribute(text, start..span.end)?;
        if start == from {
            let message = format!("a space is missing before `{}`", EscapedExcerpt(attribute.name));
            return Err(XmlError::new(attribute.span, message, "put a space between attributes"));
        }
        if !names.insert(attribute.name) {
            return Err(duplicate_attribute_error(&attribute));
        }
        from = attribute.span.end;
        attributes.push(attribute);
    }
}

/// Creates the error for a duplicate attribute.
pub(super) fn duplicate_attribute_error(attribute: &RawAttribute<'_>) -> XmlError {
    let message = format!("the attribute `{}` is given twice", EscapedExcerpt(attribute.name));
    XmlError::new(attribute.span.clone(), message, "delete one of them")
}

fn parse_attribute(text: &str, span: Range<usize>) -> Result<RawAttribute<'_>, XmlError> {
    let content = &text[span.clone()];
    let name = &content[..content.find(['=', ' ', '\t', '\r', '\n']).unwrap_or(content.len())];
    let name_span = span.start..span.start + name.len();
    if name.starts_with('<') {
        let message = "`<` starts a tag inside a tag";
        return Err(XmlError::new(span.start..span.start + 1, message, "end the tag before it with `>`"));
    }
    if !characters::is_qualified_name(name) {
        let message = format!("`{}` is not the name of an attribute", EscapedExcerpt(name));
        return Err(XmlError::new(
            name_span,
            message,
            "end the tag with `>`, and write attributes as `name=\"value\"`",
        ));
    }
    let valueless = || {
        let message = format!("the attribute `{}` has no value in quotes", EscapedExcerpt(name));
        XmlError::new(name_span.clone(), message, format!("write `{}=\"...\"`", EscapedExcerpt(name)))
    };
    let equals = skip_whitespace(text, name_span.end..span.end);
    if !text[equals..span.end].starts_with('=') {
        return Err(valueless());
    }
    let open = skip_whitespace(text, equals + 1..span.end);
    let quote = text[open..span.end]
        .chars()
        .next()
        .filter(|quote| ['"', '\''].contains(quote))
        .ok_or_else(valueless)?;
    let raw = text[open + 1..span.end].split_once(quote).ok_or_else(valueless)?.0;
    let value = open + 1..open + 1 + raw.len();
    if let Some(bracket) = raw.find('<').map(|bracket| value.start + bracket) {
        let message = format!("the value of `{}` contains `<`", EscapedExcerpt(name));
        let help = "close the quote before it, or write the character itself as `&lt;`";
        return Err(XmlError::new(bracket..bracket + 1, message, help));
    }
    Ok(RawAttribute {
        name,
        value: characters::unescape_attribute_value(raw, value.start)?,
        span: span.start..value.end + 1,
    })
}

fn skip_whitespace(text: &str, span: Range<usize>) -> usize {
    span.end - text[span].trim_start_matches(WHITESPACE).len()
}
