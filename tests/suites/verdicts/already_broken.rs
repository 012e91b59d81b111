//! No answer hides what is broken now. The rows are in `tests/tables/already-broken`.

// The stand-in for PowerShell is a shell script.
#![cfg(unix)]

use callboard_tests::tables::assert_holds;

#[test]
fn every_command_names_a_full_log() {
    assert_holds("already-broken/check.py", &["--only", "the log is full"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_command_names_each_present_fault() {
    assert_holds("already-broken/check.py", &[]);
}
