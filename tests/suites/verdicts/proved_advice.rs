//! Any mistake gets one verdict and harmless advice, and each printed next step works.

use callboard_tests::tables::{assert_holds, assert_seeds_hold, assert_succeeds, long_seed_range};

const ANY_MISTAKE: &str = "tests/random/any-mistake/check.py";

#[test(thorough)]
fn a_sample_of_mistakes_gets_harmless_advice() {
    assert_succeeds(ANY_MISTAKE, &["--part", if cfg!(thorough) { "1/82" } else { "1/400" }]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_single_mistake_gets_harmless_advice() {
    assert_succeeds(ANY_MISTAKE, &[]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_pairs_of_mistakes_get_harmless_advice() {
    assert_seeds_hold("any-mistake", &long_seed_range());
}

#[test(thorough)]
fn the_next_steps_from_the_first_ssis_example_work() {
    assert_holds("every-next/check.py", &["--only", "shipped:ssis-before"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_next_steps_from_every_example_work() {
    assert_holds("every-next/check.py", &[]);
}
