//! Tells a saved answer of callboard from a log. An answer quotes times and lines of logs, so it can pass for one.

use callboard_validator::import::is_log;

/// The words in the last line of an answer about files, and in that of an answer about a message.
pub(crate) const NOT_TOUCHED: &str = "your cluster was not touched";
pub(crate) const NOTHING_READ: &str = "nothing was read from your cluster";

const SIGNATURES: [&str; 3] = [NOT_TOUCHED, NOTHING_READ, "\"explain/1\""];

/// Whether a text is an answer. A log stays a log if somebody has pasted an answer below it.
pub(crate) fn is_saved_answer(text: &str) -> bool {
    let first_line = text.trim_start().lines().next().unwrap_or_default();
    SIGNATURES.iter().any(|words| text.contains(words)) && !is_log(first_line)
}

/// Whether a text begins and ends as an answer does, so that nobody has put notes around it.
pub(crate) fn is_only_answer(text: &str) -> bool {
    let is_verdict = |words: &str| {
        !words.is_empty() && words.chars().all(|one| matches!(one, 'A'..='Z' | '0'..='9' | ' ' | ','))
    };
    let verdict = text.lines().next().and_then(|line| line.split_once("  "));
    let last_line = text.trim_end().lines().next_back().unwrap_or_default();
    verdict.is_some_and(|(words, _)| is_verdict(words))
        && [NOT_TOUCHED, NOTHING_READ].iter().any(|words| last_line.contains(words))
}
