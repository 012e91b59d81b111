//! The everyday changes can be found. The rows are in `tests/tables/everyday-changes` and `tests/tables/first-guess`.

use callboard_tests::tables::assert_holds;

#[test(thorough)]
fn each_change_gets_the_answer_that_the_manual_promises() {
    assert_holds("everyday-changes/check.py", &[]);
}

#[test(thorough)]
fn a_sample_of_first_guesses_shows_the_way() {
    assert_holds("first-guess/check.py", &["--every", "4"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_first_guess_shows_the_way() {
    assert_holds("first-guess/check.py", &[]);
}
