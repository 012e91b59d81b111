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
