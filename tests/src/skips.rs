//! Says that a check did not run, in the form of `.ci/lib.sh`.

use std::io::Write;

/// Prints the notice, and adds it to the closing list of `.ci/run` and `.ci/full`.
///
/// # Panics
///
/// If `CALLBOARD_NO_SKIPS` is 1, or the list cannot be written.
pub fn skip(what: &str, why: &str) {
    let line = format!("skipped: {what}: {why}\n");
    assert!(std::env::var_os("CALLBOARD_NO_SKIPS").is_none_or(|value| value != "1"), "{line}");
    // The test runner hides what `eprintln!` prints.
    let _ = std::io::stderr().write_all(line.as_bytes());
    if let Some(path) = std::env::var_os("CALLBOARD_SKIPS") {
        let list = std::fs::File::options().append(true).open(path);
        list.and_then(|mut list| list.write_all(line.as_bytes())).expect("the list of skips is writable");
    }
}

/// Like [`skip`], for the test that is running.
pub fn skip_test(why: &str) {
    skip(std::thread::current().name().unwrap_or("a test"), why);
}
