//! Containers that make the simulation state cheap to copy.

pub mod shared;
pub mod sparse;
pub(crate) mod write_log;
