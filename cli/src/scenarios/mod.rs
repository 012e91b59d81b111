//! Scenarios as the tests of a cluster.

pub(crate) mod files;
pub(crate) mod guard;
pub(crate) mod patch_night;
mod relocation;
mod runner;
pub(crate) mod saved;
