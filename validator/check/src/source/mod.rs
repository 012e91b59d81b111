//! Input files and source locations in them.
//!
//! Files are read and decoded here. `xel` parses the binary format of Extended Events files.

pub mod conversion;
pub mod files;
pub mod input;
pub mod limits;
pub mod text;
pub mod today;
#[doc(hidden)]
pub mod xel;

use std::ops::Range;

use std::sync::OnceLock;

use memchr::memchr_iter;

use text::{Decoded, Encoding};

/// The file name under which the command line appears in [`crate::source::Sources`]. Paths in it are relative
/// to the working directory.
pub(crate) const COMMAND_LINE: &str = "command line";

/// The index of a file in [`Sources`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SourceId(u32);

impl SourceId {
    /// Returns the file's index. Files are numbered in the order in which they were read.
    pub fn number(self) -> u32 {
        self.0
    }
}

/// A source location: a byte range in the decoded text of one file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// The input file that the source location is in.
    pub source: SourceId,
    /// The offset of the first byte of the source location.
    pub start: u32,
    /// The offset just past the last byte of the source location.
    pub end: u32,
}

impl Place {
    /// Creates the location of the byte range `span` in `source`.
    pub fn new(source: SourceId, span: Range<usize>) -> Self {
        let clamp = |byte: usize| u32::try_from(byte).unwrap_or(u32::MAX);
        Place { source, start: clamp(span.start), end: clamp(span.end) }
    }

    /// Rebuilds a location from a [`SourceId::number`] and two byte offsets.
    pub fn from_parts(source: u32, start: u32, end: u32) -> Self {
        Place { source: SourceId(source), start, end }
    }

    /// Returns this source location with `offset` added to its file index, for use after its file list
    /// ([`Sources`]) was appended to another.
    pub(crate) fn with_source_offset(self, offset: u32) -> Self {
        Place { source: SourceId(self.source.0 + offset), ..self }
    }

    /// Returns the byte range, for slicing the file's text.
    pub fn span(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }
}

/// A value together with the source location where it is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Located<T> {
    /// The value that was parsed at this source location.
    pub value: T,
    /// The source location of the value.
    pub place: Place,
}

impl<T> Located<T> {
    /// Attaches the source location `place` to `value`.
    pub fn new(value: T, place: Place) -> Self {
        Located { value, place }
    }

    /// Converts the value and keeps its source location.
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Located<U> {
        Located { value: convert(self.value), place: self.place }
    }

    /// Borrows the value and keeps its source location.
    pub(crate) fn as_ref(&self) -> Located<&T> {
        Located { value: &self.value, place: self.place }
    }
}

/// An input file, decoded to text.
#[derive(Debug, Clone)]
pub struct Source {
    /// The file name, as the user or the referring file wrote it.
    pub name: String,
    /// The decoded content of the file.
    pub text: String,
    /// The encoding that the file was saved in.
    pub encoding: Encoding,
    /// The byte offset of each line. Computed lazily, because most files have nothing to report.
    line_starts: OnceLock<Vec<usize>>,
    quotable_text: OnceLock<String>,
}

/// A line and column for messages. Both count from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// The line number, from 1.
    pub line: usize,
    /// The column in characters, from 1.
    pub column: usize,
}

impl Source {
    /// Returns the text for excerpts, which `mask` makes once.
    pub fn quotable_text(&self, mask: fn(&str) -> std::borrow::Cow<'_, str>) -> &str {
        self.quotable_text.get_or_init(|| mask(&self.text).into_owned())
    }

    /// Converts a byte offset to a line and column. Offsets past the end are clamped.
    pub fn position(&self, byte: usize) -> Position {
        let byte = byte.min(self.text.len());
        let line_starts = self.line_starts.get_or_init(|| {
            std::iter::once(0)
                .chain(memchr_iter(b'\n', self.text.as_bytes()).map(|newline| newline + 1))
                .collect()
        });
        let line = line_starts.partition_point(|start| *start <= byte);
        let start = line_starts[line - 1];
        let column = self.text.get(start..byte).map_or(byte - start, |before| before.chars().count()) + 1;
        Position { line, column }
    }
}

/// All files read during one validation, in the order in which they were read.
#[derive(Debug, Clone, Default)]
pub struct Sources(Vec<Source>);

impl Sources {
    /// Adds a UTF-8 file and returns its id.
    pub fn add(&mut self, name: impl Into<String>, text: impl Into<String>) -> SourceId {
        self.add_decoded(name, Decoded { text: text.into(), encoding: Encoding::Utf8 })
    }

    /// Adds a decoded file with its original encoding, and returns its id.
    pub fn add_decoded(&mut self, name: impl Into<String>, decoded: Decoded) -> SourceId {
        let Decoded { text, encoding } = decoded;
        self.0.push(Source {
            name: name.into(),
            text,
            encoding,
            line_starts: OnceLock::new(),
            quotable_text: OnceLock::new(),
        });
        SourceId(u32::try_from(self.0.len() - 1).expect("fewer than 2^32 files"))
    }

    /// Appends the input files of `other` to this list. Returns the offset that was added to their ids.
    pub(crate) fn append(&mut self, other: Sources) -> u32 {
        let offset = u32::try_from(self.0.len()).expect("fewer than 2^32 files");
        self.0.extend(other.0);
        offset
    }

    /// Returns the id of the file that was read first.
    pub fn first(&self) -> Option<SourceId> {
        (!self.0.is_empty()).then_some(SourceId(0))
    }

    /// Iterates over the files in the order in which they were read.
    pub fn iter(&self) -> impl Iterator<Item = &Source> {
        self.0.iter()
    }

    /// Iterates over the file names.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|source| source.name.as_str())
    }

    /// Returns the file with this id.
    pub fn get(&self, id: SourceId) -> &Source {
        &self.0[id.0 as usize]
    }

    /// Returns the line and column at which a source location starts.
    pub fn position(&self, place: Place) -> Position {
        self.get(place.source).position(place.start as usize)
    }
}
