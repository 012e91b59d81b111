//! The answer about a random bad night agrees with its own record, and its export leads to the way back. The laws are in
//! `tests/random/any-outage` and `any-way-back`.

use callboard_tests::powershell;
use callboard_tests::tables::{assert_seeds_hold, assert_succeeds_with, long_seed_range};

#[test]
fn a_sample_of_bad_nights_is_told_as_it_happened() {
    assert_seeds_hold("any-outage", if cfg!(thorough) { "1-30" } else { "1-2" });
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_bad_nights_are_told_as_they_happened() {
    assert_seeds_hold("any-outage", &long_seed_range());
}

fn assert_ways_back_hold(seeds: &str) {
    let pwsh = powershell::command();
    let environment = [("PWSH", pwsh.get_program())];
    assert_succeeds_with("tests/random/any-way-back/check.py", &["--seeds", seeds], &environment);
}

#[test(thorough)]
fn the_export_of_a_bad_night_leads_to_the_way_back() {
    assert_ways_back_hold(if cfg!(thorough) { "1-5" } else { "4" });
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_exports_of_many_bad_nights_lead_to_the_way_back() {
    assert_ways_back_hold("1-50");
}
