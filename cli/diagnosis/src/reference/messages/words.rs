//! Splits a text into words. Letter case, quotes, punctuation and white space are ignored.

pub(super) use callboard_sim::model::spelling::hash_word;

use std::collections::BTreeSet;

/// Maximum bytes of a text that are split into words. The rest is ignored.
const MAX_TEXT_BYTES: usize = 1 << 20;

/// A word of a query or of a known message text.
#[derive(Debug, Clone, Copy)]
pub(super) struct MessageWord<'a> {
    pub(super) text: &'a str,
    /// The case-insensitive hash by which words are compared.
    pub(super) hash: u64,
    /// The punctuation and white space between the previous word and this one.
    pub(super) preceding_separator: &'a str,
    /// Whether a placeholder such as `%1` stands between the previous word and this one.
    pub(super) follows_placeholder: bool,
    /// The offset in its text at which the word ends.
    end: usize,
}

impl<'a> MessageWord<'a> {
    /// Returns a copy of the word with another spelling.
    pub(super) fn with_text(self, text: &'a str) -> MessageWord<'a> {
        MessageWord { text, hash: hash_word(text), ..self }
    }

    pub(super) fn is_one_of(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.text.eq_ignore_ascii_case(word))
    }

    /// Whether a closing quote follows the word in `text`, from which it was split.
    pub(super) fn ends_quoted_value(&self, text: &str) -> bool {
        let rest = text[self.end..].trim_start_matches(')').strip_prefix('\'');
        rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    }

    /// Returns true if the word begins with a digit, as decimal and `0x` numbers do.
    pub(super) fn is_number(&self) -> bool {
        self.text.as_bytes()[0].is_ascii_digit()
    }
}

/// Splits a text into its words, without placeholders such as `%1`. The `$` that ends the name of a computer
/// account counts as a word, and so does the empty name in `user ''`.
pub(super) fn split_words(text: &str) -> Vec<MessageWord<'_>> {
    let end = (0..=text.len().min(MAX_TEXT_BYTES)).rev().find(|&end| text.is_char_boundary(end)).unwrap_or(0);
    let bytes = &text.as_bytes()[..end];
    let (mut words, mut at, mut previous_end, mut follows_placeholder) = (Vec::new(), 0, 0, false);
    while at < end {
        let start = at;
        while at < end && is_word_byte(bytes, at) {
            at += 1;
        }
        if at == start {
            at += 1;
            let ends_name =
                bytes[start] == b'$' && start == previous_end && !(at < end && is_word_byte(bytes, at));
            let follows_user = words.last().is_some_and(|last: &MessageWord<'_>| last.is_one_of(&["user"]));
            if follows_user && let Some(length) = empty_quotes_length(&bytes[start..]) {
                at = start + length;
                let word = MessageWord {
                    text: "''",
                    hash: hash_word("''"),
                    preceding_separator: " ",
                    follows_placeholder: false,
                    end: at,
                };
                words.push(word);
                previous_end = at;
                continue;
            }
            if !ends_name {
                continue;
            }
        }
        // Before SQL Server 2016, messages spell Always On as one word.
        if bytes[start..at].eq_ignore_ascii_case(b"alwayson") {
            at = start + "always".len();
        }
        let (separator, word) = (&text[previous_end..start], &text[start..at]);
        previous_end = at;
        if separator.ends_with('%') && word.bytes().all(|byte| byte.is_ascii_digit()) {
            follows_placeholder = true;
        } else {
            let follows_placeholder = std::mem::take(&mut follows_placeholder);
            words.push(MessageWord {
                text: word,
                hash: hash_word(word),
                preceding_separator: separator,
                end: at,
                follows_placeholder,
            });
        }
    }
    words
}

/// Returns the length of the empty quotes that a text begins with. Dynamic SQL doubles the quotes around a name.
fn empty_quotes_length(bytes: &[u8]) -> Option<usize> {
    let quotes = ["''", "‘’", "’’"].into_iter().find(|quotes| bytes.starts_with(quotes.as_bytes()))?;
    (!bytes.get(quotes.len()).is_some_and(u8::is_ascii_alphanumeric)).then_some(quotes.len())
}

/// Lists the index of the word after each occurrence of a phrase.
pub(super) fn phrase_ends(query: &[MessageWord<'_>], phrase: &str) -> Vec<usize> {
    let phrase = split_words(phrase);
    let is_phrase = |window: &[MessageWord<'_>]| window.iter().zip(&phrase).all(|(a, b)| a.hash == b.hash);
    let windows = query.windows(phrase.len()).enumerate();
    windows.filter(|(_, window)| is_phrase(window)).map(|(start, _)| start + phrase.len()).collect()
}

/// The words of a query, for looking up many phrases in it.
pub(super) struct WordSet<'a> {
    pub(super) words: &'a [MessageWord<'a>],
    hashes: BTreeSet<u64>,
}

impl<'a> WordSet<'a> {
    pub(super) fn new(words: &'a [MessageWord<'a>]) -> WordSet<'a> {
        WordSet { words, hashes: words.iter().map(|word| word.hash).collect() }
    }

    /// Returns the indexes of the words of a phrase. ` + ` joins parts that may stand anywhere, and the part `\\`
    /// is any UNC path.
    pub(super) fn find(&self, phrase: &str) -> Option<Vec<usize>> {
        let mut indexes = Vec::new();
        for part in phrase.split(" + ") {
            if part == r"\\" {
                indexes.push(self.words.iter().position(|word| word.preceding_separator.ends_with(part))?);
                continue;
            }
            let wanted = split_words(part);
            if !wanted.iter().all(|word| self.hashes.contains(&word.hash)) {
                return None;
            }
            let end = *phrase_ends(self.words, part).first()?;
            indexes.extend(end - wanted.len()..end);
        }
        indexes.sort_unstable();
        Some(indexes)
    }

    pub(super) fn has_any(&self, phrases: &[&str]) -> bool {
        phrases.iter().any(|phrase| self.find(phrase).is_some())
    }
}

/// Returns true if the byte at `at` belongs to a word: an ASCII letter or digit, an underscore, or a period
/// between digits (`401.1`). Known message texts have no other letters.
fn is_word_byte(bytes: &[u8], at: usize) -> bool {
    match bytes[at] {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'_' => true,
        b'.' => at > 0 && bytes[at - 1].is_ascii_digit() && bytes.get(at + 1).is_some_and(u8::is_ascii_digit),
        _ => false,
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn lowercase_words(text: &str) -> Vec<String> {
        split_words(text).into_iter().map(|word| word.text.to_lowercase()).collect()
    }

    #[test]
    fn quotes_case_and_white_space_are_ignored() {
        let plain = lowercase_words("Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'");
        assert_eq!(
            plain,
            lowercase_words("login  FAILED for\r\nuser \u{201c}nt authority\\anonymous\tlogon\u{201d}.")
        );
        assert_eq!(lowercase_words("401.1, (0x80070005)."), ["401.1", "0x80070005"]);
        assert_eq!(lowercase_words("'N1$' MSSQL$A %1 failed"), ["n1", "$", "mssql", "a", "failed"]);
    }
}
