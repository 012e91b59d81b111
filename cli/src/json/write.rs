//! Writes JSON that is safe in a terminal and in the log of a build.

use std::io::{self, BufWriter, Write};

use callboard_sim::model::spelling::is_printable_ascii;
use serde::Serialize;

use crate::error::Error;
use crate::text::{is_ci_log_command_at, is_unprintable};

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
    let mut out = EscapingWriter(BufWriter::with_capacity(1 << 16, out));
    write(&mut out).map_err(io::Error::from)?;
    writeln!(out)?;
    Ok(out.flush()?)
}

/// A writer that escapes the characters that JSON allows in strings but [`crate::text::printable`] does not.
/// It relies on `serde_json` writing each unescaped run of characters in one call.
struct EscapingWriter<W>(W);

impl<W: Write> Write for EscapingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes).map(|()| bytes.len())
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        let mut done = 0;
        // Line breaks come in calls of their own, between the values.
        if !matches!(bytes, [b'\n'] | [b',', b'\n']) && !is_printable_ascii(bytes, b"#") {
            let text = str::from_utf8(bytes).map_err(io::Error::other)?;
            for (at, c) in
                text.char_indices().filter(|(at, c)| is_unprintable(*c) || is_ci_log_command_at(text, *at))
            {
                self.0.write_all(&bytes[done..at])?;
                c.encode_utf16(&mut [0; 2]).iter().try_for_each(|unit| write!(self.0, "\\u{unit:04x}"))?;
                done = at + c.len_utf8();
            }
        }
        self.0.write_all(&bytes[done..])
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
