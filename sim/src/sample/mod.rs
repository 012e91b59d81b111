//! Simulated years of an estate, with random failures: how often it fails, for how long, and why.
//!
//! A run begins with everything working. [`failure_schedule`] decides when things fail and are repaired, and the engine
//! simulates the effects. A [`watch`] says what counts as available, [`work`] follows running packages, and a [`tally`]
//! adds up the results. Tallies are whole numbers, so the order of the runs does not matter.

pub mod estimate;
mod failure_schedule;
mod gauge;
pub mod histogram;
mod length;
mod log;
mod memo;
pub mod moments;
pub mod rare;
pub mod sampled_estate;
pub mod simulated_run;
pub mod tally;
pub mod watch;
mod work;

// Paths that programs use.
pub use {sampled_estate as study, simulated_run as life};
