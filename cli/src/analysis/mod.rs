//! Analyses that run the simulator. Each module answers one question and returns data, not text.

pub(crate) mod blind_spots;
pub(crate) mod chains;
pub(crate) mod checkup;
pub mod counter_example;
pub mod difference;
pub(crate) mod fault_recoveries;
pub(crate) mod findings;
pub(crate) mod headroom;
pub mod lessons;
pub(crate) mod log_errors;
pub mod outcome;
pub(crate) mod recovery;
pub(crate) mod replay;
pub(crate) mod sampling;
pub(crate) mod single_failures;
pub(crate) mod ssis_after_run;
pub(crate) mod store_access;
pub(crate) mod sweep;
pub(crate) mod sweep_recoveries;
pub(crate) mod sweep_rows;
