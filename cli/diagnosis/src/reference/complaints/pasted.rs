//! Tells the message of a program from a description. The words of an unknown message prove no symptom.

use super::vocabulary::{VOCABULARY, lowercase_words};

/// The punctuation of PowerShell, .NET, SQL Server and logs.
const OUTPUT_MARKS: [&str; 6] = [" : ", "Exception:", "Exception ", ", Level ", "Error:", "ERROR"];
/// People write "Unable to connect to the listener." too, so a text this short needs two phrases of messages.
const MAX_WORDS_OF_TITLE: usize = 9;

pub(super) fn is_message(text: &str) -> bool {
    let text = text.trim();
    if OUTPUT_MARKS.iter().any(|mark| text.contains(*mark)) || has_tag(text) {
        return true;
    }
    let unquoted = Vec::from_iter(text.split(' ').filter(|word| !word.starts_with('\''))).join(" ");
    let is_formal = !text.starts_with(char::is_lowercase)
        && (text.ends_with(['.', ')']) || text.contains(". ") || text.contains(": "))
        && count_phrases(&unquoted, &VOCABULARY.personal_words) == 0;
    let needed = if lowercase_words(text).len() > MAX_WORDS_OF_TITLE { 1 } else { 2 };
    is_formal && (quotes_name(text) || count_phrases(text, &VOCABULARY.message_phrases) >= needed)
}

/// Logs put their sources in brackets. People do that with one name, as in "the log of [Orders] grows".
fn has_tag(text: &str) -> bool {
    const BEFORE_NAME: [&str; 6] = ["of [", "for [", "database [", "login [", "user [", "job ["];
    let has_one_name = text.matches('[').count() == 1 && BEFORE_NAME.iter().any(|start| text.contains(start));
    text.contains("] ") && (!has_one_name || text.ends_with('.'))
}

/// People quote states such as 'Resolving', which the vocabulary has.
fn quotes_name(text: &str) -> bool {
    let mut quoted = text.split([' ', '(']).filter_map(|word| word.strip_prefix(['\'', '"']));
    quoted.any(|word| !lowercase_words(word).iter().all(|part| VOCABULARY.has_word(part)))
}

pub(super) fn count_phrases(text: &str, phrases: &str) -> usize {
    let padded = |text: &str| format!(" {} ", lowercase_words(text).join(" "));
    let text = padded(text);
    phrases.split(',').filter(|phrase| text.contains(&padded(phrase))).count()
}
