//! Limits that keep the output bounded for malformed or malicious files.

/// The maximum number of findings that are kept per rule and file.
pub const MAX_FINDINGS: usize = 200;

/// Truncates a string to at most `max_len` bytes at a character boundary. Returns whether it was too long.
pub(crate) fn truncate_at_char_boundary(text: &mut String, max_len: usize) -> bool {
    let is_long = text.len() > max_len;
    if is_long {
        let end = (0..=max_len).rev().find(|end| text.is_char_boundary(*end)).unwrap_or(0);
        text.truncate(end);
    }
    is_long
}
