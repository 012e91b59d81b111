//! Names from files, shown so that a terminal, a build server and XML take them for text.

use std::borrow::Cow;

use callboard_validator::words::names::is_invisible;

/// Text from a file, safe to print: whatever is invisible, or would command a terminal or a build server, becomes an escape.
pub fn printable(text: &str) -> Cow<'_, str> {
    shown(text, is_hidden)
}

/// The same, where lines and columns are wanted: line feeds and tabs stay.
pub fn printable_lines(text: &str) -> String {
    shown(text, |c| is_hidden(c) && !matches!(c, '\n' | '\t')).into_owned()
}

/// The same for lines that have colors of our own, and no hidden characters from a file.
pub(crate) fn without_commands(text: &str) -> Cow<'_, str> {
    shown(text, |_| false)
}

/// Whether a character commands a terminal, can't be seen, or is none at all (XML forbids it).
pub(crate) fn is_hidden(c: char) -> bool {
    c.is_control() || !c.is_ascii() && (is_invisible(c) || matches!(c, '\u{fffe}' | '\u{ffff}'))
}

/// Whether a command to a build server begins at this byte. `##[error]`, `##vso[...]` and `##teamcity[...]` count anywhere in a
/// line, and `::error::` of GitHub Actions at its start, where wrapping may put any word.
pub(crate) fn begins_command(text: &str, at: usize) -> bool {
    match &text.as_bytes()[at..] {
        [b'#', b'#', rest @ ..] => rest.iter().find(|byte| !byte.is_ascii_alphabetic()) == Some(&b'['),
        [b':', b':', next, ..] => {
            next.is_ascii_alphabetic() && text[..at].chars().next_back().is_none_or(char::is_whitespace)
        }
        _ => false,
    }
}

fn shown(text: &str, hidden: impl Fn(char) -> bool) -> Cow<'_, str> {
    if text.bytes().all(|byte| matches!(byte, b' '..=b'~') && !matches!(byte, b'#' | b':')) {
        return Cow::Borrowed(text);
    }
    let (mut shown, mut done) = (String::new(), 0);
    for (at, c) in text.char_indices().filter(|(at, c)| hidden(*c) || begins_command(text, *at)) {
        shown.push_str(&text[done..at]);
        shown.extend(c.escape_unicode());
        done = at + c.len_utf8();
    }
    if done == 0 { Cow::Borrowed(text) } else { Cow::Owned(shown + &text[done..]) }
}

/// One thing, or several.
pub(crate) fn plural(count: usize, word: &str) -> String {
    format!("{count} {word}{}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_in_a_name_reaches_the_terminal_as_a_command() {
        assert_eq!(printable("SQLV1"), "SQLV1");
        assert_eq!(printable("a\x1b[31mb\n"), "a\\u{1b}[31mb\\u{a}");
        assert_eq!(printable("\u{202e}gpj"), "\\u{202e}gpj");
    }
}
