//! Reads a result that is too large only because of its blanks. With earlier versions of the query, sqlcmd pads
//! each login to 9 KB.

use std::io::{self, BufRead, Read};

use callboard_check::source::files::MAX_FILE_SIZE;
use memchr::memmem;

const MAX_PADDED_SIZE: u64 = 1 << 30;
const PADDING: [u8; 256] = [b' '; 256];

/// Returns the text without the padding of the rows about instances; `None` if it is still too large.
pub(super) fn read_without_padding(text: impl BufRead) -> io::Result<Option<Vec<u8>>> {
    let mut text = text.take(MAX_PADDED_SIZE);
    let padding = memmem::Finder::new(&PADDING[..32]);
    let keyword = memmem::Finder::new("HAS_");
    let mut kept = Vec::new();
    let mut line = Vec::new();
    while text.by_ref().take(MAX_FILE_SIZE as u64).read_until(b'\n', &mut line)? > 0 {
        let mut rest = &line[..];
        if keyword.find(rest).is_some() {
            while let Some(start) = padding.find(rest) {
                kept.extend(&rest[..=start]);
                rest = &rest[start..];
                for block in [&PADDING[..], &PADDING[..16], &PADDING[..1]] {
                    while let Some(after) = rest.strip_prefix(block) {
                        rest = after;
                    }
                }
            }
        }
        kept.extend(rest);
        line.clear();
        if kept.len() > MAX_FILE_SIZE || text.limit() == 0 {
            return Ok(None);
        }
    }
    Ok(Some(kept))
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn only_rows_about_instances_lose_their_padding() {
        let table = format!("{:200}UP\n", "N1");
        let text = format!("{table}{:128} HAS_JOB enabled {:8000} Load  all\n", "N1", "-");
        let read = read_without_padding(text.as_bytes()).ok().flatten();
        assert_eq!(read, Some(format!("{table}N1 HAS_JOB enabled - Load  all\n").into_bytes()));
    }
}
