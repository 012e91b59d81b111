//! The answer about a random bad night agrees with its own record. The laws are in `tests/random/any-outage`.

use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

#[test]
fn a_sample_of_bad_nights_is_told_as_it_happened() {
    assert_seeds_hold("any-outage", if cfg!(thorough) { "1-30" } else { "1-2" });
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_bad_nights_are_told_as_they_happened() {
    assert_seeds_hold("any-outage", &long_seed_range());
}
