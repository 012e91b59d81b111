//! One program for all suites, because each program links the whole product. A folder holds the suites of one subject.
//! `limits.rs` is a separate program because it counts allocations, `installed.rs` because it changes the working folder.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

// Its `#[test]` replaces the built-in one in all suites.
#[macro_use]
extern crate callboard_test_attribute;

mod changes;
mod double_hop;
mod engine;
mod importing;
mod input;
mod layers;
mod manual;
mod messages;
mod output;
mod report;
mod rules;
mod sampling;
mod sweeps;
mod tiers;
mod transcripts;
mod verdicts;

use std::process::ExitCode;

use callboard_tests::harness::Harness;

fn main() -> ExitCode {
    let mut harness = Harness::with_registered_tests();
    transcripts::add_to(&mut harness);
    harness.run()
}

/// The program's allocator, so that the laws spend their time where the program does.
#[cfg(unix)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
