//! Monte Carlo simulation of an estate over years of random failures: how often it is down, for how long, and
//! why.
//!
//! A run begins with everything working. `failure_schedule` decides when things fail and are repaired, and
//! the engine simulates the effects. [`watch`] defines what counts as available, `package_runs` tracks
//! running packages, and [`tally`] adds up the results. Tallies are integers, so the order of the runs does
//! not matter.

mod durations;
pub mod estimate;
mod failure_schedule;
pub mod histogram;
mod level_tracker;
mod memo;
pub mod moments;
mod outage_recorder;
mod package_runs;
pub mod rare;
pub mod sampled_estate;
pub mod simulated_run;
pub mod tally;
pub mod watch;
