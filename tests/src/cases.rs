//! How many cases a property is tried on.

use proptest::test_runner::Config;

/// The share of its cases that a property gets in the quick tests. The seed is fixed, so they are the first
/// of the same cases.
pub const QUICK_SHARE: u32 = 8;

/// `count` in the thorough tests, and else a share of it.
pub fn share_of(count: u32) -> u32 {
    if cfg!(thorough) { count } else { count.div_ceil(QUICK_SHARE) }
}

/// All generated cases in the thorough tests, and else every seventh. The step is a prime, so that a product of
/// short lists still has each of their values.
pub fn thinned<I: Iterator>(all: I) -> std::iter::StepBy<I> {
    all.step_by(if cfg!(thorough) { 1 } else { 7 })
}

/// As many cases as [`share_of`] says.
pub fn cases(count: u32) -> Config {
    all_cases(share_of(count))
}

/// `count` cases, for a test that checks how many of them were of use, or as many as `PROPTEST_CASES` says.
/// `CASES_FACTOR` multiplies `count`, so that costly properties keep fewer cases than cheap ones.
/// What fails is printed, and kept nowhere.
pub fn all_cases(count: u32) -> Config {
    let number = |name: &str| std::env::var(name).ok().map(|text| text.parse::<u32>().expect(name));
    let cases = number("PROPTEST_CASES").unwrap_or(count * number("CASES_FACTOR").unwrap_or(1));
    Config { cases, failure_persistence: None, ..Config::default() }
}
