//! What happened, why, and what Windows would log.

pub mod failovers;
pub(crate) mod overlaps;
pub mod record;
pub mod telling;
pub mod windows_events;
