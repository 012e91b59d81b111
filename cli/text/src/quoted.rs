//! Quotes the values in `key=value` output, where needed.

use std::fmt;

use super::{is_ci_log_command_at, is_unprintable};

/// Displays a value, in quotes if it is empty or contains special characters.
pub struct QuotedIfNeeded<'a>(pub &'a str);

impl fmt::Display for QuotedIfNeeded<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_plain = |c: char| !c.is_whitespace() && !matches!(c, '"' | '\\' | '=') && !is_unprintable(c);
        if !self.0.is_empty()
            && self.0.char_indices().all(|(at, c)| is_plain(c) && !is_ci_log_command_at(self.0, at))
        {
            return f.write_str(self.0);
        }
        f.write_str("\"")?;
        for (at, c) in self.0.char_indices() {
            match c {
                '"' | '\\' => write!(f, "\\{c}")?,
                // Whitespace other than a space is escaped, because some tools treat it as a line break.
                c if is_unprintable(c)
                    || is_ci_log_command_at(self.0, at)
                    || (c.is_whitespace() && c != ' ') =>
                {
                    write!(f, "{}", c.escape_unicode())?;
                }
                c => write!(f, "{c}")?,
            }
        }
        f.write_str("\"")
    }
}

/// Joins command-line words, quoted where needed. In `key=value`, only the value is quoted.
pub fn quoted_words(words: &[String]) -> String {
    let quoted = words.iter().map(|word| match word.split_once('=') {
        Some((key, value)) => format!("{key}={}", QuotedIfNeeded(value)),
        None => QuotedIfNeeded(word).to_string(),
    });
    quoted.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_quoted_only_where_they_must_be() {
        let shown = |text| QuotedIfNeeded(text).to_string();
        assert_eq!(shown("SSIS"), "SSIS");
        assert_eq!(shown("SQL Server 1"), "\"SQL Server 1\"");
        assert_eq!(shown(""), "\"\"");
        assert_eq!(shown("a\"b\\c\n\u{1b}"), r#""a\"b\\c\u{a}\u{1b}""#);
    }
}
