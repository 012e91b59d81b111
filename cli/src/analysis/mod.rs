//! What commands find out by asking the simulator: each folder and file answers one question, and returns data.

pub mod counter_example;
pub mod difference;
pub(crate) mod findings;
pub mod lessons;
pub mod outcome;
pub(crate) mod sampling;
pub(crate) mod sweep;
pub(crate) mod sweep_rows;
