//! The answers about random clusters state each cause once, whatever the servers are called. The laws are in `tests/random/any-answer`.

use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

#[test]
fn the_answers_about_a_sample_of_clusters_keep_their_laws() {
    assert_seeds_hold("any-answer", if cfg!(thorough) { "1-12" } else { "2" });
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_answers_about_many_clusters_keep_their_laws() {
    assert_seeds_hold("any-answer", &long_seed_range());
}

/// In these seeds, several lines share a caution, a reason, a message, a side effect or the first step of a fix.
#[test]
#[ignore = "long: in .ci/full"]
fn lines_that_share_words_state_no_cause_twice() {
    assert_seeds_hold(
        "any-answer",
        "1035,1197,45043,45057,45070,45085,47003,47032,50011,50025,50050,50092,50260,50291,50346",
    );
}
