//! The answers about random clusters say each thing once. The laws are in `tests/random/any-answer`.

use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

#[test]
fn the_answers_about_a_sample_of_clusters_say_each_thing_once() {
    assert_seeds_hold("any-answer", if cfg!(thorough) { "1-24" } else { "21" });
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_answers_about_many_clusters_say_each_thing_once() {
    assert_seeds_hold("any-answer", &long_seed_range());
}
