//! The trace of a run: its records, their text, and the Windows events that they correspond to.

pub mod failovers;
pub(crate) mod membership;
pub(crate) mod overlaps;
pub mod record;
pub mod record_text;
pub(crate) mod windows_events;
