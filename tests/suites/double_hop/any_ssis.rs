//! The SSIS advice holds on clusters that are drawn at random. The generator is `tests/random/any-ssis`.

use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

#[test]
fn the_advice_holds_on_one_drawn_cluster() {
    assert_seeds_hold("any-ssis", "1");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_advice_holds_on_a_fixed_sample() {
    assert_seeds_hold("any-ssis", "2-12,103");
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_advice_holds_on_many_drawn_clusters() {
    assert_seeds_hold("any-ssis", &long_seed_range());
}
