//! Decides whether a result may replace an existing file: an earlier result, but nothing that a user has collected
//! or written.

use std::io::Read;
use std::path::Path;

use callboard_validator::files::{FileNameOrigin, MemoryFiles};
use callboard_validator::import;
use callboard_validator::logs::LogSet;
use callboard_validator::source::input;

use crate::report::html::is_generated_by_callboard;
use crate::saved_answer::is_saved_answer;
use crate::{cluster_exports, inputs};

/// The length of the start by which a file is judged.
const MAX_JUDGED_BYTES: u64 = 1 << 20;

/// Says what a file is, if `result` must not replace it. `was_read` tells whether the command has opened it.
pub(super) fn describe_protected(
    path: &Path,
    old: &[u8],
    result: &[u8],
    was_read: bool,
) -> Option<&'static str> {
    if old.is_empty() || old == result || is_generated_by_callboard(old) {
        return None;
    }
    let file = MemoryFiles([(String::new(), old.to_vec())].into());
    let mut start = Vec::new();
    if let Ok(text) = input::stream_utf8(&file, "", FileNameOrigin::Named) {
        // What could be decoded is enough to judge by.
        let _ = text.take(MAX_JUDGED_BYTES).read_to_end(&mut start);
    }
    let text = String::from_utf8_lossy(&start);
    if is_saved_answer(&text) {
        return None;
    }
    let log = LogSet::default().read(&mut text.as_bytes()).unwrap_or_default();
    // The page of a rule can quote a line of a log, so a file that was not read must consist of them.
    let is_log = if was_read {
        log.is_log()
            || log.has_unknown_format()
            || inputs::is_named_like_error_log(path)
            || import::describe_binary_file(&text).is_some()
    } else {
        log.has_section_headings || 2 * log.record_count > log.line_count
    };
    let may_be_export = was_read || import::is_export(&file, "", FileNameOrigin::Named);
    let is_page = ["<!doctype html", "<html"]
        .iter()
        .any(|tag| text.trim_start().get(..tag.len()).is_some_and(|own| own.eq_ignore_ascii_case(tag)));
    let is_named_as_page = inputs::has_extension(&path.to_string_lossy(), &["html", "htm"]);
    if is_log {
        Some("a log")
    } else if may_be_export && cluster_exports::is_recognized_export(old) {
        Some("one of the exports")
    } else if is_page || (is_generated_by_callboard(result) && !is_named_as_page) {
        Some("a file that callboard did not write")
    } else {
        None
    }
}
