//! Writes JSON that is safe in a terminal and in the log of a build.

use std::io::{self, BufWriter, Write};

use callboard_sim::model::spelling::is_printable_ascii;
use callboard_text::{is_ci_log_command_at, is_unprintable};
use serde::Serialize;

use crate::error::Error;

const BUFFER_SIZE: usize = 1 << 16;

/// Writes a value as pretty-printed JSON.
pub fn write_json(value: &impl Serialize, out: &mut dyn Write) -> Result<(), Error> {
    write_escaped_json(out, &|out| serde_json::to_writer_pretty(out, value))
}

/// Writes a value as one line of JSON.
pub(crate) fn write_json_line(value: &impl Serialize, out: &mut dyn Write) -> Result<(), Error> {
    write_escaped_json(out, &|out| serde_json::to_writer(out, value))
}

fn write_escaped_json(
    out: &mut dyn Write,
    write: &dyn Fn(&mut dyn Write) -> serde_json::Result<()>,
) -> Result<(), Error> {
    let mut out = EscapingWriter { out: BufWriter::with_capacity(BUFFER_SIZE, out), pending: Vec::new() };
    write(&mut out).map_err(io::Error::from)?;
    writeln!(out)?;
    Ok(out.flush()?)
}

/// A writer that escapes the characters that JSON allows in strings but [`callboard_text::printable`] does not.
/// It relies on `serde_json` writing each unescaped run of characters in one call.
struct EscapingWriter<W> {
    out: W,
    /// Text that is not escaped yet. Most calls write a few bytes, which are quicker to check together.
    pending: Vec<u8>,
}

impl<W: Write> EscapingWriter<W> {
    fn write_pending(&mut self) -> io::Result<()> {
        let text = str::from_utf8(&self.pending).map_err(io::Error::other)?;
        // These line breaks lie between the values: `serde_json` has escaped those in strings.
        for (number, line) in text.split('\n').enumerate() {
            if number > 0 {
                self.out.write_all(b"\n")?;
            }
            write_escaped_line(line, &mut self.out)?;
        }
        self.pending.clear();
        Ok(())
    }
}

impl<W: Write> Write for EscapingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes).map(|()| bytes.len())
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.pending.extend_from_slice(bytes);
        if self.pending.len() < BUFFER_SIZE { Ok(()) } else { self.write_pending() }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.write_pending()?;
        self.out.flush()
    }
}

fn write_escaped_line(line: &str, out: &mut impl Write) -> io::Result<()> {
    let bytes = line.as_bytes();
    if is_printable_ascii(bytes, b"#") {
        return out.write_all(bytes);
    }

    let mut done = 0;
    for (at, c) in line.char_indices().filter(|(at, c)| is_unprintable(*c) || is_ci_log_command_at(line, *at))
    {
        out.write_all(&bytes[done..at])?;
        c.encode_utf16(&mut [0; 2]).iter().try_for_each(|unit| write!(out, "\\u{unit:04x}"))?;
        done = at + c.len_utf8();
    }
    out.write_all(&bytes[done..])
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn text_is_escaped_wherever_the_buffer_ends() {
        for padding in BUFFER_SIZE - 24..BUFFER_SIZE {
            let first = "a".repeat(padding);
            let mut written = Vec::new();
            write_json(&[&first, "##[error]\u{202e}\n"], &mut written).unwrap();
            let expected = format!("[\n  \"{first}\",\n  \"\\u0023#[error]\\u202e\\n\"\n]\n");
            assert!(written == expected.as_bytes(), "after {padding} bytes");
        }
    }
}
