//! A TOML file as a tree in which everything has a place.

#[cfg(test)]
mod tests;

use std::ops::Range;

use toml::de::{DeTable, DeValue};

use super::{Complaint, Complaints, mistakes, regular};
use crate::source::limits::cut_to;
use crate::source::{Located, Place, SourceId};

/// A value and where it stands.
#[derive(Debug, Clone, PartialEq)]
pub struct Tree {
    /// The value's text; for a table made by a header, the header.
    pub place: Place,
    /// The value.
    pub node: Node,
}

/// A TOML value.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs, reason = "the variants are TOML's own words")]
pub enum Node {
    Table(Table),
    Array(Vec<Tree>),
    String(String),
    Integer(i64),
    Float(f64),
    Boolean(bool),
}

/// Keys and values in the order of the file.
pub type Table = Vec<(Located<String>, Tree)>;

impl Node {
    /// What people call it.
    pub fn kind(&self) -> &'static str {
        match self {
            Node::Table(_) => "a table",
            Node::Array(_) => "an array",
            Node::String(_) => "a string",
            Node::Integer(_) => "a whole number",
            Node::Float(_) => "a number",
            Node::Boolean(_) => "a boolean",
        }
    }
}

impl Tree {
    /// The value under a key, if this is a table that has it.
    pub fn get(&self, key: &str) -> Option<&Tree> {
        match &self.node {
            Node::Table(table) => table.iter().find(|(name, _)| name.value == key).map(|(_, value)| value),
            _ => None,
        }
    }

    /// The value under a key, to be changed; a table that has none gets an empty table there.
    pub fn table_at(&mut self, key: &str, place: Place) -> Option<&mut Tree> {
        let Node::Table(table) = &mut self.node else { return None };
        let position = match table.iter().position(|(name, _)| name.value == key) {
            Some(position) => position,
            None => {
                let empty = Tree { place, node: Node::Table(Vec::new()) };
                table.push((Located::new(key.to_owned(), place), empty));
                table.len() - 1
            }
        };
        Some(&mut table[position].1)
    }

    /// Puts a value under a key, in place of what was there.
    pub fn put(&mut self, key: Located<String>, value: Tree) {
        if let Node::Table(table) = &mut self.node {
            table.retain(|(name, _)| name.value != key.value);
            table.push((key, value));
        }
    }

    /// Takes the value under a key out.
    pub fn take(&mut self, key: &str) -> Option<Tree> {
        match &mut self.node {
            Node::Table(table) => {
                let position = table.iter().position(|(name, _)| name.value == key)?;
                Some(table.remove(position).1)
            }
            _ => None,
        }
    }

    /// The text, if this is a string.
    pub fn text(&self) -> Option<&str> {
        match &self.node {
            Node::String(text) => Some(text),
            _ => None,
        }
    }
}

/// Reads a whole file. Syntax errors are complaints; what could be understood is in the tree.
pub fn parse(source: SourceId, text: &str) -> (Tree, Vec<Complaint>) {
    let mut values = Values::new(source);
    let text = if regular::has_huge_piece(text) { until_enough_errors(text) } else { text };
    let table = match regular::read(text, regular::PIECE, &mut values) {
        Some(table) => table,
        None => {
            values = Values::new(source);
            read_any(text, &mut values)
        }
    };
    let place = Place::new(source, 0..0);
    (Tree { place, node: Node::Table(table) }, values.complaints.into_list())
}

/// Reads one value that stands for itself, as on a command line; `None` when the text is not a TOML value.
pub fn parse_value(text: &str, place: Place) -> Option<Tree> {
    let mut values = Values { start: place.start as usize, ..Values::new(place.source) };
    let read = DeValue::parse(text).ok()?;
    let value = values.value(read.into_inner(), place);
    values.complaints.into_list().is_empty().then_some(value)
}

/// Reads with the parser that recovers from errors.
fn read_any(text: &str, values: &mut Values) -> Table {
    let (table, errors) = DeTable::parse_recoverable(until_enough_errors(text));
    let mut lines = Vec::new();
    for error in errors.iter().take(MOST_COMPLAINTS) {
        let span = error.span().unwrap_or(0..0);
        let start =
            memchr::memrchr(b'\n', &text.as_bytes()[..span.start.min(text.len())]).map_or(0, |end| end + 1);
        // Further errors of a line follow from its first.
        if !lines.contains(&start) {
            lines.push(start);
            let line: String = text[start..].chars().take_while(|c| *c != '\n').take(LONGEST_TEXT).collect();
            let (message, help) = mistakes::of_line(&line, &one_line(error.message()));
            values.complaints.push("SYN001", values.place(span), || (message, Some(help)));
        }
    }
    drop(errors);
    values.table(table.into_inner())
}

/// The start of a text that has more errors than are reported, else all of it. The parser keeps every error, at hundreds of
/// bytes each, so they are counted piece by piece first.
fn until_enough_errors(text: &str) -> &str {
    let errors = |text: &str| DeTable::parse_recoverable(text).1.len();
    let (mut start, mut suspected) = (0, 0);
    while let Some(end) = (start + regular::PIECE..text.len()).find(|end| text.is_char_boundary(*end)) {
        suspected += errors(&text[start..end]);
        // A piece that begins within a value has errors that the file has not. Looking from the start settles it, and is
        // rare enough to keep the work in proportion.
        if suspected > end / 8 {
            if errors(&text[..end]) > 4 * MOST_COMPLAINTS {
                return &text[..end];
            }
            suspected = 0;
        }
        start = end;
    }
    text
}

const MOST_COMPLAINTS: usize = 50;
/// Names, paths and lessons are far shorter.
const LONGEST_TEXT: usize = 8_192;

fn one_line(message: &str) -> String {
    message.lines().map(str::trim).collect::<Vec<_>>().join(", ")
}

/// Makes values of a tree, and complains about what no value can be.
pub(super) struct Values {
    source: SourceId,
    /// Where what is read begins in its source.
    start: usize,
    complaints: Complaints,
}

impl Values {
    fn new(source: SourceId) -> Self {
        Values { source, start: 0, complaints: Complaints::default() }
    }

    pub(super) fn place(&self, span: Range<usize>) -> Place {
        Place::new(self.source, self.start + span.start..self.start + span.end)
    }

    /// A text, cut where it is longer than any that means something.
    pub(super) fn text(&mut self, mut text: String, place: Place) -> String {
        if text.len() > LONGEST_TEXT {
            let message = format!("this text has {} bytes; the limit is {LONGEST_TEXT}", text.len());
            self.complaints.push("SYN003", place, || (message, None));
            cut_to(&mut text, LONGEST_TEXT);
            text.shrink_to_fit();
        }
        text
    }

    pub(super) fn integer(&mut self, digits: &str, radix: u32, place: Place) -> Node {
        Node::Integer(i64::from_str_radix(digits, radix).unwrap_or_else(|_| {
            let message = || format!("the number `{digits}` is too large");
            self.complaints.push("SYN003", place, || (message(), None));
            0
        }))
    }

    pub(super) fn float(digits: &str) -> Node {
        Node::Float(digits.parse().unwrap_or(f64::NAN))
    }

    fn table(&mut self, table: DeTable<'_>) -> Table {
        let mut entries: Table = table
            .into_iter()
            .map(|(key, value)| {
                let place = self.place(key.span());
                let name = Located::new(key.into_inner().into_owned(), place);
                let place = self.place(value.span());
                (name, self.value(value.into_inner(), place))
            })
            .collect();
        entries.sort_by_key(|(name, _)| name.place);
        entries
    }

    fn value(&mut self, value: DeValue<'_>, place: Place) -> Tree {
        let node = match value {
            DeValue::String(text) => Node::String(self.text(text.into_owned(), place)),
            DeValue::Boolean(value) => Node::Boolean(value),
            DeValue::Datetime(moment) => Node::String(moment.to_string()),
            DeValue::Float(number) => Values::float(number.as_str()),
            DeValue::Integer(number) => self.integer(number.as_str(), number.radix(), place),
            DeValue::Array(items) => Node::Array(
                items
                    .into_iter()
                    .map(|item| {
                        let place = self.place(item.span());
                        self.value(item.into_inner(), place)
                    })
                    .collect(),
            ),
            DeValue::Table(table) => Node::Table(self.table(table)),
        };
        Tree { place, node }
    }
}
