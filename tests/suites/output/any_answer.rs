//! The answers about random clusters say each thing once. The laws are in `tests/random/any-answer`.

use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

#[test]
fn the_answers_about_a_sample_of_clusters_say_each_thing_once() {
    assert_seeds_hold("any-answer", if cfg!(thorough) { "1-24" } else { "2" });
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_answers_about_many_clusters_say_each_thing_once() {
    assert_seeds_hold("any-answer", &long_seed_range());
}

/// Line 1 already has the caution about an offline role. In the second seed, two cautions have one error message.
#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_caution_is_printed_once() {
    assert_seeds_hold("any-answer", "45057,45085");
}

/// The fixes and to-dos for a stopped instance, and for three suspect databases, all begin in the error log.
#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_shared_first_step_of_several_fixes_is_printed_once() {
    assert_seeds_hold("any-answer", "45043,45070");
}

/// A reason, a message, a side effect, a fix, a missing fact and an import warning each come by two routes.
#[test]
#[ignore = "slow: in .ci/run"]
fn slow_what_two_lines_share_is_printed_once() {
    assert_seeds_hold("any-answer", "47003,47032,50011,50025,50050,50092,50260,50291,50346");
}
