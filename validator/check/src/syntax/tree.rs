//! A syntax tree for TOML in which every key and value has a source location.

use std::ops::Range;

use toml::de::{DeTable, DeValue};

use super::{Complaint, Complaints, mistakes};
use crate::source::limits::truncate_at_char_boundary;
use crate::source::{Located, Place, SourceId};

/// A TOML value with its source location.
#[derive(Debug, Clone, PartialEq)]
pub struct Tree {
    /// The source location of the value. For a table with a header, that of the header.
    pub place: Place,
    /// The parsed TOML value.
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

/// The entries of a TOML table, in file order.
pub type Table = Vec<(Located<String>, Tree)>;

impl Node {
    /// Returns the type of the value for use in messages, such as "an array".
    pub(crate) fn kind(&self) -> &'static str {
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
    /// Returns the value of `key`, if this is a table that has it.
    pub fn get(&self, key: &str) -> Option<&Tree> {
        match &self.node {
            Node::Table(table) => table.iter().find(|(name, _)| name.value == key).map(|(_, value)| value),
            _ => None,
        }
    }

    /// Returns the value of `key` mutably, and inserts an empty table if it is missing. `None` if this is not
    /// a table.
    pub(crate) fn table_at(&mut self, key: &str, place: Place) -> Option<&mut Tree> {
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

    /// Sets `key` of this TOML table to `value`, replacing any existing entry.
    pub(crate) fn put(&mut self, key: Located<String>, value: Tree) {
        if let Node::Table(table) = &mut self.node {
            table.retain(|(name, _)| name.value != key.value);
            table.push((key, value));
        }
    }

    /// Removes `key` from this table and returns its value.
    pub fn take(&mut self, key: &str) -> Option<Tree> {
        match &mut self.node {
            Node::Table(table) => {
                let position = table.iter().position(|(name, _)| name.value == key)?;
                Some(table.remove(position).1)
            }
            _ => None,
        }
    }

    /// Returns the content, if this TOML value is a string.
    pub fn text(&self) -> Option<&str> {
        match &self.node {
            Node::String(text) => Some(text),
            _ => None,
        }
    }
}

/// Parses a TOML file. Returns the parts that could be parsed, and the syntax errors.
pub fn parse(source: SourceId, text: &str) -> (Tree, Vec<Complaint>) {
    let mut values = NodeFactory::new(source);
    let table = parse_with_recovery(text, &mut values);
    let place = Place::new(source, 0..0);
    (Tree { place, node: Node::Table(table) }, values.complaints.into_list())
}

/// Parses a single TOML value, such as a command-line argument. Returns `None` if it is invalid.
pub(crate) fn parse_value(text: &str, place: Place) -> Option<Tree> {
    let mut values = NodeFactory { text_offset: place.start as usize, ..NodeFactory::new(place.source) };
    let read = DeValue::parse(text).ok()?;
    let value = values.convert_value(read.into_inner(), place);
    values.complaints.into_list().is_empty().then_some(value)
}

/// Parses with the `toml` crate, which recovers from errors.
fn parse_with_recovery(text: &str, values: &mut NodeFactory) -> Table {
    // This keeps only the first error, so a valid file is spared the count of them.
    if let Ok(table) = DeTable::parse(text) {
        return values.convert_table(table.into_inner());
    }

    let (table, errors) = DeTable::parse_recoverable(truncate_after_error_limit(text));
    let mut lines = Vec::new();
    for error in errors.iter().take(MAX_SYNTAX_ERRORS) {
        let span = error.span().unwrap_or(0..0);
        let start =
            memchr::memrchr(b'\n', &text.as_bytes()[..span.start.min(text.len())]).map_or(0, |end| end + 1);
        // Only the first error of a line is reported, because the others usually follow from it.
        if !lines.contains(&start) {
            lines.push(start);
            let line: String =
                text[start..].chars().take_while(|c| *c != '\n').take(MAX_STRING_LEN).collect();
            let (message, help) = mistakes::explain_syntax_error(&line, &join_lines(error.message()));
            values.complaints.push("SYN001", values.place(span), || (message, Some(help)));
        }
    }
    drop(errors);
    values.convert_table(table.into_inner())
}

/// Truncates a text that has more syntax errors than will be reported. The `toml` crate stores every error at
/// hundreds of bytes each, so errors are first counted chunk by chunk.
fn truncate_after_error_limit(text: &str) -> &str {
    let errors = |text: &str| DeTable::parse_recoverable(text).1.len();
    let (mut start, mut suspected) = (0, 0);
    while let Some(end) = (start + CHUNK_SIZE..text.len()).find(|end| text.is_char_boundary(*end)) {
        suspected += errors(&text[start..end]);
        // A chunk that starts inside a value has spurious errors. Parsing from the start of the file confirms
        // them, and happens rarely enough to keep the cost linear.
        if suspected > end / 8 {
            if errors(&text[..end]) > 4 * MAX_SYNTAX_ERRORS {
                return &text[..end];
            }
            suspected = 0;
        }
        start = end;
    }
    text
}

const CHUNK_SIZE: usize = 32 * 1024;
const MAX_SYNTAX_ERRORS: usize = 50;
/// The maximum length of a string value in bytes. Names, paths and lesson texts are far shorter.
const MAX_STRING_LEN: usize = 8_192;

fn join_lines(message: &str) -> String {
    message.lines().map(str::trim).collect::<Vec<_>>().join(", ")
}

/// Converts parsed values to tree nodes, and reports oversized strings and numbers.
struct NodeFactory {
    source: SourceId,
    /// The offset of the parsed text in its file.
    text_offset: usize,
    complaints: Complaints,
}

impl NodeFactory {
    fn new(source: SourceId) -> Self {
        NodeFactory { source, text_offset: 0, complaints: Complaints::default() }
    }

    fn place(&self, span: Range<usize>) -> Place {
        Place::new(self.source, self.text_offset + span.start..self.text_offset + span.end)
    }

    /// Returns a parsed string, truncated and reported if it exceeds the length limit.
    fn limit_string(&mut self, mut text: String, place: Place) -> String {
        if text.len() > MAX_STRING_LEN {
            let message = format!("this text has {} bytes; the limit is {MAX_STRING_LEN}", text.len());
            self.complaints.push("SYN003", place, || (message, None));
            truncate_at_char_boundary(&mut text, MAX_STRING_LEN);
            text.shrink_to_fit();
        }
        text
    }

    fn parse_integer(&mut self, digits: &str, radix: u32, place: Place) -> Node {
        Node::Integer(i64::from_str_radix(digits, radix).unwrap_or_else(|_| {
            let message = || format!("the number `{digits}` is too large");
            self.complaints.push("SYN003", place, || (message(), None));
            0
        }))
    }

    fn convert_table(&mut self, table: DeTable<'_>) -> Table {
        let mut entries: Table = table
            .into_iter()
            .map(|(key, value)| {
                let place = self.place(key.span());
                let name = Located::new(key.into_inner().into_owned(), place);
                let place = self.place(value.span());
                (name, self.convert_value(value.into_inner(), place))
            })
            .collect();
        entries.sort_by_key(|(name, _)| name.place);
        entries
    }

    fn convert_value(&mut self, value: DeValue<'_>, place: Place) -> Tree {
        let node = match value {
            DeValue::String(text) => Node::String(self.limit_string(text.into_owned(), place)),
            DeValue::Boolean(value) => Node::Boolean(value),
            DeValue::Datetime(moment) => Node::String(moment.to_string()),
            DeValue::Float(number) => Node::Float(number.as_str().parse().unwrap_or(f64::NAN)),
            DeValue::Integer(number) => self.parse_integer(number.as_str(), number.radix(), place),
            DeValue::Array(items) => Node::Array(
                items
                    .into_iter()
                    .map(|item| {
                        let place = self.place(item.span());
                        self.convert_value(item.into_inner(), place)
                    })
                    .collect(),
            ),
            DeValue::Table(table) => Node::Table(self.convert_table(table)),
        };
        Tree { place, node }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::source::Sources;

    fn parse_text(text: &str) -> (Tree, Vec<Complaint>) {
        let mut sources = Sources::default();
        let source = sources.add("x.toml", text);
        parse(source, text)
    }

    #[test]
    fn keys_keep_the_order_and_the_places_of_the_file() {
        let text = "b = 1\na = \"x\"\n[[c]]\nd = true\n";
        let (tree, complaints) = parse_text(text);
        assert_eq!(complaints, []);
        let Node::Table(entries) = &tree.node else { panic!("a file is a table") };
        let keys: Vec<_> = entries.iter().map(|(key, _)| key.value.as_str()).collect();
        assert_eq!(keys, ["b", "a", "c"]);
        assert_eq!(&text[entries[1].1.place.span()], "\"x\"");
    }

    #[test]
    fn a_syntax_error_has_a_place_and_the_rest_is_still_read() {
        let (tree, complaints) = parse_text("a = \nb = 2\n");
        assert_eq!(complaints.len(), 1);
        assert_eq!(complaints[0].code, "SYN001");
        assert!(tree.get("b").is_some());
    }

    #[test]
    fn unbounded_nesting_is_rejected() {
        let (_, complaints) = parse_text(&"[".repeat(2_000_000));
        assert!(!complaints.is_empty());
        let (_, complaints) = parse_text(&format!("a = {}", "[".repeat(2_000_000)));
        assert!(!complaints.is_empty());
    }
}
