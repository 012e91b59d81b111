//! No edit of an estate meets silence in `plan`, `diff` or `what-if set`.

use callboard_tests::changes::TestFolder;
use callboard_tests::served::run_script;
use callboard_tests::tables::assert_holds;

#[test(thorough)]
fn a_sample_of_the_edits_is_accounted_for() {
    assert_holds("every-edit/check.py", &["--every", if cfg!(thorough) { "11" } else { "73" }]);
}

#[test(thorough)]
fn a_file_of_setup_that_the_desired_estate_leaves_out_is_named() {
    assert_holds("every-edit/check.py", &["--only", "delete node.file"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_edit_is_accounted_for() {
    assert_holds("every-edit/check.py", &[]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn after_the_script_a_new_export_differs_only_as_planned() {
    for function in ["Test-RetiredReplica", "Test-NewServiceAccount"] {
        run_script(&TestFolder::between("", ""), &format!(". $env:TESTS/edits.ps1; {function}"));
    }
}
