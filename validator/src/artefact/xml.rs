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
mod tests;

use std::borrow::Cow;
use std::ops::Range;

use quick_xml::{Reader, events};

use super::problems::Excerpt;
pub(super) use characters::WHITESPACE;
use namespaces::Namespaces;
pub(super) use namespaces::{Namespace, SCHEMA_INSTANCE};

/// Elements nested deeper than this are refused. The configuration file needs four levels.
const MAX_DEPTH: usize = 64;

const ONE_ROOT_HELP: &str = "an XML file must have one root element, with only comments around it";

/// The help text for a backslash before a `<`, which results from copying Markdown source.
pub(crate) const ESCAPED_BRACKETS_HELP: &str = "remove the `\\` before each `<`: the example in the Microsoft \
    documentation shows Markdown escapes that do not belong to the file";

/// An event of the XML pull parser.
#[derive(Debug)]
pub(super) enum Event<'a> {
    /// A start tag; an empty-element tag is followed by its own [`Event::End`].
    Start(Element<'a>),
    /// The end of the innermost open element, with the span of its end tag.
    End(Range<usize>),
    /// Text, a CDATA section or a reference inside an element.
    Text(Cow<'a, str>, Range<usize>),
}

/// The start tag of an XML element, with namespaces resolved.
#[derive(Debug)]
pub(super) struct Element<'a> {
    /// The qualified name, including any prefix.
    pub(super) name: &'a str,
    pub(super) local: &'a str,
    pub(super) namespace: Namespace,
    pub(super) attributes: Vec<Attribute<'a>>,
    pub(super) at: Range<usize>,
}

/// An attribute that is not a namespace declaration.
#[derive(Debug)]
pub(super) struct Attribute<'a> {
    pub(super) local: &'a str,
    pub(super) namespace: Namespace,
    pub(super) value: Cow<'a, str>,
    pub(super) at: Range<usize>,
}

/// Why a document is not well-formed.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct XmlError {
    pub(super) at: Range<usize>,
    pub(super) message: String,
    pub(super) help: String,
    /// Whether parsing can continue after this error.
    recoverable: bool,
}

impl XmlError {
    fn new(at: Range<usize>, message: impl Into<String>, help: impl Into<String>) -> Self {
        XmlError { at, message: message.into(), help: help.into(), recoverable: false }
    }

    fn recoverable(self) -> Self {
        XmlError { recoverable: true, ..self }
    }
}

/// A pull parser for one XML document.
pub(super) struct XmlReader<'a> {
    text: &'a str,
    reader: Reader<&'a [u8]>,
    /// The offset of the first character that XML forbids, if any.
    forbidden: Option<usize>,
    open: Vec<(&'a str, Range<usize>)>,
    namespaces: Namespaces<'a>,
    /// The offset of a pending end event for an empty-element tag such as `<a/>`.
    ends_at: Option<usize>,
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
            forbidden: text.find(|character| !characters::is_allowed(character)),
            open: Vec::new(),
            namespaces: Namespaces::default(),
            ends_at: None,
            root_seen: false,
            has_error: false,
            finished: false,
        }
    }

    /// Returns the next event. `None` at the end of the document, and after an unrecoverable error.
    pub(super) fn next(&mut self) -> Result<Option<Event<'a>>, XmlError> {
        if self.finished {
            return Ok(None);
        }
        let next = self.advance();
        match &next {
            Ok(Some(_)) => {}
            Ok(None) => self.finished = true,
            Err(error) => {
                self.has_error = true;
                self.finished = !error.recoverable;
            }
        }
        next
    }

    fn advance(&mut self) -> Result<Option<Event<'a>>, XmlError> {
        if let Some(end) = self.ends_at.take() {
            self.close();
            return Ok(Some(Event::End(end..end)));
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
            let event = event.map_err(|error| markup::explain_error(&error, self.text, at.start))?;
            let text = &self.text[at.clone()];
            match event {
                events::Event::Start(_) => return self.start_element(at, false).map(Some),
                events::Event::Empty(_) => return self.start_element(at, true).map(Some),
                events::Event::End(_) => return self.end_element(at).map(Some),
                events::Event::Eof => return self.finish(at.start).map(|()| None),
                events::Event::DocType(_) => return Err(markup::doctype_error(at)),
                events::Event::Comment(_) => markup::check_comment(text, &at)?,
                events::Event::Decl(_) => self.check_declaration(at)?,
                events::Event::PI(_) => markup::check_instruction(text, at)?,
                events::Event::Text(_) => {
                    if let Some(close) = text.find("]]>") {
                        let close = start + close..start + close + 3;
                        return Err(XmlError::new(
                            close,
                            "`]]>` closes no CDATA section",
                            "write it as `]]&gt;`",
                        ));
                    }
                    if !self.open.is_empty() {
                        return Ok(Some(Event::Text(Cow::Borrowed(text), at)));
                    }
                    self.check_whitespace_only(text, start)?;
                }
                events::Event::CData(_) => {
                    self.check_inside_root(&at)?;
                    let content = &text["<![CDATA[".len()..text.len() - "]]>".len()];
                    return Ok(Some(Event::Text(Cow::Borrowed(content), at)));
                }
                events::Event::GeneralRef(_) => {
                    self.check_inside_root(&at)?;
                    let character = characters::reference(text, at.clone())?;
                    return Ok(Some(Event::Text(Cow::Owned(character.to_string()), at)));
                }
            }
        }
    }

    fn position(&self) -> usize {
        usize::try_from(self.reader.buffer_position()).map_or(self.text.len(), |at| at.min(self.text.len()))
    }

    fn check_allowed_characters(&self, at: &Range<usize>) -> Result<(), XmlError> {
        let Some(forbidden) = self.forbidden.filter(|forbidden| at.contains(forbidden)) else {
            return Ok(());
        };
        let length = self.text[forbidden..].chars().next().map_or(0, char::len_utf8);
        let character = forbidden..forbidden + length;
        let message =
            format!("XML does not allow the character `{}`", Excerpt(&self.text[character.clone()]));
        Err(XmlError::new(character, message, "delete it"))
    }

    fn start_element(&mut self, at: Range<usize>, empty: bool) -> Result<Event<'a>, XmlError> {
        let tag = tag::parse(self.text, at.clone(), empty)?;
        if self.open.is_empty() && self.root_seen {
            let message = format!("`<{}>` follows the root element", Excerpt(tag.name));
            return Err(XmlError::new(at, message, ONE_ROOT_HELP));
        }
        if self.open.len() == MAX_DEPTH {
            let message = format!("elements are nested deeper than {MAX_DEPTH} levels");
            return Err(XmlError::new(at, message, "the configuration file needs four levels"));
        }
        self.root_seen = true;
        self.open.push((tag.name, at.clone()));
        self.ends_at = empty.then_some(at.end);
        self.namespaces.element(tag, at).map(Event::Start)
    }

    fn end_element(&mut self, at: Range<usize>) -> Result<Event<'a>, XmlError> {
        let name = self.text[at.start + "</".len()..at.end - ">".len()].trim_end_matches(WHITESPACE);
        match self.open.last() {
            Some((open, _)) if *open == name => {
                self.close();
                Ok(Event::End(at))
            }
            Some((open, opened)) => {
                let expected = format!("write `</{}>` before `</{}>`", Excerpt(open), Excerpt(name));
                if self.open.iter().any(|(outer, _)| *outer == name) {
                    let message = format!("`<{}>` is not closed", Excerpt(open));
                    return Err(XmlError::new(opened.clone(), message, expected));
                }
                let message = format!("`</{}>` does not close `<{}>`", Excerpt(name), Excerpt(open));
                Err(XmlError::new(
                    at,
                    message,
                    "an end tag repeats the name of its start tag, in the same case",
                ))
            }
            None => {
                let message = format!("`</{}>` has no start tag", Excerpt(name));
                Err(XmlError::new(at, message, "delete it, or write its start tag"))
            }
        }
    }

    fn close(&mut self) {
        self.open.pop();
        self.namespaces.leave();
    }

    fn finish(&self, end: usize) -> Result<(), XmlError> {
        if let Some((name, at)) = self.open.last() {
            let message = format!("`<{}>` is not closed", Excerpt(name));
            return Err(XmlError::new(at.clone(), message, format!("write `</{}>`", Excerpt(name))));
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
        let message = format!("unexpected `{}` {side} the root element", Excerpt(content));
        let help = if content == "\\" { ESCAPED_BRACKETS_HELP } else { ONE_ROOT_HELP };
        Err(XmlError::new(at, message, help).recoverable())
    }

    fn check_inside_root(&self, at: &Range<usize>) -> Result<(), XmlError> {
        if self.open.is_empty() {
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
            return Err(
                XmlError::new(at, "the XML declaration is not at the start of the file", help).recoverable()
            );
        }
        markup::check_declaration(self.text, at)
    }
}
