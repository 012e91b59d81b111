//! The fast path of the TOML parser: builds a [`Tree`] directly from the events of `toml_parser`.
//!
//! It gives up on syntax errors, dotted keys in inline tables, and dates. The `toml` crate then parses the file and
//! explains the errors. Tests check that both give the same tree.
//!
//! The fast path exists for large files. The `toml` crate builds a tree of its own, which must then be
//! copied. With it, validating an estate of 2 MB takes about half as much time again and a quarter more
//! memory, and a file of tiny tables comes close to the memory limit of `tests/limits.rs`.

mod builder;

use std::borrow::Cow;
use std::ops::Range;

use callboard_sim::model::spelling::{is_plain_word, is_printable_ascii};
use memchr::memmem;
use toml_parser::decoder::{Encoding, ScalarKind};
use toml_parser::lexer::Token;
use toml_parser::parser::{
    Event, EventKind, EventReceiver, RecursionGuard, ValidateWhitespace, parse_document,
};
use toml_parser::{ErrorSink, ParseError, Source, Span};

use super::tree::{Node, NodeFactory, Table, Tree};
use crate::source::{Located, Place};
use builder::{InsertionOrderMap, Subtable, TableBuilder, TableOrigin};

/// The maximum nesting depth of TOML values, equal to that of the `toml` crate.
const MAX_DEPTH: u32 = 80;

/// The size in bytes of the chunks in which TOML is parsed, chosen so that a chunk's tokens stay in the CPU
/// cache.
pub(super) const CHUNK_SIZE: usize = 32 * 1024;

/// Parses a TOML file in chunks of about `chunk` bytes. Returns `None` if this fast parser cannot handle the
/// file, so that the `toml` crate must parse it.
pub(super) fn parse_in_chunks(text: &str, chunk: usize, values: &mut NodeFactory) -> Option<Table> {
    let root = TableBuilder::new(values.place(0..0), TableOrigin::Header);
    let mut parser = ChunkParser {
        source: Source::new(""),
        chunk_offset: 0,
        node_factory: values,
        root_table: root,
        current_table_path: Vec::new(),
        pending_header: None,
        pending_key: Vec::new(),
        unclosed_values: Vec::new(),
        needs_fallback: false,
    };
    let mut tokens = Vec::new();
    for chunk in split_into_chunks(text, chunk) {
        parser.parse_chunk(chunk, text, &mut tokens)?;
    }
    Some(parser.root_table.into_table())
}

/// Whether a TOML text has a stretch without table headers that is longer than in any real estate file.
pub(super) fn has_huge_chunk(text: &str) -> bool {
    split_into_chunks(text, CHUNK_SIZE).any(|chunk| chunk.len() > 32 * CHUNK_SIZE)
}

/// Splits a TOML text into chunks at table headers. A split at a line that only looks like a header, inside
/// an array or string, causes a syntax error, so the `toml` crate takes over.
fn split_into_chunks(text: &str, chunk: usize) -> impl Iterator<Item = Range<usize>> {
    let mut begin = 0;
    std::iter::from_fn(move || {
        let rest = text.as_bytes().get(begin..).filter(|rest| !rest.is_empty())?;
        let header = rest.get(chunk..).and_then(|later| memmem::find(later, b"\n["));
        let end = header.map_or(text.len(), |at| begin + chunk + at + 1);
        Some(std::mem::replace(&mut begin, end)..end)
    })
}

/// An array or inline table that is not closed yet.
enum UnclosedValue {
    Array { start: usize, items: Vec<Tree> },
    InlineTable { start: usize, key: Option<Located<String>>, entries: InsertionOrderMap<Tree> },
}

struct TableHeader {
    is_array_of_tables: bool,
    start_offset: usize,
    path: Vec<Located<String>>,
}

struct ChunkParser<'t, 'v> {
    /// The chunk of TOML text that is being parsed.
    source: Source<'t>,
    /// The byte offset in the file of the chunk that is being parsed.
    chunk_offset: usize,
    node_factory: &'v mut NodeFactory,
    root_table: TableBuilder,
    /// The path from the root to the current table, as child indexes. An array of tables means its last
    /// table.
    current_table_path: Vec<usize>,
    pending_header: Option<TableHeader>,
    /// The parts of the key before `=`.
    pending_key: Vec<Located<String>>,
    unclosed_values: Vec<UnclosedValue>,
    needs_fallback: bool,
}

/// Returns the content of a single-line ASCII string that needs no unescaping.
fn unescaped_string_content(raw: &str, encoding: Option<Encoding>) -> Option<&str> {
    let (quote, escape) = match encoding? {
        Encoding::BasicString => ('"', b'\\'),
        Encoding::LiteralString => ('\'', b'\''),
        _ => return None,
    };
    let text = raw.strip_prefix(quote)?.strip_suffix(quote)?;
    is_printable_ascii(text.as_bytes(), &[quote as u8, escape]).then_some(text)
}

impl<'t> ChunkParser<'t, '_> {
    /// Parses one chunk of TOML text. Returns `None` if this fast parser cannot handle it and the `toml`
    /// crate must parse the file; so do the methods that it calls.
    fn parse_chunk(&mut self, chunk: Range<usize>, text: &'t str, tokens: &mut Vec<Token>) -> Option<()> {
        self.chunk_offset = chunk.start;
        self.source = Source::new(&text[chunk]);
        tokens.clear();
        tokens.extend(self.source.lex());
        let mut failed = false;
        let mut errors = |_: ParseError| failed = true;
        {
            let source = self.source;
            let mut checked = ValidateWhitespace::new(self, source);
            let mut guarded = RecursionGuard::new(&mut checked, MAX_DEPTH);
            parse_document(tokens, &mut guarded, &mut errors);
        }
        (!self.needs_fallback && !failed).then_some(())
    }

    fn place(&self, span: Range<usize>) -> Place {
        self.node_factory.place(self.chunk_offset + span.start..self.chunk_offset + span.end)
    }

    fn open_table(&mut self, header: TableHeader, end: usize) -> Option<()> {
        let place = self.place(header.start_offset..end);
        let mut path = header.path;
        let key = path.pop().filter(|_| path.len() < MAX_DEPTH as usize)?;
        let mut table = &mut self.root_table;
        self.current_table_path.clear();
        for part in path {
            let known = table.subtables.position(&part.value);
            let at = match known {
                Some(at) => at,
                None => {
                    let new_table = TableBuilder::new(part.place, TableOrigin::ParentInHeader);
                    table.add_subtable(part, Subtable::Table(new_table))?
                }
            };
            self.current_table_path.push(at);
            table = table.subtable_mut(at);
        }
        let new_table = TableBuilder::new(place, TableOrigin::Header);
        let at = match (table.subtables.position(&key.value), header.is_array_of_tables) {
            (None, true) => table.add_subtable(key, Subtable::ArrayOfTables(place, vec![new_table]))?,
            (None, false) => table.add_subtable(key, Subtable::Table(new_table))?,
            (Some(at), is_array_of_tables) => {
                let (known, part) = &mut table.subtables.entries[at];
                match part {
                    Subtable::ArrayOfTables(_, tables) if is_array_of_tables => tables.push(new_table),
                    Subtable::Table(table)
                        if !is_array_of_tables && table.origin == TableOrigin::ParentInHeader =>
                    {
                        (table.origin, table.place, known.place) = (TableOrigin::Header, place, key.place);
                    }
                    _ => return None,
                }
                at
            }
        };
        self.current_table_path.push(at);
        Some(())
    }

    fn push_key(&mut self, key: Located<String>) -> Option<()> {
        let pending = match (&mut self.pending_header, self.unclosed_values.last_mut()) {
            (Some(header), _) => {
                header.path.push(key);
                return Some(());
            }
            (None, Some(UnclosedValue::InlineTable { key, .. })) => key,
            (None, Some(UnclosedValue::Array { .. })) => return None,
            (None, None) => {
                let has_room =
                    self.current_table_path.len() + self.pending_key.len() + 1 < MAX_DEPTH as usize;
                return has_room.then(|| self.pending_key.push(key));
            }
        };
        pending.replace(key).is_none().then_some(())
    }

    fn push_value(&mut self, value: Tree) -> Option<()> {
        match self.unclosed_values.last_mut() {
            Some(UnclosedValue::Array { items, .. }) => items.push(value),
            Some(UnclosedValue::InlineTable { key, entries, .. }) => {
                let key = key.take().filter(|key| entries.position(&key.value).is_none())?;
                entries.push(key, value);
            }
            None => {
                let mut table = &mut self.root_table;
                for at in &self.current_table_path {
                    table = table.subtable_mut(*at);
                }
                let key = self.pending_key.pop()?;
                for part in self.pending_key.drain(..) {
                    table = table.enter_by_dotted_key(part)?;
                }
                if !table.is_key_unused(&key.value) {
                    return None;
                }
                table.values.push(key, value);
            }
        }
        Some(())
    }

    fn close_value(&mut self, end: usize) -> Option<()> {
        let (start, node) = match self.unclosed_values.pop()? {
            UnclosedValue::Array { start, items } => (start, Node::Array(items)),
            UnclosedValue::InlineTable { start, entries, .. } => (start, Node::Table(entries.entries)),
        };
        let place = self.place(start..end);
        self.push_value(Tree { place, node })
    }

    fn read_scalar(
        &mut self,
        span: Span,
        encoding: Option<Encoding>,
        error: &mut dyn ErrorSink,
    ) -> Option<()> {
        let raw = self.source.get(Event::new_unchecked(EventKind::Scalar, encoding, span))?;
        let place = self.place(span.start()..span.end());
        if let Some(text) = unescaped_string_content(raw.as_str(), encoding) {
            let node = Node::String(self.node_factory.limit_string(text.to_owned(), place));
            return self.push_value(Tree { place, node });
        }
        let mut text = Cow::Borrowed("");
        let kind = raw.decode_scalar(&mut text, error);
        let node = match kind {
            ScalarKind::String => Node::String(self.node_factory.limit_string(text.into_owned(), place)),
            ScalarKind::Boolean(value) => Node::Boolean(value),
            ScalarKind::Float => NodeFactory::parse_float(&text),
            ScalarKind::Integer(radix) => self.node_factory.parse_integer(&text, radix.value(), place),
            ScalarKind::DateTime => return None,
        };
        self.push_value(Tree { place, node })
    }

    fn read_key(&mut self, span: Span, encoding: Option<Encoding>, error: &mut dyn ErrorSink) -> Option<()> {
        let raw = self.source.get(Event::new_unchecked(EventKind::SimpleKey, encoding, span))?;
        let mut text = Cow::Borrowed("");
        match encoding {
            None if is_plain_word(raw.as_str()) => text = Cow::Borrowed(raw.as_str()),
            _ => raw.decode_key(&mut text, error),
        }
        let place = self.place(span.start()..span.end());
        self.push_key(Located::new(text.into_owned(), place))
    }

    fn begin_header(&mut self, is_array_of_tables: bool, span: Span) {
        self.pending_header =
            Some(TableHeader { is_array_of_tables, start_offset: span.start(), path: Vec::new() });
    }

    fn end_header(&mut self, span: Span) {
        let header = self.pending_header.take();
        let entered = header.and_then(|header| self.open_table(header, span.end()));
        self.fall_back_unless(entered);
    }

    fn fall_back_unless(&mut self, done: Option<()>) {
        self.needs_fallback |= done.is_none();
    }
}

impl EventReceiver for ChunkParser<'_, '_> {
    fn std_table_open(&mut self, span: Span, _: &mut dyn ErrorSink) {
        self.begin_header(false, span);
    }

    fn std_table_close(&mut self, span: Span, _: &mut dyn ErrorSink) {
        self.end_header(span);
    }

    fn array_table_open(&mut self, span: Span, _: &mut dyn ErrorSink) {
        self.begin_header(true, span);
    }

    fn array_table_close(&mut self, span: Span, _: &mut dyn ErrorSink) {
        self.end_header(span);
    }

    fn inline_table_open(&mut self, span: Span, _: &mut dyn ErrorSink) -> bool {
        self.unclosed_values.push(UnclosedValue::InlineTable {
            start: span.start(),
            key: None,
            entries: InsertionOrderMap::default(),
        });
        true
    }

    fn inline_table_close(&mut self, span: Span, _: &mut dyn ErrorSink) {
        let closed = self.close_value(span.end());
        self.fall_back_unless(closed);
    }

    fn array_open(&mut self, span: Span, _: &mut dyn ErrorSink) -> bool {
        self.unclosed_values.push(UnclosedValue::Array { start: span.start(), items: Vec::new() });
        true
    }

    fn array_close(&mut self, span: Span, _: &mut dyn ErrorSink) {
        let closed = self.close_value(span.end());
        self.fall_back_unless(closed);
    }

    fn simple_key(&mut self, span: Span, encoding: Option<Encoding>, error: &mut dyn ErrorSink) {
        let read = self.read_key(span, encoding, error);
        self.fall_back_unless(read);
    }

    fn scalar(&mut self, span: Span, encoding: Option<Encoding>, error: &mut dyn ErrorSink) {
        let read = self.read_scalar(span, encoding, error);
        self.fall_back_unless(read);
    }

    fn error(&mut self, _: Span, _: &mut dyn ErrorSink) {
        self.needs_fallback = true;
    }
}
