//! Explains TOML syntax errors in the user's terms.

use crate::words::keywords::parse_bool;
use crate::words::names::{is_invisible, is_unusual_blank};

/// Returns a message and a help text for a line with a syntax error, given the parser's own message.
pub(super) fn explain_syntax_error(line: &str, parser_message: &str) -> (String, String) {
    let line = line.trim_ascii();
    let outside = strip_strings_and_comment(line);
    let (key, value) = line.split_once('=').map_or(("", ""), |(key, value)| (key.trim(), value.trim()));
    let owned_pair = |message: &str, help: &str| (message.to_owned(), help.to_owned());
    if let Some(found) = outside.chars().find(|c| is_unusual_blank(*c) || is_invisible(*c)) {
        let kind = if is_invisible(found) {
            "an invisible character"
        } else {
            "a no-break space or a similar character"
        };
        owned_pair(
            &format!("this line has {kind}, U+{:04X}", u32::from(found)),
            "it usually comes with pasted text: type the line again",
        )
    } else if outside.contains(|c| matches!(c, '\u{2018}'..='\u{201e}' | '«' | '»')) {
        owned_pair("this line has typographic quotes", "type straight quotes: \" or '")
    } else if outside.contains(|c| matches!(c, '\u{2010}'..='\u{2015}')) {
        owned_pair("this line has a typographic dash", "type a plain hyphen: -")
    } else if ["<<<<<<<", "=======", ">>>>>>>"].iter().any(|mark| line.starts_with(mark)) {
        owned_pair("this line marks a merge conflict", "keep one side, and delete the markers")
    } else if ["//", ";", "--"].iter().any(|mark| line.starts_with(mark)) {
        owned_pair("this is not a TOML comment", "begin a comment with `#`")
    } else if parser_message.contains("duplicate") {
        owned_pair(
            parser_message,
            "keep only one; a table that repeats needs double brackets, such as `[[node]]`",
        )
    } else if parser_message.contains("carriage return") {
        owned_pair(
            "lines end with a carriage return alone",
            "save the file with the line endings of Windows or Unix",
        )
    } else if line.contains('"')
        && line.contains('\\')
        && ["escape", "unicode", "basic string"].iter().any(|word| parser_message.contains(word))
    {
        owned_pair(
            "in double quotes a backslash begins an escape",
            r"put paths and accounts in single quotes: 'S:\SSIS'",
        )
    } else if let Some(help) = missing_quotes_help(key, value) {
        owned_pair("this value is not a number, so it needs quotes", &help)
    } else if key.contains(' ') && !key.contains(['"', '\'', '{', '[']) {
        owned_pair(
            "this key contains a space",
            "join its words with hyphens; if it is a name, put it in quotes",
        )
    } else {
        owned_pair(parser_message, "fix this first; callboard checks the rest once the file is valid TOML")
    }
}

/// Returns advice for a value that looks like a string, or a list of strings, without quotes.
fn missing_quotes_help(key: &str, value: &str) -> Option<String> {
    let value = value.split('#').next()?.trim();
    let is_word = value.contains(char::is_alphanumeric) && !value.contains(['"', '\'', '{']);
    if !is_word || value.parse::<f64>().is_ok() || matches!(value, "true" | "false") {
        return None;
    }
    Some(match parse_bool(value) {
        Some(yes) => format!("write `{key} = {yes}`, in lower case"),
        None if value.starts_with('[') => "put each item in quotes, such as `[\"N1\", \"N2\"]`".to_owned(),
        None if value.chars().all(|c| c.is_ascii_digit() || c == ',') => {
            "write the number without commas".to_owned()
        }
        // The value is not repeated, because it may hold a password.
        None => format!("put it in quotes: `{key} = '...'`"),
    })
}

/// Returns a line without its quoted strings and its comment.
fn strip_strings_and_comment(line: &str) -> String {
    let mut open = None;
    let outside = line.chars().filter(|character| {
        match open {
            None if matches!(character, '"' | '\'') => open = Some(*character),
            None => return true,
            Some(quote) if quote == *character => open = None,
            Some(_) => {}
        }
        false
    });
    outside.take_while(|character| *character != '#').collect()
}
