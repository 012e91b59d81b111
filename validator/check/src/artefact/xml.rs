//! A strict XML reader with source locations, on top of quick-xml.
//!
//! quick-xml splits the markup but checks little of it, so this module adds the well-formedness rules that
//! .NET enforces. It rejects document types and custom entities, so nothing is expanded or fetched, and it
//! limits the nesting depth.

mod characters;
mod markup;
mod namespaces;
mod tag;
#[cfg(test)]
mod thorough_tests;

use std::borrow::Cow;
use std::ops::Range;

use quick_xml::{Reader, events};

use super::problems::EscapedExcerpt;
pub(super) use characters::WHITESPACE;
use namespaces::NamespaceScopes;
pub(super) use namespaces::{Namespace, SCHEMA_INSTANCE_NAMESPACE};

/// The limit on the nesting of XML elements. The SSIS configuration file needs four levels.
const MAX_DEPTH: usize = 64;

const ONE_ROOT_HELP: &str = "an XML file must have one root element, with only comments around it";

/// The help text for a backslash before a `<`, which results from copying Markdown source.
pub(super) const ESCAPED_BRACKETS_HELP: &str = "remove the `\\` before each `<`: the example in the Microsoft \
    documentation shows Markdown escapes that do not belong to the file";

/// An event of the XML pull parser.
#[derive(Debug)]
pub(super) enum XmlEvent<'a> {
    /// A start tag; an empty-element tag is followed by its own [`XmlEvent::End`].
    Start(XmlElement<'a>),
    /// The end of the innermost open element, with the span of its end tag.
    End(Range<usize>),
    /// Text, a CDATA section or a reference inside an element.
    Text(Cow<'a, str>, Range<usize>),
}

/// The start tag of an XML element, with namespaces resolved.
#[derive(Debug)]
pub(super) struct XmlElement<'a> {
    /// The qualified name, including any prefix.
    pub(super) name: &'a str,
    pub(super) local_name: &'a str,
    pub(super) namespace: Namespace,
    pub(super) attributes: Vec<XmlAttribute<'a>>,
    pub(super) span: Range<usize>,
}

/// An attribute that is not a namespace declaration.
#[derive(Debug)]
pub(super) struct XmlAttribute<'a> {
    pub(super) local_name: &'a str,
    pub(super) namespace: Namespace,
    pub(super) value: Cow<'a, str>,
    pub(super) span: Range<usize>,
}

/// An error that makes an XML document not well-formed, with its location and advice.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct XmlError {
    pub(super) span: Range<usize>,
    pub(super) message: String,
    pub(super) help: String,
    pub(super) is_escaped_bracket: bool,
    /// Whether parsing can continue after this error.
    is_recoverable: bool,
}

impl XmlError {
    fn new(at: Range<usize>, message: impl Into<String>, help: impl Into<String>) -> Self {
        XmlError {
            span: at,
            message: message.into(),
            help: help.into(),
            is_escaped_bracket: false,
            is_recoverable: false,
        }
    }

    fn into_recoverable(self) -> Self {
        XmlError { is_recoverable: true, ..self }
    }
}

/// A pull parser for one XML document.
pub(super) struct XmlReader<'a> {
    text: &'a str,
    reader: Reader<&'a [u8]>,
    /// The offset of the first character that XML forbids, if any.
    first_forbidden_offset: Option<usize>,
    open_elements: Vec<(&'a str, Range<usize>)>,
    namespaces: NamespaceScopes<'a>,
    /// The offset of a pending end event for an empty-element tag such as `<a/>`.
    pending_end_offset: Option<usize>,
    root_seen: bool,
    has_error: bool,
    finished: bool,
}

impl<'a> XmlReader<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        let mut reader = Reader::from_str(text);
        // This reader matches end tags itself, because it knows the location of the start tag.
        reader.config_mut().check_end_names = false;
        reader.config_mut().allow_unmatched_ends = true;
        XmlReader {
            text,
            reader,
            first_forbidden_offset: text.find(|character| !characters::is_xml_char(character)),
            open_elements: Vec::new(),
            namespaces: NamespaceScopes::default(),
            pending_end_offset: None,
            root_seen: false,
            has_error: false,
            finished: false,
        }
    }

    /// Returns the next event. `None` at the end of the document, and after an unrecoverable error.
    pub(super) fn next(&mut self) -> Result<Option<XmlEvent<'a>>, XmlError> {
        if self.finished {
            return Ok(None);
        }
        let next = self.read_next_event();
        match &next {
            Ok(Some(_)) => {}
            Ok(None) => self.finished = true,
            Err(error) => {
                self.has_error = true;
                self.finished = !error.is_recoverable;
            }
        }
        next
    }

    fn read_next_event(&mut self) -> Result<Option<XmlEvent<'a>>, XmlError> {
        if let Some(end) = self.pending_end_offset.take() {
            self.close_element();
            return Ok(Some(XmlEvent::End(end..end)));
        }
        // quick-xml would skip a byte order mark without counting its bytes. Decoding already removed the
        // first one.
        if self.text.starts_with('\u{feff}') {
            return Err(XmlError::new(0..3, "a second byte order mark", "save the file again as UTF-8"));
        }
        loop {
            let start = self.position();
            let event = self.reader.read_event();
            let at = start..self.position();
            self.check_allowed_characters(&at)?;
            let event = event.map_err(|error| markup::convert_parser_error(&error, self.text, at.start))?;
            let text = &self.text[at.clone()];
            match event {
                events::Event::Start(_) => return self.start_element(at, false).map(Some),
                events::Event::Empty(_) => return self.start_element(at, true).map(Some),
                events::Event::End(_) => return self.end_element(at).map(Some),
                events::Event::Eof => return self.check_end_of_document(at.start).map(|()| None),
                events::Event::DocType(_) => return Err(markup::doctype_error(at)),
                events::Event::Comment(_) => markup::check_comment(text, &at)?,
                events::Event::Decl(_) => self.check_declaration(at)?,
                events::Event::PI(_) => markup::check_processing_instruction(text, at)?,
                events::Event::Text(_) => {
                    if let Some(close) = text.find("]]>") {
                        let close = start + close..start + close + 3;
                        return Err(XmlError::new(
                            close,
                            "`]]>` closes no CDATA section",
                            "write it as `]]&gt;`",
                        ));
                    }
                    if !self.open_elements.is_empty() {
                        return Ok(Some(XmlEvent::Text(Cow::Borrowed(text), at)));
                    }
                    self.check_whitespace_only(text, start)?;
                }
                events::Event::CData(_) => {
                    self.check_inside_root(&at)?;
                    let content = &text["<![CDATA[".len()..text.len() - "]]>".len()];
                    return Ok(Some(XmlEvent::Text(Cow::Borrowed(content), at)));
                }
                events::Event::GeneralRef(_) => {
                    self.check_inside_root(&at)?;
                    let character = characters::resolve_entity_reference(text, at.clone())?;
                    return Ok(Some(XmlEvent::Text(Cow::Owned(character.to_string()), at)));
                }
            }
        }
    }

    fn position(&self) -> usize {
        usize::try_from(self.reader.buffer_position()).map_or(self.text.len(), |at| at.min(self.text.len()))
    }

    fn check_allowed_characters(&self, at: &Range<usize>) -> Result<(), XmlError> {
        let Some(forbidden) = self.first_forbidden_offset.filter(|forbidden| at.contains(forbidden)) else {
            return Ok(());
        };
        let length = self.text[forbidden..].chars().next().map_or(0, char::len_utf8);
        let character = forbidden..forbidden + length;
        let message =
            format!("XML does not allow the character `{}`", EscapedExcerpt(&self.text[character.clone()]));
        Err(XmlError::new(character, message, "delete it"))
    }

    fn start_element(&mut self, at: Range<usize>, empty: bool) -> Result<XmlEvent<'a>, XmlError> {
        let tag = tag::parse_start_tag(self.text, at.clone(), empty)?;
        if self.open_elements.is_empty() && self.root_seen {
            let message = format!("`<{}>` follows the root element", EscapedExcerpt(tag.name));
            return Err(XmlError::new(at, message, ONE_ROOT_HELP));
        }
        if self.open_elements.len() == MAX_DEPTH {
            let message = format!("elements are nested deeper than {MAX_DEPTH} levels");
            return Err(XmlError::new(at, message, "the configuration file needs four levels"));
        }
        self.root_seen = true;
        self.open_elements.push((tag.name, at.clone()));
        self.pending_end_offset = empty.then_some(at.end);
        self.namespaces.enter_element(tag, at).map(XmlEvent::Start)
    }

    fn end_element(&mut self, at: Range<usize>) -> Result<XmlEvent<'a>, XmlError> {
        let name = self.text[at.start + "</".len()..at.end - ">".len()].trim_end_matches(WHITESPACE);
        match self.open_elements.last() {
            Some((open, _)) if *open == name => {
                self.close_element();
                Ok(XmlEvent::End(at))
            }
            Some((open, opened)) => {
                let expected =
                    format!("write `</{}>` before `</{}>`", EscapedExcerpt(open), EscapedExcerpt(name));
                if self.open_elements.iter().any(|(outer, _)| *outer == name) {
                    let message = format!("`<{}>` is not closed", EscapedExcerpt(open));
                    return Err(XmlError::new(opened.clone(), message, expected));
                }
                let message =
                    format!("`</{}>` does not close `<{}>`", EscapedExcerpt(name), EscapedExcerpt(open));
                Err(XmlError::new(
                    at,
                    message,
                    "an end tag repeats the name of its start tag, in the same case",
                ))
            }
            None => {
                let message = format!("`</{}>` has no start tag", EscapedExcerpt(name));
                Err(XmlError::new(at, message, "delete it, or write its start tag"))
            }
        }
    }

    fn close_element(&mut self) {
        self.open_elements.pop();
        self.namespaces.leave_element();
    }

    fn check_end_of_document(&self, end: usize) -> Result<(), XmlError> {
        if let Some((name, at)) = self.open_elements.last() {
            let message = format!("`<{}>` is not closed", EscapedExcerpt(name));
            return Err(XmlError::new(at.clone(), message, format!("write `</{}>`", EscapedExcerpt(name))));
        }
        if self.root_seen || self.has_error {
            return Ok(());
        }
        Err(XmlError::new(end..end, "the file has no XML element", ONE_ROOT_HELP))
    }

    fn check_whitespace_only(&self, text: &str, start: usize) -> Result<(), XmlError> {
        let content = text.trim_matches(WHITESPACE);
        if content.is_empty() {
            return Ok(());
        }
        let lead = text.len() - text.trim_start_matches(WHITESPACE).len();
        let at = start + lead..start + lead + content.len();
        let side = if self.root_seen { "after" } else { "before" };
        let message = format!("unexpected `{}` {side} the root element", EscapedExcerpt(content));
        let is_escaped_bracket = content == "\\";
        let help = if is_escaped_bracket { ESCAPED_BRACKETS_HELP } else { ONE_ROOT_HELP };
        Err(XmlError { is_escaped_bracket, ..XmlError::new(at, message, help).into_recoverable() })
    }

    fn check_inside_root(&self, at: &Range<usize>) -> Result<(), XmlError> {
        if self.open_elements.is_empty() {
            self.check_whitespace_only(&self.text[at.clone()], at.start)
        } else {
            Ok(())
        }
    }

    fn check_declaration(&self, at: Range<usize>) -> Result<(), XmlError> {
        // Any other text before the declaration was already reported.
        let reported = self.has_error && !self.root_seen;
        if at.start > 0 && !reported {
            let help = "delete everything before it, including blank lines";
            return Err(XmlError::new(at, "the XML declaration is not at the start of the file", help)
                .into_recoverable());
        }
        markup::check_declaration(self.text, at)
    }
}
