//! The JSON output formats. They have their own types, so that internal types can change freely. Fields may
//! be added, but never removed or renamed.
//!
//! The doc comments of these types become the descriptions in the JSON Schemas.

pub(crate) mod accepted;
pub mod advice;
pub mod answer;
pub(crate) mod apply;
pub mod availability;
pub mod chains;
pub mod checkup;
pub mod comparison;
pub mod diff;
mod due;
pub mod explain;
pub mod findings;
pub(crate) mod fleet;
pub mod graded;
pub mod hops;
pub(crate) mod import;
pub(crate) mod incident;
pub(crate) mod installations;
pub mod lesson;
pub mod overlaps;
pub mod parts;
pub mod placement;
pub(crate) mod plan;
pub mod reasons;
pub(crate) mod redact;
pub(crate) mod routine;
pub mod runs;
pub mod sample;
pub mod shard;
pub mod state;
pub mod status;
pub mod sweep;
pub(crate) mod symptom;
pub mod verify;
pub mod what_if;
mod write;

pub use write::write_json;
pub(crate) use write::write_json_line;
