//! Parses `.reg` files as `reg export` and the registry editor write them.

mod data;
#[cfg(test)]
mod thorough_tests;

use std::ops::Range;

use super::problems::{EscapedExcerpt, ProblemCollector};
use super::{Problem, ProblemClass};
use crate::source::{Located, SourceId};

/// A parsed Windows `.reg` file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RegistryExport {
    /// The format version in the header line. Version 5 if the header is missing.
    pub version: HeaderVersion,
    /// The registry keys in file order, including repeated ones.
    pub keys: Vec<ExportedKey>,
}

/// The format of a `.reg` file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum HeaderVersion {
    /// The header `Windows Registry Editor Version 5.00`. Strings in hexadecimal form are UTF-16.
    Version5,
    /// The header `REGEDIT4`. Strings in hexadecimal form are in the code page of the machine that wrote
    /// them.
    Regedit4,
}

/// A `[key]` section of a `.reg` file, with its values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExportedKey {
    /// The path of the registry key, without the brackets and the `-` of a deletion.
    pub path: Located<String>,
    /// Whether importing the file deletes this registry key, which is written as `[-key]`.
    pub deleted: bool,
    /// The values of the key, in file order.
    pub values: Vec<ExportedValue>,
}

/// A `name=data` line of a `.reg` file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExportedValue {
    /// The unescaped name of the value. `None` for `@`, the default value.
    pub name: Option<Located<String>>,
    /// The type and content of the registry value, from the right of the `=`.
    pub data: Located<ExportedData>,
}

/// The typed data of a registry value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ExportedData {
    /// A string (`REG_SZ`), written in quotes or as `hex(1):`.
    Sz(String),
    /// A string with environment variables such as `%ProgramFiles%` (`REG_EXPAND_SZ`).
    ExpandSz(String),
    /// `REG_DWORD`, a 32-bit number.
    Dword(u32),
    /// `REG_MULTI_SZ`, a list of strings.
    MultiSz(Vec<String>),
    /// The raw bytes of a registry value of any type that is not decoded, such as `REG_BINARY`.
    Binary {
        /// The number of the registry type; 3 is `REG_BINARY`.
        kind: u32,
        /// The raw content of the value.
        bytes: Vec<u8>,
    },
    /// The marker `-`, which deletes the registry value when the file is imported.
    Deleted,
}

/// Reads a `.reg` file; a line that cannot be read is reported and left out.
pub fn read(source: SourceId, text: &str) -> (RegistryExport, Vec<Problem>) {
    let mut parser = RegFileParser {
        text,
        lines: LineSpans { text, next_offset: 0 },
        problems: ProblemCollector::new(source),
        export: RegistryExport { version: HeaderVersion::Version5, keys: Vec::new() },
        current_key: CurrentKey::None,
    };
    parser.parse_header();
    while let Some(line) = parser.lines.next() {
        parser.parse_line(line);
    }
    (parser.export, parser.problems.into_problems())
}

/// The key that the following value lines belong to.
enum CurrentKey {
    /// No `[key]` line has been parsed yet.
    None,
    /// Values belong to the most recently parsed `[key]` line.
    Last,
    /// The last `[key]` line was malformed, so its values are parsed and then dropped.
    Unreadable,
}

struct RegFileParser<'a> {
    text: &'a str,
    lines: LineSpans<'a>,
    problems: ProblemCollector,
    export: RegistryExport,
    current_key: CurrentKey,
}

impl RegFileParser<'_> {
    fn parse_header(&mut self) {
        const HEADER_HELP: &str =
            "the first line must be `Windows Registry Editor Version 5.00` or `REGEDIT4`";
        let after_header = self.lines.next_offset;
        let Some(line) = self.lines.next() else {
            return self.report_malformed(0..0, format_args!("the file is empty"), HEADER_HELP);
        };
        match self.text[line.clone()].trim_end_matches(WHITESPACE) {
            VERSION_5_HEADER => {}
            VERSION_4_HEADER => self.export.version = HeaderVersion::Regedit4,
            "" => {
                self.report_malformed(
                    line,
                    format_args!("the first line is empty, so Windows does not import the file"),
                    HEADER_HELP,
                );
            }
            other => {
                self.report_malformed(
                    line,
                    format_args!("`{}` is not the header of a .reg file", EscapedExcerpt(other)),
                    HEADER_HELP,
                );
                // A file whose header is merely missing starts with a comment, a key or a blank line.
                if other.trim_start_matches(WHITESPACE).starts_with(['[', ';', '"', '@']) {
                    self.lines.next_offset = after_header;
                }
            }
        }
    }

    fn parse_line(&mut self, line: Range<usize>) {
        let line = trim_span(self.text, line);
        let content = &self.text[line.clone()];
        match content.as_bytes().first() {
            None | Some(b';') => {}
            // `copy a.reg+b.reg` leaves repeated headers and a final Ctrl-Z in the file. Windows ignores both
            // on import.
            _ if matches!(
                content.trim_start_matches('\u{feff}'),
                VERSION_5_HEADER | VERSION_4_HEADER | "\u{1a}"
            ) => {}
            Some(b'[') => self.parse_key(line),
            Some(b'@') => self.parse_value(None, line.start + 1, line),
            Some(b'"') => {
                if let Some(string) = self.parse_string(line.start..line.end) {
                    let after = string.place.span().end;
                    self.parse_value(Some(string), after, line);
                }
            }
            Some(_) => self.report_malformed(
                line,
                format_args!("`{}` is neither a key nor a value", EscapedExcerpt(content)),
                "write a key as `[HKEY_LOCAL_MACHINE\\...]`, and a value as `\"name\"=data` or `@=data`",
            ),
        }
    }

    fn parse_key(&mut self, line: Range<usize>) {
        self.current_key = CurrentKey::Unreadable;
        let content = &self.text[line.clone()];
        // A key name may hold `]`, so the last one closes.
        let Some(close) = content.rfind(']') else {
            let message = format_args!("`{}` has no closing `]`", EscapedExcerpt(content));
            return self.report_malformed(line, message, "end the key with `]`, on the same line");
        };
        let deleted = content[1..close].starts_with('-');
        let path = line.start + 1 + usize::from(deleted)..line.start + close;
        if path.is_empty() {
            let whole = line.start..line.start + close + 1;
            return self.report_malformed(
                whole,
                format_args!("the key has no name"),
                "write the full path of the key",
            );
        }
        let rest = trim_span(self.text, line.start + close + 1..line.end);
        if !self.is_end_of_line(&rest) {
            let message =
                format_args!("unexpected `{}` after the key", EscapedExcerpt(&self.text[rest.clone()]));
            self.report_malformed(rest, message, "write nothing after the `]`");
        }
        let path = Located::new(
            self.text[path.clone()].trim_end_matches('\\').to_owned(),
            self.problems.place_of_span(path),
        );
        self.export.keys.push(ExportedKey { path, deleted, values: Vec::new() });
        self.current_key = CurrentKey::Last;
    }

    /// Parses the rest of a value line, starting at the offset `after` just past the name.
    fn parse_value(&mut self, name: Option<Located<String>>, after: usize, line: Range<usize>) {
        let rest = trim_span(self.text, after..line.end);
        if !self.text[rest.clone()].starts_with('=') {
            let message = format_args!("`{}` has no `=`", EscapedExcerpt(&self.text[line.clone()]));
            return self.report_malformed(line, message, "write the data as `\"name\"=data`");
        }
        let named = line.start..rest.start + 1;
        let right = trim_span(self.text, rest.start + 1..line.end);
        // The data is parsed even without a key, because it may continue on the next lines.
        let data = self.parse_data(named.clone(), right);
        let key = match self.current_key {
            CurrentKey::Unreadable => return,
            CurrentKey::Last => self.export.keys.last_mut(),
            CurrentKey::None => None,
        };
        match (key, data) {
            (None, _) => self.report_malformed(
                named,
                format_args!("a value comes before the first key"),
                "put the `[key]` that it belongs to above it",
            ),
            (Some(key), Some(data)) => key.values.push(ExportedValue { name, data }),
            (Some(_), None) => {}
        }
    }

    /// Parses a quoted string at the start of `span`. Its location includes the quotes.
    fn parse_string(&mut self, span: Range<usize>) -> Option<Located<String>> {
        let mut value = String::new();
        let mut from = span.start + 1;
        loop {
            let Some(special) = self.text[from..span.end].find(['"', '\\']) else {
                let message =
                    format_args!("`{}` has no closing `\"`", EscapedExcerpt(&self.text[span.clone()]));
                let help = "end the string with `\"`; a backslash in a string is written `\\\\`";
                self.report_malformed(span, message, help);
                return None;
            };
            let special = from + special;
            value.push_str(&self.text[from..special]);
            if self.text.as_bytes()[special] == b'"' {
                return Some(Located::new(value, self.problems.place_of_span(span.start..special + 1)));
            }
            match self.text[special + 1..span.end].chars().next() {
                Some(escaped @ ('"' | '\\')) => {
                    value.push(escaped);
                    from = special + 2;
                }
                following => {
                    // An import drops the backslash, as Wine's tests of `reg import` show.
                    from = special + 1;
                    let escape = special..from + following.map_or(0, char::len_utf8);
                    let message = format_args!(
                        "`{}` is not a valid escape, so an import drops the backslash",
                        EscapedExcerpt(&self.text[escape.clone()])
                    );
                    let help = format_args!("write a backslash in a string as `\\\\`");
                    self.problems.push_problem(ProblemClass::Suspicious, escape, message, help);
                }
            }
        }
    }

    /// Extends the span of a string over further lines, because exports do not escape line breaks. A quote in
    /// the middle of a later line belongs to another value.
    fn extend_multiline_string(&mut self, span: Range<usize>) -> Range<usize> {
        let mut is_escaped = false;
        let closing = self.text[span.start + 1..].bytes().position(|byte| {
            let closes = byte == b'"' && !is_escaped;
            is_escaped = byte == b'\\' && !is_escaped;
            closes
        });
        let Some(end) = closing.map(|at| span.start + at + 2).filter(|end| *end > span.end) else {
            return span;
        };
        let mut lines = LineSpans { text: self.text, next_offset: end };
        if lines.next().is_some_and(|rest| !trim_span(self.text, rest).is_empty()) {
            return span;
        }
        self.lines = lines;
        span.start..end
    }

    /// Whether the trimmed rest of a line is empty or only a `;` comment.
    fn is_end_of_line(&self, rest: &Range<usize>) -> bool {
        rest.is_empty() || self.text.as_bytes()[rest.start] == b';'
    }

    fn report_malformed(&mut self, span: Range<usize>, message: std::fmt::Arguments<'_>, help: &str) {
        self.problems.push_problem(ProblemClass::Malformed, span, message, format_args!("{help}"));
    }
}

#[doc(hidden)]
pub const VERSION_5_HEADER: &str = "Windows Registry Editor Version 5.00";
#[doc(hidden)]
pub const VERSION_4_HEADER: &str = "REGEDIT4";

const WHITESPACE: [char; 3] = [' ', '\t', '\r'];

/// Shrinks `span` to exclude leading and trailing whitespace.
fn trim_span(text: &str, span: Range<usize>) -> Range<usize> {
    let content = text[span.clone()].trim_end_matches(WHITESPACE);
    let end = span.start + content.len();
    end - content.trim_start_matches(WHITESPACE).len()..end
}

/// An iterator over the byte ranges of lines, without their line feeds.
struct LineSpans<'a> {
    text: &'a str,
    next_offset: usize,
}

impl Iterator for LineSpans<'_> {
    type Item = Range<usize>;

    fn next(&mut self) -> Option<Range<usize>> {
        let start = self.next_offset;
        if start >= self.text.len() {
            return None;
        }
        let end = self.text[start..].find('\n').map_or(self.text.len(), |feed| start + feed);
        self.next_offset = end + 1;
        Some(start..end)
    }
}
