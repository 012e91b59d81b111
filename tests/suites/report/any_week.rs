//! The weekly report holds on histories that are drawn at random. The generator is `tests/random/any-week`.

use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

#[test(thorough)]
fn the_report_holds_on_one_drawn_history() {
    assert_seeds_hold("any-week", "1");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_report_holds_on_a_fixed_sample() {
    assert_seeds_hold("any-week", "2-4");
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_report_holds_on_many_drawn_histories() {
    assert_seeds_hold("any-week", &long_seed_range());
}

/// The job list of a replica is unread in the last week, beside so many warnings that the plan only counts some.
#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_plan_with_many_warnings_still_says_what_was_not_compared() {
    assert_seeds_hold("any-week", "141");
}

/// A node returns beside an unread primary, so that the replicas are read for the first time in two weeks.
#[test]
#[ignore = "slow: in .ci/run"]
fn slow_replicas_that_are_read_again_make_nothing_worse() {
    assert_seeds_hold("any-week", "150");
}
