//! Text utilities for all outputs: escaping, quoting and line wrapping.
//!
//! The phrases that several outputs share are here too, such as the wording of each fix in `fixes`. Begin with
//! [`printable`], [`phrases`] and [`line`](mod@line).
//!
//! This crate uses only the simulator and the validator.

#![allow(missing_docs, reason = "only callboard's own crates use these items")]

pub mod edits;
mod fingerprint;
pub mod fixes;
pub mod headroom;
pub mod like_groups;
pub mod line;
pub mod phrases;
pub mod powershell;
mod printable;
pub mod prose;
mod quoted;
pub mod repairs;
pub mod side_effects;
pub mod takeover;
pub mod transactions;
pub mod tsql;
pub mod tsql_blocks;

pub use fingerprint::{fingerprint, sha256};

pub use printable::{
    count_with_noun, escape_ci_log_commands, is_ci_log_command_at, is_unprintable, printable, printable_lines,
};
pub use quoted::QuotedIfNeeded;
pub use quoted::quoted_words;
