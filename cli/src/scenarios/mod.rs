//! Scenarios as the tests of a cluster.

pub(crate) mod files;
pub(crate) mod guard;
pub(crate) mod patch_night;
pub(crate) mod relocation;
pub(crate) mod runner;
pub(crate) mod saved;
mod second_run;
mod skipped;
mod subjects;
