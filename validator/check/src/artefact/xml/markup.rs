//! Checks XML declarations, comments, processing instructions and document types.

use std::ops::Range;

use quick_xml::errors::{Error, SyntaxError};

use super::{EscapedExcerpt, XmlError, characters, tag};

/// Checks that the `<?xml ...?>` declaration in the span `at` is valid XML 1.0.
pub(super) fn check_declaration(text: &str, at: Range<usize>) -> Result<(), XmlError> {
    let inside = at.start + "<?xml".len()..at.end - "?>".len();
    let attributes = tag::parse_attributes(text, inside)?;
    // The order is fixed, and each may stand once (XML 1.0, rules 23 and 32).
    let mut allowed = ["version", "encoding", "standalone"].into_iter();
    let is_valid = attributes.iter().all(|attribute| {
        allowed.any(|name| name == attribute.name)
            && (attribute.name != "standalone" || attribute.value == "yes" || attribute.value == "no")
    });
    match attributes.first() {
        Some(first) if first.name == "version" && first.value == "1.0" && is_valid => Ok(()),
        _ => {
            let help = "write `<?xml version=\"1.0\" encoding=\"utf-8\"?>`";
            Err(XmlError::new(at, "the XML declaration is not valid XML 1.0", help).into_recoverable())
        }
    }
}

pub(super) fn doctype_error(at: Range<usize>) -> XmlError {
    XmlError::new(at, "a document type is not supported", "delete the `<!DOCTYPE`; the file does not need it")
}

pub(super) fn check_comment(text: &str, at: &Range<usize>) -> Result<(), XmlError> {
    let dashes = text["<!--".len()..text.len() - ">".len()].find("--").map(|dashes| dashes + "<!--".len());
    match dashes {
        Some(dashes) if dashes < text.len() - "-->".len() => {
            let dashes = at.start + dashes..at.start + dashes + 2;
            Err(XmlError::new(dashes, "a comment contains `--`", "remove the `--` between `<!--` and `-->`"))
        }
        _ => Ok(()),
    }
}

pub(super) fn check_processing_instruction(text: &str, at: Range<usize>) -> Result<(), XmlError> {
    let target =
        text["<?".len()..text.len() - "?>".len()].split(characters::WHITESPACE).next().unwrap_or_default();
    if characters::is_qualified_name(target) && !target.contains(':') && !target.eq_ignore_ascii_case("xml") {
        return Ok(());
    }
    let message = format!("`{}` is not the name of a processing instruction", EscapedExcerpt(target));
    Err(XmlError::new(at, message, "delete the instruction: the file needs none"))
}

/// Converts a quick-xml error in the markup at offset `start` to an error with a helpful message.
pub(super) fn convert_parser_error(error: &Error, text: &str, start: usize) -> XmlError {
    let rest = &text[start..];
    let line = start..start + rest.find(['\r', '\n']).unwrap_or(rest.len());
    let (message, help) = match error {
        Error::Syntax(SyntaxError::UnclosedComment) => ("a comment is not closed", "end it with `-->`"),
        Error::Syntax(SyntaxError::UnclosedCData) => ("a CDATA section is not closed", "end it with `]]>`"),
        Error::Syntax(SyntaxError::UnclosedPI) => {
            ("a processing instruction is not closed", "end it with `?>`")
        }
        Error::Syntax(SyntaxError::UnclosedXmlDecl) => {
            ("the XML declaration is not closed", "end it with `?>`")
        }
        Error::Syntax(SyntaxError::UnclosedDoctype) => return doctype_error(line),
        Error::Syntax(SyntaxError::UnclosedTag) => return tag::unclosed_tag_error(text, line),
        Error::Syntax(
            SyntaxError::UnclosedSingleQuotedAttributeValue | SyntaxError::UnclosedDoubleQuotedAttributeValue,
        ) => ("an attribute value has no closing quote", "write the quote, and the `>` after it"),
        _ if rest.starts_with('&') => return characters::stray_ampersand_error(start),
        _ if rest.get(..9).is_some_and(|word| word.eq_ignore_ascii_case("<!DOCTYPE")) => {
            return doctype_error(line);
        }
        _ => ("this is not valid XML markup", "write a `<` in text as `&lt;`"),
    };
    XmlError::new(line, message, help)
}
