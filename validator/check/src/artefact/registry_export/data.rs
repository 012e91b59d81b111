//! Parses the data of a registry value: the part to the right of the `=`.

use std::ops::Range;

use super::{ExportedData, HeaderVersion, RegFileParser, trim_span};
use crate::artefact::ProblemClass;
use crate::artefact::problems::EscapedExcerpt;
use crate::source::Located;
use crate::words::names::strip_prefix_ignore_case;

const REG_SZ: u32 = 1;
const REG_EXPAND_SZ: u32 = 2;
const REG_BINARY: u32 = 3;
const REG_DWORD: u32 = 4;
const REG_MULTI_SZ: u32 = 7;

const DATA_SYNTAX_HELP: &str = "data is a string in quotes, `dword:`, `hex:`, `hex(n):` or `-`";
const HEX_SYNTAX_HELP: &str = "bytes are two hexadecimal digits each, with a comma between them";

impl RegFileParser<'_> {
    /// Parses the data in the trimmed span `right`. `named` is the span of the name and the `=`, for errors.
    pub(super) fn parse_data(
        &mut self,
        named: Range<usize>,
        right: Range<usize>,
    ) -> Option<Located<ExportedData>> {
        if self.text[right.clone()].starts_with('"') {
            let right = self.extend_multiline_string(right);
            let string = self.parse_string(right.clone())?;
            self.expect_end_of_line(string.place.span().end..right.end)?;
            return Some(string.map(ExportedData::Sz));
        }
        let word = self.strip_comment(right);
        let content = &self.text[word.clone()];
        if content.is_empty() {
            let message = format_args!("`{}` has no data", EscapedExcerpt(&self.text[named.clone()]));
            self.report_malformed(named, message, DATA_SYNTAX_HELP);
            None
        } else if content == "-" {
            Some(Located::new(ExportedData::Deleted, self.problems.place_of_span(word)))
        } else if let Some(digits) = strip_prefix_ignore_case(content, "dword:") {
            self.parse_dword(digits.trim(), word)
        } else if let Some((kind, digits)) = split_hex_prefix(content) {
            self.parse_hex(kind, word.end - digits.len()..word.end, word.start)
        } else {
            self.report_malformed(
                word,
                format_args!("`{}` is not registry data", EscapedExcerpt(content)),
                DATA_SYNTAX_HELP,
            );
            None
        }
    }

    fn expect_end_of_line(&mut self, rest: Range<usize>) -> Option<()> {
        let rest = trim_span(self.text, rest);
        if self.is_end_of_line(&rest) {
            return Some(());
        }
        let message =
            format_args!("unexpected `{}` after the string", EscapedExcerpt(&self.text[rest.clone()]));
        self.report_malformed(rest, message, "a quote in a string is written `\\\"`");
        None
    }

    fn parse_dword(&mut self, digits: &str, word: Range<usize>) -> Option<Located<ExportedData>> {
        let Some(number) = parse_hex_u32(digits) else {
            let message = format_args!("`{}` is not a dword", EscapedExcerpt(digits));
            self.report_malformed(word, message, "a dword has one to eight hexadecimal digits");
            return None;
        };
        Some(Located::new(ExportedData::Dword(number), self.problems.place_of_span(word)))
    }

    /// Parses the hexadecimal bytes of a registry value, from `segment` and the lines that continue it. The
    /// value's data as a whole starts at offset `start`.
    fn parse_hex(
        &mut self,
        kind: u32,
        mut segment: Range<usize>,
        start: usize,
    ) -> Option<Located<ExportedData>> {
        let mut bytes = HexBytes { bytes: Vec::new(), byte_may_follow: true, is_valid: true };
        loop {
            let continued = self.text[segment.clone()].ends_with('\\');
            let digits = segment.start..segment.end - usize::from(continued);
            self.parse_hex_segment(digits, &mut bytes);
            if !continued {
                break;
            }
            let Some(next) = self.next_continuation_line() else {
                let backslash = segment.end - 1..segment.end;
                let message = format_args!("the `\\` is not followed by more bytes");
                self.report_malformed(backslash, message, "put the rest of the bytes on the next line");
                return None;
            };
            segment = next;
        }
        if !bytes.is_valid {
            return None;
        }
        let data = self.decode_bytes(kind, bytes.bytes, start..segment.end)?;
        Some(Located::new(data, self.problems.place_of_span(start..segment.end)))
    }

    fn parse_hex_segment(&mut self, segment: Range<usize>, bytes: &mut HexBytes) {
        let mut from = segment.start;
        for (index, token) in self.text[segment].split(',').enumerate() {
            let span = trim_span(self.text, from..from + token.len());
            if index > 0 {
                let comma = from - 1;
                if bytes.byte_may_follow {
                    bytes.is_valid = false;
                    self.report_malformed(
                        comma..comma + 1,
                        format_args!("a byte is missing before the `,`"),
                        HEX_SYNTAX_HELP,
                    );
                }
                bytes.byte_may_follow = true;
            }
            from += token.len() + 1;
            if span.is_empty() {
                continue;
            }
            let token = &self.text[span.clone()];
            let byte =
                parse_hex_u32(token).filter(|_| token.len() <= 2).and_then(|byte| u8::try_from(byte).ok());
            match byte {
                Some(byte) if bytes.byte_may_follow => bytes.bytes.push(byte),
                Some(_) => {
                    bytes.is_valid = false;
                    self.report_malformed(
                        span,
                        format_args!("a `,` is missing before `{token}`"),
                        HEX_SYNTAX_HELP,
                    );
                }
                None => {
                    bytes.is_valid = false;
                    self.report_malformed(
                        span,
                        format_args!("`{}` is not a byte", EscapedExcerpt(token)),
                        HEX_SYNTAX_HELP,
                    );
                }
            }
            bytes.byte_may_follow = false;
        }
    }

    /// Consumes the next line that continues a hex value, skipping comments. Stops at a new key or value.
    fn next_continuation_line(&mut self) -> Option<Range<usize>> {
        let mut before = self.lines.next_offset;
        while let Some(line) = self.lines.next() {
            let line = trim_span(self.text, line);
            match self.text.as_bytes().get(line.start).filter(|_| !line.is_empty()) {
                Some(b';') => before = self.lines.next_offset,
                None => {}
                Some(b'[' | b'"' | b'@') => break,
                Some(_) => return Some(self.strip_comment(line)),
            }
        }
        self.lines.next_offset = before;
        None
    }

    fn strip_comment(&self, span: Range<usize>) -> Range<usize> {
        let end = self.text[span.clone()].find(';').map_or(span.end, |comment| span.start + comment);
        trim_span(self.text, span.start..end)
    }

    fn decode_bytes(&mut self, kind: u32, bytes: Vec<u8>, span: Range<usize>) -> Option<ExportedData> {
        match kind {
            REG_SZ | REG_EXPAND_SZ => self.decode_string(&bytes, span).map(|mut text| {
                // A string ends at its first NUL, whatever else the buffer held.
                text.truncate(text.find('\0').unwrap_or(text.len()));
                if kind == REG_SZ { ExportedData::Sz(text) } else { ExportedData::ExpandSz(text) }
            }),
            REG_MULTI_SZ => self.decode_string(&bytes, span).map(|list| {
                let strings = list.split('\0').map(str::to_owned);
                ExportedData::MultiSz(if list.is_empty() { Vec::new() } else { strings.collect() })
            }),
            REG_DWORD => Some(match <[u8; 4]>::try_from(bytes.as_slice()) {
                Ok(number) => ExportedData::Dword(u32::from_le_bytes(number)),
                Err(_) => ExportedData::Binary { kind, bytes },
            }),
            _ => Some(ExportedData::Binary { kind, bytes }),
        }
    }

    /// Decodes the bytes of a string value, and removes trailing NULs.
    fn decode_string(&mut self, bytes: &[u8], span: Range<usize>) -> Option<String> {
        let text = match self.export.version {
            // The file does not name its code page, so Windows-1252 is assumed, as for the file's own text.
            HeaderVersion::Regedit4 => {
                encoding_rs::WINDOWS_1252.decode_without_bom_handling(bytes).0.into_owned()
            }
            HeaderVersion::Version5 => {
                let (units, remainder) = bytes.as_chunks();
                if !remainder.is_empty() {
                    let message = format_args!("{} bytes are not UTF-16 text", bytes.len());
                    self.report_malformed(
                        span,
                        message,
                        "UTF-16 has two bytes for each character; one is missing",
                    );
                    return None;
                }
                char::decode_utf16(units.iter().copied().map(u16::from_le_bytes))
                    .map(|character| character.unwrap_or(char::REPLACEMENT_CHARACTER))
                    .collect()
            }
        };
        if text.contains(char::REPLACEMENT_CHARACTER) {
            let message = format_args!("some bytes are not readable characters");
            let help = format_args!("export the key again: `reg export \"KEY\" FILE.reg`");
            self.problems.push_problem(ProblemClass::Suspicious, span, message, help);
        }
        Some(text.trim_end_matches('\0').to_owned())
    }
}

/// The bytes of a hexadecimal registry value that have been parsed so far, across its lines.
struct HexBytes {
    bytes: Vec<u8>,
    /// Whether the next token of a hexadecimal value may be a byte: at the start, or after a comma.
    byte_may_follow: bool,
    is_valid: bool,
}

/// Splits `hex:...` or `hex(n):...` into the registry type and the digits.
fn split_hex_prefix(content: &str) -> Option<(u32, &str)> {
    let rest = strip_prefix_ignore_case(content, "hex")?;
    if let Some(digits) = rest.strip_prefix(':') {
        return Some((REG_BINARY, digits));
    }
    let (kind, digits) = rest.strip_prefix('(')?.split_once("):")?;
    Some((parse_hex_u32(kind)?, digits))
}

/// Parses one to eight hexadecimal digits. Unlike `from_str_radix`, it rejects a sign.
fn parse_hex_u32(digits: &str) -> Option<u32> {
    let plain = (1..=8).contains(&digits.len()) && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    plain.then(|| u32::from_str_radix(digits, 16).ok()).flatten()
}
