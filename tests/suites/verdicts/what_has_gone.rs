//! What has gone is named, and is not fixed. The rows are in `tests/tables/what-has-gone`.

use callboard_tests::tables::assert_holds;

#[test(thorough)]
fn a_database_that_has_left_its_group_is_not_fixed() {
    assert_holds("what-has-gone/check.py", &["--only", "erp without database"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_removal_is_a_repair() {
    assert_holds("what-has-gone/check.py", &[]);
}
