//! `hop --error` finds the faults in chains that are drawn at random. The generator is `tests/random/any-hop`.

use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

#[test]
fn the_fault_of_one_drawn_chain_is_found() {
    assert_seeds_hold("any-hop", "1");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_faults_of_a_fixed_sample_are_found() {
    assert_seeds_hold("any-hop", "2-24");
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_faults_of_many_drawn_chains_are_found() {
    assert_seeds_hold("any-hop", &long_seed_range());
}
