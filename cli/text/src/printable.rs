//! Escapes untrusted text, so that terminals, build servers and XML parsers do not interpret it.

use std::borrow::Cow;

use callboard_sim::model::spelling::is_printable_ascii;
use callboard_validator::words::names::is_invisible;

/// Escapes invisible characters, terminal control sequences, and commands that a CI server reads from its
/// log, such as `##[error]`.
pub fn printable(text: &str) -> Cow<'_, str> {
    escape_matching_chars(text, is_unprintable)
}

/// Escapes invisible characters and terminal or build server commands, but keeps line feeds and tabs.
pub fn printable_lines(text: &str) -> String {
    escape_matching_chars(text, |c| is_unprintable(c) && !matches!(c, '\n' | '\t')).into_owned()
}

/// Escapes only the commands that a build server reads from its log, such as `##[error]`, for text that
/// contains callboard's own color codes and is otherwise safe.
pub fn escape_ci_log_commands(text: &str) -> Cow<'_, str> {
    escape_matching_chars(text, |_| false)
}

/// Returns true for control characters, invisible characters, and the noncharacters that XML forbids.
pub fn is_unprintable(c: char) -> bool {
    c.is_control() || !c.is_ascii() && (is_invisible(c) || matches!(c, '\u{fffe}' | '\u{ffff}'))
}

/// Returns true if a build server command starts at byte `at`. `##[error]`, `##vso[...]` and
/// `##teamcity[...]` work anywhere in a line. `::error::` of GitHub Actions works only at its start, but
/// wrapping can put any word there.
pub fn is_ci_log_command_at(text: &str, at: usize) -> bool {
    match &text.as_bytes()[at..] {
        [b'#', b'#', rest @ ..] => rest.iter().find(|byte| !byte.is_ascii_alphabetic()) == Some(&b'['),
        [b':', b':', next, ..] => {
            next.is_ascii_alphabetic() && text[..at].chars().next_back().is_none_or(char::is_whitespace)
        }
        _ => false,
    }
}

fn escape_matching_chars(text: &str, hidden: impl Fn(char) -> bool) -> Cow<'_, str> {
    if is_printable_ascii(text.as_bytes(), b"#") && !text.contains("::") {
        return Cow::Borrowed(text);
    }
    let (mut shown, mut done) = (String::new(), 0);
    for (at, c) in text.char_indices().filter(|(at, c)| hidden(*c) || is_ci_log_command_at(text, *at)) {
        shown.push_str(&text[done..at]);
        shown.extend(c.escape_unicode());
        done = at + c.len_utf8();
    }
    if done == 0 { Cow::Borrowed(text) } else { Cow::Owned(shown + &text[done..]) }
}

/// Formats a count with its noun, and adds an `s` unless the count is 1.
pub fn count_with_noun(count: usize, word: &str) -> String {
    format!("{count} {word}{}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terminal_control_sequences_are_escaped() {
        assert_eq!(printable("SQLV1"), "SQLV1");
        assert_eq!(printable("a\x1b[31mb\n"), "a\\u{1b}[31mb\\u{a}");
        assert_eq!(printable("\u{202e}gpj"), "\\u{202e}gpj");
    }
}
