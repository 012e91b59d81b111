//! Reads a log line by line in bounded memory, for `import` and `explain`.

use std::io::{self, BufRead, Read};

/// The size of the pieces in which a very long log line is delivered.
pub(crate) const MAX_LINE_BYTES: usize = 1 << 16;

/// A line of a log, or a piece of a very long one, with its line end.
#[derive(Debug, Clone, Copy)]
#[doc(hidden)]
pub struct LogLine<'a> {
    /// The line number, counted from 1.
    pub number: usize,
    pub text: &'a str,
    /// Whether this is a later piece of a line that was too long to deliver at once.
    pub is_continuation: bool,
}

/// Calls `visit` for each line. NUL bytes, which remain where UTF-16 was appended to a file, are dropped.
pub fn for_each_line(text: &mut dyn BufRead, visit: &mut dyn FnMut(LogLine<'_>)) -> io::Result<()> {
    let start = text.fill_buf()?;
    // Some programs end lines with a carriage return alone. A single one may be half of a CRLF.
    let ends_with_return = !start.contains(&b'\n') && memchr::memchr_iter(b'\r', start).count() > 1;
    let line_end = if ends_with_return { b'\r' } else { b'\n' };
    let (mut bytes, mut number, mut is_continuation) = (Vec::new(), 0, false);
    while text.take(MAX_LINE_BYTES as u64).read_until(line_end, &mut bytes)? > 0 {
        number += usize::from(!is_continuation);
        let is_complete = bytes.ends_with(&[line_end]);
        if memchr::memchr(0, &bytes).is_some() {
            bytes.retain(|byte| *byte != 0);
        }
        let line = String::from_utf8_lossy(&bytes);
        visit(LogLine { number, text: line.trim_start_matches('\u{feff}'), is_continuation });
        is_continuation = !is_complete;
        bytes.clear();
    }
    Ok(())
}
