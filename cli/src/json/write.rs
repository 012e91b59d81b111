//! Writes JSON that is safe in a terminal and in the log of a build.

use std::io::{self, BufWriter, Write};

use serde::Serialize;

use crate::error::Error;
use crate::text::{begins_command, is_hidden};

/// Writes one JSON document.
pub fn write_json(value: &impl Serialize, out: &mut dyn Write) -> Result<(), Error> {
    document(out, &|out| serde_json::to_writer_pretty(out, value))
}

/// The same on one line.
pub(crate) fn write_json_line(value: &impl Serialize, out: &mut dyn Write) -> Result<(), Error> {
    document(out, &|out| serde_json::to_writer(out, value))
}

fn document(
    out: &mut dyn Write,
    write: &dyn Fn(&mut dyn Write) -> serde_json::Result<()>,
) -> Result<(), Error> {
    let mut out = Escaping(BufWriter::with_capacity(1 << 16, out));
    write(&mut out).map_err(io::Error::from)?;
    writeln!(out)?;
    Ok(out.flush()?)
}

/// Escapes what JSON allows in a string and [`crate::text::printable`] does not. `serde_json` hands over each run of
/// characters between two of its own escapes in one piece.
struct Escaping<W>(W);

impl<W: Write> Write for Escaping<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut done = 0;
        if bytes.iter().any(|byte| *byte == b'#' || *byte > b'~') {
            let text = str::from_utf8(bytes).map_err(io::Error::other)?;
            for (at, c) in text.char_indices().filter(|(at, c)| is_hidden(*c) || begins_command(text, *at)) {
                self.0.write_all(&bytes[done..at])?;
                c.encode_utf16(&mut [0; 2]).iter().try_for_each(|unit| write!(self.0, "\\u{unit:04x}"))?;
                done = at + c.len_utf8();
            }
        }
        self.0.write_all(&bytes[done..])?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
