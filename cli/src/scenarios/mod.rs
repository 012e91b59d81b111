//! Scenarios as the tests of a cluster.
//!
//! `runner` runs a scenario on any estate, for `run`, `plan`, `apply` and `gate`. `relocation` puts the roles back
//! where the scenario expects them, and `second_run` tests them where they are now. `saved` writes a scenario from
//! a what-if, `counter_example` one from a sweep, and `guard` adds the results of scenarios to a plan.

pub(crate) mod counter_example;
pub(crate) mod files;
pub(crate) mod guard;
pub(crate) mod listeners;
pub mod outcome;
pub(crate) mod patch_night;
pub(crate) mod relocation;
pub(crate) mod runner;
pub(crate) mod saved;
mod second_run;
mod skipped;
mod subjects;
