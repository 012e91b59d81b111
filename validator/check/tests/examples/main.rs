//! The tests that need only the simulator and the rules: the examples of the rule pages, and the shipped scenarios.
//!
//! The suites in the workspace's `tests/` use the public modules too.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

pub mod blocks;
pub mod findings;
pub mod overlay;
mod rule_pages;
mod scenarios;

use std::path::{Path, PathBuf};

use self::overlay::Overlay;

fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}
