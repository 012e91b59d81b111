//! Values among plain words: `key=value`, with quotes only where the value needs them.

use std::fmt;

use super::{begins_command, is_hidden};

/// A value, quoted where it has to be.
pub(crate) struct Quoted<'a>(pub(crate) &'a str);

impl fmt::Display for Quoted<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_plain = |c: char| !c.is_whitespace() && !matches!(c, '"' | '\\' | '=') && !is_hidden(c);
        if !self.0.is_empty()
            && self.0.char_indices().all(|(at, c)| is_plain(c) && !begins_command(self.0, at))
        {
            return f.write_str(self.0);
        }
        f.write_str("\"")?;
        for (at, c) in self.0.char_indices() {
            match c {
                '"' | '\\' => write!(f, "\\{c}")?,
                // Whatever ends a line somewhere is no plain space.
                c if is_hidden(c) || begins_command(self.0, at) || (c.is_whitespace() && c != ' ') => {
                    write!(f, "{}", c.escape_unicode())?;
                }
                c => write!(f, "{c}")?,
            }
        }
        f.write_str("\"")
    }
}

/// The words of a command line, each quoted as a value is; an argument keeps its `key=`.
pub fn quoted_words(words: &[String]) -> String {
    let quoted = words.iter().map(|word| match word.split_once('=') {
        Some((key, value)) => format!("{key}={}", Quoted(value)),
        None => Quoted(word).to_string(),
    });
    quoted.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_quoted_only_where_they_must_be() {
        let shown = |text| Quoted(text).to_string();
        assert_eq!(shown("SSIS"), "SSIS");
        assert_eq!(shown("SQL Server 1"), "\"SQL Server 1\"");
        assert_eq!(shown(""), "\"\"");
        assert_eq!(shown("a\"b\\c\n\u{1b}"), r#""a\"b\\c\u{a}\u{1b}""#);
    }
}
