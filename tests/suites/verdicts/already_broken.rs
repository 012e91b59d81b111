//! No answer hides what is broken now. The rows are in `tests/tables/already-broken`.

use callboard_tests::tables::assert_holds;

#[test(thorough)]
#[cfg_attr(not(unix), ignore = "the stand-in for PowerShell is a shell script")]
fn every_command_names_a_full_log() {
    assert_holds("already-broken/check.py", &["--only", "the log is full"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_command_names_each_present_fault() {
    assert_holds("already-broken/check.py", &[]);
}
