//! The JSON output formats. They have their own types, so that internal types can change freely. Fields may
//! be added, but never removed or renamed.
//!
//! A type holds only what its output holds. The facts that answers and pages need besides lie in `answer`.
//!
//! The doc comments of these types become the descriptions in the JSON Schemas.

pub(crate) mod advice;
pub(crate) mod answer;
pub(crate) mod apply;
pub(crate) mod availability;
pub(crate) mod chains;
pub(crate) mod cited;
pub(crate) mod comparison;
pub(crate) mod diff;
mod due;
pub(crate) mod explain;
pub mod findings;
pub(crate) mod fleet;
pub(crate) mod graded;
pub(crate) mod hops;
pub(crate) mod import;
pub(crate) mod incident;
pub(crate) mod keyword;
pub(crate) mod lesson;
pub(crate) mod overlaps;
pub(crate) mod parts;
pub(crate) mod placement;
pub(crate) mod reasons;
pub(crate) mod redact;
pub(crate) mod runs;
pub(crate) mod sample;
pub(crate) mod shard;
pub(crate) mod state;
pub mod status;
pub(crate) mod sweep;
pub(crate) mod symptom;
pub(crate) mod verify;
pub mod what_if;
mod write;

pub use write::write_json;
pub(crate) use write::write_json_line;

// The plan file embeds these, so they are defined with it.
pub(crate) use callboard_plan::file::{accepted, checkup};
